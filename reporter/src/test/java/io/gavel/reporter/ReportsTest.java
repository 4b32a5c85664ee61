package io.gavel.reporter;

import io.gavel.engine.ReportedVenue;
import io.gavel.reporter.report.Format;
import io.gavel.reporter.report.Query;
import io.gavel.reporter.report.Reconciliation;
import io.gavel.reporter.report.ReportException;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ReportsTest extends SmallMarket
{
    private String statement(final String... query) throws IOException
    {
        return ReportedLedger.lines(ledger.rows(Kind.STATEMENT, query), "kind", "asset", "amount", "balance", "detail");
    }

    private static Query asTrader(final int participantId, final String... query)
    {
        return new Query(Query.of(query).values(), participantId);
    }

    private String refusal(final Kind kind, final Query query)
    {
        final StringWriter out = new StringWriter();
        final String message = assertThrows(ReportException.class,
            () -> ledger.reports().write(kind, query, Format.CSV, out)).getMessage();
        assertEquals("", out.toString());
        return message;
    }

    private String file(final String name) throws IOException
    {
        final Path file = directory.resolve("reporter/days/" + name + ".csv.gz");
        await().until(() -> Files.exists(file));
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file)))
        {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void shouldShowABustAndACorrectionAsNewLinesOnTheirOwnDay() throws IOException
    {
        venue.setFees(HOUSE, 1_000, 2_000);
        on("2008-01-03");
        final long busted = aliceBuys(10, 10_000);
        final long corrected = aliceBuys(20, 10_000);
        on("2008-01-04");
        final String filed = file("2008-01-03/statement");
        venue.bust(busted);
        venue.correct(corrected, 15, 9_000);

        assertEquals(filed, ledger.text(Kind.STATEMENT, Query.of("day", "yesterday"), Format.CSV));
        assertEquals("""
            OPENING USD 96994.00
            OPENING ACME 30
            BUST ACME -10 20
            BUST USD 1000.00 97994.00
            FEE USD 2.00 97996.00
            CORRECTION ACME -5 15
            CORRECTION USD 650.00 98646.00
            FEE USD 1.30 98647.30
            CLOSING USD 98647.30
            CLOSING ACME 15
            """, statement("account", "1"));
        assertEquals("""
            day,asset,participant,received,delivered,fees_paid,fees_earned,net
            2008-01-03,USD,alice,0.00,3000.00,6.00,0.00,-3006.00
            2008-01-03,USD,bob,3000.00,0.00,3.00,0.00,2997.00
            2008-01-03,USD,house,0.00,0.00,0.00,9.00,9.00
            """, ledger.text(Kind.SETTLEMENT, Query.of("day", "2008-01-03", "asset", "USD"), Format.CSV));
        assertEquals("2008-01-03 TAKER 6.00\n2008-01-04 BUST -2.00\n2008-01-04 CORRECTION -1.30\n",
            ReportedLedger.lines(ledger.rows(Kind.FEES, "year", "2008", "participant", "alice"),
            "day", "kind", "fees"));
    }

    @Test
    void shouldReverseWhatARestoreLostAndKeepALostAccountFromItsNextOwner() throws IOException
    {
        on("2008-01-03");
        final ReportedVenue.Backup backup = venue.backUp();
        aliceBuys(10, 10_000);
        venue.adjust(venue.addAccount(ALICE), ReportedVenue.USD, 700);
        on("2008-01-04");
        final String filed = file("2008-01-03/trades");
        ledger.reports();
        venue.restore(backup);
        assertEquals(5, venue.addAccount(BOB));

        assertEquals("""
            OPENING ACME 10
            RESTORE ACME -10 0 takes back BUY
            CLOSING ACME 0
            """, statement("account", "1", "asset", "ACME"));
        assertEquals(filed, ledger.text(Kind.TRADES, Query.of("day", "2008-01-03"), Format.CSV));
        assertEquals(List.of(), ledger.rows(Kind.STATEMENT, asTrader(BOB, "account", "5", "to", "today")));
        assertEquals("OPENING USD 7.00\nRESTORE USD -7.00 0.00 takes back DEPOSIT\nCLOSING USD 0.00\n",
            statement("account", "-1"));
    }

    @Test
    void shouldShowCorporateActionsAndKeepTheOldSymbolOnEarlierDays() throws IOException
    {
        aliceBuys(5, 10_000);
        on("2008-01-03");
        venue.dividend(ACME, "0.25", BOB);
        venue.split(ACME, 3, 2, "60", BOB);
        venue.rename(ACME, "APEX");

        assertEquals("""
            OPENING USD 99500.00
            OPENING APEX 5
            DIVIDEND USD 1.25 99501.25 on APEX
            CASH_IN_LIEU USD 30.00 99531.25 on APEX
            SPLIT APEX 2 7 3 for 2
            CLOSING USD 99531.25
            CLOSING APEX 7
            """, statement("account", "1"));
        assertEquals("ACME\n",
            ReportedLedger.lines(ledger.rows(Kind.TRADES, "day", "yesterday", "symbol", "APEX"), "symbol"));
        assertEquals("APEX\n",
            ReportedLedger.lines(ledger.rows(Kind.TRADES, "to", "today", "symbol", "ACME"), "symbol"));
        assertEquals(ledger.rows(Kind.HOLDERS, "asset", "APEX"), ledger.rows(Kind.HOLDERS, "asset", "ACME"));
    }

    @Test
    void shouldKeepLostParticipantsAndAssetsApartFromThoseThatGetTheirIds() throws IOException
    {
        final ReportedVenue.Backup backup = venue.backUp();
        venue.addAsset("ABC", 0);
        venue.addAsset("XYZ", 0);
        venue.adjust(venue.addAccount(venue.addTrader("lost")), ReportedVenue.USD, 700);
        ledger.reports();
        venue.restore(backup);
        venue.adjust(venue.addAccount(venue.addTrader("carol")), venue.addAsset("XYZ", 0), 3);

        assertEquals("DEPOSIT XYZ 3 3\nCLOSING XYZ 3\n", statement("participant", "carol"));
        assertEquals("carol 3\n",
            ReportedLedger.lines(ledger.rows(Kind.HOLDERS, "asset", "XYZ"), "participant", "balance"));
    }

    @Test
    void shouldShowNoLostOrdersToATraderWhomTheLedgerDoesNotKnowYet() throws IOException
    {
        final ReportedVenue.Backup backup = venue.backUp();
        final int participantId = venue.addTrader("lost");
        venue.order(venue.addAccount(participantId), 1, Side.BUY, 1, 100, "secret");
        assertTrue(ledger.text(Kind.ORDERS, asTrader(participantId), Format.CSV).contains("secret"));
        venue.restore(backup);

        assertFalse(ledger.text(Kind.ORDERS, asTrader(participantId), Format.CSV).contains("secret"));
    }

    @Test
    void shouldTellWhoHeldAnAssetAtATime() throws IOException
    {
        on("2008-01-03");
        aliceBuys(10, 10_000);
        venue.advance(Duration.ofHours(2));
        aliceSells(10, 10_000);
        on("2008-01-07");

        for (final String[] timeAndHolders : new String[][]{
            {"2008-01-01T00:00:00Z", ""}, {"2008-01-03T09:59:59Z", "bob 1000\n"},
            {"2008-01-03T06:00:00-05:00", "alice 10\nbob 990\n"}, {"2008-01-05T00:00:00Z", "bob 1000\n"}})
        {
            assertEquals(timeAndHolders[1], ReportedLedger.lines(
                ledger.rows(Kind.HOLDERS, "asset", "ACME", "at", timeAndHolders[0]), "participant", "balance"));
        }
    }

    @Test
    void shouldEndADayByCloseDayAndBeginItsNextPart() throws IOException
    {
        aliceBuys(1, 100);
        venue.closeDay();
        assertEquals(2, file("2008-01-02/trades").lines().count());
        aliceBuys(2, 100);
        on("2008-01-03");

        assertEquals(2, file("2008-01-02.2/trades").lines().count());
        assertEquals("1\n2\n", ReportedLedger.lines(ledger.rows(Kind.TRADES, "day", "2008-01-02"), "quantity"));
        assertEquals("2\n", ReportedLedger.lines(ledger.rows(Kind.TRADES, "day", "2008-01-02.2"), "quantity"));
    }

    @Test
    void shouldGiveATraderItsOwnSideOnly() throws IOException
    {
        aliceBuys(10, 10_000);
        venue.transfer(BOB, ALICE, ACME, 1);

        assertEquals("alice 1 o2 TAKER\n", ReportedLedger.lines(ledger.rows(Kind.TRADES, asTrader(ALICE)),
            "buy_participant", "buy_account", "buy_cl_ord_id", "buy_liquidity", "sell_participant", "sell_account",
            "sell_order_id", "sell_cl_ord_id"));
        for (final Kind kind : Stream.of(Kind.values()).filter(Kind::isForTraders).toList())
        {
            assertFalse(ledger.text(kind, asTrader(ALICE), Format.JSON)
                .matches("(?s).*(bob|Account2|account 2|\"o1\").*"));
            assertEquals(refusal(kind, asTrader(ALICE, "account", "9")).replace('9', '2'),
                refusal(kind, asTrader(ALICE, "account", "2")));
            refusal(kind, asTrader(ALICE, "participant", "bob"));
        }
    }

    @Test
    void shouldKeepUsersTextAsText() throws IOException
    {
        venue.order(BOB, 1, Side.SELL, 1, 100, "=1+1");
        venue.order(ALICE, 1, Side.BUY, 1, 100, "<b>\"x\",&");

        assertTrue(ledger.text(Kind.TRADES, Query.of(), Format.CSV).matches("(?s).*,\"<b>\"\"x\"\",&\",.*,'=1\\+1,.*"));
        assertTrue(ledger.text(Kind.STATEMENT, Query.of(), Format.HTML).contains("<td>&lt;b&gt;&quot;x&quot;,&amp;<"));
        assertEquals("<b>\"x\",&", ledger.rows(Kind.TRADES).get(0).get("buy_cl_ord_id"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        day 2.1.2008                 | day is "2.1.2008", expected a day that the ledger has
        day 01/02/2008               | day is "01/02/2008", expected a date such as 2026-03-02, today or yesterday
        day 2009-01-01               | the ledger ends on 2008-01-02, and has nothing of 2009-01-01 yet
        from today to yesterday      | from 2008-01-02 is after to 2008-01-01
        day today to today           | give only one of day and to
        year 08                      | year is "08", expected a year such as 2026
        account x                    | account is "x", expected the id of one
        account 2 participant alice  | account is "2", expected one of the participant's
        participant eve              | participant is "eve", expected the name of one
        symbol NONE                  | symbol is "NONE", expected that of an instrument
        asset USD                    | trades takes no asset, only day, from, to, year, participant, account, symbol
        """)
    void shouldRefuseAWrongQueryBeforeItWrites(final String query, final String message)
    {
        assertEquals(message, refusal(Kind.TRADES, Query.of(query.split(" "))));
    }

    private String against(final byte[] content) throws IOException
    {
        final Path file = Files.write(directory.resolve("broker.csv"), content);
        final StringWriter text = new StringWriter();
        final List<String> notes = ledger.reports()
            .reconcile(Reconciliation.withFile(file), Query.of(), heading -> Format.CSV.sheet(heading, text)).end();
        return text.toString().lines().skip(1).collect(Collectors.joining("\n", "", "\n")) +
            notes.get(notes.size() - 1);
    }

    @Test
    void shouldFindAChangedRowInEveryFormThatASpreadsheetSaves() throws IOException
    {
        aliceBuys(10, 10_005);
        final String plain = "account,asset,balance\n1,USD,98999.%s\n1,ACME,10\n";
        for (final String form : List.of(plain, "\uFEFF" + plain.replace("\n", "\r\n"), plain.replace(',', '\t'),
            "Account;Asset;Balance\n1;USD;98.999,%s\n1;ACME;10\n;;\n",
            "\"balance\",\"asset\",\"account\",\"desk\"\n\"98,999.%s\",\"usd\",\"1\",\"\"\n10.00,ACME,1,east\n"))
        {
            assertEquals("\nreconciled: 2 balances, 0 breaks", against(form.formatted("50").getBytes(UTF_8)), form);
            assertEquals("1,alice,USD,98999.50,98999.51,0.01,2\nreconciled: 2 balances, 1 breaks",
                against(form.formatted("51").getBytes(UTF_8)), form);
        }
    }

    @Test
    void shouldFindARowThatIsMissingOrTooMuchAndRefuseOneThatIsThereTwice() throws IOException
    {
        assertEquals("1,alice,USD,100000.00,,-100000.00,\n4,alice,ACME,0,5,5,2\nreconciled: 2 balances, 2 breaks",
            against("account,asset,balance\n4,ACME,5\n".getBytes(UTF_8)));
        assertTrue(assertThrows(UncheckedIOException.class, () -> against("account,asset,balance\n1,USD,1\n1,USD,2"
            .getBytes(UTF_8))).getMessage().endsWith("the USD of account 1 is in line 2 too"));
    }

    @Test
    void shouldFindWhereTheEngineHasAnotherBalance() throws IOException
    {
        final Reports reports = ledger.reports();
        ledger.close();
        venue.adjust(BOB, ACME, -1);
        final StringWriter text = new StringWriter();
        final Reconciliation reconciliation = Reconciliation.withEngine(venue.snapshot());

        reports.reconcile(reconciliation, Query.of(), heading -> Format.CSV.sheet(heading, text)).end();

        assertEquals(1, reconciliation.breaks());
        assertTrue(text.toString().endsWith("\n2,bob,ACME,1000,999,-1,\n"), text::toString);
    }
}
