package io.gavel.gateway.itch;

import io.gavel.gateway.itch.ItchCounters.Outcome;
import io.gavel.http.ClientLimits;
import io.gavel.http.EventLoops;
import io.gavel.http.HttpSettings;
import io.gavel.itch.ItchEncoder;
import io.gavel.itch.ItchType;
import io.gavel.itch.SoupBinTcp;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.LengthFieldBasedFrameDecoder;
import io.netty.handler.timeout.IdleStateHandler;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Serves the books over SoupBinTCP as Nasdaq's GLIMPSE does, on a thread of its own. Each client reads a copy of the
 * session's state, at its own speed.
 */
final class SnapshotServer implements AutoCloseable
{
    static final int CONNECTIONS_MAX = 256;
    static final int CONNECTIONS_OF_ADDRESS_MAX = 16;

    private static final System.Logger LOGGER = System.getLogger(SnapshotServer.class.getName());

    // Each transfer holds a copy of all orders.
    private static final int TRANSFERS_MAX = 8;
    private static final int TRANSFERS_OF_ADDRESS_MAX = 4;
    // Each copy holds the feed up for a moment.
    private static final int TRANSFERS_PER_SECOND = 10;
    private static final long COPIES_BYTES_MAX = Runtime.getRuntime().maxMemory() / 4;
    private static final int WRONG_PASSWORD_DELAY_MS = 250;
    // Ten wrong passwords of an address at once, and then one a second.
    private static final HttpSettings.Limits GUESSES = new HttpSettings.Limits(0, 1, 0, 0, 0);
    private static final int TURN_POLL_MS = 100;
    private static final int TURN_POLLS_MAX = 20;
    private static final int STALL_SECONDS = 10;
    private static final int CONNECTION_SECONDS = 120;
    private static final int INBOUND_PACKET_LENGTH_MAX = 256;
    private static final int CHUNK_LENGTH = 32 * 1024;

    private final EventLoopGroup loop = EventLoops.start(1, "itch-snapshots");
    private final Set<Connection> connections = new HashSet<>();
    private final Set<Connection> transfers = new HashSet<>();
    private final ExpandableArrayBuffer chunk = new ExpandableArrayBuffer(CHUNK_LENGTH);
    private final ItchEncoder encoder = new ItchEncoder();
    private final MessageSink sink = this::append;
    private final ClientLimits guesses = new ClientLimits(GUESSES);
    private final byte[] password;
    private final Function<String, CompletableFuture<SessionState>> source;
    private final ItchCounters counters;
    private final NanoClock clock;
    private final Pace pace;
    private final Channel server;
    private int chunkLength;

    /** Listens. The source gives a new copy of a session's state, or null unless that session is current. */
    SnapshotServer(
        final ItchSettings settings,
        final Function<String, CompletableFuture<SessionState>> source,
        final ItchCounters counters,
        final NanoClock clock)
    {
        this.source = source;
        this.counters = counters;
        this.clock = clock;
        password = caseless(settings.snapshotPassword);
        pace = new Pace(TRANSFERS_PER_SECOND, TRANSFERS_PER_SECOND, clock.nanoTime());
        final ChannelFuture bound = EventLoops.server(channel -> channel.pipeline().addLast(
            new IdleStateHandler(0, STALL_SECONDS, 0),
            new LengthFieldBasedFrameDecoder(INBOUND_PACKET_LENGTH_MAX, 0, Short.BYTES),
            new Connection(channel)))
            .group(loop).option(ChannelOption.SO_REUSEADDR, true)
            .bind(settings.snapshotAddress).awaitUninterruptibly();
        server = bound.channel();
        if (!bound.isSuccess())
        {
            close();
            throw ItchSettings.cannotListen(ItchSettings.SNAPSHOT_PORT, settings.snapshotAddress, bound.cause());
        }
    }

    int port()
    {
        return ((InetSocketAddress)server.localAddress()).getPort();
    }

    @Override
    public void close()
    {
        loop.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }

    // SoupBinTCP's passwords ignore case.
    private static byte[] caseless(final String password)
    {
        return password.toUpperCase(Locale.ROOT).getBytes(StandardCharsets.US_ASCII);
    }

    private int transfersMax()
    {
        return (int)Math.max(1, Math.min(TRANSFERS_MAX, COPIES_BYTES_MAX / (1 + counters.copyBytes.get())));
    }

    private ItchEncoder append(final ItchType type, final int locate, final long timestampNs)
    {
        final int index = chunkLength;
        chunkLength += SoupBinTcp.putHeader(chunk, index, SoupBinTcp.SEQUENCED_DATA, type.length());
        return encoder.wrap(chunk, index + SoupBinTcp.HEADER_LENGTH, type, locate, timestampNs);
    }

    private final class Connection extends SimpleChannelInboundHandler<ByteBuf>
    {
        private final SocketChannel channel;
        private final String address;
        private Future<?> deadline;
        private boolean hasLogin;
        private Outcome outcome = Outcome.ABORTED;

        Connection(final SocketChannel channel)
        {
            this.channel = channel;
            address = ClientLimits.client(channel.remoteAddress().getAddress());
        }

        @Override
        public void channelActive(final ChannelHandlerContext context)
        {
            deadline = channel.eventLoop().schedule(() -> channel.close(), CONNECTION_SECONDS, TimeUnit.SECONDS);
            if (!join(connections, CONNECTIONS_MAX, CONNECTIONS_OF_ADDRESS_MAX))
            {
                reject(Outcome.OVER_LIMIT, SoupBinTcp.SESSION_NOT_AVAILABLE);
            }
        }

        @Override
        public void channelInactive(final ChannelHandlerContext context)
        {
            deadline.cancel(false);
            connections.remove(this);
            transfers.remove(this);
            counters.snapshots.incrementAndGet(outcome.ordinal());
        }

        /** The only event is that nothing could be written for too long. */
        @Override
        public void userEventTriggered(final ChannelHandlerContext context, final Object event)
        {
            channel.close();
        }

        /** A reset, or a packet that is too long. The counter has it as aborted. */
        @Override
        public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause)
        {
            outcome = cause instanceof DecoderException && !hasLogin ? Outcome.MALFORMED : outcome;
            channel.close();
        }

        @Override
        protected void channelRead0(final ChannelHandlerContext context, final ByteBuf frame)
        {
            final UnsafeBuffer packet = new UnsafeBuffer(ByteBufUtil.getBytes(frame));
            final char type = packet.capacity() < SoupBinTcp.HEADER_LENGTH ? 0 : SoupBinTcp.type(packet, 0);
            final SoupBinTcp.Login login = hasLogin ? null : SoupBinTcp.login(packet, 0);
            if (null != login)
            {
                hasLogin = true;
                awaitTurn(login, TURN_POLLS_MAX);
            }
            else if (SoupBinTcp.CLIENT_HEARTBEAT != type && SoupBinTcp.DEBUG != type)
            {
                outcome = hasLogin || SoupBinTcp.LOGOUT_REQUEST == type ? outcome : Outcome.MALFORMED;
                channel.close();
            }
        }

        // A right password waits too. Else a quick answer would tell it from the wrong ones.
        private void awaitTurn(final SoupBinTcp.Login login, final int pollsLeft)
        {
            if (!channel.isActive())
            {
                return;
            }
            if (guesses.tryRequest(address))
            {
                onLogin(login);
            }
            else if (0 == pollsLeft)
            {
                reject(Outcome.OVER_LIMIT, SoupBinTcp.SESSION_NOT_AVAILABLE);
            }
            else
            {
                channel.eventLoop()
                    .schedule(() -> awaitTurn(login, pollsLeft - 1), TURN_POLL_MS, TimeUnit.MILLISECONDS);
            }
        }

        private void onLogin(final SoupBinTcp.Login login)
        {
            if (password.length > 0 && !MessageDigest.isEqual(caseless(login.password()), password))
            {
                outcome = Outcome.NOT_PERMITTED;
                channel.eventLoop().schedule(
                    () -> reject(outcome, SoupBinTcp.NOT_AUTHORIZED), WRONG_PASSWORD_DELAY_MS, TimeUnit.MILLISECONDS);
                return;
            }
            guesses.giveBack(address);
            if (login.sequence() > 1)
            {
                // Each snapshot is a new one, so none can be resumed.
                reject(Outcome.UNAVAILABLE, SoupBinTcp.SESSION_NOT_AVAILABLE);
            }
            else if (!join(transfers, transfersMax(), TRANSFERS_OF_ADDRESS_MAX) || !pace.tryAcquire(clock.nanoTime()))
            {
                reject(Outcome.OVER_LIMIT, SoupBinTcp.SESSION_NOT_AVAILABLE);
            }
            else
            {
                source.apply(login.session()).thenAcceptAsync(this::onState, channel.eventLoop())
                    .exceptionally(this::onFailure);
            }
        }

        private Void onFailure(final Throwable cause)
        {
            LOGGER.log(Level.ERROR, "ITCH: a snapshot failed", cause);
            chunkLength = 0;
            channel.close();
            return null;
        }

        private boolean join(final Collection<Connection> group, final int max, final int ofAddressMax)
        {
            final long ofAddress = group.stream().filter((other) -> other.address.equals(address)).count();
            return group.size() < max && ofAddress < ofAddressMax && group.add(this);
        }

        private void onState(final SessionState state)
        {
            if (null == state || !channel.isActive())
            {
                reject(Outcome.UNAVAILABLE, SoupBinTcp.SESSION_NOT_AVAILABLE);
                return;
            }
            chunkLength = SoupBinTcp.putAccepted(chunk, 0, state.name);
            state.writeOpening(sink);
            sendOrders(state, state.orders.slotsByReference(), 0);
        }

        // One chunk at a time: the next is made when the socket has taken this one.
        private void sendOrders(final SessionState state, final int[] slots, final int from)
        {
            int next = from;
            while (next < slots.length && chunkLength < CHUNK_LENGTH)
            {
                state.writeOrder(sink, slots[next++]);
            }
            final int rest = next;
            if (rest < slots.length)
            {
                sendChunkThen(() -> sendOrders(state, slots, rest));
                return;
            }
            state.writeOpeningEnd(sink);
            chunkLength += SoupBinTcp.putEndOfSnapshot(chunk, chunkLength, state.nextSequence);
            chunkLength += SoupBinTcp.putHeader(chunk, chunkLength, SoupBinTcp.END_OF_SESSION, 0);
            sendChunkThen(this::onSent);
        }

        // The client closes. If the server did, a late heartbeat would reset the connection and drop unread bytes.
        private void onSent()
        {
            outcome = Outcome.SERVED;
            transfers.remove(this);
            channel.shutdownOutput();
        }

        private void reject(final Outcome why, final char reason)
        {
            hasLogin = true;
            outcome = why;
            chunkLength = SoupBinTcp.putRejected(chunk, 0, reason);
            sendChunkThen(channel::close);
        }

        private void sendChunkThen(final Runnable next)
        {
            final ByteBuf bytes = Unpooled.copiedBuffer(chunk.byteArray(), 0, chunkLength);
            chunkLength = 0;
            channel.writeAndFlush(bytes).addListener((ChannelFutureListener)(written) ->
                channel.eventLoop().execute(written.isSuccess() ? next : channel::close));
        }
    }
}
