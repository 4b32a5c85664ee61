package io.gavel.engine.shard;

import io.gavel.engine.Venue;
import io.gavel.engine.id.ClOrdId;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ReportWindow;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.Feature;
import org.agrona.collections.IntHashSet;

import java.util.ArrayList;
import java.util.List;

/**
 * What has happened here since shard 0 closed the day, as the reports tell that connections keep. The copy of the close
 * must not undo it: client order ids stay taken, orders stay open, and trades count against the new day's limits.
 */
public final class NewDay
{
    private static final int IDS_MAX = 65_536;
    private static final long NONE = Long.MAX_VALUE;
    private static final Side[] SIDES = {Side.BUY, Side.SELL};

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExecutionReportDecoder report = new ExecutionReportDecoder();
    private final ClOrdId clOrdId = new ClOrdId();
    private final List<Use> uses = new ArrayList<>();
    // The connections that may have had more reports since the close than they keep.
    private final IntHashSet overrun = new IntHashSet();
    private final Venue venue;
    private final long closedNs;
    private boolean hasAllIds = true;
    private long firstEventSeq = NONE;
    private long firstTrade = NONE;

    private record Use(Participant owner, long key, int instrumentId)
    {
    }

    public NewDay(final Venue venue, final long closedNs)
    {
        this.venue = venue;
        this.closedNs = closedNs;
    }

    /** Closes the old day. */
    public void begin(final Calendars calendars)
    {
        for (final Participant participant : venue.participants().active())
        {
            for (final Connection connection : participant.connections())
            {
                if (null != connection)
                {
                    read(connection);
                }
            }
        }
        if (hasAllIds)
        {
            venue.beginClOrdIds();
            useIdsAgain();
        }
        if (NONE == firstEventSeq)
        {
            calendars.closeDayKeepingIds();
            return;
        }
        if (!hasAllIds)
        {
            findOldestOrder();
        }
        final boolean hasAllTrades = !venue.behaviour().has(Feature.KEPT_DAY_LIMITS) || findOldestTrade();
        calendars.closeDayBefore(firstEventSeq, !hasAllTrades);
        final long oldest = Math.max(firstTrade, venue.trades().oldest());
        for (long number = oldest; hasAllTrades && number <= venue.trades().newest(); number++)
        {
            countAgain(number);
        }
    }

    // Trades have no time, so each counts as new unless reports show otherwise. False if some are no longer kept.
    private boolean findOldestTrade()
    {
        firstTrade = Math.min(firstTrade, venue.trades().newest() + 1);
        while (venue.trades().contains(firstTrade - 1) && mayBeNew(venue.trades().get(firstTrade - 1)))
        {
            firstTrade--;
        }

        return 1 == firstTrade || venue.trades().contains(firstTrade - 1);
    }

    private boolean mayBeNew(final Trade trade)
    {
        return trade.day() == venue.day() &&
            overrun.contains(trade.connection(Side.BUY)) && overrun.contains(trade.connection(Side.SELL));
    }

    // An order may be older than the reports that are kept. This reads every slot, so it is only for that rare case.
    private void findOldestOrder()
    {
        for (int slot = 0; slot < venue.pool().slotCount(); slot++)
        {
            if (venue.isOpen(slot) && venue.orders().isListed(slot) && venue.orders().entryTimeNs(slot) > closedNs)
            {
                firstEventSeq = Math.min(firstEventSeq, venue.orders().entrySeq(slot));
            }
        }
    }

    private void countAgain(final long number)
    {
        final Trade trade = venue.trades().get(number);
        final Instrument instrument = venue.instruments().get(trade.instrumentId());
        if (trade.busted() || trade.day() != venue.day() - 1 || number <= instrument.trading().uncountedTrades)
        {
            return;
        }
        trade.day(venue.day());
        final long notionalMinor = instrument.notionalMinor(trade.priceTicks(), trade.lots());
        for (final Side side : SIDES)
        {
            final int accountId = trade.accountId(side);
            count(venue.accountExposures(), accountId, trade, notionalMinor);
            count(venue.participantExposures(), venue.accounts().participantId(accountId), trade, notionalMinor);
        }
    }

    private static void count(final Exposures exposures, final int ownerId, final Trade trade, final long notionalMinor)
    {
        exposures.onTrade(exposures.obtain(ownerId, trade.instrumentId()), trade.lots(), notionalMinor);
    }

    private void useIdsAgain()
    {
        for (final Use each : uses)
        {
            venue.instruments().get(each.instrumentId).trading().hasNewerIds = true;
            if (!each.owner.hasUsedId(each.key))
            {
                each.owner.useId(each.key, 0);
            }
        }
        if (!uses.isEmpty())
        {
            venue.capacity().recount(venue);
        }
    }

    private void read(final Connection connection)
    {
        final ReportWindow reports = connection.reports();
        for (long seq = reports.last(); seq >= reports.first(); seq--)
        {
            // All kinds of reports begin with the same fields.
            header.wrap(reports.buffer(), reports.offset(seq));
            report.wrap(
                reports.buffer(), header.offset() + header.encodedLength(), header.blockLength(), header.version());
            if (isOfOldDay())
            {
                return;
            }
            if (ExecutionReportDecoder.TEMPLATE_ID == header.templateId())
            {
                onExecutionReport();
            }
        }
        hasAllIds &= 1 == reports.first();
        if (reports.first() > 1 && isOfNewDay() && venue.behaviour().has(Feature.KEPT_DAY_LIMITS))
        {
            overrun.add(connection.handle());
            firstEventSeq = Math.min(firstEventSeq, report.eventSeq());
        }
    }

    private void onExecutionReport()
    {
        // No report names the order whose id was reused.
        hasAllIds &= uses.size() < IDS_MAX && report.timeNs() > venue.shards().idReusedNs;
        if (hasAllIds && (ExecType.NEW == report.execType() || ExecType.REPLACED == report.execType()))
        {
            final Participant owner = venue.participants().get(report.participantId());
            clOrdId.read(report.buffer(), report.limit(), owner.hashSalt());
            uses.add(new Use(owner, clOrdId.key(owner.hashSalt()), report.instrumentId()));
        }
        if (isOfNewDay())
        {
            firstEventSeq = Math.min(firstEventSeq, report.eventSeq());
            if (ExecType.TRADE == report.execType())
            {
                firstTrade = Math.min(firstTrade, venue.lineage().trades().seq(report.matchId()));
            }
        }
    }

    // A prompt copy ends all orders, or a clock that is ahead would save some of the old day.
    private boolean isOfNewDay()
    {
        return report.timeNs() > closedNs && venue.timeNs() > closedNs + Controls.CLOCK_MARGIN_NS;
    }

    // Clocks differ. But a client of all shards counts the day's orders first, and what precedes that is surely old.
    private boolean isOfOldDay()
    {
        final boolean isCounted = report.eventSeq() <= venue.shards().dayCountedSeq;

        return report.timeNs() <= closedNs - (isCounted ? 0 : Controls.CLOCK_MARGIN_NS);
    }
}
