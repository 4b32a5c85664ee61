package io.gavel.client.session;

import io.gavel.client.CommandRejectedException;
import io.gavel.client.CommandReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.RawReport;
import io.gavel.client.Report;
import io.gavel.client.transport.Message;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.OrderCancelReplaceRequestEncoder;
import io.gavel.schema.OrderCancelRequestEncoder;
import io.gavel.schema.SetDeadMansTimerEncoder;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.Arrays;
import java.util.Queue;

/**
 * A command without a future: the raw listener is told of its end. It has its own buffer and encoders, and returns to a
 * pool once it is answered, so that its caller allocates nothing.
 */
public final class RawCommand extends Command
{
    // The longest is an order with an id of 19 digits, a deadline and a trader.
    private static final int LENGTH_MAX = MessageHeaderEncoder.ENCODED_LENGTH + NewOrderSingleEncoder.BLOCK_LENGTH + 32;

    private final byte[] bytes = new byte[LENGTH_MAX];
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final NewOrderSingleEncoder order = new NewOrderSingleEncoder();
    private final OrderCancelReplaceRequestEncoder replace = new OrderCancelReplaceRequestEncoder();
    private final OrderCancelRequestEncoder cancel = new OrderCancelRequestEncoder();
    private final SetDeadMansTimerEncoder timer = new SetDeadMansTimerEncoder();
    private final Listeners listeners;
    private final Queue<RawCommand> pool;
    private long clOrdId;
    private Listing instrument;
    // Both change under the monitor.
    private long uses;
    private boolean hasFailed;

    public RawCommand(final Listeners listeners, final Queue<RawCommand> pool)
    {
        this.listeners = listeners;
        this.pool = pool;
    }

    public NewOrderSingleEncoder beginOrder()
    {
        return begin(order);
    }

    public OrderCancelReplaceRequestEncoder beginReplace()
    {
        return begin(replace);
    }

    public OrderCancelRequestEncoder beginCancel()
    {
        return begin(cancel);
    }

    public SetDeadMansTimerEncoder beginTimer()
    {
        return begin(timer);
    }

    private <E extends MessageEncoderFlyweight> E begin(final E encoder)
    {
        Arrays.fill(bytes, (byte)0);
        return Message.message(encoder, header, buffer);
    }

    /** The message that was begun is whole, and has so many bytes. */
    public void end(final int length, final long newClOrdId, final Listing newInstrument)
    {
        wrap(bytes, length);
        clOrdId = newClOrdId;
        instrument = newInstrument;
    }

    /** How often it has been released. For its owner, before it is queued. */
    public long uses()
    {
        return uses;
    }

    @Override
    void release()
    {
        synchronized (this)
        {
            uses++;
            hasFailed = false;
        }
        // A full pool leaves it to the collector.
        pool.offer(this);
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

    /**
     * True for the first to ask: the caller and the client's thread may both see the client end.
     *
     * @param use what {@link #uses()} was. A command that has been released since is somebody else's.
     */
    public synchronized boolean claimFailure(final long use)
    {
        final boolean isFirst = use == uses && !hasFailed;
        hasFailed |= isFirst;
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
            listeners.onRawReport(named(execution), OrderParties.NONE);
        }
        else if (report instanceof CommandReport && report.isRejected())
        {
            fail(new CommandRejectedException(
                "the venue refused " + this + ": " + report.rejectReason(), report.rejectReason()));
        }
    }

    @Override
    protected void fail(final Throwable cause)
    {
        if (claimFailure(uses))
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
