package io.gavel.engine.shard.state;

import io.gavel.engine.table.SortedKeys;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/** The version of each kill switch and of the market's halt, and its last change until shard 0 has logged that. */
public final class ControlTable
{
    public static final byte[] CONFIRMED = {};

    public final SortedKeys all = new SortedKeys();
    public final SortedKeys unconfirmed = new SortedKeys();

    private final Long2LongHashMap versions = new Long2LongHashMap(-1);
    private final Long2ObjectHashMap<byte[]> changes = new Long2ObjectHashMap<>();

    public long version(final long control)
    {
        return Math.max(0, versions.get(control));
    }

    /** Empty once it is confirmed. */
    public byte[] change(final long control)
    {
        return changes.getOrDefault(control, CONFIRMED);
    }

    public void put(final long control, final long version, final byte[] change)
    {
        all.set(control, true);
        unconfirmed.set(control, change.length > 0);
        versions.put(control, Math.max(0, version));
        changes.put(control, change);
    }

    /** Gives the change that has waited for this. */
    public byte[] confirm(final long control)
    {
        return 0 == unconfirmed.set(control, false) ? CONFIRMED : changes.remove(control);
    }
}
