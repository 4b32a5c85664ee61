package io.gavel.gateway.book;

import io.gavel.gateway.book.CorporateActions.Action;
import io.gavel.gateway.book.CorporateActions.Range;
import io.gavel.gateway.book.CorporateActions.Stored;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.schema.*;
import io.gavel.schema.AssetRenamedDecoder;
import io.gavel.schema.InstrumentAdjustedDecoder;
import io.gavel.schema.InstrumentDelistedDecoder;
import io.gavel.schema.InstrumentRenamedDecoder;
import io.gavel.venue.Asset;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * The markets of the venue, built from its public events. A private event is never decoded: no owner, account or
 * balance can get from here to the outside. For one thread.
 */
public final class Markets
{
    private final MarketListener listener;
    private final Int2ObjectHashMap<Asset> assets = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<Market> byId = new Int2ObjectHashMap<>();
    private final Map<String, Market> bySymbol = new TreeMap<>();
    private final CorporateActions actions = new CorporateActions();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final AssetAddedDecoder assetAdded = new AssetAddedDecoder();
    private final InstrumentAddedDecoder instrumentAdded = new InstrumentAddedDecoder();
    private final OrderAddedDecoder orderAdded = new OrderAddedDecoder();
    private final OrderExecutedDecoder orderExecuted = new OrderExecutedDecoder();
    private final OrderReducedDecoder orderReduced = new OrderReducedDecoder();
    private final OrderDeletedDecoder orderDeleted = new OrderDeletedDecoder();
    private final TradingPhaseChangedDecoder tradingPhaseChanged = new TradingPhaseChangedDecoder();
    private final AuctionIndicativeDecoder auctionIndicative = new AuctionIndicativeDecoder();
    private final AuctionUncrossedDecoder auctionUncrossed = new AuctionUncrossedDecoder();
    private final AuctionExecutedDecoder auctionExecuted = new AuctionExecutedDecoder();
    private final TradeBustedDecoder tradeBusted = new TradeBustedDecoder();
    private final TradeCorrectedDecoder tradeCorrected = new TradeCorrectedDecoder();
    private final DayStatisticsDecoder dayStatistics = new DayStatisticsDecoder();
    private final CollarSetDecoder collarSet = new CollarSetDecoder();
    private final InstrumentSetDecoder instrumentSet = new InstrumentSetDecoder();
    private Consumer<Market> beforeChange = market ->
    {
    };

    private int shardId;

    /** No markets yet. */
    public Markets(final MarketListener listener)
    {
        this.listener = listener;
    }

    /**
     * Applies an event; private ones, and public ones of a later version of the schema, are passed over.
     *
     * @throws InconsistentBookException where it contradicts what was there; its market is marked so.
     */
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final long eventSeq)
    {
        if (templateId >= EventStream.PRIVATE_TEMPLATE_ID_MIN)
        {
            return;
        }
        header.wrap(buffer, offset);
        final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
        final int length = header.blockLength();
        final int version = header.version();
        switch (templateId)
        {
            case AssetAddedDecoder.TEMPLATE_ID -> onAssetAdded(assetAdded.wrap(buffer, body, length, version));
            case InstrumentAddedDecoder.TEMPLATE_ID ->
                onInstrumentAdded(instrumentAdded.wrap(buffer, body, length, version));
            case OrderAddedDecoder.TEMPLATE_ID -> onOrderAdded(orderAdded.wrap(buffer, body, length, version));
            case OrderExecutedDecoder.TEMPLATE_ID ->
                onOrderExecuted(orderExecuted.wrap(buffer, body, length, version));
            case OrderReducedDecoder.TEMPLATE_ID -> onOrderReduced(orderReduced.wrap(buffer, body, length, version));
            case OrderDeletedDecoder.TEMPLATE_ID -> onOrderDeleted(orderDeleted.wrap(buffer, body, length, version));
            default -> onTradingEvent(templateId, buffer, body, length, version);
        }
    }

    /** The events that came with version 2: the trading day, its auctions, and what is said of trades afterwards. */
    private void onTradingEvent(
        final int templateId, final DirectBuffer buffer, final int body, final int length, final int version)
    {
        switch (templateId)
        {
            case TradingPhaseChangedDecoder.TEMPLATE_ID ->
                onTradingPhaseChanged(tradingPhaseChanged.wrap(buffer, body, length, version));
            case AuctionIndicativeDecoder.TEMPLATE_ID ->
                onAuctionIndicative(auctionIndicative.wrap(buffer, body, length, version));
            case AuctionUncrossedDecoder.TEMPLATE_ID ->
                onAuctionUncrossed(auctionUncrossed.wrap(buffer, body, length, version));
            case AuctionExecutedDecoder.TEMPLATE_ID ->
                onAuctionExecuted(auctionExecuted.wrap(buffer, body, length, version));
            case TradeBustedDecoder.TEMPLATE_ID -> onTradeBusted(tradeBusted.wrap(buffer, body, length, version));
            case TradeCorrectedDecoder.TEMPLATE_ID ->
                onTradeCorrected(tradeCorrected.wrap(buffer, body, length, version));
            case DayStatisticsDecoder.TEMPLATE_ID ->
                onDayStatistics(dayStatistics.wrap(buffer, body, length, version));
            case InstrumentDelistedDecoder.TEMPLATE_ID ->
                onDelisted(new InstrumentDelistedDecoder().wrap(buffer, body, length, version));
            case InstrumentAdjustedDecoder.TEMPLATE_ID ->
                onAdjusted(new InstrumentAdjustedDecoder().wrap(buffer, body, length, version));
            case InstrumentRenamedDecoder.TEMPLATE_ID ->
                onRenamed(new InstrumentRenamedDecoder().wrap(buffer, body, length, version));
            case AssetRenamedDecoder.TEMPLATE_ID ->
                onRenamed(new AssetRenamedDecoder().wrap(buffer, body, length, version));
            case CorporateActionBeganDecoder.TEMPLATE_ID ->
                actions.onBegan(new CorporateActionBeganDecoder().wrap(buffer, body, length, version));
            case CorporateActionEndedDecoder.TEMPLATE_ID ->
                actions.onEnded(new CorporateActionEndedDecoder().wrap(buffer, body, length, version));
            case OutsideIdSetDecoder.TEMPLATE_ID ->
                onOutsideIdSet(new OutsideIdSetDecoder().wrap(buffer, body, length, version));
            case CollarSetDecoder.TEMPLATE_ID -> onCollarSet(collarSet.wrap(buffer, body, length, version));
            case InstrumentSetDecoder.TEMPLATE_ID ->
                onInstrumentSet(instrumentSet.wrap(buffer, body, length, version));
            default ->
            {
            }
        }
    }

    private void onAssetAdded(final AssetAddedDecoder event)
    {
        add(new Asset(event.assetId(), event.symbol(), event.decimals()));
    }

    void add(final Asset asset)
    {
        assets.put(asset.assetId(), asset);
    }

    /** The id by which an asset is known elsewhere, such as an ISIN; null for none. */
    public String outsideId(final Asset asset)
    {
        return actions.outsideId(asset.assetId());
    }

    Asset asset(final int assetId)
    {
        final Asset asset = assets.get(assetId);
        if (null == asset)
        {
            throw new InconsistentBookException("an instrument names asset " + assetId + ", which was never added");
        }
        return asset;
    }

    private void onInstrumentAdded(final InstrumentAddedDecoder event)
    {
        final Listing instrument = new Listing(event.instrumentId(), event.symbol(), asset(event.baseAssetId()),
            asset(event.quoteAssetId()), event.tickSize(), event.lotSize());
        final Market predecessor = bySymbol.get(instrument.symbol());
        if (byId.containsKey(instrument.instrumentId()) || null != predecessor && !predecessor.isDelisted())
        {
            throw new InconsistentBookException("instrument " + instrument + " is added twice");
        }
        final Market market = add(new Market(instrument, event.eventSeq(), event.timeNs()));
        if (1 == event.elsewhere())
        {
            market.leaveToOtherShard();
        }
        shardId = InstrumentAddedDecoder.ownShardIdNullValue() == event.ownShardId() ? 0 : event.ownShardId();
        if (null != predecessor)
        {
            listener.onSuccessor(predecessor, market);
        }
        listener.onMarketChange(market);
    }

    private void onDelisted(final InstrumentDelistedDecoder event)
    {
        market(event.instrumentId(), event.eventSeq(), event.timeNs()).delist();
    }

    private void onOutsideIdSet(final OutsideIdSetDecoder event)
    {
        actions.outsideId(event.assetId(), event.outsideId());
    }

    private void onAdjusted(final InstrumentAdjustedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.onAdjusted(event.lastPriceTicks(), event.newShares(), event.oldShares());
        listener.onMarketChange(market);
    }

    // The markets of a symbol come oldest first, so this one is the last in its chain.
    private void onRenamed(final InstrumentRenamedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        final String before = market.instrument().symbol();
        bySymbol.remove(before, market);
        for (Market each = bySymbol.get(before); null != each; each = each.predecessor)
        {
            each.predecessor = market == each.predecessor ? null : each.predecessor;
        }
        market.rename(market.instrument().withSymbol(event.symbol()));
        add(market);
        listener.onRenamed(market);
    }

    private void onRenamed(final AssetRenamedDecoder event)
    {
        final Asset asset = new Asset(event.assetId(), event.symbol(), asset(event.assetId()).decimals());
        add(asset);
        for (final Market market : ever())
        {
            final Listing renamed = market.instrument().withAsset(asset);
            if (!renamed.equals(market.instrument()))
            {
                market(renamed.instrumentId(), event.eventSeq(), event.timeNs()).rename(renamed);
            }
        }
    }

    Market add(final Market market)
    {
        byId.put(market.instrument().instrumentId(), market);
        bySymbol.merge(market.instrument().symbol(), market, Markets::newest);
        return market;
    }

    // Puts a market among those of its symbol, which may be null. A checkpoint has them in any order.
    private static Market newest(final Market known, final Market added)
    {
        if (null == known || known.instrument().instrumentId() < added.instrument().instrumentId())
        {
            added.predecessor = known;
            return added;
        }
        known.predecessor = newest(known.predecessor, added);
        return known;
    }

    /** Who is told of a market before an event changes it. */
    void beforeChange(final Consumer<Market> newBeforeChange)
    {
        beforeChange = newBeforeChange;
    }

    CorporateActions actions()
    {
        return actions;
    }

    /**
     * The corporate actions of a range, oldest first, with those that a history has for it.
     *
     * @param range null for the newest splits and dividends, newest first.
     */
    public List<Action> actions(final List<Stored> stored, final Range range)
    {
        final NavigableMap<Long, Stored> all = new TreeMap<>();
        stored.forEach(each -> all.put(each.actionId(), each));
        (null == range ? actions.newestPayments() : actions.in(range)).forEach(each -> all.put(each.actionId(), each));
        return (null == range ? all.descendingMap() : all).values().stream()
            .limit(null == range ? CorporateActions.PAGE_MAX : range.count()).map(this::named).toList();
    }

    /** By the id of each asset that was split: the log time at which its newest split began. */
    public Map<Integer, Long> splitsNs()
    {
        return actions.splitsNs();
    }

    private Action named(final Stored action)
    {
        final Asset cashAsset = assets.get(action.cashAssetId());
        return new Action(action, actions.outsideId(action.assetId()), null == cashAsset ? null : cashAsset.symbol(),
            actions.outsideId(action.cashAssetId()));
    }

    /** Forgets everything: the events begin anew. */
    public void clear()
    {
        shardId = 0;
        actions.clear();
        assets.clear();
        byId.clear();
        bySymbol.clear();
    }

    /** Forgets everything, and has what a snapshot says. */
    public void read(final VenueSnapshot snapshot)
    {
        clear();
        snapshot.records().forEach(new SnapshotAdapter(this)::onRecord);
    }

    /** Writes what is not of one market. */
    void write(final ByteBuf to)
    {
        to.writeInt(assets.size());
        for (final Asset asset : assets.values())
        {
            to.writeInt(asset.assetId()).writeInt(asset.decimals());
            writeText(to, asset.symbol());
        }
    }

    /** Reads what {@link #write(ByteBuf)} wrote. */
    void read(final ByteBuf from)
    {
        for (int i = from.readInt(); i > 0; i--)
        {
            final int assetId = from.readInt();
            final int decimals = from.readInt();
            assets.put(assetId, new Asset(assetId, readText(from), decimals));
        }
    }

    void write(final ByteBuf to, final Market market)
    {
        final Listing instrument = market.instrument();
        to.writeInt(instrument.instrumentId());
        writeText(to, instrument.symbol());
        to.writeInt(instrument.base().assetId()).writeInt(instrument.quote().assetId())
            .writeLong(instrument.tickSize()).writeLong(instrument.lotSize())
            .writeLong(market.eventSeq()).writeLong(market.timeNs());
        market.write(to);
    }

    void readMarket(final ByteBuf from)
    {
        final Listing instrument = new Listing(from.readInt(), readText(from), asset(from.readInt()),
            asset(from.readInt()), from.readLong(), from.readLong());
        add(new Market(instrument, from.readLong(), from.readLong())).read(from);
    }

    static void writeText(final ByteBuf to, final String text)
    {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        to.writeShort(bytes.length).writeBytes(bytes);
    }

    static String readText(final ByteBuf from)
    {
        return from.readCharSequence(from.readUnsignedShort(), StandardCharsets.UTF_8).toString();
    }

    private void onOrderAdded(final OrderAddedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        apply(market, () ->
            market.book().add(event.orderId(), event.side(), event.priceTicks(), event.quantityLots()));
    }

    private void onOrderExecuted(final OrderExecutedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        onTrade(market, event.matchId(), event.priceTicks(), event.lastQtyLots(), event.aggressorSide());
        apply(market, () ->
            market.book().reduce(event.orderId(), event.lastQtyLots(), event.leavesQtyLots()));
    }

    private void onOrderReduced(final OrderReducedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        apply(market, () ->
            market.book().reduce(event.orderId(), event.canceledLots(), event.leavesQtyLots()));
    }

    private void onOrderDeleted(final OrderDeletedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        apply(market, () -> market.book().delete(event.orderId()));
    }

    private void onTrade(
        final Market market, final long matchId, final long priceTicks, final long lots, final Side aggressorSide)
    {
        final Trade trade = new Trade(matchId, priceTicks, lots, aggressorSide, market.timeNs());
        market.onTrade(trade);
        listener.onTrade(market, trade);
    }

    private void onAuctionExecuted(final AuctionExecutedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        final long lots = event.lastQtyLots();
        onTrade(market, event.matchId(), event.priceTicks(), lots, null);
        apply(market, () -> market.book().trade(event.buyOrderId(), Side.BUY, lots, event.buyLeavesQtyLots()));
        apply(market, () -> market.book().trade(event.sellOrderId(), Side.SELL, lots, event.sellLeavesQtyLots()));
    }

    private void onTradingPhaseChanged(final TradingPhaseChangedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.onState(market.state().enter(event.phase(), event.timeNs(), event.untilNs(),
            InstrumentState.reasonOrNull(event.reason())));
        listener.onMarketChange(market);
    }

    private void onAuctionIndicative(final AuctionIndicativeDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.onState(market.state().with(new Uncrossing(market.state().phase(), event.priceTicks(),
            event.volumeLots(), event.surplusLots(), sideOrNull(event.surplusSide()), event.timeNs())));
        listener.onMarketChange(market);
    }

    private void onAuctionUncrossed(final AuctionUncrossedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        final Uncrossing auction = new Uncrossing(event.phase(), event.priceTicks(), event.volumeLots(),
            event.surplusLots(), sideOrNull(event.surplusSide()), event.timeNs());
        market.onAuction(auction);
        listener.onAuction(market, auction);
        listener.onMarketChange(market);
    }

    static Side sideOrNull(final Side side)
    {
        return Side.NULL_VAL == side ? null : side;
    }

    private void onTradeBusted(final TradeBustedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        final long priceTicks = event.priceTicks();
        final long lots = event.quantityLots();
        market.day().onTradeChange(event.eventSeq());
        onTradeChange(market, new TradeChange(
            true, event.matchId(), priceTicks, lots, priceTicks, lots, event.timeNs()));
    }

    private void onTradeCorrected(final TradeCorrectedDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.day().onTradeChange(event.eventSeq());
        onTradeChange(market, new TradeChange(false, event.matchId(), event.oldPriceTicks(), event.oldQuantityLots(),
            event.priceTicks(), event.quantityLots(), event.timeNs()));
    }

    private void onTradeChange(final Market market, final TradeChange change)
    {
        market.onTradeChange(change);
        listener.onTradeChange(market, change);
        listener.onMarketChange(market);
    }

    private void onDayStatistics(final DayStatisticsDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.day().told(event);
        listener.onMarketChange(market);
    }

    private void onCollarSet(final CollarSetDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.onState(market.state().with(new Collar(event.referencePriceTicks(),
            event.staticBandBps(), event.dynamicBandBps(), event.pauseNs())));
        listener.onMarketChange(market);
    }

    private void onInstrumentSet(final InstrumentSetDecoder event)
    {
        final Market market = market(event.instrumentId(), event.eventSeq(), event.timeNs());
        market.onState(market.state().with(event.groupId(), event.feeClass()));
        listener.onMarketChange(market);
    }

    private Market market(final int instrumentId, final long eventSeq, final long timeNs)
    {
        final Market market = byId.get(instrumentId);
        if (null == market)
        {
            throw new InconsistentBookException(
                "event " + eventSeq + " names instrument " + instrumentId + ", which was never added");
        }
        beforeChange.accept(market);
        market.touch(eventSeq, timeNs);
        return market;
    }

    private void apply(final Market market, final Runnable change)
    {
        try
        {
            change.run();
        }
        catch (final InconsistentBookException e)
        {
            market.markInconsistent();
            throw e;
        }
        finally
        {
            listener.onMarketChange(market);
        }
    }

    /**
     * The newest market of a symbol, which may be delisted.
     *
     * @return the market; null where there is none, or another shard has the symbol.
     */
    public Market market(final String symbol)
    {
        return isElsewhere(symbol) ? null : bySymbol.get(symbol);
    }

    /** Whether the newest market of a symbol is another shard's. */
    public boolean isElsewhere(final String symbol)
    {
        final Market newest = bySymbol.get(symbol);
        return null != newest && newest.isElsewhere();
    }

    /** The newest market that a symbol has had on this shard, also where it has moved on; or null. */
    public Market lastOwn(final String symbol)
    {
        Market market = bySymbol.get(symbol);
        while (null != market && market.isElsewhere())
        {
            market = market.predecessor;
        }
        return market;
    }

    /** The shard whose markets these are, once it has an instrument; 0 without shards. */
    public int shardId()
    {
        return shardId;
    }

    void shardId(final int id)
    {
        shardId = id;
    }

    /** A market by its instrument, or null. */
    public Market market(final int instrumentId)
    {
        return byId.get(instrumentId);
    }

    /** The ids of all markets, ascending. They skip after a restore. */
    public List<Integer> ids()
    {
        return byId.keySet().stream().sorted().toList();
    }

    /** The markets that are not delisted: by symbol, a copy. */
    public Collection<Market> all()
    {
        return bySymbol.values().stream().filter(market -> !market.isDelisted()).toList();
    }

    /** The markets that are, or were, another shard's: a copy. */
    public List<Market> elsewhere()
    {
        return ever().stream().filter(Market::isElsewhere).toList();
    }

    /** Every market that there ever was: by symbol, the newest first. */
    List<Market> ever()
    {
        return bySymbol.values().stream()
            .flatMap(newest -> Stream.iterate(newest, Objects::nonNull, market -> market.predecessor)).toList();
    }
}
