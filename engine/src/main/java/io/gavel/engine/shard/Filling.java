package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.shard.state.KeptItems;
import io.gavel.engine.table.RowTable;
import io.gavel.schema.Scope;

import java.util.List;

/**
 * Lets reference data change while a new shard is filled. The shard gets that data as it was when it was added, and
 * then the changes since. So shard 0 keeps the market's items at once, and an owner's before his first change.
 */
public record Filling(Venue venue)
{
    private static final List<Part> OF_MARKET = List.of(Part.SHARDS, Part.ASSETS, Part.ASSET_TERMS, Part.INSTRUMENTS,
        Part.GROUPS, Part.DAY_ROLL, Part.MARKET, Part.FUNDING_TERMS, Part.FEE_TIERS, Part.CONTROLS, Part.ACTIONS);

    /** In the order of a filling. Snapshots and cursors have their ordinals. */
    enum Part
    {
        SHARDS, ASSETS, ASSET_TERMS, PARTICIPANTS, ACCOUNTS, INSTRUMENTS, GROUPS, DAY_ROLL, MARKET, FEES,
        ACCOUNT_LIMITS, PARTICIPANT_LIMITS, KEYS, FUNDING_TERMS, FEE_TIERS, ACCESS, CONTROLS, ACTIONS, DATE;

        long key(final int item)
        {
            return RowTable.key(ordinal(), item);
        }
    }

    void begin()
    {
        final CopyPages pages = new CopyPages(venue);
        final KeptItems items = new KeptItems();
        for (final Part part : Part.values())
        {
            items.counts.addInt(Part.KEYS == part ? venue.participants().count() : pages.count(part));
        }
        venue.shards().kept = items;
        for (final Part part : OF_MARKET)
        {
            for (int item = 0; item < count(part); item++)
            {
                keep(part, item);
            }
        }
    }

    /** Call it before a participant's password, role, terms or being disabled changes. */
    public void beforeAccess(final int participantId)
    {
        keep(Part.PARTICIPANTS, indexOf(participantId) - 1);
        keep(Part.ACCESS, count(Part.ACCESS) - 1 - indexOf(participantId));
    }

    public void beforeDemand()
    {
        keep(Part.PARTICIPANTS, 0);
        beforeAccess(Limits.FIRST_OPERATOR_ID);
    }

    public void beforeKeys(final int participantId)
    {
        keep(Part.KEYS, indexOf(participantId));
    }

    /** The id -1 stands for everybody's fees. */
    public void beforeFees(final int participantId)
    {
        final int firstHalf = 2 * (indexOf(participantId) + 1);
        keep(Part.FEES, firstHalf);
        keep(Part.FEES, firstHalf + 1);
    }

    public void beforeStatus(final int accountId)
    {
        keep(Part.ACCOUNTS, itemOfAccount(accountId));
    }

    /** Also before an owner's kill switch changes. */
    public void beforeLimits(final Scope scope, final int ownerId)
    {
        if (Scope.ACCOUNT == scope)
        {
            keep(Part.ACCOUNT_LIMITS, itemOfAccount(ownerId));
        }
        else if (Scope.PARTICIPANT == scope)
        {
            keep(Part.PARTICIPANT_LIMITS, indexOf(ownerId));
        }
    }

    int count(final Part part)
    {
        return venue.shards().kept.isInUse() ? venue.shards().kept.counts.getInt(part.ordinal()) : 0;
    }

    private int indexOf(final int participantId)
    {
        return venue.participants().ids().index(participantId);
    }

    private int itemOfAccount(final int accountId)
    {
        return venue.accounts().ids().index(accountId) - 1;
    }

    private void keep(final Part part, final int item)
    {
        final KeptItems items = venue.shards().kept;
        if (item >= 0 && item < count(part) && null == items.get(part.key(item)))
        {
            final List<byte[]> commands = new CopyPages(venue).asAdded(part, item);
            for (final byte[] command : commands.isEmpty() ? List.of(new byte[0]) : commands)
            {
                items.add(part.key(item), command);
            }
        }
    }
}
