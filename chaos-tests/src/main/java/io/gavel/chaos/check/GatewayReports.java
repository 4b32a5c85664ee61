package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.LOST;

import io.gavel.chaos.load.FixJournal;
import io.gavel.chaos.load.HttpJournal;
import io.gavel.schema.EventsMergedDecoder;
import io.gavel.schema.ExecutionReportDecoder;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The reports that the client gateway owes its traders, numbered as in the one sequence of all shards: shard 0's events
 * follow each other, and each EventsMerged is followed by the events that it names. The other shards' events have to be
 * read before those of shard 0. The numbers are those of a venue that was never restored.
 */
final class GatewayReports
{
    private final Map<Integer, HttpJournalCheck> httpTraders = new TreeMap<>();
    private final Map<Integer, FixJournalCheck> fixTraders = new HashMap<>();
    private final Map<Integer, Deque<Unplaced>> unplaced = new HashMap<>();
    private final Map<Integer, Long> mergedSeqs = new HashMap<>();
    // The sum of mergedSeqs.
    private long merged;

    private record Unplaced(int participantId, HttpJournal.Report http, HttpJournal.Order order, FixJournal.Report fix)
    {
    }

    void onReport(final int shardId, final ExecutionReportDecoder event)
    {
        final Unplaced report = new Unplaced(event.participantId(), HttpJournal.Report.of(event),
            HttpJournal.Order.of(event), FixJournal.Report.of(event));
        if (shardId == 0)
        {
            place(report, merged);
        }
        else
        {
            unplaced(shardId).add(report);
        }
    }

    void onMerged(final EventsMergedDecoder event)
    {
        final long ofOthers = merged - mergedSeqs.getOrDefault(event.shardId(), 0L);
        final Deque<Unplaced> reports = unplaced(event.shardId());
        while (!reports.isEmpty() && reports.peek().http.eventSeq() <= event.upToSeq())
        {
            place(reports.remove(), event.eventSeq() + ofOthers);
        }
        mergedSeqs.put(event.shardId(), event.upToSeq());
        merged = ofOthers + event.upToSeq();
    }

    private Deque<Unplaced> unplaced(final int shardId)
    {
        return unplaced.computeIfAbsent(shardId, id -> new ArrayDeque<>());
    }

    private void place(final Unplaced report, final long eventsOfOthers)
    {
        final HttpJournal.Report http = report.http;
        final FixJournal.Report fix = report.fix;
        final long place = http.eventSeq() + eventsOfOthers;
        httpTrader(report.participantId).onEvent(
            new HttpJournal.Report(place, http.execType(), http.orderId(), http.clOrdId(), http.tradedLots()),
            report.order);
        fixTrader(report.participantId).onEvent(
            new FixJournal.Report(place, fix.execType(), fix.orderId(), fix.cumQtyLots(), fix.leavesQtyLots()));
    }

    /** At rest, every report has its place. */
    void conclude(final Violations violations)
    {
        unplaced.forEach((shardId, reports) -> violations.check(reports.isEmpty(), LOST,
            reports.size() + " reports of shard " + shardId + " have no place in the one sequence"));
    }

    /** By participant: how many orders, trades and cancels its stream has to tell of. */
    Map<Integer, Integer> counts()
    {
        final Map<Integer, Integer> counts = new TreeMap<>();
        httpTraders.forEach((participantId, check) -> counts.put(participantId, check.reportCount()));
        return counts;
    }

    HttpJournalCheck httpTrader(final int participantId)
    {
        return httpTraders.computeIfAbsent(participantId, id -> new HttpJournalCheck());
    }

    FixJournalCheck fixTrader(final int participantId)
    {
        return fixTraders.computeIfAbsent(participantId, id -> new FixJournalCheck());
    }
}
