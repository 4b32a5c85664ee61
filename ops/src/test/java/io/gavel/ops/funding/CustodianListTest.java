package io.gavel.ops.funding;

import io.gavel.text.TextException;
import io.gavel.venue.Asset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CustodianListTest
{
    @TempDir
    private Path folder;

    private List<CustodianList.Row> read(final String rows) throws IOException
    {
        return CustodianList.read(Files.writeString(folder.resolve("bank.csv"),
            "status,account,amount,reference,paymentId,fee,clientId,address,asset\n" + rows), new Asset(1, "USD", 2));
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
        CREDITED,2,-5,x,,,,,            | more than 0
        CREDITED,2,0.0001,x,,,,,        | the 2 decimals of USD
        CREDITED,2,5,x,,,,,EUR          | give each asset a file of its own
        REVERSED,2,5,in,,,,,            | is in line 2 too""")
    void shouldNameTheLineThatItCannotTrust(final String row, final String cause)
    {
        final String message =
            assertThrows(TextException.class, () -> read("CREDITED,2,5,in,,,,,\n" + row)).getMessage();

        assertTrue(message.contains("line 3") && message.contains(cause), message);
    }
}
