package io.gavel.engine.order;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.event.ReportEncoder;
import io.gavel.engine.risk.CrossingPositions;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.risk.OrderRows;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.FundsCodes;

/** Decides what an order or a replace needs from the other shards. {@link OrderEntry}'s checks fill it in. */
final class NeededFunds
{
    // What the command takes of the base asset and of the quote asset at once, and of the latter when it triggers.
    long baseMinor;
    long cashMinor;
    long laterMinor;
    // Whether a part of the cash is of use to it, and whether a limit counts a position that other shards may share.
    boolean takesPart;
    boolean needsPositions;

    private final Venue venue;
    private boolean lacksBase;
    private long wantedMinor;
    private long leastMinor;

    NeededFunds(final Venue venue)
    {
        this.venue = venue;
    }

    /** Gives the checks' own reason, NEEDS_FUNDS or SHARD_NOT_READY. The slot is that of a replaced order, or NIL. */
    RejectReason decide(final RejectReason reason, final int attempt, final OrderRows rows, final int slot)
    {
        final Ledger ledger = venue.accounts().balances();
        final boolean isRefused = RejectReason.INSUFFICIENT_BALANCE == reason;
        lacksBase = isRefused && baseMinor > ledger.available(rows.base);
        final int row = lacksBase ? rows.base : rows.quote;
        final long lackingMinor = (lacksBase ? baseMinor : cashMinor) - ledger.available(row);
        final long stopsMinor = venue.shards().stopFunds.neededMinor(venue, row, slot) + (lacksBase ? 0 : laterMinor);
        final long shortMinor = lackingMinor > 0 ? Exposures.sum(lackingMinor, stopsMinor) : lackingMinor + stopsMinor;
        final boolean isShort = isRefused || RejectReason.NONE == reason && laterMinor > 0 && shortMinor > 0;
        // A stop may pay more than its price. So an order asks once, unless it leaves twice its own stop's cost.
        final boolean isTight =
            RejectReason.NONE == reason && (cashMinor > 0 || laterMinor > 0) && shortMinor > -laterMinor;
        final int assetId = lacksBase ? rows.instrument.baseAssetId() : rows.instrument.quoteAssetId();
        wantedMinor = Math.max(1, shortMinor);
        leastMinor = takesPart && isShort && !lacksBase ? 1 : !isRefused ? 0 : Math.max(1, lackingMinor);
        if (attempt >= FundsCodes.TRY_WITHOUT_SHARD)
        {
            return needsPositions || isShort && !venue.shards().staysAtHome(assetId, venue.instruments()) ?
                RejectReason.SHARD_NOT_READY : reason;
        }
        needsPositions = needsPositions && (FundsCodes.FIRST_TRY == attempt ||
            FundsCodes.NEXT_TRY == attempt && CrossingPositions.mayCross(venue, rows));

        return needsPositions || isShort && FundsCodes.LAST_TRY != attempt ||
            isTight && FundsCodes.FIRST_TRY == attempt ? RejectReason.NEEDS_FUNDS : reason;
    }

    /** Adds to a rejection what was decided. The order entry schema says in which fields. */
    void explain(final RejectReason told, final int attempt, final ReportEncoder report)
    {
        if (RejectReason.NEEDS_FUNDS == told && attempt >= FundsCodes.FIRST_TRY)
        {
            report.side(lacksBase ? Side.SELL : Side.BUY).lastPxTicks(wantedMinor)
                .stopPriceTicks(needsPositions ? FundsCodes.POSITION : leastMinor);
        }
    }
}
