package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.OrderNeeds;
import io.gavel.engine.order.OtherClusters;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.ConnectionTimer;
import io.gavel.engine.participant.MovedIds;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.Session;
import io.gavel.engine.shard.state.CutOff;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ResumeDecoder;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;
import io.gavel.venue.ShardMap;

/** Answers what the rest of the engine asks about shards, on a venue with them and on one without. */
public final class ShardRules implements OtherClusters
{
    private final Venue venue;
    private final Shards shards;
    private final SharedLimits limits;
    private final WaitingOrders waitingOrders;
    private final NeededFunds neededFunds;

    public ShardRules(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
        limits = new SharedLimits(venue);
        waitingOrders = new WaitingOrders(venue);
        neededFunds = new NeededFunds(venue, limits, waitingOrders);
    }

    @Override
    public boolean mayFetchFunds(final InboundMessage command, final Connection connection)
    {
        return neededFunds.mayFetch(command, connection);
    }

    @Override
    public RejectReason review(
        final RejectReason checked, final InboundMessage command, final Connection connection, final OrderNeeds needs)
    {
        final RejectReason reason = neededFunds.review(checked, command, connection, needs);
        return limits.lacksNews(reason, needs.candidate.rows) ? RejectReason.SHARD_NOT_READY : reason;
    }

    @Override
    public void explainRejection(final RejectReason reason, final InboundMessage command, final ReportEncoder report)
    {
        neededFunds.explain(reason, command.attempt(), report);
    }

    @Override
    public void onRareOrderListed(final int slot, final boolean isListed)
    {
        shards.stopFunds.onListed(venue.orders(), slot, isListed);
    }

    @Override
    public void onMassCancel(final MassCancel massCancel)
    {
        waitingOrders.remember(massCancel);
    }

    @Override
    public void onAuctionOver(final Instrument instrument, final TradingPhase before, final TradingPhase next)
    {
        waitingOrders.onAuctionOver(instrument, before, next);
    }

    @Override
    public boolean hasUsedId(final Participant owner, final ClOrdId clOrdId, final long reusedOrderId)
    {
        return shards.isSharded() &&
            MovedIds.contains(venue.participants(), owner.participantId(), clOrdId, reusedOrderId, shards.count());
    }

    @Override
    public void onIdReused()
    {
        if (isShardedWith(Feature.LATE_COMMANDS))
        {
            shards.idReusedNs = venue.timeNs();
        }
    }

    @Override
    public long positionElsewhereMinor(final OrderRows rows, final boolean isOfAccount)
    {
        return limits.positionElsewhereMinor(rows, isOfAccount);
    }

    @Override
    public boolean mayTakeOrders()
    {
        return !venue.killSwitches().isShardClosed();
    }

    @Override
    public boolean mayMatch()
    {
        final boolean mayLackControls = shards.isRestored() || shards.isBehind();
        return !mayLackControls || !venue.behaviour().has(Feature.CONTROLLED_MATCHING);
    }

    @Override
    public boolean isBehind()
    {
        return shards.isBehind();
    }

    @Override
    public boolean delaysClose()
    {
        return shards.isRestored() && venue.behaviour().has(Feature.LATE_CLOSE);
    }

    @Override
    public boolean halts(final Instrument instrument, final TradingPhase target)
    {
        final boolean wouldTrade =
            TradingPhase.CONTINUOUS == target || TradingPhase.CLOSING_AUCTION == instrument.trading().phase();
        final boolean awaitsReconciling = shards.isRestored() && venue.behaviour().has(Feature.CONTROLLED_MATCHING);
        return shards.isArriving(instrument.baseAssetId()) || shards.isBehind() && wouldTrade || awaitsReconciling;
    }

    @Override
    public void onHaltEnded(final Instrument instrument, final long auctionUntilNs)
    {
        if (venue.behaviour().has(Feature.WHOLE_MOVES) && shards.isMoving(instrument.baseAssetId()))
        {
            // Both shards of the move note it, as the instrument's terms may or may not have crossed yet.
            instrument.trading().pausedUntilNs = auctionUntilNs;
        }
    }

    @Override
    public boolean delaysResume(final Session session, final ResumeDecoder resume)
    {
        if (shards.isBehind())
        {
            return isJustBack();
        }
        return null == session.connection() && shards.cutOff.holds(venue, resume.venueId() > 0);
    }

    @Override
    public void onResume(
        final Session session, final Connection connection, final ResumeDecoder resume, final boolean isSameVenue)
    {
        if (isShardedWith(Feature.LATE_COMMANDS))
        {
            session.expectBacklog(isSameVenue, venue.timeNs());
        }
        if (venue.behaviour().has(Feature.SHARDS))
        {
            shards.onResume(connection, 0 != (resume.sdkVersion() & ShardMap.ALL_SHARDS_BIT));
        }
    }

    @Override
    public long timerGraceNs()
    {
        return isJustBack() || shards.cutOff.isSuspected(venue) ? CutOff.WAIT_NS : 0;
    }

    // A further shard tells "turned off" from "never set", so that no copy of shard 0's timer turns it on again.
    @Override
    public long turnedOffDurationNs()
    {
        return 0 != shards.ownId && venue.behaviour().has(Feature.WHOLE_FILLS) ? ConnectionTimer.CLEARED : 0;
    }

    @Override
    public long stopTrackingBytes()
    {
        if (!isShardedWith(Feature.COUNTED_STOPS))
        {
            return 0;
        }
        final long links = venue.accounts().balances().usedRows() + 2L * venue.pool().slotCount();
        return links * Table.STOP_LINK_BYTES;
    }

    @Override
    public long sharedStateBytes()
    {
        return (long)shards.movedKeys.count() * Table.REQUEST_KEY_BYTES +
            (long)shards.controls.all.count() * Table.CONTROL_BYTES + shards.backlog.bytes();
    }

    private boolean isJustBack()
    {
        return shards.isBehind() && venue.timeNs() < shards.behindSinceNs() + CutOff.WAIT_NS;
    }

    private boolean isShardedWith(final Feature feature)
    {
        return shards.isSharded() && venue.behaviour().has(feature);
    }
}
