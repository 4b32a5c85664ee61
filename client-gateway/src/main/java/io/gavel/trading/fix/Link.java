package io.gavel.trading.fix;

import io.gavel.client.GavelException;
import io.gavel.format.UnknownFormatException;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.keys.Networks;
import io.netty.channel.Channel;
import org.agrona.CloseHelper;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.RejectLogon;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SystemTime;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.BeginString;
import quickfix.field.EndSeqNo;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NextExpectedMsgSeqNum;
import quickfix.field.NoMDEntries;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.SessionRejectReason;
import quickfix.field.Symbol;
import quickfix.field.TargetCompID;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * One connection. A cycle reads, answers and commits. Only then does anything leave for the broker or the venue. Its
 * {@link Cycles} run one after the other, so they may use the link's parts without a lock, on whatever thread.
 */
final class Link extends ApplicationAdapter
{
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final int LOGOUT_TICKS_MAX = 15;
    private static final int LOOKS_PER_HEARTBEAT = 4;
    private static final int MESSAGES_PER_CYCLE = 256;
    // An engine asks for what it lacks as soon as it has the Logon.
    private static final long GAP_NS_MAX = TimeUnit.SECONDS.toNanos(5);
    // After the link itself was silent, the broker has so long before the engine judges his silence.
    private static final long ANSWER_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int PUBLISHED_MAX = 10_000;
    private static final int PUBLISHED_ENTRIES_MAX = 100_000;
    // The engine counts up to each NewSeqNo.
    private static final int NEW_SEQ_NO_MAX = 100_000_000;

    private final FixAcceptor.Settings settings;
    private final FixCounts counts;
    private final Definitions definitions;
    private final Transport transport;
    private final Inbox inbox;
    private final BiFunction<Link, Message, Desk> desks;
    private final Cycles cycles;
    private final long connectedNs = System.nanoTime();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final Queue<Outgoing> published = new LinkedBlockingQueue<>(PUBLISHED_MAX);
    private final AtomicInteger publishedEntries = new AtomicInteger();
    private volatile String logoutText;
    private volatile boolean isCut;
    private SessionLog log;
    private Definitions.Found found;
    private SessionDefinition definition;
    private Message logon;
    private long openedNs;
    // When a cycle that had to wait long has ended.
    private long heldUpNs = connectedNs - ANSWER_NS;
    private FixVersion version;
    private SessionStore store;
    private Session session;
    private int logoutTicks;
    private Instant logonArrival;
    private boolean hasAsked;
    private boolean wasLoggedOn;
    private LogonTerms terms = LogonTerms.USUAL;
    private Route logonRoute = Route.NONE;
    // The first message that the broker's Logon says he lacks, until it is resent; else 0.
    private int missedSeqNum;
    private int logonSeqNum;
    private Desk desk;
    private Resends resends;
    private MessageWriter writer;
    private PlainOrders plainOrders;
    private long passesEngineUntilNs = connectedNs;
    private int heartbeatSeconds;
    private Application application;

    private interface Step
    {
        void run() throws IOException, InvalidMessage, FieldNotFound, ConfigError;
    }

    /** What all links of an acceptor share. {@code desks} refuses a Logon by an IllegalArgumentException. */
    record Shared(FixAcceptor.Settings settings, FixCounts counts, Definitions definitions, LinkLoop loop,
        BiFunction<Link, Message, Desk> desks)
    {
    }

    Link(final Shared shared, final Channel channel)
    {
        settings = shared.settings;
        counts = shared.counts;
        definitions = shared.definitions;
        desks = shared.desks;
        transport = new Transport(channel, this::wake, counts.badInput);
        inbox = new Inbox(transport);
        log = new SessionLog(transport.getRemoteAddress());
        cycles = new Cycles(shared.loop, channel.eventLoop(), () -> attempt(this::beginCycle));
    }

    /** Begins to serve the connection. The future completes once it has ended, and has let go of its store. */
    CompletableFuture<Void> start()
    {
        cycles.startTicks();
        return ended;
    }

    /** A failure ends the connection. */
    private void attempt(final Step step)
    {
        boolean hasFailed = true;
        try
        {
            step.run();
            hasFailed = false;
        }
        catch (final IOException | InvalidMessage | FieldNotFound | FieldException |
            IllegalArgumentException | UnknownFormatException e)
        {
            log.log(Level.WARNING, "disconnected: " + e.getMessage());
        }
        catch (final ConfigError | RuntimeException e)
        {
            if (e.getCause() instanceof IOException || e.getCause() instanceof GavelException)
            {
                log.log(Level.WARNING, "disconnected: " + e.getCause().getMessage());
            }
            else if (e.getCause() instanceof TimeoutException timeout)
            {
                log.log(Level.ERROR, "disconnected, as the venue's answer did not come: " + timeout);
            }
            else
            {
                SessionLog.LOGGER.log(Level.ERROR, "FIX " + transport.getRemoteAddress() + " failed", e);
            }
        }
        finally
        {
            if (hasFailed && !ended.isDone())
            {
                end();
            }
        }
    }

    private void beginCycle() throws IOException, InvalidMessage, FieldNotFound, ConfigError
    {
        if (isCut)
        {
            throw new IOException("the gateway is stopping, and the broker has not logged out in time");
        }
        if (session == null)
        {
            lookForLogon();
        }
        else
        {
            serve();
        }
    }

    private void lookForLogon() throws IOException, InvalidMessage, FieldNotFound, ConfigError
    {
        final String first = transport.poll();
        final boolean isLate = System.nanoTime() - connectedNs >= settings.logonTimeout.toNanos();
        if (first != null)
        {
            LinkLoop.leave();
            logonArrival = settings.clock.instant();
            hasAsked = true;
            logon = admit(first);
            desk = desks.apply(this, logon);
            open();
            receive(first);
            // The Logon is answered before the first tick.
            cycles.takeTick();
            heldUpNs = System.nanoTime() - openedNs > ANSWER_NS ? System.nanoTime() : heldUpNs;
            serve();
        }
        else if (transport.isEnded() || logoutText != null || isLate)
        {
            end();
        }
        else
        {
            cycles.rest();
        }
    }

    private Message admit(final String first) throws InvalidMessage, IOException
    {
        expect(MessageUtils.isLogon(first), "expected a Logon first");
        final SessionID id = MessageUtils.getReverseSessionID(first);
        version = FixVersion.of(id.getBeginString());
        found = definitions.find(id.getTargetCompID()).orElse(null);
        definition = found == null ? null : found.definition();
        expect(definition != null && definition.venueCompId.equals(id.getSenderCompID()) &&
            definition.versions.contains(version), "there is no session " + id);
        log = new SessionLog(definition.compId + " at " + transport.getRemoteAddress());
        expect(definition.addresses.isEmpty() || new Networks(definition.addresses).test(transport.address()),
            "the address is not one of the session's");
        expect(definition.certificateSha256 == null ||
            definition.certificateSha256.equalsIgnoreCase(transport.certificateSha256()),
            "the certificate is not the session's");
        return version.parse(first);
    }

    private void open() throws IOException, ConfigError, FieldNotFound
    {
        final SessionID id = id();
        store = new SessionStore(
            SessionStore.directory(settings.directory, definition), settings.clock, settings.retention);
        application = desk.open();
        openedNs = System.nanoTime();
        if (beginsAnew(store.get(Mark.RESET_MS), store.get(Mark.SESSION_ID_HASH)))
        {
            if (desk.awaitsGap())
            {
                desk.onGap(0);
            }
            store.reset();
            store.set(Mark.SESSION_ID_HASH, id.toString().hashCode());
        }

        session = Engines.open(this, id, logon, settings.engine);
        heartbeatSeconds = logon.isSetField(HeartBtInt.FIELD) ? logon.getInt(HeartBtInt.FIELD) : 0;
        session.setHeartBeatInterval(heartbeatSeconds);
        writer = new MessageWriter(id);
        plainOrders = new PlainOrders(id, version);
        logonRoute = Route.backTo(Incoming.of(logon));
        resends = new Resends(this, desk, logonRoute, settings.clock);
    }

    private void serve() throws IOException
    {
        final long beginNs = System.nanoTime();
        if (session.isLoggedOn() && !session.isLogoutSent())
        {
            desk.beforeCommit();
            for (int count = published.size(); count > 0; count--)
            {
                publishedEntries.addAndGet(-entries(published.element()));
                send(published.remove());
            }
        }
        if (read())
        {
            wake();
        }
        if (cycles.takeTick())
        {
            onTick(beginNs - heldUpNs < ANSWER_NS && logoutText == null);
        }
        store.commit();
        desk.beforeSending();
        transport.flush();
        final boolean isDone = desk.afterCommit();
        transport.awaitReader();
        final long endNs = System.nanoTime();
        heldUpNs = endNs - beginNs > ANSWER_NS ? endNs : heldUpNs;
        if (!session.isLoggedOn() || transport.isEnded())
        {
            disconnect();
            return;
        }
        if (!isDone)
        {
            cycles.wakeAfter(RETRY_NS);
        }
        cycles.rest();
    }

    private void disconnect() throws IOException
    {
        LinkLoop.leave();
        session.disconnect("the connection has ended", false);
        // What was read before a Logout still goes to the venue.
        final long endNs = System.nanoTime() + settings.logonTimeout.toNanos();
        while (!desk.afterCommit() && !isCut && System.nanoTime() - endNs < 0)
        {
            LockSupport.parkNanos(RETRY_NS);
        }
        desk.onDisconnected();
        end();
    }

    /** No cycle follows. */
    private void end()
    {
        LinkLoop.leave();
        counts.sessions.add(wasLoggedOn ? -1 : 0);
        counts.refusedLogons.add(hasAsked && !wasLoggedOn ? 1 : 0);
        try
        {
            CloseHelper.closeAll(cycles::stopTicks, desk, session, store, transport::close);
        }
        finally
        {
            ended.complete(null);
        }
    }

    private void onTick(final boolean wasHeldUp) throws IOException
    {
        if (isResetDue(store.get(Mark.RESET_MS)))
        {
            logOut("daily reset: log on again with sequence number 1");
        }
        if (logoutText != null)
        {
            session.logout(logoutText);
        }
        if (!wasHeldUp)
        {
            session.next();
        }
        // The engine waits for the answer to a Logout as long as the broker keeps it talking.
        if (session.isLogoutSent() && ++logoutTicks > LOGOUT_TICKS_MAX)
        {
            session.disconnect("the Logout is not answered", true);
        }
    }

    private SessionID id()
    {
        return new SessionID(version.beginString(), definition.venueCompId, definition.compId);
    }

    private boolean isResetDue(final long resetMs)
    {
        return resetMs < definition.lastResetMs(settings.clock.millis());
    }

    /** Whether this logon resets the numbers unasked, of a session that has these {@link Mark}s. */
    boolean beginsAnew(final long resetMs, final long sessionIdHash)
    {
        return isResetDue(resetMs) || definition.isResetOnDisconnect || sessionIdHash != id().toString().hashCode();
    }

    static boolean asksForReset(final Message logon)
    {
        return logon.getOptionalString(ResetSeqNumFlag.FIELD).filter("Y"::equals).isPresent();
    }

    /** Returns whether the next cycle has to go on at once. */
    private boolean read() throws IOException
    {
        if (desk.awaitsGap() && session.isLoggedOn() && !learnGap())
        {
            return false;
        }
        int count = 0;
        for (; count < MESSAGES_PER_CYCLE && !desk.isFull() && !transport.isFull(); count++)
        {
            final String text = inbox.poll(desk.delaysLogout());
            if (text == null)
            {
                break;
            }
            if (!takePlainOrder(text))
            {
                receive(text);
            }
        }
        return count == MESSAGES_PER_CYCLE || transport.isFull();
    }

    /** After a takeover, nothing but a Logout reaches the engine until the broker has said which messages he lacks. */
    private boolean learnGap() throws IOException
    {
        final OptionalInt missed = inbox.findGap();
        if (missed.isEmpty() && System.nanoTime() - openedNs < GAP_NS_MAX)
        {
            final String logout = inbox.takeLogout();
            if (logout != null)
            {
                receive(logout);
            }
            return false;
        }
        desk.onGap(missed.orElse(0));
        // The engine now expects an earlier number. One in the Logon's place has it ask for those between.
        final Message standIn = PlainMessages.of(MsgType.HEARTBEAT);
        for (final int tag : List.of(BeginString.FIELD, SenderCompID.FIELD, TargetCompID.FIELD, MsgSeqNum.FIELD,
            SendingTime.FIELD))
        {
            standIn.getHeader().setString(tag, logon.getHeader().getOptionalString(tag).orElseThrow());
        }
        receive(standIn.toString());
        return true;
    }

    private boolean takePlainOrder(final String text)
    {
        final boolean mayPassEngine = System.nanoTime() - passesEngineUntilNs < 0 && !inbox.hasGap() &&
            session.isLoggedOn() && !session.isLogoutSent();
        final Incoming order = mayPassEngine ?
            plainOrders.read(text, store.getNextTargetMsgSeqNum(), SystemTime.currentTimeMillis()) : null;
        if (order == null || version.lacksInstrument(order.type(), order.body()::has) || !desk.takeOrder(order))
        {
            return false;
        }
        log.onIncoming(text);
        counts.received.increment();
        store.incrNextTargetMsgSeqNum();
        return true;
    }

    private void receive(final String text) throws IOException
    {
        passesEngineUntilNs = System.nanoTime();
        log.onIncoming(text);
        try
        {
            final Message message = Engines.parse(session, version, text);
            session.next(message);
            if (missedSeqNum != 0 && session.isLoggedOn())
            {
                resends.fillGap(resends.resendPages(missedSeqNum, logonSeqNum - 1, 0), logonSeqNum + 1);
                missedSeqNum = 0;
            }
            final int seqNum = message.getHeader().getInt(MsgSeqNum.FIELD);
            if (!inbox.onReceived(seqNum, text.length(), store.getNextTargetMsgSeqNum()))
            {
                session.logout("more than " + Inbox.BEHIND_GAP_MAX + " messages wait behind a gap, or more than 1 MiB");
                session.next();
                session.disconnect("the gap is not filled", true);
            }
        }
        catch (final InvalidMessage | FieldNotFound | FieldException | RejectLogon | IncorrectDataFormat |
            IncorrectTagValue | UnsupportedMessageType e)
        {
            counts.badInput.increment();
            log.onErrorEvent("garbled: " + e.getMessage());
            if (MessageUtils.isLogon(text))
            {
                transport.disconnect();
            }
        }
    }

    @Override
    public void fromAdmin(final Message message, final SessionID id)
        throws FieldNotFound, IncorrectDataFormat, IncorrectTagValue, RejectLogon
    {
        final String type = message.getHeader().getString(MsgType.FIELD);
        if (MsgType.LOGON.equals(type))
        {
            terms = LogonTerms.agreeTo(message, definition, settings.isForTests);
            transport.limit(terms.messageBytesMax(), bytes ->
                logOut("a message for you has " + bytes + " bytes: log on with a higher MaxMessageSize (383)"));
            findMissed(message);
        }
        if (MsgType.SEQUENCE_RESET.equals(type) && message.getInt(NewSeqNo.FIELD) > NEW_SEQ_NO_MAX)
        {
            throw new IncorrectTagValue(NewSeqNo.FIELD);
        }
        application.fromAdmin(message, id);
        if (MsgType.LOGON.equals(type) && desk.awaitsGap() && (asksForReset(message) || missedSeqNum != 0))
        {
            desk.onGap(asksForReset(message) ? 0 : missedSeqNum);
        }
        if (MsgType.RESEND_REQUEST.equals(type))
        {
            // The engine gets the request for the last page.
            final int asked = message.getInt(EndSeqNo.FIELD);
            final int last = Math.min(asked == 0 ? Integer.MAX_VALUE : asked, store.getNextSenderMsgSeqNum() - 1);
            final int first = message.getInt(BeginSeqNo.FIELD);
            message.setInt(BeginSeqNo.FIELD, resends.resendPages(first, last, Resends.PAGE));
        }
    }

    private void findMissed(final Message message) throws FieldNotFound, RejectLogon
    {
        if (message.isSetField(NextExpectedMsgSeqNum.FIELD))
        {
            logonSeqNum = store.getNextSenderMsgSeqNum();
            final int next = message.getInt(NextExpectedMsgSeqNum.FIELD);
            if (next < 1 || next > logonSeqNum)
            {
                throw new RejectLogon("NextExpectedMsgSeqNum (789): expected 1 to " + logonSeqNum + ", actual " + next);
            }
            missedSeqNum = next < logonSeqNum ? next : 0;
            // The link resends in the engine's place.
            message.removeField(NextExpectedMsgSeqNum.FIELD);
        }
    }

    @Override
    public void toAdmin(final Message message, final SessionID id)
    {
        logonRoute.address(message);
        if (message.isSetField(HeartBtInt.FIELD))
        {
            terms.confirm(message);
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID id)
        throws FieldNotFound, IncorrectDataFormat, IncorrectTagValue, UnsupportedMessageType
    {
        if (version.lacksInstrument(message.getHeader().getString(MsgType.FIELD), message::isSetField))
        {
            throw new FieldException(SessionRejectReason.REQUIRED_TAG_MISSING, Symbol.FIELD);
        }
        counts.received.increment();
        application.fromApp(message, id);
        // The engine has found the session in order. It must hear from the broker again before it thinks him silent.
        passesEngineUntilNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(heartbeatSeconds) / LOOKS_PER_HEARTBEAT;
    }

    @Override
    public void onLogon(final SessionID id)
    {
        log.log(Level.INFO, "logged on");
        counts.sessions.add(wasLoggedOn ? 0 : 1);
        wasLoggedOn = true;
        application.onLogon(id);
    }

    @Override
    public void onLogout(final SessionID id)
    {
        log.log(Level.INFO, "logged out");
        application.onLogout(id);
    }

    /** Sends with the next commit. For the link's cycles. */
    void send(final Outgoing message)
    {
        counts.sent.increment();
        // By the engine's clock, as the session's other messages.
        final ByteBuffer text = writer.write(message.via(logonRoute), store.getNextSenderMsgSeqNum(),
            Instant.ofEpochMilli(SystemTime.currentTimeMillis()));
        store.addMessage(message.type, text);
        if (session.isLoggedOn())
        {
            log.onOutgoing(text);
            transport.send(text);
        }
    }

    /** Sends from any thread, and never blocks. A broker that is too far behind is disconnected. */
    void publish(final Outgoing message)
    {
        if (publishedEntries.getAndAdd(entries(message)) > PUBLISHED_ENTRIES_MAX || !published.offer(message))
        {
            transport.close();
        }
        wake();
    }

    private static int entries(final Outgoing message)
    {
        return message.entryCount(NoMDEntries.FIELD);
    }

    /** For any thread. */
    void logOut(final String text)
    {
        logoutText = text;
    }

    /** For any thread: ends the connection without waiting for a Logout. */
    void cut()
    {
        isCut = true;
        wake();
    }

    /** For any thread: has a cycle run. */
    void wake()
    {
        cycles.wake();
    }

    SessionLog log()
    {
        return log;
    }

    Transport transport()
    {
        return transport;
    }

    Duration sinceLogonArrived()
    {
        return Duration.between(logonArrival, settings.clock.instant());
    }

    Definitions.Found found()
    {
        return found;
    }

    SessionDefinition definition()
    {
        return definition;
    }

    FixVersion version()
    {
        return version;
    }

    SessionStore store()
    {
        return store;
    }
}
