package io.gavel.ops.replay;

import io.gavel.client.ConnectionListener;
import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.ops.remote.Patience;
import io.gavel.schema.ExecType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The trades that the exchange reported to one participant, in the order of the reports. Filled by the client's thread,
 * read by any other.
 */
public final class TradeLog implements ExecutionListener, ConnectionListener
{
    private final List<RecordedExecution> trades = new ArrayList<>();
    private long tradedShares;
    private long lostReports;

    @Override
    public synchronized void onExecution(final ExecutionReport report)
    {
        if (report.execType() == ExecType.TRADE)
        {
            final long shares = report.lastQty().longValueExact();
            trades.add(new RecordedExecution(
                ReplayStep.reference(report.clOrdId()), shares,
                RecordedMorning.MONEY.toMinor(report.lastPx(), "lastPx")));
            tradedShares += shares;
        }
    }

    @Override
    public synchronized void onReportsLost(final long firstReportSeq, final long lastReportSeq)
    {
        lostReports += lastReportSeq - firstReportSeq + 1;
    }

    /** The trades so far: in the order of their reports. */
    public synchronized List<RecordedExecution> trades()
    {
        return List.copyOf(trades);
    }

    /** Reports that the venue no longer had when they were to be fetched: 0 where the log has every trade. */
    public synchronized long lostReports()
    {
        return lostReports;
    }

    /**
     * Waits for reports that are still under way, after the last command was answered. Both participants of a trade are
     * told of it, so that their logs have the same shares when all have come.
     *
     * @param timeout how long at most.
     * @return true where both logs have the same shares, at least those expected; false where the time is over.
     * @throws InterruptedException where the thread is interrupted.
     */
    public boolean awaitAgreement(final TradeLog other, final long least, final Duration timeout)
        throws InterruptedException
    {
        return new Patience(timeout, 10).await(() ->
        {
            final long sharesOfOther = other.tradedShares();
            return sharesOfOther >= least && sharesOfOther == tradedShares();
        });
    }

    private synchronized long tradedShares()
    {
        return tradedShares;
    }
}
