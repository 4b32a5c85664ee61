package io.gavel.engine.shard.state;

import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;

/** What shard 0 keeps of the reference data as it was when a shard was added, until that shard is filled. */
public final class KeptItems
{
    // What a row counts beside its command.
    private static final int ROW_BYTES = 160;

    /** How many items each part of the filling had. Empty unless a filling of behaviour 19 is under way. */
    public final IntArrayList counts = new IntArrayList();

    private final Long2ObjectHashMap<List<byte[]>> commandsByKey = new Long2ObjectHashMap<>();
    private final List<Row> rows = new ArrayList<>();
    private long bytes;

    /** One of an item's commands. An item without any has an empty one. */
    public record Row(long key, byte[] command)
    {
    }

    public boolean isInUse()
    {
        return !counts.isEmpty();
    }

    /** An item's commands; null if it is not kept. */
    public List<byte[]> get(final long key)
    {
        return commandsByKey.get(key);
    }

    public void add(final long key, final byte[] command)
    {
        if (null == get(key))
        {
            commandsByKey.put(key, new ArrayList<>(1));
        }
        if (command.length > 0)
        {
            get(key).add(command);
        }
        rows.add(new Row(key, command));
        bytes += ROW_BYTES + command.length;
    }

    /** The rows as they are now, oldest first, which another thread may read. */
    public List<Row> freeze()
    {
        return new ArrayList<>(rows);
    }

    /** What counts against the capacity. */
    public long bytes()
    {
        return bytes;
    }
}
