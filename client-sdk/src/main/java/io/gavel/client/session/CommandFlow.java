package io.gavel.client.session;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelException;
import io.gavel.client.RawReport;
import io.gavel.client.Report;
import io.gavel.client.journal.SessionJournal;
import io.gavel.client.transport.Transport;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;

import java.util.Queue;
import java.util.concurrent.TimeUnit;

/** The commands of a connection, from the application's queue over the wire to their answers. */
public final class CommandFlow
{
    /** Where no answer to what is in flight comes for this time, the connection is to be resumed, to find out why. */
    public static final long STALL_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);

    /** Commands sent before the transport is polled again. */
    private static final int SEND_BATCH = 128;

    private final Queue<Command> queue;
    private final CommandRecovery recovery;
    private final SessionJournal journal;
    private final PendingCommands pending = new PendingCommands();
    private int window = 1;
    private long lastProgressNs;
    // No command from this one on was sent before the last restore.
    private long firstSeqOfEpoch = Long.MAX_VALUE;

    public CommandFlow(final Queue<Command> queue, final CommandRecovery recovery, final SessionJournal journal)
    {
        this.queue = queue;
        this.recovery = recovery;
        this.journal = journal;
        recovery.load(pending);
    }

    PendingCommands pending()
    {
        return pending;
    }

    /** The venue expects this command next: gives why that can't be, null where it can. */
    GavelException align(final long nextClientSeq)
    {
        if (!pending.isStarted())
        {
            pending.start(nextClientSeq);
            recovery.onSkipped(nextClientSeq);
        }
        return recovery.align(pending, nextClientSeq);
    }

    /**
     * A restore has lost the commands from this one on. The restored venue's instruments must be known.
     *
     * @param isEpochLost whether it has lost all since the restore before. A better copy may then have other commands
     *                    under the numbers of those that were first sent since.
     */
    void goBack(final long nextClientSeq, final boolean isEpochLost)
    {
        recovery.goBack(pending, isEpochLost ? Math.min(nextClientSeq, firstSeqOfEpoch) : nextClientSeq);
        firstSeqOfEpoch = nextClientSeq + recovery.screen(queue, isEpochLost);
    }

    /** The venue has executed the commands before this one. Those that have a sequence keep it. */
    void skipTo(final long nextClientSeq)
    {
        if (pending.isStarted() && nextClientSeq > pending.nextSeq())
        {
            pending.skipTo(nextClientSeq);
            pending.advance();
            recovery.onSkipped(nextClientSeq);
            if (journal != null)
            {
                journal.nextClientSeq(nextClientSeq);
            }
        }
    }

    /** Why the conversation has to end, as an answer shows; null where it hasn't. */
    GavelException conflict()
    {
        return recovery.conflict();
    }

    /** The journal keeps what this cycle brought. */
    public void keep()
    {
        if (journal != null)
        {
            journal.forceWhereDirty();
        }
    }

    /** What is unanswered is sent again, and new commands may follow. */
    public void restart(final int newWindow, final long nowNs)
    {
        window = Math.min(Math.max(1, newWindow), SessionJournal.WINDOW_MAX);
        pending.resend();
        lastProgressNs = nowNs;
        recovery.onLive();
    }

    /** Whether nothing that was sent has been answered for too long. */
    boolean isStalled(final long nowNs)
    {
        return pending.isAnyInFlight() && nowNs - lastProgressNs > STALL_TIMEOUT_NS;
    }

    /** Sends what is due, as far as the window lets it; 0 where there was nothing to do. */
    public int send(final long nowNs, final Transport transport)
    {
        sequence();
        int sent = 0;
        while (sent < SEND_BATCH && pending.sendSeq() != pending.nextSeq())
        {
            if (!pending.isAnyInFlight())
            {
                lastProgressNs = nowNs;
            }
            final long seq = pending.sendSeq();
            final Command command = pending.get(seq);
            final DirectBuffer message = command.message(seq);
            if (!transport.send(message, 0, message.capacity()))
            {
                break;
            }
            command.sent(seq);
            pending.sent();
            sent++;
        }
        return sent;
    }

    /** Gives sequences to what waits, and has the journal know them before any of it is sent. */
    private void sequence()
    {
        if (!pending.isAllSent())
        {
            return;
        }
        boolean isAny = false;
        for (int i = 0; i < SEND_BATCH && pending.size() < window; i++)
        {
            final Command waiting = recovery.poll();
            final Command command = waiting != null ? waiting : queue.poll();
            if (command == null)
            {
                break;
            }
            if (recovery.refuse(command, false))
            {
                continue;
            }
            if (journal != null)
            {
                journal.sequenced(command.journalPosition(), pending.nextSeq());
                journal.nextClientSeq(pending.nextSeq() + 1);
            }
            pending.add(command);
            isAny = true;
        }
        if (isAny && journal != null)
        {
            journal.force();
        }
    }

    /** A report answers the command, unless it was answered before. */
    public void onAnswer(final Report report, final long nowNs)
    {
        final long clientSeq = report.clientSeq();
        final Command command = clientSeq == 0 ? null : pending.get(clientSeq);
        if (clientSeq != 0)
        {
            lastProgressNs = nowNs;
        }
        if (command != null && recovery.isAnswerTo(command, report))
        {
            pending.remove(clientSeq);
            command.onAnswer(report);
            settled(command, clientSeq);
        }
    }

    /** Whether a report answers no command, or plainly one that has no future. */
    boolean takesRaw(final RawReport report)
    {
        return report.clientSeq() == 0 ||
            pending.get(report.clientSeq()) instanceof RawCommand command && command.isPlainlyAnsweredBy(report);
    }

    boolean isRaw(final ExecutionReport report)
    {
        return report.clientSeq() != 0 && pending.get(report.clientSeq()) instanceof RawCommand;
    }

    /** A report as the raw listener gets it. */
    ExecutionReport forRaw(final ExecutionReport report)
    {
        return report.clientSeq() != 0 && pending.get(report.clientSeq()) instanceof RawCommand command ?
            command.named(report) : report;
    }

    /** The application has had a report that {@link #takesRaw} took. */
    void onRawAnswer(final long clientSeq, final long nowNs)
    {
        if (clientSeq != 0)
        {
            lastProgressNs = nowNs;
            settled(pending.remove(clientSeq), clientSeq);
        }
    }

    /** What came of the command is known, unless it was answered before. */
    void onOutcome(
        final long clientSeq, final long resultId, final long eventSeq, final RejectReason reason, final long nowNs)
    {
        lastProgressNs = nowNs;
        final Command command = pending.remove(clientSeq);
        if (command != null)
        {
            command.onAnswer(command.outcome(clientSeq, resultId, eventSeq, reason));
            settled(command, clientSeq);
        }
    }

    /** The application was told: only now may the journal forget the command. */
    private void settled(final Command command, final long clientSeq)
    {
        if (journal != null)
        {
            journal.answeredTo(clientSeq);
            journal.answered(command.journalPosition());
        }
        command.release();
    }

    /**
     * The venue did not take a command.
     *
     * @return true where its sequence was not used up, so that those after it have to be sent again under others.
     */
    boolean onRefused(final long clientSeq, final long expectedClientSeq, final RejectReason reason, final long nowNs)
    {
        lastProgressNs = nowNs;
        final boolean isUsedUp = clientSeq > 0 && clientSeq < expectedClientSeq;
        final long seq = clientSeq > 0 ? clientSeq : expectedClientSeq;
        final Command command = pending.get(seq);
        if (command == null)
        {
            return false;
        }
        if (!isUsedUp && journal != null)
        {
            // A later process, with another venue's build perhaps, must not send what was said to be refused.
            journal.withdrawn(command.journalPosition());
            journal.force();
        }
        command.fail(new CommandRejectedException("the venue did not take " + command + ": " + reason +
            explanation(reason), reason));
        if (isUsedUp)
        {
            pending.remove(seq);
            settled(command, seq);
        }
        else
        {
            withdraw(seq, command);
        }
        return !isUsedUp;
    }

    private static String explanation(final RejectReason reason)
    {
        return switch (reason)
        {
            case CLIENT_SEQ_TOO_OLD -> "; it was executed, and what came of it is no longer known there";
            case THROTTLED -> "; too many of your commands were refused or changed nothing, so stop repeating them";
            default -> "";
        };
    }

    private void withdraw(final long seq, final Command command)
    {
        final long oldNextSeq = pending.nextSeq();
        pending.withdraw(seq);
        if (journal != null)
        {
            // What is not executed may have any sequence from here on, or none, wherever the process dies.
            journal.answered(command.journalPosition());
            journal.nextClientSeq(seq);
            for (long moved = seq; moved < oldNextSeq - 1; moved++)
            {
                final Command next = pending.get(moved);
                if (next != null)
                {
                    journal.sequenced(next.journalPosition(), moved);
                }
            }
            journal.nextClientSeq(oldNextSeq - 1);
            journal.force();
        }
    }

    /** No answer will come to what was taken from the queue. */
    void failPending(final Throwable cause)
    {
        for (long seq = pending.baseSeq(); seq != pending.nextSeq(); seq++)
        {
            final Command command = pending.get(seq);
            if (command != null)
            {
                command.fail(cause);
            }
        }
        for (Command waiting = recovery.poll(); waiting != null; waiting = recovery.poll())
        {
            waiting.fail(cause);
        }
    }

    /** No answer will come to what waits in the queue. */
    void failQueued(final Throwable cause)
    {
        Command command;
        while ((command = queue.poll()) != null)
        {
            command.fail(cause);
        }
    }
}
