package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.check.Witness;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.VenueContext;
import io.gavel.ops.watch.StateHash;
import io.gavel.schema.Role;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * Three nodes of their own under load, with a backup that follows them: what a backup does not have yet is lost with
 * its venue, so that such a drill is not run on the venue whose brokers' journals are checked.
 */
final class FollowedVenue implements AutoCloseable
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_MS = 20;
    private static final String SYMBOL = "AFTER";

    private final VenueContext context = new VenueContext().withGateway(false).startTimeout(PATIENCE).keep(true);
    private final LocalVenue venue;
    private final TradingLoad load;
    private final Backup backup;
    private final Witness witness;

    FollowedVenue(final DrillStage stage) throws Exception
    {
        venue = LocalVenue.start(context.durability(stage.venue().durability()));
        stage.progress("the venue with the backup is in " + venue.directory() + ", and stays if the round breaks off");
        try
        {
            load = new TradingLoad(venue, 2, 200, stage.random().nextLong(1 << 30),
                Files.createDirectories(venue.directory().resolve("journals")));
        }
        catch (final Exception e)
        {
            venue.close();
            throw e;
        }
        witness = new Witness(venue);
        witness.start();
        load.trade();
        backup = RestoreWithGateways.launchBackup(venue, backupDir());
    }

    LocalVenue venue()
    {
        return venue;
    }

    /** Has its directory removed when it is closed. */
    void discard()
    {
        context.keep(false);
    }

    Path backupDir()
    {
        return venue.directory().resolve("backup");
    }

    BackupStatus endBackup()
    {
        final BackupStatus status = backup.status();
        backup.close();
        return status;
    }

    void awaitAnswers(final long more) throws InterruptedException
    {
        final long target = load.answered() + more;
        await(more + " answers", () -> load.answered() >= target);
    }

    void takeSnapshot() throws Exception
    {
        final long before = backup.status().snapshotPositions().size();
        done(load.operator().operator().because("drill").takeSnapshot());
        await("a snapshot in the backup", () -> backup.status().snapshotPositions().size() > before);
    }

    private static void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(condition, () ->
            new IllegalStateException("no " + what + " within " + PATIENCE.toSeconds() + " s"));
    }

    /**
     * Trades once between two new participants, as those of before may know more than the venue now does.
     *
     * @return the state hash that all nodes have afterwards.
     */
    StateHash tradeAnew() throws Exception
    {
        venue.awaitLeader(PATIENCE);
        final String members = venue.members().toString();
        try (GavelClient client = connect(members, "operator", venue.operatorPassword(), 7))
        {
            final GavelOperator admin = client.operator().because("drill");
            Shares.list(admin, SYMBOL, new BigDecimal("0.01"));
            for (final Side side : new Side[]{ Side.SELL, Side.BUY })
            {
                final String name = "after-" + side.name().toLowerCase(java.util.Locale.ROOT);
                final int id = (int)done(admin.addParticipant(name, "after-secret".toCharArray(), Role.TRADER));
                final long account = done(admin.addAccount(id));
                done(admin.deposit(account, Side.BUY == side ? Shares.CURRENCY : SYMBOL, BigDecimal.valueOf(1000)));
                try (GavelClient trader = connect(members, name, "after-secret".toCharArray(), 0))
                {
                    if (trader.placeOrder(NewOrder.limit(SYMBOL, side, 10, "5.00").account(account))
                        .get(30, TimeUnit.SECONDS).isRejected())
                    {
                        throw new IllegalStateException("the restored venue rejected the order of " + name);
                    }
                }
            }
            final StateHash hash = StateHash.ask(client, venue.members(), PATIENCE);
            if (!hash.areEqual())
            {
                throw new IllegalStateException("the restored nodes differ: " + hash.line());
            }
            return hash;
        }
    }

    /** The events that were told, and that neither the venue has now nor an epoch has voided. */
    Violations lostEvents() throws InterruptedException
    {
        witness.readFinalHistory();
        return witness.takeLost();
    }

    private static GavelClient connect(
        final String members, final String name, final char[] password, final int connectionId)
    {
        return GavelClient.connect(new GavelClient.Context().members(members).participant(name).password(password)
            .connectionId(connectionId).connectTimeout(PATIENCE));
    }

    @Override
    public void close()
    {
        backup.close();
        witness.close();
        load.close();
        venue.close();
    }
}
