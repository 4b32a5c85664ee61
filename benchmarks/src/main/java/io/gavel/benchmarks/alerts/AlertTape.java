package io.gavel.benchmarks.alerts;

import io.gavel.benchmarks.MadeEvents;
import io.gavel.gateway.alerts.Condition;
import io.gavel.gateway.alerts.Condition.Kind;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Which alerts there are and what is traded, by numbers alone: the server's process makes both, and the clients'
 * process knows by the definition of each condition which alerts have to be triggered.
 */
record AlertTape(int alerts, int symbols, int users)
{
    private static final long START_TICKS = 100_000;
    private static final int LEVELS = 1_000;
    private static final int KINDS = 3;

    static String user(final int number)
    {
        return "u" + number;
    }

    /** Far away, and another for each alert. */
    static long expiresNs(final long alertId)
    {
        return TimeUnit.DAYS.toNanos(100_000) + alertId;
    }

    /** The ids of the alerts that the first trades meet. */
    BitSet met(final long trades)
    {
        final BitSet met = new BitSet();
        IntStream.rangeClosed(1, alerts).filter(id -> isTriggered(id, trades)).forEach(met::set);
        return met;
    }

    int owner(final long alertId)
    {
        return (int)(alertId % users);
    }

    private int symbolOf(final long alertId)
    {
        return (int)(mixed(alertId) % symbols);
    }

    /** The condition of an alert, of whose ids the first is 1. The price where trading starts meets none of them. */
    Condition condition(final long alertId)
    {
        final int symbol = symbolOf(alertId);
        final Kind kind = Kind.values()[(int)(mixed(~alertId) % KINDS)];
        final long distance = 1 + mixed(-alertId) % LEVELS;
        final boolean isAbove = Kind.AT_OR_ABOVE == kind || Kind.CROSSES == kind && 0 == distance % 2;
        final long ticks = START_TICKS + (isAbove ? distance : -distance);
        return new Condition(symbol + 1, MadeEvents.symbol(symbol), kind, 0,
            ticks / 100 + "." + ticks % 100 / 10 + ticks % 10, ticks);
    }

    private static long mixed(final long value)
    {
        long mixed = (value ^ value >>> 30) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94D049BB133111EBL;
        return (mixed ^ mixed >>> 31) >>> 1;
    }

    /** The symbol of a trade, of which the first has the number 0: one after the other. */
    int symbolOfTrade(final long trade)
    {
        return (int)(trade % symbols);
    }

    /** Each symbol's price swings about its start, by a tick more each time. */
    long priceTicks(final long trade)
    {
        final long swing = trade / symbols;
        return START_TICKS + (0 == swing % 2 ? 1 : -1) * (1 + swing / 2);
    }

    /** Whether one of the first trades meets an alert's condition. */
    boolean isTriggered(final long alertId, final long trades)
    {
        final Condition condition = condition(alertId);
        long last = 0;
        for (long trade = condition.instrumentId() - 1; trade < trades; trade += symbols)
        {
            final long ticks = priceTicks(trade);
            final boolean isMet = switch (condition.kind())
            {
                case AT_OR_ABOVE -> ticks >= condition.level();
                case AT_OR_BELOW -> ticks <= condition.level();
                default -> last > 0 && (last < condition.level() && ticks >= condition.level() ||
                    last > condition.level() && ticks <= condition.level());
            };
            if (isMet)
            {
                return true;
            }
            last = ticks;
        }
        return false;
    }
}
