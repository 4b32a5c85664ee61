package io.gavel.ops.funding;

import io.gavel.text.TextException;
import io.gavel.venue.Asset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CustodianListTest
{
    private final List<String> notes = new ArrayList<>();

    @TempDir
    private Path folder;

    private List<CustodianList.Row> read(final String rows) throws IOException
    {
        return readFile("status,account,amount,reference,paymentId,fee,clientId,address,asset\n" + rows);
    }

    private List<CustodianList.Row> readFile(final String text) throws IOException
    {
        final Asset usd = new Asset(1, "USD", 2);
        return new CustodianList(Files.writeString(folder.resolve("bank.csv"), text), usd)
            .read("Branch", List.of(usd, new Asset(2, "GBP", 2)), notes::add);
    }

    @Test
    void shouldReadABanksStatementAsTheCustodyReportDoes() throws IOException
    {
        final List<CustodianList.Row> rows = readFile("""
            Date,Branch,Reference,Debit,Credit,Account,Payment ID,Fee,Client ID,Address
            2026-03-02,7,pounds,,£9.00,2
            2026-03-02,7,in,,"$3,000.00",2
            2026-03-02,7,out,$110.70,,2,17,1,rent,home
            2026-03-02,7,back,,$5.00,2
            2026-03-03,7,back,$5.00,,2
            2026-03-03,7,Bank charges,$2.00
            Total,,,$117.70,"$3,005.00"
            """);

        assertEquals(List.of("in CREDITED 3000.00", "back REVERSED 5.00", "out COMPLETED 110.70"), rows.stream()
            .map(CustodianList.Row::payment).map(it -> it.reference() + " " + it.status() + " " + it.amount())
            .toList());
        assertEquals(List.of("Rows of other assets that were left out: 1, in GBP.",
            "Charges, interest and manual rows are not booked: ./gavel report custody compares them."), notes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        COMPLETED,2,5,out,7,0,a,to/FAILED,2,5,,7,0,a,to | COMPLETED in line 2, but FAILED in line 3
        ,2,-5,out,7,0,a,to/,2,5,out                     | line 3: paymentId is missing
        CREDITED,2,5,in,,,,,GBP                         | expected USD""")
    void shouldBookNothingOnAGuess(final String rows, final String cause)
    {
        final String message = assertThrows(TextException.class, () -> read(rows.replace('/', '\n'))).getMessage();

        assertTrue(message.contains(cause), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Total,,%d", "Total,,%d,,,,,,USD", "Total,4,%d", "Total,,%d,2 rows"})
    void shouldCheckATotalThatIsNamedInTheStatusColumn(final String total) throws IOException
    {
        final String rows = "CREDITED,2,5,a,,,,,USD\nCOMPLETED,2,6,b,7,0,c,to,USD\n" + total;

        assertEquals(2, read(rows.formatted(-1)).size());
        assertEquals(2, read(rows.formatted(11)).size());
        final String message = assertThrows(TextException.class, () -> read(rows.formatted(12))).getMessage();
        assertTrue(message.contains("the total does not fit"), message);
    }

    @Test
    void shouldPutWhatBringsMoneyBeforeWhatTakesIt() throws IOException
    {
        final List<CustodianList.Row> rows = read("""
            COMPLETED,2,5,out,17986000000000123,0,a,to,USD
            REVERSED,2,5,back,,,,,
            FAILED,2,5,,8,0,b,to,
            credited,2,5,in,,,,,
            """);

        assertEquals(List.of(5L, 4L, 3L, 2L), rows.stream().map(CustodianList.Row::line).toList());
        assertEquals(17986000000000123L, rows.get(3).payment().paymentId());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        REQUESTED,2,5,,7,0,a,to,        | expected one of [PENDING
        TAKEN,2,5,,1.7986E+16,0,a,to,   | all digits of the withdrawal's id
        TAKEN,2,5,,7,,a,to,             | fee is
        COMPLETED,2,5,,7,0,a,to,        | reference is
        CREDITED,2,-5,x,,,,,            | one above 0
        CREDITED,2,0.0001,x,,,,,        | the 2 decimals of USD
        CREDITED,2,5,x,,,,,EUR          | write the symbol that it has today
        COMPLETED,2,5,out,,,,,          | may be a deposit or a withdrawal
        REVERSED,2,6,in,,,,,            | with another amount
        CREDITED,2,5,in,,,,,            | is in line 2 too""")
    void shouldNameTheLineThatItCannotTrust(final String row, final String cause)
    {
        final String message =
            assertThrows(TextException.class, () -> read("CREDITED,2,5,in,,,,,\n" + row)).getMessage();

        assertTrue(message.contains("line 3") && message.contains(cause), message);
    }
}
