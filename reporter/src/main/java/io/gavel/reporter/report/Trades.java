package io.gavel.reporter.report;

import io.gavel.reporter.ledger.Entry;
import io.gavel.venue.Listing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Both sides of each trade. A bust, a correction or a restore is a later row with what it changed. */
public final class Trades implements Report
{
    @Override
    public List<String> columns()
    {
        final List<String> columns = new ArrayList<>(
            List.of("time", "kind", ">trade_id", "symbol", ">price", ">quantity", ">value", "currency"));
        for (final String side : List.of("buy", "sell"))
        {
            Stream.of("%s_participant", ">%s_account", ">%s_order_id", "%s_cl_ord_id", "%s_liquidity", ">%s_fee")
                .forEach(column -> columns.add(column.formatted(side)));
        }
        return columns;
    }

    @Override
    public void write(final Selection selection, final Rows rows)
    {
        final IntPredicate instruments = selection.instruments();
        selection.entries(entry ->
        {
            if (entry.kind().isOfTrade() && instruments.test(entry.terms().instrumentId()) &&
                (selection.includes(entry.to().accountId()) || selection.includes(entry.from().accountId())))
            {
                final Listing listing = selection.catalog().instrument(entry.terms().instrumentId());
                final List<Object> cells = new ArrayList<>(List.of(Selection.time(entry.stamp().timeNs()),
                    0 == entry.reversesId() ? entry.kind() : "RESTORE", entry.terms().matchId(), listing.symbol(),
                    listing.price(entry.terms().priceTicks()), listing.base().toDecimal(entry.base().minor()),
                    listing.quote().toDecimal(entry.quote().minor()), listing.quote().symbol()));
                cells.addAll(side(selection, entry.to(), listing));
                cells.addAll(side(selection, entry.from(), listing));
                rows.add(cells.toArray());
            }
        });
    }

    private static List<Object> side(final Selection selection, final Entry.Party party, final Listing listing)
    {
        final List<Object> cells = Arrays.asList(selection.owner(party.accountId()), party.accountId(),
            0 == party.orderId() ? null : party.orderId(), 0 == party.orderId() ? null : party.clOrdId(),
            party.liquidity(), listing.quote().toDecimal(party.feeMinor()));
        if (selection.isForTrader() && !selection.includes(party.accountId()))
        {
            Collections.fill(cells, null);
        }
        return cells;
    }
}
