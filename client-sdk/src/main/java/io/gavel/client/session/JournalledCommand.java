package io.gavel.client.session;

import io.gavel.client.CommandKind;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ExecutionReport;
import io.gavel.venue.Listing;
import io.gavel.client.RecoveredCommand;
import io.gavel.client.RecoveredCommand.Outcome;
import io.gavel.client.Report;
import io.gavel.client.journal.JournalWord;
import io.gavel.client.journal.SessionJournal;
import io.gavel.client.query.InstrumentCache;
import io.gavel.schema.RejectReason;
import java.time.Duration;
import java.time.Instant;
import org.agrona.concurrent.UnsafeBuffer;

/** A command of an earlier process, whose caller is gone: the application is told what became of it. */
final class JournalledCommand extends Command
{
    private final Instant handedIn;
    private final CommandRecovery recovery;
    private final InstrumentCache instruments;
    private long clientSeq;
    private RejectReason withdrawalReason = RejectReason.NONE;

    JournalledCommand(
        final SessionJournal.Entry entry, final CommandRecovery recovery, final InstrumentCache instruments)
    {
        super(new UnsafeBuffer(entry.command()));
        this.recovery = recovery;
        this.instruments = instruments;
        clientSeq = entry.state() == JournalWord.WITHDRAWN ? 0 : entry.state();
        handedIn = Instant.ofEpochMilli(entry.handedInMs());
        journalPosition(entry.position());
    }

    @Override
    protected void sent(final long seq)
    {
        clientSeq = seq;
    }

    @Override
    protected Listing instrument(final int instrumentId)
    {
        return instruments.get(instrumentId);
    }

    @Override
    protected void onAnswer(final Report report)
    {
        if (report.rejectReason() == RejectReason.NEEDS_FUNDS)
        {
            // The process that would have fetched the funds is gone.
            resolved(orderId(), Outcome.NOT_EXECUTED, RejectReason.NEEDS_FUNDS, null);
            return;
        }
        final long reported = report instanceof ExecutionReport execution ? execution.orderId() : 0;
        resolved(reported != 0 ? reported : orderId(), report.isRejected() ? Outcome.REJECTED : Outcome.EXECUTED,
            report.rejectReason(), report);
    }

    /** Whether it is an order or a replace that is too old to be sent. To cancel or to stop is never too late. */
    boolean expireIfOlderThan(final Duration deadline, final Instant now)
    {
        final boolean mayTrade = commandKind() == CommandKind.NEW_ORDER || commandKind() == CommandKind.REPLACE;
        // After a reboot, the clock may be behind.
        final boolean isLate = mayTrade && Duration.between(handedIn, now).abs().compareTo(deadline) > 0;
        withdrawalReason = isLate ? RejectReason.DEADLINE_PASSED : RejectReason.NONE;
        return isLate;
    }

    /** The venue has not executed it, and it is not sent again. */
    void withdraw()
    {
        clientSeq = 0;
        resolved(orderId(), Outcome.NOT_EXECUTED, withdrawalReason, null);
    }

    /** Where the conversation ends it stays in the journal, and the next process resolves it. */
    @Override
    protected void fail(final Throwable cause)
    {
        if (cause instanceof CommandRejectedException rejected)
        {
            resolved(orderId(), rejected.reason() == RejectReason.CLIENT_SEQ_TOO_OLD ?
                Outcome.UNKNOWN : Outcome.NOT_EXECUTED, rejected.reason(), null);
        }
    }

    private void resolved(
        final long knownOrderId, final Outcome outcome, final RejectReason reason, final Report report)
    {
        recovery.onResolved(new RecoveredCommand(
            clientSeq, commandKind(), clOrdId(), knownOrderId, handedIn, outcome, reason, report));
    }

    @Override
    public String toString()
    {
        return super.toString() + " handed in at " + handedIn;
    }
}
