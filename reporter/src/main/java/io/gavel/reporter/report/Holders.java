package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Balance;
import io.gavel.reporter.ledger.Entry;
import io.gavel.venue.Asset;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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
        balances(selection, later(selection), (balance, minor) ->
        {
            if (assets.test(balance.assetId()))
            {
                final Asset asset = selection.catalog().asset(balance.assetId());
                rows.add(asset.symbol(), balance.accountId(), selection.owner(balance.accountId()),
                    asset.toDecimal(minor), asset.assetId());
            }
        });
    }

    /** What the day has added to each balance after the time that the query names. */
    static NavigableMap<Balance, Long> later(final Selection selection)
    {
        final NavigableMap<Balance, Long> later = new TreeMap<>();
        Period.atNs(selection.query()).ifPresent(atNs -> selection.entries(entry ->
        {
            if (entry.stamp().timeNs() > atNs)
            {
                add(entry, later);
            }
        }));
        return later;
    }

    static void add(final Entry entry, final Map<Balance, Long> sums)
    {
        entry.postings().forEach(posting ->
            sums.merge(new Balance(posting.accountId(), posting.assetId()), posting.minor(), Long::sum));
    }

    /** The balances that are not 0 at the end of the days, less what was added later. By account and asset. */
    static void balances(
        final Selection selection, final NavigableMap<Balance, Long> later, final BiConsumer<Balance, Long> consumer)
    {
        selection.accounts(accountId ->
        {
            final Map<Integer, Long> balances = selection.view().balances(accountId, selection.range().endDayId());
            later.subMap(new Balance(accountId, 0), new Balance(accountId + 1, 0))
                .forEach((balance, minor) -> balances.merge(balance.assetId(), -minor, Long::sum));
            balances.values().removeIf(minor -> 0 == minor);
            balances.forEach((assetId, minor) -> consumer.accept(new Balance(accountId, assetId), minor));
        });
    }
}
