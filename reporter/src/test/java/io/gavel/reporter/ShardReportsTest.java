package io.gavel.reporter;

import io.gavel.client.query.ReportedShards;
import io.gavel.client.transport.Message;
import io.gavel.database.PostgresDatabase;
import io.gavel.engine.ReportedBank;
import io.gavel.engine.ReportedVenue;
import io.gavel.events.EventSource;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.PostgresServer;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.reporter.report.Custody;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Rows;
import io.gavel.reporter.report.Sheet;
import io.gavel.reporter.serve.OwnReports;
import io.gavel.schema.CorrectTradeEncoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Epochs;
import io.gavel.venue.OrderParties;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.engine.ReportedVenue.CENT;
import static io.gavel.engine.ReportedVenue.USD;
import static io.gavel.schema.RejectReason.NEEDS_FUNDS;
import static io.gavel.schema.RejectReason.NONE;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The ledgers of three shards. AAA begins on shard 0, BBB on shard 1 and CCC on shard 2. */
class ShardReportsTest
{
    private static final String START = "2026-03-02T10:00:00Z";
    private static final int AAA = 2;
    private static final int BBB = 3;
    private static final int CCC = 4;
    private static final int ANN = 1;
    private static final int BOB = 2;
    private static final int HOUSE = 4;
    private static final long CASH = 10_000_000;
    // One engine gives these other values.
    private static final String IDS = "time|trade_id|event_id|.*order_id";

    @TempDir
    Path directory;
    private ReportedShards shards = open(new ReportedShards(START), 3);
    private final Map<Integer, Reporter> reporters = new HashMap<>();

    /** A report's rows as text, and its notes. */
    private static final class Table implements Rows
    {
        private final List<String> notes = new ArrayList<>();
        private final List<Object[]> rows = new ArrayList<>();
        private final List<String> names;

        Table(final Sheet.Heading heading)
        {
            names = heading.names();
        }

        @Override
        public void add(final Object... cells)
        {
            assertEquals(names.size(), cells.length);
            rows.add(cells.clone());
        }

        @Override
        public void note(final String sentence)
        {
            notes.add(sentence);
        }

        /** A line for each row, with the columns whose names pass. */
        String lines(final Predicate<String> isShown)
        {
            return rows.stream().map(row -> IntStream.range(0, row.length)
                .filter(i -> isShown.test(names.get(i)) && null != row[i]).mapToObj(i -> row[i].toString())
                .collect(Collectors.joining(" ", "", "\n"))).collect(Collectors.joining());
        }

        String lines(final String... columns)
        {
            return lines(List.of(columns)::contains);
        }
    }

    private static ReportedShards open(final ReportedShards venue, final int count)
    {
        Stream.of("ann", "bob", "cy", "house").forEach(venue::addTrader);
        IntStream.range(1, count).forEach(id -> venue.addShard());
        for (final String symbol : List.of("AAA", "BBB", "CCC"))
        {
            final int assetId = venue.get(0).addAsset(symbol, 0);
            if (count > 1 && AAA != assetId)
            {
                venue.move(assetId, assetId - AAA);
            }
            venue.get(0).addInstrument(symbol, assetId, USD, CENT, 1);
            venue.carry();
        }
        for (int accountId = ANN; accountId <= HOUSE; accountId++)
        {
            venue.advance(Duration.ofSeconds(1));
            assertEquals(NONE, venue.get(0).adjust(accountId, USD, CASH));
        }
        for (int assetId = AAA; assetId <= CCC; assetId++)
        {
            venue.advance(Duration.ofSeconds(1));
            assertEquals(NONE, home(venue, assetId).adjust(BOB, assetId, 300));
        }
        venue.advance(Duration.ofSeconds(1));
        return venue;
    }

    private static int homeId(final ReportedShards venue, final int assetId)
    {
        return venue.get(0).venue().shards().homeOf(assetId);
    }

    private static ReportedVenue home(final ReportedShards venue, final int assetId)
    {
        return venue.get(homeId(venue, assetId));
    }

    /** As the SDK does it: a buy that lacks cash on its shard is funded and repeated. */
    private static long trade(final ReportedShards venue, final int buyerId, final int sellerId, final int assetId,
        final long lots, final long ticks)
    {
        final ReportedVenue shard = home(venue, assetId);
        final int instrumentId = shard.venue().instruments().listedAnywhere(assetId).get(0).instrumentId();
        assertEquals(NONE,
            shard.order(sellerId, instrumentId, Side.SELL, lots, ticks, "s" + venue.get(0).now().getEpochSecond()));
        final String clOrdId = "b" + venue.get(0).now().getEpochSecond();
        RejectReason reason = shard.order(buyerId, instrumentId, Side.BUY, lots, ticks, clOrdId);
        if (NEEDS_FUNDS == reason)
        {
            venue.gather(buyerId, USD, homeId(venue, assetId));
            reason = shard.order(buyerId, instrumentId, Side.BUY, lots, ticks, clOrdId);
        }
        assertEquals(NONE, reason);
        return shard.lastMatchId();
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(reporters.values());
        reporters.clear();
    }

    private String place(final int key)
    {
        return directory.resolve("ledger" + key).toString();
    }

    /** Starts a reporter unless the key has one, and waits until it has all events. */
    private Reports ledger(final int key, final ReportedVenue shard, final EventSource source) throws IOException
    {
        if (!reporters.containsKey(key))
        {
            reporters.put(key, Reporter.launch(
                new Reporter.Context().directory(Path.of(place(key))).source(source)
                .commitInterval(Duration.ofMillis(5))));
        }
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(60))
            .until(() -> reporters.get(key).eventSeq() == shard.eventSeq() &&
            reporters.get(key).epoch() == shard.epoch());
        return Reports.at(place(key));
    }

    private Reports joined() throws IOException
    {
        for (int id = 0; id < shards.count(); id++)
        {
            ledger(id, shards.get(id), shards.get(id));
        }
        return joinedAsTheyAre();
    }

    private Reports joinedAsTheyAre()
    {
        return Reports.at(place(0)).withShards(Map.of(1, place(1), 2, place(2)));
    }

    private static Table run(final Reports reports, final Kind kind, final String... query)
    {
        return reports.run(kind, Query.of(query), Table::new);
    }

    private List<VenueSnapshot> snapshots()
    {
        return shards.all.stream().map(ReportedVenue::snapshot).toList();
    }

    private static Table reconcile(final Reports reports, final List<VenueSnapshot> snapshots)
    {
        return reports.reconcile(Reconciliation.withEngines(snapshots), Query.of(), Table::new);
    }

    private static String refusal(final Reports reports)
    {
        return assertThrows(ReportException.class, () -> run(reports, Kind.STATEMENT)).getMessage();
    }

    @Test
    void shouldCompareACustodiansFileWithTheBalancesOfAllShards() throws IOException
    {
        shards.get(0).setFees(HOUSE, 0, 0);
        final ReportedBank bank = new ReportedBank(shards.get(0)).keep(USD, 150);
        bank.setRebate(1_000, 3_000);
        shards.carry();
        bank.deposit("wire-1", ANN, USD, 50_000, PaymentStatus.CREDITED);
        bank.withdraw("out-1", BOB, USD, 10_000);
        trade(shards, ANN, BOB, CCC, 10, 10_000);
        shards.send(BOB, USD, 700, 0, 1);
        final Path file = Files.writeString(directory.resolve("bank.csv"),
            "reference,asset,amount,kind\nwire-1,USD,500\n,USD,400400,balance\n");

        assertEquals("MISSING_IN_FILE out-1\n",
            joined().compare(new Custody(file), Query.of(), Table::new).lines("what", "reference"));
        assertEquals(List.of("ann TAKER 3.00", "bob MAKER -1.00", "bob WITHDRAWAL 1.50"),
            run(joined(), Kind.FEES).lines("participant", "kind", "fees").lines().sorted().toList());
        assertEquals("", reconcile(joined(), snapshots()).lines("what"));
    }

    /** Trades, busts, splits, dividends, transfers and moves over some months. One shard takes no move. */
    private static void flow(final ReportedShards venue, final long seed)
    {
        final Random random = new Random(seed);
        venue.get(0).setFees(HOUSE, 1_000, 2_500);
        venue.carry();
        for (int step = 0; step < 150; step++)
        {
            venue.advance(0 == random.nextInt(8) ? Duration.ofDays(1 + random.nextInt(9)) : Duration.ofMinutes(1));
            final int assetId = AAA + random.nextInt(3);
            final ReportedVenue shard = home(venue, assetId);
            final int sellerId = ANN + random.nextInt(3);
            final int buyerId = ANN + (sellerId + random.nextInt(2)) % 3;
            final long lots = Math.min(1 + random.nextInt(60), shard.balance(sellerId, assetId));
            final long ticks = 900 + random.nextInt(200);
            final int dice = random.nextInt(24);
            final int targetId = (homeId(venue, assetId) + 1 + random.nextInt(2)) % venue.count();
            if (dice < 2 && venue.count() > 1)
            {
                venue.move(assetId, targetId);
            }
            else if (2 == dice || 3 == dice)
            {
                venue.gather(HOUSE, USD, homeId(venue, assetId));
                assertEquals(
                    NONE, 2 == dice ? shard.dividend(assetId, "0.05", HOUSE) : shard.split(assetId, 3, 2, "6", HOUSE));
            }
            else if (4 == dice)
            {
                venue.gather(sellerId, USD, 0);
                assertEquals(NONE, venue.get(0).transfer(sellerId, buyerId, USD, ticks));
            }
            else if (dice > 4 && lots > 0)
            {
                final long matchId = trade(venue, buyerId, sellerId, assetId, lots, ticks);
                if (dice < 8)
                {
                    Stream.of(sellerId, HOUSE).forEach(id -> venue.gather(id, USD, homeId(venue, assetId)));
                    assertEquals(NONE, 5 == dice ? shard.bust(matchId) :
                        shard.command(Message.message(new CorrectTradeEncoder()).matchId(matchId).quantityLots(lots)
                        .priceTicks(ticks - 7).tickSize(CENT).lotSize(1).why("test")));
                }
            }
        }
        venue.advance(Duration.ofDays(1));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void shouldReportAsOneEngineDoes(final long seed) throws IOException
    {
        final ReportedShards single = open(new ReportedShards(START), 1);
        flow(single, seed);
        flow(shards, seed);
        final Reports model = ledger(-1, single.get(0), single.get(0));
        final Reports reports = joined();

        final Map<Kind, List<String>> queries = Map.of(Kind.STATEMENT, List.of(), Kind.TRADES, List.of(),
            Kind.FEES, List.of(), Kind.SETTLEMENT, List.of(), Kind.HOLDERS, List.of(), Kind.TAX,
            List.of("washSales", "all"));
        queries.forEach(
            (kind, own) -> Stream.of(List.of("year", "2026"), List.of("from", "2026-03-20", "to", "2026-04-25"),
            List.of("year", "2026", "participant", "ann")).forEach(days ->
            {
                final String[] query = Stream.concat(own.stream(), days.stream()).toArray(String[]::new);
                final String expected = run(model, kind, query).lines(name -> !name.matches(IDS));
                assertFalse(expected.isEmpty(), kind + " " + days);
                assertEquals(expected, run(reports, kind, query).lines(name -> !name.matches(IDS)), kind + " " + days);
            }));
        assertTrue(run(reports, Kind.TAX, "washSales", "all").lines("code").contains("W"));
        assertEquals(run(model, Kind.JOURNAL).lines("line").replaceAll("event: .*|(trade|bust|correction) \\d+", ""),
            run(reports, Kind.JOURNAL).lines("line").replaceAll("event: .*|(trade|bust|correction) \\d+", ""));
        final String at =
            run(model, Kind.TRADES, "year", "2026").rows.get(40)[0].toString().replaceFirst("\\d\\d(\\.\\d+)?Z", "59Z");
        assertEquals(run(model, Kind.HOLDERS, "at", at).lines(name -> true),
            run(reports, Kind.HOLDERS, "at", at).lines(name -> true));
        assertEquals("", reconcile(reports, snapshots()).lines(name -> true));
    }

    @Test
    void shouldWashALossWithAPurchaseAfterAMove() throws IOException
    {
        trade(shards, ANN, BOB, BBB, 10, 1_000);
        shards.advance(Duration.ofDays(1));
        trade(shards, BOB, ANN, BBB, 10, 800);
        shards.move(BBB, 2);
        shards.advance(Duration.ofDays(1));
        trade(shards, ANN, BOB, BBB, 10, 900);
        shards.move(BBB, 0);
        shards.advance(Duration.ofDays(1));
        trade(shards, BOB, ANN, BBB, 10, 1_200);

        assertEquals("2026-03-02 80.00 100.00 W 0.00\n2026-03-03 120.00 110.00 10.00\n",
            run(joined(), Kind.TAX, "participant", "ann", "washSales", "all")
            .lines("date_acquired", "proceeds", "basis", "code", "gain"));
    }

    @Test
    void shouldShowNoSpendingBeforeItsFundsWhateverTheClocksSay() throws IOException
    {
        shards.get(0).advance(Duration.ofMinutes(5));
        shards.get(0).adjust(ANN, USD, CASH);
        trade(shards, ANN, BOB, BBB, 150, 100_000);

        assertEquals("DEPOSIT 100000.00\nDEPOSIT 200000.00\nBUY 50000.00\nCLOSING 50000.00\n",
            joined().run(Kind.STATEMENT, new Query(Map.of("asset", "USD"), 1), Table::new).lines("kind", "balance"));
    }

    @Test
    @Tag("slow")
    void shouldJoinALedgerInPostgreSql() throws Exception
    {
        trade(shards, ANN, BOB, BBB, 10, 1_000);
        shards.gather(BOB, USD, 2);
        shards.gather(BOB, USD, 0);
        try (PostgresServer server = new PostgresServer())
        {
            reporters.put(0, Reporter.launch(new Reporter.Context().directory(Path.of(place(0)))
                .database(new PostgresDatabase(server.newSchema())).source(shards.get(0))));
            joined();
            final Reports reports = reporters.get(0).reports().withShards(Map.of(1, place(1), 2, place(2)));

            assertEquals("DEPOSIT 100000.00\nSELL 100100.00\nCLOSING 100100.00\n",
                run(reports, Kind.STATEMENT, "participant", "bob", "asset", "USD").lines("kind", "balance"));
            assertEquals("", reconcile(reports, snapshots()).lines(name -> true));
            end();
        }
    }

    @Test
    void shouldGiveEachShardItsOwnBalancesAndFiles() throws IOException
    {
        trade(shards, ANN, BOB, BBB, 10, 1_000);
        shards.get(0).closeDay();
        shards.carry();
        joined();
        final Table own = run(Reports.at(place(1)).alone(), Kind.STATEMENT, "participant", "ann", "asset", "USD");

        assertEquals("FUNDS_RECEIVED 100000.00 from shard 0\nBUY 99900.00\nCLOSING 99900.00\n",
            own.lines("kind", "balance", "detail"));
        assertEquals("This is only the part of shard 1.", own.notes.get(0));
        assertTrue(Reports.saysPartial(own.notes.get(0)));
        await().until(() -> Files.exists(Path.of(place(1), Reporter.DAYS, "2026-03-02", "statement.csv.gz")));
        final Reports alone = Reports.at(place(1)).alone();
        assertEquals("", reconcile(alone, List.of(shards.get(1).snapshot())).lines(name -> true));
    }

    @Test
    void shouldListPartiesAndLeiBehindTheShard() throws IOException
    {
        shards = open(new ReportedShards(START, 20), 3);
        assertEquals(NONE, shards.get(0).command(
            ReportedVenue.lei(shards.get(0).venue().accounts().participantId(ANN), "529900T8BM49AURSDO55")));
        shards.carry();
        shards.get(2).parties(OrderParties.NONE.withCapacity(OrderParties.Capacity.AGENCY));
        trade(shards, ANN, BOB, CCC, 10, 1_000);

        assertEquals("2 529900T8BM49AURSDO55 AGENCY\n".repeat(2),
            run(joined(), Kind.ORDERS, "participant", "ann").lines("shard", "lei", "capacity"));
    }

    @Test
    void shouldListEachShardsOrdersWithoutTheirCallsForFunds() throws IOException
    {
        trade(shards, ANN, BOB, AAA, 10, 1_000);
        shards.advance(Duration.ofSeconds(1));
        trade(shards, ANN, BOB, CCC, 10, 1_000);
        final Reports reports = joined();

        assertEquals("NEWO AAA 0\nFILL AAA 0\nNEWO CCC 2\nFILL CCC 2\n",
            run(reports, Kind.ORDERS, "participant", "ann").lines("event", "symbol", "shard"));
        assertEquals("ann CCC 2\nbob CCC 2\n",
            run(reports, Kind.SURVEILLANCE, "symbol", "CCC").lines("participant", "symbol", "shard"));
    }

    @Test
    void shouldRefuseLedgersThatAreMissingOrAnothers() throws IOException
    {
        final ReportedShards other = open(new ReportedShards("2026-03-02T11:00:00Z"), 3);
        ledger(11, other.get(1), other.get(1));
        final ReportedVenue plain = new ReportedVenue(START);
        ledger(12, plain, plain);
        final Reports first = ledger(0, shards.get(0), shards.get(0));
        assertTrue(refusal(joinedAsTheyAre()).startsWith("there is no ledger in " + place(1)));
        joined();

        assertTrue(refusal(first).startsWith("the venue has 3 shards, and the ledger of shard 1 is not named"));
        assertTrue(refusal(Reports.at(place(1))).endsWith("it is that of shard 1"));
        assertTrue(refusal(first.withShards(Map.of(1, place(2), 2, place(1)))).endsWith("it is that of shard 2"));
        assertTrue(refusal(first.withShards(Map.of(1, place(11), 2, place(2)))).endsWith("that of another venue"));
        assertTrue(refusal(first.withShards(Map.of(1, place(12), 2, place(2)))).contains("no shard so far"));
        try (OwnReports served = new OwnReports(first))
        {
            final Throwable answer = assertThrows(CompletionException.class,
                () -> served.write(1, Epochs.NONE, "statement", Map.of(), false).join()).getCause();
            assertEquals("the reports can't be read now: ask again later", answer.getMessage());
        }
        assertThrows(IllegalArgumentException.class, () -> first.withShards(Map.of(2, place(2))));
        assertThrows(ReportException.class, () -> run(joinedAsTheyAre(), Kind.TRADES, "day", "2026-03-02.1"));
    }

    @Test
    void shouldSayThatALedgerIsBehind() throws IOException
    {
        joined();
        reporters.remove(2).close();
        trade(shards, ANN, BOB, CCC, 10, 1_000);
        shards.advance(Duration.ofDays(1));
        ledger(0, shards.get(0), null);
        ledger(1, shards.get(1), null);

        final String note = run(joinedAsTheyAre(), Kind.TRADES, "day", "2026-03-02").notes.get(0);
        assertTrue(Reports.saysPartial(note) &&
            note.matches(".* shard 2 has events up to .*: it is behind the others.*"), note);
        try (LedgerView ledger = joinedAsTheyAre().openAll())
        {
            assertFalse(Reconciliation.withEngines(snapshots()).isReady(ledger));
        }
        final Table whole = run(joined(), Kind.TRADES, "day", "2026-03-02");
        assertEquals(List.of("CCC\n", List.of()), List.of(whole.lines("symbol"), whole.notes));
    }

    @Test
    void shouldCountFundsInTransitAsTheTraders() throws IOException
    {
        shards.send(ANN, USD, 2_500, 0, 2);
        final List<VenueSnapshot> snapshots = snapshots();
        shards.send(ANN, USD, 100, 0, 1);
        final Table reconciled = reconcile(joined(), snapshots);

        assertEquals("100000.00\n", run(joined(), Kind.HOLDERS, "participant", "ann").lines("balance"));
        assertEquals(
            List.of("In transit between shards: 25.00 USD.", "reconciled: 7 balances, 1 totals of funds, 0 breaks"),
            reconciled.notes.subList(4, 6));
    }

    @Test
    void shouldFindWhatARestoreHasLostAndBookTheDebt() throws IOException
    {
        final ReportedVenue.Backup backup = shards.get(1).backUp();
        final int lateId = shards.addTrader("late");
        trade(shards, ANN, BOB, BBB, 10, 1_000);
        shards.get(1).adjust(lateId, BBB, 5);
        shards.gather(BOB, USD, 2);
        joined();
        shards.get(1).restore(backup);
        shards.get(1).connect(0);

        final Reports broken = joined();
        try (LedgerView ledger = broken.openAll())
        {
            assertFalse(Reconciliation.withEngines(snapshots()).hasAllSends(ledger));
        }
        assertEquals("bob USD 0.00 100.00 received more than shard 1 has sent 2\n",
            reconcile(broken, snapshots()).lines("participant", "asset", "ours", "theirs", "what", "shard"));
        shards.reconcile();
        assertEquals("", reconcile(joined(), snapshots()).lines(name -> true));
        assertEquals("DEPOSIT 100000.00\nSELL 100100.00\nRESTORE 100000.00\nDEBT 100100.00\n" +
            "DEBT_PAID 100000.00\nCLOSING 100000.00\n",
            run(joined(), Kind.STATEMENT, "participant", "bob", "asset", "USD").lines("kind", "balance"));
        assertEquals("-1000000001 DEPOSIT 5\n-1000000001 RESTORE 0\n",
            run(joined(), Kind.STATEMENT, "participant", "(lost)").lines("account", "kind", "balance")
            .replaceAll(".*CLOSING.*\n", ""));
    }

    @ParameterizedTest
    @ValueSource(ints = {11, 12})
    void shouldNotGiveALostTradersRowsToTheNextOne(final int behaviour) throws IOException
    {
        shards = open(new ReportedShards(START, behaviour), 3);
        final List<ReportedVenue.Backup> backups = shards.all.stream().map(ReportedVenue::backUp).toList();
        final int accountId = shards.addTrader("lost");
        shards.get(1).adjust(accountId, BBB, 5);
        joined();
        reporters.remove(1).close();
        for (int id = 0; id < shards.count(); id++)
        {
            shards.get(id).restore(backups.get(id));
            shards.get(id).connect(0);
        }
        shards.reconcile();
        final int nextId = shards.addTrader("next");
        assertEquals(11 == behaviour, accountId == nextId, "whether the id is given out again");
        ledger(0, shards.get(0), null);
        ledger(2, shards.get(2), null);
        final Query own = new Query(Map.of(), shards.get(0).venue().accounts().participantId(nextId));

        for (final Kind kind : List.of(Kind.STATEMENT, Kind.ORDERS))
        {
            if (accountId == nextId)
            {
                assertThrows(ReportException.class, () -> joinedAsTheyAre().run(kind, own, Table::new));
                assertTrue(refusal(joinedAsTheyAre()).contains("shard 1 have not seen the same restores"));
            }
            else
            {
                assertEquals("", joinedAsTheyAre().run(kind, own, Table::new).lines(name -> true)
                    .replaceAll(".* RESTORE Every earlier row .*\n", ""));
            }
        }
        assertEquals("", joined().run(Kind.STATEMENT, own, Table::new).lines("kind"));
    }

    @Test
    void shouldJoinALedgerThatBeganWithASnapshot() throws IOException
    {
        trade(shards, ANN, BOB, BBB, 10, 1_000);
        shards.gather(BOB, USD, 2);
        shards.advance(Duration.ofDays(1));
        final VenueSnapshot snapshot = shards.get(1).snapshot();
        trade(shards, ANN, BOB, BBB, 1, 1_000);
        ledger(1, shards.get(1), (from, listener) ->
        {
            listener.onSnapshot(snapshot);
            return shards.get(1).apply(snapshot.place(), listener);
        });
        final Reports reports = joined();

        final Table holders = run(reports, Kind.HOLDERS, "asset", "USD");
        assertEquals("99890.00\n100110.00\n100000.00\n100000.00\n", holders.lines("balance"));
        assertTrue(holders.notes.get(1).startsWith("The ledger began with a snapshot on shard 1"));
        assertEquals("", reconcile(reports, snapshots()).lines(name -> true));
        assertEquals("the ledger of shard 1 begins on 2026-03-03, with a snapshot",
            assertThrows(ReportException.class, () -> run(reports, Kind.HOLDERS, "day", "2026-03-02")).getMessage());
    }
}
