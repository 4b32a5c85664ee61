package io.gavel.engine.event;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.event.EventLayouts.Layout;
import io.gavel.engine.instrument.Collar;
import io.gavel.engine.instrument.DayStatistics;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.UsualReport;
import io.gavel.engine.table.Words;
import io.gavel.schema.*;
import io.gavel.schema.CollarSetEncoder;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Encodes events into the batch of the log's entry that causes them, and numbers them. A batch goes out when the entry
 * is done, or the next event would not fit any more; the reports in it follow it to their sessions.
 *
 * <p>The most frequent events are written field by field to the array on the heap, where the generated encoders say.
 * These write to a buffer that may also be outside of the heap: after each of their writes the compiler has to take
 * anything in memory for changed, and reads all of it again for the next field.
 */
public final class EventEncoder
{
    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;
    // The last word of a client order id, and fields that are not in force, are written beyond an event's end.
    private static final int SLACK_BYTES = 1024;

    private final Venue venue;
    private final EngineOutput output;
    private final EventLayouts layouts;
    private final byte[] array = new byte[EventStream.BATCH_BYTES_MAX + SLACK_BYTES];
    private final UnsafeBuffer batch = new UnsafeBuffer(array);
    private final AuctionExecutedEncoder auctionExecuted = new AuctionExecutedEncoder();
    private int length;
    private int lastOffset;
    // The reports in the batch that have a session, in order: the session's id, then length above offset.
    private long[] reports = new long[64];
    private int reportCells;

    /** An encoder with an empty batch. */
    public EventEncoder(final Venue venue, final EngineOutput output)
    {
        this.venue = venue;
        this.output = output;
        layouts = new EventLayouts(venue.behaviour());
    }

    /** Between two commands of an entry: makes room, so that the next command's events seldom span two batches. */
    public void flushIfHalfFull()
    {
        if (length > EventStream.BATCH_BYTES_MAX / 2)
        {
            flush();
        }
    }

    /** The entry is done: what is in the batch goes out. */
    public void flush()
    {
        if (0 == length)
        {
            return;
        }
        array[length] = EventStream.BATCH_END;
        final long firstEventSeq = Words.get(array, HEADER + OrderAddedEncoder.eventSeqEncodingOffset());
        output.onEventBatch(firstEventSeq, venue.eventSeq(), batch, 0, length + 1);
        // Most batches have one report, and the compiler makes a loop expensive to enter.
        if (reportCells > 0)
        {
            send(0);
        }
        for (int at = 2; at < reportCells; at += 2)
        {
            send(at);
        }
        length = 0;
        reportCells = 0;
    }

    private void send(final int at)
    {
        output.onSessionMessage(reports[at], batch, (int)reports[at + 1], (int)(reports[at + 1] >> 32));
    }

    /** Begins an event of fixed length: the caller sets what is behind its sequence and time. */
    public <E extends MessageEncoderFlyweight> E begin(final E event)
    {
        event.wrap(batch, begin(layouts.get(event.sbeTemplateId(), event.sbeBlockLength())));
        return event;
    }

    /** How events look in the version that is in force. */
    EventLayouts layouts()
    {
        return layouts;
    }

    // Begins an event of fixed length, in which fields that came after its first version are zero.
    private int begin(final Layout layout)
    {
        final int body = begin(layout, 0);
        if (layout.firstBlockLength() < layout.blockLength())
        {
            clear(body + layout.firstBlockLength(), body + layout.blockLength());
        }
        return body;
    }

    /**
     * Makes room for an event, writes header, sequence and time, and gives its body's offset.
     *
     * @param tailLength most bytes behind its fixed fields.
     */
    int begin(final Layout layout, final int tailLength)
    {
        final int eventLength = HEADER + layout.blockLength() + tailLength;
        // The end mark has to fit behind the last event.
        if (length + eventLength + 1 > EventStream.BATCH_BYTES_MAX)
        {
            flush();
        }
        final long eventSeq = venue.nextEventSeq();
        lastOffset = length;
        length += eventLength;
        final long at = lastOffset;
        putLong(at, layout.header());
        putLong(at + HEADER + OrderAddedEncoder.eventSeqEncodingOffset(), eventSeq);
        putLong(at + HEADER + OrderAddedEncoder.timeNsEncodingOffset(), venue.timeNs());
        return lastOffset + HEADER;
    }

    /**
     * As {@link #endReport(Connection)}, for a report that ends before the room that was made for it.
     *
     * @param isUsual whether it is a {@link UsualReport}.
     */
    void endReport(final Connection connection, final int end, final boolean isUsual)
    {
        length = end;
        if (isUsual)
        {
            tellOwner(connection);
            connection.reports().addUsual(array, lastOffset, end - lastOffset);
        }
        else
        {
            endReport(connection);
        }
    }

    /** Makes the last event a report, which goes into the connection's window and to the connection's session. */
    void endReport(final Connection connection)
    {
        connection.reports().add(array, lastOffset, length - lastOffset);
        tellOwner(connection);
    }

    private void tellOwner(final Connection connection)
    {
        if (Connection.NO_SESSION != connection.ownerSessionId())
        {
            tell(connection.ownerSessionId());
        }
    }

    /** The event begun last goes to every open session too. */
    public void tellAllSessions()
    {
        for (int i = 0; i < venue.sessions().count(); i++)
        {
            tell(venue.sessions().at(i).sessionId());
        }
    }

    private void tell(final long sessionId)
    {
        if (reportCells == reports.length)
        {
            reports = Arrays.copyOf(reports, 2 * reportCells);
        }
        reports[reportCells + 1] = (long)(length - lastOffset) << 32 | lastOffset;
        reports[reportCells] = sessionId;
        reportCells += 2;
    }

    /** Writes within the room that was made for the last event, or its slack: nothing checks that here. */
    void putLong(final long at, final long value)
    {
        Words.put(array, at, value);
    }

    // The last fields of an event about a book, as one word: zeros follow them.
    private void putLast(final long at, final int instrumentId, final long side)
    {
        putLong(at, instrumentId | side << Integer.SIZE);
    }

    void putInt(final int at, final int value)
    {
        INTS.set(array, at, value);
    }

    void putByte(final int at, final int value)
    {
        array[at] = (byte)value;
    }

    void clear(final int from, final int to)
    {
        Arrays.fill(array, from, to, (byte)0);
    }

    /** An order rests at the tail of its level. */
    public void orderAdded(
        final long orderId, final long priceTicks, final int quantityLots, final int instrumentId, final Side side)
    {
        final long at = begin(layouts.added);
        putLong(at + OrderAddedEncoder.orderIdEncodingOffset(), orderId);
        putLong(at + OrderAddedEncoder.priceTicksEncodingOffset(), priceTicks);
        putLong(at + OrderAddedEncoder.quantityLotsEncodingOffset(), quantityLots);
        putLast(at + OrderAddedEncoder.instrumentIdEncodingOffset(), instrumentId, side.value());
    }

    /** A resting order traded. */
    public void orderExecuted(
        final long orderId, final long matchId, final long priceTicks, final int lastQtyLots, final int leavesQtyLots,
        final int instrumentId, final Side aggressorSide)
    {
        final long at = begin(layouts.executed);
        putLong(at + OrderExecutedEncoder.orderIdEncodingOffset(), orderId);
        putLong(at + OrderExecutedEncoder.matchIdEncodingOffset(), matchId);
        putLong(at + OrderExecutedEncoder.priceTicksEncodingOffset(), priceTicks);
        putLong(at + OrderExecutedEncoder.lastQtyLotsEncodingOffset(), lastQtyLots);
        putLong(at + OrderExecutedEncoder.leavesQtyLotsEncodingOffset(), leavesQtyLots);
        putLast(at + OrderExecutedEncoder.instrumentIdEncodingOffset(), instrumentId, aggressorSide.value());
    }

    /** Open quantity of a resting order fell; it keeps its place. */
    public void orderReduced(
        final long orderId, final int canceledLots, final int leavesQtyLots, final int instrumentId)
    {
        final long at = begin(layouts.reduced);
        putLong(at + OrderReducedEncoder.orderIdEncodingOffset(), orderId);
        putLong(at + OrderReducedEncoder.canceledLotsEncodingOffset(), canceledLots);
        putLong(at + OrderReducedEncoder.leavesQtyLotsEncodingOffset(), leavesQtyLots);
        putLast(at + OrderReducedEncoder.instrumentIdEncodingOffset(), instrumentId, 0);
    }

    /** An order left the book otherwise than by trading. */
    public void orderDeleted(final long orderId, final int canceledLots, final int instrumentId)
    {
        final long at = begin(layouts.deleted);
        putLong(at + OrderDeletedEncoder.orderIdEncodingOffset(), orderId);
        putLong(at + OrderDeletedEncoder.canceledLotsEncodingOffset(), canceledLots);
        putLast(at + OrderDeletedEncoder.instrumentIdEncodingOffset(), instrumentId, 0);
    }

    /** Says from which FIX session a command comes. The command's first report must follow. */
    void orderOrigin(final int participantId, final long sessionKey, final DirectBuffer route)
    {
        final Layout layout = layouts.get(OrderOriginEncoder.TEMPLATE_ID, OrderOriginEncoder.BLOCK_LENGTH);
        final int body = begin(layout, OrderOriginEncoder.routeHeaderLength() + route.capacity());
        final int routeAt = body + layout.blockLength();
        clear(body + layout.firstBlockLength(), routeAt);
        putInt(body + OrderOriginEncoder.participantIdEncodingOffset(), participantId);
        putLong(body + OrderOriginEncoder.sessionKeyEncodingOffset(), sessionKey);
        putByte(routeAt, route.capacity());
        route.getBytes(0, array, routeAt + OrderOriginEncoder.routeHeaderLength(), route.capacity());
    }

    public void fixSessionChanged(final int participantId, final FixSession session)
    {
        begin(new FixSessionChangedEncoder()).participantId(participantId).sessionKey(session.key())
            .compId(session.compId());
    }

    public void instrumentAdded(final Instrument instrument)
    {
        final InstrumentAddedEncoder event = begin(new InstrumentAddedEncoder()).tickSize(instrument.tickSize())
            .lotSize(instrument.lotSize()).instrumentId(instrument.instrumentId())
            .baseAssetId(instrument.baseAssetId()).quoteAssetId(instrument.quoteAssetId());
        venue.instruments().symbols().encode(instrument.instrumentId(), batch,
            event.offset() + InstrumentAddedEncoder.symbolEncodingOffset());
        if (venue.shards().isSharded())
        {
            event.elsewhere((short)(venue.shards().isHome(instrument.baseAssetId()) ? 0 : 1))
                .ownShardId((short)venue.shards().ownId);
        }
    }

    public void auctionExecuted(
        final long matchId, final long buyOrderId, final long sellOrderId, final long priceTicks, final int lastQtyLots,
        final int buyShown, final int sellShown, final int instrumentId)
    {
        begin(auctionExecuted).matchId(matchId).buyOrderId(buyOrderId).sellOrderId(sellOrderId)
            .priceTicks(priceTicks).lastQtyLots(lastQtyLots).buyLeavesQtyLots(buyShown).sellLeavesQtyLots(sellShown)
            .instrumentId(instrumentId);
    }

    /** The figures of a day. */
    public void dayStatistics(final Instrument instrument, final boolean isFinal)
    {
        final DayStatistics day = instrument.trading().day();
        begin(new DayStatisticsEncoder()).openTicks(day.openTicks()).highTicks(day.highTicks())
            .lowTicks(day.lowTicks()).closeTicks(day.closeTicks()).volumeLots(day.volumeLots())
            .vwapTenThousandths(day.vwapTenThousandths()).tradeCount(day.tradeCount())
            .instrumentId(instrument.instrumentId()).tradingDate(instrument.trading().tradingDate)
            .isFinal((short)(isFinal ? 1 : 0));
    }

    public void collarSet(final Instrument instrument)
    {
        final Collar collar = instrument.trading().collar;
        begin(new CollarSetEncoder()).referencePriceTicks(collar.referenceTicks()).pauseNs(collar.pauseNs())
            .instrumentId(instrument.instrumentId()).staticBandBps(collar.staticBandBps())
            .dynamicBandBps(collar.dynamicBandBps());
    }

    /** More, or less, is known of a customer. */
    public void accountStatusChanged(final int accountId, final int participantId, final AccountStatus status)
    {
        begin(new AccountStatusChangedEncoder()).accountId(accountId).participantId(participantId).status(status);
    }

    public void assetAdded(final int assetId)
    {
        final AssetAddedEncoder event = begin(new AssetAddedEncoder()).assetId(assetId)
            .decimals((short)venue.assets().decimals(assetId));
        venue.assets().symbols().encode(assetId, batch, event.offset() + AssetAddedEncoder.symbolEncodingOffset());
    }

    /** A connection set its dead man's timer, or its cancel on disconnect; 0 is never. */
    public void connectionTimerSet(
        final int participantId, final int connectionId, final long durationNs, final boolean isDeadMan)
    {
        begin(new ConnectionTimerSetEncoder()).durationNs(durationNs).participantId(participantId)
            .connectionId(connectionId).deadMan((short)(isDeadMan ? 1 : 0));
    }
}
