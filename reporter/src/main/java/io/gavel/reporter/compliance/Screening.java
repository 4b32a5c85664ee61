package io.gavel.reporter.compliance;

import io.gavel.events.TypedEvents;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.DayStatisticsDecoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.schema.TradingPhaseChangedDecoder;

/**
 * Finds out whether one participant's day can be judged by its own reports. {@link Layering} needs the rest of the
 * market for a trade soon after an own order on the other side, and {@link Close} for a trade near a close.
 */
final class Screening
{
    private final Selection selection;
    private final Thresholds thresholds;
    // Until when the participant's newest buy, and its newest sell, may be bait.
    private final long[] baitUntilNs = new long[2];
    // Until when a close would count its newest trade as a taker.
    private long takerUntilNs;
    private long timeNs;
    private boolean needsMarket;

    Screening(final Selection selection, final Thresholds thresholds)
    {
        this.selection = selection;
        this.thresholds = thresholds;
    }

    /** Reads the participant's events of a day, and the minutes after its trades. For one call. */
    boolean needsMarket(final int dayId)
    {
        final TypedEvents events = new TypedEvents()
            .on(new ExecutionReportDecoder(), this::onReport)
            .on(new DayStatisticsDecoder(), event -> needsMarket |= hasJustTaken() && 1 == event.isFinal())
            .on(new TradingPhaseChangedDecoder(),
                event -> needsMarket |= hasJustTaken() && TradingPhase.CLOSING_AUCTION == event.phase());
        selection.events(dayId, events, () -> !needsMarket && hasJustTaken());
        return needsMarket || hasJustTaken() && selection.day(dayId).isOver();
    }

    private boolean hasJustTaken()
    {
        return timeNs < takerUntilNs;
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        timeNs = report.timeNs();
        if (!selection.includes(report.participantId(), report.accountId(), timeNs))
        {
            return;
        }
        final int side = Side.BUY.value() == report.sideRaw() ? 0 : 1;
        if (ExecType.TRADE.value() != report.execTypeRaw())
        {
            baitUntilNs[side] = timeNs + thresholds.layeringNs();
            return;
        }
        needsMarket |= timeNs <= baitUntilNs[1 - side] || Liquidity.AUCTION == report.liquidity();
        if (Liquidity.MAKER != report.liquidity())
        {
            takerUntilNs = timeNs + thresholds.closeNs() + thresholds.closeNs() / Close.SLICES;
        }
    }
}
