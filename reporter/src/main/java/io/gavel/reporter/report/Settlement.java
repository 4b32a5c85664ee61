package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Entry;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.function.IntPredicate;

/** What each participant's trades come to, by day and asset. The net amounts of an asset add up to zero. */
public final class Settlement implements Report
{
    private enum Sum
    {
        RECEIVED, DELIVERED, FEES_PAID, FEES_EARNED, NET
    }

    @Override
    public List<String> columns()
    {
        return List.of("day", "asset", "participant", ">received", ">delivered", ">fees_paid", ">fees_earned", ">net");
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        try (DaySums sums = new DaySums(rows, Sum.values().length))
        {
            write(selection, sums);
        }
    }

    private static void write(final Selection selection, final DaySums sums)
    {
        final IntPredicate assets = selection.assets();
        selection.entries(entry ->
        {
            final LocalDate date = selection.day(entry.stamp().dayId()).date();
            for (final Entry.Posting posting : entry.postings())
            {
                if (entry.kind().isOfTrade() && assets.test(posting.assetId()) &&
                    selection.includes(posting.accountId()))
                {
                    final Asset asset = selection.catalog().asset(posting.assetId());
                    final List<String> names = List.of(asset.symbol(), selection.owner(posting.accountId()));
                    final BigDecimal amount = asset.toDecimal(posting.minor());
                    final Sum sum = sum(entry, posting);
                    sums.add(date, names, sum.ordinal(),
                        Sum.DELIVERED == sum || Sum.FEES_PAID == sum ? amount.negate() : amount);
                    sums.add(date, names, Sum.NET.ordinal(), amount);
                }
            }
        });
        sums.flush();
    }

    // By the side and not by the sign, so that a bust takes from the sum that its trade added to.
    private static Sum sum(final Entry entry, final Entry.Posting posting)
    {
        if (posting.isFee())
        {
            return null == posting.party() ? Sum.FEES_EARNED : Sum.FEES_PAID;
        }
        final boolean isBuyer = posting.party() == entry.to();
        return isBuyer == (posting.assetId() == entry.base().assetId()) ? Sum.RECEIVED : Sum.DELIVERED;
    }
}
