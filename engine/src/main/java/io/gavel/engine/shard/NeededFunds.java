package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Admission;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.order.Candidate;
import io.gavel.engine.order.OrderNeeds;
import io.gavel.engine.order.CapacityChecks;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;

import static io.gavel.schema.RejectReason.INSUFFICIENT_BALANCE;
import static io.gavel.schema.RejectReason.NEEDS_FUNDS;
import static io.gavel.schema.RejectReason.NONE;

/**
 * An account's cash may lie on other shards than the one that lists an instrument. An order or a replace that needs it
 * is rejected with NEEDS_FUNDS, so that the sender's SDK fetches the funds and sends the command again. An SDK that
 * numbers its tries by the {@link FundsCodes} is also told how much to fetch.
 */
final class NeededFunds
{
    private final Venue venue;
    private final Shards shards;
    private final SharedLimits limits;
    private final WaitingOrders waitingOrders;
    private final Admission admission;
    private final CapacityChecks capacity;

    // What the last review asks for.
    private boolean lacksBase;
    private long wantedMinor;
    private long leastMinor;
    private boolean needsPositions;

    NeededFunds(final Venue venue, final SharedLimits limits, final WaitingOrders waitingOrders)
    {
        this.venue = venue;
        this.limits = limits;
        this.waitingOrders = waitingOrders;
        shards = venue.shards();
        admission = new Admission(venue);
        capacity = new CapacityChecks(venue);
    }

    boolean mayFetch(final InboundMessage command, final Connection connection)
    {
        return shards.isSharded() && shards.usesAllShards(connection) && !command.isFunded();
    }

    RejectReason review(
        final RejectReason checked, final InboundMessage command, final Connection connection, final OrderNeeds needs)
    {
        if (!shards.isSharded())
        {
            return checked;
        }
        final RejectReason reason = decide(checked, command, connection, needs);
        if (NEEDS_FUNDS != reason)
        {
            return reason;
        }
        final RejectReason ofRoom = checkRoomBeforeFetching(needs.candidate);
        if (NONE != ofRoom)
        {
            return ofRoom;
        }
        // The command will come again, and counts against the order rates only then.
        venue.participantLimits().release(needs.candidate.rows.participantId);
        venue.accountLimits().release(needs.candidate.rows.accountId);
        return NEEDS_FUNDS;
    }

    /** Adds to a rejection what it asks for. The order entry schema says in which fields. */
    void explain(final RejectReason reason, final int attempt, final ReportEncoder report)
    {
        if (NEEDS_FUNDS == reason && attempt >= FundsCodes.FIRST_TRY)
        {
            report.side(lacksBase ? Side.SELL : Side.BUY).lastPxTicks(wantedMinor)
                .stopPriceTicks(needsPositions ? FundsCodes.POSITION : leastMinor);
        }
    }

    private RejectReason decide(
        final RejectReason checked, final InboundMessage command, final Connection connection, final OrderNeeds needs)
    {
        if (command.attempt() < FundsCodes.FIRST_TRY)
        {
            // The sender does not number its tries, so it is told no amounts.
            return INSUFFICIENT_BALANCE == checked && mayFetch(command, connection) ? NEEDS_FUNDS : checked;
        }
        final boolean dependsOnOtherShards =
            NONE == checked || INSUFFICIENT_BALANCE == checked || RejectReason.POSITION_LIMIT == checked;
        if (!dependsOnOtherShards)
        {
            return checked;
        }
        needs.estimate();
        if (needs.candidate.isNew() && waitingOrders.wasEnded(command, connection, needs.candidate))
        {
            return RejectReason.CANCEL_UNDER_WAY;
        }
        return decideByAmounts(checked, command.attempt(), needs);
    }

    private RejectReason decideByAmounts(final RejectReason checked, final int attempt, final OrderNeeds needs)
    {
        final OrderRows rows = needs.candidate.rows;
        final Ledger ledger = venue.accounts().balances();
        final boolean isRefused = INSUFFICIENT_BALANCE == checked;
        final boolean hasPassed = NONE == checked;
        lacksBase = isRefused && needs.baseMinor > ledger.available(rows.base);
        final int row = lacksBase ? rows.base : rows.quote;

        // Both amounts are negative if something is left over. The second one includes what stops will need later.
        final long lackingNowMinor = (lacksBase ? needs.baseMinor : needs.cashMinor) - ledger.available(row);
        final long otherStopsMinor = shards.stopFunds.neededMinor(venue, row, needs.candidate.replacedSlot());
        final long stopsMinor = otherStopsMinor + (lacksBase ? 0 : needs.laterMinor);
        final long lackingMinor =
            lackingNowMinor > 0 ? Exposures.sum(lackingNowMinor, stopsMinor) : lackingNowMinor + stopsMinor;

        final boolean isShort = isRefused || hasPassed && needs.laterMinor > 0 && lackingMinor > 0;
        wantedMinor = Math.max(1, lackingMinor);
        leastMinor = isRefused ? Math.max(1, lackingNowMinor) : 0;
        if (needs.takesPart && isShort && !lacksBase)
        {
            leastMinor = 1;
        }
        final boolean hasPositionLimit = needs.growsPosition && limits.limitsSharedPosition(rows);
        if (attempt >= FundsCodes.TRY_WITHOUT_SHARD)
        {
            return needsMissingShard(rows, hasPositionLimit, isShort) ? RejectReason.SHARD_NOT_READY : checked;
        }

        needsPositions = hasPositionLimit && mayLackPositions(attempt, rows);
        if (needsPositions || isShort && FundsCodes.LAST_TRY != attempt)
        {
            return NEEDS_FUNDS;
        }
        // A stop may pay more than its price. So an order asks once, unless it leaves twice its own stop's cost.
        final boolean takesCash = needs.cashMinor > 0 || needs.laterMinor > 0;
        final boolean leavesLittle = hasPassed && takesCash && lackingMinor > -needs.laterMinor;
        return leavesLittle && FundsCodes.FIRST_TRY == attempt ? NEEDS_FUNDS : checked;
    }

    // The sender could not reach a shard, which may have a part of the position or of the funds.
    private boolean needsMissingShard(final OrderRows rows, final boolean hasPositionLimit, final boolean isShort)
    {
        final int assetId = lacksBase ? rows.instrument.baseAssetId() : rows.instrument.quoteAssetId();
        return hasPositionLimit || isShort && !shards.staysAtHome(assetId, venue.instruments());
    }

    private boolean mayLackPositions(final int attempt, final OrderRows rows)
    {
        return FundsCodes.FIRST_TRY == attempt ||
            FundsCodes.NEXT_TRY == attempt && CrossingPositions.mayCross(venue, rows);
    }

    // Funds that came for an order without room would use up a full venue's reserve in vain.
    private RejectReason checkRoomBeforeFetching(final Candidate candidate)
    {
        if (!candidate.isNew() || admission.isRoomy() || !venue.behaviour().has(Feature.ARRIVALS_WHEN_FULL))
        {
            return NONE;
        }
        return capacity.checkCapacity(candidate, venue.participants().get(candidate.rows.participantId));
    }
}
