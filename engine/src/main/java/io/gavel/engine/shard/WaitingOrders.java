package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.instrument.TradingState;
import io.gavel.engine.order.Candidate;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.risk.OrderRows;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Feature;
import io.gavel.venue.FundsCodes;

import java.util.List;

/**
 * An order that lacks funds waits at its sender, who fetches them from other shards and then sends it again. Meanwhile
 * a mass cancel, or the end of an auction or of the day, may end orders like it. The shard remembers those causes, and
 * rejects the order when it comes again.
 */
final class WaitingOrders
{
    private static final int RECENT_MAX = 1_024;

    private final Venue venue;
    private final Shards shards;
    private final List<MassCancel> recent;

    WaitingOrders(final Venue venue)
    {
        this.venue = venue;
        shards = venue.shards();
        recent = shards.recentMassCancels;
    }

    void remember(final MassCancel massCancel)
    {
        if (shards.isSharded() && venue.behaviour().has(Feature.NEEDED_FUNDS))
        {
            if (!recent.removeIf(massCancel::isLike) && RECENT_MAX == recent.size())
            {
                recent.remove(0);
            }
            recent.add(massCancel.from(venue.eventSeq(), 0));
        }
    }

    void onAuctionOver(final Instrument instrument, final TradingPhase before, final TradingPhase next)
    {
        if (TradingPhase.CLOSING_AUCTION == next || !shards.isSharded())
        {
            return;
        }
        // A halt may have interrupted any auction, also the closing one.
        final boolean endsClose = TradingPhase.CLOSING_AUCTION == before || TradingPhase.HALTED == before;
        if (!venue.behaviour().has(Feature.KEPT_AUCTION_ENDS))
        {
            rememberAuctionByOldRule(instrument, endsClose);
            return;
        }
        instrument.trading().auctionEndSeq = venue.eventSeq();
        if (endsClose)
        {
            instrument.trading().closeEndSeq = venue.eventSeq();
        }
    }

    private void rememberAuctionByOldRule(final Instrument instrument, final boolean endsClose)
    {
        if (!venue.behaviour().has(Feature.OVERTAKEN_ORDERS))
        {
            return;
        }
        final int id = instrument.instrumentId();
        remember(new MassCancel().instrument(id).because(ExecType.CANCELED, CancelReason.MARKET_REMAINDER));
        if (endsClose)
        {
            remember(new MassCancel().instrument(id).because(ExecType.CANCELED, CancelReason.AUCTION_ENDED));
        }
    }

    /** Whether a new order was ended while it waited, or so many others were that this is no longer known. */
    boolean wasEnded(final InboundMessage command, final Connection connection, final Candidate order)
    {
        final long sinceSeq = command.waitsSinceSeq();
        if (sinceSeq <= 0)
        {
            return false;
        }
        return wasMassCancelled(command, connection, order) || wasEndedWithAuction(sinceSeq, order) ||
            wasEndedWithDay(command, order);
    }

    private boolean wasMassCancelled(final InboundMessage command, final Connection connection, final Candidate order)
    {
        final OrderRows rows = order.rows;
        for (int i = recent.size() - 1; i >= 0 && recent.get(i).untilSeq > command.waitsSinceSeq(); i--)
        {
            final boolean mayHaveForgottenOthers = 0 == i && RECENT_MAX == recent.size();
            if (mayHaveForgottenOthers)
            {
                return true;
            }
            final MassCancel each = recent.get(i);
            // A first try may have waited behind its sender's own mass cancel, which then came before it.
            final boolean isOwnEarlierOne =
                FundsCodes.FIRST_TRY == command.attempt() && CancelReason.MASS_CANCEL == each.reason;
            if (!isOwnEarlierOne && ends(each.reason, order) && each.matches(venue, rows.participantId,
                connection.handle(), rows.accountId, rows.instrument.instrumentId(), order.side()))
            {
                return true;
            }
        }
        return false;
    }

    private static boolean wasEndedWithAuction(final long sinceSeq, final Candidate order)
    {
        final TradingState state = order.rows.instrument.trading();
        return state.auctionEndSeq > sinceSeq && ends(CancelReason.MARKET_REMAINDER, order) ||
            state.closeEndSeq > sinceSeq && ends(CancelReason.AUCTION_ENDED, order);
    }

    private boolean wasEndedWithDay(final InboundMessage command, final Candidate order)
    {
        // A first try names the last event before it, and a later try its own first rejection.
        final long sinceSeq = command.waitsSinceSeq();
        final long entrySeq = FundsCodes.FIRST_TRY == command.attempt() ? sinceSeq + 1 : sinceSeq;
        return entrySeq <= order.rows.instrument.trading().dayEndSeq && order.endsWithDay() &&
            venue.behaviour().has(Feature.OVERTAKEN_ORDERS);
    }

    // Whether a cause ends an order of this kind. The end of an auction leaves those that may rest.
    private static boolean ends(final CancelReason cause, final Candidate candidate)
    {
        return switch (cause)
        {
            case AUCTION_ENDED -> candidate.isForClose();
            case MARKET_REMAINDER ->
                !candidate.isForClose() && !candidate.isStop() && (candidate.isMarket() || candidate.isForAuction());
            default -> true;
        };
    }
}
