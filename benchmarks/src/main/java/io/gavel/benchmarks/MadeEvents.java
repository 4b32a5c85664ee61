package io.gavel.benchmarks;

import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.schema.AssetAddedEncoder;
import io.gavel.schema.InstrumentAddedEncoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.OrderAddedEncoder;
import io.gavel.schema.OrderExecutedEncoder;
import io.gavel.schema.OrderReducedEncoder;
import io.gavel.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

/** Gives a gateway's republisher the events of a venue that is not there. They have this process's clock. */
public final class MadeEvents
{
    /** Of each order that rests. */
    public static final long LOTS = 1L << 40;

    private static final long CENT = 10_000_000_000L;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final OrderExecutedEncoder executed = new OrderExecutedEncoder();
    private final OrderReducedEncoder reduced = new OrderReducedEncoder();
    private final Republisher republisher;
    private long eventSeq;

    /** Lists symbols with an order to buy each, and perhaps one to sell a tick above. Then it goes live. */
    public MadeEvents(final Republisher republisher, final int symbols, final long bidTicks, final boolean hasAsks)
    {
        this.republisher = republisher;
        for (int assetId = 1; assetId <= 2; assetId++)
        {
            emit(new AssetAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq + 1)
                .timeNs(System.nanoTime()).assetId(assetId).decimals((short)(1 == assetId ? 2 : 0))
                .symbol(1 == assetId ? "USD" : "SHARE"));
        }
        for (int i = 0; i < symbols; i++)
        {
            emit(new InstrumentAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq + 1)
                .timeNs(System.nanoTime()).tickSize(CENT).lotSize(1).instrumentId(i + 1).baseAssetId(2)
                .quoteAssetId(1).symbol(symbol(i)).elsewhere((short)0).ownShardId((short)0));
            rest(i, Side.BUY, bidTicks);
            if (hasAsks)
            {
                rest(i, Side.SELL, bidTicks + 1);
            }
        }
        republisher.onStateChange(FeedState.LIVE, 0);
    }

    /** The name of a symbol, by its number from 0. */
    public static String symbol(final int number)
    {
        return "S" + number;
    }

    private void rest(final int symbol, final Side side, final long priceTicks)
    {
        emit(new OrderAddedEncoder().wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq + 1)
            .timeNs(System.nanoTime()).orderId(2L * symbol + (Side.BUY == side ? 1 : 2)).quantityLots(LOTS)
            .instrumentId(symbol + 1).side(side).priceTicks(priceTicks));
    }

    /** Takes a lot from a symbol's order to buy. */
    public void reduce(final int symbol, final long leavesLots)
    {
        emit(reduced.wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq + 1).timeNs(System.nanoTime())
            .orderId(2L * symbol + 1).canceledLots(1).leavesQtyLots(leavesLots).instrumentId(symbol + 1));
    }

    /** Trades a lot of a symbol's order to buy. */
    public void trade(
        final int symbol, final long matchId, final long priceTicks, final long leavesLots, final long timeNs)
    {
        emit(executed.wrapAndApplyHeader(buffer, 0, header).eventSeq(eventSeq + 1).timeNs(timeNs).matchId(matchId)
            .orderId(2L * symbol + 1).lastQtyLots(1).leavesQtyLots(leavesLots).instrumentId(symbol + 1)
            .aggressorSide(Side.SELL).priceTicks(priceTicks));
    }

    private void emit(final MessageEncoderFlyweight event)
    {
        republisher.onEvent(event.sbeTemplateId(), buffer, 0,
            MessageHeaderEncoder.ENCODED_LENGTH + event.sbeBlockLength(), ++eventSeq);
    }
}
