package io.gavel.trading.fix;

import quickfix.MessageUtils;
import quickfix.SessionID;
import quickfix.field.ClOrdID;
import quickfix.field.MDReqID;
import quickfix.field.MassStatusReqID;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrigClOrdID;
import quickfix.field.RefSeqNum;
import quickfix.field.SecurityReqID;
import quickfix.field.SubscriptionRequestType;
import quickfix.field.TestReqID;
import quickfix.field.TradSesReqID;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * A FIX connection for people. Unlike an engine it sends fields just as they are typed, right or wrong, and keeps no
 * messages: each logon resets the sequence numbers. Fields are separated by {@code |}. For one thread.
 */
public final class FixClient implements AutoCloseable
{
    private static final char SOH = '\001';
    private static final Pattern TRAILER = Pattern.compile("\00110=\\d{3}\001");
    private static final int TRAILER_LENGTH = 8;
    private static final int MESSAGE_BYTES_MAX = 16 << 20;
    private static final int[] REQUEST_IDS = { ClOrdID.FIELD, MDReqID.FIELD, SecurityReqID.FIELD,
        MassStatusReqID.FIELD, TradSesReqID.FIELD, TestReqID.FIELD };
    private static final int POLL_MS = 100;
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("yyyyMMdd-HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    private final Socket socket;
    private final InputStream in;
    private final SessionID session;
    private final Consumer<Wire> listener;
    private final StringBuilder received = new StringBuilder();
    private int seqNum;
    private long heartbeatNs = Long.MAX_VALUE;
    private long sentNs;

    /** A message as it was on the wire. */
    public record Wire(boolean isSent, String text)
    {
        /** The first value of a tag, or null. */
        public String get(final int tag)
        {
            return MessageUtils.getStringField(text, tag);
        }

        public String type()
        {
            return get(MsgType.FIELD);
        }

        /** False for a Heartbeat, a Reject, a SequenceReset and the end of a subscription. */
        public boolean wantsAnswer()
        {
            return !type().matches("[034]") && !"2".equals(get(SubscriptionRequestType.FIELD));
        }

        /** Whether it rejects a request, or has its id. Anything answers a request that has no id. */
        public boolean answers(final Wire request)
        {
            final boolean isOfSuccessor = MsgType.ORDER_STATUS_REQUEST.equals(request.get(MsgType.FIELD)) &&
                null != get(OrigClOrdID.FIELD) && get(OrigClOrdID.FIELD).equals(request.get(ClOrdID.FIELD));
            return isOfSuccessor || request.get(MsgSeqNum.FIELD).equals(get(RefSeqNum.FIELD)) ||
                IntStream.of(REQUEST_IDS)
                .filter(tag -> null != request.get(tag)).allMatch(tag -> request.get(tag).equals(get(tag)));
        }

        @Override
        public String toString()
        {
            return (isSent ? "> " : "< ") + text.replace(SOH, '|');
        }
    }

    /** Takes a connected socket over. The listener hears every message of both directions. */
    public FixClient(final Socket socket, final SessionID session, final Consumer<Wire> listener) throws IOException
    {
        this.socket = socket;
        this.session = session;
        this.listener = listener;
        socket.setSoTimeout(POLL_MS);
        socket.setTcpNoDelay(true);
        in = new BufferedInputStream(socket.getInputStream());
    }

    private static String now()
    {
        return TIME.format(Instant.now());
    }

    /** Sends a Logon with these further fields, of which some are the credentials. */
    public void logOn(final int heartbeatSeconds, final String... fields) throws IOException
    {
        heartbeatNs = TimeUnit.SECONDS.toNanos(heartbeatSeconds);
        final List<String> all = new ArrayList<>(List.of("35=A", "98=0", "108=" + heartbeatSeconds, "141=Y"));
        all.addAll(List.of(fields));
        if (session.isFIXT())
        {
            all.add("1137=9");
        }
        send(all);
    }

    /** Adds header and trailer to fields that begin with MsgType, and sends them. {@code 60=now} gets the time. */
    public Wire send(final String fields) throws IOException
    {
        return send(List.of(fields.replace("|60=now", "|60=" + now()).split("\\|")));
    }

    private Wire send(final List<String> fields) throws IOException
    {
        final List<String> all = new ArrayList<>(fields);
        all.addAll(1, List.of(
            "34=" + ++seqNum, "49=" + session.getSenderCompID(), "52=" + now(), "56=" + session.getTargetCompID()));
        final String body = String.join("" + SOH, all) + SOH;
        final String summed = "8=" + session.getBeginString() + SOH + "9=" + body.length() + SOH + body;
        final String text =
            summed + String.format(Locale.ROOT, "10=%03d", MessageUtils.checksum(summed.getBytes(ISO_8859_1), false)) +
            SOH;
        socket.getOutputStream().write(text.getBytes(ISO_8859_1));
        sentNs = System.nanoTime();
        final Wire sent = new Wire(true, text);
        listener.accept(sent);
        return sent;
    }

    /**
     * Reads until a wanted message comes or the time is over, and keeps the session alive meanwhile.
     *
     * @throws EOFException where the gateway closes the connection first.
     */
    public Optional<Wire> await(final Duration timeout, final Predicate<Wire> isWanted) throws IOException
    {
        final long startNs = System.nanoTime();
        while (System.nanoTime() - startNs < timeout.toNanos())
        {
            if (System.nanoTime() - sentNs > heartbeatNs)
            {
                send("35=0");
            }
            final Wire message = poll();
            if (null != message)
            {
                listener.accept(message);
                if (MsgType.TEST_REQUEST.equals(message.type()))
                {
                    send(List.of("35=0", "112=" + message.get(TestReqID.FIELD)));
                }
                if (isWanted.test(message))
                {
                    return Optional.of(message);
                }
            }
        }
        return Optional.empty();
    }

    /** Null where no whole message has come yet. */
    private Wire poll() throws IOException
    {
        try
        {
            for (int next = in.read(); next >= 0; next = in.read())
            {
                final int length = received.append((char)next).length();
                if (length > MESSAGE_BYTES_MAX)
                {
                    throw new IOException("the gateway sent a message of more than " + MESSAGE_BYTES_MAX + " bytes");
                }
                if (SOH == next &&
                    TRAILER.matcher(received).region(Math.max(0, length - TRAILER_LENGTH), length).matches())
                {
                    final Wire message = new Wire(false, received.toString());
                    received.setLength(0);
                    return message;
                }
            }
            throw new EOFException("the gateway has closed the connection");
        }
        catch (final SocketTimeoutException silence)
        {
            return null;
        }
    }

    @Override
    public void close() throws IOException
    {
        socket.close();
    }
}
