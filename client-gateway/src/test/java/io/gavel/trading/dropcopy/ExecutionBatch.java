package io.gavel.trading.dropcopy;

import io.gavel.schema.AssetAddedEncoder;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.CancelReason;
import io.gavel.schema.EpochBeganEncoder;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportEncoder;
import io.gavel.schema.InstrumentAddedEncoder;
import io.gavel.schema.Liquidity;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotEndEncoder;
import io.gavel.schema.SnapshotEventPositionEncoder;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.EventStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/** Writes executions of several participants, and other events between them, as the venue does. */
final class ExecutionBatch
{
    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int length;
    private long eventSeq;
    private int epoch;
    private ExecType execType = ExecType.TRADE;

    long eventSeq()
    {
        return eventSeq;
    }

    private void asset(final int assetId, final String symbol, final int decimals)
    {
        final AssetAddedEncoder event = new AssetAddedEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(eventSeq)
            .assetId(assetId).decimals((short)decimals).symbol(symbol);
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
    }

    /** An instrument with its two assets. */
    ExecutionBatch instrument(final int instrumentId, final String symbol)
    {
        asset(1, "USDT", 6);
        asset(2, "BTC", 8);
        final InstrumentAddedEncoder event = new InstrumentAddedEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(eventSeq)
            .tickSize(2_500_000_000L).lotSize(100_000).instrumentId(instrumentId).baseAssetId(2).quoteAssetId(1)
            .symbol(symbol).elsewhere((short)0).ownShardId((short)0);
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
        return this;
    }

    ExecutionBatch other()
    {
        final BalanceAdjustedEncoder event = new BalanceAdjustedEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(eventSeq)
            .accountId(1).deltaMinor(1).balanceMinor(1).assetId(1);
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
        return this;
    }

    ExecutionBatch execution(final int participantId, final int instrumentId)
    {
        final ExecutionReportEncoder event = new ExecutionReportEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(timeNs()).epoch(epoch)
            .reportSeq(7).clientSeq(8).participantId(participantId).senderId(2).connectionId(3).accountId(4).orderId(5)
            .matchId(9).priceTicks(1L << 40).orderQtyLots(100).lastPxTicks(12_801).lastQtyLots(40)
            .cumQtyLots(40).leavesQtyLots(60).instrumentId(instrumentId).rejectReason(RejectReason.NONE)
            .execType(execType).ordStatus(OrdStatus.PARTIALLY_FILLED).side(Side.BUY).ordType(OrdType.LIMIT)
            .timeInForce(TimeInForce.DAY).cancelReason(CancelReason.NONE).feeMinor(12_345).stopPriceTicks(0)
            .liquidity(Liquidity.TAKER).clOrdId("order-6").origClOrdId("");
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
        return this;
    }

    /** Of the executions from here on. */
    ExecutionBatch ofType(final ExecType type)
    {
        execType = type;
        return this;
    }

    /** The first event after a restore. */
    ExecutionBatch epoch(final int next)
    {
        epoch = next;
        final EpochBeganEncoder event = new EpochBeganEncoder();
        event.wrapAndApplyHeader(buffer, length, header).eventSeq(++eventSeq).timeNs(timeNs()).venueId(1).epoch(next)
            .previousEpoch(0);
        length += MessageHeaderEncoder.ENCODED_LENGTH + event.encodedLength();
        return this;
    }

    private long timeNs()
    {
        return 1_580_371_200_000_000_000L + epoch;
    }

    int length()
    {
        return length;
    }

    byte[] end()
    {
        buffer.putByte(length, EventStream.BATCH_END);
        final byte[] batch = new byte[length + 1];
        buffer.getBytes(0, batch);
        length = 0;
        return batch;
    }

    /** The records of a snapshot that has no state. */
    static List<byte[]> snapshot(final long eventSeq, final long position)
    {
        final UnsafeBuffer place = new UnsafeBuffer(new byte[64]);
        final UnsafeBuffer end = new UnsafeBuffer(new byte[64]);
        new SnapshotEventPositionEncoder().wrapAndApplyHeader(place, 0, new MessageHeaderEncoder())
            .eventSeq(eventSeq).eventPosition(position);
        new SnapshotEndEncoder().wrapAndApplyHeader(end, 0, new MessageHeaderEncoder()).records(0);
        return List.of(place.byteArray(), end.byteArray());
    }
}
