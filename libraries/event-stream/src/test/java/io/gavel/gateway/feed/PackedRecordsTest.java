package io.gavel.gateway.feed;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PackedRecordsTest
{
    @Test
    void shouldGiveBackEachRecordInEveryPass()
    {
        final Random random = new Random(1);
        final List<DirectBuffer> records = new ArrayList<>();
        final List<DirectBuffer> packed = new PackedRecords();
        for (int i = 0; i < 1_000; i++)
        {
            final byte[] bytes = new byte[random.nextInt(1 << random.nextInt(15))];
            random.nextBytes(bytes);
            records.add(new UnsafeBuffer(bytes));
            packed.add(records.get(i));
        }

        assertEquals(records, packed);
        assertEquals(records, List.copyOf(packed));
    }
}
