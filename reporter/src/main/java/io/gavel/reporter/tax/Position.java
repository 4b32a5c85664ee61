package io.gavel.reporter.tax;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** What one account has of one asset, as lots. */
final class Position
{
    final NavigableSet<Lot> lots = new TreeSet<>(Lot.FIRST_IN);
    /** Null where wash sales don't apply. */
    final WashSales washSales;
    // What left beyond the lots, as their purchase was busted later. What comes next makes up for it.
    private long shortMinor;

    Position(final boolean hasWashSales)
    {
        washSales = hasWashSales ? new WashSales(lots) : null;
    }

    /** False where nothing of it stays. */
    boolean add(final Lot lot)
    {
        final long coveredMinor = Math.min(shortMinor, lot.quantityMinor);
        shortMinor -= coveredMinor;
        if (coveredMinor > 0)
        {
            lot.cut(coveredMinor);
        }
        return lot.quantityMinor > 0 && lots.add(lot);
    }

    /** Takes the oldest lots out. Those that it gives have less where there was less. */
    List<Lot> take(final long quantityMinor)
    {
        final List<Lot> taken = new ArrayList<>();
        long restMinor = quantityMinor;
        while (restMinor > 0 && !lots.isEmpty())
        {
            final long partMinor = Math.min(restMinor, lots.first().quantityMinor);
            taken.add(lots.first().cut(partMinor));
            restMinor -= partMinor;
            if (0 == lots.first().quantityMinor)
            {
                lots.pollFirst();
            }
        }
        shortMinor += restMinor;
        return taken;
    }

    /**
     * Makes the lots so many new shares for so many old ones. Each keeps its basis and dates. The fraction that is
     * left over comes off the oldest lots.
     *
     * @param fractions gets each part of it as a lot without quantity, and its size in new minor units.
     */
    void split(final int newShares, final int oldShares, final BiConsumer<Lot, BigDecimal> fractions)
    {
        // Sizes are in 1/oldShares of a new minor unit, so all are whole.
        final BigDecimal unit = BigDecimal.valueOf(oldShares);
        final Function<Lot, BigDecimal> size =
            lot -> BigDecimal.valueOf(lot.quantityMinor).multiply(BigDecimal.valueOf(newShares));
        BigDecimal fraction = lots.stream().map(size).reduce(BigDecimal.ZERO, BigDecimal::add).remainder(unit);
        BigDecimal carried = BigDecimal.ZERO;
        BigDecimal carriedBasis = BigDecimal.ZERO;
        for (final Lot lot : lots)
        {
            final BigDecimal whole = size.apply(lot);
            final BigDecimal paid = fraction.min(whole);
            if (paid.signum() > 0)
            {
                final Lot part = new Lot(lot.arrived, lot.orderId, 0, lot.cutBasis(paid, whole));
                part.acquired = lot.acquired;
                fractions.accept(part, paid.divide(unit, MathContext.DECIMAL64));
                fraction = fraction.subtract(paid);
            }
            final BigDecimal[] kept = carried.add(whole).subtract(paid).divideAndRemainder(unit);
            lot.quantityMinor = kept[0].longValueExact();
            carried = kept[1];
            if (paid.compareTo(whole) < 0)
            {
                // A lot that is now less than a unit goes into the next one.
                lot.basisMinor =
                    null == lot.basisMinor || null == carriedBasis ? null : lot.basisMinor.add(carriedBasis);
                carriedBasis = 0 == lot.quantityMinor ? lot.basisMinor : BigDecimal.ZERO;
            }
        }
        lots.removeIf(lot -> 0 == lot.quantityMinor);
    }
}
