package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.table.SaltedHash;
import io.gavel.schema.ClOrdIdQueryDecoder;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

/**
 * Checks that a command's client order id is free, and then marks the id as used. On the day that activates behaviour
 * 5, the ids of the morning stay in the older table, and both tables are asked.
 */
public final class ClOrdIdUse
{
    private final Venue venue;
    private final Admission admission;

    // The id that was checked last: its hash for the older table, and its key for the newer table.
    private long hash;
    private long key;

    ClOrdIdUse(final Venue venue, final Admission admission)
    {
        this.venue = venue;
        this.admission = admission;
    }

    /** Answers a ClOrdIdQuery. */
    public static boolean isDuplicate(final Venue venue, final Participant participant, final InboundMessage query)
    {
        final ClOrdId id = new ClOrdId();
        query.readClOrdId(query.blockLength(), participant.hashSalt(), id);
        final long reusedOrderId = query.field(ClOrdIdQueryDecoder.reusedOrderIdEncodingOffset());
        return !id.isEmpty() && RejectReason.DUPLICATE_CL_ORD_ID ==
            new ClOrdIdUse(venue, new Admission(venue)).check(participant, id, reusedOrderId);
    }

    /**
     * Checks an id that is not empty.
     *
     * @param reusedOrderId the order that had the id before, or 0. Each such pair is accepted once.
     */
    RejectReason check(final Participant participant, final ClOrdId clOrdId, final long reusedOrderId)
    {
        hash = clOrdId.hash();
        key = hasUsedIds() ? clOrdId.key(participant.hashSalt()) : 0;
        boolean isUsed = isUsed(participant, clOrdId, 0);
        if (0 != reusedOrderId && isUsed)
        {
            hash = SaltedHash.mix(reusedOrderId, hash);
            key = SaltedHash.mix(reusedOrderId, key);
            isUsed = isUsed(participant, clOrdId, reusedOrderId);
        }
        if (clOrdId.isOfExit())
        {
            return RejectReason.INVALID_CL_ORD_ID;
        }
        if (isUsed || Orders.NIL != venue.orders().find(participant.participantId(), clOrdId))
        {
            return RejectReason.DUPLICATE_CL_ORD_ID;
        }
        final boolean hasRoom = hasUsedIds() ? admission.hasRoomForId(participant) : !participant.clOrdIds().isFull();
        return hasRoom ? RejectReason.NONE : RejectReason.CL_ORD_IDS_FULL;
    }

    /** Uses the id that was checked last, for an order of an instrument. */
    void use(final Participant participant, final Instrument instrument)
    {
        instrument.trading().hasNewerIds = true;
        if (venue.behaviour().has(Feature.RETRIES_OVER_DAY_END))
        {
            venue.freedIds().onUsed(venue.timeNs());
        }
        if (hasUsedIds())
        {
            participant.useId(
                key, venue.participantLimits().limit(participant.participantId(), 0, LimitType.CL_ORD_ID_WINDOW));
        }
        else
        {
            participant.activate().clOrdIds().add(hash);
        }
    }

    /** After {@link #use}: uses the pair too where the id itself was free, as when another shard had that order. */
    void usePair(final Participant participant, final ClOrdId clOrdId, final long reusedOrderId)
    {
        key = SaltedHash.mix(reusedOrderId, clOrdId.key(participant.hashSalt()));
        if (venue.behaviour().has(Feature.SINGLE_REUSE) && !participant.hasUsedId(key))
        {
            // Without a window, so that the id and its pair are forgotten together.
            participant.useId(key, 0);
        }
        venue.otherClusters().onIdReused();
    }

    private boolean isUsed(final Participant participant, final ClOrdId clOrdId, final long reusedOrderId)
    {
        return participant.clOrdIds().contains(hash) || participant.hasUsedId(key) ||
            venue.otherClusters().hasUsedId(participant, clOrdId, reusedOrderId);
    }

    private boolean hasUsedIds()
    {
        return venue.behaviour().version() >= Behaviour.FIFTH;
    }
}
