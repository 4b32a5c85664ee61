package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Entry;
import io.gavel.venue.Asset;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;

/** Who held what, at the end of the days or at a time. What open orders hold is part of a balance. */
public final class Holders implements Report
{
    @Override
    public List<String> columns()
    {
        return List.of("asset", ">account", "participant", ">balance", ">assetId");
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        final IntPredicate assets = selection.assets();
        balances(selection, new TreeMap<>(), (balance, minor) ->
        {
            if (assets.test(balance.assetId()))
            {
                final Asset asset = selection.catalog().asset(balance.assetId());
                rows.add(asset.symbol(), balance.accountId(), selection.owner(balance.accountId()),
                    asset.toDecimal(minor), asset.assetId());
            }
        });
    }

    /** Takes out of an account's balances what the day has added after a time. */
    private static void goBack(
        final Selection selection, final long accountId, final long atNs, final Map<Integer, Long> balances)
    {
        selection.view().entries(selection.range(), Set.of(accountId), selection.catalog(), entry -> entry.postings()
            .stream().filter(posting -> entry.stamp().timeNs() > atNs && posting.accountId() == accountId)
            .forEach(posting -> balances.merge(posting.assetId(), -posting.minor(), Long::sum)));
    }

    static void add(final Entry entry, final Map<Balance, Long> sums)
    {
        entry.postings().forEach(posting ->
            sums.merge(new Balance(posting.accountId(), posting.assetId()), posting.minor(), Long::sum));
    }

    /** The balances that are not 0 at the days' end or the query's time, less the later sums. By account and asset. */
    static void balances(
        final Selection selection, final NavigableMap<Balance, Long> later, final BiConsumer<Balance, Long> consumer)
    {
        final Optional<Long> atNs = Period.atNs(selection.query());
        selection.accounts(accountId ->
        {
            final Map<Integer, Long> balances = selection.view().balances(accountId, selection.range().endDayId());
            atNs.ifPresent(timeNs -> goBack(selection, accountId, timeNs, balances));
            later.subMap(new Balance(accountId, 0), new Balance(accountId + 1, 0))
                .forEach((balance, minor) -> balances.merge(balance.assetId(), -minor, Long::sum));
            balances.values().removeIf(minor -> 0 == minor);
            balances.forEach((assetId, minor) -> consumer.accept(new Balance(accountId, assetId), minor));
        });
    }
}
