package io.gavel.trading.fix;

import io.gavel.trading.market.Upstream;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import quickfix.field.DeleteReason;
import quickfix.field.MDEntryDate;
import quickfix.field.MDEntryID;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryTime;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntries;
import quickfix.field.NumberOfOrders;
import quickfix.field.Symbol;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The book and the trades of one instrument, as one MarketDataRequest asks for them. For the upstream's thread. */
final class MarketFeed implements Upstream.Listener
{

    private final Subscription request;
    private final String symbol;
    private final Consumer<Outgoing> out;
    private final Consumer<String> onFailure;
    private final Upstream.Channel book;
    /** Null where trades are not asked for. */
    private final Upstream.Channel trades;
    private final List<BookSide> sides;
    /** The channels' messages that were dealt with last; null before the snapshot. */
    private JsonNode bookMessage;
    private JsonNode tradeMessage;

    /** What follows the first snapshot. */
    enum Updates
    {
        NONE, SNAPSHOTS, INCREMENTS
    }

    /** A checked request. Its depth is in price levels of each side, 0 for all. */
    record Subscription(String id, Updates updates, int depth, Set<Character> entryTypes)
    {
    }

    MarketFeed(final Subscription request, final Listing instrument, final Upstream upstream,
        final Consumer<Outgoing> out, final Consumer<String> onFailure)
    {
        this.request = request;
        this.out = out;
        this.onFailure = onFailure;
        symbol = instrument.symbol();
        book = upstream.channel("book.l2", instrument);
        // A snapshot has the last trade, which the quote tells.
        trades = !request.entryTypes.contains(MDEntryType.TRADE) ? null :
            upstream.channel(Updates.INCREMENTS == request.updates ? "trades" : "book.l1", instrument);
        sides = Stream.of(
            new BookSide(MDEntryType.BID, "bids", book.bids), new BookSide(MDEntryType.OFFER, "asks", book.asks))
            .filter(side -> request.entryTypes.contains(side.entryType)).toList();
        channels().forEach(channel -> channel.listeners.add(this));
        onMessage();
    }

    @Override
    public void onMessage()
    {
        if (channels().anyMatch(channel -> null == channel.message))
        {
            return;
        }
        final List<FieldWriter> changes = new ArrayList<>();
        if (bookMessage != book.message)
        {
            sides.forEach(side -> side.update(changes));
        }
        if (null == bookMessage || Updates.INCREMENTS != request.updates)
        {
            if (null == bookMessage || !changes.isEmpty() || hasLastTradeChanged())
            {
                out.accept(snapshot());
            }
        }
        else
        {
            if (null != trades && tradeMessage != trades.message)
            {
                changes.add(trade(trades.message));
            }
            if (!changes.isEmpty())
            {
                out.accept(refresh(MsgType.MARKET_DATA_INCREMENTAL_REFRESH, changes));
            }
        }
        bookMessage = book.message;
        tradeMessage = null == trades ? null : trades.message;
        if (Updates.NONE == request.updates)
        {
            close();
        }
    }

    @Override
    public void onFailure(final String why)
    {
        if (isOpen())
        {
            onFailure.accept(why);
        }
    }

    String symbol()
    {
        return symbol;
    }

    boolean isOpen()
    {
        return book.listeners.contains(this);
    }

    void close()
    {
        channels().forEach(channel -> channel.listeners.remove(this));
    }

    private Stream<Upstream.Channel> channels()
    {
        return Stream.of(book, trades).filter(Objects::nonNull);
    }

    private boolean hasLastTradeChanged()
    {
        return null != trades &&
            Stream.of("last", "lastSize").anyMatch(name -> !tradeMessage.path(name).equals(trades.message.path(name)));
    }

    private Outgoing snapshot()
    {
        final List<FieldWriter> entries = new ArrayList<>();
        for (final BookSide side : sides)
        {
            side.best().forEach(price -> entries.add(withLevel(entry(side.entryType), side.levels.get(price))));
        }
        if (null != trades && trades.message.hasNonNull("last"))
        {
            final FieldWriter last = entry(MDEntryType.TRADE);
            last.set(MDEntryPx.FIELD, trades.message.get("last").asString());
            last.set(MDEntrySize.FIELD, trades.message.get("lastSize").asString());
            entries.add(last);
        }
        final Outgoing snapshot = refresh(MsgType.MARKET_DATA_SNAPSHOT_FULL_REFRESH, entries);
        snapshot.set(Symbol.FIELD, symbol);
        return snapshot;
    }

    private Outgoing refresh(final String type, final List<FieldWriter> entries)
    {
        final Outgoing refresh = new Outgoing(type);
        refresh.set(MDReqID.FIELD, request.id);
        if (entries.isEmpty())
        {
            refresh.set(NoMDEntries.FIELD, 0);
        }
        entries.forEach(entry -> refresh.addEntry(NoMDEntries.FIELD, entry));
        return refresh;
    }

    private FieldWriter trade(final JsonNode trade)
    {
        final char action = switch (trade.get("type").asString())
        {
            case "bust" -> MDUpdateAction.DELETE;
            case "correction" -> MDUpdateAction.CHANGE;
            default -> MDUpdateAction.NEW;
        };
        final FieldWriter entry = new FieldWriter();
        entry.set(MDUpdateAction.FIELD, action);
        if (MDUpdateAction.DELETE == action)
        {
            entry.set(DeleteReason.FIELD, DeleteReason.CANCELLATION_TRADE_BUST);
        }
        final String[] time = FixTime.text(Instant.EPOCH.plusNanos(trade.get("timeNs").asLong())).split("-");
        entry.set(MDEntryType.FIELD, MDEntryType.TRADE);
        entry.set(MDEntryID.FIELD, trade.get("matchId").asString());
        entry.set(Symbol.FIELD, symbol);
        entry.set(MDEntryPx.FIELD, trade.get("price").asString());
        entry.set(MDEntrySize.FIELD, trade.get("quantity").asString());
        entry.set(MDEntryDate.FIELD, time[0]);
        entry.set(MDEntryTime.FIELD, time[1]);
        return entry;
    }

    private static FieldWriter entry(final char entryType)
    {
        final FieldWriter entry = new FieldWriter();
        entry.set(MDEntryType.FIELD, entryType);
        return entry;
    }

    private FieldWriter increment(final char action, final char entryType)
    {
        final FieldWriter entry = new FieldWriter();
        entry.set(MDUpdateAction.FIELD, action);
        entry.set(MDEntryType.FIELD, entryType);
        entry.set(Symbol.FIELD, symbol);
        return entry;
    }

    private static FieldWriter withLevel(final FieldWriter entry, final JsonNode level)
    {
        entry.set(MDEntryPx.FIELD, level.get(0).asString());
        entry.set(MDEntrySize.FIELD, level.get(1).asString());
        entry.set(NumberOfOrders.FIELD, level.get(2).asString());
        return entry;
    }

    /** A side of the book, and what the client has of it. */
    private final class BookSide
    {
        private final char entryType;
        private final String name;
        private final Map<BigDecimal, JsonNode> levels;
        private final Map<BigDecimal, JsonNode> told = new HashMap<>();

        BookSide(final char entryType, final String name, final Map<BigDecimal, JsonNode> levels)
        {
            this.entryType = entryType;
            this.name = name;
            this.levels = levels;
        }

        Set<BigDecimal> best()
        {
            return 0 == request.depth ? levels.keySet() :
                levels.keySet().stream().limit(request.depth).collect(Collectors.toCollection(LinkedHashSet::new));
        }

        /** Levels that leave come before those that enter, so the client never has more than its depth. */
        void update(final List<FieldWriter> changes)
        {
            final Set<BigDecimal> best = best();
            final Set<BigDecimal> prices = new LinkedHashSet<>();
            if (0 == request.depth && null != bookMessage)
            {
                book.message.get(name).forEach(level -> prices.add(Asset.decimal(level.get(0).asString(), "price")));
            }
            else
            {
                prices.addAll(told.keySet());
                prices.addAll(best);
            }
            for (final BigDecimal price : prices)
            {
                if (best.contains(price))
                {
                    final JsonNode level = levels.get(price);
                    final JsonNode old = told.put(price, level);
                    if (!level.equals(old))
                    {
                        changes.add(withLevel(
                            increment(null == old ? MDUpdateAction.NEW : MDUpdateAction.CHANGE, entryType), level));
                    }
                }
                else if (null != told.remove(price))
                {
                    final FieldWriter gone = increment(MDUpdateAction.DELETE, entryType);
                    gone.set(MDEntryPx.FIELD, price.toPlainString());
                    changes.add(gone);
                }
            }
        }
    }
}
