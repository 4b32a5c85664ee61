package io.gavel.venue;

/** Where a command takes effect on a venue with shards. {@link AdminCommand} has that of each admin command. */
public enum Reach
{
    /** On the shard that gets it. That is shard 0 unless the sender names another. */
    LOCAL,
    /** On the shard of its instrument. */
    BY_INSTRUMENT,
    /** On the home shard of its asset, or on the shard that has executed its request key before. */
    BY_ASSET,
    /** On the shard of the order that it cancels or replaces. */
    BY_ORDER,
    /** On the shard of a trade, which only its sender knows. */
    BY_TRADE,
    /** On each shard, as its sender sends it to all of them. */
    EACH,
    /** On shard 0 alone, which keeps all payments. */
    FIRST_ONLY,
    /** Shard 0 decides, and the others get a copy. */
    COPIED,
    /** The same, but any shard takes it for itself too: to stop trading must need no other shard. */
    URGENT,
    /** No client may send it. One shard makes it for the others. */
    ONLY_AS_COPY;

    /** Whether a shard may get the command as a copy from another. */
    public boolean crossesShards()
    {
        return switch (this)
        {
            case COPIED, URGENT, ONLY_AS_COPY -> true;
            case LOCAL, BY_INSTRUMENT, BY_ASSET, BY_ORDER, BY_TRADE, EACH, FIRST_ONLY -> false;
        };
    }
}
