package io.gavel.trading.records;

import io.gavel.database.DatabaseException;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PackedRowsTest
{
    private final PackedRows packing = new PackedRows();
    private final Random random = new Random(1);

    @Test
    void shouldGiveBackRowsOfAnyLengthAndContent()
    {
        for (int i = 0; i < 500; i++)
        {
            final List<Row> rows = rows();
            assertEquals(texts(rows), texts(packing.unpack(7, packing.pack(rows))));
        }
    }

    @Test
    void shouldKeepItsFormat()
    {
        assertEquals("1f10011002100310041005" + "021006", HexFormat.of().formatHex(
            packing.pack(List.of(new Row(2, 7, 3, 4, new byte[]{5}), new Row(4, 7, 3, 4, new byte[]{5})))));
        assertEquals(0xE220A8397B1DCDAFL, OrderIndex.ofOrder(0x9E3779B97F4A7C15L));
        assertEquals(OrderIndex.ofOrder(0xAF63DC4C8601EC8CL), OrderIndex.ofClient("a"));
    }

    @Test
    void shouldReadOrNameAsDamagedWhateverByteIsChanged()
    {
        int refused = 0;
        for (int i = 0; i < 2_000; i++)
        {
            final byte[] whole = packing.pack(rows());
            final byte[] block = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
            block[random.nextInt(block.length)] = (byte)random.nextInt();
            try
            {
                packing.unpack(7, block);
            }
            catch (final DatabaseException e)
            {
                assertTrue(e.getMessage().contains("a block of participant 7 is damaged"), e::getMessage);
                refused++;
            }
        }
        assertTrue(refused > 1_000, refused + " were refused");
    }

    private List<Row> rows()
    {
        return Stream.generate(() ->
        {
            final byte[] body = new byte[random.nextInt(300)];
            for (int i = 0; i < body.length; i += 1 + random.nextInt(9))
            {
                body[i] = (byte)random.nextInt();
            }
            return new Row(random.nextLong(), 7, random.nextInt(3), random.nextLong() >> random.nextInt(64), body);
        }).limit(1 + random.nextInt(8)).toList();
    }

    private static List<String> texts(final List<Row> rows)
    {
        return rows.stream().map(row -> List.of(row.id(), row.participantId(), row.timeNs(), row.orderId()) +
            HexFormat.of().formatHex(row.body())).toList();
    }
}
