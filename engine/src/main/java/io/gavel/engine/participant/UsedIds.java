package io.gavel.engine.participant;

/**
 * The client order ids that a participant has used today, by their keys, from behaviour 5 on. With a window they are
 * kept in two generations: when the newer has as many ids as the window, the older is forgotten.
 */
public final class UsedIds
{
    /** The most that an id takes. */
    public static final int ID_BYTES_MAX = 12;

    private IdSet newer;
    private IdSet older;

    UsedIds(final IdBlocks blocks, final long salt)
    {
        this(new IdSet(blocks, salt), new IdSet(blocks, salt));
    }

    private UsedIds(final IdSet newer, final IdSet older)
    {
        this.newer = newer;
        this.older = older;
    }

    public boolean contains(final long key)
    {
        return newer.contains(key) || older.contains(key);
    }

    /**
     * Remembers an id that is not there.
     *
     * @param window how many of the newest ids are kept at least; below 1 for all of the day.
     */
    public void add(final long key, final long window)
    {
        if (window > 0 && newer.count() >= window)
        {
            final IdSet forgotten = older;
            forgotten.clear();
            older = newer;
            newer = forgotten;
        }
        newer.add(key);
    }

    /** What they take, as capacity counts it. */
    public long bytes()
    {
        return newer.bytes() + older.bytes();
    }

    /** For a snapshot: 0 for the newer generation, 1 for the older. */
    public IdSet generation(final int number)
    {
        return 0 == number ? newer : older;
    }

    /** As {@link IdTable#in}. */
    UsedIds in(final IdBlocks copy)
    {
        return new UsedIds(newer.in(copy), older.in(copy));
    }
}
