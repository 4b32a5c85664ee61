package io.gavel.reporter.compliance;

import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.NamedCsvRecord;
import io.gavel.engine.ReportedVenue;
import io.gavel.engine.TradingFloor;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.reporter.Kind;
import io.gavel.reporter.ReportedLedger;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.ReportException;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.RecordRefusalEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.ThrottledCommandsEncoder;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static io.gavel.schema.TimeInForce.AT_THE_CLOSE;
import static io.gavel.schema.TimeInForce.DAY;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.*;

class OrderTrailTest
{
    private static final long SEED = Long.getLong("seed", 24);
    private static final Query ALL_DAYS = Query.of("from", "2026-03-02");

    private final TradingFloor floor = new TradingFloor("ACME", "BOLT");
    private final ReportedVenue venue = floor.venue;
    private final int alice = floor.addTrader("alice");
    private final int bob = floor.addTrader("bob");
    private final SplittableRandom random = new SplittableRandom(SEED);
    @TempDir
    private Path directory;

    @Test
    void shouldHaveARowForAnOrderThatAGatewayHasRefused() throws IOException
    {
        final ReportedVenue newest = new TradingFloor(Feature.RECORDED_REFUSALS.behaviour(), "ACME").venue;
        final int gatewayId = newest.addParticipant("web", Role.GATEWAY);
        for (final String symbol : List.of("ACME", "NOPE"))
        {
            final RecordRefusalEncoder refusal = new RecordRefusalEncoder()
                .wrapAndApplyHeader(new UnsafeBuffer(new byte[512]), 0, new MessageHeaderEncoder())
                .side(SELL).clOrdId("x").symbol(symbol).price("330.001").quantity("many").reason("no tick");
            assertEquals(RejectReason.NONE, newest.command(gatewayId, refusal));
        }

        try (ReportedLedger ledger = new ReportedLedger(newest, directory))
        {
            assertEquals("""
                REMO web ACME x SELL 330.001 Refused by the gateway: no tick
                REMO web NOPE x SELL 330.001 Refused by the gateway: no tick
                """, ReportedLedger.lines(ledger.rows(Kind.ORDERS),
                "event", "participant", "symbol", "cl_ord_id", "side", "price", "quantity", "reason"));
        }
    }

    @Test
    void shouldHaveACountOfTheCommandsThatWereThrottled() throws IOException
    {
        final ReportedVenue newest = new TradingFloor(Feature.THROTTLING.behaviour(), "ACME").venue;
        final int looping = newest.addParticipant("looping", Role.TRADER);
        final ThrottledCommandsEncoder held = new ThrottledCommandsEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[64]), 0, new MessageHeaderEncoder());
        held.ownersCount(1).next().participantId(looping).commands(1_000);
        newest.command(looping, held);

        try (ReportedLedger ledger = new ReportedLedger(newest, directory))
        {
            assertEquals("REMO looping THROTTLED commands=1000\n",
                ReportedLedger.lines(ledger.rows(Kind.ORDERS), "event", "participant", "reason", "terms"));
        }
    }

    @Test
    void shouldTellEachEventOfAnOrderInTheWordsOfRts24() throws IOException
    {
        final String iceberg = floor.place(alice, 1, SELL, 30, 101, DAY, 10);
        floor.place(bob, 1, BUY, 10, 101, IOC, 0);
        venue.correct(venue.lastMatchId(), 8, 100);
        venue.bust(venue.lastMatchId());
        floor.replace(alice, iceberg, 15, 101);
        floor.place(bob, 1, BUY, 7, 102, DAY, 0);
        floor.cancel(alice, iceberg);
        floor.cancelAll(bob);
        floor.place(bob, 1, BUY, 1, 90, IOC, 0);
        venue.order(bob, 9, BUY, 1, 90);
        floor.place(alice, 1, BUY, 3, 99, AT_THE_CLOSE, 0);
        floor.setPhase(TradingPhase.CLOSING_AUCTION);
        floor.cancelAllByOperator(alice);

        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            final List<Map<String, String>> rows = ledger.rows(Kind.ORDERS);
            assertEquals("""
                NEWO alice c1 30 10 1.01 display=10
                NEWO bob c2 10
                PARF alice c1 20 0 1.01 10
                FILL bob c2 0 0 1.01 10
                REMA alice c1 20 10 1.01
                CORRECTION bob c2 1.00 8
                CORRECTION alice c1 1.00 8
                BUST bob c2 1.00 8
                BUST alice c1 1.00 8
                REME alice c1 5 5 display=10
                NEWO bob c3 7
                FILL alice c1 0 0 1.01 5
                PARF bob c3 2 2 1.02 1.01 5
                REMO alice c1 UNKNOWN_ORDER
                CAME bob c3 0 0 2 MASS_CANCEL
                NEWO bob c4 1
                EXPI bob c4 0 1 IOC_REMAINDER
                REMO bob o1 UNKNOWN_INSTRUMENT
                NEWO alice c5 3
                CHMO alice c5 3 3 0.99
                CAMO alice c5 0 0 3 MASS_CANCEL
                """, ReportedLedger.lines(rows, "event", "participant", "cl_ord_id", "open", "shown", "book_price",
                "last_price", "last_quantity", "reason", "terms"));
            assertEquals("order is \"0\", expected the venue's id of an order",
                assertThrows(ReportException.class, () -> ledger.rows(Kind.ORDERS, "order", "0")).getMessage());
        }
    }

    @Test
    void shouldRebuildTheEnginesBookFromTheCsvAlone() throws IOException
    {
        floor.addAccount(floor.owner(alice));
        floor.setCollar(1, 100);
        floor.setCollar(2, 100);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            // The engine's book behind each command that was not lost, by the command's last event.
            final Map<Long, List<String>> books = new HashMap<>();
            tradeADay(books);
            final ReportedVenue.Backup backup = venue.backUp();
            tradeADay(new HashMap<>());
            ledger.reports();
            venue.restore(backup);
            tradeADay(books);

            final List<NamedCsvRecord> rows = csv(ledger, ALL_DAYS);
            final Book book = new Book();
            final List<NamedCsvRecord> valid = withoutVoid(rows);
            int next = 0;
            for (final long seq : books.keySet().stream().sorted().toList())
            {
                while (next < valid.size() && Long.parseLong(valid.get(next).getField("seq")) <= seq)
                {
                    book.apply(valid.get(next++));
                }
                assertEquals(books.get(seq), book.lines(), "behind event " + seq + " with -Dseed=" + SEED);
            }
            assertEquals(Set.of("NEWO", "TRIG", "REME", "REMA", "CHMO", "CAME", "CAMO", "REMO", "EXPI", "PARF", "FILL",
                "RESTORE"), rows.stream().map(row -> row.getField("event")).collect(Collectors.toSet()));
            assertTrue(valid.stream().noneMatch(row -> row.getField("participant").isEmpty()));
            checkFilters(ledger, rows);
        }
    }

    private void tradeADay(final Map<Long, List<String>> books)
    {
        for (final TradingPhase phase : List.of(TradingPhase.OPENING_AUCTION, TradingPhase.CONTINUOUS,
            TradingPhase.CLOSING_AUCTION, TradingPhase.POST_CLOSE))
        {
            floor.setPhase(phase);
            for (int i = TradingPhase.CONTINUOUS == phase ? 300 : TradingPhase.POST_CLOSE == phase ? 5 : 40; i > 0; i--)
            {
                floor.act(random, 3);
                books.put(venue.eventSeq(), floor.book());
            }
        }
        venue.advance(Duration.ofDays(1));
    }

    private void checkFilters(final ReportedLedger ledger, final List<NamedCsvRecord> all) throws IOException
    {
        final String orderId = all.stream().filter(row -> "REMA".equals(row.getField("event"))).findFirst()
            .orElseThrow().getField("order_id");
        assertOnly(all, "order_id", orderId, csv(ledger, Query.of("from", "2026-03-02", "order", orderId)));
        assertOnly(all, "symbol", "BOLT", csv(ledger, Query.of("from", "2026-03-02", "symbol", "BOLT")));
        assertOnly(all, "account", "3", csv(ledger, Query.of("from", "2026-03-02", "account", "3")));
        assertOnly(all, "participant", "bob", csv(ledger, new Query(ALL_DAYS.values(), floor.owner(bob))));
    }

    private static void assertOnly(
        final List<NamedCsvRecord> all, final String column, final String value, final List<NamedCsvRecord> some)
    {
        final Predicate<NamedCsvRecord> isMeant =
            row -> value.equals(row.getField(column)) || "RESTORE".equals(row.getField("event"));
        assertEquals(all.stream().filter(isMeant).map(NamedCsvRecord::getFields).toList(),
            some.stream().map(NamedCsvRecord::getFields).toList());
    }

    @Test
    void shouldBringForwardTheOrdersOfTheSnapshotThatALedgerBeganWith() throws IOException
    {
        random.ints(150).forEach(each -> floor.act(random, 2));
        final VenueSnapshot snapshot = venue.snapshot();
        final int openOrders = venue.venue().orders().openCount();
        random.ints(20).forEach(each -> floor.act(random, 2));

        try (ReportedLedger ledger = new ReportedLedger(venue, new Reporter.Context().directory(directory)
            .source((from, listener) ->
            {
                listener.onSnapshot(snapshot);
                return venue.apply(snapshot.place(), listener);
            })))
        {
            final List<NamedCsvRecord> rows = csv(ledger, ALL_DAYS);
            final Book book = new Book();
            rows.forEach(book::apply);
            assertEquals(floor.book(), book.lines());
            assertEquals(openOrders, rows.stream().filter(row -> "BROUGHT_FORWARD".equals(row.getField("event")))
                .count());
            assertOnly(rows, "participant", "bob", csv(ledger, new Query(Map.of(), floor.owner(bob))));
        }
    }

    @Test
    void shouldMarkARestoreFromABetterCopyWhoseEventsComeWithoutAnEpoch() throws IOException
    {
        final TradingFloor better = new TradingFloor("ACME", "BOLT");
        List.of("alice", "bob").forEach(better::addTrader);
        better.place(alice, 1, BUY, 7, 100, DAY, 0);
        final ReportedVenue.Backup backup = venue.backUp();
        floor.place(alice, 1, BUY, 7, 100, DAY, 0);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            ledger.reports();
            venue.restore(backup);
            floor.place(bob, 1, SELL, 1, 100, DAY, 0);
            ledger.reports();
        }

        try (ReportedLedger ledger = new ReportedLedger(better.venue, directory))
        {
            final Book book = new Book();
            withoutVoid(csv(ledger, ALL_DAYS)).forEach(book::apply);
            assertEquals(better.book(), book.lines());
        }
    }

    private static List<NamedCsvRecord> csv(final ReportedLedger ledger, final Query query) throws IOException
    {
        try (CsvReader<NamedCsvRecord> reader =
            CsvReader.builder().ofNamedCsvRecord(ledger.text(Kind.ORDERS, query, Format.CSV)))
        {
            return reader.stream().toList();
        }
    }

    private static List<NamedCsvRecord> withoutVoid(final List<NamedCsvRecord> rows)
    {
        final List<NamedCsvRecord> valid = new ArrayList<>();
        for (final NamedCsvRecord row : rows)
        {
            if ("RESTORE".equals(row.getField("event")))
            {
                valid.removeIf(old -> Long.parseLong(old.getField("seq")) >= Long.parseLong(row.getField("seq")));
            }
            else
            {
                valid.add(row);
            }
        }
        return valid;
    }

    /** Follows the manual's rule. */
    private static final class Book
    {
        private final Map<String, Resting> queue = new LinkedHashMap<>();

        private record Resting(String symbol, String side, BigDecimal price, String orderId, String shown)
        {
        }

        void apply(final NamedCsvRecord row)
        {
            final String orderId = row.getField("order_id");
            final String shown = row.getField("shown");
            if (!row.getField("priority").isEmpty())
            {
                queue.remove(orderId);
                queue.put(orderId, new Resting(row.getField("symbol"), row.getField("side"),
                    new BigDecimal(row.getField("book_price")), orderId, shown));
            }
            else if (!shown.isEmpty())
            {
                queue.computeIfPresent(orderId, (id, old) ->
                    "0".equals(shown) ? null : new Resting(old.symbol, old.side, old.price, id, shown));
            }
        }

        List<String> lines()
        {
            return queue.values().stream().sorted(Comparator.comparing(Resting::symbol).thenComparing(Resting::side)
                .thenComparing(order -> "BUY".equals(order.side) ? order.price.negate() : order.price))
                .map(order -> String.join(" ", order.symbol, order.side, order.price.toString(), order.orderId,
                    order.shown)).toList();
        }
    }
}
