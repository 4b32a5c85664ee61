package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.alerts.AlertGateway;
import io.gavel.chaos.alerts.AlertUsers;
import io.gavel.chaos.alerts.WanderingPrices;
import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Subprocess;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Three market data gateways share their alerts in PostgreSQL. They are killed and paused, and the database crashes.
 */
final class AlertsFailover implements AutoCloseable
{
    private static final int TAKEOVER_SECONDS = 10;
    private static final int GATEWAYS = 3;
    private static final int BROKER_RATE_MAX = 20;
    private static final int ALERTS_AT_FIRST = 100;
    private static final int ALERTS_BETWEEN_FAULTS = 20;
    private static final int ALERTS_IN_TAKEOVER = 4;
    private static final int TRADES_WHILE_DOWN = 200;
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final long POLL_MS = 100;

    private final List<AlertGateway> gateways = new ArrayList<>();
    private final DrillStage stage;
    private final PostgresServer database;
    private WanderingPrices prices;
    private AlertUsers users;

    private enum Failure
    {
        KILL, PAUSE, ALL_DOWN, DATABASE
    }

    private AlertsFailover(final DrillStage stage) throws IOException
    {
        this.stage = stage;
        database = new PostgresServer();
    }

    static Drill drill()
    {
        return new Drill("alerts-failover",
            "Kills and freezes gateways that share their price alerts, and crashes their PostgreSQL. Each triggered " +
            "alert arrives once.",
            TAKEOVER_SECONDS, stage ->
            {
                try (AlertsFailover failover = new AlertsFailover(stage))
                {
                    failover.run();
                }
            }).venuePerRound(() -> new VenueContext().withGateway(false))
            .clients(new Clients(0, 0, BROKER_RATE_MAX, Build.own()))
            .unavailable(() -> PostgresServer.isInstalled() ? Optional.empty() : Optional.of(PostgresServer.MISSING));
    }

    private void run() throws Exception
    {
        begin();
        final List<Failure> failures = new ArrayList<>(List.of(Failure.values()));
        failures.addAll(List.of(Failure.KILL, Failure.PAUSE));
        Collections.shuffle(failures, new Random(stage.random().nextLong()));
        for (final Failure failure : failures)
        {
            final AlertGateway victim = gateways.get(stage.random().nextInt(GATEWAYS));
            switch (failure)
            {
                case KILL -> kill(victim);
                case PAUSE -> pause(victim);
                case ALL_DOWN -> killAll();
                default -> crashDatabase();
            }
            awaitEvenShares();
            users.act(gateways, ALERTS_BETWEEN_FAULTS);
        }
        awaitTrades();
        prices.stop();

        stage.progress("comparing the triggers with the model");
        final Violations violations = users.check(gateways);
        stage.check(users.unmet().isEmpty(), "no trade has met an alert of " + users.unmet());
        stage.result(users.summary() + ": " + violations);
        stage.checkVenue("the venue");
        stage.count(violations);
    }

    private void begin() throws Exception
    {
        stage.progress("starting " + GATEWAYS + " gateways on PostgreSQL");
        final Path file = AlertUsers.write(stage.venue().directory().resolve("users"));
        while (gateways.size() < GATEWAYS)
        {
            gateways.add(new AlertGateway("gateway " + gateways.size(), stage.venue(), database, file));
        }
        prices = new WanderingPrices(stage.venue(), stage.load(), stage.random().split());
        users = new AlertUsers(prices, stage.random().split());
        awaitEvenShares();
        // The windows of conditions have no trades from before the first gateway began on the database.
        prices.start();
        users.begin(gateways);
        users.act(gateways, ALERTS_AT_FIRST);
    }

    private void kill(final AlertGateway victim) throws Exception
    {
        takeOver("kill -9", victim, same -> victim.process().kill());
        victim.process().start();
        stage.mended("started " + victim);
    }

    private void pause(final AlertGateway victim) throws Exception
    {
        takeOver("SIGSTOP", victim, same -> Subprocess.signal("STOP", victim.process().pid()));
        Subprocess.signal("CONT", victim.process().pid());
        stage.mended("SIGCONT of " + victim);
    }

    private void takeOver(final String signal, final AlertGateway victim, final Drill.Round fault) throws Exception
    {
        final List<AlertGateway> others = gateways.stream().filter(gateway -> gateway != victim).toList();
        final String what = signal + " of " + victim + ", which had " + victim.parts() + " parts";
        stage.fault(what);
        final long startNs = System.nanoTime();
        fault.run(stage);
        final long lastTradeNs = prices.lastTradeNs();
        // Some of these are for parts that nobody has now.
        users.act(others, ALERTS_IN_TAKEOVER);
        awaitPulse(what, others.get(0), startNs, lastTradeNs);
        users.act(others, ALERTS_IN_TAKEOVER);
    }

    private void killAll() throws Exception
    {
        stage.fault("kill -9 of all gateways");
        gateways.forEach(AlertGateway::close);
        awaitTrades();
        for (final AlertGateway gateway : gateways)
        {
            gateway.process().start();
        }
        stage.mended("started all gateways");
        // No takeover, and so without a bound: it is as long as three JVMs take to start on this machine.
        final long startNs = System.nanoTime();
        users.awaitPulse(gateways.get(0), prices.lastTradeNs());
        stage.result("start of all gateways: new trades of all shares had triggered after " +
            Duration.ofNanos(System.nanoTime() - startNs).toSeconds() + " s");
    }

    private void crashDatabase() throws Exception
    {
        stage.fault("crash of PostgreSQL");
        database.kill();
        awaitTrades();
        database.start();
        stage.mended("started PostgreSQL");
        awaitPulse("PostgreSQL is back", gateways.get(0), System.nanoTime(), prices.lastTradeNs());
    }

    private void awaitPulse(final String what, final AlertGateway asked, final long startNs, final long lastTradeNs)
        throws InterruptedException
    {
        users.awaitPulse(asked, lastTradeNs);
        stage.recordTime(
            what + ": new trades of all shares had triggered after", Duration.ofNanos(System.nanoTime() - startNs));
    }

    private void awaitTrades() throws InterruptedException
    {
        final int target = prices.trades() + TRADES_WHILE_DOWN;
        new Patience(PATIENCE, POLL_MS).await(() -> prices.trades() >= target,
            () -> new IllegalStateException("the venue has not made " + TRADES_WHILE_DOWN + " trades"));
    }

    /** So the next victim, whoever it is, has parts that others must take over. */
    private void awaitEvenShares() throws InterruptedException
    {
        for (final AlertGateway gateway : gateways)
        {
            gateway.awaitEvent(0);
        }
        new Patience(PATIENCE, POLL_MS).await(() ->
        {
            final IntSummaryStatistics parts = new IntSummaryStatistics();
            for (final AlertGateway gateway : gateways)
            {
                parts.accept(gateway.parts());
            }
            return parts.getSum() == WanderingPrices.SHARES && parts.getMin() >= WanderingPrices.SHARES / GATEWAYS;
        }, () -> new IllegalStateException(
            "the gateways have not shared the parts evenly in " + PATIENCE.toSeconds() + " s"));
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(users, prices, () -> gateways.forEach(AlertGateway::close), database);
    }
}
