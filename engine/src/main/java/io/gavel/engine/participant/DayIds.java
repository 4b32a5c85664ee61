package io.gavel.engine.participant;

import io.gavel.engine.row.MutableRows;
import io.gavel.engine.row.PagedRows;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The client order ids that participants have used today. A participant's are among the {@link FirstIds} until it is
 * busy: it has more than those, or an older generation. Snapshots have both kinds as {@link UsedIds}.
 */
public final class DayIds
{
    int busyCustomers;
    private final IdBlocks blocks;
    private final UsedIds none = new UsedIds(IdBlocks.small(), 0);
    private final List<Participant> busy = new ArrayList<>();
    // A snapshot copies the tables of busy members at once, so that their orders never allocate for it.
    private final List<Participant> members = new ArrayList<>();
    private MutableRows<UsedIds> ofCustomers = newRows();
    private FirstIds first = new FirstIds();

    DayIds(final IdBlocks blocks)
    {
        this.blocks = blocks;
    }

    private MutableRows<UsedIds> newRows()
    {
        return new MutableRows<>((ids) -> ids.in(blocks));
    }

    /** The busy ones without a password. What the others count for includes their tables. */
    public int busyCount()
    {
        return busyCustomers;
    }

    /** In an order that differs by node. To read only. */
    public List<Participant> busy()
    {
        return busy;
    }

    FirstIds first()
    {
        return first;
    }

    /** As {@link UsedIds#add}. */
    void add(final Participant owner, final long key, final long window)
    {
        if (null == owner.busyIds &&
            first.count(owner.index()) < (window > 0 ? Math.min(window, FirstIds.IDS_MAX) : FirstIds.IDS_MAX))
        {
            addCell(owner, IdSet.cell(key, owner.hashSalt()));
        }
        else
        {
            obtain(owner).add(key, window);
        }
    }

    /** Adds one of the first ids of an owner's newer generation. */
    public void addCell(final Participant owner, final long cell)
    {
        if (null != owner.busyIds)
        {
            obtain(owner).generation(0).addCell(cell);
            return;
        }
        final long before = first.bytes(owner.index());
        first.add(owner.index(), cell);
        blocks.charge(first.bytes(owner.index()) - before);
    }

    /** Makes an owner busy, and gives its tables for a change. */
    public UsedIds obtain(final Participant owner)
    {
        if (null == owner.busyIds)
        {
            blocks.charge(-first.bytes(owner.index()));
            owner.busyIds = first.fill(owner.index(), new UsedIds(blocks, owner.hashSalt()));
            busyCustomers += owner.hasPassword() ? 0 : 1;
            busy.add(owner);
            owner.hasOwnIds = owner.hasPassword();
            if (owner.hasOwnIds)
            {
                members.add(owner);
            }
            else
            {
                ofCustomers.set(owner.index(), owner.busyIds);
            }
        }
        else if (!owner.hasOwnIds)
        {
            owner.busyIds = ofCustomers.writable(owner.index());
        }
        return owner.busyIds;
    }

    UsedIds copyOfFirst(final Participant owner)
    {
        return 0 == first.count(owner.index()) ? none :
            first.fill(owner.index(), new UsedIds(IdBlocks.small(), owner.hashSalt()));
    }

    /** The ids by their owner's index, for a snapshot to read. What it gives holds until it is asked again. */
    public IntFunction<UsedIds> freeze(final IdBlocks blocksOrCopy)
    {
        final Int2ObjectHashMap<UsedIds> ofMembers = new Int2ObjectHashMap<>();
        members.forEach((owner) -> ofMembers.put(owner.index(), owner.busyIds.in(blocksOrCopy)));
        final PagedRows<UsedIds> shared = ofCustomers.freeze();
        final FirstIds frozen = first.freeze();
        final UsedIds scratch = new UsedIds(IdBlocks.small(), 0);
        return (index) -> ofMembers.containsKey(index) ? ofMembers.get(index) :
            null != shared.get(index) ? shared.get(index).in(blocksOrCopy) : frozen.fill(index, scratch);
    }

    /** Takes all ids away from their owners, and gives them. */
    EarlierIds setAside(final MovedIds moved, final long heldBytes)
    {
        final Int2ObjectHashMap<UsedIds> ofBusy = new Int2ObjectHashMap<>();
        busy.forEach((owner) -> ofBusy.put(owner.index(), owner.busyIds));
        final EarlierIds earlier = new EarlierIds(first, ofBusy, moved, heldBytes);
        beginDay();

        return earlier;
    }

    void beginDay()
    {
        busy.forEach((owner) -> owner.busyIds = null);
        busyCustomers = 0;
        busy.clear();
        members.forEach((owner) -> owner.hasOwnIds = false);
        members.clear();
        ofCustomers = newRows();
        first = new FirstIds();
    }
}
