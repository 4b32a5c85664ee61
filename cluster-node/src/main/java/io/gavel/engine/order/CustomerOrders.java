package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.row.PagedInts;
import io.gavel.venue.Feature;

import java.util.Arrays;

/** The open orders that gateways have entered, in one list for each owner. A member's own orders pay nothing for it. */
public final class CustomerOrders
{
    // An order is known here by its slot plus 1, so that 0 ends a list.
    private final PagedInts firstOfOwner = new PagedInts();
    private final PagedInts next = new PagedInts();
    private final PagedInts previous = new PagedInts();

    void onListed(final int ownerIndex, final int slot, final boolean isListed)
    {
        final int order = slot + 1;
        if (isListed)
        {
            link(ownerIndex, order, firstOfOwner.get(ownerIndex));
            link(ownerIndex, 0, order);
        }
        else
        {
            link(ownerIndex, previous.get(order), next.get(order));
        }
    }

    private void link(final int ownerIndex, final int before, final int after)
    {
        if (0 == before)
        {
            firstOfOwner.set(ownerIndex, after);
        }
        else
        {
            next.set(before, after);
        }
        previous.set(after, before);
    }

    /**
     * The slots of all open orders of an account's owner, or else of a participant, ascending.
     *
     * @return null where all slots have to be searched: neither is there, or the owner has a connection of its own, or
     *         more orders than one slice cancels.
     */
    public static int[] slotsOf(final Venue venue, final int participantId, final long accountId)
    {
        final Participant owner = venue.participants().get(
            venue.accounts().exists(accountId) ? venue.accounts().participantId((int)accountId) : participantId);
        if (!venue.behaviour().has(Feature.MANY_CUSTOMERS) || null == owner || owner.connectionCount() > 0 ||
            owner.openOrders() > MassCancels.CANCELS_PER_SLICE)
        {
            return null;
        }
        final CustomerOrders lists = venue.orders().ofCustomers;
        final int[] slots = new int[owner.openOrders()];
        for (int i = 0, order = lists.firstOfOwner.get(owner.index()); 0 != order; order = lists.next.get(order))
        {
            slots[i++] = order - 1;
        }
        Arrays.sort(slots);
        return slots;
    }
}
