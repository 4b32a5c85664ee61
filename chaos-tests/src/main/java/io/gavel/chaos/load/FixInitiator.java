package io.gavel.chaos.load;

import io.gavel.ops.remote.Patience;
import io.gavel.trading.fix.UserTags;
import quickfix.ApplicationAdapter;
import quickfix.CompositeLogFactory;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.FieldNotFound;
import quickfix.FileLogFactory;
import quickfix.FixVersions;
import quickfix.Initiator;
import quickfix.InvalidMessage;
import quickfix.LogFactory;
import quickfix.MemoryStoreFactory;
import quickfix.Message;
import quickfix.Responder;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.BeginSeqNo;
import quickfix.field.ClOrdID;
import quickfix.field.HandlInst;
import quickfix.field.MsgType;
import quickfix.field.OrdType;
import quickfix.field.OrderQty;
import quickfix.field.Password;
import quickfix.field.Price;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.Side;
import quickfix.field.Symbol;
import quickfix.field.Text;
import quickfix.field.TimeInForce;
import quickfix.field.TransactTime;
import quickfix.mina.ssl.SSLSupport;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;

/** An unmodified QuickFIX/J initiator with one session. It connects again whenever it has no connection. */
public final class FixInitiator implements AutoCloseable
{
    private static final Logger ENGINE_LOG = Logger.getLogger("quickfix");

    static
    {
        ENGINE_LOG.setLevel(Level.WARNING);
    }

    private final Logon logon;
    private final Listener listener;
    private final SocketInitiator initiator;
    private final Session session;
    private final AtomicReference<IllegalStateException> failure = new AtomicReference<>();
    private final AtomicInteger resendsOfAll = new AtomicInteger();
    private volatile String lastLogout = "none";
    // Below 0 unless the next logon resets.
    private volatile long resetAfterExecId = -1;

    /**
     * Where it logs on. The name is its SenderCompID.
     *
     * @param trustStore a PKCS #12 file that opens by the session's password; null for no TLS.
     */
    public record Logon(int port, String beginString, String name, String password, String host, Path trustStore)
    {
        /** On this machine, without TLS. */
        public Logon(final int port, final String beginString, final String name, final String password)
        {
            this(port, beginString, name, password, "127.0.0.1", null);
        }
    }

    /**
     * Where a session stands.
     *
     * @param resendsOfAll how often either side has asked for all messages from the first on.
     */
    public record Numbers(int nextSent, int nextReceived, int resendsOfAll)
    {
        /** Whether both sides have counted on since then, and neither has forgotten what it had got. */
        public boolean follow(final Numbers before)
        {
            return nextSent > before.nextSent && nextReceived > before.nextReceived &&
                resendsOfAll == before.resendsOfAll;
        }
    }

    /** Hears the application messages, on the engine's thread. What it throws is kept for {@link #check()}. */
    @FunctionalInterface
    public interface Listener
    {
        void onMessage(Message message) throws FieldNotFound;

        /** The engine has a new connection. */
        default void onLogonSent()
        {
        }
    }

    /**
     * Begins to log on.
     *
     * @param isCareful whether it stores what it sends, and holds what it receives against FIX's dictionary.
     */
    public FixInitiator(final Logon logon, final boolean isCareful, final Listener listener)
    {
        this(logon, isCareful, Map.of(), listener);
    }

    /** With further settings of the engine, which take the place of the usual ones. */
    FixInitiator(final Logon logon, final boolean isCareful, final Map<String, ?> more, final Listener listener)
    {
        this.logon = logon;
        this.listener = listener;
        final SessionID id = new SessionID(logon.beginString, logon.name, "GAVEL");
        final SessionSettings settings = new SessionSettings();
        settings.setString(id, SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.INITIATOR_CONNECTION_TYPE);
        settings.setString(id, Initiator.SETTING_SOCKET_CONNECT_HOST, logon.host);
        if (logon.trustStore != null)
        {
            settings.setBool(id, SSLSupport.SETTING_USE_SSL, true);
            // The engine wants a store of keys, too. This one has none.
            for (final String store : List.of("SocketTrustStore", "SocketKeyStore"))
            {
                settings.setString(id, store, logon.trustStore.toString());
                settings.setString(id, store + "Password", logon.password);
            }
        }
        settings.setLong(id, Initiator.SETTING_SOCKET_CONNECT_PORT, logon.port);
        settings.setLong(id, Initiator.SETTING_RECONNECT_INTERVAL, 1);
        settings.setLong(id, Session.SETTING_HEARTBTINT, 30);
        settings.setString(id, Session.SETTING_DEFAULT_APPL_VER_ID, FixVersions.FIX50SP2);
        // The settings for validation apply only to a dictionary that is named.
        settings.setString(id, Session.SETTING_APP_DATA_DICTIONARY, "FIX50SP2.xml");
        settings.setLong(id, Session.SETTING_LOGON_TIMEOUT, 60);
        settings.setBool(id, Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(id, Session.SETTING_PERSIST_MESSAGES, isCareful);
        settings.setBool(id, Session.SETTING_VALIDATE_INCOMING_MESSAGE, isCareful);
        settings.setBool(id, Session.SETTING_VALIDATE_USER_DEFINED_FIELDS, false);
        more.forEach((key, value) -> settings.setString(id, key, value.toString()));
        final LogFactory logs = more.containsKey(FileLogFactory.SETTING_FILE_LOG_PATH) ?
            new FileLogFactory(settings) : new CompositeLogFactory(new LogFactory[0]);
        try
        {
            initiator = new SocketInitiator(
                new Callbacks(), new MemoryStoreFactory(), settings, logs, new DefaultMessageFactory());
            initiator.start();
        }
        catch (final ConfigError e)
        {
            throw new IllegalStateException("the FIX engine refuses the settings of " + id, e);
        }
        session = initiator.getManagedSessions().get(0);
    }

    /** A request about a limit order, valid in each version. A cancel's price is null. */
    public static Message request(final String msgType, final String clOrdId, final String symbol, final boolean isBuy,
        final int quantity, final BigDecimal price)
    {
        final Message request = new Message();
        request.getHeader().setString(MsgType.FIELD, msgType);
        request.setString(ClOrdID.FIELD, clOrdId);
        request.setString(Symbol.FIELD, symbol);
        request.setChar(Side.FIELD, isBuy ? Side.BUY : Side.SELL);
        request.setInt(OrderQty.FIELD, quantity);
        request.setField(new TransactTime());
        if (price != null)
        {
            request.setChar(HandlInst.FIELD, '1');
            request.setChar(OrdType.FIELD, OrdType.LIMIT);
            request.setChar(TimeInForce.FIELD, TimeInForce.GOOD_TILL_CANCEL);
            request.setDecimal(Price.FIELD, price);
        }
        return request;
    }

    public void awaitLogon() throws InterruptedException
    {
        new Patience(GatewayTrader.PATIENCE, GatewayTrader.RETRY_MS).await(session::isLoggedOn,
            () -> new IllegalStateException(logon.name + " can't log on; its last Logout: " + lastLogout));
    }

    void awaitLogout() throws InterruptedException
    {
        new Patience(GatewayTrader.PATIENCE, GatewayTrader.RETRY_MS).await(() -> !session.isLoggedOn(),
            () -> new IllegalStateException(logon.name + " stays logged on"));
    }

    Numbers numbers()
    {
        return new Numbers(session.getExpectedSenderNum(), session.getExpectedTargetNum(), resendsOfAll.get());
    }

    boolean isLoggedOnAt(final int port)
    {
        final Responder connection = session.getResponder();
        return session.isLoggedOn() && connection != null && connection.getRemoteAddress().endsWith(":" + port);
    }

    /** Without a connection the message is only stored, and goes out when the acceptor asks for the gap. */
    public void send(final Message message)
    {
        session.send(message);
    }

    /** Has both sides begin at sequence number 1 at the next logon, and asks for the reports after an ExecID. */
    void resetAtNextLogon(final long lastExecId)
    {
        resetAfterExecId = lastExecId;
    }

    /** Drops the connection without a Logout. */
    void disconnect()
    {
        // Only the socket, as a network would: the engine learns of it in turn, after the messages that it has read.
        final Responder connection = session.getResponder();
        if (connection != null)
        {
            connection.disconnect();
        }
    }

    /** Fails where the listener has failed, or either side has rejected a message or lost its numbers. */
    public void check()
    {
        if (failure.get() != null)
        {
            throw failure.get();
        }
    }

    /** The application messages in the engine's store. */
    List<Message> stored()
    {
        try
        {
            final List<String> texts = new ArrayList<>();
            session.getStore().get(1, session.getExpectedSenderNum() - 1, texts);
            final List<Message> messages = new ArrayList<>();
            for (final String text : texts)
            {
                messages.add(new Message(text));
            }
            return messages.stream().filter(Message::isApp).toList();
        }
        catch (final IOException | InvalidMessage e)
        {
            throw new IllegalStateException("the message store of " + logon.name + " can't be read", e);
        }
    }

    @Override
    public void close()
    {
        initiator.stop(true);
    }

    private final class Callbacks extends ApplicationAdapter
    {
        @Override
        public void toAdmin(final Message message, final SessionID id)
        {
            if (is(MsgType.LOGON, message))
            {
                message.setString(Password.FIELD, logon.password);
                listener.onLogonSent();
                if (resetAfterExecId >= 0)
                {
                    message.setBoolean(ResetSeqNumFlag.FIELD, true);
                    message.setString(UserTags.LAST_EXEC_ID, Long.toString(resetAfterExecId));
                }
            }
            fromAdmin(message, id);
        }

        @Override
        public void onLogon(final SessionID id)
        {
            resetAfterExecId = -1;
        }

        @Override
        public void fromAdmin(final Message message, final SessionID id)
        {
            if (is(MsgType.LOGOUT, message))
            {
                lastLogout = message.getOptionalString(Text.FIELD).orElse("without a text");
            }
            if (message.getOptionalString(BeginSeqNo.FIELD).filter("1"::equals).isPresent())
            {
                resendsOfAll.incrementAndGet();
            }
            final boolean isUnaskedReset =
                resetAfterExecId < 0 && message.getOptionalString(ResetSeqNumFlag.FIELD).orElse("N").equals("Y");
            if (is(MsgType.REJECT, message) || lastLogout.contains("too low") || isUnaskedReset)
            {
                fail("expected a session in good order", message, null);
            }
        }

        @Override
        public void fromApp(final Message message, final SessionID id)
        {
            try
            {
                listener.onMessage(message);
            }
            catch (final FieldNotFound | RuntimeException e)
            {
                fail(e.getMessage(), message, e);
            }
        }

        private boolean is(final String msgType, final Message message)
        {
            return message.getHeader().getOptionalString(MsgType.FIELD).orElseThrow().equals(msgType);
        }

        private void fail(final String expected, final Message message, final Exception cause)
        {
            failure.compareAndSet(null,
                new IllegalStateException(expected + ", actual " + message.toString().replace('\1', '|'), cause));
        }
    }
}
