package io.gavel.chaos.check;

import io.gavel.chaos.load.HttpJournal;
import io.gavel.chaos.load.HttpJournal.Claim;
import io.gavel.chaos.load.HttpJournal.Entry;
import io.gavel.chaos.load.HttpJournal.Order;
import io.gavel.chaos.load.HttpJournal.Report;
import io.gavel.schema.ExecType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

/** Holds what the client gateway told one trader, by answers, stream and records, against the recorded events. */
final class HttpJournalCheck
{
    private final List<Report> reports = new ArrayList<>();
    private final Map<Long, Order> orders = new HashMap<>();

    /** An event of this trader, with the order as it leaves it. */
    void onEvent(final Report report, final Order order)
    {
        if (report.changesOrder())
        {
            reports.add(report);
            orders.put(order.orderId(), order);
        }
    }

    /** The newest event that the trader has to hear of: 0 where there is none. */
    long lastEventSeq()
    {
        return reports.isEmpty() ? 0 : reports.get(reports.size() - 1).eventSeq();
    }

    int reportCount()
    {
        return reports.size();
    }

    void check(final HttpJournal journal, final Violations violations)
    {
        final String who = journal.trader() + ": ";
        checkAnswers(who, journal.answers(), violations);
        if (violations.compare(who + "the stream", reports, journal.streamed()))
        {
            violations.check(reports.equals(journal.streamed()), DIVERGED, who + "the stream is out of order");
        }
        violations.compare(who + "the list of orders", orders.values(), journal.orders());
        violations.compare(who + "the list of executions", reports(ExecType.TRADE), journal.trades());
    }

    private List<Report> reports(final ExecType execType)
    {
        return reports.stream().filter(report -> report.execType() == execType).toList();
    }

    private void checkAnswers(final String who, final List<Entry> answers, final Violations violations)
    {
        final Map<String, Long> placed = new HashMap<>();
        reports(ExecType.NEW).forEach(report -> violations.check(
            placed.putIfAbsent(report.clOrdId(), report.orderId()) == null, DUPLICATED,
            who + "a second order was made by " + report));
        final Set<Long> canceled = reports(ExecType.CANCELED).stream().map(Report::orderId).collect(Collectors.toSet());
        for (final Entry answer : answers)
        {
            final Order order = orders.get(placed.get(answer.clOrdId()));
            final boolean isTrue = switch (answer.claim())
            {
                case ACCEPTED -> order != null && order.orderId() == answer.orderId();
                case ABSENT -> order == null;
                case CANCELED -> canceled.contains(answer.orderId());
                case CLOSED -> order != null && order.leavesQtyLots() == 0;
            };
            if (!isTrue)
            {
                // Whoever hears that an order is absent places another.
                violations.add(answer.claim() == Claim.ABSENT ? DUPLICATED : LOST,
                    who + "was told " + answer + ", but the events have " + order);
            }
        }
        answers.forEach(answer -> placed.remove(answer.clOrdId()));
        placed.keySet().forEach(clOrdId -> violations.add(DIVERGED, who + "never heard of its order " + clOrdId));
    }
}
