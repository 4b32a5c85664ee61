package io.gavel.client.transport;

import io.gavel.client.DisconnectCause;
import io.gavel.client.GavelException;
import io.gavel.names.HostNames;
import io.gavel.proof.IngressPublisher;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.RelayFrame;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Sessions with a venue, one after the other, through its client gateways in turn. Logon and proofs are between this
 * client and the leader, so a gateway can neither learn the password nor send in the session's name.
 */
public final class TlsTransport implements Transport
{
    private static final int FRAMES_PER_CYCLE = 256;

    private final UnsafeBuffer message = new UnsafeBuffer();
    private final Gateways gateways;
    private final PasswordLogon logon;
    // It has no sockets. The client's thread sleeps in it, and the link's threads wake it.
    private final Selector wakeUps;
    private int turn;
    private TlsLink link;
    private IngressPublisher publisher;
    private int failedAttempts;
    private long nextAttemptNs = System.nanoTime();

    public TlsTransport(final Gateways gateways, final PasswordLogon logon)
    {
        this.gateways = gateways;
        this.logon = logon;
        gateways.addresses().forEach(gateway -> HostNames.expect(gateway.host()));
        turn = ThreadLocalRandom.current().nextInt(gateways.addresses().size());
        try
        {
            wakeUps = Selector.open();
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public int poll(final long nowNs, final TransportListener listener)
    {
        if (link == null)
        {
            return nowNs - nextAttemptNs < 0 ? 0 : connect();
        }
        int work = 0;
        byte[] frame;
        while (link != null && work < FRAMES_PER_CYCLE && (frame = link.poll()) != null)
        {
            work++;
            onFrame(frame, nowNs, listener);
        }
        final IOException failure = link == null ? null : link.failure();
        if (failure != null)
        {
            abandon(DisconnectCause.VENUE_UNREACHABLE, "the connection failed: " + failure, nowNs, listener);
        }
        else if (publisher != null && publisher.isUnproved(nowNs))
        {
            abandon(DisconnectCause.SESSION_CLOSED, "the new leader did not take the session's proof", nowNs, listener);
        }
        else if (publisher != null)
        {
            publisher.poll(nowNs);
        }
        return work;
    }

    private int connect()
    {
        turn = (turn + 1) % gateways.addresses().size();
        link = new TlsLink(gateways.addresses().get(turn), gateways.tls(), wakeUps::wakeup);
        send(RelayFrame.LOGON, logon.encodedCredentials());
        return 1;
    }

    private void onFrame(final byte[] frame, final long nowNs, final TransportListener listener)
    {
        final RelayFrame kind = RelayFrame.of(frame[0]);
        if (kind == RelayFrame.EGRESS && publisher != null)
        {
            message.wrap(frame);
            listener.onMessage(message, 1, frame.length - 1);
        }
        else if (kind == RelayFrame.CLOSED)
        {
            abandon(DisconnectCause.SESSION_CLOSED, new String(frame, 1, frame.length - 1, StandardCharsets.UTF_8),
                nowNs, listener);
        }
        else if (kind != null)
        {
            final ByteBuffer body = ByteBuffer.wrap(frame, 1, frame.length - 1);
            try
            {
                if (publisher == null)
                {
                    onLogonFrame(kind, body, nowNs, listener);
                }
                else
                {
                    onSessionFrame(kind, body, nowNs, listener);
                }
            }
            catch (final BufferUnderflowException | IllegalArgumentException e)
            {
                abandon(DisconnectCause.CONNECTION_FAILED, "its " + kind + " is malformed: " + e, nowNs, listener);
            }
        }
    }

    private void onLogonFrame(
        final RelayFrame kind, final ByteBuffer body, final long nowNs, final TransportListener listener)
    {
        if (kind == RelayFrame.CHALLENGE)
        {
            final byte[] challenge = new byte[body.remaining()];
            body.get(challenge);
            send(RelayFrame.ANSWER, logon.onChallenge(challenge));
        }
        else if (kind == RelayFrame.OPENED && logon.keys() != null)
        {
            publisher = new IngressPublisher((frame, offset, length) -> send(RelayFrame.INGRESS, frame, offset, length),
                body.getLong(), body.getLong(), logon.keys(), nowNs);
            failedAttempts = 0;
            listener.onSessionOpened(body.getInt());
        }
        else if (kind == RelayFrame.REFUSED)
        {
            disconnect(nowNs);
            listener.onLogonRefused(new GavelException("the venue refused the logon"));
        }
    }

    private void onSessionFrame(
        final RelayFrame kind, final ByteBuffer body, final long nowNs, final TransportListener listener)
    {
        if (kind == RelayFrame.NEW_LEADER)
        {
            publisher.onNewLeader(body.getLong(), nowNs);
            listener.onNewLeader(body.getInt());
        }
        else if (kind == RelayFrame.PROOF_ANSWERED)
        {
            publisher.onProofAnswered(body.getLong());
        }
    }

    private void abandon(
        final DisconnectCause cause, final String reason, final long nowNs, final TransportListener listener)
    {
        final boolean wasOpen = publisher != null;
        final String text = "gateway " + address(gateways.addresses().get(turn)) + ": " + reason;
        disconnect(nowNs);
        if (wasOpen)
        {
            listener.onSessionLost(cause, text);
        }
        else
        {
            listener.onAttemptFailed(new GavelException(text));
        }
    }

    private void disconnect(final long nowNs)
    {
        failedAttempts += publisher == null ? 1 : 0;
        nextAttemptNs = nowNs + Backoff.pauseNs(failedAttempts / gateways.addresses().size());
        CloseHelper.quietClose(link);
        link = null;
        publisher = null;
    }

    private void send(final RelayFrame kind, final byte[] body)
    {
        send(kind, new UnsafeBuffer(body), 0, body.length);
    }

    private boolean send(final RelayFrame kind, final DirectBuffer body, final int offset, final int length)
    {
        final byte[] frame = new byte[1 + length];
        frame[0] = (byte)kind.ordinal();
        body.getBytes(offset, frame, 1, length);
        return link.offer(frame);
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        return publisher != null && publisher.offer(buffer, offset, length);
    }

    @Override
    public void flush()
    {
        if (publisher != null)
        {
            publisher.flush();
        }
    }

    @Override
    public String endpoints()
    {
        return gateways.addresses().stream().map(TlsTransport::address).collect(Collectors.joining(", "));
    }

    private static String address(final Members.Node gateway)
    {
        return "tls://" + gateway.host() + ":" + gateway.basePort();
    }

    @Override
    public Selector sockets()
    {
        // Attempts and proofs go by the clock.
        return publisher == null || publisher.isProving() ? null : wakeUps;
    }

    @Override
    public void close()
    {
        if (publisher != null)
        {
            publisher.close();
        }
        CloseHelper.quietCloseAll(link, wakeUps);
        logon.wipe();
    }
}
