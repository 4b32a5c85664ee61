package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.ops.Gavel;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.ops.watch.Verdict;
import io.gavel.process.Jvm;
import io.gavel.schema.Role;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.ops.cli.VenueOptions.await;
import static io.gavel.ops.cli.VenueOptions.done;

/**
 * Two shards under load are upgraded by the manual's steps, while a trader is killed. Funds are in transit in the
 * snapshots that the new nodes load, and during the activation. One broker keeps the old SDK, on both shards.
 */
public final class ShardUpgrade
{
    /** The drill's name. */
    public static final String NAME = "shard-upgrade";

    private static final int COMMANDS_PER_SECOND_OF_EACH = 10;
    private static final int ANSWERS = 30;
    private static final Duration STATUS_PATIENCE = Duration.ofSeconds(15);
    private static final long POLL_MS = 500;
    private static final long SAVINGS = 1_000;

    private final DrillStage stage;
    private final ShardSteps steps;
    private final Rollout rollout;
    // It does not trade, so its balance on each shard is known.
    private long savingsAccountId;

    private ShardUpgrade(final DrillStage stage)
    {
        this.stage = stage;
        steps = new ShardSteps(stage);
        rollout = new Rollout(stage);
    }

    /** The drill from another build to this one, or from this one to its {@link NextBuild}. */
    public static Drill from(final Build older)
    {
        return new Drill(NAME, "Upgrades two shards during trading, while a kill switch is engaged and funds are on " +
            "their way between the shards.",
            30, stage -> new ShardUpgrade(stage).run(older))
            .venuePerRound(() -> Rollout.venueOn(older).shards(2).eachShard((shard, id) -> Rollout.place(shard, older)))
            .clients(new Clients(1, 1, COMMANDS_PER_SECOND_OF_EACH, older));
    }

    private void run(final Build older) throws Exception
    {
        spread(older);
        try (KilledTrader killed = new KilledTrader(stage))
        {
            commandOf(older, "kill", "participant", KilledTrader.NAME);
            killed.keepTrying();
            upgrade(older, older.equals(Build.own()) ? NextBuild.build() : Build.own());
            killed.checkRefusals();
            steps.command("release", "participant", KilledTrader.NAME, "--why", "drill");
            killed.checkAdmission();
        }
        stage.load().awaitAnswersOfEach(ANSWERS);
        rollout.proveBroker(older);
        checkStatus();
        steps.conclude();
    }

    private void spread(final Build older) throws Exception
    {
        stage.check(stage.load().rest(ShardSteps.PATIENCE), "the brokers did not come to rest");
        stage.load().brokerProcess().useAllShards();
        steps.reconnectBrokers();
        steps.command("shard", "move", TradingLoad.MOVED, "1", "--now", "--why", "drill");
        final GavelOperator admin = stage.load().operator().operator().because("drill");
        final int saverId = (int)done(admin.addParticipant("saver", "saver-secret".toCharArray(), Role.TRADER));
        savingsAccountId = done(admin.addAccount(saverId));
        done(admin.deposit(savingsAccountId, Shares.CURRENCY, BigDecimal.valueOf(SAVINGS)));
        steps.awaitFundsBothWays();
        rollout.proveAll(older);
    }

    private void upgrade(final Build older, final Build newer) throws Exception
    {
        checkStatus();
        rollout.endCourier();
        send(400, 0);
        awaitSavings(600, 0);
        onEachShard("snapshot");
        awaitSavings(600, 0);
        rollout.startCourier(older);
        awaitSavings(600, 400);

        rollout.moveShard(1, newer);
        rollout.moveShard(0, newer);
        onEachShard("hash");
        rollout.endCourier();
        rollout.startCourier(newer);
        rollout.moveGateways(newer);

        rollout.endCourier();
        send(100, 0);
        send(30, 1);
        awaitSavings(500, 370);
        if (newer.behaviourMax() > older.behaviourMax())
        {
            steps.command("activate", Integer.toString(newer.behaviourMax()), "--why", "drill");
        }
        awaitSavings(500, 370);
        rollout.startCourier(newer);
        awaitSavings(530, 470);
    }

    // The answer would wait for the credit, so the balances tell the outcome.
    private void send(final long amount, final int sourceId)
    {
        steps.desk().moveFunds(savingsAccountId, Shares.CURRENCY, BigDecimal.valueOf(amount), sourceId, 1 - sourceId);
    }

    private void awaitSavings(final long first, final long second) throws InterruptedException
    {
        final String expected = "savings of " + first + " on shard 0, " + second + " on shard 1, and " +
            (SAVINGS - first - second) + " in transit";
        final GavelClient all = stage.load().operator();
        steps.await(expected,
            () -> savings(all.shard(0)) == first && savings(all.shard(1)) == second && savings(all) == SAVINGS);
        stage.progress(expected);
    }

    private long savings(final GavelClient view) throws InterruptedException
    {
        return await(view.account(savingsAccountId)).balance(Shares.CURRENCY).balance().longValueExact();
    }

    private void onEachShard(final String command) throws IOException
    {
        steps.command(command, "--shard", "0");
        steps.command(command, "--shard", "1");
    }

    private void commandOf(final Build build, final Object... words) throws IOException, InterruptedException
    {
        stage.progress(new Jvm(Gavel.class, Jvm.SHORT_LIVED).classPath(build.classPath()).process(words)
            .arguments(List.of("--why", "drill", "--venue", stage.venue().venueFile()))
            .run(ShardSteps.PATIENCE).strip());
    }

    private void checkStatus() throws IOException, InterruptedException
    {
        final VenueWatch watch = new VenueWatch(VenueFile.read(stage.venue().venueFile()));
        final Verdict verdict = new Patience(STATUS_PATIENCE, POLL_MS)
            .poll(() -> watch.poll().verdict(), found -> found.level() == Verdict.Level.OK);
        stage.progress("status: " + verdict.sentence());
        stage.check(verdict.level() == Verdict.Level.OK, "expected the status OK, actual " + verdict);
    }
}
