package io.gavel.engine.table;

import org.agrona.collections.LongArrayList;

/** A set of keys, in ascending order. */
public final class SortedKeys
{
    private final LongArrayList keys = new LongArrayList();

    public int count()
    {
        return keys.size();
    }

    public long at(final int index)
    {
        return keys.getLong(index);
    }

    public int countUpTo(final long key)
    {
        return Ints.countUpTo(count(), keys::getLong, key);
    }

    /** The first key above one; else -1. */
    public long after(final long key)
    {
        final int index = countUpTo(key);

        return index < count() ? at(index) : -1;
    }

    public boolean contains(final long key)
    {
        return countUpTo(key) > countUpTo(key - 1);
    }

    /** To read only. */
    public LongArrayList all()
    {
        return keys;
    }

    /** Adds or removes a key, and gives by how much the set has grown. */
    public int set(final long key, final boolean isIn)
    {
        final int before = count();
        final int index = countUpTo(key - 1);
        final boolean wasIn = index < before && key == at(index);
        if (isIn && !wasIn)
        {
            keys.addLong(index, key);
        }
        else if (!isIn && wasIn)
        {
            keys.removeAt(index);
        }

        return count() - before;
    }
}
