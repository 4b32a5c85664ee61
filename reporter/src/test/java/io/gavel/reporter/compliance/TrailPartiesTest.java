package io.gavel.reporter.compliance;

import io.gavel.engine.ReportedVenue;
import io.gavel.engine.TradingFloor;
import io.gavel.gateway.FrozenStores;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.reporter.Kind;
import io.gavel.reporter.ReportedLedger;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.ledger.Ledger;
import io.gavel.reporter.report.Query;
import io.gavel.schema.RejectReason;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Party;
import io.gavel.venue.OrderParties.ShortSale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.reporter.ReportedLedger.lines;
import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static io.gavel.schema.TimeInForce.AT_THE_CLOSE;
import static io.gavel.schema.TimeInForce.GTC;
import static org.junit.jupiter.api.Assertions.assertEquals;

class TrailPartiesTest
{
    private static final String FIRST_LEI = "529900T8BM49AURSDO55";
    private static final String SECOND_LEI = "5493001KJTIIGC8Y1R12";

    private final TradingFloor floor = new TradingFloor(20, "ACME");
    private final ReportedVenue venue = floor.venue;
    private final int ann = floor.addTrader("ann");
    private final int bob = floor.addTrader("bob");

    @TempDir
    private Path directory;

    @Test
    void shouldNameThePartiesAndTheLeiOfTheTimeInEachRowAfterARestartOnALaterDay() throws IOException
    {
        setLei(FIRST_LEI);
        venue.parties(client(17).withCapacity(Capacity.AGENCY).withDecisionMaker(Party.NONE)
            .withExecutor(Party.parse("algorithm:9")).withAlgorithmic(true).withShortSale(ShortSale.SHORT));
        final String iceberg = floor.place(ann, 1, SELL, 30, 101, GTC, 10);
        venue.parties(null);
        floor.place(bob, 1, BUY, 10, 101, GTC, 0);
        final long oldTrade = venue.lastMatchId();
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            assertEquals("""
                NEWO ann AGENCY 17 NONE algorithm:9 true SHORT USD
                NEWO bob USD
                PARF ann AGENCY 17 NONE algorithm:9 true SHORT USD
                FILL bob USD
                REMA ann AGENCY 17 NONE algorithm:9 true SHORT USD
                """, lines(ledger.rows(Kind.ORDERS), "event", "participant", "capacity", "client", "decision_maker",
                "executor", "algorithmic", "short_sale", "currency"));
        }

        venue.advance(Duration.ofDays(1));
        floor.place(bob, 1, BUY, 1, 50, GTC, 0);
        venue.advance(Duration.ofDays(1));
        floor.place(bob, 1, BUY, 2, 101, GTC, 0);
        setLei(SECOND_LEI);
        venue.parties(client(18));
        floor.replace(ann, iceberg, 25, 101);
        venue.correct(venue.lastMatchId(), 1, 101);
        venue.bust(oldTrade);
        floor.cancel(ann, iceberg);
        venue.parties(client(19));
        venue.order(ann, 9, BUY, 1, 90);
        floor.place(ann, 1, BUY, 3, 99, AT_THE_CLOSE, 0);
        setLei("");
        floor.setPhase(TradingPhase.CLOSING_AUCTION);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            assertEquals("""
                PARF 17 %1$s
                REME 18 %2$s
                CORRECTION 17 %2$s
                BUST 17 %2$s
                CAME 18 %2$s
                REMO 19 %2$s
                NEWO 19 %2$s
                CHMO 19
                """.formatted(FIRST_LEI, SECOND_LEI), lines(ledger.rows(Kind.ORDERS,
                new Query(Map.of("day", "2026-03-04"), floor.owner(ann))), "event", "client", "lei"));
        }
    }

    @Test
    void shouldForgetAnLeiThatARestoreHasLost() throws IOException
    {
        setLei(FIRST_LEI);
        final ReportedVenue.Backup backup = venue.backUp();
        setLei(SECOND_LEI);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            ledger.reports();
            venue.restore(backup);
            floor.place(bob, 1, BUY, 1, 50, GTC, 0);
            floor.place(ann, 1, BUY, 1, 50, GTC, 0);
            assertEquals("RESTORE\nNEWO\nNEWO " + FIRST_LEI + "\n", lines(ledger.rows(Kind.ORDERS), "event", "lei"));
        }
    }

    @Test
    void shouldFindTheLeisThatAnOlderReporterHasPassedOver() throws Exception
    {
        setLei(SECOND_LEI);
        floor.place(ann, 1, BUY, 1, 50, GTC, 0);
        setLei(FIRST_LEI);
        final ReportedVenue.Backup backup = venue.backUp();
        setLei("");
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            ledger.reports();
            venue.restore(backup);
            floor.place(bob, 1, BUY, 1, 50, GTC, 0);
            ledger.reports();
        }
        // 6B is the template of ParticipantTermsSet.
        FrozenStores.execute("jdbc:sqlite:" + directory.resolve(Ledger.FILE_NAME),
            "DELETE FROM report_catalog WHERE HEX(SUBSTR(body, 3, 2)) = '6B00'");
        floor.place(ann, 1, BUY, 1, 50, GTC, 0);
        try (ReportedLedger ledger = new ReportedLedger(venue, directory))
        {
            assertEquals("NEWO " + SECOND_LEI + "\nRESTORE\nNEWO\nNEWO " + FIRST_LEI + "\n",
                lines(ledger.rows(Kind.ORDERS), "event", "lei"));
        }
    }

    @Test
    void shouldBringThePartiesOfManyRecordsForward() throws IOException
    {
        setLei(FIRST_LEI);
        final Map<String, String> expected = new HashMap<>();
        for (int i = 4; i < 6_000; i++)
        {
            venue.parties(0 == i % 3 ? null : client(i));
            expected.put(floor.place(ann, 1, i % 20 < 10 ? BUY : SELL, 1, 90 + i % 20, GTC, 0),
                FIRST_LEI + (0 == i % 3 ? "" : i));
        }
        final VenueSnapshot snapshot = venue.snapshot();
        floor.place(bob, 1, BUY, 1, 50, GTC, 0);
        try (ReportedLedger ledger = new ReportedLedger(venue, new Reporter.Context().directory(directory)
            .source((from, listener) ->
            {
                listener.onSnapshot(snapshot);
                return venue.apply(snapshot.place(), listener);
            })))
        {
            final List<Map<String, String>> rows = ledger.rows(Kind.ORDERS, "participant", "ann");
            assertEquals(expected.size(), rows.size());
            rows.forEach(row -> assertEquals(expected.get(row.get("cl_ord_id")), row.get("lei") + row.get("client")));
        }
    }

    private void setLei(final String lei)
    {
        assertEquals(RejectReason.NONE, venue.command(ReportedVenue.lei(floor.owner(ann), lei)));
    }

    private static OrderParties client(final int code)
    {
        return OrderParties.NONE.withClient(new Party(code, OrderParties.Kind.UNSPECIFIED));
    }
}
