package io.gavel.venue;

import io.gavel.schema.LimitType;

import java.math.RoundingMode;

/**
 * What the venue and its tools have to know of a type of risk limit, apart from its check of an order.
 *
 * @param firstBehaviour from which on a venue accepts the type.
 */
public record LimitKind(Unit unit, int firstBehaviour)
{
    /** What a limit's value counts. */
    public enum Unit
    {
        /** Lots of an instrument. A split, or a change of the lot, converts the value. */
        LOTS,
        /** Minor units of an instrument's quote asset. */
        MONEY,
        /** Anything that does not depend on an instrument's units, such as orders. */
        COUNT
    }

    /** The switch has no default, so that a new type does not compile without its row. */
    public static LimitKind of(final LimitType type)
    {
        return switch (type)
        {
            case MAX_ORDER_LOTS, MAX_DAY_LOTS, MAX_POSITION_LOTS -> new LimitKind(Unit.LOTS, 1);
            case MAX_ORDER_NOTIONAL, MAX_DAY_NOTIONAL -> new LimitKind(Unit.MONEY, 1);
            case MAX_OPEN_ORDERS, ORDER_RATE, RESTRICTED -> new LimitKind(Unit.COUNT, 1);
            case CL_ORD_ID_WINDOW -> new LimitKind(Unit.COUNT, Feature.CL_ORD_ID_WINDOWS.behaviour());
            case NULL_VAL -> new LimitKind(Unit.COUNT, Integer.MAX_VALUE);
        };
    }

    public boolean isInLots()
    {
        return Unit.LOTS == unit;
    }

    public boolean isInMoney()
    {
        return Unit.MONEY == unit;
    }

    /** How converted lots are rounded, so that the limit does not get looser. Each limit in lots is a maximum. */
    public RoundingMode rounding()
    {
        return RoundingMode.DOWN;
    }
}
