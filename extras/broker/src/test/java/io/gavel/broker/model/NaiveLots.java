package io.gavel.broker.model;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The lots that each account has sold, first in, first out, by the rules of the manual. It rounds no money. */
final class NaiveLots
{
    private static final MathContext EXACT = MathContext.DECIMAL128;

    /** By account, symbol, trade, both dates, term, and what is not known. */
    final Map<String, Sold> sales = new HashMap<>();

    private final NaiveBooks books;
    private final int currencyId;
    private final Map<Holding, List<Lot>> lots = new HashMap<>();
    // What has left beyond the lots, as its purchase was busted later.
    private final Map<Holding, BigDecimal> owed = new HashMap<>();
    private int roundings = 1;

    /** The sums of so many lots. Money is null where it is not known. */
    record Sold(BigDecimal quantity, BigDecimal proceeds, BigDecimal basis, int lots)
    {
        Sold plus(final Sold other)
        {
            return new Sold(quantity.add(other.quantity), sum(proceeds, other.proceeds), sum(basis, other.basis),
                lots + other.lots);
        }

        String unknowns()
        {
            return (null == proceeds ? "no proceeds " : "") + (null == basis ? "no basis" : "");
        }
    }

    private record Holding(long accountId, int assetId)
    {
    }

    private record Lot(LocalDate arrived, boolean isBought, BigDecimal quantity, BigDecimal basis)
    {
        Lot part(final BigDecimal part)
        {
            return new Lot(arrived, isBought, part, share(basis, part, quantity));
        }

        Lot of(final BigDecimal newQuantity)
        {
            return new Lot(arrived, isBought, newQuantity, basis);
        }
    }

    NaiveLots(final NaiveBooks books, final int currencyId)
    {
        this.books = books;
        this.currencyId = currencyId;
        for (final NaiveBooks.Fact fact : books.facts)
        {
            if (fact instanceof NaiveBooks.Trade trade)
            {
                onTrade(trade);
            }
            else if (fact instanceof NaiveBooks.Move move)
            {
                onMove(move);
            }
            else
            {
                onSplit((NaiveBooks.Split)fact);
            }
        }
    }

    /** How far a report may be off: it rounds each lot when that is sold, split or transferred. */
    BigDecimal slack(final Sold sold)
    {
        return BigDecimal.valueOf((long)sold.lots * roundings, books.decimals.get(currencyId));
    }

    private static BigDecimal share(final BigDecimal money, final BigDecimal part, final BigDecimal whole)
    {
        return null == money ? null : money.multiply(part).divide(whole, EXACT);
    }

    private static BigDecimal sum(final BigDecimal money, final BigDecimal more)
    {
        return null == money || null == more ? null : money.add(more);
    }

    private BigDecimal money(final int assetId, final BigDecimal amount)
    {
        return assetId == currencyId ? amount : null;
    }

    private boolean hasLots(final Holding holding)
    {
        return 0 != holding.accountId && holding.assetId != currencyId && books.baseIds.contains(holding.assetId);
    }

    private void onTrade(final NaiveBooks.Trade trade)
    {
        final int baseId = trade.instrument.baseId();
        final int quoteId = trade.instrument.quoteId();
        final BigDecimal cost = trade.value.add(trade.buyerFee);
        final BigDecimal proceeds = trade.value.subtract(trade.sellerFee);
        final Holding seller = new Holding(trade.sellerId, baseId);
        final Holding payer = new Holding(trade.buyerId, quoteId);
        sell(seller, take(seller, trade.quantity, trade.date), money(quoteId, proceeds), trade.id, trade.date);
        sell(payer, take(payer, cost, trade.date), money(baseId, trade.quantity), trade.id, trade.date);
        add(new Holding(trade.buyerId, baseId), new Lot(trade.date, true, trade.quantity, money(quoteId, cost)));
        add(new Holding(trade.sellerId, quoteId), new Lot(trade.date, true, proceeds, money(baseId, trade.quantity)));
        add(new Holding(trade.feeAccountId, quoteId),
            new Lot(trade.date, false, trade.buyerFee.add(trade.sellerFee), null));
    }

    private void onMove(final NaiveBooks.Move move)
    {
        final List<Lot> taken = take(new Holding(move.fromId(), move.assetId()), move.amount(), move.date());
        final boolean isOwn = Objects.equals(books.owners.get(move.fromId()), books.owners.get(move.toId()));
        roundings += isOwn ? 1 : 0;
        (isOwn ? taken : List.of(new Lot(move.date(), false, move.amount(), null)))
            .forEach(lot -> add(new Holding(move.toId(), move.assetId()), lot));
    }

    private void onSplit(final NaiveBooks.Split split)
    {
        final NaiveBooks.Action action = split.action();
        final Holding holding = new Holding(split.accountId(), action.assetId());
        if (!hasLots(holding))
        {
            return;
        }
        roundings++;
        // Until the end, quantities are the new ones times the old shares, so none is a fraction.
        final BigDecimal unit = action.oldShares().movePointLeft(books.decimals.get(action.assetId()));
        final List<Lot> old = lots(holding);
        old.replaceAll(lot -> lot.of(lot.quantity.multiply(action.newShares())));
        final List<Lot> fraction = take(holding, quantity(old).remainder(unit), split.date());
        fraction.replaceAll(lot -> lot.of(lot.quantity.divide(action.oldShares(), EXACT)));
        sell(holding, fraction, 0 == split.cash().signum() ? BigDecimal.ZERO : money(action.cashId(), split.cash()),
            0, split.date());

        final List<Lot> next = new ArrayList<>();
        while (!old.isEmpty())
        {
            final BigDecimal whole = old.get(0).quantity.subtract(old.get(0).quantity.remainder(unit)).max(unit);
            next.add(take(holding, whole, split.date()).stream()
                .reduce((older, newer) -> new Lot(newer.arrived, newer.isBought, whole, sum(older.basis, newer.basis)))
                .orElseThrow().of(whole.divide(action.oldShares())));
        }
        lots.put(holding, next);
    }

    private List<Lot> lots(final Holding holding)
    {
        return lots.computeIfAbsent(holding, none -> new ArrayList<>());
    }

    private static BigDecimal quantity(final List<Lot> some)
    {
        return some.stream().map(Lot::quantity).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private void add(final Holding holding, final Lot lot)
    {
        final BigDecimal repaid = owed.getOrDefault(holding, BigDecimal.ZERO).min(lot.quantity);
        owed.merge(holding, repaid.negate(), BigDecimal::add);
        if (hasLots(holding) && lot.quantity.compareTo(repaid) > 0)
        {
            lots(holding).add(lot.part(lot.quantity.subtract(repaid)));
            lots(holding).sort(Comparator.comparing(Lot::arrived));
        }
    }

    private List<Lot> take(final Holding holding, final BigDecimal quantity, final LocalDate date)
    {
        final List<Lot> taken = new ArrayList<>();
        final List<Lot> held = lots(holding);
        for (BigDecimal rest = quantity; hasLots(holding) && rest.signum() > 0; )
        {
            if (held.isEmpty())
            {
                owed.merge(holding, rest, BigDecimal::add);
                held.add(new Lot(date, false, rest, null));
            }
            final Lot oldest = held.remove(0);
            taken.add(oldest.part(rest.min(oldest.quantity)));
            if (oldest.quantity.compareTo(rest) > 0)
            {
                held.add(0, oldest.part(oldest.quantity.subtract(rest)));
            }
            rest = rest.subtract(oldest.quantity);
        }
        return taken;
    }

    /** The fraction of a split has trade 0. */
    private void sell(final Holding holding, final List<Lot> taken, final BigDecimal proceeds, final long tradeId,
        final LocalDate date)
    {
        final BigDecimal quantity = quantity(taken);
        for (final Lot lot : taken)
        {
            final Sold sold = new Sold(lot.quantity, share(proceeds, lot.quantity, quantity), lot.basis, 1);
            sales.merge(holding.accountId + " " + books.symbols.get(holding.assetId) + " " +
                (0 == tradeId ? "" : tradeId) + " " + (lot.isBought ? lot.arrived : "unknown") + " " + date + " " +
                (lot.isBought ? term(lot.arrived, date) : "unknown") + " " + sold.unknowns(), sold, Sold::plus);
        }
    }

    private static String term(final LocalDate bought, final LocalDate sold)
    {
        final boolean isMonthsLast = bought.getDayOfMonth() == bought.lengthOfMonth();
        return sold.isAfter(isMonthsLast ? YearMonth.from(bought).plusYears(1).atEndOfMonth() : bought.plusYears(1)) ?
            "long" : "short";
    }
}
