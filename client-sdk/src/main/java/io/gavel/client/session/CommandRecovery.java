package io.gavel.client.session;

import io.gavel.client.FencedException;
import io.gavel.client.GavelException;
import io.gavel.client.JournalException;
import io.gavel.client.RecoveredCommand;
import io.gavel.client.Recovery;
import io.gavel.client.Report;
import io.gavel.client.journal.JournalWord;
import io.gavel.client.journal.SessionJournal;
import io.gavel.client.query.InstrumentCache;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;

/** What an earlier process left open, on its way to being resolved. */
public final class CommandRecovery
{
    private final SessionJournal journal;
    private final Recovery policy;
    private final Duration deadline;
    private final Listeners listeners;
    private final InstrumentCache instruments;
    private final RestoreGuard guard;
    private final ArrayDeque<Command> waiting = new ArrayDeque<>();
    private final List<JournalledCommand> withdrawn = new ArrayList<>();
    private long answeredTo;
    // The first command that the journal has numbered, has no answer to, and lacks. A killed process leaves none.
    private long firstLostSeq = Long.MAX_VALUE;
    private boolean isAligned;
    private boolean isLive;
    private int open;
    private int told;
    private GavelException conflict;

    public CommandRecovery(
        final SessionJournal journal,
        final ClientSettings settings,
        final Listeners listeners,
        final InstrumentCache instruments)
    {
        this.journal = journal;
        policy = settings.recovery();
        deadline = settings.recoveryDeadline();
        this.listeners = listeners;
        this.instruments = instruments;
        guard = new RestoreGuard(instruments);
        isAligned = journal == null;
        answeredTo = journal == null || journal.answeredTo() == JournalWord.NONE ? 0 : journal.answeredTo();
    }

    /** Puts what had a sequence among the unanswered commands, before anything is known of the venue. */
    public void load(final PendingCommands pending)
    {
        if (journal == null)
        {
            return;
        }
        for (final SessionJournal.Entry entry : journal.takeUnanswered())
        {
            final JournalledCommand command = new JournalledCommand(entry, this, instruments);
            open++;
            if (entry.state() == JournalWord.WITHDRAWN)
            {
                withdrawn.add(command);
            }
            else if (entry.state() == 0)
            {
                waiting.add(command);
            }
            else
            {
                begin(pending, entry.state());
                pending.add(command);
            }
        }
        if (journal.nextClientSeq() != JournalWord.NONE)
        {
            begin(pending, journal.nextClientSeq());
        }
        if (pending.isStarted() && journal.answeredTo() != JournalWord.NONE)
        {
            firstLostSeq = answeredTo + 1;
            while (pending.get(firstLostSeq) != null)
            {
                firstLostSeq++;
            }
        }
    }

    private static void begin(final PendingCommands pending, final long seq)
    {
        if (!pending.isStarted())
        {
            pending.start(seq);
        }
        pending.skipTo(seq);
    }

    /**
     * The venue expects this command next. What an earlier process numbered from there on was not executed under that
     * number, and never will be.
     *
     * @return why that can't be; null where it can.
     */
    GavelException align(final PendingCommands pending, final long nextClientSeq)
    {
        if (isAligned)
        {
            return null;
        }
        if (nextClientSeq <= answeredTo)
        {
            return new JournalException(journal + " is newer than the venue, which has answered command " +
                answeredTo + " before, and expects " + nextClientSeq + " now: the venue may have been restored from " +
                "an older backup. Nothing was sent. Look at the open orders and accounts, then begin a new journal");
        }
        if (nextClientSeq > pending.nextSeq())
        {
            return usedWithoutJournal("the venue expects command " + nextClientSeq + ", and the newest of the " +
                "journal is " + (pending.nextSeq() - 1));
        }
        if (firstLostSeq < nextClientSeq)
        {
            // A record that has lost its number would be sent a second time.
            return new JournalException(journal + " lacks command " + firstLostSeq + ", which the venue has " +
                "executed: a power cut may have cut the file short. Nothing was sent. Look at the open orders and " +
                "the executions, then begin a new journal");
        }
        unsequence(pending, nextClientSeq);
        final List<JournalledCommand> rest = new ArrayList<>();
        waiting.forEach((command) -> rest.add((JournalledCommand)command));
        rest.sort(Comparator.comparingLong(Command::journalPosition));
        waiting.clear();
        isAligned = true;
        final Instant now = Instant.now();
        for (final JournalledCommand command : rest)
        {
            if (policy == Recovery.RESEND && !command.expireIfOlderThan(deadline, now))
            {
                waiting.add(command);
            }
            else
            {
                withdrawn.add(command);
            }
        }
        tellWithdrawn();
        return null;
    }

    /** The venue has executed the commands before this one, and the journal need not account for them. */
    void onSkipped(final long nextClientSeq)
    {
        firstLostSeq = Long.MAX_VALUE;
        if (journal != null)
        {
            journal.answeredTo(nextClientSeq - 1);
        }
    }

    /** A restore has lost the commands from this one on. Those that have no answer are numbered anew. */
    void goBack(final PendingCommands pending, final long nextClientSeq)
    {
        answeredTo = Math.min(answeredTo, nextClientSeq - 1);
        if (journal != null)
        {
            journal.goBack(nextClientSeq);
        }
        unsequence(pending, Math.min(nextClientSeq, pending.nextSeq()));
    }

    /** Fails what a restore has made unsafe, also in the queue. Gives how many commands still wait before the queue. */
    int screen(final Queue<Command> queue, final boolean isEpochLost)
    {
        guard.onRestore(isEpochLost, isAligned);
        waiting.removeIf((command) -> refuse(command, true));
        final int kept = waiting.size();
        for (int left = isAligned ? queue.size() : 0; left > 0 && queue.peek() != null; left--)
        {
            waiting.add(queue.poll());
        }
        waiting.removeIf((command) -> refuse(command, true));
        return kept;
    }

    /** Fails a command that has no sequence, if the guard refuses it. */
    boolean refuse(final Command command, final boolean isOld)
    {
        final GavelException refusal = guard.refusalOf(command, isOld);
        if (refusal == null)
        {
            return false;
        }
        if (journal != null)
        {
            journal.withdrawn(command.journalPosition());
            journal.force();
        }
        command.fail(refusal);
        if (journal != null)
        {
            journal.answered(command.journalPosition());
        }
        return true;
    }

    private void unsequence(final PendingCommands pending, final long nextClientSeq)
    {
        if (journal != null && pending.isStarted())
        {
            journal.nextClientSeq(nextClientSeq);
        }
        while (pending.nextSeq() > nextClientSeq)
        {
            final Command command = pending.removeNewest();
            if (command != null)
            {
                if (journal != null)
                {
                    journal.sequenced(command.journalPosition(), 0);
                }
                waiting.addFirst(command);
            }
        }
    }

    /** What was said to be not executed must never be, so the journal knows it before the application. */
    private void tellWithdrawn()
    {
        withdrawn.forEach((command) -> journal.withdrawn(command.journalPosition()));
        if (!withdrawn.isEmpty())
        {
            journal.force();
        }
        for (final JournalledCommand command : withdrawn)
        {
            command.withdraw();
            journal.answered(command.journalPosition());
        }
        withdrawn.clear();
    }

    private JournalException usedWithoutJournal(final String found)
    {
        return new JournalException(journal + " does not fit: " + found + ". The connection was used without it. " +
            "Nothing was sent. Look at the open orders and the executions, then begin a new journal");
    }

    /** Whether the report can be the answer; where it can't, somebody else has used the sequence. */
    boolean isAnswerTo(final Command command, final Report report)
    {
        if (command.isAnsweredBy(report))
        {
            return true;
        }
        conflict = command instanceof JournalledCommand ?
            usedWithoutJournal("command " + report.clientSeq() + " is " + command +
                " there, and the venue has executed another one under that number") :
            new FencedException("command " + report.clientSeq() + " is " + command + " here, and the " +
                "venue has executed another one under that number: somebody else used the connection of the same " +
                "participant meanwhile; use another connectionId to run side by side");
        return false;
    }

    /** Why the conversation has to end; null where it hasn't. */
    GavelException conflict()
    {
        return conflict;
    }

    /** The next command to be sent; null where there is none. */
    public Command poll()
    {
        return waiting.poll();
    }

    /** What became of a command is known. */
    void onResolved(final RecoveredCommand command)
    {
        listeners.onRecovered(command);
        open--;
        told++;
        completeWhereDone();
    }

    /** The connection is resumed. */
    void onLive()
    {
        if (!isLive)
        {
            isLive = true;
            completeWhereDone();
        }
    }

    private void completeWhereDone()
    {
        if (isLive && journal != null && open == 0)
        {
            // Never again: nothing is added to what is open.
            open = -1;
            listeners.onRecoveryComplete(told);
        }
    }
}
