package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.participant.Participant;
import io.gavel.venue.Feature;

import java.util.Arrays;

/** The open orders that gateways have entered, in one list for each owner. A member's own orders pay nothing for it. */
public final class CustomerOrders
{
    private CustomerOrders()
    {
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
        final int[] slots = venue.orders().ofCustomers.rows(owner.index(), owner.openOrders());
        Arrays.sort(slots);
        return slots;
    }
}
