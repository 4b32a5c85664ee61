package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.table.ArrayCopier;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A venue's state at one moment: copies of the large tables, and the records of the rest. The venue changes nothing of
 * it, so another thread can write it. Its bytes are those of a snapshot that was written at that moment.
 *
 * <p>The copies' memory serves one snapshot after the other. New memory would cost page faults and a full collection,
 * which take several times as long as the copying.
 */
public final class FrozenSnapshot
{
    // Longer than any record, and than what a node's young generation takes.
    private static final int CHUNK_BYTES = 128 * 1024;

    private final Venue venue;
    private final LargeTables copy = LargeTables.empty();
    private final ArrayCopier copier = new ArrayCopier();
    // For the records that are encoded at once, each behind its length. They too serve one snapshot after the other.
    private final List<UnsafeBuffer> chunks = new ArrayList<>();
    // Each writes some records or a section to the chain.
    private final List<Runnable> parts = new ArrayList<>();
    private TableWriter tables;
    private RecordChain chain;
    private int chunksUsed;
    private Records newest;

    /** Records that follow each other in one chunk. */
    private final class Records implements Runnable
    {
        private final UnsafeBuffer chunk;
        private final int from;
        private int to;

        Records(final UnsafeBuffer chunk, final int from)
        {
            this.chunk = chunk;
            this.from = from;
            to = from;
        }

        @Override
        public void run()
        {
            for (int at = from; at < to; at += Integer.BYTES + chunk.getInt(at))
            {
                chain.onRecord(chunk, at + Integer.BYTES, chunk.getInt(at));
            }
        }
    }

    /** For the snapshots of one venue. It has no state yet. */
    public FrozenSnapshot(final Venue venue)
    {
        this.venue = venue;
    }

    /** Between two snapshots: makes about so many bytes of the memory that the next one lacks, or one larger array. */
    public void reserve(final long bytes)
    {
        copier.beginReserve(bytes);
        LargeTables.of(venue).copyTo(copy, copier);
    }

    /** Forgets the last state, copies the large tables, and gives the writer of their sections. */
    TableWriter begin()
    {
        parts.clear();
        chunksUsed = 0;
        newest = null;
        copier.beginCopy();
        LargeTables.of(venue).copyTo(copy, copier);
        tables = new TableWriter(venue, copy);
        return tables;
    }

    void addRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        if (null == newest || newest.to + Integer.BYTES + length > CHUNK_BYTES)
        {
            if (chunksUsed == chunks.size())
            {
                chunks.add(new UnsafeBuffer(new byte[CHUNK_BYTES]));
            }
            newest = new Records(chunks.get(chunksUsed++), 0);
            parts.add(newest);
        }
        newest.chunk.putInt(newest.to, length);
        newest.chunk.putBytes(newest.to + Integer.BYTES, buffer, offset, length);
        newest.to += Integer.BYTES + length;
    }

    void addSection(final Runnable section)
    {
        parts.add(section);
        if (null != newest)
        {
            newest = new Records(newest.chunk, newest.to);
            parts.add(newest);
        }
    }

    /** Writes the state that was frozen last, once, from the header to the end record. */
    public void write(final SnapshotOutput target)
    {
        chain = new RecordChain(target);
        tables.output(chain);
        try
        {
            parts.forEach(Runnable::run);
            tables.writeEnd(chain);
        }
        finally
        {
            parts.clear();
            tables = null;
            chain = null;
        }
    }
}
