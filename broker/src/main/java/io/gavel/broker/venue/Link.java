package io.gavel.broker.venue;

import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Child;
import io.gavel.broker.Instrument;
import io.gavel.broker.Order;
import io.gavel.broker.Router;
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
import io.gavel.client.InvalidOrderException;
import io.gavel.client.NewOrder;
import io.gavel.client.TradingState;
import io.gavel.client.UnknownSymbolException;
import io.gavel.schema.ExecType;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

import static java.math.BigDecimal.ZERO;

/**
 * One SDK client, and the reports that it has delivered and the books have not taken yet. It has no journal: the
 * database knows what was sent. After any doubt the link is broken, and a new one resolves it as after a crash.
 */
final class Link implements ConnectionListener, AutoCloseable
{
    static final String SHARDED = "the venue has shards, and its gateway numbers events unlike the broker's one shard";

    private static final int INBOX_MAX = 200_000;
    private static final Instant PAST = Instant.EPOCH.plusSeconds(1);
    private static final int ACTION_LOG_BEHAVIOUR = 8;
    private static final long PATIENCE_SECONDS = 10;

    private final BrokerSettings.Venue venue;
    private final ClientOrderIds ids;
    private final Runnable wake;
    private final BlockingQueue<Execution> inbox = new LinkedBlockingQueue<>(INBOX_MAX);
    private final AtomicInteger unanswered = new AtomicInteger();
    private final GavelClient client;
    private volatile boolean isConnected;
    private volatile boolean isResumed;
    private volatile boolean hasLostReports;
    private volatile long oldestExecId = Long.MAX_VALUE;
    private volatile int epoch = -1;
    private volatile String broken;

    record Snapshot(Account account, List<Execution> reports)
    {
    }

    /** Takes the connection over, which fences every earlier session, and gets all the reports that the venue keeps. */
    Link(final BrokerSettings.Venue venue, final ClientOrderIds ids, final Runnable wake)
    {
        this.venue = venue;
        this.ids = ids;
        this.wake = wake;
        client = GavelClient.connect(venue.context().get().lastReportSeq(0).queueCapacity(4096)
            .executionListener(this::onReport).connectionListener(this)
            .restoreListener(restore -> broken = "the venue was restored"));
        isResumed = true;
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
        broken = "the venue refuses the logon";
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

    boolean isConnected()
    {
        return isConnected && broken == null;
    }

    /** Whether the reports that were delivered may leave a gap after this one. */
    boolean mayHaveGapAfter(final long execId)
    {
        return hasLostReports && oldestExecId > execId;
    }

    int unanswered()
    {
        return unanswered.get();
    }

    /** The venue's epochs, which must not change while the link lasts. All reports up to now are then in the inbox. */
    Epochs epochs()
    {
        final Epochs epochs = await(client.epochs());
        checkEpoch(epochs.current());
        check();
        return epochs;
    }

    /** Ask after each read of the gateway's records. Booked by the wrong numbers, they would count twice or never. */
    boolean hasShards()
    {
        return await(client.hasShards());
    }

    long eventSeq()
    {
        return await(client.self()).eventSeq();
    }

    Account account()
    {
        return await(client.account(venue.accountId()));
    }

    /** The account, with exactly those reports from the inbox that came before it. */
    Snapshot snapshot()
    {
        // The reply and the reports come in the venue's order, on the client's thread.
        return await(client.account(venue.accountId())
            .thenApply(account -> new Snapshot(account, drain(Integer.MAX_VALUE))));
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
        final Map<Integer, String> outsideIds = hasActionLog() ? await(client.outsideIds()) : Map.of();
        return assets.stream().map(asset -> new VenueAsset(
            asset.assetId(), asset.symbol(), asset.decimals(), outsideIds.getOrDefault(asset.assetId(), ""))).toList();
    }

    boolean hasActionLog()
    {
        return client.behaviourVersion() >= ACTION_LOG_BEHAVIOUR;
    }

    /** The venue's corporate actions after an id, oldest first. None where it keeps no log of them. */
    List<CorporateActionNotice> actionsAfter(final long actionId)
    {
        return hasActionLog() ? await(client.corporateActions(Math.max(0, actionId))) : List.of();
    }

    List<Execution> drain(final int limit)
    {
        final List<Execution> taken = new ArrayList<>();
        inbox.drainTo(taken, limit);
        check();
        return taken;
    }

    /**
     * Where the order is being cancelled, the child goes out too late to trade. The venue has the last word.
     *
     * @param books as they stood when the child was read. The venue rejects it after a split that they lack.
     */
    void place(final Executions.Outgoing outgoing, final Omnibus books)
    {
        final Child child = outgoing.child();
        final Order parent = outgoing.parent();
        final Instant deadline = parent.status() == Order.Status.OPEN ? child.storedAt().plus(Orders.PATIENCE) : PAST;
        final Router.Slice slice = child.slice();
        try
        {
            final Listings.Described listing = outgoing.listing();
            if (listing == null || client.instrument(listing.instrument().symbol()).base().assetId() !=
                listing.venueBaseId())
            {
                reject(child.childId(), RejectReason.UNKNOWN_INSTRUMENT.name());
                return;
            }
            final NewOrder order =
                NewOrder.limit(listing.instrument().symbol(), parent.terms().side(), slice.quantity(), slice.price())
                .timeInForce(slice.timeInForce()).account(venue.accountId()).clOrdId(ids.of(child.childId()));
            watch(child.childId(), client.withDeadline(deadline)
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

    private void checkEpoch(final int now)
    {
        if (epoch >= 0 && epoch != now)
        {
            broken = "the venue was restored";
        }
        epoch = now;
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

    private void onReport(final ExecutionReport report)
    {
        oldestExecId = Math.min(oldestExecId, report.execId());
        if (report.epoch() > epoch && epoch >= 0)
        {
            checkEpoch(report.epoch());
        }
        final long childId = ids.childId(report.clOrdId());
        // A cancel that fails changes nothing, and the reports of a child's first try tell what became of it.
        if (childId != 0 && report.execType() != ExecType.CANCEL_REJECTED &&
            report.rejectReason() != RejectReason.DUPLICATE_CL_ORD_ID)
        {
            deliver(new Execution(report.execId(), type(report), childId, report.matchId(), report.lastQty(),
                report.lastPx(), report.fee(),
                report.isRejected() ? report.rejectReason().name() : report.cancelReason().name()));
        }
    }

    // A cancel by another connection of the firm comes as a status.
    private static ExecType type(final ExecutionReport report)
    {
        return report.execType() == ExecType.ORDER_STATUS && report.ordStatus() == OrdStatus.CANCELED ?
            ExecType.CANCELED : report.execType();
    }

    private void reject(final long childId, final String reason)
    {
        deliver(new Execution(0, ExecType.REJECTED, childId, 0, ZERO, ZERO, ZERO, reason));
    }

    private void deliver(final Execution report)
    {
        if (broken == null && !inbox.offer(report))
        {
            broken = "more than " + INBOX_MAX + " reports wait for the database";
        }
        wake.run();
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
