package io.gavel.reporter.tax;

import io.gavel.engine.ReportedVenue;
import io.gavel.ops.csv.CsvFile;
import io.gavel.ops.csv.CsvRow;
import io.gavel.reporter.Kind;
import io.gavel.reporter.ReportedLedger;
import io.gavel.reporter.SmallMarket;
import io.gavel.schema.RejectReason;
import io.gavel.text.TextFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.abort;

class Form8949Test extends SmallMarket
{
    private static final Path IRS = Path.of("../../shared/data/wash-sales-irs550");
    private static final DateTimeFormatter AMERICAN = DateTimeFormatter.ofPattern("M/d/uuuu");

    private String gains(final String... options) throws IOException
    {
        final String[] query = Stream.concat(Stream.of("participant", "alice", "to", "today"), Stream.of(options))
            .toArray(String[]::new);
        return ReportedLedger.lines(ledger.rows(Kind.TAX, query),
            "description", "date_acquired", "proceeds", "basis", "code", "adjustment", "gain", "box", "note");
    }

    @Test
    void shouldSellTheOldestLotsWithTheirFeesAndShowWhatIsNotKnown() throws IOException
    {
        venue.setFees(HOUSE, 10_000, 10_000);
        aliceBuys(3, 10_000);
        on("2008-01-03");
        aliceBuys(3, 11_000);
        venue.adjust(ALICE, ACME, 5);
        on("2009-01-03");
        aliceSells(8, 12_000);

        assertEquals("""
            3 ACME 2008-01-02 356.40 303.00 53.40 F
            3 ACME 2008-01-03 356.40 333.30 23.10 C
            2 ACME unknown 237.60 unknown unknown
            """, gains());
    }

    @Test
    void shouldCountATradeAsItsBustOrCorrectionLeftIt() throws IOException
    {
        final long busted = aliceBuys(5, 1_000);
        final long corrected = aliceBuys(10, 2_000);
        aliceSells(2, 3_000);
        on("2008-01-03");
        venue.bust(busted);
        venue.correct(corrected, 8, 2_500);

        assertEquals("2 ACME 2008-01-02 60.00 50.00 10.00 C\n", gains());
    }

    @Test
    void shouldCarryLotsBetweenAParticipantsAccountsOnly() throws IOException
    {
        aliceBuys(2, 1_000);
        on("2025-02-03");
        venue.transfer(ALICE, ALICES_OTHER, ACME, 2);
        venue.transfer(BOB, ALICES_OTHER, ACME, 1);
        venue.trade(BOB, ALICES_OTHER, 1, 3, 1_500);

        assertEquals("2 ACME 2008-01-02 30.00 20.00 10.00 L\n1 ACME unknown 15.00 unknown unknown\n",
            gains("account", "4", "digital", "ACME"));
    }

    @Test
    void shouldApplyWashSalesOnlyWhereAskedAndKeepALossProvisionalForThirtyDays() throws IOException
    {
        aliceBuys(10, 1_000);
        on("2008-12-20");
        aliceSells(6, 900);
        on("2009-01-19");
        aliceBuys(2, 800);

        assertEquals("6 ACME 2008-01-02 54.00 60.00 -6.00 C\n", gains());
        assertEquals("6 ACME 2008-01-02 54.00 60.00 W 2.00 -4.00 C provisional through 2009-01-19\n",
            gains("washSales", "ACME", "to", "2008-12-31"));
        on("2009-01-20");
        aliceBuys(2, 800);
        assertEquals("6 ACME 2008-01-02 54.00 60.00 W 2.00 -4.00 C\n", gains("washSales", "all"));
    }

    @Test
    void shouldNotReplaceAPurchaseByItsOwnRest() throws IOException
    {
        aliceBuys(10, 1_000);
        aliceSells(4, 900);
        on("2008-03-03");

        assertEquals("4 ACME 2008-01-02 36.00 40.00 -4.00 C\n", gains("washSales", "all"));
    }

    @Test
    void shouldKeepBasisAndDatesThroughASplitAndSellItsFraction() throws IOException
    {
        aliceBuys(4, 1_000);
        on("2008-01-03");
        aliceBuys(1, 2_000);
        on("2008-01-04");
        aliceBuys(2, 3_000);
        assertEquals(RejectReason.NONE, venue.split(ACME, 1, 3, "45", BOB));
        aliceSells(2, 10_000);

        assertEquals("""
            0.3333333333333333 ACME 2008-01-02 15.00 10.00 5.00 C fraction of a split
            1 ACME 2008-01-02 100.00 30.00 70.00 C
            1 ACME 2008-01-04 100.00 80.00 20.00 C
            """, gains());
    }

    @Test
    void shouldCountAWashSaleInTheSharesOfASplitBetween() throws IOException
    {
        aliceBuys(10, 1_000);
        aliceSells(10, 900);
        assertEquals(RejectReason.NONE, venue.split(ACME, 2, 1, "1", BOB));
        aliceBuys(10, 400);
        on("2008-03-03");

        assertEquals("10 ACME 2008-01-02 90.00 100.00 W 5.00 -5.00 C\n", gains("washSales", "all"));
    }

    @Test
    void shouldNotSellThePayersFractionForAnotherHoldersCash() throws IOException
    {
        aliceBuys(9, 1_000);
        assertEquals(RejectReason.NONE, venue.split(ACME, 1, 10, "100", BOB));

        assertEquals("alice 0.9 ACME 90.00\nbob 0.1 ACME 0.00\n", ReportedLedger.lines(ledger.rows(Kind.TAX).stream()
            .filter(row -> row.get("trade_id").isEmpty()).toList(), "participant", "description", "proceeds"));
    }

    @Test
    void shouldKeepAPurchasesBasisAfterEarnedFeesOfThatAssetWereWithdrawn() throws IOException
    {
        final int coin = venue.addAsset("COIN", 0);
        venue.addInstrument("COIN/ACME", coin, ACME, 100 * ReportedVenue.CENT, 1);
        venue.setFees(ALICES_OTHER, 0, 100_000);
        venue.adjust(HOUSE, coin, 1);
        venue.trade(BOB, HOUSE, 2, 1, 20);
        assertEquals(RejectReason.NONE, venue.adjust(ALICES_OTHER, ACME, -2));
        venue.setFees(HOUSE, 0, 0);
        venue.adjust(ALICES_OTHER, ReportedVenue.USD, 2_000);
        venue.trade(ALICES_OTHER, BOB, 1, 2, 1_000);
        venue.trade(BOB, ALICES_OTHER, 1, 2, 1_100);

        assertEquals("2 ACME 2008-01-02 22.00 20.00 2.00 C\n", gains());
    }

    @Test
    void shouldMoveTheBasisWithAPartOfAShareThatASplitPassesToTheNextLot() throws IOException
    {
        aliceBuys(80, 3_000);
        aliceBuys(11, 6_000);
        assertEquals(RejectReason.NONE, venue.split(ACME, 3, 2, "20", BOB));
        aliceSells(136, 5_000);

        assertEquals("0.5 ACME 10.00\n119 ACME 2380.00\n1 ACME 30.00\n16 ACME 640.00\n",
            ReportedLedger.lines(ledger.rows(Kind.TAX, "account", "1"), "description", "basis"));
    }

    /** What stays open in an example is sold years later, which shows its basis and its holding period. */
    @ParameterizedTest
    @CsvSource({"1, 250", "2, 750", "3, 1000", "4, 3300"})
    void shouldAgreeWithTheExamplesOfPublication550(final int example, final int disallowed) throws IOException
    {
        if (!Files.isDirectory(IRS))
        {
            System.out.println("skipped: the examples are not in " + IRS);
            abort();
        }
        final Map<LocalDate, List<Runnable>> trades = new TreeMap<>();
        final Map<LocalDate, long[]> sales = new TreeMap<>();
        for (final CsvRow lot : lots("irs550_example_" + example + ".csv"))
        {
            final long shares = lot.whole("Cnt");
            final long cents = lot.whole("Basis") * 100 / shares;
            trades.computeIfAbsent(date(lot, "BuyDate"), day -> new ArrayList<>()).add(() -> aliceBuys(shares, cents));
            if (!lot.text("SellDate").isEmpty())
            {
                sales.merge(date(lot, "SellDate"), new long[]{shares, lot.whole("Proceeds") * 100 / shares},
                    (first, second) -> new long[]{first[0] + second[0], first[1]});
            }
        }
        sales.forEach((date, sale) ->
            trades.computeIfAbsent(date, day -> new ArrayList<>()).add(() -> aliceSells(sale[0], sale[1])));
        trades.forEach((date, ofDay) ->
        {
            on(date.toString());
            ofDay.forEach(Runnable::run);
        });
        on("2020-01-02");
        aliceSells(venue.balance(ALICE, ACME), 20_000);

        final Map<String, BigDecimal> expected = new TreeMap<>();
        for (final CsvRow lot : lots("irs550_example_" + example + "_out.csv"))
        {
            expected.merge("basis " + date(lot, "BuyDate"), lot.decimal("Basis").setScale(2), BigDecimal::add);
        }
        expected.put("disallowed", BigDecimal.valueOf(disallowed).setScale(2));
        final Map<String, BigDecimal> actual = new TreeMap<>();
        for (final Map<String, String> row : ledger.rows(Kind.TAX, "account", "1", "to", "today", "washSales", "ACME"))
        {
            actual.merge("basis " + row.get("date_acquired"), new BigDecimal(row.get("basis")), BigDecimal::add);
            actual.merge("disallowed", new BigDecimal("0" + row.get("adjustment")), BigDecimal::add);
        }
        assertEquals(expected, actual);
    }

    private static List<CsvRow> lots(final String name) throws IOException
    {
        final List<CsvRow> rows = new ArrayList<>();
        try (CsvFile csv = new CsvFile(TextFile.open(IRS.resolve(name)), name,
            List.of("Cnt", "BuyDate", "Basis", "SellDate", "Proceeds"), List.of()))
        {
            for (CsvRow row = csv.next(); null != row; row = csv.next())
            {
                rows.add(row);
            }
        }
        return rows;
    }

    private static LocalDate date(final CsvRow row, final String column)
    {
        return LocalDate.parse(row.text(column), AMERICAN);
    }
}
