package io.gavel.broker.maker;

import io.gavel.client.CommandKind;
import io.gavel.client.Connected;
import io.gavel.client.ConnectionListener;
import io.gavel.client.Disconnection;
import io.gavel.client.RawListener;
import io.gavel.client.RawReport;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import org.agrona.concurrent.EpochNanoClock;

import java.util.function.Consumer;

/** Takes one shard's reports from the SDK's thread to the maker's. */
final class Reports implements RawListener, ConnectionListener
{
    private final Mailbox<Report> mailbox = new Mailbox<>(Report::new);
    private final EpochNanoClock clock;
    private volatile String failure;
    private volatile boolean isConnected = true;

    /** What the maker needs of a {@link RawReport}. */
    static final class Report
    {
        long receivedNs;
        long clOrdId;
        boolean isAnswer;
        ExecType type;
        RejectReason rejectReason;
        CancelReason cancelReason;
        long leavesLots;
        // Of a trade as it now stands: a bust leaves no lots and no fee.
        long matchId;
        Side side;
        long fillTicks;
        long fillLots;
        long feeMinor;
    }

    Reports(final EpochNanoClock clock)
    {
        this.clock = clock;
    }

    @Override
    public void onReport(final RawReport raw)
    {
        final Report report = mailbox.claim();
        if (report == null)
        {
            failure = "the maker is " + Mailbox.CAPACITY + " reports behind";
            return;
        }
        report.receivedNs = clock.nanoTime();
        report.clOrdId = raw.clOrdIdNumber();
        report.isAnswer = raw.clientSeq() != 0;
        report.type = raw.execType();
        report.rejectReason = raw.rejectReason();
        report.cancelReason = raw.cancelReason();
        report.leavesLots = raw.leavesQtyLots();
        report.matchId = raw.matchId();
        report.side = raw.side();
        report.fillTicks = raw.lastPxTicks();
        report.fillLots = report.type == ExecType.TRADE_CANCEL ? 0 : raw.lastQtyLots();
        report.feeMinor = report.type == ExecType.TRADE_CANCEL ? 0 : raw.feeMinor();
        mailbox.post(report);
        if (raw.rejectReason() == RejectReason.PARTIES_REQUIRED)
        {
            failure = "the venue requires each order to say whose it is: give --short-code";
        }
    }

    @Override
    public void onConnected(final Connected connected)
    {
        isConnected = true;
    }

    @Override
    public void onDisconnected(final Disconnection disconnection)
    {
        isConnected = false;
    }

    /** Ends the maker at its next turn. */
    void fail(final String why)
    {
        failure = why;
    }

    boolean isConnected()
    {
        return isConnected;
    }

    @Override
    public void onFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
    {
        failure = "a command of the maker failed: " + cause.getMessage();
    }

    @Override
    public void onReportsLost(final long firstReportSeq, final long lastReportSeq)
    {
        failure = "the venue no longer has reports " + firstReportSeq + " to " + lastReportSeq +
            ", so the inventory is unknown: start the maker again";
    }

    /** For the maker's thread. Throws an {@link IllegalStateException} once a report is missing for good. */
    int drain(final Consumer<Report> maker)
    {
        final int count = mailbox.drain(maker);
        if (failure != null)
        {
            throw new IllegalStateException(failure);
        }
        return count;
    }
}
