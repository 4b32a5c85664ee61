package io.gavel.trading.fix;

import io.gavel.client.GavelException;
import io.gavel.client.StoredFixSession;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.http.Errors;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.Keys;
import io.gavel.trading.market.Upstream;
import io.gavel.trading.service.Subscriptions;
import io.gavel.trading.service.TradingService;
import org.agrona.CloseHelper;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.RejectLogon;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.ApplVerID;
import quickfix.field.BusinessRejectReason;
import quickfix.field.DefaultApplVerID;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SendingTime;

import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** A broker that is logged on: takes its application messages, and keeps watch for it. For the link's cycles. */
final class BrokerSession extends ApplicationAdapter implements Desk
{
    private static final long WATCH_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int RENEWALS_PER_TIMEOUT = 4;
    private static final int HEARTBEAT_SECONDS_MAX = 3_600;
    private static final Set<String> TRADES = Set.of(MsgType.NEW_ORDER_SINGLE, MsgType.ORDER_CANCEL_REPLACE_REQUEST);
    // A Reject of these would keep the session from ending or recovering.
    private static final Set<String> NEVER_REJECTED = Set.of(MsgType.LOGOUT, MsgType.REJECT, MsgType.SEQUENCE_RESET);

    private final Link link;
    private final Logons.Proof proof;
    private final TradingService service;
    private final Shared shared;
    private final Reports reports;
    private final TradingStatus status;
    private final MarketData marketData;
    private final OwnerWatch owner;
    private final Definitions definitions;
    private final int logonSeqNum;
    private final boolean isResetAsked;
    private SessionJournal journal;
    private SessionWatch watch;
    private OrderFlow orders;
    // Null until the Logon is agreed to.
    private Long lastExecId;
    private CompletableFuture<?> renewal = completedFuture(null);
    private long renewNs = System.nanoTime();
    private long watchNs = System.nanoTime();

    /** What all sessions of an acceptor share. The semaphores are their room for commands and for known orders. */
    record Shared(TradingService service, Definitions definitions, Logons logons, Semaphore commands,
        Semaphore openOrders, SecurityIds securityIds, Upstream upstream)
    {
    }

    /** An IllegalArgumentException says why the Logon's credentials are refused. */
    BrokerSession(final Shared shared, final Link link, final Message logon)
    {
        this.link = link;
        proof = shared.logons.check(link.definition(), link.transport().address(), logon);
        logonSeqNum = (int)Math.min(Integer.MAX_VALUE, Request.number(Incoming.of(logon).header(), MsgSeqNum.FIELD, 1));
        isResetAsked = Link.asksForReset(logon);
        service = shared.service;
        definitions = shared.definitions;
        this.shared = shared;
        reports = new Reports(link.version(), service.listings().clock());
        status = new TradingStatus(link, service.listings(), reports);
        marketData = new MarketData(service.listings(), shared.upstream, link::publish);
        owner = new OwnerWatch(service.lookups(), service.subscriptions(), link.definition().participantId);
    }

    @Override
    public Application open() throws IOException
    {
        final SessionDefinition definition = link.definition();
        final SessionStore store = link.store();
        final StoredFixSession stored = link.found().stored();
        SessionDefinition.expect(!owner.awaitIsLockedOut(), OwnerWatch.LOCKED_OUT);
        final LoggedSession logged = new LoggedSession(definition, stored == null ? new byte[0] : stored.journal());
        final long signedMs = Math.max(store.get(Mark.SIGNED_MS), logged.get(Mark.SIGNED_MS));
        SessionDefinition.expect(proof.signedMs() == 0 || proof.signedMs() > signedMs, "the signature was used before");
        // A gateway that was paused finds Logons of a broker who is at another one by now.
        SessionDefinition.expect(!link.transport().isAbandoned(), "the broker has hung up");
        SessionDefinition.expect(!isStale(logged), "MsgSeqNum too low, and the session was last at another gateway");
        journal = new SessionJournal(service.link(), definition, store, link::wake);
        // A gateway that will refuse the Logon must not take the session from one that serves it.
        if (stored != null && service.lookups().serves(definition.participantId))
        {
            journal.take(stored);
        }
        journal.open(logonSeqNum);
        store.set(Mark.SIGNED_MS, Math.max(signedMs, proof.signedMs()));
        watch = new SessionWatch(definitions, service.subscriptions(), definition, journal);
        orders = new OrderFlow(link, shared, journal, reports);
        return this;
    }

    /** Whether the Logon is sure to fail, and so must not end the session's connection at another gateway. */
    private boolean isStale(final LoggedSession logged)
    {
        if (logged.isBlank() || logged.cacheId == link.store().get(Mark.CACHE_ID))
        {
            return false;
        }
        final boolean mayBeginAnew = isResetAsked ||
            link.beginsAnew(logged.get(Mark.RESET_MS), logged.get(Mark.SESSION_ID_HASH));
        LinkLoop.await(service.link().self());
        final boolean isRestored = logged.newest().epoch() < service.subscriptions().epochs().current();
        return !mayBeginAnew && !isRestored && logonSeqNum <= logged.newest().answeredSeqNum();
    }

    @Override
    public boolean awaitsGap()
    {
        return journal.awaitsGap();
    }

    @Override
    public void onGap(final int missedSeqNum)
    {
        journal.onGap(missedSeqNum);
        try
        {
            if (lastExecId != null)
            {
                orders.begin(lastExecId);
            }
        }
        catch (final IllegalArgumentException | CompletionException | GavelException e)
        {
            link.logOut(Errors.of(e).getMessage());
        }
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id) throws FieldNotFound, RejectLogon
    {
        final Incoming incoming = Incoming.of(message);
        final String type = incoming.type();
        final Optional<FieldException> refusal = SessionFields.refusal(incoming);
        if (refusal.isPresent() && MsgType.LOGON.equals(type))
        {
            throw new RejectLogon(refusal.get().getMessage());
        }
        if (refusal.isPresent() && !NEVER_REJECTED.contains(type))
        {
            throw refusal.get();
        }
        if (lastExecId == null && MsgType.LOGON.equals(type))
        {
            if (id.isFIXT() && !ApplVerID.FIX50SP2.equals(message.getString(DefaultApplVerID.FIELD)))
            {
                throw new RejectLogon("expected DefaultApplVerID=9");
            }
            if (!service.lookups().serves(link.definition().participantId))
            {
                throw new RejectLogon(new NotServedException(link.definition().participantId).getMessage());
            }
            // Without heartbeats nobody notices a dead broker, whose orders and store would then stay.
            if (message.getInt(HeartBtInt.FIELD) < 1 || message.getInt(HeartBtInt.FIELD) > HEARTBEAT_SECONDS_MAX)
            {
                throw new RejectLogon("expected HeartBtInt from 1 to " + HEARTBEAT_SECONDS_MAX);
            }
            try
            {
                final boolean isMifid = "Y".equals(incoming.body().text(UserTags.MIFID_REPORTS));
                reports.tags(link.definition().sendsVenueTags, isMifid);
                // His clock has gone on while the Logon was checked, which may have taken seconds.
                orders.onClock(message.getHeader().getUtcTimeStamp(SendingTime.FIELD).toInstant(ZoneOffset.UTC)
                    .plus(link.sinceLogonArrived()));
                lastExecId = Request.number(incoming.body(), UserTags.LAST_EXEC_ID, Subscriptions.FROM_NOW);
                if (!awaitsGap())
                {
                    orders.begin(lastExecId);
                }
            }
            catch (final IllegalArgumentException | CompletionException | GavelException e)
            {
                throw new RejectLogon(Errors.of(e).getMessage());
            }
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID id) throws FieldNotFound, UnsupportedMessageType
    {
        final Incoming request = Incoming.of(message);
        switch (request.type())
        {
            case MsgType.NEW_ORDER_SINGLE, MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST,
                MsgType.ORDER_MASS_CANCEL_REQUEST -> takeOrder(request);
            case MsgType.ORDER_STATUS_REQUEST, MsgType.ORDER_MASS_STATUS_REQUEST -> orders.take(request);
            case MsgType.TRADING_SESSION_STATUS_REQUEST, MsgType.MARKET_DATA_REQUEST, MsgType.SECURITY_LIST_REQUEST ->
                answer(request, message);
            case MsgType.SECURITY_DEFINITION_REQUEST ->
            {
                if (link.version() != FixVersion.FIX42)
                {
                    throw new UnsupportedMessageType();
                }
                answer(request, message);
            }
            // To reject a reject could go on for ever.
            case MsgType.BUSINESS_MESSAGE_REJECT -> link.log().onErrorEvent("the broker rejects: " + message);
            default -> throw new UnsupportedMessageType();
        }
    }

    @Override
    public boolean takeOrder(final Incoming order)
    {
        if (link.definition().isDropCopy)
        {
            link.send(reports.businessReject(
                order, BusinessRejectReason.NOT_AUTHORIZED, "a drop copy session takes no orders"));
        }
        else if (proof.key() != null && TRADES.contains(order.type()) && service.keys().hasLapsed(proof.key().keyId()))
        {
            orders.refuse(
                order, reports.businessReject(order, BusinessRejectReason.APPLICATION_NOT_AVAILABLE, Keys.LAPSED));
        }
        else
        {
            orders.take(order);
        }
        return true;
    }

    private void answer(final Incoming request, final Message question) throws FieldNotFound
    {
        final Optional<String> refusal = refusal(request);
        if (refusal.isPresent())
        {
            link.send(reports.businessReject(request, BusinessRejectReason.OTHER, refusal.get()));
            return;
        }
        final Route route = Route.backTo(request);
        final Consumer<Outgoing> out = answer -> link.send(answer.via(route));
        switch (request.type())
        {
            case MsgType.TRADING_SESSION_STATUS_REQUEST -> status.onRequest(question, route);
            case MsgType.MARKET_DATA_REQUEST -> marketData.onRequest(question, route);
            case MsgType.SECURITY_LIST_REQUEST ->
                Securities.list(question, service.listings().instruments(), link.transport().sentBytesMax(), out);
            default -> Securities.define(question, service.listings().instruments(), out);
        }
    }

    private Optional<String> refusal(final Incoming question)
    {
        try
        {
            return new RequestFields(service.listings(), shared.securityIds, link.definition()).refusal(question);
        }
        catch (final CompletionException | GavelException e)
        {
            return Optional.of(Errors.of(e).getMessage());
        }
    }

    @Override
    public boolean isFull()
    {
        return orders.isFull();
    }

    @Override
    public boolean delaysLogout()
    {
        return orders.isBarred();
    }

    @Override
    public void beforeCommit() throws IOException
    {
        final long nowNs = System.nanoTime();
        if (nowNs - watchNs >= 0)
        {
            watchNs = nowNs + WATCH_NS;
            final Key key = proof.key();
            if (key != null && (key.isExpired() || service.keys().known(key.keyId()) != key))
            {
                link.logOut("the API key has expired, or was revoked");
            }
            else if (owner.isLockedOut())
            {
                link.logOut(OwnerWatch.LOCKED_OUT);
            }
            watch.reasonToEnd().ifPresent(link::logOut);
            renewTimer(nowNs);
            status.watch();
        }
        journal.beforeReports();
        orders.report();
    }

    @Override
    public void onResending()
    {
        renewTimer(System.nanoTime());
    }

    private void renewTimer(final long nowNs)
    {
        final Duration timeout = Duration.ofSeconds(link.definition().cancelOnDisconnectSeconds);
        if (!timeout.isZero() && renewal.isDone() && (nowNs - renewNs >= 0 || renewal.isCompletedExceptionally()))
        {
            renewNs = nowNs + timeout.toNanos() / RENEWALS_PER_TIMEOUT;
            renewal = completedFuture(link.definition().participantId)
                .thenCompose(participantId -> service.trading().deadMansTimer(participantId, timeout));
        }
    }

    @Override
    public void beforeSending() throws IOException
    {
        journal.awaitLease();
    }

    @Override
    public boolean afterCommit()
    {
        final boolean areAllSubmitted = orders.submit();
        return journal.saveIfDue() && areAllSubmitted;
    }

    @Override
    public void onDisconnected()
    {
        journal.onEnd();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(orders, marketData);
    }
}
