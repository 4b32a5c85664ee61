package io.gavel.client;

import io.gavel.client.journal.SessionJournal;
import io.gavel.cluster.FrozenNode;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import io.gavel.venue.Members;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

import static io.gavel.client.TradingVenue.done;
import static io.gavel.client.TradingVenue.get;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/**
 * This build goes on from the nodes, the backup and the journal of releases. The instruments with a calendar have no
 * open orders. Where days roll, the frozen day is over, so its orders expire as soon as the node leads.
 */
@Tag("frozen")
@Tag("slow")
@Timeout(120)
class FrozenVenueTest
{
    private static final String SYMBOL = "LIVE";
    private static final long ALICE_ACCOUNT = 1;
    private static final long BOB_ACCOUNT = 2;
    private static final int CAROL_ID = 3;
    private static final long CAROL_ACCOUNT = 3;
    private static final int CAROL_CONNECTION = 2;
    private static final String RELEASED_MEMBERS = "127.0.0.1:18310";
    private static final List<String> STAGES = List.of("executed", "sent", "queued");

    // Of a journal's header in format 1.
    private static final int CRC_OFFSET = 12;
    private static final int CHECKED_FROM = 16;
    private static final int CHECKED_TO = 3072;
    private static final int MEMBERS_OFFSET = 64;

    private final TestCluster cluster = TestCluster.stopped(1);
    private FrozenNode frozen;

    @TempDir
    private Path directory;

    @AfterEach
    void close()
    {
        cluster.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "54a03c10", "a01094dd", "96832047", "17d9014d", "bef1be7e", "f38f4288",
        "cc4a01dd", "9e918651", "2c4d26d3", "d2363d87", "3de10578", "241076cb", "a00d52fb", "560c011bd"})
    void shouldStartOnTheReleasedNodeAndTrade(final String release) throws IOException
    {
        frozen = new FrozenNode(directory, release);
        startReleasedNode();

        assertTradesOn(frozen.accounts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"c9960e7b", "1ead895e"})
    void shouldEndTheFrozenDayOfAReleaseWhoseDaysRollAndTrade(final String release) throws IOException
    {
        frozen = new FrozenNode(directory, release);
        final List<String> expected = withoutDayOrders(frozen.accounts());
        assertNotEquals(frozen.accounts(), expected);
        startReleasedNode();

        assertTradesOn(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047", "9e918651", "a00d52fb", "560c011bd"})
    void shouldRestoreTheReleasedBackupAndTrade(final String release) throws IOException
    {
        frozen = new FrozenNode(directory, release);
        final RestoreResult restored = Restore.run(
            frozen.unpackBackup(), List.of(cluster.dataDir(0)), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
        assertEquals(frozen.number("snapshotPosition"), restored.snapshotPosition());
        assertEquals(frozen.number("eventSeq"), restored.eventSeq());
        assertEquals(frozen.hash("stateHash"), Long.parseUnsignedLong(restored.stateHash(), 16));
        assertEquals(frozen.hash("businessHash"), Long.parseUnsignedLong(restored.businessHash(), 16));
        start();

        assertTradesOn(frozen.accounts());
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047", "9e918651", "a00d52fb", "560c011bd"})
    void shouldOpenTheReleasedJournalAsItIs(final String release) throws IOException
    {
        final var owner = new SessionJournal.Owner(Members.parse(RELEASED_MEMBERS), "carol", CAROL_CONNECTION);
        try (SessionJournal journal = SessionJournal.open(unpackJournal(release), owner, 16, false))
        {
            assertEquals(12, journal.takeUnanswered().size());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047", "9e918651", "a00d52fb", "560c011bd"})
    void shouldExecuteTheReleasedJournalsUnansweredCommandsExactlyOnce(final String release) throws IOException
    {
        frozen = new FrozenNode(directory, release);
        startReleasedNode();
        final Path journal = unpackJournal(release);
        readdress(journal);
        final List<String> expected = new ArrayList<>();
        for (final String stage : STAGES)
        {
            expected.addAll(List.of("NEW_ORDER " + stage + "-plain EXECUTED", "NEW_ORDER " + stage + "-terms EXECUTED",
                "NEW_ORDER " + stage + "-bracket EXECUTED", "CANCEL " + stage + "-old EXECUTED"));
        }

        assertEquals(expected, recover(journal));
        assertEquals(List.of(), recover(journal));

        try (GavelClient carol = GavelClient.connect(context("carol")))
        {
            // The three stages buy 1 + 2, 10 + 20 and 100 + 200, so the sum shows a command that is lost or doubled.
            assertEquals(333, shares(carol, CAROL_ACCOUNT).intValueExact());
            final String iceberg = "BUY LIMIT 40 at 20.00, stop 0.00, shows 10, until 2200-01-01T00:00:00Z";
            final String exit = "SELL ONE_CANCELS_OTHER %d at 70.00, stop 30.00, shows 0, until null";
            assertEquals(
                List.of(iceberg, iceberg, iceberg, exit.formatted(2), exit.formatted(20), exit.formatted(200)),
                get(carol.openOrders(CAROL_ACCOUNT)).stream().map(FrozenVenueTest::terms).sorted().toList());
        }
    }

    @Test
    void shouldShowNoHashOfTheReleaseOnceBehaviourEightIsActive() throws IOException
    {
        frozen = new FrozenNode(directory, "96832047");
        final String snapshotHash = String.format("%016x", frozen.hash("snapshotHash"));
        startReleasedNode();
        await().atMost(Duration.ofSeconds(30)).until(() -> cluster.status(0).contains(snapshotHash));
        try (GavelClient operator = GavelClient.connect(context("operator")))
        {
            assertNotEquals("", cluster.statusText(0, "stateHash"));
            done(operator.operator().activateBehaviour(8, 8));
            await().atMost(Duration.ofSeconds(30)).until(() -> 8 == cluster.statusLong(0, "behaviourVersion"));

            assertEquals("", cluster.statusText(0, "stateHash"));
            assertFalse(cluster.status(0).matches("(?s).*\"(hash|businessHash)\":\"\\w.*"), cluster.status(0));
            final long hash = done(operator.operator().hashState());
            assertEquals(String.format("%016x", hash), cluster.statusText(0, "stateHash"));
        }
    }

    @Test
    void shouldFundAnOrderAcrossTheReleasedShards() throws IOException
    {
        frozen = new FrozenNode(directory, "bef1be7e");
        startReleasedNode();
        try (TestCluster second = TestCluster.stopped(1))
        {
            final ObjIntConsumer<GavelClient.Context> readdress = startSecondShard(second, "bef1be7e");
            try (GavelClient operator = GavelClient.connect(context("operator").allShards(readdress));
                GavelClient alice = GavelClient.connect(context("alice").allShards(readdress));
                GavelClient bob = GavelClient.connect(context("bob").allShards(readdress));
                Courier courier = operator.shards().courier((task, failure) -> {}))
                {
                Stream.of(operator, alice, bob).forEach((client) -> get(client.shards().connected()));
                activateLastRelease(operator, alice, bob);
                get(alice.shards().moveFunds(ALICE_ACCOUNT, "USD", new BigDecimal("9999999"), 1, 0));
                final BigDecimal before = get(alice.account(ALICE_ACCOUNT)).balance("MOVED").balance();

                get(bob.placeOrder(NewOrder.limit("MOVED", Side.SELL, 7, "20").account(BOB_ACCOUNT)));
                get(alice.placeOrder(NewOrder.limit("MOVED", Side.BUY, 7, "20").account(ALICE_ACCOUNT)));

                assertEquals(
                    before.add(BigDecimal.valueOf(7)), get(alice.account(ALICE_ACCOUNT)).balance("MOVED").balance());
                // It has met the old rules, as under ./gavel up.
                await().atMost(Duration.ofSeconds(30)).untilAsserted(() -> assertEquals(Map.of(), courier.problems()));
            }
            second.stopAll();
            assertEquals(List.of(), LogAudit.runOn(List.of(second.dataDir(0)), ReadingProgress.NONE).faults());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"40a923d3", "eebc5521", "b31395c3", "0ccab51f", "e9338dac", "ee1749e9", "a00d52fb-shards",
        "560c011bd-shards"})
    void shouldStartOnShardsThatMustCatchUpAndTrade(final String release) throws IOException
    {
        frozen = new FrozenNode(directory, release);
        startReleasedNode();
        try (TestCluster second = TestCluster.stopped(1);
            GavelClient operator = GavelClient.connect(
                context("operator").connectionId(1).allShards(startSecondShard(second, release))))
        {
            // An operator's idle client of all shards catches them up.
            get(operator.shards().connected());
            activateLastRelease(operator);
            await().atMost(Duration.ofSeconds(30)).until(() -> cluster.status(0).contains("\"behind\":false"));

            assertTradesOn(frozen.accounts());
        }
    }

    // Gives what leads a client there. The map has the release's port, which may be somebody else's today.
    private ObjIntConsumer<GavelClient.Context> startSecondShard(final TestCluster second, final String release)
        throws IOException
    {
        Files.move(new FrozenNode(Files.createDirectory(directory.resolve("second")), release + "/shard-1").dir(),
            second.dataDir(0));
        second.startAll();
        second.awaitLeader();
        return (context, id) -> context.members(second.membersText());
    }

    private void startReleasedNode() throws IOException
    {
        Files.move(frozen.dir(), cluster.dataDir(0));
        start();
    }

    private void start()
    {
        cluster.startAll();
        cluster.awaitLeader();
    }

    private void assertTradesOn(final List<String> expectedAccounts) throws IOException
    {
        try (GavelClient operator = GavelClient.connect(context("operator"));
            GavelClient alice = GavelClient.connect(context("alice")))
        {
            await().pollDelay(Duration.ZERO).atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertIterableEquals(expectedAccounts, accounts(operator)));

            activateLastRelease(operator, alice);
            // The seller is an order of the snapshot.
            final BigDecimal before = shares(alice, ALICE_ACCOUNT);
            assertEquals(RejectReason.NONE,
                get(alice.placeOrder(NewOrder.limit(SYMBOL, Side.BUY, 7, "50").account(ALICE_ACCOUNT))).rejectReason());
            assertEquals(before.add(BigDecimal.valueOf(7)), shares(alice, ALICE_ACCOUNT));
            done(operator.operator().hashState());
        }
        cluster.stopAll();
        assertEquals(List.of(), LogAudit.runOn(List.of(cluster.dataDir(0)), ReadingProgress.NONE).faults());
    }

    // The clients learn of it by the venue's events.
    private static void activateLastRelease(final GavelClient operator, final GavelClient... others)
    {
        for (int id = operator.isSharded() ? 1 : 0; id >= 0; id--)
        {
            final GavelClient shard = operator.shard(id);
            for (int next = shard.behaviourVersion() + 1; next <= Feature.LAST_RELEASED; next++)
            {
                done(shard.operator().activateBehaviour(next, next));
            }
            for (final GavelClient other : others)
            {
                final GavelClient told = other.shard(id);
                await().atMost(Duration.ofSeconds(30)).until(() -> !Feature.mustActivate(told.behaviourVersion()));
            }
        }
    }

    private Path unpackJournal(final String release) throws IOException
    {
        FrozenArchive.unpack(release + "/journal.tar.gz", directory);
        return directory.resolve("carol.journal");
    }

    // A journal names its venue's address, and the release's port may be somebody else's today.
    private void readdress(final Path journal) throws IOException
    {
        final byte[] bytes = Files.readAllBytes(journal);
        final UnsafeBuffer header = new UnsafeBuffer(bytes);
        header.putStringAscii(MEMBERS_OFFSET, cluster.membersText());
        final CRC32C crc = new CRC32C();
        crc.update(bytes, CHECKED_FROM, CHECKED_TO - CHECKED_FROM);
        header.putInt(CRC_OFFSET, (int)crc.getValue());
        Files.write(journal, bytes);
    }

    private List<String> recover(final Path journal)
    {
        final Outcomes outcomes = new Outcomes();
        try (GavelClient carol = GavelClient.connect(
            context("carol").connectionId(CAROL_CONNECTION).journal(journal).recoveredCommandListener(outcomes)
            .recoveryDeadline(Duration.ofDays(36_500))))
        {
            assertEquals(CAROL_ID, carol.participantId());
            return get(outcomes.complete);
        }
    }

    private GavelClient.Context context(final String participant)
    {
        return new GavelClient.Context()
            .members(cluster.membersText())
            .participant(participant)
            .password((participant + "-secret").toCharArray())
            .connectTimeout(Duration.ofSeconds(30));
    }

    private static BigDecimal shares(final GavelClient client, final long accountId)
    {
        return get(client.shard(0).account(accountId)).balance(SYMBOL).balance();
    }

    private static String terms(final OpenOrder order)
    {
        return order.side() + " " + order.ordType() + " " + order.leavesQtyLots() + " at " + order.price() +
            ", stop " + order.stopPrice() + ", shows " + order.displayQtyLots() + ", until " + order.expireTime();
    }

    // In the form that the fixture's generator wrote.
    private static List<String> accounts(final GavelClient operator)
    {
        final List<String> lines = new ArrayList<>();
        for (final AccountSummary summary : get(operator.accounts()))
        {
            final long id = summary.accountId();
            final Account account = get(operator.shard(0).account(id));
            lines.add(line(id, "account", account.participantId(), account.status(), account.isKilled()));
            for (final Account.Balance balance : account.balances())
            {
                lines.add(line(id, "balance", balance.asset().symbol(), balance.balance(), balance.held()));
            }
            for (final OpenOrder order : get(operator.shard(0).openOrders(id)))
            {
                lines.add(line(id, "order", order.symbol(), order.orderId(), order.clOrdId(), order.side(),
                    order.ordType(), order.timeInForce(), order.priceTicks(), order.orderQtyLots(), order.cumQtyLots(),
                    order.stopPriceTicks(), order.displayQtyLots(), order.expireTimeNs(), order.entryTimeNs(),
                    order.isWaiting(), order.heldMinor()));
            }
        }
        return lines;
    }

    // Each account's balances stand before its orders. All day orders are in instruments with two decimals.
    private static List<String> withoutDayOrders(final List<String> accounts)
    {
        final List<String[]> kept = new ArrayList<>();
        final Map<String, String[]> balances = new HashMap<>();
        for (final String line : accounts)
        {
            final String[] fields = line.substring(1, line.length() - 1).split(", ");
            if ("order".equals(fields[1]) && Set.of("DAY", "AT_THE_CLOSE").contains(fields[7]))
            {
                final String[] balance = balances.get("BUY".equals(fields[5]) ? "USD" : fields[2]);
                final BigDecimal released = BigDecimal.valueOf(Long.parseLong(fields[fields.length - 1]), 2);
                balance[4] = new BigDecimal(balance[4]).subtract(released).toPlainString();
                continue;
            }
            if ("balance".equals(fields[1]))
            {
                balances.put(fields[2], fields);
            }
            kept.add(fields);
        }
        return kept.stream().map(Arrays::toString).toList();
    }

    private static String line(final Object... fields)
    {
        return Arrays.toString(fields);
    }

    /** Collects what became of a journal's commands. */
    private static final class Outcomes implements RecoveredCommandListener
    {
        private final List<String> lines = new ArrayList<>();
        private final CompletableFuture<List<String>> complete = new CompletableFuture<>();

        @Override
        public void onRecovered(final RecoveredCommand command)
        {
            lines.add(command.kind() + " " + command.clOrdId() + " " + command.outcome());
        }

        @Override
        public void onRecoveryComplete(final int commands)
        {
            complete.complete(lines);
        }
    }
}
