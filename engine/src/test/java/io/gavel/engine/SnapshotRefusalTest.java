package io.gavel.engine;

import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotVenueDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A snapshot is loaded whole, or refused. */
class SnapshotRefusalTest
{
    // No test changes it.
    private static final Exchange VENUE = venue();

    private final Random random = new Random(7);
    private final Exchange exchange = VENUE;
    private final List<byte[]> records = RecordedOutput.snapshot(exchange);
    // Of the records in the middle of a table, only one in so many is damaged.
    private int stride = 50;

    private static Exchange venue()
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange exchange = new Exchange(output, BehaviourTest.NEXT);
        final RandomFlow flow = new RandomFlow(3, new DirectInput(exchange), exchange, output);
        flow.setUp();
        for (int i = 0; i < 3_000; i++)
        {
            flow.step();
        }
        exchange.onNewLeadershipTerm(flow.nowNs(), BehaviourTest.NEXT, Restores.NONE);
        return exchange;
    }

    private static Exchange load(final List<byte[]> records)
    {
        return RecordedOutput.restore(records, new RecordedOutput());
    }

    private static String refusal(final List<byte[]> records)
    {
        return assertThrows(InvariantViolation.class, () -> load(records)).getMessage();
    }

    /** The first and the last record of each kind, and some between. */
    private int[] places(final int limit)
    {
        return IntStream.range(0, limit)
            .filter((i) -> 0 == i % stride || kind(i) != kind(i - 1) || i == limit - 1 || kind(i) != kind(i + 1))
            .toArray();
    }

    private int kind(final int place)
    {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(records.get(place)), 0).templateId();
    }

    @Test
    @Tag("long")
    void shouldRefuseWhicheverRecordIsDamaged()
    {
        stride = 1;
        shouldRefuseWhenAnyRecordIsMissing();
        shouldRefuseWhenARecordComesTwiceOrOutOfOrder();
        shouldRefuseWhenARecordIsTorn();
        shouldRefuseWhenABitIsFlipped();
    }

    @Test
    void shouldLoadWhatWasWrittenAndHandTheCredentialsOut()
    {
        final RecordedOutput output = new RecordedOutput();
        final Exchange loaded = RecordedOutput.restore(records, output);
        assertEquals(exchange.stateHash(), loaded.stateHash());
        assertEquals(exchange.eventSeq(), loaded.eventSeq());
        // The first operator's is among them from behaviour 2 on.
        final int first = exchange.venue().behaviour().version() >= Behaviour.SECOND ? 0 : 1;
        assertEquals(exchange.venue().participants().count() - first, output.credentials.size());
        assertEquals("trader1", output.credentials.get(1 - first).name());
    }

    @Test
    void shouldRefuseWhenAnyRecordIsMissing()
    {
        for (final int i : places(records.size()))
        {
            final List<byte[]> damaged = new ArrayList<>(records);
            damaged.remove(i);
            refusal(damaged);
        }
    }

    @Test
    void shouldRefuseWhenARecordComesTwiceOrOutOfOrder()
    {
        for (final int i : places(records.size() - 1))
        {
            final List<byte[]> twice = new ArrayList<>(records);
            twice.add(i, records.get(i));
            refusal(twice);
            final List<byte[]> swapped = new ArrayList<>(records);
            swapped.set(i, records.get(i + 1));
            swapped.set(i + 1, records.get(i));
            refusal(swapped);
        }
    }

    @Test
    void shouldRefuseWhenARecordIsTorn()
    {
        for (final int i : places(records.size()))
        {
            final List<byte[]> damaged = new ArrayList<>(records);
            final byte[] whole = records.get(i);
            damaged.set(i, java.util.Arrays.copyOf(whole, random.nextInt(whole.length)));
            refusal(damaged);
        }
    }

    @Test
    void shouldRefuseWhenABitIsFlipped()
    {
        for (int i = 0; i < Math.max(60, 600 / stride); i++)
        {
            final List<byte[]> damaged = new ArrayList<>(records);
            final int at = random.nextInt(records.size());
            final byte[] record = records.get(at).clone();
            // The count of slots, which sizes the pool, is left to the hash alone by the lower two bytes.
            final int position = SnapshotVenueDecoder.TEMPLATE_ID == record[2] ?
                random.nextInt(record.length - 2) : random.nextInt(record.length);
            record[position] ^= (byte)(1 << random.nextInt(8));
            damaged.set(at, record);
            refusal(damaged);
        }
    }

    @Test
    void shouldRefuseWhenAnythingFollowsTheEnd()
    {
        final List<byte[]> damaged = new ArrayList<>(records);
        damaged.add(records.get(records.size() - 1));
        assertTrue(refusal(damaged).contains("nothing after the end record"));
    }

    @Test
    void shouldRefuseRandomRecords()
    {
        for (int i = 0; i < 400; i++)
        {
            final byte[] record = new byte[random.nextInt(200)];
            random.nextBytes(record);
            refusal(List.of(records.get(0), records.get(1), record));
        }
    }

    @Test
    void shouldSayWhatTheHashShouldHaveBeen()
    {
        final List<byte[]> damaged = new ArrayList<>(records);
        final byte[] end = records.get(records.size() - 1).clone();
        new UnsafeBuffer(end).putLong(16, 1);
        damaged.set(records.size() - 1, end);
        assertEquals("snapshot: expected hash 1, actual " + Long.toHexString(exchange.stateHash()), refusal(damaged));
    }
}
