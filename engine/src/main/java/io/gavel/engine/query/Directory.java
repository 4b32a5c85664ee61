package io.gavel.engine.query;

import io.gavel.engine.Venue;
import io.gavel.engine.id.Ids;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.table.Ints;
import io.gavel.schema.DirectoryQueryDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Selection;
import org.agrona.collections.IntArrayList;

import java.util.function.IntUnaryOperator;

import static io.gavel.engine.query.Queries.PAGE_ROWS;

/** Finds a page of participants or accounts in the indexes. It gives their ids, and one more if a page follows. */
record Directory(Venue venue)
{
    private static final int END = -1;

    RejectReason check(final DirectoryQueryDecoder query)
    {
        if (query.selectionRaw() > Selection.LIMITED_ACCOUNTS.value())
        {
            return RejectReason.MALFORMED_COMMAND;
        }
        // Names are not in the order of ids, so only somebody's id marks a place among them.
        final boolean needsPlace = Selection.NAME_PREFIX == query.selection() && query.afterId() >= 0;

        return needsPlace && !venue.participants().ids().has(query.afterId()) ?
            RejectReason.UNKNOWN_PARTICIPANT : RejectReason.NONE;
    }

    IntArrayList select(final DirectoryQueryDecoder query)
    {
        final int after = query.afterId();

        return switch (query.selection())
        {
            case NAME -> named(query.name());
            case NAME_PREFIX -> beginningWith(query.name(), after);
            case MEMBERS -> page(after, (id) -> (int)(1 == query.withTerms() ?
                venue.participants().idsWithTerms() : venue.participants().memberIds()).after(id));
            case LIMITED_PARTICIPANTS -> participants(after, venue.participantLimits()::nextOwner);
            case OWNED_ACCOUNTS -> accountsOf(query.ownerId(), after);
            case OWING_ACCOUNTS -> page(after, venue.accounts().debtors()::accountAfter);
            default -> accounts(after, venue.accountLimits()::nextOwner);
        };
    }

    IntArrayList participants(final int after)
    {
        return participants(after, (index) -> index < venue.participants().count() ? index : END);
    }

    IntArrayList accounts(final long after)
    {
        return accounts(after, (index) -> index <= venue.accounts().count() ? index : END);
    }

    IntArrayList accountsOf(final int ownerId, final long after)
    {
        final Participant owner = venue.participants().get(ownerId);
        final IntArrayList own = null == owner ? new IntArrayList() : owner.accountIds();

        return page(after, (id) ->
        {
            final int at = Ints.countUpTo(own.size(), own::getInt, id);
            return at < own.size() ? own.getInt(at) : END;
        });
    }

    IntArrayList participants(final int after, final IntUnaryOperator nextIndex)
    {
        final Ids ids = venue.participants().ids();

        return page(after, (id) -> ids.id(nextIndex.applyAsInt(ids.countUpTo(id))));
    }

    IntArrayList accounts(final long after, final IntUnaryOperator nextIndex)
    {
        final Ids ids = venue.accounts().ids();

        return page(after, (id) -> ids.id(nextIndex.applyAsInt(ids.countUpTo(id) + 1)));
    }

    private IntArrayList named(final String name)
    {
        final Participant participant = venue.participants().named(name);
        final IntArrayList found = new IntArrayList();
        if (null != participant)
        {
            found.addInt(participant.participantId());
        }

        return found;
    }

    private IntArrayList beginningWith(final String prefix, final int after)
    {
        final Participants participants = venue.participants();
        final String last = after < 0 ? "" : participants.get(after).name();
        final IntArrayList found = new IntArrayList();
        participants.walkByName(last.compareToIgnoreCase(prefix) > 0 ? last : prefix, (each) ->
        {
            final String name = each.name();
            final boolean fits = name.regionMatches(true, 0, prefix, 0, prefix.length());
            // An old venue may have names that differ only by case.
            final boolean wasListed = name.equalsIgnoreCase(last) && name.compareTo(last) <= 0;
            if (fits && !wasListed)
            {
                found.addInt(each.participantId());
            }
            return fits && found.size() <= PAGE_ROWS;
        });

        return found;
    }

    private static IntArrayList page(final long after, final IntUnaryOperator idAfter)
    {
        final IntArrayList found = new IntArrayList();
        int id = idAfter.applyAsInt((int)Math.max(END, Math.min(after, Integer.MAX_VALUE)));
        while (END != id && found.size() <= PAGE_ROWS)
        {
            found.addInt(id);
            id = idAfter.applyAsInt(id);
        }

        return found;
    }
}
