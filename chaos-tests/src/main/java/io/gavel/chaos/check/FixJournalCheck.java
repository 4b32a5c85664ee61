package io.gavel.chaos.check;

import io.gavel.chaos.load.FixJournal;
import io.gavel.chaos.load.FixJournal.Received;
import io.gavel.chaos.load.FixJournal.Report;
import io.gavel.chaos.load.FixJournal.Request;
import io.gavel.schema.ExecType;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/** Holds what one FIX initiator sent and received against the recorded events. */
final class FixJournalCheck
{
    private final List<Report> reports = new ArrayList<>();
    private final Set<Long> closedOrders = new HashSet<>();

    /** An event of this trader. */
    void onEvent(final Report report)
    {
        if (report.changesOrder())
        {
            reports.add(report);
            if (report.leavesQtyLots() == 0)
            {
                closedOrders.add(report.orderId());
            }
        }
    }

    /** The newest event that the trader has to hear of: 0 where there is none. */
    long lastEventSeq()
    {
        return reports.isEmpty() ? 0 : reports.get(reports.size() - 1).eventSeq();
    }

    void check(final FixJournal journal, final Violations violations)
    {
        final String who = journal.trader() + ": ";
        final List<Report> told =
            journal.received().stream().map(Received::report).filter(Report::changesOrder).toList();
        if (violations.compare(who + "the session", reports, told))
        {
            violations.check(reports.equals(told), DIVERGED, who + "the reports are out of order");
        }
        final Map<String, Report> answers = new HashMap<>();
        journal.received().stream().filter(Received::isAnswer).forEach(answer -> violations.check(
            answers.putIfAbsent(answer.clOrdId(), answer.report()) == null, DUPLICATED,
            who + "a second answer is " + answer));
        for (final Request request : journal.requests())
        {
            final Report answer = answers.get(request.clOrdId());
            final Report order = answers.get(request.origClOrdId());
            violations.check(answer != null, UNRESOLVED, who + request + " has no answer");
            if (answer != null && order != null && answer.execType() != ExecType.REJECTED)
            {
                // The traders give no reason for a refusal but that they come too late.
                violations.check(
                    answer.changesOrder() ? answer.orderId() == order.orderId() :
                    closedOrders.contains(order.orderId()),
                    LOST, who + request + " for the open order " + order.orderId() + " was answered by " + answer);
            }
        }
        journal.requests().forEach(request -> answers.remove(request.clOrdId()));
        answers.keySet().forEach(clOrdId -> violations.add(DIVERGED, who + "never sent " + clOrdId));
    }
}
