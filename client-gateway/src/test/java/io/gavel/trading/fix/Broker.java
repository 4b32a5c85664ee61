package io.gavel.trading.fix;

import quickfix.ApplicationAdapter;
import quickfix.ConfigError;
import quickfix.DefaultMessageFactory;
import quickfix.Group;
import quickfix.MemoryStore;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.SocketInitiator;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.RefSeqNum;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** An unmodified QuickFIX/J initiator. It holds each message against the standard's dictionary. */
final class Broker extends ApplicationAdapter implements AutoCloseable
{
    final MemoryStore store;
    boolean knowsOnlyStandardTags;

    private final SessionID id;
    private final BlockingQueue<Message> received = new LinkedBlockingQueue<>();
    private Initiator initiator;
    private volatile String logonFields;
    private boolean isResending;

    Broker(final FixVersion version, final String compId) throws IOException
    {
        id = new SessionID(version.beginString(), compId, "GAVEL");
        store = new MemoryStore(id);
    }

    Broker logOn(final int port, final String fields) throws ConfigError
    {
        logonFields = fields;
        final SessionSettings settings = new SessionSettings();
        Map.of("ConnectionType", "initiator", "SocketConnectHost", "127.0.0.1", "SocketConnectPort", "" + port,
            "HeartBtInt", "30", "NonStopSession", "Y", "DefaultApplVerID", "9",
            "ValidateUserDefinedFields", knowsOnlyStandardTags ? "Y" : "N",
            "ReconnectInterval", "1", "LogonTimeout", "60", "AppDataDictionary.FIX.5.0SP2", "FIX50SP2.xml")
            .forEach((name, value) -> settings.setString(id, name, value));
        // A later logon waits for the timer, which gives the gateway a second to let go of the session.
        final boolean isFirst = initiator == null;
        initiator = new Initiator(settings);
        initiator.start();
        await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(10)).until(() ->
        {
            if (isFirst)
            {
                initiator.tick();
            }
            return initiator.isLoggedOn();
        });
        return this;
    }

    private final class Initiator extends SocketInitiator
    {
        Initiator(final SessionSettings settings) throws ConfigError
        {
            super(Broker.this, any -> store, settings, any -> new SessionLog("broker"), new DefaultMessageFactory());
        }

        /** Does now what its timer does once a second, such as to send the Logon. On that thread, so only one is. */
        void tick() throws InterruptedException, ExecutionException
        {
            getScheduledExecutorService().submit(() ->
            {
                Session.lookupSession(id).next();
                return null;
            }).get();
        }
    }

    static Message with(final Message message, final String fields)
    {
        for (final String field : fields.split("\\|"))
        {
            final String[] parts = field.split("=", 2);
            (parts[0].matches("8|34|35|49|50|52|56|97|122|128") ? message.getHeader() : message)
                .setString(Integer.parseInt(parts[0]), parts[1]);
        }
        return message;
    }

    /** Orders, cancels and replaces are about buying 10 AAPL with a limit, unless they say otherwise. */
    static Message message(final String fields)
    {
        return with(new Message(), switch (fields.substring(3, 5))
        {
            case "D|", "G|" -> "21=1|40=2|38=10|54=1|55=AAPL|60=20260130-12:00:00|";
            case "F|" -> "38=10|54=1|55=AAPL|60=20260130-12:00:00|";
            case "q|" -> "60=20260130-12:00:00|";
            default -> "";
        } + fields);
    }

    /** Each party is its id, source, role and perhaps qualifier, such as {@code 17/P/3/24}. */
    static Message withParties(final String fields, final String... parties)
    {
        final Message message = message(fields);
        final int[] tags = {448, 447, 452, 2376};
        for (final String party : parties)
        {
            final Group entry = new Group(453, 448);
            final String[] values = party.split("/");
            for (int i = 0; i < values.length; i++)
            {
                entry.setString(tags[i], values[i]);
            }
            message.addGroup(entry);
        }
        return message;
    }

    static String inSeconds(final long seconds)
    {
        return DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss").withZone(ZoneOffset.UTC)
            .format(Instant.now().plusSeconds(seconds));
    }

    Broker send(final String... messages)
    {
        Stream.of(messages).forEach(fields -> assertTrue(Session.lookupSession(id).send(message(fields))));
        return this;
    }

    Broker send(final Message message)
    {
        assertTrue(Session.lookupSession(id).send(message));
        return this;
    }

    /** As the engine does for a message that the gateway has missed. Its send would take the marks off. */
    Broker resend(final String fields)
    {
        isResending = true;
        send(fields);
        isResending = false;
        return this;
    }

    @Override
    public void toApp(final Message message, final SessionID session)
    {
        if (isResending)
        {
            message.getHeader().setBoolean(PossDupFlag.FIELD, true);
            message.getHeader().setString(OrigSendingTime.FIELD, inSeconds(-1));
        }
    }

    /** The next messages must have these fields. Returns the last. */
    Message expect(final String... messages) throws InterruptedException
    {
        Message message = null;
        for (final String fields : messages)
        {
            message = received.poll(30, TimeUnit.SECONDS);
            final String text = String.valueOf(message).replace('\001', '|');
            assertTrue(Stream.of(fields.split("\\|")).allMatch(field -> text.contains("|" + field + "|")),
                () -> "expected " + fields + " in " + text);
        }
        return message;
    }

    void expectNoMore() throws InterruptedException
    {
        send("35=H|11=none|54=1|55=AAPL").expect("11=none|39=8|103=5");
    }

    @Override
    public void toAdmin(final Message message, final SessionID session)
    {
        if (MessageUtils.isLogon(message.toString()))
        {
            with(message, logonFields);
        }
        fromAdmin(message, session);
    }

    /** A Reject of either side fails the next expectation. */
    @Override
    public void fromAdmin(final Message message, final SessionID session)
    {
        if (message.isSetField(RefSeqNum.FIELD))
        {
            received.add(message);
        }
    }

    @Override
    public void fromApp(final Message message, final SessionID session)
    {
        received.add(message);
    }

    /** Without a Logout. */
    void drop()
    {
        final Session session = Session.lookupSession(id);
        if (session != null && session.hasResponder())
        {
            session.getResponder().disconnect();
        }
        initiator.stop(true);
    }

    @Override
    public void close()
    {
        drop();
    }
}
