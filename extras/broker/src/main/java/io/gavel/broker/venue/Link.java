package io.gavel.broker.venue;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.Router;
import io.gavel.broker.books.BookedIds;
import io.gavel.broker.books.Execution;
import io.gavel.broker.books.Executions;
import io.gavel.broker.books.Listings;
import io.gavel.broker.books.Omnibus;
import io.gavel.broker.books.Orders;
import io.gavel.broker.books.VenueAsset;
import io.gavel.client.Account;
import io.gavel.client.CommandRejectedException;
import io.gavel.client.ConnectAttempt;
import io.gavel.client.Connected;
import io.gavel.client.ConnectionListener;
import io.gavel.client.CorporateActionNotice;
import io.gavel.client.Disconnection;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.Identity;
import io.gavel.client.InvalidOrderException;
import io.gavel.client.NewOrder;
import io.gavel.client.Placement;
import io.gavel.client.TradingState;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import io.gavel.venue.Listing;
import io.gavel.venue.OrderParties;
import io.gavel.venue.ShardMap;

import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static java.math.BigDecimal.ZERO;

/**
 * One SDK client, and the reports that it has delivered and the books have not taken yet. It has no journal: the
 * database knows what was sent. After any doubt the link is broken, and a new one resolves it as after a crash.
 */
final class Link implements AutoCloseable
{
    private static final int INBOX_MAX = 200_000;
    private static final Instant PAST = Instant.EPOCH.plusSeconds(1);
    static final long PATIENCE_SECONDS = 10;
    private static final long CANCEL_AGAIN_SECONDS = 2;
    private static final String RESTORED = "the venue was restored";

    private final BrokerSettings.Venue venue;
    // Null where orders have none.
    private final OrderParties parties;
    private final ClientOrderIds ids;
    private final Clock clock;
    private final Runnable wake;
    private final Map<Integer, Shard> shards = new ConcurrentHashMap<>();
    private final AtomicInteger unanswered = new AtomicInteger();
    private final GavelClient client;
    // Of the shards that were filled when the link began.
    private volatile int shardCount = 1;
    private volatile boolean isResumed;
    private volatile String broken;
    private final Set<Integer> resumed = new TreeSet<>(Set.of(0));
    private Placement placement;
    private int mergedEpoch;

    record Snapshot(Account account, List<Execution> reports)
    {
    }

    /** The venue has a new shard, or its gateway new numbers. Nothing is wrong, but it takes a new link. */
    static final class Outdated extends RuntimeException
    {
        private static final long serialVersionUID = 1L;
    }

    /** What has come from one shard. */
    private final class Shard implements ConnectionListener
    {
        private final BlockingQueue<Execution> inbox = new LinkedBlockingQueue<>(INBOX_MAX);
        private final int shardId;
        private volatile boolean isConnected;
        private volatile boolean hasLostReports;
        private volatile long oldestExecId = Long.MAX_VALUE;
        private volatile int epoch = -1;
        // How far its clock, which judges deadlines, is at least ahead of the broker's.
        private Duration lead = Duration.ZERO;

        Shard(final int shardId)
        {
            this.shardId = shardId;
        }

        @Override
        public void onConnected(final Connected connected)
        {
            isConnected = true;
            wake.run();
        }

        @Override
        public void onDisconnected(final Disconnection disconnection)
        {
            isConnected = false;
        }

        @Override
        public void onFenced()
        {
            broken = "another process has taken the connection over";
        }

        @Override
        public void onLogonRefused(final ConnectAttempt attempt)
        {
            // A shard that is being filled lets no trader in.
            if (shardId < shardCount)
            {
                broken = "the venue refuses the logon";
            }
        }

        @Override
        public void onReportsLost(final long firstReportSeq, final long lastReportSeq)
        {
            if (isResumed || oldestExecId != Long.MAX_VALUE)
            {
                broken = "the venue no longer has reports " + firstReportSeq + " to " + lastReportSeq;
            }
            hasLostReports = true;
        }

        /** Asks for its newest event, and learns its time from the answer. */
        private long askEventSeq()
        {
            final Identity self = await(client.shard(shardId).self());
            final Duration ahead = Duration.between(clock.instant(), Instant.EPOCH.plusNanos(self.timeNs()));
            lead = ahead.isNegative() ? Duration.ZERO : ahead;
            return self.eventSeq();
        }

        private void onReport(final ExecutionReport report)
        {
            final long execId = BookedIds.of(shardId, report.execId());
            oldestExecId = Math.min(oldestExecId, execId);
            if (report.epoch() > epoch && epoch >= 0)
            {
                checkEpoch(report.epoch());
            }
            final long childId = ids.childId(report.clOrdId());
            // A cancel that fails changes nothing, and the reports of a child's first try tell what became of it.
            if (childId != 0 && report.execType() != ExecType.CANCEL_REJECTED &&
                report.rejectReason() != RejectReason.DUPLICATE_CL_ORD_ID)
            {
                deliver(new Execution(execId, type(report), childId,
                    report.matchId() == 0 ? 0 : BookedIds.of(shardId, report.matchId()), report.lastQty(),
                    report.lastPx(), report.fee(),
                    report.isRejected() ? report.rejectReason().name() : report.cancelReason().name()));
            }
        }

        private void deliver(final Execution report)
        {
            if (broken == null && !inbox.offer(report))
            {
                broken = "more than " + INBOX_MAX + " reports wait for the database";
            }
            wake.run();
        }

        private void checkEpoch(final int now)
        {
            if (epoch >= 0 && epoch != now)
            {
                broken = RESTORED;
            }
            epoch = now;
        }

        // The reply and the reports come in the shard's order, on its thread.
        private Snapshot snapshot()
        {
            return await(account().thenApply(account ->
            {
                final List<Execution> reports = new ArrayList<>();
                inbox.drainTo(reports);
                return new Snapshot(account, reports);
            }));
        }

        private CompletableFuture<Account> account()
        {
            return isSharded() ? client.shards().partOf(venue.accountId(), shardId) : client.account(venue.accountId());
        }
    }

    /** Begins to take the connection over, which fences every earlier session. {@link #resume} must follow. */
    Link(final BrokerSettings.Venue venue, final OrderParties parties, final ClientOrderIds ids, final Clock clock,
        final Runnable wake)
    {
        this.parties = parties;
        this.clock = clock;
        this.venue = venue;
        this.ids = ids;
        this.wake = wake;
        client = GavelClient.connect(listen(venue.context().get(), 0).allShards(this::listen).queueCapacity(4096)
            .restoreListener(restore -> broken = RESTORED));
    }

    private GavelClient.Context listen(final GavelClient.Context context, final int shardId)
    {
        final Shard shard = new Shard(shardId);
        shards.put(shardId, shard);
        return context.lastReportSeq(0).executionListener(shard::onReport).connectionListener(shard);
    }

    /**
     * Returns once each shard that runs has fenced the earlier sessions, and has given all the reports that it keeps.
     * No child may be sent before that: only the shard that took it knows its id, and its asset may have moved since.
     *
     * @return whether all shards run.
     */
    boolean resume()
    {
        placement = await(client.shards().freshPlacement());
        mergedEpoch = map().merged().current();
        shardCount = filledCount(map());
        for (int id = 1; id < shardCount; id++)
        {
            try
            {
                await(client.shards().partOf(venue.accountId(), id));
                resumed.add(id);
            }
            catch (final IllegalStateException e)
            {
                check();
                if (client.shards().isConnected(id) || Thread.currentThread().isInterrupted())
                {
                    throw e;
                }
            }
        }
        isResumed = true;
        return resumed.size() == shardCount;
    }

    /** The shards that answered {@link #resume}. No other's reports are given out. */
    Set<Integer> resumed()
    {
        return resumed;
    }

    Set<Integer> connected()
    {
        return IntStream.range(0, shardCount).filter(client.shards()::isConnected).boxed().collect(Collectors.toSet());
    }

    /** Whether every shard on which an asset has ever traded has answered. A child in it may be on any of them. */
    boolean hasAllHomesOf(final long assetId)
    {
        final Placement.Home home = placement.home((int)assetId);
        return IntStream.range(0, shardCount)
            .filter(id -> id == home.shardId() || (home.formerShards() & 1 << id) != 0).allMatch(resumed::contains);
    }

    /** Whether a shard's reports are all that the books lack of it, but for transfers. Fails at a foreign venue. */
    boolean goesOnFrom(final Omnibus place)
    {
        final GavelClient shard = client.shard(place.shardId());
        final Epochs epochs = await(shard.epochs());
        shards.get(place.shardId()).checkEpoch(epochs.current());
        final long eventSeq = shards.get(place.shardId()).askEventSeq();
        return place.resumedIn(epochs, eventSeq, venue.accountId()).epoch() == place.epoch() &&
            place.followsLog() && !mayHaveGapAfter(place.execId()) && !hasActionAfter(place);
    }

    boolean hasActionAfter(final Omnibus place)
    {
        return !actionsAfter(place.shardId(), place.actionId()).isEmpty();
    }

    boolean isSharded()
    {
        return shardCount > 1;
    }

    ShardMap map()
    {
        return placement.map();
    }

    /** Whether an asset has moved since {@link #notePlacement}. */
    boolean hasNewPlacement()
    {
        return !placement.homes().equals(client.shards().placement().homes());
    }

    /**
     * Orders go where their assets are now. Call it before the logs of actions are read, as an asset's new shard can't
     * reject an order for a split on its former one.
     */
    void notePlacement()
    {
        placement = freshPlacement();
    }

    boolean isConnected()
    {
        return broken == null && inUse().allMatch(shard -> shard.isConnected);
    }

    /** Whether the reports that a shard has delivered may leave a gap after this one. */
    boolean mayHaveGapAfter(final long execId)
    {
        final Shard shard = shards.get(BookedIds.shardOf(execId));
        return shard.hasLostReports && shard.oldestExecId > execId;
    }

    /** The oldest trade, bust or correction in a shard's inbox. */
    Optional<Execution> firstTrade(final int shardId)
    {
        return shards.get(shardId).inbox.stream().filter(report -> report.matchId() != 0).findFirst();
    }

    int unanswered()
    {
        return unanswered.get();
    }

    /**
     * The epochs by shard, and with shards those of {@link BookedIds#MERGED} too. They must not change while the link
     * lasts. All reports up to now are then in the inboxes.
     */
    NavigableMap<Integer, Epochs> epochs()
    {
        final NavigableMap<Integer, Epochs> epochs = byShard(GavelClient::epochs);
        epochs.forEach((shardId, each) -> shards.get(shardId).checkEpoch(each.current()));
        check();
        final ShardMap map = freshPlacement().map();
        if (isSharded())
        {
            epochs.put(BookedIds.MERGED, map.merged());
        }
        return epochs;
    }

    /** The newest event of each shard. */
    NavigableMap<Integer, Long> eventSeqs()
    {
        final NavigableMap<Integer, Long> eventSeqs = new TreeMap<>();
        inUse().forEach(shard -> eventSeqs.put(shard.shardId, shard.askEventSeq()));
        return eventSeqs;
    }

    /** An asset may be listed once for each shard. Its balance is the sum. */
    Account account()
    {
        return sum(inUse().map(shard -> await(shard.account())).toList());
    }

    /** The account, with exactly those reports from the inboxes that came before it. */
    Snapshot snapshot()
    {
        final List<Snapshot> parts = inUse().map(Shard::snapshot).toList();
        check();
        return new Snapshot(sum(parts.stream().map(Snapshot::account).toList()),
            parts.stream().flatMap(part -> part.reports.stream()).toList());
    }

    Set<Long> openChildren()
    {
        return await(client.openOrders(venue.accountId())).stream().map(order -> ids.childId(order.clOrdId()))
            .filter(childId -> childId != 0).collect(Collectors.toSet());
    }

    List<Listings.Described> instruments()
    {
        final Map<Integer, FeeRates> fees =
            await(client.fees()).stream().collect(Collectors.toMap(FeeRates::feeClass, rates -> rates));
        return await(client.tradingStates()).instruments().stream()
            .map(state -> instrument(state, fees.getOrDefault(state.feeClass(), new FeeRates(0, 0, 0, 0, 0)))).toList();
    }

    List<VenueAsset> assets()
    {
        final List<Asset> assets = await(client.assets());
        final Map<Integer, String> outsideIds = await(client.outsideIds());
        return assets.stream().map(asset -> new VenueAsset(
            asset.assetId(), asset.symbol(), asset.decimals(), outsideIds.getOrDefault(asset.assetId(), ""))).toList();
    }

    /** A shard's corporate actions after an id, oldest first. */
    List<CorporateActionNotice> actionsAfter(final int shardId, final long actionId)
    {
        return await(client.shard(shardId).corporateActions(Math.max(0, actionId)));
    }

    List<Execution> drain(final int limit)
    {
        final List<Execution> taken = new ArrayList<>();
        inUse().forEach(shard -> shard.inbox.drainTo(taken, limit - taken.size()));
        check();
        return taken;
    }

    /**
     * Where the order is being cancelled, the child goes out too late to trade. The venue has the last word.
     *
     * @param places of the books when the child was read. The venue rejects it after a split that they lack.
     */
    void place(final Executions.Outgoing outgoing, final Map<Integer, Omnibus> places)
    {
        final Child child = outgoing.child();
        final Order parent = outgoing.parent();
        final Instant deadline = parent.status() == Order.Status.OPEN ? child.storedAt().plus(Orders.PATIENCE) : PAST;
        final Router.Slice slice = child.slice();
        try
        {
            final Listings.Described listing = outgoing.listing();
            final int shardId = homeOf(outgoing);
            final GavelClient shard = client.shard(shardId);
            final Omnibus books = places.get(shardId);
            if (listing == null || shard.instrument(listing.instrument().symbol()).base().assetId() !=
                listing.venueBaseId())
            {
                reject(child.childId(), RejectReason.UNKNOWN_INSTRUMENT.name());
                return;
            }
            final NewOrder order =
                NewOrder.limit(listing.instrument().symbol(), parent.terms().side(), slice.quantity(), slice.price())
                .timeInForce(slice.timeInForce()).account(venue.accountId()).clOrdId(ids.of(child.childId()));
            if (parties != null)
            {
                order.parties(parties.withClient(new OrderParties.Party(
                    BrokerSettings.CLIENT_CODE_BASE + parent.customerId(), OrderParties.Kind.UNSPECIFIED)));
            }
            watch(child.childId(), shard.withDeadline(deadline.plus(shards.get(shardId).lead))
                .placeOrder(books.followsLog() ? order.knownActionId(books.actionId()) : order));
        }
        catch (final InvalidOrderException | UnknownSymbolException e)
        {
            reject(child.childId(), e.getMessage());
        }
    }

    void cancel(final long childId)
    {
        watch(0, client.cancelOrderByClOrdId(ids.of(childId)));
    }

    /** Asks no other shard. Where the child may still be open after the answer, it calls back a little later. */
    void cancelAtHome(final Executions.Outgoing outgoing, final Runnable again)
    {
        final CompletableFuture<ExecutionReport> answer =
            client.shard(homeOf(outgoing)).cancelOrderByClOrdId(ids.of(outgoing.child().childId()));
        watch(0, answer);
        answer.whenComplete((report, failure) ->
        {
            if (failure != null || report.isRejected() && report.rejectReason() != RejectReason.UNKNOWN_ORDER)
            {
                CompletableFuture.delayedExecutor(CANCEL_AGAIN_SECONDS, TimeUnit.SECONDS).execute(again);
            }
        });
    }

    int homeOf(final Executions.Outgoing outgoing)
    {
        return outgoing.listing() == null ? 0 : placement.home((int)outgoing.listing().venueBaseId()).shardId();
    }

    @Override
    public void close()
    {
        client.close();
    }

    private void check()
    {
        if (broken != null)
        {
            throw new IllegalStateException(broken);
        }
    }

    private Placement freshPlacement()
    {
        final Placement fresh = await(client.shards().freshPlacement());
        if (filledCount(fresh.map()) != shardCount || isSharded() && fresh.map().merged().current() != mergedEpoch)
        {
            throw new Outdated();
        }
        return fresh;
    }

    private static int filledCount(final ShardMap map)
    {
        return map.count() - (int)map.shards().stream().filter(ShardMap.Shard::isJoining).count();
    }

    private Stream<Shard> inUse()
    {
        return resumed.stream().map(shards::get);
    }

    private <T> NavigableMap<Integer, T> byShard(final Function<GavelClient, CompletableFuture<T>> question)
    {
        final NavigableMap<Integer, T> answers = new TreeMap<>();
        inUse().forEach(shard -> answers.put(shard.shardId, await(question.apply(client.shard(shard.shardId)))));
        return answers;
    }

    private static Account sum(final List<Account> parts)
    {
        final Account first = parts.get(0);
        return new Account(first.accountId(), first.participantId(), first.status(), first.isKilled(),
            parts.stream().flatMap(part -> part.balances().stream()).toList());
    }

    private void watch(final long childId, final CompletableFuture<ExecutionReport> answer)
    {
        unanswered.incrementAndGet();
        answer.whenComplete((report, failure) ->
        {
            unanswered.decrementAndGet();
            if (childId != 0 && failure instanceof CommandRejectedException rejected &&
                rejected.reason() != RejectReason.CLIENT_SEQ_TOO_OLD)
            {
                reject(childId, rejected.reason().name());
            }
            else if (failure != null && broken == null)
            {
                broken = "a command has no answer: " + failure.getMessage();
            }
        });
    }

    // A cancel by another connection of the firm comes as a status.
    private static ExecType type(final ExecutionReport report)
    {
        return report.execType() == ExecType.ORDER_STATUS && report.ordStatus() == OrdStatus.CANCELED ?
            ExecType.CANCELED : report.execType();
    }

    private void reject(final long childId, final String reason)
    {
        shards.get(0).deliver(new Execution(0, ExecType.REJECTED, childId, 0, ZERO, ZERO, ZERO, reason));
    }

    private Listings.Described instrument(final TradingState state, final FeeRates fees)
    {
        final Listing listing = state.instrument();
        final long reference = state.staticBandBps() == 0 ? 0 : state.referencePriceTicks();
        final long band = reference * state.staticBandBps() / 10_000;
        final Instrument instrument = new Instrument(venue.name(), listing.symbol(), listing.base().symbol(),
            listing.quote().symbol(), listing.base().decimals(), listing.quote().decimals(), listing.tick(),
            listing.lot(), BigDecimal.valueOf(fees.takerRate(), 6),
            BigDecimal.valueOf(Math.max(fees.takerRate(), Math.max(fees.makerRate(), fees.auctionRate())), 6),
            state.lastPriceTicks() > 0 ? state.lastPrice() : state.referencePrice(),
            listing.price(Math.max(0, reference - band)), listing.price(reference + band));
        return new Listings.Described(instrument, listing.base().assetId(), listing.quote().assetId());
    }

    private <T> T await(final CompletableFuture<T> answer)
    {
        try
        {
            return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        catch (final ExecutionException e)
        {
            throw new IllegalStateException(e.getCause().getMessage(), e);
        }
        catch (final TimeoutException e)
        {
            throw new IllegalStateException("the venue does not answer", e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
