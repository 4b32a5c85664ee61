package io.gavel.broker.route;

import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.Router.Funds;
import io.gavel.broker.Router.Slice;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.ZERO;

/** The levels of one venue's book that an order may take: within its price, and within the funds there. Best first. */
record Liquidity(Instrument instrument, Side side, List<Level> levels)
{
    static Liquidity of(final Order order, final Funds funds, final List<Level> book)
    {
        final Side side = order.terms().side();
        final List<Level> levels = new ArrayList<>();
        BigDecimal total = ZERO;
        for (final Level level : book)
        {
            // The venue holds the whole child at the price of its last level.
            final BigDecimal quantity = level.quantity().min(affordable(funds, side, level.price()).subtract(total));
            if (quantity.signum() <= 0 || !isAllowed(order, level.price(), funds.instrument().takerFee()))
            {
                break;
            }
            levels.add(new Level(level.price(), quantity));
            total = total.add(quantity);
        }
        return new Liquidity(funds.instrument(), side, levels);
    }

    /** Whether a price is within the order's, and whether the customer's hold pays for it with this fee. */
    static boolean isAllowed(final Order order, final BigDecimal price, final BigDecimal fee)
    {
        final int comparison = price.compareTo(order.terms().price());
        return order.terms().side() == Side.SELL ? comparison >= 0 :
            comparison <= 0 && price.multiply(ONE.add(fee)).compareTo(order.hold().perUnit()) <= 0;
    }

    /** The largest order at this price that the venue can hold, in whole lots. */
    static BigDecimal affordable(final Funds funds, final Side side, final BigDecimal price)
    {
        final Instrument instrument = funds.instrument();
        final BigDecimal perUnit = side == Side.BUY ? price.multiply(ONE.add(instrument.highestFee())) : ONE;
        return funds.free().divide(perUnit.multiply(instrument.lot()), 0, RoundingMode.DOWN).multiply(instrument.lot());
    }

    BigDecimal lot()
    {
        return instrument.lot();
    }

    /** The price after the fee. For a sale it is below zero, so lower is better on both sides. */
    BigDecimal unitCost(final Level level)
    {
        return level.price().multiply(instrument.takerFee().add(side == Side.BUY ? ONE : ONE.negate()));
    }

    BigDecimal quantityCheaperThan(final BigDecimal unitCost)
    {
        return levels.stream().takeWhile(level -> unitCost(level).compareTo(unitCost) < 0).map(Level::quantity)
            .reduce(ZERO, BigDecimal::add);
    }

    BigDecimal cost(final BigDecimal quantity)
    {
        return take(quantity).stream().map(level -> unitCost(level).multiply(level.quantity()))
            .reduce(ZERO, BigDecimal::add);
    }

    /** An IOC order that takes this quantity, and reaches no worse level than it needs. */
    Slice slice(final BigDecimal quantity)
    {
        final List<Level> taken = take(quantity);
        return new Slice(instrument.venue(), quantity, taken.get(taken.size() - 1).price(), TimeInForce.IOC);
    }

    private List<Level> take(final BigDecimal quantity)
    {
        final List<Level> taken = new ArrayList<>();
        BigDecimal left = quantity;
        for (int i = 0; left.signum() > 0; i++)
        {
            final Level level = levels.get(i);
            taken.add(new Level(level.price(), level.quantity().min(left)));
            left = left.subtract(level.quantity());
        }
        return taken;
    }
}
