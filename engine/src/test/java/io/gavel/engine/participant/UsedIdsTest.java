package io.gavel.engine.participant;

import io.gavel.engine.id.ClOrdId;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UsedIdsTest
{
    private static final long SALT = 0x1234_5678_9ABCL;
    private static final int COUNT = 300_000;

    private final IdBlocks blocks = new IdBlocks();
    private UsedIds ids = new UsedIds(blocks, SALT);
    private final UnsafeBuffer wire = new UnsafeBuffer(new byte[64]);
    private final ClOrdId clOrdId = new ClOrdId();
    private final Random random = new Random(1);

    private long key(final String id)
    {
        wire.putByte(0, (byte)id.length());
        wire.putStringWithoutLengthAscii(1, id);
        return clOrdId.read(wire, 0, SALT).key(SALT);
    }

    private double bytesEach(final IntFunction<String> id)
    {
        ids = new UsedIds(blocks, SALT);
        blocks.beginDay();
        for (int i = 0; i < COUNT; i++)
        {
            final long key = key(id.apply(i));
            assertFalse(ids.contains(key));
            ids.add(key, 0);
            assertTrue(ids.contains(key));
        }
        assertEquals(ids.bytes(), blocks.bytes());
        return (double)blocks.peakBytes() / COUNT;
    }

    @Test
    void shouldKeepIdsThatCountUpAtNextToNoCost()
    {
        assertTrue(bytesEach((i) -> Integer.toString(i)) < 0.02);
        assertTrue(bytesEach((i) -> "ORD-20261226-" + (9_900_000 + i)) < 0.02);
        assertTrue(bytesEach((i) -> "c0" + Long.toString(64_000_000_000_000L + i, 36)) < 0.1, "the SDK's");
        assertTrue(bytesEach((i) -> "F" + (i + i / 3)) < 0.6, "with gaps");
        assertTrue(bytesEach((i) -> String.format("%08X", i)) < 1, "hexadecimal");
    }

    @Test
    void shouldKeepAnyIdInTwelveBytes()
    {
        assertTrue(bytesEach((i) -> new UUID(random.nextLong(), random.nextLong()).toString()) < 11.3);
        assertTrue(bytesEach((i) -> "pair" + i / 2 + "-" + (100 + i % 2)) <= 12);
    }

    @Test
    void shouldHoldWhatASetHolds()
    {
        final Set<Long> model = new HashSet<>();
        for (int i = 0; i < COUNT; i++)
        {
            // Dense enough that groups become complete, around zero so that they wrap, and some far apart.
            final long key = switch (random.nextInt(3))
            {
                case 0 -> random.nextInt(12_000) - 6_000;
                case 1 -> random.nextInt(3_000_000);
                default -> random.nextLong();
            };
            assertEquals(model.contains(key), ids.contains(key), "key " + key);
            if (model.add(key))
            {
                ids.add(key, 0);
            }
        }
        model.forEach((key) -> assertTrue(ids.contains(key)));
    }

    @Test
    void shouldKeepTheNewestIdsOfAWindowInBoundedMemory()
    {
        final long[] keys = random.longs(COUNT).toArray();
        for (int i = 0; i < COUNT; i++)
        {
            ids.add(keys[i], 1_000);
            assertTrue(ids.contains(keys[Math.max(0, i - 999)]));
            assertTrue(i < 2_000 || !ids.contains(keys[i - 2_000]));
        }
        assertTrue(blocks.peakBytes() <= 2 * 1_000 * UsedIds.ID_BYTES_MAX, "peak " + blocks.peakBytes());
    }

    @Test
    void shouldShowAndCountTheFirstIdsOfADayAsTheirTablesWould()
    {
        final Participants participants = new Participants();
        final Participant owner = participants.get(0);
        for (int day = 0; day < 300; day++)
        {
            participants.beginDay(true);
            blocks.beginDay();
            ids = new UsedIds(blocks, owner.hashSalt());
            for (final long key : random.longs(40, 0, 10 + day * day).toArray())
            {
                assertEquals(ids.contains(key), owner.hasUsedId(key));
                if (!ids.contains(key))
                {
                    ids.add(key, day % 30);
                    owner.useId(key, day % 30);
                }
                assertEquals(cells(ids), cells(owner.usedIds()));
                assertEquals(ids.bytes(), owner.usedIdBytes());
                assertEquals(blocks.bytes(), participants.idBlocks().bytes());
                assertEquals(blocks.peakBytes(), participants.idBlocks().peakBytes());
            }
        }
    }

    private static List<Long> cells(final UsedIds of)
    {
        final List<Long> cells = new ArrayList<>();
        for (int number = 0; number < 4; number++)
        {
            cells.add(of.generation(number / 2).count());
            of.generation(number / 2).table(number % 2).forEachCell(cells::add);
        }
        return cells;
    }

    @Test
    void shouldGiveNoTwoIdsOneKey()
    {
        final String letters = "0019aazAZ-_{`@[/:";
        final Map<Long, String> byKey = new HashMap<>();
        for (int i = 0; i < COUNT; i++)
        {
            final StringBuilder id = new StringBuilder("0".repeat(random.nextInt(4) * random.nextInt(11)));
            random.ints(1 + random.nextInt(5), 0, letters.length()).forEach((at) -> id.append(letters.charAt(at)));
            assertEquals(id.toString(), byKey.computeIfAbsent(key(id.toString()), (key) -> id.toString()));
        }
    }
}
