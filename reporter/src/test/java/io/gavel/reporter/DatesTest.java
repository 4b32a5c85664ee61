package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.reporter.ledger.Day;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The dates of all reports follow the venue's roll and zone. */
class DatesTest extends SmallMarket
{
    private static final String NEW_YORK = "America/New_York";
    private static final String SYDNEY = "Australia/Sydney";

    private void at(final String localTime, final String zone)
    {
        venue.jumpTo(LocalDateTime.parse(localTime).atZone(ZoneId.of(zone)).toInstant());
    }

    private String lines(final Kind kind, final String name, final String value, final String... columns)
        throws IOException
    {
        return ReportedLedger.lines(ledger.rows(kind, "account", "1", name, value), columns);
    }

    private List<String> days()
    {
        try (LedgerReader reader = ledger.reports().open())
        {
            return reader.days().stream().filter(day -> day.date().getMonthValue() > 1).map(Day::name).toList();
        }
    }

    /** Each time is on another date in UTC. Without a roll, the venue has a calendar. */
    @ParameterizedTest
    @CsvSource({
        "00:00, America/New_York, 2008-07-01T23:30, 2008-07-01, 2008-12-31T23:30, 2008-12-31",
        "17:00, America/New_York, 2008-07-01T17:00, 2008-07-02, 2008-12-31T17:00, 2009-01-01",
        "00:00, Australia/Sydney, 2008-07-01T00:00, 2008-07-01, 2009-01-01T00:00, 2009-01-01",
        ", America/New_York, 2008-07-01T20:30, 2008-07-01, 2008-12-31T19:30, 2008-12-31",
        ", Australia/Sydney, 2008-07-01T09:30, 2008-07-01, 2009-01-01T10:30, 2009-01-01"})
    void shouldDateEveryReportAsTheVenueDoes(final String roll, final String zone, final String buyTime,
        final String bought, final String sellTime, final String sold) throws IOException
    {
        if (null == roll)
        {
            venue.setCalendar(0, zone);
        }
        else
        {
            venue.setRoll(roll, zone);
        }
        venue.setFees(HOUSE, 10_000, 10_000);
        at(buyTime, zone);
        aliceBuys(2, 1_000);
        at(sellTime, zone);
        aliceSells(1, 2_000);

        assertEquals(buyTime.substring(0, 10) + " " + sellTime.substring(0, 10) + "\n",
            lines(Kind.TAX, "year", sellTime.substring(0, 4), "date_acquired", "date_sold"));
        assertEquals(bought + "\n" + sold + "\n", lines(Kind.FEES, "to", "today", "day"));
        assertEquals((bought + "\n").repeat(2) + (sold + "\n").repeat(2), lines(Kind.SETTLEMENT, "to", "today", "day"));
        assertEquals("1\n", lines(Kind.TRADES, "day", bought, "trade_id"));
        assertEquals("OPENING\nBUY\nBUY\nFEE\nCLOSING\nCLOSING\n", lines(Kind.STATEMENT, "day", bought, "kind"));
        assertEquals("99979.80\n2\n", lines(Kind.HOLDERS, "day", bought, "balance"));
        assertEquals(2, ledger.rows(Kind.ORDERS, "account", "1", "day", sold).size());
        final String journal = ledger.text(Kind.JOURNAL, Query.of("account", "1", "to", "today"), Format.TABLE);
        assertTrue(journal.contains(bought + " * \"trade 1") && journal.contains(sold + " * \"trade 2"), journal);
    }

    @ParameterizedTest
    @CsvSource({
        "2008-03-10T23:59, 2009-03-10T23:59, short", "2008-03-10T23:59, 2009-03-11T00:00, long",
        "2008-02-29T12:00, 2009-02-28T12:00, short", "2008-02-29T12:00, 2009-03-01T12:00, long",
        "2008-02-28T12:00, 2009-02-28T12:00, short", "2008-02-28T12:00, 2009-03-01T12:00, long",
        "2011-02-28T12:00, 2012-02-29T12:00, short", "2011-02-28T12:00, 2012-03-01T12:00, long",
        "2008-03-10T12:00, 2009-03-10T18:00, short", "2008-03-10T18:00, 2009-03-11T12:00, long"})
    void shouldCountAYearFromTheDayAfterThePurchase(final String bought, final String sold, final String term)
        throws IOException
    {
        venue.setRoll("17:00", NEW_YORK);
        at(bought, NEW_YORK);
        aliceBuys(1, 1_000);
        at(sold, NEW_YORK);
        aliceSells(1, 1_000);

        assertEquals(term + "\n", lines(Kind.TAX, "to", "today", "term"));
    }

    /** Summer time begins on 9 March. */
    @ParameterizedTest
    @CsvSource({"2008-03-31T23:59, 0.00", "2008-04-01T00:00, -1.00"})
    void shouldEndTheWindowOfAWashSaleWithItsThirtiethDate(final String bought, final String gain) throws IOException
    {
        venue.setRoll("00:00", NEW_YORK);
        aliceBuys(1, 1_000);
        at("2008-03-01T23:59", NEW_YORK);
        aliceSells(1, 900);
        at(bought, NEW_YORK);
        aliceBuys(1, 900);

        assertEquals(gain + "\n",
            ReportedLedger.lines(ledger.rows(Kind.TAX, "account", "1", "washSales", "all"), "gain"));
    }

    @ParameterizedTest
    @CsvSource({"17:00, 2008-12-31T18:00, 2008, 2009", "05:00, 2009-01-01T02:00, 2009, 2008"})
    void shouldTaxASaleInItsCalendarYear(final String roll, final String time, final String year, final String other)
        throws IOException
    {
        venue.setRoll(roll, NEW_YORK);
        aliceBuys(1, 1_000);
        at(time, NEW_YORK);
        aliceSells(1, 2_000);

        assertEquals("10.00\n", lines(Kind.TAX, "year", year, "gain"));
        assertEquals("", lines(Kind.TAX, "year", other, "gain"));
        assertEquals("10.00\n", lines(Kind.TAX, "day", "today", "gain"));
        assertEquals("10.00\n", lines(Kind.TAX, "asset", "ACME", "gain"));

        at("2009-02-01T12:00", NEW_YORK);
        venue.setRoll(roll, SYDNEY);
        assertEquals(time.substring(0, 10) + "\n", lines(Kind.TAX, "year", year, "date_sold"));
    }

    @ParameterizedTest
    @CsvSource({
        "2008-03-01T12:00, 2008-03-31T18:00, provisional through 2008-03-31, 0.00",
        "2008-03-01T18:00, 2008-04-01T12:00, '', -1.00"})
    void shouldCountTheWindowOfAWashSaleByTheCalendar(
        final String sold, final String bought, final String note, final String gain) throws IOException
    {
        venue.setRoll("17:00", NEW_YORK);
        aliceBuys(1, 1_000);
        at(sold, NEW_YORK);
        aliceSells(1, 900);
        at(bought, NEW_YORK);
        venue.adjust(BOB, ACME, 1);
        assertEquals(note + "\n", lines(Kind.TAX, "washSales", "all", "note"));

        aliceBuys(1, 900);
        assertEquals(gain + "\n", lines(Kind.TAX, "washSales", "all", "gain"));
    }

    @Test
    void shouldDateADayWithoutTradesAnewWhenTheRollIsSet() throws IOException
    {
        at("2008-06-30T12:00", NEW_YORK);
        at("2008-06-30T21:00", NEW_YORK);
        venue.setRoll("00:00", NEW_YORK);
        aliceBuys(1, 1_000);

        assertEquals(List.of("2008-06-30", "2008-06-30.2"), days());
        assertEquals("1\n", lines(Kind.TRADES, "day", "2008-06-30", "trade_id"));
    }

    @Test
    void shouldKeepTheDateOfATradeWhenTheRollIsSet() throws IOException
    {
        at("2008-06-30T21:00", NEW_YORK);
        aliceBuys(1, 1_000);
        venue.setRoll("00:00", NEW_YORK);
        aliceBuys(1, 1_000);

        assertEquals(List.of("2008-07-01"), days());
    }

    @Test
    void shouldEndACalendarsDayAtARollThatComesBeforeItsMidnight()
    {
        venue.setCalendar(0, NEW_YORK);
        at("2008-06-30T12:00", NEW_YORK);
        venue.advanceTo(Instant.parse("2008-07-01T00:30:00Z"));

        try (LedgerReader reader = ledger.reports().open())
        {
            final Day newest = reader.days().get(reader.days().size() - 1);
            assertEquals("2008-06-30 true", newest.name() + " " + newest.isOver());
        }
    }

    @Test
    void shouldKeepToTheRollWhileAnInstrumentHasNoCalendar()
    {
        venue.setCalendar(1, SYDNEY);
        venue.setGroup(1, 1);
        final int coin = venue.addInstrument("COIN", venue.addAsset("COIN", 0), ReportedVenue.USD,
            ReportedVenue.CENT, 1);
        at("2008-07-01T09:00", SYDNEY);
        assertEquals(List.of("2008-06-30"), days());

        venue.setGroup(coin, 1);
        aliceBuys(1, 1_000);
        assertEquals(List.of("2008-06-30", "2008-07-01"), days());
    }

    @Test
    void shouldTakeTheZoneFromASnapshot() throws IOException
    {
        venue.setCalendar(1, SYDNEY);
        venue.setGroup(1, 1);
        at("2008-07-01T09:00", SYDNEY);
        final VenueSnapshot snapshot = venue.snapshot();
        aliceBuys(1, 1_000);
        ledger.close();
        ledger = new ReportedLedger(venue, new Reporter.Context().directory(directory.resolve("late")).source(
            (from, listener) ->
            {
                listener.onSnapshot(snapshot);
                return venue.apply(snapshot.place(), listener);
            }));

        assertEquals(List.of("2008-07-01"), days());
    }
}
