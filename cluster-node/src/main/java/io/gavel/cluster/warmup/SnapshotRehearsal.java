package io.gavel.cluster.warmup;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.snapshot.FrozenSnapshot;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Fills a scratch venue with orders that stay open, writes its state and loads it again, until a JVM that writes down
 * what it compiles knows these paths: a node takes its first snapshot of a million orders, loads its last one, and
 * replays the log that made them, in a JVM that has never done it. The tables have to grow meanwhile: code that was
 * compiled for tables that never do is thrown away when they first do, which costs a replay a second.
 */
public final class SnapshotRehearsal
{
    private static final int COMMANDS = 5_000;
    private static final int ACCOUNTS = 10_000;
    private static final int ORDERS = 100_000;

    private SnapshotRehearsal()
    {
    }

    /**
     * Writes and loads.
     *
     * @param rounds how often, 1 and up.
     * @return orders that were written and loaded in all.
     * @throws InvariantViolation where what was loaded is not what was written.
     */
    public static long run(final int rounds)
    {
        final ScratchVenue venue = new ScratchVenue(EngineOutput.NONE, 1);
        for (int i = 0; i < COMMANDS; i++)
        {
            venue.step();
        }
        venue.grow(ACCOUNTS, ORDERS);
        final Records records = new Records();
        final long hash = venue.exchange().stateHash();
        final FrozenSnapshot frozen = new FrozenSnapshot(venue.exchange().venue());
        long orders = 0;
        for (int i = 0; i < rounds; i++)
        {
            records.length = 0;
            venue.exchange().freezeSnapshot(frozen);
            frozen.write((buffer, offset, length) ->
            {
                records.bytes.putInt(records.length, length);
                records.bytes.putBytes(records.length + Integer.BYTES, buffer, offset, length);
                records.length += Integer.BYTES + length;
            });
            final Exchange loaded = new Exchange(EngineOutput.NONE, ScratchVenue.BEHAVIOUR);
            records.load(loaded);
            if (loaded.stateHash() != hash)
            {
                throw new InvariantViolation("snapshot: the state that was loaded is not the one that was written");
            }
            orders += loaded.venue().orders().openCount();
        }
        return orders;
    }

    /** A snapshot, each record behind its length. */
    private static final class Records
    {
        private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
        private int length;

        private void load(final Exchange exchange)
        {
            // The kind of buffer that a node reads its files by: the compiler would else have to expect two.
            final UnsafeBuffer read = new UnsafeBuffer(bytes.byteArray(), 0, length);
            int at = 0;
            while (at < length)
            {
                final int recordLength = read.getInt(at);
                exchange.onSnapshotRecord(read, at + Integer.BYTES, recordLength);
                at += Integer.BYTES + recordLength;
            }
        }
    }
}
