package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.ledger.LedgerView;
import io.gavel.venue.Asset;
import io.gavel.venue.EnumNames;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/** Each account's opening balances, every movement, and its closing balances. Each line has the debt after it too. */
public final class Statement implements Report
{
    private static final List<Entry.Kind> OF_DEBTS = List.of(Entry.Kind.DEBT, Entry.Kind.DEBT_PAID);

    // By account id and asset id, as of the line that is written. None is 0.
    private final Map<Long, Map<Integer, Long>> debts = new HashMap<>();
    private Selection selection;
    private Rows rows;

    /** The lines that are named otherwise than their entry. */
    private enum Line
    {
        OPENING, BUY, SELL, FEE, REBATE, FEE_EARNED, RESTORE, CLOSING
    }

    @Override
    public List<String> columns()
    {
        return List.of(">account", "participant", "time", "kind", "asset", ">amount", ">balance", "symbol", ">price",
            ">trade_id", ">order_id", "cl_ord_id", "detail", ">event_id", ">assetId", ">payment_id", "reference",
            ">debt");
    }

    @Override
    public void write(final Selection selected, final Rows sink)
    {
        selection = selected;
        rows = sink;
        final IntPredicate assets = selection.assets();
        debts.clear();
        OF_DEBTS.forEach(kind -> selection.entries(kind, this::addEarlierDebt));
        selection.accounts(accountId -> write(accountId, assets));
    }

    private void addEarlierDebt(final Entry entry)
    {
        if (entry.stamp().dayId() < selection.range().firstDayId())
        {
            entry.postings().stream().filter(posting -> selection.includes(posting.accountId())).forEach(this::addDebt);
        }
    }

    private void addDebt(final Entry.Posting posting)
    {
        final Map<Integer, Long> own = debts.computeIfAbsent(posting.accountId(), id -> new HashMap<>());
        own.merge(posting.assetId(), posting.minor(), Long::sum);
        own.remove(posting.assetId(), 0L);
        debts.remove(posting.accountId(), Map.of());
    }

    /** Null where the account owes nothing. */
    private BigDecimal debt(final long accountId, final Asset asset)
    {
        final Long minor = debts.getOrDefault(accountId, Map.of()).get(asset.assetId());
        return null == minor ? null : asset.toDecimal(minor);
    }

    private void write(final long accountId, final IntPredicate assets)
    {
        final LedgerView ledger = selection.view();
        final Map<Integer, Long> balances = ledger.balances(accountId, selection.range().firstDayId());
        debts.getOrDefault(accountId, Map.of()).keySet().forEach(assetId -> balances.putIfAbsent(assetId, 0L));
        writeBalances(accountId, Line.OPENING, balances, assets);
        ledger.entries(selection.range(), Set.of(accountId), selection.catalog(), entry ->
        {
            for (final Entry.Posting posting : entry.postings())
            {
                if (posting.accountId() == accountId)
                {
                    final long balanceMinor = balances.merge(posting.assetId(), posting.minor(), Long::sum);
                    if (OF_DEBTS.contains(entry.kind()))
                    {
                        addDebt(posting);
                    }
                    if (assets.test(posting.assetId()))
                    {
                        write(entry, posting, balanceMinor);
                    }
                }
            }
        });
        writeBalances(accountId, Line.CLOSING, balances, assets);
        balances.values().removeIf(minor -> 0 == minor);
        if (!balances.equals(ledger.balances(accountId, selection.range().endDayId())))
        {
            throw new IllegalStateException("the ledger is damaged: the entries of account " + accountId +
                " don't add up to its balances");
        }
    }

    private void writeBalances(
        final long accountId, final Line line, final Map<Integer, Long> balances, final IntPredicate assets)
    {
        balances.forEach((assetId, minor) ->
        {
            final Asset asset = selection.catalog().asset(assetId);
            if (assets.test(assetId))
            {
                rows.add(accountId, selection.owner(accountId), null, line, asset.symbol(), null,
                    asset.toDecimal(minor), null, null, null, null, null, null, null, assetId, null, null,
                    debt(accountId, asset));
            }
        });
    }

    private void write(final Entry entry, final Entry.Posting posting, final long balanceMinor)
    {
        final Asset asset = selection.catalog().asset(posting.assetId());
        final Listing listing = selection.catalog().instrument(entry.terms().instrumentId());
        final Entry.Party order = null == posting.party() || 0 == posting.party().orderId() ? null : posting.party();
        // The fee account's owner does not learn of others' payments.
        final boolean isOwnPayment = 0 != entry.paymentId() && null != posting.party();
        final boolean isReversal = 0 != entry.reversesId();
        rows.add(posting.accountId(), selection.owner(posting.accountId()), Selection.time(entry.stamp().timeNs()),
            isReversal ? Line.RESTORE : kind(entry, posting), asset.symbol(), asset.toDecimal(posting.minor()),
            asset.toDecimal(balanceMinor), null == listing ? null : listing.symbol(),
            null == listing ? null : listing.price(entry.terms().priceTicks()),
            null == listing ? null : entry.terms().matchId(), null == order ? null : order.orderId(),
            null == order ? null : order.clOrdId(),
            isReversal ? "takes back " + EnumNames.of(kind(entry, posting)) : detail(entry, posting),
            entry.stamp().eventId(), posting.assetId(), isOwnPayment ? entry.paymentId() : null,
            isOwnPayment ? posting.party().clOrdId() : null, debt(posting.accountId(), asset));
    }

    private static Enum<?> kind(final Entry entry, final Entry.Posting posting)
    {
        if (posting.isFee())
        {
            return null == posting.party() ? Line.FEE_EARNED : isRebate(entry, posting) ? Line.REBATE : Line.FEE;
        }
        return Entry.Kind.TRADE != entry.kind() ? entry.kind() : posting.party() == entry.to() ? Line.BUY : Line.SELL;
    }

    // A bust turns the sign, and so does a restore. The sign of a correction does not tell what it corrects.
    private static boolean isRebate(final Entry entry, final Entry.Posting fee)
    {
        final long bookedMinor = 0 == entry.reversesId() ? fee.minor() : -fee.minor();
        return Entry.Kind.TRADE == entry.kind() && bookedMinor > 0 ||
            Entry.Kind.BUST == entry.kind() && bookedMinor < 0;
    }

    private String name(final Entry.Party other)
    {
        final boolean isHidden = selection.isForTrader() &&
            selection.view().participantId(other.accountId()) != selection.query().traderId();
        return isHidden ? "another participant" : "account " + other.accountId();
    }

    private String detail(final Entry entry, final Entry.Posting posting)
    {
        return switch (entry.kind())
        {
            case TRANSFER -> posting.party() == entry.to() ? "from " + name(entry.from()) : "to " + name(entry.to());
            case WITHDRAWAL -> posting.isFee() ? "of a withdrawal" : null;
            case FUNDS_SENT -> "to shard " + entry.terms().matchId();
            case FUNDS_RECEIVED -> "from shard " + entry.terms().matchId();
            case SPLIT, DEBT_SPLIT -> entry.terms().newShares() + " for " + entry.terms().oldShares();
            case DIVIDEND, CASH_IN_LIEU -> "on " + selection.catalog().asset(entry.base().assetId()).symbol();
            default -> null;
        };
    }
}
