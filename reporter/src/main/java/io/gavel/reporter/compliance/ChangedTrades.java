package io.gavel.reporter.compliance;

import io.gavel.events.TypedEvents;
import io.gavel.reporter.ledger.Entry;
import io.gavel.reporter.report.Selection;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.venue.OrderParties;
import org.agrona.collections.LongHashSet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the parties for a bust or a correction, whose report has none: those that the order had when it traded. */
final class ChangedTrades
{
    private final Selection selection;
    // Only the parties of these trades are kept.
    private final LongHashSet matchIds = new LongHashSet();
    private final Map<Fill, OrderParties> parties = new HashMap<>();
    private int unreadDayId;

    private record Fill(long matchId, long orderId)
    {
    }

    ChangedTrades(final Selection selection)
    {
        this.selection = selection;
        unreadDayId = selection.range().firstDayId() - 1;
        for (final Entry.Kind kind : List.of(Entry.Kind.BUST, Entry.Kind.CORRECTION))
        {
            selection.entries(kind, entry -> matchIds.add(entry.terms().matchId()));
        }
    }

    /** The parties for any report. It must see the reports of the selection's days in their order. */
    OrderParties partiesOf(final ExecutionReportDecoder report)
    {
        keep(report, parties);
        if (ExecType.TRADE_CANCEL.value() != report.execTypeRaw() &&
            ExecType.TRADE_CORRECT.value() != report.execTypeRaw())
        {
            return OrderParties.of(report);
        }
        final Fill fill = new Fill(report.matchId(), report.orderId());
        while (!parties.containsKey(fill) && unreadDayId > 0)
        {
            // A restore gives ids out again, so the newest trade counts.
            final Map<Fill, OrderParties> ofDay = new HashMap<>();
            final TypedEvents listener = new TypedEvents().on(new ExecutionReportDecoder(), old -> keep(old, ofDay));
            unreadDayId = selection.keptEvents(unreadDayId, listener) ? unreadDayId - 1 : 0;
            ofDay.forEach(parties::putIfAbsent);
        }
        return parties.getOrDefault(fill, OrderParties.NONE);
    }

    private void keep(final ExecutionReportDecoder report, final Map<Fill, OrderParties> into)
    {
        if (ExecType.TRADE.value() == report.execTypeRaw() && matchIds.contains(report.matchId()))
        {
            into.put(new Fill(report.matchId(), report.orderId()), OrderParties.of(report));
        }
    }
}
