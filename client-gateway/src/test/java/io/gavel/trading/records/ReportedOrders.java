package io.gavel.trading.records;

import io.gavel.schema.AccountAddedEncoder;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.OrderOriginEncoder;
import io.gavel.schema.PaymentChangedEncoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ShardsChangedEncoder;
import io.gavel.schema.Side;
import io.gavel.schema.StateHashedEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TransferredEncoder;
import io.gavel.venue.EventStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Orders whose reports are written as the venue does, and what has to be known of each. */
final class ReportedOrders
{
    static final int PARTICIPANTS = 2;
    static final int ACCOUNTS = 2;
    static final int INSTRUMENTS = 3;
    static final long FIRST_NS = 1_580_371_200_000_000_000L;

    final List<Order> all = new ArrayList<>();
    final List<Trade> trades = new ArrayList<>();
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int length;
    private long eventSeq;
    private long timeNs = FIRST_NS;
    private long matchId;
    private RejectReason rejectReason = RejectReason.NONE;
    private final int[] clOrdIds = new int[PARTICIPANTS];

    /** What has to be known of an order. */
    static final class Order
    {
        int participantId;
        long accountId;
        int instrumentId;
        long orderId;
        long placedNs;
        long lots;
        long tradedLots;
        long lastSeq;
        long value;
        long feeMinor;
        OrdStatus status;
        String clOrdId;
        final List<String> clOrdIds = new ArrayList<>();
        int reports;

        boolean isOpen()
        {
            return OrdStatus.NEW == status || OrdStatus.PARTIALLY_FILLED == status;
        }
    }

    /** What has to be known of a trade. */
    record Trade(Order order, long eventSeq, long timeNs)
    {
    }

    long eventSeq()
    {
        return eventSeq;
    }

    /** The time of what comes next. */
    void at(final long ns)
    {
        timeNs = ns;
    }

    Order place(final int participantId, final long accountId, final int instrumentId, final String clOrdId,
        final long lots)
    {
        final Order order = begin(participantId, accountId, instrumentId, clOrdId, lots);
        // As the venue does: the slot of an order that is gone gets a new generation.
        order.orderId = (all.size() % 7 + 1L) << 32 | all.size();
        order.clOrdIds.add(clOrdId);
        order.status = OrdStatus.NEW;
        report(order, ExecType.NEW, 0, 0, "");
        return order;
    }

    Order reject(final int participantId, final long accountId, final int instrumentId, final String clOrdId)
    {
        final Order order = begin(participantId, accountId, instrumentId, clOrdId, 1);
        order.status = OrdStatus.REJECTED;
        report(order, ExecType.REJECTED, 0, 0, "");
        order.orderId = -eventSeq;
        return order;
    }

    Order reject(final int participantId, final RejectReason reason)
    {
        rejectReason = reason;
        final Order order = reject(participantId, 0, 1, "refused");
        rejectReason = RejectReason.NONE;
        return order;
    }

    private Order begin(final int participantId, final long accountId, final int instrumentId, final String clOrdId,
        final long lots)
    {
        final Order order = new Order();
        order.participantId = participantId;
        order.accountId = accountId;
        order.instrumentId = instrumentId;
        order.placedNs = timeNs;
        order.lots = lots;
        order.clOrdId = clOrdId;
        all.add(order);
        return order;
    }

    void trade(final Order order, final long lots, final long ticks)
    {
        order.tradedLots += lots;
        order.value += lots * ticks;
        order.feeMinor += lots;
        order.status = order.tradedLots == order.lots ? OrdStatus.FILLED : OrdStatus.PARTIALLY_FILLED;
        matchId++;
        report(order, ExecType.TRADE, lots, ticks, "");
        trades.add(new Trade(order, eventSeq, timeNs));
    }

    /** The next trade is numbered as another shard would. */
    void nextMatchId(final long id)
    {
        matchId = id - 1;
    }

    /** The next report is of an order that a FIX session has sent. */
    void origin(final int participantId, final long sessionKey, final String route)
    {
        final OrderOriginEncoder event = next(new OrderOriginEncoder());
        event.participantId(participantId).sessionKey(sessionKey).route(route);
        length += event.encodedLength() - event.sbeBlockLength();
    }

    /** The venue has shards from here on. */
    void addShard()
    {
        next(new ShardsChangedEncoder()).shardCount(2);
    }

    /** A deposit is reported. */
    void payment(final int participantId, final int custodianId)
    {
        next(new PaymentChangedEncoder()).paymentId(eventSeq).participantId(participantId).assetId(1).amountMinor(1)
            .kind(PaymentKind.DEPOSIT).status(PaymentStatus.PENDING).previousStatus(PaymentStatus.NULL_VAL)
            .assetCustodianId(custodianId);
    }

    void cancel(final Order order)
    {
        order.status = OrdStatus.CANCELED;
        report(order, ExecType.CANCELED, 0, 0, "");
    }

    void rename(final Order order, final String clOrdId)
    {
        final String before = order.clOrdId;
        order.clOrdId = clOrdId;
        order.clOrdIds.add(clOrdId);
        report(order, ExecType.REPLACED, 0, 0, before);
    }

    /** The venue busts a trade, which may be one of an order that is gone. */
    void bust(final Trade trade)
    {
        final long lastSeq = trade.order().lastSeq;
        final OrdStatus status = trade.order().status;
        trade.order().status = OrdStatus.NULL_VAL;
        report(trade.order(), ExecType.TRADE_CANCEL, 1, 1, "");
        trade.order().status = status;
        trade.order().lastSeq = lastSeq;
        trades.add(new Trade(trade.order(), eventSeq, timeNs));
    }

    /** Somebody tries to cancel an order that is not his, by its id. */
    void cancelInVain(final int participantId, final Order order)
    {
        final Order said = new Order();
        said.participantId = participantId;
        said.orderId = order.orderId;
        said.status = OrdStatus.REJECTED;
        said.clOrdId = order.clOrdId;
        report(said, ExecType.CANCEL_REJECTED, 0, 0, "");
    }

    private void report(final Order order, final ExecType execType, final long lots, final long ticks,
        final String origClOrdId)
    {
        final ExecutionReportEncoder event = new ExecutionReportEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(timeNs).reportSeq(0)
            .clientSeq(0).participantId(order.participantId).connectionId(0).accountId(order.accountId)
            .orderId(order.orderId).matchId(lots > 0 ? matchId : 0).priceTicks(100).orderQtyLots(order.lots)
            .lastPxTicks(ticks).lastQtyLots(lots).cumQtyLots(order.tradedLots)
            .leavesQtyLots(order.isOpen() ? order.lots - order.tradedLots : 0).instrumentId(order.instrumentId)
            .rejectReason(rejectReason).execType(execType).ordStatus(order.status).side(Side.BUY)
            .ordType(OrdType.LIMIT).timeInForce(TimeInForce.GTC).cancelReason(CancelReason.NONE).feeMinor(lots)
            .stopPriceTicks(0).liquidity(Liquidity.MAKER).epoch(0).clOrdId(order.clOrdId).origClOrdId(origClOrdId);
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
        order.lastSeq = eventSeq;
        order.reports++;
    }

    void addAccount(final long accountId, final int participantId)
    {
        next(new AccountAddedEncoder()).accountId(accountId).participantId(participantId);
    }

    void transfer(final long fromAccountId, final long toAccountId, final long toBalanceMinor)
    {
        next(new TransferredEncoder()).fromAccountId(fromAccountId).toAccountId(toAccountId).assetId(1).amountMinor(1)
            .toBalanceMinor(toBalanceMinor);
    }

    /** Adds an event whose own fields are 0 until they are set. */
    <E extends MessageEncoderFlyweight> E next(final E event)
    {
        header.wrap(buffer, length).blockLength(event.sbeBlockLength()).templateId(event.sbeTemplateId())
            .schemaId(event.sbeSchemaId()).version(event.sbeSchemaVersion());
        final int body = length + MessageHeaderEncoder.ENCODED_LENGTH;
        buffer.setMemory(body, event.sbeBlockLength(), (byte)0);
        buffer.putLong(body, ++eventSeq);
        buffer.putLong(body + Long.BYTES, timeNs);
        event.wrap(buffer, body);
        length = body + event.sbeBlockLength();
        return event;
    }

    /** An event that is no report. */
    void other()
    {
        next(new StateHashedEncoder());
    }

    /** Something happens, to a new order or to one of those that are open. */
    void step(final Random random)
    {
        // Several things happen in the same nanosecond.
        timeNs += random.nextInt(3);
        final List<Order> open = all.stream().filter(Order::isOpen).toList();
        final int participantId = random.nextInt(PARTICIPANTS);
        final int what = random.nextInt(10);
        if (what < 3 || open.isEmpty())
        {
            place(participantId, 10 * participantId + random.nextInt(ACCOUNTS), 1 + random.nextInt(INSTRUMENTS),
                nextClOrdId(participantId), 1 + random.nextInt(5));
            return;
        }
        final Order order = open.get(random.nextInt(open.size()));
        switch (what)
        {
            case 3 -> cancel(order);
            case 4 -> rename(order, nextClOrdId(order.participantId));
            case 5 -> reject(participantId, order.accountId, order.instrumentId, order.clOrdId);
            case 6 -> cancelInVain(participantId, order);
            case 7 -> bust(trades.isEmpty() ? tradeOne(order) : trades.get(random.nextInt(trades.size())));
            default -> trade(order, 1 + random.nextInt((int)(order.lots - order.tradedLots)), 90 + random.nextInt(20));
        }
    }

    /** Participants give their orders the same ids. */
    private String nextClOrdId(final int participantId)
    {
        return "order-" + ++clOrdIds[participantId];
    }

    private Trade tradeOne(final Order order)
    {
        trade(order, 1, 100);
        return trades.get(0);
    }

    /** The batch of the events since the last call. */
    byte[] batch()
    {
        if (0 == length)
        {
            other();
        }
        buffer.putByte(length, EventStream.BATCH_END);
        final byte[] batch = new byte[length + 1];
        buffer.getBytes(0, batch);
        length = 0;
        return batch;
    }
}
