package io.gavel.engine.participant;

import org.agrona.collections.Int2ObjectHashMap;

import java.util.function.IntFunction;

/**
 * The client order ids from before some instruments began a new day. They stay taken until the other instruments in
 * which they were used have begun theirs. No id is added or removed, so a snapshot reads them without a copy.
 *
 * @param ofBusy    the tables of those who were busy, by their index.
 * @param heldBytes what they count for in the capacity.
 */
public record EarlierIds(FirstIds first, Int2ObjectHashMap<UsedIds> ofBusy, MovedIds moved, long heldBytes)
{
    boolean contains(final Participant owner, final long key)
    {
        final UsedIds ids = ofBusy.get(owner.index());

        return null != ids ? ids.contains(key) : first.contains(owner.index(), IdSet.cell(key, owner.hashSalt()));
    }

    /** What one participant's take. */
    public long bytes(final Participant owner)
    {
        final UsedIds ids = ofBusy.get(owner.index());

        return null != ids ? ids.bytes() : first.bytes(owner.index());
    }

    /** The ids by their owner's index, for one thread to read. What it gives holds until it is asked again. */
    public IntFunction<UsedIds> reader()
    {
        final UsedIds scratch = new UsedIds(IdBlocks.small(), 0);

        return (index) -> ofBusy.containsKey(index) ? ofBusy.get(index) : first.fill(index, scratch);
    }
}
