package io.gavel.trading.records;

import org.agrona.collections.Long2ObjectHashMap;

/** A number for each id, at first 0. Where the ids are counted up, each takes eight bytes. For one thread. */
final class LongTable
{
    private static final int PAGE_BITS = 8;
    private static final int PAGE_MASK = (1 << PAGE_BITS) - 1;

    private final Long2ObjectHashMap<long[]> pages = new Long2ObjectHashMap<>();

    long get(final long id)
    {
        final long[] page = pages.get(id >> PAGE_BITS);
        return null == page ? 0 : page[(int)id & PAGE_MASK];
    }

    void put(final long id, final long value)
    {
        pages.computeIfAbsent(id >> PAGE_BITS, page -> new long[PAGE_MASK + 1])[(int)id & PAGE_MASK] = value;
    }
}
