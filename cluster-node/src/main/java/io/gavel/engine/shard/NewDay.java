package io.gavel.engine.shard;

import io.gavel.engine.ClOrdId;
import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.market.Calendars;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ReportWindow;
import io.gavel.engine.participant.UsedIds;
import io.gavel.engine.risk.Exposures;
import io.gavel.engine.trade.Trade;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;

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
    private final Venue venue;
    private final long closedNs;
    private boolean hasAllIds = true;
    private long firstEventSeq = NONE;
    private long firstTrade = NONE;

    private record Use(UsedIds ids, long key)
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
        for (int index = 0; index < venue.participants().count(); index++)
        {
            for (final Connection connection : venue.participants().at(index).connections())
            {
                if (null != connection)
                {
                    read(connection.reports());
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
        calendars.closeDayBefore(firstEventSeq);
        for (long number = Math.max(firstTrade, venue.trades().oldest()); number <= venue.trades().newest(); number++)
        {
            countAgain(number);
        }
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
            if (!each.ids.contains(each.key))
            {
                each.ids.add(each.key, 0);
            }
        }
        if (!uses.isEmpty())
        {
            venue.capacity().recount(venue);
        }
    }

    private void read(final ReportWindow reports)
    {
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
    }

    private void onExecutionReport()
    {
        // No report names the order whose id was reused.
        hasAllIds &= uses.size() < IDS_MAX && report.timeNs() > venue.shards().idReusedNs;
        if (hasAllIds && (ExecType.NEW == report.execType() || ExecType.REPLACED == report.execType()))
        {
            final Participant owner = venue.participants().get(report.participantId());
            clOrdId.read(report.buffer(), report.limit(), owner.hashSalt());
            uses.add(new Use(owner.usedIds(), clOrdId.key(owner.hashSalt())));
        }
        // A prompt copy ends all orders, or a clock that is ahead would save some of the old day.
        if (report.timeNs() > closedNs && venue.timeNs() > closedNs + Controls.CLOCK_MARGIN_NS)
        {
            firstEventSeq = Math.min(firstEventSeq, report.eventSeq());
            if (ExecType.TRADE == report.execType())
            {
                firstTrade = Math.min(firstTrade, venue.lineage().trades().seq(report.matchId()));
            }
        }
    }

    // Clocks differ. But a client of all shards counts the day's orders first, and what precedes that is surely old.
    private boolean isOfOldDay()
    {
        final boolean isCounted = report.eventSeq() <= venue.shards().dayCountedSeq;

        return report.timeNs() <= closedNs - (isCounted ? 0 : Controls.CLOCK_MARGIN_NS);
    }
}
