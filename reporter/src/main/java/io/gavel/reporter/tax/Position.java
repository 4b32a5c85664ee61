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

    /** The lot that was just added was bought. Fills of one order at one cost are one lot, and are rounded as one. */
    void onPurchase(final Lot lot)
    {
        final Lot before = lots.lower(lot);
        if (null != washSales)
        {
            washSales.onPurchase(lot);
        }
        else if (null != before && before.isLike(lot))
        {
            before.quantityMinor += lot.quantityMinor;
            before.basisMinor = before.basisMinor.add(lot.basisMinor);
            lots.remove(lot);
        }
    }

    /** So much of what was just taken beyond the lots was there all the same, in no lot. */
    void cover(final long quantityMinor)
    {
        shortMinor -= quantityMinor;
    }

    /** Takes up to so much out of the lots that a payment has brought. Gives how much that was. */
    long takeOfPayment(final long paymentId, final long quantityMinor)
    {
        long restMinor = quantityMinor;
        for (final Lot lot : lots.stream().filter(each -> each.paymentId == paymentId).toList())
        {
            restMinor -= lot.cut(Math.min(restMinor, lot.quantityMinor)).quantityMinor;
            if (0 == lot.quantityMinor)
            {
                lots.remove(lot);
            }
        }
        return quantityMinor - restMinor;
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
     * Makes the lots so many new shares for so many old ones. The fraction that is left over comes off the oldest
     * lots. A unit that is made of parts of several lots is a lot of its own, with their basis and the newest's dates.
     *
     * @param fractions gets each part of the fraction as a lot without quantity, and its size in new minor units.
     */
    void split(final int newShares, final int oldShares, final BiConsumer<Lot, BigDecimal> fractions)
    {
        // Sizes are in 1/oldShares of a new minor unit, so all are whole.
        final BigDecimal unit = BigDecimal.valueOf(oldShares);
        final Function<Lot, BigDecimal> sizeOf =
            lot -> BigDecimal.valueOf(lot.quantityMinor).multiply(BigDecimal.valueOf(newShares));
        BigDecimal unpaid = lots.stream().map(sizeOf).reduce(BigDecimal.ZERO, BigDecimal::add).remainder(unit);
        // What the unit that earlier lots have begun still lacks, and its basis so far.
        BigDecimal lacking = BigDecimal.ZERO;
        BigDecimal begunBasis = BigDecimal.ZERO;
        final List<Lot> next = new ArrayList<>();
        for (final Lot lot : lots)
        {
            BigDecimal size = sizeOf.apply(lot);
            final BigDecimal paid = unpaid.min(size);
            if (paid.signum() > 0)
            {
                fractions.accept(lot.part(0, lot.cutBasis(paid, size)), paid.divide(unit, MathContext.DECIMAL64));
                unpaid = unpaid.subtract(paid);
                size = size.subtract(paid);
            }
            final BigDecimal given = lacking.min(size);
            if (given.signum() > 0)
            {
                final BigDecimal basis = lot.cutBasis(given, size);
                begunBasis = null == basis || null == begunBasis ? null : begunBasis.add(basis);
                lacking = lacking.subtract(given);
                size = size.subtract(given);
                next.add(lot.part(0 == lacking.signum() ? 1 : 0, begunBasis));
                next.get(next.size() - 1).mayReplace = lot.mayReplace;
            }
            final BigDecimal[] unitsAndRest = size.divideAndRemainder(unit);
            if (unitsAndRest[1].signum() > 0)
            {
                begunBasis = lot.cutBasis(unitsAndRest[1], size);
                lacking = unit.subtract(unitsAndRest[1]);
            }
            lot.quantityMinor = unitsAndRest[0].longValueExact();
            next.add(lot);
        }
        replaceLots(next);
        if (null != washSales)
        {
            washSales.onLotsReplaced();
        }
    }

    /** Keeps their order, and leaves room for the pieces of later wash sales. */
    private void replaceLots(final List<Lot> next)
    {
        lots.clear();
        for (final Lot lot : next)
        {
            if (lot.quantityMinor > 0)
            {
                lot.piece = Lot.REST == lot.piece ? Lot.REST : Long.MIN_VALUE + lots.size();
                lots.add(lot);
            }
        }
    }
}
