package io.gavel.client.session;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelException;
import io.gavel.client.JournalException;
import io.gavel.client.Report;
import io.gavel.client.VenueRestore;
import io.gavel.client.journal.JournalWord;
import io.gavel.client.journal.SessionJournal;
import io.gavel.schema.RejectReason;
import io.gavel.venue.OrderParties;

/** The reports of a connection, put in order, on their way to the listener and to the commands that they answer. */
public final class ReportFlow
{
    private final ReportSequence sequence;
    private final CommandFlow commands;
    private final OrderInstruments orderInstruments;
    private final Listeners listeners;
    private final SessionJournal journal;
    private final boolean isFromJournal;
    // What the numbers of reports and commands belong to; 0 until a venue has told its id.
    private long venueId;
    private int epoch;
    private long epochAfterSeq;

    public ReportFlow(
        final long lastReportSeq,
        final CommandFlow commands,
        final OrderInstruments orderInstruments,
        final Listeners listeners,
        final SessionJournal journal)
    {
        isFromJournal = lastReportSeq == GavelClient.Context.FROM_NOW && journal != null &&
            journal.handledReportSeq() != JournalWord.NONE;
        sequence = new ReportSequence(isFromJournal ? journal.handledReportSeq() : lastReportSeq);
        this.commands = commands;
        this.orderInstruments = orderInstruments;
        this.listeners = listeners;
        this.journal = journal;
        venueId = journal == null ? 0 : journal.venueId();
        epoch = venueId == 0 ? 0 : journal.epoch();
        epochAfterSeq = venueId == 0 ? 0 : journal.epochAfterSeq();
    }

    public ReportSequence sequence()
    {
        return sequence;
    }

    long venueId()
    {
        return venueId;
    }

    int epoch()
    {
        return epoch;
    }

    long epochAfterSeq()
    {
        return epochAfterSeq;
    }

    /** The numbers belong to this venue and epoch from now on. */
    void epoch(final long newVenueId, final int newEpoch, final long afterSeq)
    {
        if (journal != null && (newVenueId != venueId || newEpoch != epoch))
        {
            journal.epoch(newVenueId, newEpoch, afterSeq);
        }
        venueId = newVenueId;
        epoch = newEpoch;
        epochAfterSeq = afterSeq;
    }

    /** Tells the application of a restore, and takes back the reports that it has lost. */
    void goBack(final int newEpoch, final long keptEventSeq, final long keptReportSeq)
    {
        final long last = sequence.isStarted() ? sequence.lastSeq() : keptReportSeq;
        final long kept = Math.min(last, keptReportSeq);
        orderInstruments.clear();
        listeners.onRestore(new VenueRestore(newEpoch, keptEventSeq, kept, last - kept));
        if (sequence.isStarted())
        {
            sequence.goBack(kept);
            handled(kept);
        }
    }

    /** Where the venue has not as many reports as were handled: why that can't be. */
    GavelException aheadOf(final long newestReportSeq, final boolean wasConnected, final int connectionId)
    {
        final long last = sequence.lastSeq();
        if (wasConnected)
        {
            return new GavelException("the venue has gone back: it sent report " + last +
                " before, and its newest is " + newestReportSeq +
                " now; it may have been restored from an older backup");
        }
        return isFromJournal ?
            new JournalException(journal + " is newer than the venue: report " + last + " was handled, and the " +
                "venue's newest of connection " + connectionId + " is " + newestReportSeq + ": the venue may have " +
                "been restored from an older backup. Nothing was sent. Look at the open orders and accounts, then " +
                "begin a new journal") :
            new GavelException("lastReportSeq " + last + " is beyond the newest report of connection " +
                connectionId + ", which is " + newestReportSeq + ": give the last one that was received");
    }

    /** Delivers a report where it lies. False where somebody needs it as an object: then nothing was done. */
    boolean onRawReport(final ReportView report, final long nowNs)
    {
        if (!listeners.isRawOnly() || !sequence.isPlainlyNext(report.reportSeq()) || !commands.takesRaw(report))
        {
            return false;
        }
        final long reportSeq = report.reportSeq();
        sequence.accept(reportSeq);
        handledBefore(reportSeq - 1);
        orderInstruments.onReport(report);
        listeners.onRawReport(report, report.parties());
        commands.onRawAnswer(report.clientSeq(), nowNs);
        handled(reportSeq);
        return true;
    }

    /** A report came; false where it is early, since others are missing before it. */
    public boolean onReport(final Report report, final OrderParties parties, final long nowNs)
    {
        final ReportSequence.Verdict verdict = sequence.accept(report.reportSeq());
        if (verdict == ReportSequence.Verdict.NEXT)
        {
            deliver(report, parties, nowNs);
            deliverHeld(nowNs);
        }
        else if (verdict == ReportSequence.Verdict.EARLY)
        {
            sequence.hold(report, parties);
        }
        return verdict != ReportSequence.Verdict.EARLY;
    }

    /**
     * The venue has sent again what it holds: what is older than that and missing is lost.
     *
     * @param firstHeldSeq oldest report that the venue holds.
     * @return true where this brought something new.
     */
    boolean onResumed(final long firstHeldSeq, final long lastReportSeq, final long nowNs)
    {
        final long before = sequence.lastSeq();
        if (sequence.isStarted())
        {
            handledBefore(before);
        }
        if (!sequence.isStarted())
        {
            sequence.startAfter(lastReportSeq);
            handled(lastReportSeq);
        }
        else if (lastReportSeq > before && firstHeldSeq > before + 1)
        {
            sequence.startAfter(firstHeldSeq - 1);
            orderInstruments.clear();
            listeners.onConnection((listener) -> listener.onReportsLost(before + 1, firstHeldSeq - 1));
            handled(firstHeldSeq - 1);
        }
        deliverHeld(nowNs);
        return sequence.lastSeq() != before;
    }

    /** The application's own number goes before the journal's, for a later process that gives none too. */
    private void handledBefore(final long reportSeq)
    {
        if (journal != null &&
            (journal.handledReportSeq() == JournalWord.NONE || journal.handledReportSeq() < reportSeq))
        {
            handled(reportSeq);
        }
    }

    private void deliverHeld(final long nowNs)
    {
        ReportSequence.Held held;
        while ((held = sequence.takeNext()) != null)
        {
            deliver(held.report(), held.parties(), nowNs);
        }
    }

    private void deliver(final Report report, final OrderParties parties, final long nowNs)
    {
        handledBefore(report.reportSeq() - 1);
        if (report instanceof ExecutionReport execution)
        {
            orderInstruments.onReport(execution);
            listeners.onExecution(execution, parties);
            // The router sends a command again that needs funds, unless it is a raw one.
            if (listeners.hasRaw() &&
                (execution.rejectReason() != RejectReason.NEEDS_FUNDS || commands.isRaw(execution)))
            {
                listeners.onRawReport(commands.forRaw(execution), parties);
            }
        }
        commands.onAnswer(report, nowNs);
        handled(report.reportSeq());
    }

    /** Only what the application was given counts: a process that dies before this is given the report again. */
    private void handled(final long reportSeq)
    {
        if (journal != null)
        {
            journal.handled(reportSeq);
        }
    }
}
