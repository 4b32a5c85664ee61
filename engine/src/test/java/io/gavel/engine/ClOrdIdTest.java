package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import io.gavel.engine.id.ClOrdId;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class ClOrdIdTest
{
    private static final int SALT = 4711;

    @Test
    void shouldWriteWhatItRead()
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
        for (int length = 0; length <= ClOrdId.LENGTH_MAX; length++)
        {
            final String text = "my-order_1/a!~0123456789ABCDEFGHIJKLM".substring(0, length);
            final ClOrdId id = NumberedIds.read(text, SALT);
            assertTrue(id.isValid());
            assertEquals(0 == length, id.isEmpty());
            assertEquals(5 + 1 + length, id.write(buffer, 5));
            assertEquals(length, buffer.getByte(5));
            assertEquals(text, buffer.getStringWithoutLengthAscii(6, length));
        }
    }

    @Test
    void shouldRefuseWhatIsTooLongOrUnprintable()
    {
        for (final String text : List.of(
            "x".repeat(37), "x".repeat(200), " ", "a b", "a\n", "\u0000", "\u007F", "12345678\u001F"))
        {
            final ClOrdId id = NumberedIds.read(text, SALT);
            assertFalse(id.isValid(), text);
            assertTrue(id.isEmpty(), text);
        }
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[]{ 2, 'a', (byte)0xE4, 0, 0, 0, 0, 0 });
        assertFalse(new ClOrdId().read(buffer, 0, SALT).isValid());
    }

    @Test
    void shouldHaveAnotherHashForEachIdAndSalt()
    {
        final Set<Long> hashes = new HashSet<>();
        IntStream.rangeClosed(1, 100_000).forEach((i) -> hashes.add(hash(Integer.toString(i))));
        IntStream.rangeClosed(1, 100_000).forEach((i) -> hashes.add(hash("a-longer-one/" + i + "/and-its-end")));
        IntStream.rangeClosed(1, 36).forEach((i) -> hashes.add(hash("x".repeat(i))));
        assertEquals(200_036, hashes.size());
        assertFalse(hashes.contains(NumberedIds.read("1", SALT + 1).hash()));
    }

    @Test
    void shouldKeepIdsTogetherThatFollowEachOther()
    {
        for (final String group : List.of("1", "123456", "1234567", "a-longer-one/", "x".repeat(35)))
        {
            final Set<Long> lines = new HashSet<>();
            IntStream.range(0, 10).forEach((i) -> lines.add(hash(group + i) >> 4));
            assertEquals(1, lines.size(), group);
        }
    }

    @Test
    void shouldGiveIdsTheKeysThatStoredSnapshotsHave()
    {
        final String letters = "0123456789012345678901234567890123456789azAZ-_{`@[/:!~";
        final Random random = new Random(1);
        long sum = 0;
        for (int i = 0; i < 20_000; i++)
        {
            final StringBuilder id = new StringBuilder();
            random.ints(1 + i % ClOrdId.LENGTH_MAX, 0, letters.length()).forEach((at) -> id.append(letters.charAt(at)));
            sum = 31 * sum + NumberedIds.read(id.toString(), SALT).key(SALT);
        }
        assertEquals(-5218878144683143146L, sum);
    }

    private static long hash(final String text)
    {
        return NumberedIds.read(text, SALT).hash();
    }
}
