package io.gavel.benchmarks.restart;

import io.gavel.schema.AssetAddedEncoder;
import io.gavel.schema.InstrumentAddedEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.OrderDeletedEncoder;
import io.gavel.schema.OrderExecutedEncoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/**
 * Public events of a venue, as long as they are wanted: in each book a thousand orders come, then each of them trades
 * or is cancelled, and the next thousand come at other prices. The same events each time, for the same first time.
 */
final class EventTape
{
    static final int SYMBOLS = 10;

    private static final int ORDERS = 1_000;
    private static final int TRADE_EVERY = 25;
    private static final int BATCH_EVENTS = 16;
    private static final long LOTS = 10;
    private static final long MIDDLE_TICKS = 10_000;
    private static final long CENT = 10_000_000_000L;
    private static final long INTERVAL_NS = 1_000_000;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[EventStream.BATCH_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderAddedEncoder added = new OrderAddedEncoder();
    private final OrderExecutedEncoder executed = new OrderExecutedEncoder();
    private final OrderDeletedEncoder deleted = new OrderDeletedEncoder();
    private final long firstNs;
    private int length;
    private long eventSeq;
    private long step;
    private long matchId;

    /** Begins at a log time; each event is a millisecond later. */
    EventTape(final long firstNs)
    {
        this.firstNs = firstNs;
    }

    static String symbol(final int instrumentId)
    {
        return "S" + instrumentId;
    }

    /** Of the last event. */
    long eventSeq()
    {
        return eventSeq;
    }

    /** Writes the next batch, whose length is returned: bytes. */
    int next()
    {
        length = 0;
        if (0 == eventSeq)
        {
            list();
        }
        else
        {
            for (int i = 0; i < BATCH_EVENTS; i++)
            {
                change(1 + (int)(step % SYMBOLS), step / SYMBOLS);
                step++;
            }
        }
        buffer.putByte(length, EventStream.BATCH_END);
        return length + 1;
    }

    UnsafeBuffer buffer()
    {
        return buffer;
    }

    private long timeNs()
    {
        return firstNs + eventSeq * INTERVAL_NS;
    }

    private void end(final MessageEncoderFlyweight event)
    {
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
    }

    private void list()
    {
        final AssetAddedEncoder asset = new AssetAddedEncoder();
        for (int assetId = 1; assetId <= 2; assetId++)
        {
            asset.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(timeNs())
                .assetId(assetId).decimals((short)(1 == assetId ? 2 : 0)).symbol(1 == assetId ? "USD" : "SHARE");
            end(asset);
        }
        final InstrumentAddedEncoder instrument = new InstrumentAddedEncoder();
        for (int id = 1; id <= SYMBOLS; id++)
        {
            instrument.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(timeNs())
                .tickSize(CENT).lotSize(1).instrumentId(id).baseAssetId(2).quoteAssetId(1).symbol(symbol(id))
                .elsewhere((short)0).ownShardId((short)0);
            end(instrument);
        }
    }

    private void change(final int instrumentId, final long change)
    {
        final long round = change / ORDERS / 2;
        final int number = (int)(change % ORDERS);
        final long orderId = (round * ORDERS + number) * SYMBOLS + instrumentId;
        final Side side = 0 == number % 2 ? Side.BUY : Side.SELL;
        final long distance = 1 + (number * 7L + round) % 100;
        final long priceTicks = MIDDLE_TICKS + round % 200 + (Side.BUY == side ? -distance : distance);
        eventSeq++;
        if (0 == change / ORDERS % 2)
        {
            added.wrapAndApplyHeader(buffer, length, header).eventSeq(eventSeq).timeNs(timeNs()).orderId(orderId)
                .priceTicks(priceTicks).quantityLots(LOTS).instrumentId(instrumentId).side(side);
            end(added);
        }
        else if (0 == number % TRADE_EVERY)
        {
            executed.wrapAndApplyHeader(buffer, length, header).eventSeq(eventSeq).timeNs(timeNs()).orderId(orderId)
                .matchId(++matchId).priceTicks(priceTicks).lastQtyLots(LOTS).leavesQtyLots(0)
                .instrumentId(instrumentId).aggressorSide(Side.BUY == side ? Side.SELL : Side.BUY);
            end(executed);
        }
        else
        {
            deleted.wrapAndApplyHeader(buffer, length, header).eventSeq(eventSeq).timeNs(timeNs()).orderId(orderId)
                .canceledLots(LOTS).instrumentId(instrumentId);
            end(deleted);
        }
    }
}
