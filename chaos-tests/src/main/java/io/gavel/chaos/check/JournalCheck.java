package io.gavel.chaos.check;

import io.gavel.chaos.load.Answer;
import io.gavel.chaos.load.CommandKind;
import io.gavel.chaos.load.Journal;
import io.gavel.chaos.load.ReceivedReport;
import io.gavel.chaos.load.SentCommand;
import io.gavel.schema.ExecType;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/**
 * Compares a broker's journal with what the events say: every command that was answered is there once, as it was
 * answered; nothing is there that nobody sent; what was unknown to the broker is resolved, and truly so; and the
 * broker was told of every execution once, in order.
 */
record JournalCheck(Violations violations)
{
    void check(final Journal.Pages pages, final AnswerLog.Log log)
    {
        final String who = pages.journal().broker();
        pages.problems().forEach(problem -> violations.add(UNRESOLVED, problem));
        checkCommands(who, pages.commands(), new HashMap<>(log.executed()));
        checkReports(who, pages.reports(), log.reports());
    }

    /** The same with the log of each shard. A command belongs to the shard that has its answer, or else to shard 0. */
    void check(final Journal.Pages pages, final List<AnswerLog.Log> logs)
    {
        final Map<Integer, List<SentCommand>> commands =
            pages.commands().stream().collect(Collectors.groupingBy(command -> shardOf(command.answer(), logs)));
        for (int id = 0; id < logs.size(); id++)
        {
            final Journal.Pages own = id == 0 ? pages : pages.journal().ofShard(id).take();
            check(new Journal.Pages(own.journal(), commands.getOrDefault(id, List.of()), own.reports(), own.problems()),
                logs.get(id));
        }
    }

    private static int shardOf(final Answer answer, final List<AnswerLog.Log> logs)
    {
        for (int id = 1; answer != null && id < logs.size(); id++)
        {
            final AnswerLog.Executed event = logs.get(id).executed().get(answer.clientSeq());
            if (event != null && event.eventSeq() == answer.eventSeq() && event.orderId() == answer.orderId())
            {
                return id;
            }
        }
        return 0;
    }

    private void checkCommands(
        final String who, final List<SentCommand> commands, final Map<Long, AnswerLog.Executed> executed)
    {
        final Set<String> refused = new HashSet<>();
        final Set<String> answered = new HashSet<>();
        for (final SentCommand command : commands)
        {
            final Answer answer = command.answer();
            if (command.isUnknown())
            {
                violations.add(UNRESOLVED, who + ": " + command + " has no answer" +
                    (command.failure() == null ? "" : ": " + command.failure()));
            }
            else if (command.isRefused())
            {
                refused.add(command.clOrdId());
            }
            else
            {
                answered.add(command.clOrdId());
                checkAnswer(who, command, answer, executed.remove(answer.clientSeq()));
            }
        }
        executed.forEach((clientSeq, event) ->
        {
            final boolean isRefused = refused.contains(event.clOrdId());
            final boolean isAgain = answered.contains(event.clOrdId()) &&
                (event.execType() == ExecType.NEW || event.execType() == ExecType.REPLACED);
            violations.add(isRefused || isAgain ? DUPLICATED : DIVERGED, who + ": event " + event.eventSeq() +
                " answers command " + clientSeq + " (" + event.execType() + ", clOrdId " + event.clOrdId() +
                (isRefused ? "), which the broker was told was refused" : isAgain ? "), which was executed before" :
                "), which the broker did not send or was not told of"));
        });
    }

    private void checkAnswer(
        final String who, final SentCommand command, final Answer answer, final AnswerLog.Executed event)
    {
        if (event == null)
        {
            violations.add(LOST, who + ": " + command + " was answered as command " + answer.clientSeq() +
                " by event " + answer.eventSeq() + ", but no event answers it, or one answers two commands");
            return;
        }
        violations.check(event.eventSeq() == answer.eventSeq() && event.execType() == answer.execType() &&
            event.orderId() == answer.orderId() &&
            (!isOfNewId(command.kind(), event.execType()) || event.clOrdId().equals(command.clOrdId())), DIVERGED,
            who + ": " + command + " was answered by " + answer + ", but the event is " + event);
    }

    // What does not change an order tells of the order as it was.
    private static boolean isOfNewId(final CommandKind kind, final ExecType execType)
    {
        return kind != CommandKind.CANCEL && execType != ExecType.REPLACE_REJECTED;
    }

    private void checkReports(
        final String who, final List<ReceivedReport> received, final List<ReceivedReport> recorded)
    {
        long last = 0;
        int next = 0;
        for (final ReceivedReport report : received)
        {
            violations.check(report.reportSeq() > last, DUPLICATED, who + ": report " + report.reportSeq() +
                " was delivered behind report " + last);
            last = Math.max(last, report.reportSeq());
            while (next < recorded.size() && recorded.get(next).reportSeq() < report.reportSeq())
            {
                notDelivered(who, recorded.get(next++));
            }
            if (next < recorded.size() && recorded.get(next).reportSeq() == report.reportSeq())
            {
                violations.check(recorded.get(next).equals(report), DIVERGED, who + ": report " + report.reportSeq() +
                    " was delivered as " + report + ", recorded as " + recorded.get(next));
                next++;
            }
            else
            {
                violations.add(DIVERGED, who + ": report " + report.reportSeq() + " was delivered, and no event is it");
            }
        }
        while (next < recorded.size())
        {
            notDelivered(who, recorded.get(next++));
        }
    }

    private void notDelivered(final String who, final ReceivedReport report)
    {
        violations.add(LOST, who + ": report " + report.reportSeq() + " (event " + report.eventSeq() +
            ") was never delivered");
    }
}
