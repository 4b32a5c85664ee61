package io.gavel.trading.fix;

import io.gavel.client.UnknownSymbolException;
import io.gavel.trading.http.Errors;
import io.gavel.trading.market.Upstream;
import io.gavel.trading.service.Listings;
import io.gavel.venue.Listing;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.AggregatedBook;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDReqRejReason;
import quickfix.field.MDUpdateType;
import quickfix.field.MarketDepth;
import quickfix.field.MsgType;
import quickfix.field.NoMDEntryTypes;
import quickfix.field.NoRelatedSym;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.Symbol;
import quickfix.field.Text;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The subscriptions of one connection. Its thread checks requests; the upstream's thread has the feeds. */
final class MarketData implements AutoCloseable
{
    private static final int FEEDS_MAX = 1_000;
    private static final int FEEDS_OF_SYMBOL_MAX = 16;
    private static final int WAITING_REQUESTS_MAX = 1_000;

    private final Listings listings;
    private final Upstream upstream;
    private final Consumer<Outgoing> out;
    private final Semaphore room = new Semaphore(WAITING_REQUESTS_MAX);
    private final Map<String, List<MarketFeed>> feeds = new HashMap<>();

    /** A request that is not served. */
    private static final class Refused extends Exception
    {
        private static final long serialVersionUID = 1L;

        private final char reason;

        Refused(final char reason, final String text)
        {
            super(text);
            this.reason = reason;
        }
    }

    /** Both threads send by {@code out}, which must not block. */
    MarketData(final Listings listings, final Upstream upstream, final Consumer<Outgoing> out)
    {
        this.listings = listings;
        this.upstream = upstream;
        this.out = out;
    }

    void onRequest(final Message request, final Route route) throws FieldNotFound
    {
        final String id = request.getString(MDReqID.FIELD);
        try
        {
            if (SubscriptionRequestType.DISABLE_PREVIOUS_SNAPSHOT_UPDATE_REQUEST ==
                request.getChar(SubscriptionRequestType.FIELD))
            {
                handOver(id, route, () -> unsubscribe(id, route));
            }
            else
            {
                final MarketFeed.Subscription checked = check(id, request);
                final Set<Listing> instruments = instruments(request);
                handOver(id, route, () -> subscribe(checked, route, instruments));
            }
        }
        catch (final Refused refused)
        {
            reject(id, route, refused.reason, refused.getMessage());
        }
    }

    @Override
    public void close()
    {
        upstream.thread().execute(() -> List.copyOf(feeds.keySet()).forEach(this::end));
    }

    private static MarketFeed.Subscription check(final String id, final Message request) throws FieldNotFound, Refused
    {
        final int depth = request.getInt(MarketDepth.FIELD);
        if (depth < 0)
        {
            throw new Refused(MDReqRejReason.UNSUPPORTED_MARKETDEPTH, "expected MarketDepth 0 for all levels, or more");
        }
        if (request.isSetField(AggregatedBook.FIELD) && !request.getBoolean(AggregatedBook.FIELD))
        {
            throw new Refused(MDReqRejReason.UNSUPPORTED_AGGREGATEDBOOK, "expected AggregatedBook=Y");
        }
        final Set<Character> types = new HashSet<>();
        for (final Group entry : request.getGroups(NoMDEntryTypes.FIELD))
        {
            types.add(entry.getChar(MDEntryType.FIELD));
        }
        if (types.isEmpty() || !Set.of(MDEntryType.BID, MDEntryType.OFFER, MDEntryType.TRADE).containsAll(types))
        {
            throw new Refused(MDReqRejReason.UNSUPPORTED_MDENTRYTYPE, "expected MDEntryType 0, 1 or 2");
        }
        final boolean isOnce = SubscriptionRequestType.SNAPSHOT == request.getChar(SubscriptionRequestType.FIELD);
        final boolean isFull =
            request.isSetField(MDUpdateType.FIELD) && MDUpdateType.FULL_REFRESH == request.getInt(MDUpdateType.FIELD);
        return new MarketFeed.Subscription(id, isOnce ? MarketFeed.Updates.NONE :
            isFull ? MarketFeed.Updates.SNAPSHOTS : MarketFeed.Updates.INCREMENTS, depth, types);
    }

    private Set<Listing> instruments(final Message request) throws FieldNotFound, Refused
    {
        final Set<Listing> instruments = new LinkedHashSet<>();
        for (final Group entry : request.getGroups(NoRelatedSym.FIELD))
        {
            try
            {
                instruments.add(listings.instrument(entry.getString(Symbol.FIELD)));
            }
            catch (final UnknownSymbolException unknown)
            {
                throw new Refused(MDReqRejReason.UNKNOWN_SYMBOL, entry.getString(Symbol.FIELD) + " is not listed");
            }
        }
        if (instruments.isEmpty())
        {
            throw new Refused(MDReqRejReason.UNKNOWN_SYMBOL, "expected at least one Symbol");
        }
        return instruments;
    }

    private void handOver(final String id, final Route route, final Runnable task) throws Refused
    {
        if (!room.tryAcquire())
        {
            throw new Refused(MDReqRejReason.INSUFFICIENT_BANDWIDTH, "too many requests wait: send them slower");
        }
        upstream.thread().execute(() ->
        {
            room.release();
            try
            {
                task.run();
            }
            catch (final RuntimeException e)
            {
                fail(id, route, e);
            }
        });
    }

    private void subscribe(final MarketFeed.Subscription request, final Route route, final Set<Listing> instruments)
    {
        final String id = request.id();
        feeds.values().removeIf(each -> each.stream().noneMatch(MarketFeed::isOpen));
        if (feeds.containsKey(id))
        {
            reject(id, route, MDReqRejReason.DUPLICATE_MDREQID, "a subscription has this MDReqID, and goes on");
        }
        else if (feeds.values().stream().mapToInt(List::size).sum() + instruments.size() > FEEDS_MAX)
        {
            reject(id, route, MDReqRejReason.INSUFFICIENT_BANDWIDTH,
                "a session's subscriptions have at most " + FEEDS_MAX + " symbols together");
        }
        else if (feeds.values().stream().flatMap(List::stream)
            .collect(Collectors.groupingBy(MarketFeed::symbol, Collectors.counting())).entrySet().stream()
            .anyMatch(each -> each.getValue() >= FEEDS_OF_SYMBOL_MAX &&
                instruments.contains(listings.instrument(each.getKey()))))
        {
            reject(id, route, MDReqRejReason.INSUFFICIENT_BANDWIDTH,
                "a session has at most " + FEEDS_OF_SYMBOL_MAX + " subscriptions to one symbol");
        }
        else
        {
            final List<MarketFeed> added = new ArrayList<>();
            feeds.put(id, added);
            instruments.forEach(instrument -> added.add(new MarketFeed(request, instrument, upstream,
                update -> out.accept(update.via(route)), why -> fail(id, route, Upstream.unavailable(why)))));
        }
    }

    private void unsubscribe(final String id, final Route route)
    {
        if (!feeds.containsKey(id))
        {
            reject(id, route, null, "no subscription has this MDReqID");
        }
        end(id);
    }

    private void fail(final String id, final Route route, final RuntimeException failure)
    {
        end(id);
        reject(id, route, null, Errors.of(failure).getMessage());
    }

    private void end(final String id)
    {
        feeds.getOrDefault(id, List.of()).forEach(MarketFeed::close);
        feeds.remove(id);
    }

    /** The reason is null where FIX has none that fits. */
    private void reject(final String id, final Route route, final Character reason, final String text)
    {
        final Outgoing reject = new Outgoing(MsgType.MARKET_DATA_REQUEST_REJECT);
        reject.set(MDReqID.FIELD, id);
        if (null != reason)
        {
            reject.set(MDReqRejReason.FIELD, reason.charValue());
        }
        reject.set(Text.FIELD, text);
        out.accept(reject.via(route));
    }
}
