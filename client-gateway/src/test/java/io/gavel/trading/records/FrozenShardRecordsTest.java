package io.gavel.trading.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.ExecutionReport;
import io.gavel.client.Payment;
import io.gavel.client.journal.SessionJournal;
import io.gavel.database.Database;
import io.gavel.database.SqliteDatabase;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.MergedPlace;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.ExecType;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The directory of a gateway whose venue has two shards and funding. The fixture's README tells what happened. */
@Tag("frozen")
class FrozenShardRecordsTest
{
    private static final int ALICE = 4;
    private static final int BOB = 5;
    private static final int BANK = 6;
    private static final int CUSTOMER = 8;
    private static final int ALL = 100;
    private static final Asset USD = new Asset(1, "USD", 4);
    private static final Map<Integer, Asset> ASSETS =
        Map.of(1, USD, 2, new Asset(2, "BTC", 8), 3, new Asset(3, "AAPL", 0));
    private static final Map<Integer, Listing> LISTINGS = Map.of(
        1, new Listing(1, "AAPL", ASSETS.get(3), USD, 10_000_000_000L, 1),
        2, new Listing(2, "BTC/USD", ASSETS.get(2), USD, 100_000_000_000L, 100_000));
    private static final Catalog CATALOG = new Catalog(LISTINGS::get, ASSETS::get);

    @TempDir
    private Path directory;
    private Connection connection;
    private RecordsReader reader;

    @BeforeEach
    void open() throws IOException, SQLException
    {
        FrozenArchive.unpack("2c664aef/client-gateway.tar.gz", directory);
        final Database database = new SqliteDatabase(directory.resolve(Records.FILE_NAME));
        connection = database.connect();
        assertTrue(Tables.schema(database).claim(connection));
        reader = new RecordsReader(connection, CATALOG);
    }

    @AfterEach
    void close()
    {
        CloseHelper.close(connection);
    }

    @Test
    void shouldKnowItsPlaceInEachShardAndWhenTheDayClosed() throws SQLException
    {
        final Checkpoint first = new Checkpoint(173, 12_480, 1798684139038743895L, 1798683821424L, 0);
        final Checkpoint second = new Checkpoint(55, 3_744, 1798684105335625043L, 1798683820474L, 0);
        final MergedPlace merged =
            new MergedPlace(List.of(new MergedPlace.Part(first, 0, 0), new MergedPlace.Part(second, 55, 0)), 0);
        assertEquals(new Checkpoint(228, first.position(), first.timeNs(), first.venueId(), 0, merged),
            Tables.REACHED.read(connection));
        assertEquals(new DayStarts(1798684105252889013L, 0), reader.dayStarts());
    }

    @Test
    void shouldKeepEachStepOfEachPayment()
    {
        assertLines("""
            83 DEPOSIT 20000.0000 wire-1 null PENDING
            83 DEPOSIT 20000.0000 wire-1 PENDING CREDITED
            88 DEPOSIT 300.0000 wire-2 null PENDING
            137 WITHDRAWAL 100.0000 paid null REQUESTED
            137 WITHDRAWAL 100.0000 paid REQUESTED TAKEN
            137 WITHDRAWAL 100.0000 paid wire-5 TAKEN COMPLETED
            145 WITHDRAWAL 20.0000 failed null REQUESTED
            145 WITHDRAWAL 20.0000 failed REQUESTED TAKEN
            145 WITHDRAWAL 20.0000 failed TAKEN FAILED
            151 WITHDRAWAL 30.0000 cancelled null REQUESTED
            151 WITHDRAWAL 30.0000 cancelled REQUESTED CANCELED
            155 WITHDRAWAL 40.0000 taken null REQUESTED
            155 WITHDRAWAL 40.0000 taken REQUESTED TAKEN
            159 WITHDRAWAL 600.0000 declined null AWAITING_APPROVAL
            159 WITHDRAWAL 600.0000 declined AWAITING_APPROVAL DECLINED
            163 WITHDRAWAL 700.0000 approved null AWAITING_APPROVAL
            163 WITHDRAWAL 700.0000 approved AWAITING_APPROVAL REQUESTED
            167 WITHDRAWAL 800.0000 waiting null AWAITING_APPROVAL
            """, payments(CUSTOMER).map(FrozenShardRecordsTest::step));
        assertLines("""
            114 DEPOSIT 1000.0000 wire-3 null CREDITED
            114 DEPOSIT 1000.0000 wire-3 CREDITED REVERSED
            131 DEPOSIT 200.0000 wire-4 null CREDITED
            """, payments(ALICE).map(FrozenShardRecordsTest::step));
    }

    @Test
    void shouldKeepTheDestinationAndAllFieldsOfAWithdrawal()
    {
        assertLines("1798684109783818981 USD token-17 memo-4", paymentRows(CUSTOMER).filter(PaymentRows::isDestination)
            .map(row -> PaymentRows.destination(row, CATALOG))
            .map(added -> words(added.timeNs(), added.asset().symbol(), added.address(), added.tag())));
        assertLines("1798684110823021669 1798684114572477507 8 4 USD 1.0000 6 token-17 memo-4",
            payments(CUSTOMER).map(PaymentUpdate::payment).filter(payment -> "wire-5".equals(payment.reference()))
            .map(paid -> words(paid.createdNs(), paid.changedNs(), paid.participantId(), paid.accountId(),
            paid.asset().symbol(), paid.fee(), paid.custodianId(), paid.address(), paid.tag())));
    }

    @Test
    void shouldKeepThePaymentsForTheCustodianToo()
    {
        assertEquals(List.of(83L, 88L, 114L, 131L, 137L, 145L, 151L, 155L, 159L, 163L, 167L),
            payments(BANK).map(update -> update.payment().paymentId()).distinct().toList());
    }

    @Test
    void shouldKeepTheMovementsOfPaymentsAndDebtsButNoneBetweenShards()
    {
        assertLines("""
            198 TRANSFER -1.0000 USD 12896.9000 1
            197 WITHDRAWAL -100.0000 USD 12897.9000 0
            124 DEPOSIT 20000.0000 USD 20000.0000 0
            """, movements(CUSTOMER, 4));
        assertLines("""
            188 WITHDRAWAL -200.0000 USD 0.0000 0
            187 DEPOSIT 200.0000 USD 200.0000 0
            176 WITHDRAWAL -1000.0000 USD 0.0000 0
            175 DEPOSIT 600.1800 USD 1000.0000 0
            167 DEPOSIT 1000.0000 USD 1000.0000 0
            """, movements(ALICE, 2));
    }

    @Test
    void shouldKeepTheTradesOfBothShardsWithRebatesAndWholeBalances()
    {
        assertLines("""
            sell-aapl 3 2 99.00 TAKER 0.0594 8 13094.8406
            buy-btc 1 0.100 60000.0 TAKER 1.8000 0.10000000 12997.9000
            buy-aapl 1 10 100.00 TAKER 0.3000 10 18999.7000
            """, trades(CUSTOMER, 4));
        assertLines("""
            sell-back 3 2 99.00 MAKER -0.0198 986 7402.7798
            ask-aapl 2 6 100.00 MAKER -0.0600 984 7600.7600
            ask-btc 1 0.100 60000.0 MAKER -0.6000 9.90000000 7000.7000
            ask-aapl 1 10 100.00 MAKER -0.1000 990 1000.1000
            """, trades(BOB, 3));
        assertLines("""
            4309647360 ask-btc PARTIALLY_FILLED 0.200 -0.6000
            4294967296 ask-aapl PARTIALLY_FILLED 4 -0.1600
            """, reader.orders(new RecordsQuery(BOB, 3).open(true)).rows().stream().map(order -> words(
            order.orderId(), order.last().clOrdId(), order.last().ordStatus(), order.last().leavesQty(), order.fee())));
        assertLines("AAPL 8\nBTC/USD 0.100", reader.positions(CUSTOMER, 4).stream()
            .map(position -> words(position.instrument().symbol(), position.quantity())));
    }

    @Test
    void shouldTellAnOperatorsCancelsFromTheTradersOwn()
    {
        assertLines("""
            low-aapl MASS_CANCEL operator
            low-btc MASS_CANCEL operator
            own-cancel MASS_CANCEL trader
            """, reader.rows(CUSTOMER, 0, ALL).stream().filter(row -> row.is(ExecType.CANCELED)).map(row ->
            {
                final ExecutionReport report = ((Execution)reader.update(row)).report();
                return words(report.clOrdId(), report.cancelReason(), row.isMarked() ? "operator" : "trader");
            }).sorted());
    }

    @Test
    void shouldKeepTheIdsOfNewKeysAndMarkNoCopyOfAnotherShard()
    {
        // The first key came with the onboarding, which marks no row.
        assertLines("""
            100 09e227a9b38542f71e643d3d023a717e false
            105 09e227a9b38542f71e643d3d023a717e false
            117 562d1eebd5953ee2999aafde69192685 true
            119 562d1eebd5953ee2999aafde69192685 false
            """, reader.rows(CUSTOMER, 0, ALL).stream().filter(Row::isKeyChange).flatMap(row ->
            reader.addedKeyId(row.eventSeq()).map(keyId -> words(row.eventSeq(), keyId, row.isMarked())).stream()));
    }

    @ParameterizedTest
    @CsvSource({"journal, 127.0.0.1:31010", "journal.shard1, 127.0.0.1:31050"})
    void shouldOpenTheJournalOfEachShard(final String file, final String members)
    {
        final var owner = new SessionJournal.Owner(Members.parse(members), "gateway", 0);
        try (SessionJournal journal = SessionJournal.open(directory.resolve(file), owner, 16, false))
        {
            assertEquals(0, journal.takeUnanswered().size());
        }
    }

    private Stream<Row> paymentRows(final int participantId)
    {
        return reader.rowsWithPayments(participantId, 0, ALL).stream().filter(Row::isPayment);
    }

    private Stream<PaymentUpdate> payments(final int participantId)
    {
        return paymentRows(participantId).filter(row -> !PaymentRows.isDestination(row))
            .map(row -> PaymentRows.update(row, CATALOG));
    }

    private static String step(final PaymentUpdate update)
    {
        final Payment payment = update.payment();
        return words(payment.paymentId(), payment.kind(), payment.amount(), payment.clientId(), payment.reference(),
            update.previousStatus(), payment.status());
    }

    private Stream<String> movements(final int participantId, final long accountId)
    {
        return reader.movements(new RecordsQuery(participantId, accountId)).rows().stream().map(each -> words(
            each.eventSeq(), each.kind(), each.amount(), each.asset().symbol(), each.balance(), each.otherAccountId()));
    }

    private Stream<String> trades(final int participantId, final long accountId)
    {
        return reader.trades(new RecordsQuery(participantId, accountId)).rows().stream().map(each ->
        {
            final ExecutionReport report = each.report();
            return words(report.clOrdId(), report.matchId(), report.lastQty(), report.lastPx(), report.liquidity(),
                report.fee(), each.baseBalance(), each.quoteBalance());
        });
    }

    /** Leaves out empty texts. */
    private static String words(final Object... values)
    {
        return Stream.of(values).map(String::valueOf).filter(word -> !word.isEmpty()).collect(Collectors.joining(" "));
    }

    private static void assertLines(final String expected, final Stream<String> actual)
    {
        assertEquals(expected.lines().toList(), actual.toList());
    }
}
