package io.gavel.broker.books;

import io.gavel.broker.Balance;
import io.gavel.broker.Entry;
import io.gavel.broker.Notice;
import io.gavel.broker.Notification;
import io.gavel.broker.RefusedException;
import io.gavel.broker.store.Table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

import static java.math.BigDecimal.ZERO;

/**
 * Passes splits and dividends on from the house to the customers. Each customer's part is rounded down, and the house
 * keeps the rest. A dividend is passed on as each venue pays its part, and a split when the first venue makes it.
 */
public final class CorporateActions
{
    private static final Table<Lag> LAGS =
        new Table<>("split_lags", Lag.class, "venue, asset", row -> List.of(row.venue, row.asset));
    // The owner of the keys by which each event is passed on once.
    private static final long NOTICES = Long.MIN_VALUE;

    private final Books books;

    /** How many splits the customers are ahead of a venue, or below zero behind it. No order goes there meanwhile. */
    private record Lag(String venue, String asset, int splits)
    {
    }

    private record Move(long account, BigDecimal amount)
    {
    }

    public CorporateActions(final Books books)
    {
        this.books = books;
    }

    /** Passes on, once, what the house got by an event whose terms the venue did not tell. */
    public void book(final String venue, final long execId, final Notice notice)
    {
        RefusedException.require(notice.newShares() > 0 && notice.oldShares() > 0 && notice.cash() != null &&
            (notice.isSplit() || notice.cash().signum() != 0), "expected a ratio above zero, or a dividend");
        final BigDecimal cash = notice.cash().signum() == 0 ? ZERO : Requests.positive("cash", notice.cash());
        final long account = books.sql.rows(Books.VENUES).find(venue).map(Omnibus::account).orElse(Long.MIN_VALUE);
        final List<Entry> got = books.sql.list(Entry.class, """
            SELECT * FROM entries WHERE contra = ? AND exec_id = ? AND account = 0 AND asset IN (?, ?)""",
            account, execId, notice.asset(), notice.cashAsset());
        if (got.isEmpty())
        {
            throw new RefusedException(RefusedException.Code.NOT_FOUND,
                "the house got neither of these assets by event " + execId + " of " + venue);
        }
        passOnOnce(venue, execId,
            new Notice(notice.asset(), notice.newShares(), notice.oldShares(), cash, notice.cashAsset()),
            got.stream().anyMatch(entry -> entry.kind() == Entry.Kind.SPLIT && entry.asset().equals(notice.asset())));
    }

    void onPaid(final String venue, final Custody.Transfer transfer)
    {
        // While an earlier split waits for its notice, the customers' holdings count old shares.
        final Notice notice = transfer.notice();
        if (notice != null && isShare(notice.asset()) && lag(venue, notice.asset()) >= 0)
        {
            passOnOnce(venue, transfer.execId(), notice, false);
            return;
        }
        final Optional<String> split = transfer.amounts().keySet().stream()
            .filter(asset -> transfer.kind() == Entry.Kind.SPLIT && isShare(asset)).findFirst();
        split.ifPresent(asset -> addLag(venue, asset, -1));
        books.incident(venue + " moved " + transfer.amounts() + " for a " + transfer.kind() + " at event " +
            transfer.execId() + ", but its terms or those of an earlier split are not known. " +
            "The house has it until you book its notice, oldest first" +
            split.map(asset -> ". Orders in " + asset + " may wait for that").orElse(""));
    }

    int lag(final String venue, final String asset)
    {
        return books.sql.rows(LAGS).find(venue, asset).map(Lag::splits).orElse(0);
    }

    /** The flag tells whether the venue's lag counts this split already. */
    private void passOnOnce(final String venue, final long execId, final Notice notice, final boolean isCounted)
    {
        final String body = notice.asset() + " " + notice.newShares() + ":" + notice.oldShares() + " " +
            Books.text(notice.cash()) + " " + notice.cashAsset();
        new Requests(books).once(NOTICES, venue + " " + execId, body, () ->
        {
            if (notice.isSplit() && !isCounted)
            {
                addLag(venue, notice.asset(), -1);
            }
            if (!notice.isSplit() || lag(venue, notice.asset()) < 0)
            {
                passOn(books.sql.rows(Books.VENUES).get(venue), execId, notice);
            }
            return 0L;
        });
    }

    private void passOn(final Omnibus omnibus, final long execId, final Notice notice)
    {
        final String asset = notice.asset();
        final Payout payout = new Payout(omnibus.venue(), notice, new Ledger.Cause(
            notice.isSplit() ? Entry.Kind.SPLIT : Entry.Kind.DIVIDEND, omnibus.account(), 0, execId));
        books.orders.cancelAllIn(asset);

        // Who held the shares at that event counts. Later trades may be booked already.
        final Map<Long, BigDecimal> later = new HashMap<>();
        for (final Move move : books.sql.list(Move.class,
            "SELECT account, amount FROM entries WHERE contra = ? AND exec_id > ? AND asset = ?", omnibus.account(),
            execId, asset))
        {
            later.merge(move.account, move.amount, BigDecimal::add);
            later.merge(omnibus.account(), move.amount, BigDecimal::add);
        }
        final Function<Long, BigDecimal> heldThen =
            account -> books.ledger.balance(account, asset).balance().subtract(later.getOrDefault(account, ZERO));
        final List<Omnibus> venues = books.sql.list(Omnibus.class, "SELECT * FROM venues");
        final BigDecimal here = heldThen.apply(omnibus.account());
        final BigDecimal everywhere = venues.stream().map(Omnibus::account).map(heldThen).reduce(ZERO, BigDecimal::add);

        books.ledger.forEachHolder(
            asset, customerId -> payout.pay(customerId, heldThen.apply(customerId), here, everywhere));
        if (notice.isSplit())
        {
            // A venue where the firm has none of the shares will tell of no split.
            venues.stream().filter(each -> heldThen.apply(each.account()).signum() > 0 || lag(each.venue(), asset) != 0)
                .forEach(each -> addLag(each.venue(), asset, 1));
        }
        payout.chargeHouse();
    }

    private boolean isShare(final String asset)
    {
        return books.sql.first(String.class, "SELECT symbol FROM instruments WHERE venue = ? AND base = ? LIMIT 1",
            books.home(), asset).isPresent();
    }

    private void addLag(final String venue, final String asset, final int splits)
    {
        books.sql.rows(LAGS).put(new Lag(venue, asset, lag(venue, asset) + splits));
    }

    /** What the customers get by one notice. */
    private final class Payout
    {
        private final String venue;
        private final Notice notice;
        private final Ledger.Cause cause;
        private final int decimals;
        private final int cashDecimals;
        private BigDecimal sharesPaid = ZERO;
        private BigDecimal cashPaid = ZERO;

        Payout(final String venue, final Notice notice, final Ledger.Cause cause)
        {
            this.venue = venue;
            this.notice = notice;
            this.cause = cause;
            decimals = books.decimals(notice.asset());
            cashDecimals = notice.cash().signum() == 0 ? 0 : books.decimals(notice.cashAsset());
        }

        /** A venue that keeps a part of all the shares pays that part of each customer's dividend. */
        void pay(final long customerId, final BigDecimal held, final BigDecimal here, final BigDecimal everywhere)
        {
            if (held.signum() <= 0)
            {
                return;
            }
            final String holding = Books.text(held) + " " + notice.asset();
            if (notice.isSplit())
            {
                final BigDecimal old = BigDecimal.valueOf(notice.oldShares());
                final BigDecimal scaled = held.multiply(BigDecimal.valueOf(notice.newShares()));
                final BigDecimal shares = scaled.divide(old, decimals, RoundingMode.DOWN);
                final BigDecimal cash = scaled.subtract(shares.multiply(old)).multiply(notice.cash())
                    .divide(old, cashDecimals, RoundingMode.DOWN);
                books.notify(customerId, Notification.Kind.SPLIT, 0, "A split of " + notice.newShares() + ":" +
                    notice.oldShares() + " made your " + holding + " " + Books.text(shares) +
                    (cash.signum() == 0 ? "" : ", and paid " + Books.text(cash) + " " + notice.cashAsset()));
                credit(customerId, shares.subtract(held), cash);
            }
            else if (here.signum() > 0)
            {
                final BigDecimal cash =
                    held.multiply(notice.cash()).multiply(here).divide(everywhere, cashDecimals, RoundingMode.DOWN);
                books.notify(customerId, Notification.Kind.DIVIDEND, 0,
                    "A dividend paid " + Books.text(cash) + " " + notice.cashAsset() + " on your " + holding +
                    (here.compareTo(everywhere) == 0 ? "" : partText()));
                credit(customerId, ZERO, cash);
            }
        }

        private String partText()
        {
            return ". That is " + venue + "'s part of " + Books.text(notice.cash()) + " " + notice.cashAsset() +
                " a share, as several venues keep the shares";
        }

        void chargeHouse()
        {
            credit(Balance.HOUSE, sharesPaid.negate(), cashPaid.negate());
        }

        private void credit(final long account, final BigDecimal shares, final BigDecimal cash)
        {
            books.ledger.settle(cause, account, notice.asset(), shares);
            books.ledger.settle(cause, account, notice.cashAsset(), cash);
            sharesPaid = sharesPaid.add(shares);
            cashPaid = cashPaid.add(cash);
        }
    }
}
