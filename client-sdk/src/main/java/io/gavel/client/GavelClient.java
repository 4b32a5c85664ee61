package io.gavel.client;

import io.gavel.client.query.Futures;
import io.gavel.client.query.KeyQueries;
import io.gavel.client.query.Queries;
import io.gavel.client.query.Query;
import io.gavel.client.query.ShardConnections;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.query.Shards;
import io.gavel.client.query.WorthQueries;
import io.gavel.client.session.ClientSettings;
import io.gavel.client.session.Command;
import io.gavel.client.session.Listeners;
import io.gavel.client.session.ShardAssembly;
import io.gavel.client.transport.Gateways;
import io.gavel.client.transport.InProcessVenue;
import io.gavel.client.transport.Message;
import io.gavel.packet.Packets;
import io.gavel.schema.*;
import io.gavel.schema.NewOrderSingleEncoder;
import io.gavel.schema.Role;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Asset;
import io.gavel.venue.Epochs;
import io.gavel.venue.FixWire;
import io.gavel.venue.Listing;
import io.gavel.venue.Members;
import io.gavel.venue.OrderParties;
import io.gavel.venue.SchemaVersion;
import io.gavel.venue.ShardMap;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;

import javax.net.ssl.SSLContext;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import static io.gavel.client.transport.Message.message;

/**
 * A participant's connection to a venue. Safe for use by any number of threads; see the package for what holds for all
 * calls. Futures complete on the client's own thread, and so does what is chained to them without an executor: waiting
 * for another future there ({@code get}, {@code join}) throws {@link IllegalStateException}, as it could never end.
 *
 * <p>A call that sends something throws {@link BackPressureException} where the queue is full, and
 * {@link UnknownSymbolException} where the venue does not list the symbol: nothing was sent.
 */
public final class GavelClient implements AutoCloseable
{
    private static final String JDK_MEMORY = "jdk.internal.misc";
    private static final Duration GRACE_MIN = Duration.ofSeconds(5);
    private static final Duration TIMEOUT_MIN = Duration.ofSeconds(1);
    private static final Duration DURATION_MAX = Duration.ofHours(1);

    private final Route route;
    private final ClientCore core;
    private final ClOrdIds clOrdIds;
    private final int onBehalfOf;
    private final long deadlineNs;
    // Null for none.
    private final FixOrigin origin;
    private final boolean isView;

    GavelClient(final ClientCore core, final int connectionId)
    {
        this(core, new ClOrdIds(System.currentTimeMillis(), connectionId), Message.ONESELF, 0, false);
    }

    GavelClient(
        final ClientCore core, final ClOrdIds clOrdIds, final int onBehalfOf, final long deadlineNs,
        final boolean isView)
    {
        this(Route.of(core), clOrdIds, onBehalfOf, deadlineNs, isView);
    }

    GavelClient(
        final Route route, final ClOrdIds clOrdIds, final int onBehalfOf, final long deadlineNs, final boolean isView)
    {
        this(route, clOrdIds, onBehalfOf, deadlineNs, null, isView);
    }

    private GavelClient(
        final Route route, final ClOrdIds clOrdIds, final int onBehalfOf, final long deadlineNs, final FixOrigin origin,
        final boolean isView)
    {
        this.route = route;
        this.origin = origin;
        this.deadlineNs = deadlineNs;
        this.isView = isView;
        core = route.core();
        this.clOrdIds = clOrdIds;
        this.onBehalfOf = onBehalfOf;
    }

    /**
     * Logs on and takes the connection over. Returns once the connection is resumed: the reports that it missed have
     * been given to the execution listener.
     *
     * @param context of the client; read during the call only.
     * @return a client that is connected.
     * @throws IllegalArgumentException where the context is incomplete or malformed.
     * @throws LogonRefusedException    where the venue does not accept name and password.
     * @throws ConnectTimeoutException  where no node let the client in within the time.
     * @throws JournalException         where the journal can't be used.
     * @throws GavelException           where the venue refuses the connection id, or the JVM lacks a flag.
     */
    public static GavelClient connect(final Context context)
    {
        checkJvm();
        final ClientSettings settings = context.conclude();
        final InProcessVenue venue = context instanceof InProcessVenue.Source source ? source.venue() : null;
        final ClientCore core =
            venue == null ? ClientCore.of(settings, context.mtuLength) : ClientCore.of(settings, venue);
        final Route route = context.usesAllShards ? startAllShards(core, context.copy(), venue) : start(core);
        final long firstIdMs = venue == null ? System.currentTimeMillis() : venue.firstIdMs(settings.participant());
        return new GavelClient(route, new ClOrdIds(firstIdMs, settings.connectionId()), Message.ONESELF, 0, false);
    }

    private static Route start(final ClientCore core)
    {
        core.start();

        return Route.of(core);
    }

    private static Route startAllShards(final ClientCore first, final Context context, final InProcessVenue venue)
    {
        final Object listenersLock = new Object();
        final Shards<ClientCore> router = ShardAssembly.router(first, (shard) ->
        {
            final ClientSettings settings = context.of(shard).conclude();
            final ClientCore core = venue == null ? ClientCore.of(settings, context.mtuLength) :
                ClientCore.of(settings, venue.shard(shard.shardId()));
            core.useAllShards(listenersLock, () -> {});
            core.start();

            return core;
        }, context.errorHandler, context.mergesShards);
        final ShardConnections<ClientCore> cores = router.cores();
        first.useAllShards(listenersLock, cores::onShardsChanged);
        try
        {
            first.start();
            cores.awaitStart();
        }
        catch (final GavelException e)
        {
            CloseHelper.closeAll(cores, first);
            throw e;
        }

        return new Route(first, router, Shards.ANY);
    }

    /** Whether the venue has shards, and this client uses all of them. It never waits. */
    public boolean isSharded()
    {
        return route.router() != null && route.router().cores().placement().map().isSharded();
    }

    /** Asks whether the venue has shards, also where this client sees only one of them. */
    public CompletableFuture<Boolean> hasShards()
    {
        return ask(ShardQueries.placement()).thenApply((placement) -> placement.map().isSharded());
    }

    /** The shards of the venue. It needs a client that was connected with {@link Context#allShards()}. */
    public ShardDesk shards()
    {
        return new ShardDesk(route, onBehalfOf, GavelOperator.UNSPECIFIED);
    }

    /**
     * This client for one shard: for {@link #rawOrders()}, and for what each shard counts or has by itself, such as
     * {@link #corporateActions}, {@link #epochs()} and snapshots. It costs nothing to make, and needs no closing.
     *
     * @throws GavelException where the shard has never let this client in.
     */
    public GavelClient shard(final int shardId)
    {
        return new GavelClient(route.to(shardId), clOrdIds, onBehalfOf, deadlineNs, origin, true);
    }

    private void requireOneShard(final String call)
    {
        if (route.isSpread())
        {
            throw new IllegalStateException("the venue has shards: call " + call + " on shard(id) of this client");
        }
    }

    /**
     * Checks that the JDK exports the package through which Agrona works on memory. Connecting does so too.
     *
     * @throws GavelException that names the missing flag.
     */
    public static void checkJvm()
    {
        final Module agrona = DirectBuffer.class.getModule();
        if (!Object.class.getModule().isExported(JDK_MEMORY, agrona))
        {
            throw new GavelException("the JVM lacks a flag that the client needs: add --add-exports java.base/" +
                JDK_MEMORY + "=" + (agrona.isNamed() ? agrona.getName() : "ALL-UNNAMED") + " after java");
        }
    }

    /**
     * Moves a client on that has no thread of its own ({@link IdleMode#DRIVEN}): sends what was queued, takes what
     * came, completes futures and calls listeners. Has to be called many times a second.
     *
     * @return 0 where there was nothing to do.
     * @throws IllegalStateException where the client has a thread of its own, or this is not the thread that connected
     *                               it.
     */
    public int doWork()
    {
        return core.drive();
    }

    /**
     * This client for one of the traders whom a gateway serves: the venue executes what is sent through it as if he
     * sent it, and answers his questions. It costs nothing to make, shares the connection with its reports,
     * and needs no closing. The venue refuses it with {@code NOT_PERMITTED} to whoever is no gateway.
     *
     * @param participantId a trader.
     * @throws IllegalArgumentException where it can't be a participant.
     */
    public GavelClient onBehalfOf(final int participantId)
    {
        if (participantId < 1)
        {
            throw new IllegalArgumentException("participantId " + participantId + ": expected a trader's");
        }
        return new GavelClient(route, clOrdIds, participantId, deadlineNs, origin, true);
    }

    /**
     * This client with a deadline on each command that is sent through it. The venue rejects a command that enters its
     * log after that time as {@code DEADLINE_PASSED}, however long the client or its journal has kept it. Queries, and
     * the commands of {@link #operator()}, have none. It costs nothing to make, and needs no closing.
     *
     * @param deadline by the venue's clock, which {@link Report#timeNs()} shows.
     */
    public GavelClient withDeadline(final Instant deadline)
    {
        final long timeNs = OrderChecks.timeNs("deadline", Objects.requireNonNull(deadline));
        return new GavelClient(route, clOrdIds, onBehalfOf, timeNs, origin, true);
    }

    /**
     * For a gateway: this client for a FIX session that it owns. The venue rejects its orders, replaces, cancels and
     * mass cancels as {@code SESSION_FENCED} once the session has a newer owner. No listener is given such a report.
     * It costs nothing to make, and needs no closing.
     */
    public GavelClient fromFix(final FixOrigin fixOrigin)
    {
        return new GavelClient(route, clOrdIds, onBehalfOf, deadlineNs, Objects.requireNonNull(fixOrigin), true);
    }

    /**
     * Runs code that sends several commands, and wakes the clients' threads once at its end. That costs less, and the
     * commands travel in one batch. If the code waits for an answer, that may come 100 ms later than otherwise.
     */
    public static void together(final Runnable sending)
    {
        WakeUps.together(sending);
    }

    /** The FIX sessions that the venue keeps, for operators and gateways. */
    public FixSessionDesk fixSessions()
    {
        return new FixSessionDesk(route);
    }

    /**
     * The behaviour version that the venue follows, as its last report showed. A call that needs a later one fails with
     * {@link VersionMismatchException}.
     */
    public int behaviourVersion()
    {
        return core.session().behaviourVersion();
    }

    /** Whether the client is in the leader's shared memory now; see {@link Context#ipcDirectories}. */
    public boolean isOverIpc()
    {
        return core.session().isOverIpc();
    }

    private <T extends Report> CommandFuture<T> submit(
        final MessageEncoderFlyweight message, final Listing instrument, final CommandFuture<T> future)
    {
        return route.submit(bytes(message, 0), instrument, onBehalfOf, future);
    }

    private CommandFuture<ExecutionReport> submit(
        final MessageEncoderFlyweight message, final int versionMin, final Listing instrument)
    {
        return route.submit(bytes(message, versionMin), instrument, onBehalfOf, core.newCommandFuture());
    }

    private UnsafeBuffer bytes(final MessageEncoderFlyweight message, final int versionMin)
    {
        if (origin == null || !FixWire.mayHaveOrigin(message.sbeSchemaId(), message.sbeTemplateId()))
        {
            return Message.bytes(message, onBehalfOf, deadlineNs, versionMin);
        }
        Message.claimOrigin(message, origin.sessionKey(), origin.owner(), origin.route());
        return Message.bytes(message, onBehalfOf, deadlineNs, Math.max(versionMin, SchemaVersion.FIX_SESSIONS));
    }

    <T extends Report> CommandFuture<T> submit(final MessageEncoderFlyweight message, final Listing instrument)
    {
        return submit(message, instrument, core.newCommandFuture());
    }

    <T> CompletableFuture<T> ask(final Query<?, ?, T> query)
    {
        query.onBehalfOf(onBehalfOf);
        return core.ask(query);
    }

    /**
     * Places an order.
     *
     * @return completes with the report that answers it: {@code NEW} or {@code REJECTED}. Trades come after it, through
     * the execution listener.
     * @throws InvalidOrderException where the order can't be right, and so was not sent.
     */
    public CommandFuture<ExecutionReport> placeOrder(final NewOrder order)
    {
        final boolean isInDoubt = core.cache().isInDoubt;
        final Listing instrument = core.instrument(order.symbol());
        final NewOrderSingleEncoder message = order.encode(instrument, clOrdIds::next);
        if (order.nextActionId != 0 && route.isSpread())
        {
            // The asset's former shards count too. Who names a shard means that shard's log alone.
            message.nextActionId(-order.nextActionId);
        }
        return submit(isInDoubt ? core.about(instrument, message) : message, order.versionMin(), instrument);
    }

    /**
     * Orders without futures, decimals and strings, with this client's deadline and for whom it is. Needs no closing.
     *
     * @throws IllegalStateException where the context had no {@link Context#rawListener}.
     */
    public RawOrders rawOrders()
    {
        requireOneShard("rawOrders()");
        if (origin != null)
        {
            throw new IllegalStateException("raw orders can't name a FIX session: call rawOrders() without fromFix");
        }
        if (!core.hasRawListener())
        {
            throw new IllegalStateException("nobody would get the answers: give the context a rawListener");
        }
        return new RawOrders(core, onBehalfOf, deadlineNs, OrderParties.NONE);
    }

    /**
     * Cancels an order.
     *
     * @return completes with {@code CANCELED} or {@code CANCEL_REJECTED}.
     * @throws InvalidOrderException where the id is not above zero.
     */
    public CommandFuture<ExecutionReport> cancelOrder(final long orderId)
    {
        return cancel(OrderChecks.orderId(orderId), "");
    }

    /** As {@link #cancelOrder(long)}, by the client's id. */
    public CommandFuture<ExecutionReport> cancelOrderByClOrdId(final String origClOrdId)
    {
        return cancel(0, OrderChecks.clOrdId(origClOrdId));
    }

    /**
     * Cancels an order only if it is as described.
     *
     * @return completes with {@code CANCELED}, or {@code CANCEL_REJECTED}: as {@code ORDER_MISMATCH} where it is not.
     */
    public CommandFuture<ExecutionReport> cancelOrder(final CancelOrder cancel)
    {
        return submit(cancel.encode(core::instrument), SchemaVersion.CONDITIONS, null);
    }

    private CommandFuture<ExecutionReport> cancel(final long orderId, final String origClOrdId)
    {
        return submit(
            message(new OrderCancelRequestEncoder()).orderId(orderId).origClOrdId(origClOrdId), null);
    }

    /**
     * Gives an open order a new price and quantity. Where this client does not know what the order trades (see
     * {@link ReplaceOrder#symbol(String)}), it asks the venue first; a price that does not fit then fails the future.
     *
     * @param replace price and total quantity.
     * @return completes with {@code REPLACED} or {@code REPLACE_REJECTED}.
     * @throws InvalidOrderException where the request can't be right, and so was not sent.
     */
    public CommandFuture<ExecutionReport> replaceOrder(final ReplaceOrder replace)
    {
        replace.check();
        final Listing known = replace.orderId() == 0 ? null : route.instrumentOfOrder(replace.orderId());
        final Listing instrument = replace.symbol() != null ? core.instrument(replace.symbol()) : known;
        if (instrument != null)
        {
            return submit(replace.encode(instrument), instrument);
        }
        final CommandFuture<ExecutionReport> future = core.newCommandFuture();
        final ReplaceOrder terms = replace.copy();
        order(terms.orderId(), terms.origClOrdId()).whenComplete((order, failure) ->
        {
            try
            {
                onOrderKnown(terms, order, Futures.cause(failure), future);
            }
            catch (final RuntimeException e)
            {
                future.fail(e);
            }
        });
        return future;
    }

    private void onOrderKnown(
        final ReplaceOrder terms,
        final OpenOrder order,
        final Throwable failure,
        final CommandFuture<ExecutionReport> future)
    {
        if (order != null)
        {
            submit(terms.encode(order.instrument()), order.instrument(), future);
        }
        else if (failure instanceof QueryRejectedException)
        {
            future.answer(Command.reportOfIds(0, 0, terms.orderId(), terms.origClOrdId(), RejectReason.UNKNOWN_ORDER,
                ExecType.REPLACE_REJECTED), true);
        }
        else
        {
            future.fail(failure);
        }
    }

    /**
     * Cancels this participant's orders that fit, whichever connection entered them. Each is told of by a report
     * ({@code CANCELED}, {@code MASS_CANCEL}); where there are many, some after the answer.
     *
     * @return completes with the answer; its resultId is 1 where some orders are still being cancelled, else 0.
     * @throws InvalidOrderException where the account can't be one.
     */
    public CommandFuture<CommandReport> massCancel(final MassCancel filter)
    {
        if (filter.accountId() < 0)
        {
            throw new InvalidOrderException("accountId " + filter.accountId() + ": expected an account, or 0 for all");
        }
        final Listing instrument = filter.symbol() == null ? null : core.instrument(filter.symbol());
        return submit(core.about(instrument, message(new MassCancelRequestEncoder())).accountId(filter.accountId())
            .instrumentId(instrument == null ? 0 : instrument.instrumentId()).side(filter.side()), null);
    }

    /**
     * Has the venue cancel the orders that this connection entered once it was without a session for some time. Stays
     * set until it is set again, also over reconnects, which is what the grace is for: a change of leader takes about a
     * second.
     *
     * @param grace 5 seconds to 1 hour; zero to leave the orders where they are, as at first.
     * @throws IllegalArgumentException where the grace is out of bounds.
     */
    public CommandFuture<CommandReport> cancelOnDisconnect(final Duration grace)
    {
        return setTimer(message(new SetCancelOnDisconnectEncoder())
            .graceNs(AdminChecks.nanosOrZero(grace, GRACE_MIN, DURATION_MAX, "grace")));
    }

    /**
     * Has the venue cancel the orders that this connection entered unless this is called again within the timeout. The
     * client never renews the timer by itself: that its thread lives says nothing about the application, which is what
     * the timer is to watch. Call it from where the application decides to trade, a few times within the timeout.
     *
     * <p>{@link #onBehalfOf(int)} a trader it is that trader's timer: any gateway may renew it, and it cancels all his
     * orders, whoever entered them.
     *
     * @param timeout 1 second to 1 hour; zero to stop the timer.
     * @return completes with the answer; its resultId is the log time, in nanoseconds, at which the timer runs out.
     * @throws IllegalArgumentException where the timeout is out of bounds.
     */
    public CommandFuture<CommandReport> deadMansTimer(final Duration timeout)
    {
        return setTimer(message(new SetDeadMansTimerEncoder()).timeoutNs(timerNs(timeout)));
    }

    /**
     * For a gateway: puts an order that it has refused itself into the audit trail of the trader for whom this client
     * acts.
     */
    public CommandFuture<CommandReport> recordRefusal(final RefusedOrder order)
    {
        return submit(order.encode(), null);
    }

    private CommandFuture<CommandReport> setTimer(final MessageEncoderFlyweight message)
    {
        return route.setTimer(Message.bytes(message, onBehalfOf, deadlineNs, 0), onBehalfOf);
    }

    static long timerNs(final Duration timeout)
    {
        return AdminChecks.nanosOrZero(timeout, TIMEOUT_MIN, DURATION_MAX, "timeout");
    }

    /**
     * Engages or releases one's own kill switch, which cancels the open orders and refuses new ones.
     *
     * @param accountId one's own; 0 for the whole participant.
     * @return completes with the answer: rejected as {@code ALREADY_SO} where nothing changes, and a trader's release
     * as {@code NOT_PERMITTED} while an operator or a risk officer has the switch engaged.
     */
    public CommandFuture<AdminReport> killSwitch(final long accountId, final boolean isEngaged)
    {
        AdminChecks.check(accountId >= 0, "accountId " + accountId + ": expected an account, or 0 for all");
        final Scope scope = accountId == 0 ? Scope.PARTICIPANT : Scope.ACCOUNT;
        final long ownerId = accountId == 0 ? participantId() : accountId;
        final long key = route.newStopKey();
        return submit(isEngaged ?
            message(new KillEncoder()).ownerId(ownerId).scope(scope).why(GavelOperator.UNSPECIFIED).stopKey(key) :
            message(new ReleaseEncoder()).ownerId(ownerId).scope(scope).why(GavelOperator.UNSPECIFIED).stopKey(key),
            null);
    }

    /**
     * Moves what is not held between two of one's own accounts, as {@link LedgerDesk#transfer} does. The venue keeps
     * the last 1,024 request keys of each trader, apart from everybody else's. The call waits for the venue where this
     * client does not know the asset yet.
     */
    public CommandFuture<AdminReport> transfer(
        final long fromAccountId,
        final long toAccountId,
        final String asset,
        final BigDecimal amount,
        final long requestKey)
    {
        return submit(
            new LedgerDesk(operator()).encodeTransfer(fromAccountId, toAccountId, asset, amount, requestKey), null);
    }

    /**
     * Every instrument that is not delisted, asked of the venue.
     *
     * @return by ascending id.
     * @throws GavelException where no answer comes.
     */
    public List<Listing> instruments()
    {
        return core.instruments();
    }

    /**
     * The newest instrument of a symbol, which may be delisted; the venue is asked where this client does not know it.
     *
     * @throws UnknownSymbolException where the venue does not list it.
     */
    public Listing instrument(final String symbol)
    {
        return core.instrument(symbol);
    }

    /**
     * The instruments that this client has learned of, delisted ones too, by ascending id. It never waits. The venue
     * tells a client at once where a symbol gets another tick or lot, but a new symbol is known only once it is asked.
     */
    public List<Listing> knownInstruments()
    {
        return core.cache().known();
    }

    /** The newest of {@link #knownInstruments()} that has a symbol; null for none. */
    public Listing knownInstrument(final String symbol)
    {
        return core.cache().get(symbol);
    }

    /** The one of {@link #knownInstruments()} that has an id; null for none. */
    public Listing knownInstrument(final int instrumentId)
    {
        return core.cache().get(instrumentId);
    }

    /** The asset of an id, where this client has seen it; else null. Asks nothing. */
    public Asset knownAsset(final int assetId)
    {
        return core.cache().asset(assetId);
    }

    /** Every instrument that the venue has ever listed, by ascending id from 1. */
    public CompletableFuture<List<ListingStatus>> listings()
    {
        return ask(Queries.listings());
    }

    /** When the day ends for instruments without a calendar; empty where days do not roll. */
    public CompletableFuture<Optional<DayRoll>> dayRoll()
    {
        return ask(Queries.dayRoll());
    }

    /** Every asset, by ascending id. */
    public CompletableFuture<List<Asset>> assets()
    {
        return ask(Queries.assets());
    }

    /** The outside ids, such as ISINs, of the assets that have one, by assetId. */
    public CompletableFuture<Map<Integer, String>> outsideIds()
    {
        return ask(Queries.outsideIds());
    }

    /**
     * The splits, dividends and changes of symbol since the venue activated behaviour 8, oldest first. For every role.
     *
     * @param afterActionId only actions with a greater id; 0 for all.
     */
    public CompletableFuture<List<CorporateActionNotice>> corporateActions(final long afterActionId)
    {
        AdminChecks.check(afterActionId >= 0, "afterActionId " + afterActionId + ": expected an id, or 0 for all");
        requireOneShard("corporateActions");

        return ask(Queries.corporateActions(afterActionId));
    }

    /**
     * An account of this participant; any account for an operator.
     *
     * @return completes with the account, or exceptionally with {@link QueryRejectedException}.
     */
    public CompletableFuture<Account> account(final long accountId)
    {
        return route.isSpread() ? route.router().reads().account(onBehalfOf, accountId) :
            askForAll(Queries.account(accountId));
    }

    // A part must not pass for the whole.
    private <T> CompletableFuture<T> askForAll(final Query<?, ?, T> query)
    {
        return !route.missesShards() ? ask(query) : CompletableFuture.failedFuture(new GavelException(
            "the venue has shards, and this client sees only one: connect with allShards() for " + query +
            ", or ask shard(0) of this client for its cluster's part"));
    }

    /** The accounts of this participant, of everybody for an operator; by ascending id. */
    public CompletableFuture<List<AccountSummary>> accounts()
    {
        return ask(Queries.accounts());
    }

    /** Finds participants and accounts without reading all of them. */
    public DirectoryDesk directory()
    {
        return new DirectoryDesk(this);
    }

    <T> CompletableFuture<List<T>> askAll(final Supplier<Query<?, ?, T>> query)
    {
        return route.isSpread() ? route.router().reads().askAll(onBehalfOf, query) :
            ask(query.get()).thenApply(List::of);
    }

    /**
     * Open orders of this participant. Orders that change while a long list is read may or may not be in it; an
     * order whose future is not complete yet may be missing, since queries do not wait behind commands.
     *
     * @param accountId of the orders; 0 for all accounts.
     * @return in no order that means anything.
     */
    public CompletableFuture<List<OpenOrder>> openOrders(final long accountId)
    {
        return route.isSpread() ? route.router().reads().openOrders(onBehalfOf, accountId) :
            askForAll(Queries.openOrders(accountId));
    }

    /** The parties of this participant's open orders that have any, by orderId. It reads as {@link #openOrders}. */
    public CompletableFuture<Map<Long, OrderParties>> openOrderParties()
    {
        return openOrderParties(0);
    }

    /** The same for one account, or for all (0). */
    public CompletableFuture<Map<Long, OrderParties>> openOrderParties(final long accountId)
    {
        return askAll(() -> Queries.openOrderParties(accountId)).thenApply((all) -> all.stream().flatMap(List::stream)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue, (older, newer) -> newer)));
    }

    /**
     * One open order of this participant.
     *
     * @return completes with the order, or exceptionally with {@link QueryRejectedException} where it is not open.
     */
    public CompletableFuture<OpenOrder> order(final long orderId)
    {
        return order(OrderChecks.orderId(orderId), "");
    }

    /** As {@link #order(long)}, by the client's id. */
    public CompletableFuture<OpenOrder> orderByClOrdId(final String clOrdId)
    {
        return order(0, OrderChecks.clOrdId(clOrdId));
    }

    private CompletableFuture<OpenOrder> order(final long orderId, final String clOrdId)
    {
        return route.isSpread() ? route.router().reads().order(onBehalfOf, orderId, clOrdId) :
            ask(Queries.order(orderId, clOrdId));
    }

    /** How every instrument that is not delisted trades: phase, collars, last price. */
    public CompletableFuture<TradingStates> tradingStates()
    {
        return route.isSpread() ? route.router().reads().tradingStates(onBehalfOf) : ask(Queries.tradingStates());
    }

    /** The groups of instruments, and where in their trading day they are, by ascending id. */
    public CompletableFuture<List<InstrumentGroup>> groups()
    {
        return route.isSpread() ? route.router().reads().groups(onBehalfOf) : ask(Queries.groups());
    }

    /** When a group, 0 to 255, trades; empty where it has no calendar. */
    public CompletableFuture<Optional<TradingHours>> tradingHours(final int groupId)
    {
        AdminChecks.group(groupId, 0);
        return ask(Queries.tradingHours(groupId));
    }

    /**
     * The limits of an account or a participant: one's own; of anybody for operators and risk officers.
     *
     * @param scope   {@code ACCOUNT} or {@code PARTICIPANT}.
     * @param ownerId the account or the participant.
     * @return completes with the limits, or exceptionally with {@link QueryRejectedException}.
     * @throws IllegalArgumentException where there can be no such owner.
     */
    public CompletableFuture<List<RiskLimit>> limits(final Scope scope, final long ownerId)
    {
        AdminChecks.limitOwner(scope, ownerId);
        return route.isSpread() ? route.router().reads().limits(onBehalfOf, scope, ownerId) :
            ask(Queries.limits(scope, ownerId));
    }

    /**
     * The worth limits of a participant and its accounts, with their use.
     *
     * @param participantId -1 for all that one may see: one's own, or everybody's for operators and risk officers.
     */
    public CompletableFuture<List<WorthUse>> worthLimits(final int participantId)
    {
        return route.isSpread() ? route.router().reads().worthLimits(onBehalfOf, participantId) :
            ask(WorthQueries.of(participantId));
    }

    /** The venue's id, and where it was restored. */
    public CompletableFuture<Epochs> epochs()
    {
        return route.isMerged() ? ask(ShardQueries.placement()).thenCompose((placement) -> placement.map().isSharded() ?
            CompletableFuture.completedFuture(placement.map().merged()) : ask(Queries.epochs())) :
            ask(Queries.epochs());
    }

    /** What this participant pays now in each fee class, by ascending class from 0. */
    public CompletableFuture<List<FeeRates>> fees()
    {
        return ask(Queries.fees());
    }

    /** This participant's fee tier and volume; empty where the venue has no tiers. */
    public CompletableFuture<Optional<FeeStanding>> feeStanding()
    {
        return ask(Queries.feeStanding());
    }

    /** The rates of each tier. */
    public CompletableFuture<FeeTiers> feeTiers()
    {
        return ask(Queries.feeTiers());
    }

    /** Deposits and withdrawals, for traders, custodians and staff. */
    public FundingDesk funding()
    {
        return new FundingDesk(this, core, GavelOperator.UNSPECIFIED, "");
    }

    /** New customers, for the operator's sign-up service. */
    public OnboardingDesk onboarding()
    {
        return new OnboardingDesk(this);
    }

    /** The API keys of this trader, of everybody for operators and gateways; by ascending id. */
    public CompletableFuture<List<ApiKey>> apiKeys()
    {
        return ask(Queries.apiKeys());
    }

    /** A page of {@link #apiKeys()}: the first keys above an id, which is empty for the first page. */
    public CompletableFuture<List<ApiKey>> apiKeysAfter(final String keyId, final int limit)
    {
        AdminChecks.check(limit > 0, "the limit must be above 0");
        return ask(KeyQueries.after(keyId.isEmpty() ? keyId : AdminChecks.name("keyId", keyId), limit));
    }

    /** Those of {@link #apiKeys()} that a participant has. */
    public CompletableFuture<List<ApiKey>> apiKeysOf(final int participantId)
    {
        return lookUpKeys(participantId, List.of()).thenApply((own) -> own.stream().map(OwnedKey::key).toList());
    }

    /** The one of {@link #apiKeys()} that has an id. */
    public CompletableFuture<Optional<ApiKey>> apiKey(final String keyId)
    {
        return apiKeys(List.of(keyId)).thenApply((found) -> found.stream().map(OwnedKey::key).findAny());
    }

    /** Those of {@link #apiKeys()} that have one of at most {@value OwnedKey#ASKED_MAX} ids. */
    public CompletableFuture<List<OwnedKey>> apiKeys(final List<String> keyIds)
    {
        AdminChecks.check(keyIds.size() <= OwnedKey.ASKED_MAX, "ask for at most " + OwnedKey.ASKED_MAX + " keys");
        final List<String> ids = keyIds.stream().filter(ApiKey::isId).distinct().sorted().toList();
        return lookUpKeys(-1, ids);
    }

    private CompletableFuture<List<OwnedKey>> lookUpKeys(final int participantId, final List<String> ids)
    {
        return Futures.untilActivated(ask(KeyQueries.lookUp(participantId, ids)), () -> apiKeys().thenApply((all) ->
            all.stream().filter((key) -> key.participantId() == participantId || ids.contains(key.keyId()))
            .map((key) -> new OwnedKey(key, Role.NULL_VAL)).toList()));
    }

    /**
     * Adds an API key: one's own as a trader, anybody's as an operator.
     *
     * @return completes with the answer; an id that is taken is rejected as {@code DUPLICATE_NAME}.
     * @throws IllegalArgumentException where the key can't be right, and so was not sent.
     */
    public CommandFuture<AdminReport> addApiKey(final ApiKey key)
    {
        return submit(GavelOperator.keyCommand(key).why(GavelOperator.UNSPECIFIED), null);
    }

    /** Revokes an API key for good; one that is not there, or not one's own, is rejected as {@code ALREADY_SO}. */
    public CommandFuture<AdminReport> revokeApiKey(final String keyId)
    {
        return submit(message(new RevokeApiKeyEncoder()).keyId(keyId).why(GavelOperator.UNSPECIFIED), null);
    }

    /**
     * Changes the password of who is logged on, and ends the participant's other sessions. This client goes on, and
     * uses the new password when it next logs on.
     */
    public CompletableFuture<AdminReport> changePassword(final char[] password)
    {
        return operator().setPassword(core.participantId(), password);
    }

    /** Whether a kill switch binds the whole participant. Unlike {@link #self()}, this asks every shard. */
    public CompletableFuture<Boolean> isKilled()
    {
        return route.isSpread() ? route.router().reads().isKilled(onBehalfOf) : self().thenApply(Identity::isKilled);
    }

    /** Who is logged on, and as what, asked of the venue. */
    public CompletableFuture<Identity> self()
    {
        return !route.isMerged() ? ask(Queries.self()) :
            route.router().newestPlaces().thenCombine(ask(Queries.self()), (newest, self) -> new Identity(
            self.participantId(), self.name(), self.role(), self.ofParticipantId(), self.timeNs(), newest.mergedSeq(),
            self.isKilled(), newest.mergedEpoch()));
    }

    /**
     * An id for an order: about ten digits and small letters, unique over the connections of the participant and over
     * restarts. Made of the wall clock's milliseconds at connecting, a counter and the connection, so it relies on a
     * clock that is not set back between two runs, and on fewer than a million orders a second.
     */
    public String nextClOrdId()
    {
        return clOrdIds.next();
    }

    /** The venue's id of the participant who is logged on, or for whom this client is. */
    public int participantId()
    {
        return onBehalfOf == Message.ONESELF ? core.participantId() : onBehalfOf;
    }

    /** What an operator, or in part a risk officer, may do; say why by {@link GavelOperator#because(String)}. */
    public GavelOperator operator()
    {
        return new GavelOperator(route, GavelOperator.UNSPECIFIED);
    }

    /**
     * Logs off, ends the client's thread and media driver, and completes what is unanswered exceptionally with
     * {@link ClientClosedException}. May be called more than once. Does nothing where this is a client
     * {@link #onBehalfOf(int)} somebody, or {@link #withDeadline(Instant)}.
     */
    @Override
    public void close()
    {
        if (!isView)
        {
            CloseHelper.closeAll(route.router() == null ? null : route.router().cores(), core);
        }
    }

    /** How to connect: what has no default is members, participant and password. Only the sandbox extends it. */
    public static class Context implements Cloneable
    {
        /** To ask for no report from before connecting. */
        public static final long FROM_NOW = -1;

        private String members;
        private SSLContext tls;
        private String participant;
        private char[] password;
        private int connectionId;
        private String egressHost;
        private int mtuLength;
        private String aeronDirectory;
        private List<Path> ipcDirectories = List.of();
        private long lastReportSeq = FROM_NOW;
        private int queueCapacity = 1024;
        private BackPressure backPressure = BackPressure.WAIT;
        private Duration backPressureTimeout = Duration.ofSeconds(10);
        private Duration connectTimeout = Duration.ofSeconds(10);
        private IdleMode idleMode = IdleMode.BACKOFF;
        private ExecutionListener executionListener = Listeners.NO_EXECUTION_LISTENER;
        private RawListener rawListener;
        private ConnectionListener connectionListener = new ConnectionListener() {};
        private Path journal;
        private boolean isJournalForced;
        private Recovery recovery = Recovery.RESEND;
        private Duration recoveryDeadline = Duration.ofSeconds(10);
        private RecoveredCommandListener recoveredCommandListener;
        private Consumer<VenueRestore> restoreListener;
        private boolean usesAllShards;
        private boolean mergesShards;
        private ObjIntConsumer<Context> shardSetUp = (context, shardId) -> {};
        private Consumer<Throwable> errorHandler = (error) ->
            System.getLogger(GavelClient.class.getName()).log(System.Logger.Level.WARNING, "gavel client", error);

        /**
         * Where the venue is, separated by commas. From outside the venue: {@code tls://host:port} of one or more
         * client gateways. From inside: {@code host:port} of each node, in the order of the node ids. Beside a gateway,
         * a node's address is not called: it only tells a journal that this is the venue at that address.
         */
        public Context members(final String members)
        {
            this.members = members;
            return this;
        }

        /** Where the venue is; null before it is set. */
        public String members()
        {
            return members;
        }

        /** How gateways are trusted; default: as the JVM trusts. Their certificates must name their hosts. */
        public Context tls(final SSLContext tls)
        {
            this.tls = tls;
            return this;
        }

        /**
         * Trusts only gateways whose certificate is in a PEM file, or was issued by one that is.
         *
         * @throws IllegalArgumentException where the file has no certificate.
         */
        public Context trust(final Path certificates)
        {
            return tls(Gateways.trusting(certificates));
        }

        /** Name of the participant who logs on. */
        public Context participant(final String participant)
        {
            this.participant = participant;
            return this;
        }

        /**
         * The participant's password. It never leaves this process; it is copied, and wiped on close, since a reconnect
         * needs it again.
         *
         * @param password not empty.
         */
        public Context password(final char[] password)
        {
            this.password = password == null ? null : password.clone();
            return this;
        }

        /** The participant's credentials for the nodes' archives, which only the venue's own servers may read. */
        public ArchiveCredentials archiveCredentials()
        {
            return ArchiveCredentials.ofParticipant(participant, password);
        }

        /**
         * Which of the participant's connections, each of which has commands and reports of its own. Processes that are
         * to run side by side need different ones.
         *
         * @param connectionId 0 to 15; default 0.
         */
        public Context connectionId(final int connectionId)
        {
            this.connectionId = connectionId;
            return this;
        }

        /**
         * The address of this machine by which the nodes reach it.
         *
         * @param egressHost name or IPv4 address; default: 127.0.0.1 where the first node is on it, else the local
         *                   address that routes to the first node.
         */
        public Context egressHost(final String egressHost)
        {
            this.egressHost = egressHost;
            return this;
        }

        /**
         * The longest UDP payload that this client sends to the nodes.
         *
         * @param bytes 1,024 to 32,768, a multiple of 32; default: 8,192 on loopback, else 1,216 or what the interface
         *              allows.
         */
        public Context mtuLength(final int bytes)
        {
            ClientSettings.check(bytes >= Packets.LENGTH_MIN && bytes <= Packets.LENGTH_MAX && bytes % 32 == 0,
                "mtuLength " + bytes + ": expected a multiple of 32 from 1024 to 32768");
            this.mtuLength = bytes;
            return this;
        }

        /**
         * Uses a media driver that runs already, in place of one inside this client.
         *
         * @param aeronDirectory of that driver; default: none, the client has its own.
         */
        public Context aeronDirectory(final String aeronDirectory)
        {
            this.aeronDirectory = aeronDirectory;
            return this;
        }

        /**
         * Uses shared memory while the leader is one of these nodes, and UDP otherwise. The client logs on over UDP and
         * then moves, so the connection listener is told of a second connect. Where it can't move, the error handler is
         * told why. The nodes need {@code gavel.ipc=true}, and this process must run as their user.
         *
         * @param directories {@code gavel.aeron.dir} of each node on this machine; default: none.
         */
        public Context ipcDirectories(final Path... directories)
        {
            this.ipcDirectories = List.of(directories);
            return this;
        }

        /**
         * The last report that the application has handled: those after it are delivered while connecting. Where it is
         * set, it goes before what a journal says: an application that stores the number together with what the report
         * did to it is given each report exactly once.
         *
         * @param lastReportSeq 0 for all that the venue holds, or {@link #FROM_NOW}, the default: what the journal
         *                      says, or where there is none, nothing from before connecting.
         */
        public Context lastReportSeq(final long lastReportSeq)
        {
            this.lastReportSeq = lastReportSeq;
            return this;
        }

        /**
         * Commands that may wait in this process, beyond those that the venue has not answered yet.
         *
         * @param queueCapacity 2 to 1,048,576; default 1,024.
         */
        public Context queueCapacity(final int queueCapacity)
        {
            this.queueCapacity = queueCapacity;
            return this;
        }

        /** What a call does where the queue is full; default {@link BackPressure#WAIT}. */
        public Context backPressure(final BackPressure backPressure)
        {
            this.backPressure = backPressure;
            return this;
        }

        /** For how long a call waits for room in the queue; default 10 seconds. */
        public Context backPressureTimeout(final Duration backPressureTimeout)
        {
            this.backPressureTimeout = backPressureTimeout;
            return this;
        }

        /**
         * For how long {@link GavelClient#connect(Context)} tries, and {@link GavelClient#instruments()} waits.
         *
         * @param connectTimeout default 10 seconds.
         */
        public Context connectTimeout(final Duration connectTimeout)
        {
            this.connectTimeout = connectTimeout;
            return this;
        }

        /** What the client's thread does while there is nothing to do; default {@link IdleMode#BACKOFF}. */
        public Context idleMode(final IdleMode idleMode)
        {
            this.idleMode = idleMode;
            return this;
        }

        /** Receives every execution report; called on the client's thread. */
        public Context executionListener(final ExecutionListener executionListener)
        {
            this.executionListener = executionListener;
            return this;
        }

        /**
         * Receives every execution report, and the failures of {@link GavelClient#rawOrders()}. Where there is no
         * execution listener, it reads most reports where they lie, and no object is made of them.
         */
        public Context rawListener(final RawListener rawListener)
        {
            this.rawListener = rawListener;
            return this;
        }

        /** Told what happens to the connection; called on the client's thread. */
        public Context connectionListener(final ConnectionListener connectionListener)
        {
            this.connectionListener = connectionListener;
            return this;
        }

        /**
         * Told what goes wrong that no call can be told of, such as what a listener throws.
         *
         * @param errorHandler called on the client's thread; default: a warning to {@link System.Logger}.
         */
        public Context errorHandler(final Consumer<Throwable> errorHandler)
        {
            this.errorHandler = errorHandler;
            return this;
        }

        /**
         * A file in which this connection survives its process, also one that is killed: the commands without an answer
         * and the last report that was handled. Made where it is not there. See the package for what it promises.
         *
         * @param journal a file of this connection alone, in a directory that is there; default: none.
         */
        public Context journal(final Path journal)
        {
            this.journal = journal;
            return this;
        }

        /**
         * Whether the journal survives a loss of power too. Each batch of commands is then forced to the disk before it
         * is sent, which takes the disk's time; without it the journal survives the death of the process, not of the
         * machine.
         *
         * @param isForced default false.
         */
        public Context journalForced(final boolean isForced)
        {
            this.isJournalForced = isForced;
            return this;
        }

        /**
         * What is done with commands of an earlier process, found in the journal, that the venue has not executed.
         *
         * @param recovery default {@link Recovery#RESEND}.
         */
        public Context recovery(final Recovery recovery)
        {
            this.recovery = recovery;
            return this;
        }

        /**
         * How old an order or a replace of an earlier process may be, and still be sent by {@link Recovery#RESEND}.
         *
         * @param deadline from the call that handed it in, by this machine's clock; default 10 seconds.
         */
        public Context recoveryDeadline(final Duration deadline)
        {
            recoveryDeadline = deadline;
            return this;
        }

        /**
         * Told what became of the commands of an earlier process. A journal needs one.
         *
         * @param recoveredCommandListener called on the client's thread.
         */
        public Context recoveredCommandListener(final RecoveredCommandListener recoveredCommandListener)
        {
            this.recoveredCommandListener = recoveredCommandListener;
            return this;
        }

        /**
         * Lets the client go on after a restore of the venue has lost reports that it delivered. Without a listener it
         * ends then, as the application would trade on what has not happened.
         *
         * @param restoreListener called on the client's thread, before the reports of the new epoch. A process that
         *                        dies during the call, or just after it, is told again if it has a journal.
         */
        public Context restoreListener(final Consumer<VenueRestore> restoreListener)
        {
            this.restoreListener = restoreListener;
            return this;
        }

        /**
         * Uses all shards of a venue that has some, or gets them later: commands find their shard, funds follow orders,
         * and balances are sums. Without this a client trades on shard 0 alone, and gives balances and open orders only
         * through {@code shard(0)}. With it, the client has a thread, a journal and a sequence of reports for each
         * shard, so {@code reportSeq}, {@code execId()} and {@code matchId} are unique only there. Its listeners are
         * called one at a time.
         */
        public Context allShards()
        {
            usesAllShards = true;
            return this;
        }

        /**
         * The same, where each further shard gets a copy of this context that the application may change, such as its
         * {@link #lastReportSeq} or its listeners.
         */
        public Context allShards(final ObjIntConsumer<Context> setUp)
        {
            shardSetUp = Objects.requireNonNull(setUp, "setUp");
            return allShards();
        }

        /**
         * For gateways: as {@link #allShards()}, and answers, {@link GavelClient#self()} and {@link
         * GavelClient#epochs()}
         * count events in the one sequence of all shards. Each answer then waits for shard 0.
         */
        public Context mergedShards()
        {
            mergesShards = true;
            return allShards();
        }

        private Context copy()
        {
            try
            {
                return (Context)clone();
            }
            catch (final CloneNotSupportedException e)
            {
                throw new IllegalStateException(e);
            }
        }

        // A gateway relays to each shard on the port of shard 0 plus the shard's id.
        private Context of(final ShardMap.Shard shard)
        {
            final Context own = copy().lastReportSeq(FROM_NOW).members(!Gateways.areIn(members) ? shard.members() :
                Gateways.parse(members, tls).addresses().stream()
                .map((each) -> "tls://" + each.host() + ":" + (each.basePort() + shard.shardId()))
                .collect(Collectors.joining(",")));
            own.journal =
                journal == null ? null : journal.resolveSibling(journal.getFileName() + ".shard" + shard.shardId());
            own.ipcDirectories = List.of();
            shardSetUp.accept(own, shard.shardId());

            return own;
        }

        /** Checks everything, with a sentence for a person where something is wrong. */
        ClientSettings conclude()
        {
            final Gateways gateways = Gateways.areIn(members) ? Gateways.parse(members, tls) : null;
            ClientSettings.check(gateways != null || tls == null,
                "members '" + members + "' would be reached without TLS: expected tls://host:port of a gateway");
            ClientSettings.check(!usesAllShards || idleMode != IdleMode.DRIVEN,
                "allShards() has a thread for each shard: leave IdleMode.DRIVEN out, or connect to each shard's " +
                "members");
            ClientSettings.check(gateways == null || mtuLength == 0, "mtuLength has no use over TLS: leave it out");
            return new ClientSettings(gateways == null ? Members.parse(members) : gateways.names(), gateways,
                participant, password, connectionId, egressHost, aeronDirectory,
                ipcDirectories, lastReportSeq, queueCapacity, backPressure, backPressureTimeout, connectTimeout,
                idleMode, executionListener, rawListener, connectionListener, errorHandler,
                journal, isJournalForced, recovery, recoveryDeadline, recoveredCommandListener, restoreListener);
        }
    }
}
