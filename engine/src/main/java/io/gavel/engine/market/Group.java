package io.gavel.engine.market;

import io.gavel.engine.calendar.TradingCalendar;
import io.gavel.schema.TradingPhase;

/**
 * Instruments that follow one calendar.
 *
 * @param groupId      0..255.
 * @param calendar     changes its phases: null where only operators do.
 * @param phase        that its instruments are in, or on the way to, unless they are halted or paused.
 * @param tradingDate  days since 1970-01-01; 0 before the first, and without a calendar.
 * @param nextChangeNs when its calendar changes the phase: log time, {@link #NO_CHANGE} where it does not.
 */
public record Group(int groupId, TradingCalendar calendar, TradingPhase phase, int tradingDate, long nextChangeNs)
{
    /** The phase never changes by itself. */
    public static final long NO_CHANGE = Long.MAX_VALUE;

    /** Whether the day's trading is over, or has not begun. */
    public static boolean isClosed(final TradingPhase phase)
    {
        return TradingPhase.POST_CLOSE == phase || TradingPhase.CLOSED == phase;
    }
}
