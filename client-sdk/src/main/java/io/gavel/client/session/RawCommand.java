package io.gavel.client.session;

import io.gavel.client.ExecutionReport;
import io.gavel.client.RawReport;
import io.gavel.client.Report;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;

/** A command without a future: the raw listener is told of its end. */
public final class RawCommand extends Command
{
    private final long clOrdId;
    private final Listing instrument;
    private final Listeners listeners;
    private boolean hasFailed;

    public RawCommand(
        final UnsafeBuffer message, final long clOrdId, final Listing instrument, final Listeners listeners)
    {
        super(message);
        this.clOrdId = clOrdId;
        this.instrument = instrument;
        this.listeners = listeners;
    }

    /** Whether a report is plainly the answer. Any other has to be judged as an {@link ExecutionReport}. */
    boolean isPlainlyAnsweredBy(final RawReport report)
    {
        return isAnswer(report.execType()) && report.clOrdIdNumber() == clOrdId;
    }

    /** A rejection that names no order, with this command's id: its caller has nothing else to know it by. */
    ExecutionReport named(final ExecutionReport report)
    {
        return !report.clOrdId().isEmpty() ? report : new ExecutionReport(
            report.eventSeq(), report.timeNs(), report.reportSeq(), report.clientSeq(), report.participantId(),
            report.accountId(), report.orderId(), Long.toString(clOrdId), report.origClOrdId(), report.matchId(),
            report.priceTicks(), report.orderQtyLots(), report.lastPxTicks(), report.lastQtyLots(), report.cumQtyLots(),
            report.leavesQtyLots(), report.rejectReason(), report.execType(), report.ordStatus(), report.side(),
            report.ordType(), report.timeInForce(), report.cancelReason(), report.feeMinor(), report.stopPriceTicks(),
            report.liquidity(), report.instrument(), report.epoch());
    }

    /** True for the first to ask: the caller and the client's thread may both see the client end. */
    public synchronized boolean claimFailure()
    {
        final boolean isFirst = !hasFailed;
        hasFailed = true;
        return isFirst;
    }

    @Override
    protected void sent(final long clientSeq)
    {
        // Nobody can ask for its state.
    }

    @Override
    protected void onAnswer(final Report report)
    {
        // The listener has had every other report.
        if (report instanceof ExecutionReport execution && execution.isReconstructed())
        {
            listeners.onRawReport(named(execution));
        }
    }

    @Override
    protected void fail(final Throwable cause)
    {
        if (claimFailure())
        {
            listeners.onRawFailure(commandKind(), clOrdId, cause);
        }
    }

    @Override
    protected Listing instrument(final int instrumentId)
    {
        return instrument;
    }
}
