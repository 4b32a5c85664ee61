package io.gavel.itch;

import io.gavel.schema.TradingPhase;

/**
 * Whether a stock trades. Three things can stop it, and each ends by itself: a trading action, an operational halt, and
 * the state of the whole system. For one thread.
 */
public final class StockState
{
    private static final String NASDAQ = "Q";

    private TradingPhase action;
    private TradingPhase system = TradingPhase.CONTINUOUS;
    private boolean isOperationallyHalted;

    /** Begins in the phase that holds until the first trading action. */
    public StockState(final TradingPhase phase)
    {
        action = phase;
    }

    public TradingPhase phase()
    {
        if (TradingPhase.CLOSED == system || TradingPhase.HALTED == system)
        {
            return system;
        }
        return isOperationallyHalted ? TradingPhase.HALTED : TradingPhase.CONTINUOUS == action ? system : action;
    }

    /**
     * Applies a message about this stock or the whole market.
     *
     * @return whether the phase has changed.
     */
    public boolean apply(final ItchStatus status)
    {
        final TradingPhase before = phase();
        switch (status.type())
        {
            case STOCK_TRADING_ACTION -> action = afterAction(status.code(), status.detail());
            // No message ends a circuit breaker's halt for the whole market. Each stock gets a trading action.
            case MWCB_STATUS -> action = TradingPhase.HALTED;
            case OPERATIONAL_HALT -> isOperationallyHalted =
                NASDAQ.equals(status.detail()) ? 'T' != status.code() : isOperationallyHalted;
            default -> system = afterEvent(status.code());
        }
        return phase() != before;
    }

    private static TradingPhase afterAction(final char state, final String reason)
    {
        final TradingPhase quoting = "OPEN".equals(reason) ? TradingPhase.OPENING_AUCTION :
            "CLOS".equals(reason) ? TradingPhase.CLOSING_AUCTION : TradingPhase.PRE_OPEN;
        final TradingPhase halted = "CLSD".equals(reason) ? TradingPhase.CLOSED :
            "POST".equals(reason) ? TradingPhase.POST_CLOSE : TradingPhase.HALTED;
        return switch (state)
        {
            case 'T' -> TradingPhase.CONTINUOUS;
            case 'Q' -> quoting;
            case 'P' -> TradingPhase.VOLATILITY_AUCTION;
            default -> halted;
        };
    }

    // Nasdaq also trades before and after its market hours, Q to M. A, R and B are the steps of an emergency halt.
    private TradingPhase afterEvent(final char code)
    {
        return switch (code)
        {
            case 'E', 'C' -> TradingPhase.CLOSED;
            case 'A' -> TradingPhase.HALTED;
            case 'R' -> TradingPhase.PRE_OPEN;
            case 'O', 'S', 'B' -> TradingPhase.CONTINUOUS;
            default -> system;
        };
    }
}
