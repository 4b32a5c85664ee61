package io.gavel.gateway.itch;

import io.gavel.events.TypedEvents;
import io.gavel.gateway.book.BookOrder;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.MarketListener;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.feed.EventSearch;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.itch.ItchEncoder;
import io.gavel.itch.ItchSession;
import io.gavel.itch.ItchType;
import io.gavel.schema.*;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.gavel.itch.ItchField.*;

/**
 * Turns the venue's events into ITCH messages. Sessions, numbers and bytes depend on the events alone, never on a clock
 * or a setting, so that all publishers agree. Of private events it reads the time, and the epoch of a restore.
 */
final class EventTranslator
{
    private static final long DAY_NS = TimeUnit.DAYS.toNanos(1);

    // The variants of a session's name: one for a new day, then those for restores, then those for snapshots.
    private static final int DAY_VARIANT = 0;
    private static final int RESTORE_VARIANTS = 42;
    private static final int SNAPSHOT_VARIANTS = ItchSession.VARIANTS - RESTORE_VARIANTS - 1;

    // A cross needs a match number that no trade has, or the bust of one fill would seem to break all of it.
    private static final long CROSS_MATCH_BASE = 1L << 62;

    private final SessionState state;
    private final OrderTable orders;
    private final MessageStore store;
    private final ItchCounters counters;
    private final MessageSink sink = this::append;
    // Nearly all public events are these three, so they go without a table and its indirect calls.
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final OrderAddedDecoder added = new OrderAddedDecoder();
    private final OrderExecutedDecoder executed = new OrderExecutedDecoder();
    private final OrderDeletedDecoder deleted = new OrderDeletedDecoder();
    private final TypedEvents events = new TypedEvents()
        .on(new AssetAddedDecoder(), this::onAssetAdded)
        .on(new AssetRenamedDecoder(), this::onAssetRenamed)
        .on(new InstrumentAddedDecoder(), this::onInstrumentAdded)
        .on(new InstrumentRenamedDecoder(), this::onInstrumentRenamed)
        .on(new InstrumentDelistedDecoder(), this::onInstrumentDelisted)
        .on(new TradingPhaseChangedDecoder(), this::onPhaseChanged)
        .on(new OrderReducedDecoder(), this::onOrderReduced)
        .on(new AuctionIndicativeDecoder(), this::onAuctionIndicative)
        .on(new AuctionExecutedDecoder(), this::onAuctionExecuted)
        .on(new AuctionUncrossedDecoder(), this::onAuctionUncrossed)
        .on(new TradeBustedDecoder(), (event) -> breakTrade(event.instrumentId(), event.matchId()))
        .on(new TradeCorrectedDecoder(), this::onTradeCorrected)
        .on(new EpochBeganDecoder(), (event) -> beginSession(event.timeNs(), 1 + event.epoch() % RESTORE_VARIANTS));

    // The instrument of another shard that was added last. The same command delists it, which is no omission.
    private int elsewhereId;

    /** Goes on from a state, which it owns from now on. */
    EventTranslator(final SessionState state, final MessageStore store, final ItchCounters counters)
    {
        this.state = state;
        this.orders = state.orders;
        this.store = store;
        this.counters = counters;
        store.reset(state.name, state.nextSequence);
    }

    SessionState state()
    {
        return state;
    }

    void onEvent(final int templateId, final DirectBuffer buffer, final int offset)
    {
        final long timeNs = EventSearch.timeNs(buffer, offset);
        final boolean isNewDay = null == state.name || timeNs - state.midnightNs >= DAY_NS;
        if (isNewDay && EpochBeganDecoder.TEMPLATE_ID != templateId)
        {
            beginSession(timeNs, DAY_VARIANT);
        }
        state.timestampNs = Math.max(state.timestampNs, timeNs - state.midnightNs);
        if (templateId < EventStream.PRIVATE_TEMPLATE_ID_MIN || EpochBeganDecoder.TEMPLATE_ID == templateId)
        {
            translate(templateId, buffer, offset);
        }
    }

    private void translate(final int templateId, final DirectBuffer buffer, final int offset)
    {
        switch (templateId)
        {
            case OrderAddedDecoder.TEMPLATE_ID -> onOrderAdded(added.wrapAndApplyHeader(buffer, offset, header));
            case OrderDeletedDecoder.TEMPLATE_ID -> onOrderDeleted(deleted.wrapAndApplyHeader(buffer, offset, header));
            case OrderExecutedDecoder.TEMPLATE_ID ->
                onOrderExecuted(executed.wrapAndApplyHeader(buffer, offset, header));
            default -> events.onMessage(buffer, offset);
        }
    }

    /** Fills an empty state. The snapshot does not know the numbers of its day's session, so another one begins. */
    void onSnapshot(final VenueSnapshot snapshot)
    {
        final Markets markets = new Markets(new Unheard());
        markets.read(snapshot);
        for (final int id : markets.ids())
        {
            if (!markets.market(id).isElsewhere())
            {
                restore(markets.market(id));
            }
        }
        final int variant = 1 + RESTORE_VARIANTS + (int)(snapshot.place().eventSeq() % SNAPSHOT_VARIANTS);
        new TypedEvents()
            .on(new SnapshotAssetDecoder(), (asset) ->
                state.assets.put(asset.assetId(), new Asset(asset.assetId(), asset.symbol(), asset.decimals())))
            .on(new SnapshotVenueDecoder(), (venue) -> beginSession(venue.timeNs(), variant))
            .onSnapshot(snapshot);
    }

    private void restore(final Market market)
    {
        final Stock stock = list(market.instrument(), market.state().phase(), market.isDelisted());
        for (final Side side : List.of(Side.BUY, Side.SELL))
        {
            for (final BookOrder order : market.book().orders(side))
            {
                rest(stock, order.orderId(), state.nextSequence++, side, order.priceTicks(), order.lots());
            }
        }
    }

    private void beginSession(final long timeNs, final int variant)
    {
        state.name = ItchSession.name(timeNs, variant);
        state.timestampNs = timeNs % DAY_NS;
        state.midnightNs = timeNs - state.timestampNs;
        state.nextSequence = 1;
        store.beginSession(state.name, state.nextSequence);
        state.writeOpening(sink);
        for (final int slot : orders.slotsByLevel())
        {
            orders.reference(slot, state.nextSequence);
            state.writeOrder(sink, slot);
        }
        state.writeOpeningEnd(sink);
    }

    private void onAssetAdded(final AssetAddedDecoder event)
    {
        state.assets.put(event.assetId(), new Asset(event.assetId(), event.symbol(), event.decimals()));
    }

    private void onAssetRenamed(final AssetRenamedDecoder event)
    {
        final Asset asset = new Asset(event.assetId(), event.symbol(), state.assets.get(event.assetId()).decimals());
        state.assets.put(asset.assetId(), asset);
        state.directory().forEach((stock) -> update(stock.with(stock.listing().withAsset(asset))));
    }

    private void onInstrumentAdded(final InstrumentAddedDecoder event)
    {
        if (1 == event.elsewhere())
        {
            // Its own shard's line has its locate.
            elsewhereId = event.instrumentId();
            return;
        }
        final Listing listing = new Listing(event.instrumentId(), event.symbol(), state.assets.get(event.baseAssetId()),
            state.assets.get(event.quoteAssetId()), event.tickSize(), event.lotSize());
        final Stock stock = list(listing, TradingPhase.CONTINUOUS, false);
        if (fits(null != stock))
        {
            stock.writeDirectory(sink, state.timestampNs);
            stock.writeState(sink, state.timestampNs);
        }
    }

    private Stock list(final Listing listing, final TradingPhase phase, final boolean isDelisted)
    {
        final Stock stock = Stock.of(listing, phase, isDelisted);
        return null == stock ? null : update(stock);
    }

    private Stock update(final Stock stock)
    {
        state.stocks.put(stock.locate(), stock);
        return stock;
    }

    private void onInstrumentRenamed(final InstrumentRenamedDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        if (null != stock)
        {
            update(stock.with(stock.listing().withSymbol(event.symbol()))).writeDirectory(sink, state.timestampNs);
        }
    }

    private void onInstrumentDelisted(final InstrumentDelistedDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        if (event.instrumentId() != elsewhereId && fits(null != stock))
        {
            update(stock.delisted()).writeState(sink, state.timestampNs);
        }
    }

    private void onPhaseChanged(final TradingPhaseChangedDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        if (event.instrumentId() != elsewhereId && fits(null != stock))
        {
            update(stock.with(event.phase())).writeState(sink, state.timestampNs);
        }
    }

    private void onOrderAdded(final OrderAddedDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        final int slot =
            rest(stock, event.orderId(), state.nextSequence, event.side(), event.priceTicks(), event.quantityLots());
        if (OrderTable.NONE != slot)
        {
            state.writeOrder(sink, stock, slot);
        }
    }

    private int rest(
        final Stock stock, final long orderId, final long reference, final Side side, final long ticks, final long lots)
    {
        return fits(holds(stock, ticks) && SHARES.holds(lots)) ?
            orders.add(orderId, reference, stock.locate(), Side.BUY == side, stock.priceField(ticks), lots) :
            OrderTable.NONE;
    }

    private void onOrderExecuted(final OrderExecutedDecoder event)
    {
        final int slot = orders.find(event.orderId());
        if (fits(OrderTable.NONE != slot))
        {
            reduce(ItchType.ORDER_EXECUTED, slot, event.leavesQtyLots()).put(MATCH_NUMBER, event.matchId());
        }
    }

    private void onOrderReduced(final OrderReducedDecoder event)
    {
        final int slot = orders.find(event.orderId());
        if (fits(OrderTable.NONE != slot))
        {
            reduce(ItchType.ORDER_CANCEL, slot, event.leavesQtyLots());
        }
    }

    private void onOrderDeleted(final OrderDeletedDecoder event)
    {
        final int slot = orders.find(event.orderId());
        if (fits(OrderTable.NONE != slot))
        {
            append(ItchType.ORDER_DELETE, orders.locate(slot), state.timestampNs)
                .put(REFERENCE, orders.reference(slot));
            orders.leave(slot, 0);
        }
    }

    // The message takes off what the order showed and shows no more. An iceberg may have traded more than that.
    private ItchEncoder reduce(final ItchType type, final int slot, final long leavesLots)
    {
        final ItchEncoder message = append(type, orders.locate(slot), state.timestampNs)
            .put(REFERENCE, orders.reference(slot)).put(SHARES, orders.shares(slot) - leavesLots);
        orders.leave(slot, leavesLots);
        return message;
    }

    private void onAuctionExecuted(final AuctionExecutedDecoder event)
    {
        fillInAuction(event, orders.find(event.buyOrderId()), event.buyLeavesQtyLots());
        fillInAuction(event, orders.find(event.sellOrderId()), event.sellLeavesQtyLots());
    }

    private void fillInAuction(final AuctionExecutedDecoder event, final int slot, final long leavesLots)
    {
        if (OrderTable.NONE == slot)
        {
            // An iceberg whose peak is gone, or an order that was omitted. The cross has the volume.
            return;
        }
        final Stock stock = state.stocks.get(event.instrumentId());
        if (fits(holds(stock, event.priceTicks())))
        {
            reduce(ItchType.ORDER_EXECUTED_WITH_PRICE, slot, leavesLots).put(MATCH_NUMBER, event.matchId())
                .put(PRINTABLE, 'N').put(PRICE, stock.priceField(event.priceTicks()));
        }
        else
        {
            // The trade can't be told, but the book must stay right.
            reduce(ItchType.ORDER_CANCEL, slot, leavesLots);
        }
    }

    private void onAuctionIndicative(final AuctionIndicativeDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        if (fits(holds(stock, event.priceTicks())))
        {
            final long price = stock.priceField(event.priceTicks());
            final char direction = switch (event.surplusSide())
            {
                case BUY -> 'B';
                case SELL -> 'S';
                default -> 0 == event.volumeLots() ? 'O' : 'N';
            };
            append(ItchType.NET_ORDER_IMBALANCE, stock.locate(), state.timestampNs)
                .put(PAIRED_SHARES, event.volumeLots()).put(IMBALANCE_SHARES, event.surplusLots())
                .put(IMBALANCE_DIRECTION, direction).put(STOCK, stock.stockField())
                .put(FAR_PRICE, price).put(NEAR_PRICE, price).put(REFERENCE_PRICE, price)
                .put(CROSS_TYPE, crossType(stock.phase())).put(PRICE_VARIATION, ' ');
        }
    }

    private void onAuctionUncrossed(final AuctionUncrossedDecoder event)
    {
        final Stock stock = state.stocks.get(event.instrumentId());
        if (fits(holds(stock, event.priceTicks())))
        {
            final long matchNumber = CROSS_MATCH_BASE + state.nextSequence;
            append(ItchType.CROSS_TRADE, stock.locate(), state.timestampNs).put(CROSS_SHARES, event.volumeLots())
                .put(STOCK, stock.stockField()).put(PRICE, stock.priceField(event.priceTicks()))
                .put(MATCH_NUMBER, matchNumber).put(CROSS_TYPE, crossType(event.phase()));
        }
    }

    private static char crossType(final TradingPhase phase)
    {
        return switch (phase)
        {
            case PRE_OPEN, OPENING_AUCTION -> 'O';
            case CLOSING_AUCTION -> 'C';
            default -> 'H';
        };
    }

    private void breakTrade(final int instrumentId, final long matchId)
    {
        if (fits(state.stocks.containsKey(instrumentId)))
        {
            append(ItchType.BROKEN_TRADE, instrumentId, state.timestampNs).put(MATCH_NUMBER, matchId);
        }
    }

    private void onTradeCorrected(final TradeCorrectedDecoder event)
    {
        breakTrade(event.instrumentId(), event.matchId());
        final Stock stock = state.stocks.get(event.instrumentId());
        if (fits(holds(stock, event.priceTicks()) && SHARES.holds(event.quantityLots())))
        {
            // Nasdaq, too, sends reference 0 and side B in every trade message.
            append(ItchType.TRADE, stock.locate(), state.timestampNs).put(SIDE, 'B')
                .put(SHARES, event.quantityLots()).put(STOCK, stock.stockField())
                .put(PRICE, stock.priceField(event.priceTicks())).put(MATCH_NUMBER, event.matchId());
        }
    }

    private static boolean holds(final Stock stock, final long priceTicks)
    {
        return null != stock && Stock.TOO_LARGE != stock.priceField(priceTicks);
    }

    /** Counts a message as omitted unless it fits. */
    private boolean fits(final boolean doesFit)
    {
        if (!doesFit)
        {
            counters.omitted.incrementAndGet();
        }
        return doesFit;
    }

    private ItchEncoder append(final ItchType type, final int locate, final long timestampNs)
    {
        state.nextSequence++;
        return store.append(type, locate, timestampNs);
    }

    /** For markets that only read a snapshot, and so have no changes to tell. */
    private static final class Unheard implements MarketListener
    {
    }
}
