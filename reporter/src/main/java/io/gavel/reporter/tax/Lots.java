package io.gavel.reporter.tax;

import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.report.ReportException;

import java.math.BigDecimal;
import java.math.MathContext;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Follows the lots of some accounts through their entries, first in, first out. Fees raise the basis, and lower the
 * proceeds. What was not paid in the one currency has no known basis or proceeds.
 */
final class Lots
{
    /** Of lots, and of sales that wait for their wash sales, that are in memory at once. A server needs its heap. */
    static final int HELD_MAX = (int)Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 2_048);

    private final Books books;
    private final Set<Long> accountIds;
    private final IntPredicate hasWashSales;
    private final Map<Balance, Position> positions = new TreeMap<>();
    private final Set<Books.Match> changedTrades = new HashSet<>();
    // What balances have of deposits that are reversed later. That is in no lot, and is spent only after all lots.
    private final Map<Balance, Long> voidMinor = new TreeMap<>();
    private Orders orders = new Orders();
    private long lotNumber;
    // The cash for the fraction of the split that comes next.
    private long cashInLieuMinor;
    // The newest that has scaled the losses.
    private Entry lastSplit;
    private Entry entry;
    private LocalDate date;
    private Change change;

    /** What an entry has done, in this order. */
    static final class Change
    {
        /** In minor units. */
        final Map<Balance, Long> taken = new TreeMap<>();
        final List<Sale> sales = new ArrayList<>();
        final List<Map.Entry<Balance, Lot>> added = new ArrayList<>();
        /** What the added lots have cost, beyond the taken ones that were not sold. */
        BigDecimal addedBasisMinor = BigDecimal.ZERO;
    }

    Lots(final Books books, final Set<Long> accountIds, final IntPredicate hasWashSales)
    {
        this.books = books;
        this.accountIds = accountIds;
        this.hasWashSales = hasWashSales;
    }

    /** Each lot with its balance, as they stand. */
    List<Map.Entry<Balance, Lot>> all()
    {
        return positions.entrySet().stream()
            .flatMap(each -> each.getValue().lots.stream().map(lot -> Map.entry(each.getKey(), lot))).toList();
    }

    /** Applies the entries of one date, in which each order counts as a whole for wash sales. Gives their sales. */
    List<Sale> apply(final List<Entry> ofDate)
    {
        orders = new Orders();
        ofDate.stream().filter(Entry::holds).map(books::asItStands).forEach(this::addToOrders);
        final List<Sale> sales = new ArrayList<>();
        ofDate.forEach(booked -> sales.addAll(apply(booked).sales));
        return sales;
    }

    private void addToOrders(final Entry next)
    {
        if (Entry.Kind.TRADE == next.kind())
        {
            fills(next).filter(fill -> hasWashSales.test(fill.balance().assetId())).forEach(orders::add);
        }
        else if (!next.kind().isOfTrade())
        {
            next.postings().forEach(posting -> orders.add(next.kind(), posting));
        }
    }

    private Stream<Fill> fills(final Entry trade)
    {
        return Fill.of(trade, books.currency().assetId()).stream()
            .filter(fill -> fill.quantityMinor() > 0 && isFollowed(fill.balance()));
    }

    /** A trade counts as later busts and corrections have left it. What a restore took back does not count. */
    Change apply(final Entry booked)
    {
        change = new Change();
        books.splits(lastSplit, booked).forEach(this::scaleLosses);
        entry = books.asItStands(booked);
        date = books.date(entry);
        if (entry != booked)
        {
            changedTrades.add(new Books.Match(entry));
        }
        if (entry.holds() && !entry.splitsDebt())
        {
            switch (entry.kind())
            {
                case TRADE -> onTrade();
                case DEPOSIT -> onDeposit();
                case DEPOSIT_REVERSED -> onDepositReversed();
                case TRANSFER, BROUGHT_FORWARD, FUNDS_SENT, FUNDS_RECEIVED, DEBT, DEBT_PAID, DEBT_SPLIT -> onMove();
                case CASH_IN_LIEU -> onCashInLieu();
                case SPLIT -> onSplit();
                case DIVIDEND -> post(entry.postings());
                case WITHDRAWAL -> onWithdrawal();
                // A trade that was seen has counted this already. Others are from before the ledger began.
                case BUST, CORRECTION ->
                    post(changedTrades.contains(new Books.Match(entry)) ? List.of() : entry.postings());
            }
        }
        return change;
    }

    // Who has sold all has no entry of the split, and its losses still wait for so many shares.
    private void scaleLosses(final Entry split)
    {
        lastSplit = split;
        positions.forEach((balance, position) ->
        {
            if (balance.assetId() == split.base().assetId() && null != position.washSales)
            {
                position.washSales.onSplit(split.terms().newShares(), split.terms().oldShares());
            }
        });
    }

    private void onTrade()
    {
        fills(entry).map(orders::countedAt).filter(run -> !run.isEmpty()).forEach(run ->
        {
            final long quantityMinor = run.stream().mapToLong(Fill::quantityMinor).reduce(0, Math::addExact);
            final BigDecimal moneyMinor = null == run.get(0).moneyMinor() ? null :
                run.stream().map(Fill::moneyMinor).reduce(BigDecimal.ZERO, BigDecimal::add);
            if (run.get(0).isSale())
            {
                sell(run, quantityMinor, moneyMinor);
            }
            else
            {
                buy(run.get(0).balance(), new Lot(date, run.get(0).orderId(), quantityMinor, moneyMinor));
            }
        });
        post(entry.postings().stream().filter(posting -> null == posting.party()).toList());
    }

    private void onCashInLieu()
    {
        final Balance balance = new Balance(entry.to().accountId(), entry.base().assetId());
        if (!entry.isLateFraction())
        {
            cashInLieuMinor = accountIds.contains(balance.accountId()) ? -entry.quote().minor() : 0;
        }
        else if (isFollowed(balance))
        {
            // The shares move by an entry of their own. Cash that is taken back makes a sale below zero.
            final Sale sale = new Sale(balance, entry, date, new Lot(date, 0, 0, null));
            sale.quantityMinor = BigDecimal.valueOf(entry.terms().priceTicks())
                .divide(BigDecimal.valueOf(entry.terms().oldShares()), MathContext.DECIMAL64);
            sale.proceedsMinor = money(entry.quote(), -entry.quote().minor());
            change.sales.add(sale);
        }
        post(entry.postings());
    }

    /** What comes has no known basis, and what goes is no sale. */
    private void post(final List<Entry.Posting> postings)
    {
        final Map<Balance, Long> sums = new TreeMap<>();
        postings.forEach(each -> sums.merge(new Balance(each.accountId(), each.assetId()), each.minor(), Long::sum));
        sums.forEach((balance, minor) ->
        {
            if (minor > 0)
            {
                add(balance, new Lot(date, 0, minor, null));
            }
            else if (isFollowed(balance))
            {
                take(balance, -minor);
            }
        });
    }

    private BigDecimal money(final Entry.Amount paidIn, final long minor)
    {
        return paidIn.assetId() == books.currency().assetId() ? BigDecimal.valueOf(minor) : null;
    }

    private void buy(final Balance balance, final Lot lot)
    {
        if (add(balance, lot))
        {
            change.addedBasisMinor = change.addedBasisMinor.add(lot.knownBasisMinor());
            position(balance).onPurchase(lot);
        }
    }

    private void sell(final List<Fill> run, final long quantityMinor, final BigDecimal proceedsMinor)
    {
        final Fill last = run.get(run.size() - 1);
        final List<Sale> sales = new ArrayList<>();
        take(last.balance(), quantityMinor).forEach(lot -> sales.add(new Sale(last.balance(), entry, date, lot)));
        share(proceedsMinor, sales);
        if (run.size() > 1)
        {
            Sale.assign(run, sales);
        }
        final WashSales washSales = position(last.balance()).washSales;
        if (null != washSales)
        {
            washSales.onSales(last.orderId(), sales, orders.isLast(last));
        }
    }

    /** Gives each sale its part of the proceeds. */
    private void share(final BigDecimal proceedsMinor, final List<Sale> sales)
    {
        BigDecimal rest = sales.stream().map(sale -> sale.quantityMinor).reduce(BigDecimal.ZERO, BigDecimal::add);
        final Lot purse = new Lot(date, 0, 0, proceedsMinor);
        for (final Sale sale : sales)
        {
            sale.proceedsMinor = purse.cutBasis(sale.quantityMinor, rest);
            rest = rest.subtract(sale.quantityMinor);
        }
        change.sales.addAll(sales);
    }

    private void onDeposit()
    {
        if (books.isReversed(entry))
        {
            voidMinor.merge(
                new Balance(entry.to().accountId(), entry.base().assetId()), entry.base().minor(), Long::sum);
        }
        else
        {
            onMove();
            change.added.forEach(each -> each.getValue().paymentId = entry.paymentId());
        }
    }

    // It may be what a deposit has lost by being placed among the splits. That has no custodian's reference.
    private void onWithdrawal()
    {
        final Balance balance = new Balance(entry.from().accountId(), entry.base().assetId());
        if (books.isReversed(entry))
        {
            onDepositReversed();
        }
        else if (0 != entry.paymentId() && entry.from().clOrdId().isEmpty() && isFollowed(balance))
        {
            takeOwnLotsFirst(balance);
        }
        else
        {
            post(entry.postings());
        }
    }

    // A journal can take only the oldest lots. So it is told that all go, and that the rest come back.
    private void takeOwnLotsFirst(final Balance balance)
    {
        final Position position = position(balance);
        final long heldMinor = position.lots.stream().mapToLong(lot -> lot.quantityMinor).sum();
        take(balance, entry.base().minor() - position.takeOfPayment(entry.paymentId(), entry.base().minor()));
        change.taken.put(balance, heldMinor);
        position.lots.forEach(lot -> change.added.add(Map.entry(balance, lot)));
    }

    // It takes back the deposit itself, and lots only for what of it was spent.
    private void onDepositReversed()
    {
        final Balance balance = new Balance(entry.from().accountId(), entry.base().assetId());
        final long spentMinor = entry.base().minor() - takeVoid(balance, entry.base().minor());
        if (spentMinor > 0 && isFollowed(balance))
        {
            take(balance, spentMinor);
        }
    }

    /** Gives how much there was, up to the wanted amount. */
    private long takeVoid(final Balance balance, final long wantedMinor)
    {
        final long takenMinor = Math.min(wantedMinor, voidMinor.getOrDefault(balance, 0L));
        voidMinor.computeIfPresent(balance, (key, minor) -> minor - takenMinor);
        return takenMinor;
    }

    private void onMove()
    {
        final Balance from = new Balance(entry.from().accountId(), entry.base().assetId());
        final Balance to = new Balance(entry.to().accountId(), entry.base().assetId());
        final List<Lot> taken = isFollowed(from) ? take(from, entry.base().minor()) : null;
        (null == taken ? List.of(new Lot(date, 0, entry.base().minor(), null)) : taken).forEach(lot -> add(to, lot));
    }

    private void onSplit()
    {
        final Balance balance = new Balance(entry.to().accountId(), entry.base().assetId());
        final BigDecimal cashMinor = 0 == cashInLieuMinor ? BigDecimal.ZERO : money(entry.quote(), cashInLieuMinor);
        cashInLieuMinor = 0;
        if (!isFollowed(balance))
        {
            return;
        }
        final Position position = position(balance);
        final List<Sale> fractions = new ArrayList<>();
        change.taken.put(balance, position.lots.stream().mapToLong(lot -> lot.quantityMinor).sum());
        final BigDecimal beforeMinor = knownBasisMinor(position.lots.stream());
        position.split(entry.terms().newShares(), entry.terms().oldShares(), (lot, size) ->
        {
            fractions.add(new Sale(balance, entry, date, lot));
            fractions.get(fractions.size() - 1).quantityMinor = size;
        });
        share(cashMinor, fractions);
        // What the split has changed beyond the lots belongs to the deposits that are reversed later.
        final long beyondMinor = entry.base().minor() + change.taken.get(balance) -
            position.lots.stream().mapToLong(lot -> lot.quantityMinor).sum();
        voidMinor.computeIfPresent(balance, (key, minor) -> 0 == minor ? 0 : Math.max(0, minor + beyondMinor));
        // Below 0 where a lot went into one of unknown basis.
        change.addedBasisMinor = knownBasisMinor(
            Stream.concat(position.lots.stream(), fractions.stream().map(sale -> sale.lot))).subtract(beforeMinor);
        position.lots.forEach(lot -> change.added.add(Map.entry(balance, lot)));
    }

    private static BigDecimal knownBasisMinor(final Stream<Lot> lots)
    {
        return lots.map(Lot::knownBasisMinor).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** What the lots don't cover is a last one, of unknown basis. */
    private List<Lot> take(final Balance balance, final long quantityMinor)
    {
        final List<Lot> taken = position(balance).take(quantityMinor);
        final long takenMinor = taken.stream().mapToLong(lot -> lot.quantityMinor).sum();
        change.taken.merge(balance, takenMinor, Long::sum);
        if (takenMinor < quantityMinor)
        {
            position(balance).cover(takeVoid(balance, quantityMinor - takenMinor));
            taken.add(new Lot(date, 0, quantityMinor - takenMinor, null));
        }
        return taken;
    }

    private boolean add(final Balance balance, final Lot lot)
    {
        lot.number = ++lotNumber;
        if (0 == lotNumber % HELD_MAX &&
            positions.values().stream().mapToLong(held -> held.lots.size()).sum() >= HELD_MAX)
        {
            throw ReportException.wrong("account " + balance.accountId() + " has more than " + HELD_MAX +
                " open lots, which is more than a report can follow");
        }
        return isFollowed(balance) && position(balance).add(lot) && change.added.add(Map.entry(balance, lot));
    }

    private boolean isFollowed(final Balance balance)
    {
        return accountIds.contains(balance.accountId()) && books.hasLots(balance.assetId());
    }

    private Position position(final Balance balance)
    {
        return positions.computeIfAbsent(balance, key -> new Position(hasWashSales.test(key.assetId())));
    }
}
