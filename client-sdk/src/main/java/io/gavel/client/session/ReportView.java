package io.gavel.client.session;

import io.gavel.client.ExecutionReport;
import io.gavel.client.RawReport;
import io.gavel.client.query.WireEnum;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import org.agrona.AsciiSequenceView;

/** A report where it lies in the transport's buffer. */
public final class ReportView implements RawReport
{
    private final AsciiSequenceView clOrdId = new AsciiSequenceView();
    private final ExecutionReportDecoder event;
    private Listing instrument;
    private OrderParties parties = OrderParties.NONE;

    /** Shows whatever the decoder is wrapped around. */
    ReportView(final ExecutionReportDecoder event)
    {
        this.event = event;
    }

    ReportView of(final Listing newInstrument)
    {
        instrument = newInstrument;
        return this;
    }

    /** It allocates only where they differ from those of the last report. */
    OrderParties parties()
    {
        parties = OrderParties.of(event, parties);
        return parties;
    }

    /** The number above zero that an id is in decimal digits, without a zero in front; else 0. */
    public static long numberOf(final CharSequence id)
    {
        long number = 0;
        for (int i = 0; i < id.length(); i++)
        {
            final int digit = id.charAt(i) - '0';
            if (digit < 0 || digit > 9 || number > Long.MAX_VALUE / 10)
            {
                return 0;
            }
            number = 10 * number + digit;
            if (number <= 0)
            {
                return 0;
            }
        }
        return number;
    }

    @Override
    public long clOrdIdNumber()
    {
        final int at = event.sbeRewind().limit();
        return numberOf(clOrdId.wrap(event.buffer(), at + 1, event.buffer().getByte(at) & 0xFF));
    }

    @Override
    public ExecutionReport toExecutionReport()
    {
        return MessageAdapter.report(event.sbeRewind(), instrument);
    }

    @Override
    public Listing instrument()
    {
        return instrument;
    }

    @Override
    public long eventSeq()
    {
        return event.eventSeq();
    }

    @Override
    public long timeNs()
    {
        return event.timeNs();
    }

    @Override
    public long reportSeq()
    {
        return event.reportSeq();
    }

    @Override
    public long clientSeq()
    {
        return event.clientSeq();
    }

    @Override
    public long accountId()
    {
        return event.accountId();
    }

    @Override
    public long orderId()
    {
        return event.orderId();
    }

    @Override
    public long matchId()
    {
        return event.matchId();
    }

    @Override
    public long priceTicks()
    {
        return event.priceTicks();
    }

    @Override
    public long orderQtyLots()
    {
        return event.orderQtyLots();
    }

    @Override
    public long lastPxTicks()
    {
        return event.lastPxTicks();
    }

    @Override
    public long lastQtyLots()
    {
        return event.lastQtyLots();
    }

    @Override
    public long cumQtyLots()
    {
        return event.cumQtyLots();
    }

    @Override
    public long leavesQtyLots()
    {
        return event.leavesQtyLots();
    }

    @Override
    public long feeMinor()
    {
        return MessageAdapter.valueOrZero(event.feeMinor());
    }

    @Override
    public RejectReason rejectReason()
    {
        return WireEnum.REJECT_REASON.get(event.rejectReasonRaw());
    }

    @Override
    public ExecType execType()
    {
        return WireEnum.EXEC_TYPE.get(event.execTypeRaw());
    }

    @Override
    public OrdStatus ordStatus()
    {
        return WireEnum.ORD_STATUS.get(event.ordStatusRaw());
    }

    @Override
    public Side side()
    {
        return WireEnum.SIDE.get(event.sideRaw());
    }

    @Override
    public CancelReason cancelReason()
    {
        return WireEnum.CANCEL_REASON.get(event.cancelReasonRaw());
    }
}
