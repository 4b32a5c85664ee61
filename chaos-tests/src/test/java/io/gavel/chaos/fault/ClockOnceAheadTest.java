package io.gavel.chaos.fault;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CommandReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.cluster.ProcessCluster;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.Gavel;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueWatch;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.suite.Prerequisites;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A server starts once with its clock eight hours ahead, and then has the right time. */
@Tag("slow")
class ClockOnceAheadTest
{
    private static final Duration AHEAD = Duration.ofHours(8);
    private static final Duration BOUND = Duration.ofSeconds(60);
    private static final String PASSWORD = TestCluster.OPERATOR_PASSWORD;

    @TempDir
    private Path dir;

    @Test
    void shouldKeepDurationsRunningAndSayThatItIsAhead() throws InterruptedException
    {
        Prerequisites.require(WallClock.unavailable().isEmpty(), WallClock.unavailable().orElse(""));
        try (WallClock clock = new WallClock(); ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            final long accountId = openMarketAhead(cluster, clock);

            try (GavelClient alice = connect(cluster, "alice"))
            {
                final Supplier<NewOrder> order = () -> NewOrder.limit("AAPL", Side.BUY, ONE, ONE).account(accountId);
                for (int i = 0; i < 3; i++)
                {
                    await("the rate limit refills").until(() -> !alice.placeOrder(order.get()).join().isRejected());
                }

                final CommandReport timer = alice.deadMansTimer(Duration.ofSeconds(1)).join();
                await("the timer fires").until(() -> alice.openOrders(accountId).join().isEmpty());

                final GavelClient late = alice.withDeadline(Instant.EPOCH.plusNanos(timer.timeNs()).plusMillis(500));
                assertEquals(RejectReason.DEADLINE_PASSED, late.placeOrder(order.get()).join().rejectReason());
            }
            final VenueFile venue = new VenueFile(cluster.members().toString(), null, null, Map.of(), null);
            final List<String> reasons = new VenueWatch(venue).poll().verdict().reasons();
            assertTrue(reasons.toString().matches(".*7 h 5\\d min ahead of the machine's clock.*"), reasons::toString);
            await().until(() -> Files.exists(cluster.dataDir(0).resolve("clock")));
        }
    }

    @Test
    void shouldBeginARestoredVenueAfterAllThatItHasLost() throws InterruptedException, IOException
    {
        Prerequisites.require(WallClock.unavailable().isEmpty(), WallClock.unavailable().orElse(""));
        try (WallClock clock = new WallClock(); ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            openMarketAhead(cluster, clock);
            final Path copy = dir.resolve("copy");
            try (Backup backup = Backup.launch(new BackupContext().members(cluster.members()).dir(copy.toFile())
                .operatorPassword(PASSWORD.toCharArray()).followsAnyNode(true)))
            {
                await().atMost(BOUND).until(() -> backup.status().logPosition() > 0 &&
                    backup.status().eventPosition() > 0 && Files.exists(copy.resolve("clock")));
            }
            final long copiedNs = venueTimeNs(cluster);
            // Longer than a node takes to start.
            long lostNs = await().atMost(BOUND).pollInterval(Duration.ofSeconds(1))
                .until(() -> venueTimeNs(cluster), (timeNs) -> timeNs > copiedNs + TimeUnit.SECONDS.toNanos(5));

            for (int restore = 0; restore < 2; restore++)
            {
                cluster.killAll();
                IoUtil.delete(cluster.dataDir(0).toFile(), false);
                Restore.run(copy, List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
                cluster.startAll();

                final long nowNs = venueTimeNs(cluster);
                assertTrue(nowNs > lostNs, "restore " + restore + " went back by " + (lostNs - nowNs) + " ns");
                lostNs = nowNs;
            }
        }
    }

    @Test
    void shouldEndACourierOnTimeWhoseClockIsSetBack() throws IOException, InterruptedException
    {
        Prerequisites.require(WallClock.unavailable().isEmpty(), WallClock.unavailable().orElse(""));
        final Path password = Files.writeString(dir.resolve("operator.password"), PASSWORD);
        try (WallClock clock = new WallClock(); ProcessCluster cluster = new ProcessCluster(dir, 1))
        {
            cluster.startAll();
            cluster.status().awaitLeader();
            clock.shift(AHEAD);
            try (Subprocess courier = new Jvm(Gavel.class, "-Xmx256m", Jvm.SHORT_LIVED)
                .process("courier", "--members", cluster.members(), "--password-file", password, "--for", "10s")
                .environment(clock.environment()).log(dir.resolve("courier.log")).start())
            {
                await().atMost(Duration.ofSeconds(60)).until(() -> courier.logged().contains("courier serving"));
                clock.shift(Duration.ZERO);

                assertTrue(courier.endsWithin(Duration.ofSeconds(30)), courier::logged);
                assertEquals(0, courier.status(), courier::logged);
            }
        }
    }

    private static long venueTimeNs(final ProcessCluster cluster)
    {
        try (GavelClient operator = connect(cluster, "operator"))
        {
            return operator.deadMansTimer(Duration.ofMinutes(1)).join().timeNs();
        }
    }

    private static long openMarketAhead(final ProcessCluster cluster, final WallClock clock) throws InterruptedException
    {
        clock.shift(AHEAD);
        cluster.environment(clock.environment()).startAll();
        final long accountId = openMarket(cluster);
        cluster.killAll();
        clock.shift(Duration.ZERO);
        cluster.startAll();
        return accountId;
    }

    private static long openMarket(final ProcessCluster cluster)
    {
        try (GavelClient client = connect(cluster, "operator"))
        {
            final GavelOperator operator = client.operator();
            done(operator.addAsset("USD", 2));
            done(operator.addAsset("AAPL", 0));
            done(operator.addInstrument("AAPL", "AAPL", "USD", ONE, ONE, Collar.NONE));
            final int aliceId = (int)done(operator.addParticipant("alice", PASSWORD.toCharArray(), Role.TRADER));
            final long accountId = done(operator.addAccount(aliceId));
            done(operator.deposit(accountId, "USD", TEN));
            done(operator.risk().setLimit(RiskLimit.orderRate(Scope.PARTICIPANT, aliceId, 5, 1)));
            return accountId;
        }
    }

    private static long done(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, answer.join().rejectReason());
        return answer.join().resultId();
    }

    private static GavelClient connect(final ProcessCluster cluster, final String name)
    {
        cluster.status().awaitLeader();
        return GavelClient.connect(new GavelClient.Context().members(cluster.members().toString()).participant(name)
            .password(PASSWORD.toCharArray()).connectTimeout(BOUND));
    }
}
