package io.gavel.trading.fix;

import io.gavel.format.UnknownFormatException;
import io.gavel.trading.fix.SessionStore.Mark;
import io.gavel.trading.keys.Networks;
import io.netty.channel.Channel;
import org.agrona.CloseHelper;
import quickfix.Application;
import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultDataDictionaryProvider;
import quickfix.DefaultMessageFactory;
import quickfix.DefaultSessionFactory;
import quickfix.FieldException;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.IncorrectDataFormat;
import quickfix.IncorrectTagValue;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.RejectLogon;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.UnsupportedMessageType;
import quickfix.field.ApplVerID;
import quickfix.field.BeginSeqNo;
import quickfix.field.EndSeqNo;
import quickfix.field.GapFillFlag;
import quickfix.field.HeartBtInt;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewSeqNo;
import quickfix.field.NoMDEntries;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SendingTime;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;

import static io.gavel.trading.fix.SessionDefinition.expect;

/**
 * One connection, with a thread of its own: whatever it waits for, no other session does. A cycle reads, answers and
 * commits. Only then does anything leave for the broker or the venue.
 */
final class Link extends ApplicationAdapter
{
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int LOGOUT_TICKS_MAX = 15;
    private static final int MESSAGES_PER_CYCLE = 256;
    private static final int BEHIND_GAP_MAX = 2_000;
    // A parsed message takes up to fifty times its length.
    static final int WAITING_BYTES_MAX = 1 << 20;
    private static final int PUBLISHED_MAX = 10_000;
    private static final int PUBLISHED_ENTRIES_MAX = 100_000;
    private static final int RESEND_PAGE = 1_000;
    // The engine counts up to each NewSeqNo.
    private static final int NEW_SEQ_NO_MAX = 100_000_000;
    private static final DefaultMessageFactory MESSAGES = new DefaultMessageFactory();

    private final FixAcceptor.Settings settings;
    private final FixCounts counts;
    private final Journals journals;
    private final SessionRegistry registry;
    private final Transport transport;
    private final Semaphore news = new Semaphore(0);
    private final Queue<Message> published = new LinkedBlockingQueue<>(PUBLISHED_MAX);
    private final NavigableSet<Integer> behindGap = new TreeSet<>();
    private final AtomicInteger publishedEntries = new AtomicInteger();
    private int behindGapBytes;
    private volatile String logoutText;
    private SessionLog log;
    private SessionDefinition definition;
    private FixVersion version;
    private SessionStore store;
    private Session session;
    private int logoutTicks;
    private String heldLogout;
    private boolean hasAsked;
    private boolean wasLoggedOn;
    private Desk desk;
    private Application application;

    /** What stands behind the session layer. The link's thread calls it. */
    interface Desk extends AutoCloseable
    {
        /** The store is the link's now, and the Logon comes next. */
        Application open();

        default boolean isFull()
        {
            return false;
        }

        default boolean delaysLogout()
        {
            return false;
        }

        /** The broker is there, and the link has no time for a cycle. */
        default void onResending()
        {
        }

        /** Sends what is due; only while the session is logged on. */
        default void beforeCommit()
        {
        }

        /** Acts on what is stored now. Returns false to be called again within a millisecond. */
        default boolean afterCommit()
        {
            return true;
        }

        @Override
        default void close()
        {
        }
    }

    Link(final FixAcceptor.Settings settings, final FixCounts counts, final Journals journals, final Channel channel)
    {
        this.journals = journals;
        this.counts = counts;
        this.settings = settings;
        registry = new SessionRegistry(settings.directory);
        transport = new Transport(channel, this::wake, counts.badInput);
        log = new SessionLog(transport.getRemoteAddress());
    }

    /** Serves the connection to its end. {@code desks} refuses a Logon by an IllegalArgumentException. */
    void run(final BiFunction<Link, Message, Desk> desks)
    {
        try
        {
            final String first = awaitFirst();
            if (first != null)
            {
                hasAsked = true;
                final Message logon = admit(first);
                desk = desks.apply(this, logon);
                open(logon);
                receive(first);
                serve();
            }
        }
        catch (final IOException | SQLException | InvalidMessage | FieldNotFound | FieldException |
            IllegalArgumentException | UnknownFormatException | InterruptedException e)
        {
            log.log(Level.WARNING, "disconnected: " + e.getMessage());
        }
        catch (final ConfigError | RuntimeException e)
        {
            if (e.getCause() instanceof TimeoutException timeout)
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
            counts.sessions.add(wasLoggedOn ? -1 : 0);
            counts.refusedLogons.add(hasAsked && !wasLoggedOn ? 1 : 0);
            CloseHelper.closeAll(desk, session, store, transport::close);
        }
    }

    private String awaitFirst() throws IOException, InterruptedException
    {
        final long endNs = System.nanoTime() + settings.logonTimeout.toNanos();
        String first = transport.poll();
        while (first == null && !transport.isEnded() && logoutText == null && System.nanoTime() - endNs < 0)
        {
            idle(TICK_NS);
            first = transport.poll();
        }
        return first;
    }

    private Message admit(final String first) throws InvalidMessage, IOException
    {
        expect(MessageUtils.isLogon(first), "expected a Logon first");
        final SessionID id = MessageUtils.getReverseSessionID(first);
        version = FixVersion.of(id.getBeginString());
        definition = registry.find(id.getTargetCompID()).orElse(null);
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

    private void open(final Message logon) throws IOException, SQLException, ConfigError, FieldNotFound
    {
        final SessionID id = new SessionID(version.beginString(), definition.venueCompId, definition.compId);
        store = new SessionStore(settings, definition, journals);
        application = desk.open();
        if (isResetDue() || definition.isResetOnDisconnect ||
            store.get(Mark.SESSION_ID_HASH) != id.toString().hashCode())
        {
            store.reset();
            store.set(Mark.SESSION_ID_HASH, id.toString().hashCode());
        }

        final SessionSettings engine = new SessionSettings();
        engine.setString(id, "ConnectionType", "acceptor");
        engine.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        engine.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, ApplVerID.FIX50SP2);
        // The factory takes dictionaries only as files. It gets the smallest, and ours replace it below.
        engine.setString(id, Session.SETTING_DATA_DICTIONARY, "FIXT11.xml");
        settings.engine.forEach((name, value) -> engine.setString(id, name, value));
        session = new DefaultSessionFactory(this, any -> store, any -> log, MESSAGES).create(id, engine);
        if (session.getDataDictionaryProvider() instanceof DefaultDataDictionaryProvider dictionaries)
        {
            dictionaries.addTransportDictionary(version.beginString(), version.transportDictionary());
            dictionaries.addApplicationDictionary(id.isFIXT() ? new ApplVerID(ApplVerID.FIX50SP2) :
                MessageUtils.toApplVerID(version.beginString()), version.dictionary());
        }
        session.setHeartBeatInterval(logon.isSetField(HeartBtInt.FIELD) ? logon.getInt(HeartBtInt.FIELD) : 0);
        session.setResponder(transport);
    }

    private void serve() throws IOException, SQLException, InterruptedException
    {
        long tickNs = System.nanoTime();
        boolean isOpen = true;
        while (isOpen)
        {
            if (System.nanoTime() - tickNs >= TICK_NS)
            {
                tickNs = System.nanoTime();
                onTick();
            }
            if (session.isLoggedOn() && !session.isLogoutSent())
            {
                desk.beforeCommit();
                for (int count = published.size(); count > 0; count--)
                {
                    publishedEntries.addAndGet(-entries(published.element()));
                    send(published.remove());
                }
            }
            final boolean hasRead = read();
            store.commit();
            final boolean isDone = desk.afterCommit();
            transport.flush();
            isOpen = session.isLoggedOn() && !transport.isEnded();
            idle(hasRead || !isOpen ? 0 : isDone ? TICK_NS : TimeUnit.MILLISECONDS.toNanos(1));
        }
        session.disconnect("the connection has ended", false);
        // What was read before a Logout still goes to the venue.
        while (!desk.afterCommit() && System.nanoTime() - tickNs < settings.logonTimeout.toNanos())
        {
            idle(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    private void idle(final long timeoutNs) throws InterruptedException
    {
        if (news.tryAcquire(timeoutNs, TimeUnit.NANOSECONDS))
        {
            news.drainPermits();
        }
    }

    private void onTick() throws IOException
    {
        if (!registry.isCurrent(definition))
        {
            logOut(registry.find(definition.compId).isPresent() ? "an operator has changed the session" :
                "an operator has removed the session");
        }
        if (isResetDue())
        {
            logOut("daily reset: log on again with sequence number 1");
        }
        if (logoutText != null)
        {
            session.logout(logoutText);
        }
        session.next();
        // The engine waits for the answer to a Logout as long as the broker keeps it talking.
        if (session.isLogoutSent() && ++logoutTicks > LOGOUT_TICKS_MAX)
        {
            session.disconnect("the Logout is not answered", true);
        }
    }

    private boolean isResetDue()
    {
        return store.get(Mark.RESET_MS) < definition.lastResetMs(settings.clock.millis());
    }

    private boolean read() throws IOException
    {
        int count = 0;
        for (; count < MESSAGES_PER_CYCLE && !desk.isFull() && !transport.isFull(); count++)
        {
            final String text = heldLogout != null ? heldLogout : transport.poll();
            heldLogout = text != null && desk.delaysLogout() && text.contains("\00135=5\001") ? text : null;
            if (text == null || heldLogout != null)
            {
                break;
            }
            receive(text);
        }
        return count > 0;
    }

    private void receive(final String text) throws IOException
    {
        log.onIncoming(text);
        try
        {
            final Message message = MessageUtils.parse(session, text);
            session.next(message);
            final int seqNum = message.getHeader().getInt(MsgSeqNum.FIELD);
            behindGap.add(seqNum);
            behindGap.headSet(store.getNextTargetMsgSeqNum()).clear();
            behindGapBytes += behindGap.contains(seqNum) ? text.length() : behindGap.isEmpty() ? -behindGapBytes : 0;
            if (behindGap.size() > BEHIND_GAP_MAX || behindGapBytes > WAITING_BYTES_MAX)
            {
                session.logout("more than " + BEHIND_GAP_MAX + " messages wait behind a gap, or more than 1 MiB");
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
        if (MsgType.LOGON.equals(type) && definition.heartbeatSeconds != 0 &&
            definition.heartbeatSeconds != message.getInt(HeartBtInt.FIELD))
        {
            throw new RejectLogon("expected HeartBtInt=" + definition.heartbeatSeconds);
        }
        if (MsgType.SEQUENCE_RESET.equals(type) && message.getInt(NewSeqNo.FIELD) > NEW_SEQ_NO_MAX)
        {
            throw new IncorrectTagValue(NewSeqNo.FIELD);
        }
        if (MsgType.RESEND_REQUEST.equals(type))
        {
            resendAllButLastPage(message);
        }
        application.fromAdmin(message, id);
    }

    /** The engine would hold a whole day's messages in memory. It gets the request for what is left. */
    private void resendAllButLastPage(final Message request) throws FieldNotFound
    {
        final int asked = request.getInt(EndSeqNo.FIELD);
        final int last = Math.min(asked == 0 ? Integer.MAX_VALUE : asked, store.getNextSenderMsgSeqNum() - 1);
        int next = Math.max(1, request.getInt(BeginSeqNo.FIELD));
        final int goneSeqNum = (int)store.trimmer().goneSeqNum();
        if (next <= goneSeqNum)
        {
            publish(Reports.news("Messages are not kept", "Messages " + next + " to " + Math.min(last, goneSeqNum) +
                " are no longer kept, and their gap is filled: ask for the status of your orders"));
        }
        try
        {
            for (int from = Math.max(next, goneSeqNum + 1); (long)from + RESEND_PAGE <= last; from += RESEND_PAGE)
            {
                store.commit();
                desk.onResending();
                final List<String> page = new ArrayList<>();
                store.get(from, from + RESEND_PAGE - 1, page);
                for (final String text : page)
                {
                    next = resend(version.parse(text), next);
                }
                transport.flush();
            }
        }
        catch (final IOException | SQLException | InvalidMessage e)
        {
            throw new IllegalStateException("cannot resend", e);
        }
        request.setInt(BeginSeqNo.FIELD, next);
    }

    private int resend(final Message message, final int expectedSeqNum) throws FieldNotFound
    {
        final FieldMap header = message.getHeader();
        final int seqNum = header.getInt(MsgSeqNum.FIELD);
        header.setBoolean(PossDupFlag.FIELD, true);
        header.setString(OrigSendingTime.FIELD, header.getString(SendingTime.FIELD));
        header.setUtcTimeStamp(SendingTime.FIELD, LocalDateTime.now(settings.clock.withZone(ZoneOffset.UTC)), true);
        if (seqNum > expectedSeqNum)
        {
            final Message gapFill = new Message();
            gapFill.getHeader().setFields(header);
            gapFill.getHeader().setString(MsgType.FIELD, MsgType.SEQUENCE_RESET);
            gapFill.getHeader().setInt(MsgSeqNum.FIELD, expectedSeqNum);
            gapFill.setBoolean(GapFillFlag.FIELD, true);
            gapFill.setInt(NewSeqNo.FIELD, seqNum);
            transport.send(gapFill.toString());
        }
        transport.send(message.toString());
        return seqNum + 1;
    }

    @Override
    public void fromApp(final Message message, final SessionID id)
        throws FieldNotFound, IncorrectDataFormat, IncorrectTagValue, UnsupportedMessageType
    {
        counts.received.increment();
        application.fromApp(message, id);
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

    /** Sends with the next commit. For the link's thread. */
    void send(final Message message)
    {
        counts.sent.increment();
        session.send(message);
    }

    /** Sends from any thread, and never blocks. A broker that is too far behind is disconnected. */
    void publish(final Message message)
    {
        if (publishedEntries.getAndAdd(entries(message)) > PUBLISHED_ENTRIES_MAX || !published.offer(message))
        {
            transport.close();
        }
        wake();
    }

    private static int entries(final Message message)
    {
        return message.getOptionalString(NoMDEntries.FIELD).map(Integer::valueOf).orElse(0);
    }

    /** For any thread. */
    void logOut(final String text)
    {
        logoutText = text;
    }

    /** For any thread: has a cycle run. */
    void wake()
    {
        news.release();
    }

    SessionLog log()
    {
        return log;
    }

    Transport transport()
    {
        return transport;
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
