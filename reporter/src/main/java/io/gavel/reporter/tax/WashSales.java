package io.gavel.reporter.tax;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NavigableSet;

/**
 * Moves a position's losses to the shares that were bought within 30 days before or after the sale, with their holding
 * period. Shares replace others once, in the order in which they were bought (IRS Publication 550).
 */
final class WashSales
{
    static final int WINDOW_DAYS = 30;

    private final NavigableSet<Lot> lots;
    // Both are oldest first: purchases that replace nothing yet, and losses that are not wholly replaced.
    private final Deque<Lot> purchases = new ArrayDeque<>();
    private final Deque<Sale> losses = new ArrayDeque<>();
    private long pieces;

    WashSales(final NavigableSet<Lot> lots)
    {
        this.lots = lots;
    }

    void onPurchase(final Lot lot)
    {
        forgetBefore(lot.arrived.minusDays(WINDOW_DAYS));
        purchases.add(lot);
        while (!losses.isEmpty() && lot.quantityMinor > 0)
        {
            replace(losses.peek(), lot);
            if (0 == losses.peek().unreplacedMinor)
            {
                losses.poll();
            }
        }
    }

    /** All that the entry has sold is out of the lots by now, so none of that replaces the rest. */
    void onSale(final Sale sale)
    {
        if (null == sale.gainMinor() || sale.gainMinor().signum() >= 0)
        {
            return;
        }
        forgetBefore(sale.sold.minusDays(WINDOW_DAYS));
        sale.unreplacedMinor = sale.lot.quantityMinor;
        for (final Iterator<Lot> bought = purchases.iterator(); bought.hasNext() && sale.unreplacedMinor > 0; )
        {
            final Lot lot = bought.next();
            // The rest of the purchase that was sold does not replace it.
            if (lot.quantityMinor > 0 && lot.orderId != sale.lot.orderId)
            {
                replace(sale, lot);
            }
        }
        if (sale.unreplacedMinor > 0)
        {
            losses.add(sale);
        }
    }

    void onSplit(final int newShares, final int oldShares)
    {
        losses.forEach(loss -> loss.unreplacedMinor = BigInteger.valueOf(loss.unreplacedMinor)
            .multiply(BigInteger.valueOf(newShares)).divide(BigInteger.valueOf(oldShares))
            .min(BigInteger.valueOf(Long.MAX_VALUE)).longValue());
        losses.removeIf(loss -> 0 == loss.unreplacedMinor);
    }

    private void forgetBefore(final LocalDate first)
    {
        while (!purchases.isEmpty() &&
            (0 == purchases.peek().quantityMinor || purchases.peek().arrived.isBefore(first)))
        {
            purchases.poll();
        }
        while (!losses.isEmpty() && losses.peek().sold.isBefore(first))
        {
            losses.poll();
        }
    }

    private void replace(final Sale loss, final Lot purchase)
    {
        final long quantityMinor = Math.min(loss.unreplacedMinor, purchase.quantityMinor);
        final BigDecimal movedMinor = loss.gainMinor().negate().multiply(BigDecimal.valueOf(quantityMinor))
            .divide(BigDecimal.valueOf(loss.unreplacedMinor), 0, RoundingMode.HALF_EVEN);
        loss.unreplacedMinor -= quantityMinor;
        loss.disallowedMinor = loss.disallowedMinor.add(movedMinor);

        final Lot replacement = purchase.cut(quantityMinor);
        replacement.piece = pieces++;
        replacement.acquired = replacement.acquired.minusDays(ChronoUnit.DAYS.between(loss.lot.acquired, loss.sold));
        replacement.basisMinor = null == replacement.basisMinor ? null : replacement.basisMinor.add(movedMinor);
        lots.add(replacement);
        if (0 == purchase.quantityMinor)
        {
            lots.remove(purchase);
        }
    }
}
