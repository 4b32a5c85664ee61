package io.gavel.trading.relay;

import io.aeron.Aeron;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.AdminResponseCode;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.aeron.security.CredentialsSupplier;
import io.gavel.client.transport.AeronTransport;
import io.gavel.proof.Envelope;
import io.gavel.proof.ProvedSession;
import io.gavel.proof.RelayFrame;
import io.gavel.venue.Members;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

import static java.nio.ByteOrder.BIG_ENDIAN;
import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * One client's connection and its session with the leader. Netty's thread reads the connection. A logon thread opens
 * the session, and hands it to the {@link RelayAgent}, which alone uses it from then on.
 */
final class RelayedSession extends SimpleChannelInboundHandler<ByteBuf> implements EgressListener, CredentialsSupplier
{
    private static final long LOGON_SECONDS_MAX = 10;
    private static final long CLUSTER_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(3);
    private static final int WAITING_BYTES_MAX = 256 * 1024;
    private static final int POLLS_MAX = 16;
    // Nothing else may reach the nodes through here, least of all a request that names a response channel.
    private static final Set<Integer> TEMPLATES = Set.of(Envelope.MESSAGES, Envelope.CLOSE,
        AdminRequestDecoder.TEMPLATE_ID, SessionMessageHeaderDecoder.TEMPLATE_ID, SessionKeepAliveDecoder.TEMPLATE_ID,
        SessionCloseRequestDecoder.TEMPLATE_ID);

    private final CompletableFuture<byte[]> answer = new CompletableFuture<>();
    private final CompletableFuture<Void> logonOver = new CompletableFuture<>();
    private final Queue<UnsafeBuffer> waiting = new ConcurrentLinkedQueue<>();
    private final AtomicInteger waitingBytes = new AtomicInteger();
    private final ExpandableArrayBuffer egress = new ExpandableArrayBuffer();
    private final Channel channel;
    private final RelayAgent agent;
    private final Consumer<RelayedSession> logons;
    private final LongAdder badInput;
    private byte[] clientFirst;
    private volatile AeronCluster cluster;
    private int egressLength;
    private String closeReason = "the venue is out of reach";

    /** For a new connection. The logons have {@link #logOn} called on a thread that may wait. */
    RelayedSession(
        final Channel channel, final RelayAgent agent, final Consumer<RelayedSession> logons, final LongAdder badInput)
    {
        this.channel = channel;
        this.agent = agent;
        this.logons = logons;
        this.badInput = badInput;
    }

    /** Completes when the client has logged on, or is gone. */
    CompletableFuture<Void> logonOver()
    {
        return logonOver;
    }

    @Override
    public void channelActive(final ChannelHandlerContext context)
    {
        final var deadline = context.executor().schedule(
            () -> end("the logon took more than " + LOGON_SECONDS_MAX + " s"), LOGON_SECONDS_MAX, TimeUnit.SECONDS);
        logonOver.thenRun(() -> deadline.cancel(false));
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final ByteBuf frame)
    {
        final RelayFrame kind = frame.isReadable() ? RelayFrame.of(frame.readByte()) : null;
        final byte[] body = ByteBufUtil.getBytes(frame);
        if (kind == RelayFrame.INGRESS && cluster != null && isOfThisSession(new UnsafeBuffer(body)))
        {
            waiting.add(new UnsafeBuffer(body));
            if (waitingBytes.addAndGet(body.length) > WAITING_BYTES_MAX)
            {
                channel.config().setAutoRead(false);
            }
            agent.sleeper.wake();
        }
        else if (kind == RelayFrame.LOGON && clientFirst == null)
        {
            clientFirst = body;
            logons.accept(this);
        }
        else if (kind != RelayFrame.ANSWER || clientFirst == null || !answer.complete(body))
        {
            badInput.increment();
            end("expected a logon, its answer, and then frames of its own session; actual " + kind);
        }
    }

    private boolean isOfThisSession(final DirectBuffer frame)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        return frame.capacity() >= Envelope.COUNTER_OFFSET &&
            header.wrap(frame, 0).schemaId() == MessageHeaderDecoder.SCHEMA_ID &&
            TEMPLATES.contains(header.templateId()) &&
            frame.getLong(Envelope.SESSION_OFFSET, LITTLE_ENDIAN) == cluster.clusterSessionId();
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event)
    {
        if (event instanceof IdleStateEvent idle && idle.state() == IdleState.READER_IDLE)
        {
            channel.close();
        }
        else if (event instanceof IdleStateEvent && channel.isWritable())
        {
            channel.writeAndFlush(frame(RelayFrame.HEARTBEAT, new byte[0]));
        }
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context)
    {
        agent.sleeper.wake();
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context)
    {
        answer.completeExceptionally(new IOException("the client is gone"));
        logonOver.complete(null);
        agent.sleeper.wake();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
    {
        badInput.add(cause instanceof DecoderException ? 1 : 0);
        SdkRelay.LOGGER.log(Level.DEBUG, "SDK connection of " + channel.remoteAddress(), cause);
        channel.close();
    }

    /** Opens the session, and waits for the client's answer meanwhile. */
    void logOn(final Aeron aeron, final Members members)
    {
        if (!channel.isActive())
        {
            return;
        }
        try
        {
            final String host = members.localAddress();
            cluster = AeronCluster.connect(AeronTransport.context(members, host, CLUSTER_TIMEOUT_NS)
                .aeron(aeron).idleStrategy(new SleepingMillisIdleStrategy(1))
                .egressListener(this).credentialsSupplier(this));
            logonOver.complete(null);
            channel.writeAndFlush(frame(RelayFrame.OPENED, ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                .putLong(cluster.clusterSessionId()).putLong(cluster.leadershipTermId())
                .putInt(cluster.leaderMemberId()).array()));
            agent.add(this);
        }
        catch (final AuthenticationException e)
        {
            channel.writeAndFlush(frame(RelayFrame.REFUSED, new byte[0])).addListener(ChannelFutureListener.CLOSE);
        }
        catch (final AeronException | CompletionException | IOException e)
        {
            // The cause names the nodes' addresses, which are not the client's business.
            SdkRelay.LOGGER.log(Level.DEBUG, "logon of " + channel.remoteAddress(), e);
            end("no leader took the logon in time");
        }
    }

    @Override
    public byte[] encodedCredentials()
    {
        return clientFirst;
    }

    @Override
    public byte[] onChallenge(final byte[] challenge)
    {
        channel.writeAndFlush(frame(RelayFrame.CHALLENGE, challenge));
        return answer.orTimeout(CLUSTER_TIMEOUT_NS, TimeUnit.NANOSECONDS).join();
    }

    /** Moves frames both ways, and gives the work done. */
    int relay()
    {
        final boolean isGone = !channel.isActive();
        int work = 0;
        try
        {
            work = forward() + (channel.isWritable() ? pollEgress() : 0);
        }
        catch (final AeronException e)
        {
            SdkRelay.LOGGER.log(Level.WARNING, "SDK session of " + channel.remoteAddress() + ": " + e);
            ProvedSession.closeWithoutRequest(cluster);
        }
        if (isGone || cluster.isClosed())
        {
            ProvedSession.closeWithoutRequest(cluster);
            end(closeReason);
        }
        return work;
    }

    boolean isOver()
    {
        return cluster.isClosed();
    }

    private int forward()
    {
        int work = 0;
        UnsafeBuffer frame;
        // No leader takes the frames of another term.
        while ((frame = waiting.peek()) != null &&
            (frame.getLong(Envelope.TERM_OFFSET, LITTLE_ENDIAN) != cluster.leadershipTermId() ||
            ProvedSession.offerFrame(cluster, frame, 0, frame.capacity())))
        {
            waitingBytes.addAndGet(-waiting.remove().capacity());
            work++;
        }
        if (frame != null)
        {
            agent.sleeper.alert();
        }
        else if (!channel.config().isAutoRead())
        {
            channel.config().setAutoRead(true);
        }
        return work;
    }

    private int pollEgress()
    {
        int work = 0;
        for (int i = 0, polled = 1; i < POLLS_MAX && polled > 0 && !cluster.isClosed(); i++)
        {
            polled = cluster.pollEgress();
            work += polled;
        }
        if (egressLength > 0)
        {
            channel.writeAndFlush(channel.alloc().buffer(egressLength).writeBytes(egress.byteArray(), 0, egressLength));
            egressLength = 0;
        }
        return work;
    }

    @Override
    public void onMessage(
        final long sessionId, final long timestamp, final DirectBuffer buffer, final int offset, final int length,
        final Header header)
    {
        egress.putBytes(append(RelayFrame.EGRESS, length), buffer, offset, length);
    }

    @Override
    public void onNewLeader(final long sessionId, final long termId, final int leaderId, final String endpoints)
    {
        final int at = append(RelayFrame.NEW_LEADER, Long.BYTES + Integer.BYTES);
        egress.putLong(at, termId, BIG_ENDIAN);
        egress.putInt(at + Long.BYTES, leaderId, BIG_ENDIAN);
    }

    @Override
    public void onAdminResponse(
        final long sessionId, final long correlationId, final AdminRequestType type, final AdminResponseCode code,
        final String message, final DirectBuffer payload, final int payloadOffset, final int payloadLength)
    {
        final int at = append(RelayFrame.PROOF_ANSWERED, Long.BYTES + 1);
        egress.putLong(at, correlationId, BIG_ENDIAN);
        egress.putByte(at + Long.BYTES, (byte)(code == AdminResponseCode.UNAUTHORISED_ACCESS ? 0 : 1));
    }

    @Override
    public void onSessionEvent(
        final long correlationId, final long sessionId, final long termId, final int leaderId, final EventCode code,
        final String detail)
    {
        if (code != EventCode.OK)
        {
            closeReason = "the venue closed the session: " + code + " " + detail;
        }
    }

    /** Begins a frame behind those that wait to be written, and gives the offset of its body. */
    private int append(final RelayFrame kind, final int bodyLength)
    {
        egress.putInt(egressLength, 1 + bodyLength, BIG_ENDIAN);
        egress.putByte(egressLength + Integer.BYTES, (byte)kind.ordinal());
        egressLength += Integer.BYTES + 1 + bodyLength;
        return egressLength - bodyLength;
    }

    private void end(final String reason)
    {
        channel.writeAndFlush(frame(RelayFrame.CLOSED, reason.getBytes(StandardCharsets.UTF_8)));
        channel.close();
    }

    private static ByteBuf frame(final RelayFrame kind, final byte[] body)
    {
        return Unpooled.buffer().writeInt(1 + body.length).writeByte(kind.ordinal()).writeBytes(body);
    }
}
