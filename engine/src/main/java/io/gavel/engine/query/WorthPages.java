package io.gavel.engine.query;

import io.gavel.engine.Venue;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.risk.WorthRow;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthLimitReplyEncoder;
import org.agrona.collections.IntArrayList;

import static io.gavel.engine.query.Queries.PAGE_ROWS;

/** Pages of worth limits with their use: first those of participants, then those of accounts. */
record WorthPages(Venue venue, Directory directory)
{
    static final int EVERYBODY = -1;
    // A cursor is the next owner's id, with this added for an account.
    private static final long ACCOUNTS = 1L << Integer.SIZE;

    WorthLimitReplyEncoder page(final int participantId, final long cursor, final WorthLimitReplyEncoder reply)
    {
        final long first = cursor & ACCOUNTS;
        final WorthLimits limits = venue.worthLimits(0 == first ? Scope.PARTICIPANT : Scope.ACCOUNT);
        final IntArrayList owners = owners(limits, participantId, (int)cursor - 1);
        final WorthLimitReplyEncoder.LimitsEncoder rows = reply.limitsCount(PAGE_ROWS + WorthLimits.PER_OWNER_MAX);
        int at = 0;
        for (int count = 0; at < Math.min(owners.size(), PAGE_ROWS) && count < PAGE_ROWS; at++)
        {
            final int ownerId = owners.getInt(at);
            for (final WorthRow row : limits.table.worth(ownerId))
            {
                rows.next().valueMinor(row.valueMinor).usedMinor(limits.usedMinor(row)).ownerId(ownerId)
                    .participantId(limits.participantOf(ownerId)).assetId(row.assetId).scope(limits.scope)
                    .worthType(row.type).blocked((short)(limits.table.isHeld(ownerId) ? 1 : 0));
                count++;
            }
        }
        rows.resetCountToIndex();

        return reply.nextCursor(at < owners.size() ? first + owners.getInt(at) : 0 == first ? ACCOUNTS : 0)
            .shardId(venue.shards().ownId).shardCount(Math.max(1, venue.shards().count()));
    }

    private IntArrayList owners(final WorthLimits limits, final int participantId, final int after)
    {
        if (Scope.ACCOUNT == limits.scope)
        {
            return EVERYBODY == participantId ? directory.accounts(after, limits.table::nextOwner) :
                directory.accountsOf(participantId, after);
        }

        return EVERYBODY == participantId ? directory.participants(after, limits.table::nextOwner) :
            new IntArrayList(new int[]{participantId}, 1, IntArrayList.DEFAULT_NULL_VALUE);
    }
}
