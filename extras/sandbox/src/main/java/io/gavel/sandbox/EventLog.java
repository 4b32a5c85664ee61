package io.gavel.sandbox;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;

/** The batches of events, by their number. Past its bound it forgets the older half. For any thread. */
final class EventLog extends AbstractList<byte[]>
{
    private static final int BYTES_PER_ARRAY = 24;

    private final List<byte[]> kept = new ArrayList<>();
    private final long bytesMax;
    private int forgotten;
    private long bytes;

    EventLog(final long bytesMax)
    {
        this.bytesMax = bytesMax;
    }

    @Override
    public synchronized boolean add(final byte[] batch)
    {
        if (bytes > bytesMax)
        {
            final List<byte[]> older = kept.subList(0, kept.size() / 2);
            older.forEach((each) -> bytes -= each.length + BYTES_PER_ARRAY);
            forgotten = Math.addExact(forgotten, older.size());
            older.clear();
        }
        bytes += batch.length + BYTES_PER_ARRAY;
        return kept.add(batch);
    }

    @Override
    public synchronized byte[] get(final int index)
    {
        if (index < forgotten)
        {
            throw new IllegalStateException("the sandbox keeps " + (bytesMax >> 20) + " MiB of events, and has " +
                "forgotten the ones that this follower needs: start followers before the trading");
        }
        return kept.get(index - forgotten);
    }

    @Override
    public synchronized int size()
    {
        return forgotten + kept.size();
    }
}
