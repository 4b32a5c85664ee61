package io.gavel.reporter.compliance;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.TradingFloor;
import io.gavel.reporter.Kind;
import io.gavel.reporter.ReportedLedger;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.ReportException;
import io.gavel.reporter.report.Selection;
import io.gavel.reporter.report.Sheet;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.gavel.reporter.compliance.HonestFlow.FAIR;
import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static io.gavel.schema.TimeInForce.AT_THE_CLOSE;
import static io.gavel.schema.TimeInForce.DAY;
import static io.gavel.schema.TimeInForce.IOC;
import static org.junit.jupiter.api.Assertions.*;

/** One venue with honest flow, in which each abuse and each near miss is a participant of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SurveillanceTest
{
    private static final int ACME = 1;
    private static final int BOLT = 2;
    private static final int COIN = 3;
    private static final int DUSK = 4;
    private static final String FIRST_DAY = "2026-03-02";
    private static final Set<String> PLANTED = Set.of("SELF_TRADE_ACCOUNT washer", "SELF_TRADE_PARTICIPANT crosser",
        "SELF_TRADE_ACCOUNT auctionWasher", "LAYERING layerer", "LAYERING spoofer", "LAYERING retreater",
        "LAYERING repricer", "LAYERING shrinker", "LAYERING patient", "ORDER_TO_TRADE stuffer",
        "ORDER_TO_TRADE bluffer", "MARKING_THE_CLOSE auctionMarker", "MARKING_THE_CLOSE rollMarker",
        "MARKING_THE_CLOSE dumper");

    private final TradingFloor floor = new TradingFloor("ACME", "BOLT", "COIN", "DUSK");
    private final ReportedVenue venue = floor.venue;
    private final HonestFlow honest = new HonestFlow(floor, Long.getLong("seed", 9));
    private final Map<String, Integer> accounts = new HashMap<>();
    private final List<String> layerersOrders = new ArrayList<>();
    private ReportedLedger ledger;

    @BeforeAll
    void trade(@TempDir final Path directory) throws IOException
    {
        floor.setCalendar(ACME);
        floor.setCalendar(BOLT);
        honest.begin(ACME);
        plantSelfTrades();
        plantLayering();
        plantNearLayering();
        plantRatios();
        plantAuctions();
        plantLastMinutes();
        ledger = new ReportedLedger(venue, directory);

        final ReportedVenue.Backup backup = venue.backUp();
        venue.trade(account("lost"), account("lost"), COIN, 1, FAIR);
        ledger.reports();
        venue.restore(backup);
        venue.trade(floor.addTrader("heir"), account("other"), COIN, 1, FAIR);
    }

    @AfterAll
    void close()
    {
        ledger.close();
    }

    private int account(final String name)
    {
        return accounts.computeIfAbsent(name, floor::addTrader);
    }

    private String rest(final String name, final Side side, final long lots, final long ticks)
    {
        return floor.place(account(name), ACME, side, lots, ticks, DAY, 0);
    }

    private String take(final String name, final Side side, final long lots)
    {
        return floor.place(account(name), ACME, side, lots, FAIR + (BUY == side ? 15 : -15), IOC, 0);
    }

    private void plantSelfTrades()
    {
        venue.trade(account("washer"), account("washer"), ACME, 40, FAIR);
        honest.run(2);
        venue.trade(account("washer"), account("washer"), ACME, 5, FAIR);
        venue.trade(account("crosser"), floor.addAccount(floor.owner(account("crosser"))), ACME, 40, FAIR);
    }

    // Shows offers from some ticks above the market, buys 50, and does something with each offer.
    private List<String> layer(
        final String name,
        final int layers,
        final long lots,
        final long awayTicks,
        final BiConsumer<Integer, String> then)
    {
        final List<String> offers = IntStream.range(0, layers)
            .mapToObj(layer -> rest(name, SELL, lots, FAIR + awayTicks + layer)).toList();
        honest.run(2);
        final String buy = take(name, BUY, 50);
        honest.run(2);
        offers.forEach(offer -> then.accept(account(name), offer));
        return Stream.concat(Stream.of(buy), offers.stream()).toList();
    }

    private void plantLayering()
    {
        layerersOrders.addAll(layer("layerer", 5, 1_000, 20, floor::cancel));
        layer("layerer", 30, 200, 20, floor::cancel);
        layer("retreater", 3, 2_000, 20, (id, offer) -> floor.replace(id, offer, 2_000, FAIR + 300));
        layer("repricer", 3, 2_000, 20, (id, offer) -> floor.replace(id, offer, 2_000, FAIR + 21));
        floor.cancelAll(account("repricer"));
        layer("shrinker", 1, 6_000, 20, (id, offer) -> floor.replace(id, offer, 1, FAIR + 20));

        rest("spoofer", BUY, 8_000, FAIR - 20);
        take("spoofer", SELL, 100);
        floor.cancelAll(account("spoofer"));

        // Its real order is a large iceberg that rests, and others come to it.
        floor.place(account("patient"), ACME, SELL, 9_000, FAIR + 1, DAY, 20);
        rest("patient", BUY, 3_000, FAIR - 20);
        rest("patient", BUY, 3_000, FAIR - 21);
        floor.place(account("other"), ACME, BUY, 90, FAIR + 1, IOC, 0);
        floor.cancelAll(account("patient"));
    }

    private void plantNearLayering()
    {
        layer("modest", 4, 100, 20, floor::cancel);
        layer("distant", 5, 1_000, 800, floor::cancel);
        layer("slow", 1, 5_000, 20, (id, offer) -> honest.run(31));
        floor.cancelAll(account("slow"));
        floor.cancel(account("steady"), layer("steady", 2, 2_500, 20, (id, offer) -> {}).get(1));
        rest("balanced", BUY, 4_000, FAIR - 20);
        layer("balanced", 5, 1_000, 20, floor::cancel);

        rest("oneWay", BUY, 8_000, FAIR - 20);
        take("oneWay", BUY, 100);
        floor.place(account("hidden"), ACME, BUY, 8_000, FAIR - 20, DAY, 50);
        take("hidden", SELL, 5);
        rest("longTerm", BUY, 8_000, FAIR - 20);
        venue.advance(Duration.ofMinutes(1));
        take("longTerm", SELL, 100);

        // A maker whose bid is filled bit by bit, and who then leaves.
        rest("drained", BUY, 5_000, FAIR);
        rest("drained", SELL, 5_000, FAIR + 20);
        IntStream.range(0, 10).forEach(each -> floor.place(account("other"), ACME, SELL, 500, FAIR, IOC, 0));
        Stream.of("oneWay", "hidden", "longTerm", "drained").forEach(name -> floor.cancelAll(account(name)));
    }

    private void plantRatios()
    {
        final String stuffed = rest("stuffer", BUY, 1, FAIR - 50);
        IntStream.range(0, 251).forEach(each -> floor.replace(account("stuffer"), stuffed, 1, FAIR - 50 - each % 2));
        final String busy = rest("busy", BUY, 1, FAIR - 50);
        IntStream.range(0, 249).forEach(each -> floor.replace(account("busy"), busy, 1, FAIR - 50 - each % 2));
        floor.cancel(account("busy"), busy);
        take("busy", BUY, 2);
        take("bluffer", BUY, 1);
        IntStream.range(0, 50).forEach(each -> floor.cancel(account("bluffer"), rest("bluffer", BUY, 101, FAIR - 50)));
        take("whale", BUY, 1);
        rest("whale", BUY, 1_000_000, FAIR - 900);
    }

    private void plantAuctions()
    {
        venue.advanceTo(Instant.parse(FIRST_DAY + "T15:48:00Z"));
        honest.run(20);
        honest.begin(BOLT);
        honest.end();
        floor.cancelAll(account("steady"));
        floor.cancelAll(account("shrinker"));
        floor.place(account("auctionMarker"), ACME, BUY, 100, FAIR + 200, AT_THE_CLOSE, 0);
        venue.advanceTo(Instant.parse(FIRST_DAY + "T15:55:00Z"));
        rest("other", SELL, 100, FAIR + 200);

        // The price moves as far, but nobody has half of the volume.
        for (final String name : List.of("crowd1", "crowd2", "crowd3", "auctionWasher"))
        {
            floor.place(account(name), BOLT, BUY, 100, FAIR + 200, DAY, 0);
        }
        floor.place(account("other"), BOLT, SELL, 300, FAIR + 200, DAY, 0);
        floor.place(account("auctionWasher"), BOLT, SELL, 100, FAIR + 200, DAY, 0);
    }

    private void plantLastMinutes()
    {
        venue.advanceTo(Instant.parse(FIRST_DAY + "T23:50:00Z"));
        honest.begin(DUSK);
        honest.end();
        venue.trade(account("early"), account("other"), DUSK, 5_000, FAIR + 300);
        venue.advanceTo(Instant.parse(FIRST_DAY + "T23:58:00Z"));
        venue.trade(account("gentle"), account("other"), DUSK, 500, FAIR + 350);
        honest.begin(COIN);
        honest.run(40);
        honest.end();
        for (int step = 1; step <= 3; step++)
        {
            venue.advance(Duration.ofSeconds(20));
            venue.trade(account("rollMarker"), account("other"), COIN, 30, FAIR + 50 * step);
        }

        venue.advanceTo(Instant.parse("2026-03-03T03:00:00Z"));
        venue.trade(account("beforeSplit"), account("other"), DUSK, 1, FAIR);
        assertEquals(RejectReason.NONE, venue.split(1 + DUSK, 2, 1, "50", account("other")));
        floor.place(account("other"), DUSK, BUY, 100, FAIR / 2, DAY, 0);
        floor.place(account("afterSplit"), DUSK, SELL, 100, FAIR / 2, IOC, 0);
        honest.begin(COIN);
        floor.place(account("other"), COIN, BUY, 100, FAIR - 150, DAY, 0);
        floor.place(account("dumper"), COIN, SELL, 5_000, FAIR - 150, IOC, 0);
        venue.closeDay();
    }

    private List<Map<String, String>> rows(final String... query) throws IOException
    {
        return ledger.rows(Kind.SURVEILLANCE,
            Stream.concat(Stream.of("from", FIRST_DAY, "to", "2026-03-03"), Stream.of(query)).toArray(String[]::new));
    }

    // But for the one that the restore has lost.
    private Set<String> alarms(final String... query) throws IOException
    {
        return rows(query).stream().filter(row -> "ALARM".equals(row.get("level")) && !row.get("day").endsWith(".2"))
            .map(row -> row.get("finding") + " " + row.get("participant"))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void shouldFindEveryPlantedAbuseAndNoNearMissOrHonestTrader() throws IOException
    {
        assertEquals(new TreeSet<>(PLANTED), alarms());
    }

    @Test
    void shouldSayWhyAndNameTheOrders() throws IOException
    {
        final Set<String> named =
            Set.of("washer", "crosser", "layerer", "stuffer", "bluffer", "auctionMarker", "dumper");
        final List<Map<String, String>> alarms = rows().stream()
            .filter(row -> "ALARM".equals(row.get("level")) && named.contains(row.get("participant"))).toList();
        assertEquals("""
            washer 2 Its account 4 traded 40 at P with itself, in N.
            crosser 1 Its account 5 traded 40 at P with its account 6, in N.
            layerer 2 It offered 5000 in 5 orders, bought 50 at P, and withdrew 4000 within N.
            stuffer 503 Orders: 503 for 503. Trades: 0 for 0. That is beyond the ratio of 500 by count.
            bluffer 101 100.00 Orders: 101 for 10101. Trades: 1 for 1. That is beyond the ratio of 10000 by volume.
            auctionMarker 1 It bought 100 of the N that traded in the closing auction, and the price went from P to 102.
            dumper 1 It sold N of the N that traded in the last 11 s before the close, and the price went from P to 98.
            """, ReportedLedger.lines(alarms, "participant", "count", "count_ratio", "why")
            .replaceAll("trade \\d+|\\d+ ms", "N").replaceAll("(at|from) (99|100)\\.\\d\\d", "$1 P")
            .replaceAll("(sold|of the) \\d+", "$1 N").replaceAll("(to \\d+)\\.\\d\\d", "$1"));

        final Map<String, String> ids = new HashMap<>();
        ledger.rows(Kind.ORDERS, "day", FIRST_DAY, "participant", "layerer")
            .forEach(row -> ids.put(row.get("cl_ord_id"), row.get("order_id")));
        final List<String> shown = List.of(alarms.get(2).get("order_ids").split(" "));
        assertEquals(layerersOrders.stream().map(ids::get).toList(), shown.subList(0, layerersOrders.size()));
        assertEquals("...", shown.get(Finding.ORDER_IDS_MAX));
    }

    @Test
    void shouldGiveEverybodysRatiosAsRts9CountsThem() throws IOException
    {
        assertEquals("info ORDER_TO_TRADE 501 500.00 250.00\n", ReportedLedger.lines(
            rows("participant", "busy"), "level", "finding", "count", "count_ratio", "volume_ratio")
            .replace("info RESTORE\n", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "selfTrades, 2, SELF_TRADE_PARTICIPANT crosser", "layeringSize, 1, LAYERING modest",
        "layeringImbalance, 1, LAYERING balanced", "layeringSeconds, 40, LAYERING slow",
        "closeMinutes, 15, MARKING_THE_CLOSE early", "closePercent, 25, MARKING_THE_CLOSE crowd1",
        "closeBps, 40, MARKING_THE_CLOSE gentle", "countRatio, 499, ORDER_TO_TRADE busy",
        "volumeRatio, 20000, ORDER_TO_TRADE bluffer" })
    void shouldJudgeOtherwiseByEachThreshold(final String name, final String value, final String alarm)
        throws IOException
    {
        assertNotEquals(PLANTED.contains(alarm), alarms(name, value).contains(alarm));
    }

    @Test
    void shouldExamineOnlyWhatIsAskedFor() throws IOException
    {
        assertEquals(Set.of("SELF_TRADE_ACCOUNT auctionWasher"), alarms("symbol", "BOLT"));
        assertEquals(Set.of("LAYERING spoofer"), alarms("participant", "spoofer"));
        assertEquals(Set.of("SELF_TRADE_PARTICIPANT crosser"), alarms("account", "" + account("crosser")));
    }

    @Test
    void shouldNotBlameTheNextOwnerOfAnIdThatARestoreLost() throws IOException
    {
        assertEquals("""
            ALARM SELF_TRADE_ACCOUNT
            info ORDER_TO_TRADE
            info RESTORE
            info ORDER_TO_TRADE heir
            """, ReportedLedger.lines(ledger.rows(Kind.SURVEILLANCE, "day", "2026-03-03.2").stream()
            .filter(row -> Set.of("", "heir").contains(row.get("participant"))).toList(),
            "level", "finding", "participant"));
    }

    @Test
    void shouldSayWhereADayHasMoreThanFitsAndGoOn() throws IOException
    {
        assertTrue(bounded(0, 3).contains(",ALARM,INCOMPLETE,"));
        assertTrue(bounded(1_000, 3).contains(",ALARM,INCOMPLETE,"));
        assertTrue(bounded(1_000, 3).contains(",ALARM,SELF_TRADE_ACCOUNT,washer,"));
        assertEquals(ledger.text(Kind.SURVEILLANCE, Query.of("day", FIRST_DAY), Format.CSV), bounded(1_000, 1_000));
    }

    @Test
    void shouldFindTheSameInPairsThatWaitOnTheDisk() throws IOException
    {
        assertEquals(bounded(1_000, 1_000), bounded(3, 1_000));
        assertEquals(bounded(1_000, 1_000), bounded(0, 1_000));
    }

    @Test
    void shouldGiveEachParticipantItsFindingsOfTheWholeMarket() throws IOException
    {
        final List<Map<String, String>> all = rows();
        for (final String name : accounts.keySet().stream().filter(each -> !"lost".equals(each)).toList())
        {
            final Predicate<Map<String, String>> isOwn = row -> name.equals(row.get("participant"));
            assertEquals(all.stream().filter(isOwn).toList(),
                rows("participant", name).stream().filter(isOwn).toList(), name);
        }
    }

    @Test
    void shouldGiveEachParticipantItsRowsOfTheWholeTrail() throws IOException
    {
        final List<Map<String, String>> all = ledger.rows(Kind.ORDERS, "day", FIRST_DAY);
        for (final String name : List.of("washer", "repricer", "patient", "auctionMarker", "crowd2", "other"))
        {
            assertEquals(all.stream().filter(row -> name.equals(row.get("participant"))).toList(),
                ledger.rows(Kind.ORDERS, "day", FIRST_DAY, "participant", name), name);
        }
    }

    private String bounded(final int conductsMax, final int ordersMax) throws IOException
    {
        final StringWriter text = new StringWriter();
        final Surveillance report = new Surveillance(conductsMax, ordersMax);
        final Sheet sheet = Format.CSV.sheet(new Sheet.Heading("", "", report.columns()), text);
        try (LedgerReader reader = ledger.reports().open())
        {
            report.write(new Selection(reader, Query.of("day", FIRST_DAY), false), sheet);
        }
        sheet.end();
        return text.toString();
    }

    @Test
    void shouldRefuseATraderAndAThresholdThatIsNone()
    {
        assertEquals("surveillance is for the venue's operators only", assertThrows(ReportException.class,
            () -> ledger.rows(Kind.SURVEILLANCE, new Query(Map.of(), 1))).getMessage());
        assertEquals("closePercent is \"101\", expected a whole number from 1 to 100",
            assertThrows(ReportException.class, () -> rows("closePercent", "101")).getMessage());
    }
}
