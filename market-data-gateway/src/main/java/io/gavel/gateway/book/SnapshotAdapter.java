package io.gavel.gateway.book;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotAssetDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.schema.SnapshotOrdersDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.schema.SnapshotStatisticsDecoder;
import io.gavel.schema.SnapshotTradingDecoder;
import io.gavel.schema.SnapshotVenueDecoder;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.agrona.DirectBuffer;

import java.util.Set;

/**
 * Fills markets with what a snapshot of the venue says. It has no trades, no auctions that are over, and not since when
 * and why an instrument is in its phase: none of these are known until the next event tells them.
 */
final class SnapshotAdapter
{
    private static final int PLACE_BOOK = 1;
    // Another shard lists it, or did.
    private static final Set<Integer> ELSEWHERE = Set.of(1, 2);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SnapshotOrdersDecoder orders = new SnapshotOrdersDecoder();
    private final Markets markets;
    private long eventSeq;
    private long timeNs;

    SnapshotAdapter(final Markets markets)
    {
        this.markets = markets;
    }

    void onRecord(final DirectBuffer record)
    {
        header.wrap(record, 0);
        switch (header.templateId())
        {
            case SnapshotVenueDecoder.TEMPLATE_ID ->
            {
                final SnapshotVenueDecoder venue = new SnapshotVenueDecoder().wrapAndApplyHeader(record, 0, header);
                eventSeq = venue.eventSeq();
                timeNs = venue.timeNs();
            }
            case SnapshotAssetDecoder.TEMPLATE_ID ->
            {
                final SnapshotAssetDecoder asset = new SnapshotAssetDecoder().wrapAndApplyHeader(record, 0, header);
                markets.add(new Asset(asset.assetId(), asset.symbol(), asset.decimals()));
                markets.actions().outsideId(asset.assetId(), asset.outsideId());
            }
            case SnapshotLoggedActionDecoder.TEMPLATE_ID ->
                markets.actions().onLogged(new SnapshotLoggedActionDecoder().wrapAndApplyHeader(record, 0, header));
            case SnapshotShardsDecoder.TEMPLATE_ID ->
                markets.shardId(new SnapshotShardsDecoder().wrapAndApplyHeader(record, 0, header).shardId());
            case SnapshotInstrumentDecoder.TEMPLATE_ID ->
                onInstrument(new SnapshotInstrumentDecoder().wrapAndApplyHeader(record, 0, header));
            case SnapshotOrdersDecoder.TEMPLATE_ID -> onOrders(orders.wrapAndApplyHeader(record, 0, header));
            case SnapshotTradingDecoder.TEMPLATE_ID ->
                onTrading(new SnapshotTradingDecoder().wrapAndApplyHeader(record, 0, header));
            case SnapshotStatisticsDecoder.TEMPLATE_ID ->
                onStatistics(new SnapshotStatisticsDecoder().wrapAndApplyHeader(record, 0, header));
            default ->
            {
            }
        }
    }

    private void onInstrument(final SnapshotInstrumentDecoder record)
    {
        final Market market = new Market(new Listing(record.instrumentId(), record.symbol(),
            markets.asset(record.baseAssetId()), markets.asset(record.quoteAssetId()), record.tickSize(),
            record.lotSize()), eventSeq, timeNs);
        market.trades().beginLater();
        if (1 == record.delisted())
        {
            market.delist();
        }
        if (ELSEWHERE.contains((int)record.elsewhere()))
        {
            market.leaveToOtherShard();
        }
        markets.add(market);
    }

    private void onOrders(final SnapshotOrdersDecoder record)
    {
        final OrderBook book = markets.market(record.instrumentId()).book();
        if (PLACE_BOOK == record.place())
        {
            for (final SnapshotOrdersDecoder.OrdersDecoder order : record.orders())
            {
                book.add(order.orderId(), record.side(), order.priceTicks(),
                    order.orderQtyLots() - order.cumQtyLots() - order.hiddenQtyLots());
                order.skipClOrdId();
            }
        }
    }

    private void onTrading(final SnapshotTradingDecoder record)
    {
        for (final SnapshotTradingDecoder.InstrumentsDecoder row : record.instruments())
        {
            final Market market = markets.market(row.instrumentId());
            market.onState(new InstrumentState(row.phase(), 0, row.phaseUntilNs(), null, row.groupId(), row.feeClass(),
                new Collar(row.referenceTicks(), row.staticBandBps(), row.dynamicBandBps(), row.pauseNs()),
                indicative(row)));
            market.day().begin(row.tradingDate(), 0 != row.dayOver());
        }
    }

    private static Uncrossing indicative(final SnapshotTradingDecoder.InstrumentsDecoder row)
    {
        final boolean isAuction = TradingPhase.OPENING_AUCTION == row.phase() ||
            TradingPhase.CLOSING_AUCTION == row.phase() || TradingPhase.VOLATILITY_AUCTION == row.phase();
        return isAuction && row.indicativeTicks() > 0 ? new Uncrossing(row.phase(), row.indicativeTicks(),
            row.indicativeLots(), row.indicativeSurplusLots(), Markets.sideOrNull(row.indicativeSide()), 0) : null;
    }

    private void onStatistics(final SnapshotStatisticsDecoder record)
    {
        for (final SnapshotStatisticsDecoder.InstrumentsDecoder row : record.instruments())
        {
            markets.market(row.instrumentId()).day().read(row);
        }
    }
}
