package io.gavel.benchmarks.engine;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.schema.OrdType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

/**
 * An engine with one instrument, in which many sell stops wait at different distances. Each trade is a tick above the
 * last one, so it moves every trailing stop, and triggers none.
 */
final class StopsVenue
{
    private static final long FIRST_TICKS = 1L << 24;
    private static final long TAKE_PROFIT_TICKS = 1L << 30;

    private final boolean isTrailing;
    private final int stops;
    private final Exchange exchange = VenueCommands.withSessions(new EngineOutput()
    {
    }, 1);
    private final VenueCommands commands = new VenueCommands((session, timeNs, buffer, offset, length) ->
        exchange.onMessage(session, buffer, offset, length, timeNs));
    private long lastTicks = FIRST_TICKS;
    private long ids;

    StopsVenue(final boolean isTrailing, final int stops)
    {
        this.isTrailing = isTrailing;
        this.stops = stops;
        commands.resume(VenueCommands.OPERATOR_SESSION);
        commands.addShare("ACME", 1);
        commands.addTrader("trader");
        commands.addAccount(1);
        commands.depositMoney(1, 1L << 60);
        commands.depositShares(1, 1, 1L << 40);
        commands.resume(VenueCommands.session(0));
        trade(FIRST_TICKS);
        for (int distance = 1; distance <= stops; distance++)
        {
            if (isTrailing)
            {
                commands.beginOrder(0, 1, 1, Side.SELL, 0, 1).ordType(OrdType.STOP).trailTicks(distance);
            }
            else
            {
                order(Side.SELL, FIRST_TICKS);
                commands.beginOrder(0, 1, 1, Side.BUY, FIRST_TICKS, 1);
                commands.bracket(TAKE_PROFIT_TICKS + distance, FIRST_TICKS - distance);
            }
            commands.endOrder(0, Long.toString(++ids));
        }
    }

    String kind()
    {
        return isTrailing ? "trailing stops" : "brackets";
    }

    /** The mean time of a trade: its two orders are encoded and executed within it. */
    double nanosPerTrade(final int trades)
    {
        final long startNs = System.nanoTime();
        for (int i = 0; i < trades; i++)
        {
            trade(++lastTicks);
        }
        return (double)(System.nanoTime() - startNs) / trades;
    }

    /** Whether all trades were made, all stops still wait, and a fall then triggers exactly the nearer half of them. */
    boolean endsRight()
    {
        final long trades = 1 + (isTrailing ? 0 : stops) + lastTicks - FIRST_TICKS;
        final boolean wasRight = trades == exchange.venue().matchId() && stops == exchange.venue().orders().openCount();
        trade((isTrailing ? lastTicks : FIRST_TICKS) - stops / 2);
        return wasRight && stops - stops / 2 == exchange.venue().orders().openCount();
    }

    private void trade(final long priceTicks)
    {
        order(Side.BUY, priceTicks);
        order(Side.SELL, priceTicks);
    }

    private void order(final Side side, final long priceTicks)
    {
        commands.order(0, 1, Long.toString(++ids), 1, side, priceTicks, 1, TimeInForce.GTC);
    }
}
