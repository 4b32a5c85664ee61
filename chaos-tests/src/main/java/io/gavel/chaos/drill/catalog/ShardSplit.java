package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.chaos.upgrade.Build;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.venue.Shares;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A venue under load gets this build and a second shard, and one of its shares moves there. One broker keeps its SDK
 * and
 * its connection throughout, and the client gateway is not restarted for the new shard.
 */
public final class ShardSplit
{
    /** The drill's name. */
    public static final String NAME = "shard-split";

    private static final int COMMANDS_PER_SECOND_OF_EACH = 25;

    private ShardSplit()
    {
    }

    /** The drill from a build. From this one there is nothing to upgrade. */
    public static Drill from(final Build older)
    {
        return new Drill(NAME,
            "Upgrades a venue during trading, adds a second shard, and moves a share to it. A client with an old SDK " +
            "goes on trading on shard 0.",
            5, stage -> run(stage, older))
            .venuePerRound(() -> Rollout.venueOn(older))
            .clients(new Clients(2, 2, COMMANDS_PER_SECOND_OF_EACH, older));
    }

    private static void run(final DrillStage stage, final Build older) throws Exception
    {
        final ShardSteps steps = new ShardSteps(stage);
        if (older.equals(Build.own()))
        {
            stage.progress("nothing to upgrade: give --from to begin with another build");
        }
        else
        {
            RollingUpgrade.forward(stage, older);
        }
        steps.reconnectBrokers();

        // Cash that left before the first courier has started would not come back in time for an order.
        stage.load().stopSweepingCash();
        stage.fault("a second shard is added");
        stage.venue().addShard();
        stage.awaitNewAnswer();
        final Path courierLog = stage.venue().couriers().get(0).log();
        steps.await("the courier to serve",
            () -> UncheckedIo.call(() -> Files.readString(courierLog)).contains("courier serving"));
        stage.load().trade();
        steps.spread();

        final BigDecimal before = shares(stage);
        steps.await("the broker of " + older.name() + " to trade on at shard 0", () -> !shares(stage).equals(before));
        new Rollout(stage).proveBroker(older);
        final boolean hasSentCash =
            VenueOptions.await(stage.load().operator().shard(1).account(stage.load().processAccountId()))
            .balance(Shares.CURRENCY).balance().signum() != 0;
        stage.check(!hasSentCash, "cash of the broker that sees only shard 0 has left it");
        steps.conclude();
    }

    private static BigDecimal shares(final DrillStage stage) throws InterruptedException
    {
        return VenueOptions.await(stage.load().operator().account(stage.load().processAccountId()))
            .balance(TradingLoad.SYMBOLS.get(0)).balance();
    }
}
