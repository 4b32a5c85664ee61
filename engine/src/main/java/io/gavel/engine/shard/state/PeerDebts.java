package io.gavel.engine.shard.state;

import io.gavel.engine.table.RowTable;
import io.gavel.engine.table.SortedKeys;
import org.agrona.collections.Long2LongHashMap;

/** What a shard knows of the debts on another. They come in pages, and the highest version wins. */
public final class PeerDebts
{
    /** Each trader and asset with a debt, as {@link RowTable#key} joins them. */
    public final SortedKeys keys = new SortedKeys();
    /** By these keys: how much more this shard is to send. It may be 0. */
    public final Long2LongHashMap wantedMinor = new Long2LongHashMap(-1);
    /** All pages have come in this version or a later one. */
    public long wholeVersion;
    /** Until this version is whole, any trader may be a debtor. 0 where none is awaited. */
    public long awaitedVersion;
    public long firstPageVersion;
    public long lastPageVersion;
    /** The next page begins behind this key. */
    public long afterKey;

    /** The version with which an epoch begins. It is above all of the epochs before. */
    public static long firstVersionOf(final int epoch)
    {
        return (long)epoch << Integer.SIZE;
    }

    public void await(final long version)
    {
        if (version > wholeVersion)
        {
            awaitedVersion = Math.max(awaitedVersion, version);
        }
    }

    public boolean isNext(final long version, final long pageAfterKey)
    {
        return pageAfterKey == afterKey && version >= lastPageVersion && version > wholeVersion;
    }

    /** Pages may differ in version, or debts that change all the time would never be whole. */
    public void onPage(final long version, final long nextAfterKey)
    {
        if (0 == afterKey)
        {
            firstPageVersion = version;
        }
        lastPageVersion = version;
        afterKey = nextAfterKey;
        if (0 == afterKey)
        {
            wholeVersion = firstPageVersion;
            awaitedVersion = wholeVersion >= awaitedVersion ? 0 : awaitedVersion;
        }
    }

    /** Has the pages brought again, because this shard could send no funds when they came. */
    public void askAgain()
    {
        if (!wantedMinor.isEmpty())
        {
            wholeVersion = 0;
            afterKey = 0;
        }
    }
}
