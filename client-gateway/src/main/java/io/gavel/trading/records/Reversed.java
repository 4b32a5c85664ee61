package io.gavel.trading.records;

/**
 * What busts and corrections have taken back of an order's trades.
 *
 * @param value         ticks times lots; below 0 where prices were raised.
 * @param lotsWhileOpen those of the lots that were taken back before the order ended.
 */
public record Reversed(long lots, long value, long lotsWhileOpen)
{
    public static final Reversed NOTHING = new Reversed(0, 0, 0);
}
