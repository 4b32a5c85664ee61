package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Entry;
import io.gavel.venue.Asset;
import io.gavel.venue.EnumNames;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/** What the venue earned, by day, payer and instrument. Rebates, and the fees that it gave back, are below 0. */
public final class Fees implements Report
{
    @Override
    public List<String> columns()
    {
        return List.of("day", "participant", "symbol", "kind", "currency", ">value", ">fees");
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        try (DaySums sums = new DaySums(rows, 2))
        {
            write(selection, sums, rows);
        }
    }

    private static void write(final Selection selection, final DaySums sums, final Rows rows)
    {
        final IntPredicate instruments = selection.instruments();
        final Map<String, BigDecimal> totals = new TreeMap<>();
        selection.entries(entry ->
        {
            for (final Entry.Party party : List.of(entry.to(), entry.from()))
            {
                if (0 != party.feeMinor() && instruments.test(entry.terms().instrumentId()) &&
                    selection.includes(party.accountId()))
                {
                    final Listing listing = selection.catalog().instrument(entry.terms().instrumentId());
                    final Asset currency = selection.catalog().asset(entry.quote().assetId());
                    final LocalDate date = selection.day(entry.stamp().dayId()).date();
                    final String kind = 0 != entry.reversesId() ? "RESTORE" :
                        EnumNames.of(null == party.liquidity() ? entry.kind() : party.liquidity());
                    // A withdrawal has no instrument.
                    final List<String> names = Arrays.asList(selection.owner(party.accountId()),
                        null == listing ? null : listing.symbol(), kind, currency.symbol());
                    final Entry.Amount value = null == listing ? entry.base() : entry.quote();
                    sums.add(date, names, 0, currency.toDecimal(value.minor()));
                    sums.add(date, names, 1, currency.toDecimal(party.feeMinor()));
                    totals.merge(currency.symbol(), currency.toDecimal(party.feeMinor()), BigDecimal::add);
                }
            }
        });
        sums.flush();
        totals.forEach((currency, total) -> rows.note("In all: " + total.toPlainString() + " " + currency + "."));
    }
}
