package io.gavel.itch.receiver;

import io.gavel.itch.ItchType;
import io.gavel.itch.SoupBinTcp;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.gavel.itch.receiver.ItchCounters.Counter.FAILED_SNAPSHOTS;

/**
 * Fetches snapshots over SoupBinTCP without blocking, from each server in turn. The books get a snapshot only when it
 * is whole, so one that breaks off does no harm.
 */
final class SnapshotClient implements AutoCloseable
{
    private static final String USERNAME = "gavel";
    private static final String TOO_MANY = "has more orders than the receiver may hold";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long TRANSFER_MAX_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long HEARTBEAT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(500);
    // The wait doubles with each round of the servers that does not help, up to 16 s.
    private static final int DOUBLINGS_MAX = 5;
    private static final int INITIAL_BYTES = 1 << 16;
    // Two messages for each stock that there can be.
    private static final int DIRECTORY_MESSAGES_MAX = 2 << Short.SIZE;

    private final UnsafeBuffer packets = new UnsafeBuffer(new byte[0]);
    private final List<InetSocketAddress> servers;
    private final String password;
    private final int ordersMax;
    private final int bytesMax;
    private final Sequencer sequencer;
    private final ItchCounters counters;
    // Invariant: both are null exactly while no snapshot is under way.
    private SocketChannel channel;
    private ByteBuffer bytes;
    private String session;
    private int checkedBytes;
    private int orders;
    private boolean isAccepted;
    private int attempts;
    private int attemptsInGap;
    private long beganNs;
    private long progressNs;
    private long sentNs;

    SnapshotClient(
        final List<InetSocketAddress> servers,
        final String password,
        final int ordersMax,
        final Sequencer sequencer,
        final ItchCounters counters)
    {
        this.servers = servers;
        this.password = password;
        this.ordersMax = ordersMax;
        this.sequencer = sequencer;
        this.counters = counters;
        bytesMax = (ordersMax + DIRECTORY_MESSAGES_MAX) * (SoupBinTcp.HEADER_LENGTH + ItchType.LENGTH_MAX);
    }

    boolean isUnderWay()
    {
        return null != channel;
    }

    int poll(final long nowNs)
    {
        attemptsInGap = sequencer.isBehind() ? attemptsInGap : 0;
        if (isUnderWay() && !(sequencer.isBehind() && session.equals(sequencer.session())))
        {
            close();
        }
        try
        {
            return isUnderWay() ? proceed(nowNs) : isDue(nowNs) ? connect(nowNs) : 0;
        }
        catch (final IOException e)
        {
            counters.add(FAILED_SNAPSHOTS, 1);
            counters.problem("the snapshot server " +
                (e instanceof ProtocolException ? e.getMessage() : "cannot be reached, or broke off"));
            progressNs = nowNs;
            close();
            return 1;
        }
    }

    private boolean isDue(final long nowNs)
    {
        return !servers.isEmpty() && (sequencer.prefersSnapshot(nowNs) || sequencer.isStalled(nowNs)) &&
            (0 == attempts || nowNs - progressNs >= RETRY_NS << Math.min(DOUBLINGS_MAX, rounds()));
    }

    private int rounds()
    {
        return Math.max(0, attemptsInGap - 1) / servers.size();
    }

    private int connect(final long nowNs) throws IOException
    {
        final InetSocketAddress server = servers.get(Math.floorMod(attempts++, servers.size()));
        attemptsInGap++;
        session = sequencer.session();
        checkedBytes = 0;
        orders = 0;
        beganNs = nowNs;
        isAccepted = false;
        progressNs = nowNs;
        channel = SocketChannel.open();
        use(ByteBuffer.allocate(INITIAL_BYTES));
        channel.configureBlocking(false);
        if (channel.connect(server))
        {
            logIn(nowNs);
        }
        return 1;
    }

    private int proceed(final long nowNs) throws IOException
    {
        if (nowNs - progressNs > TIMEOUT_NS || nowNs - beganNs > TRANSFER_MAX_NS)
        {
            throw new ProtocolException("is silent, or too slow");
        }
        if (channel.isConnectionPending())
        {
            if (channel.finishConnect())
            {
                logIn(nowNs);
            }
            return 0;
        }
        final int count = read(nowNs);
        if (0 == count && nowNs - sentNs >= HEARTBEAT_NS)
        {
            final UnsafeBuffer heartbeat = new UnsafeBuffer(new byte[SoupBinTcp.HEADER_LENGTH]);
            send(heartbeat, SoupBinTcp.putHeader(heartbeat, 0, SoupBinTcp.CLIENT_HEARTBEAT, 0), nowNs);
        }
        return Math.min(count, 1);
    }

    private void logIn(final long nowNs) throws IOException
    {
        send(packets, SoupBinTcp.putLogin(packets, 0, new SoupBinTcp.Login(USERNAME, password, session, 1)), nowNs);
    }

    private void send(final UnsafeBuffer packet, final int length, final long nowNs) throws IOException
    {
        sentNs = nowNs;
        if (channel.write(ByteBuffer.wrap(packet.byteArray(), 0, length)) < length)
        {
            throw new ProtocolException("does not read");
        }
    }

    private int read(final long nowNs) throws IOException
    {
        if (!bytes.hasRemaining())
        {
            if (bytes.capacity() >= bytesMax)
            {
                throw new ProtocolException(TOO_MANY);
            }
            use(ByteBuffer.allocate((int)Math.min(bytesMax, 2L * bytes.capacity())).put(bytes.flip()));
        }
        // The JDK reads through a native buffer as large as the room that it is given.
        final int count = channel.read(bytes.limit(Math.min(bytes.capacity(), bytes.position() + INITIAL_BYTES)));
        bytes.limit(bytes.capacity());
        if (count < 0)
        {
            throw new ProtocolException("closed the connection before the snapshot's end");
        }
        while (isUnderWay() && hasWholePacket())
        {
            check(nowNs);
        }
        return count;
    }

    private boolean hasWholePacket()
    {
        final int available = bytes.position() - checkedBytes;
        return available >= SoupBinTcp.HEADER_LENGTH && available >= SoupBinTcp.packetLength(packets, checkedBytes);
    }

    private void check(final long nowNs) throws ProtocolException
    {
        final int index = checkedBytes;
        final int length = SoupBinTcp.packetLength(packets, index);
        final char type = length < SoupBinTcp.HEADER_LENGTH ? 0 : SoupBinTcp.type(packets, index);
        checkedBytes += length;
        if (isAccepted && SoupBinTcp.SEQUENCED_DATA == type)
        {
            progressNs = nowNs;
            count(index, length);
            final long nextSequence = SoupBinTcp.endOfSnapshot(packets, index);
            if (nextSequence > 0)
            {
                sequencer.onSnapshot(packets, index, nextSequence, nowNs);
                close();
            }
        }
        else if (session.strip().equals(SoupBinTcp.acceptedSession(packets, index)))
        {
            isAccepted = true;
        }
        else if (SoupBinTcp.LOGIN_REJECTED == type && length > SoupBinTcp.HEADER_LENGTH)
        {
            final boolean isPassword = SoupBinTcp.NOT_AUTHORIZED == packets.getByte(index + SoupBinTcp.HEADER_LENGTH);
            throw new ProtocolException(isPassword ? "refused the password" : "is busy, or in another session");
        }
        else if (SoupBinTcp.SERVER_HEARTBEAT != type && SoupBinTcp.DEBUG != type)
        {
            throw new ProtocolException("sent what is no snapshot of this session");
        }
    }

    // Orders that are too many are found before the books spend any time on them.
    private void count(final int index, final int length) throws ProtocolException
    {
        final ItchType type = length > SoupBinTcp.HEADER_LENGTH ?
            ItchType.of(packets.getByte(index + SoupBinTcp.HEADER_LENGTH)) : null;
        if ((ItchType.ADD_ORDER == type || ItchType.ADD_ORDER_ATTRIBUTED == type) && ++orders > ordersMax)
        {
            throw new ProtocolException(TOO_MANY);
        }
    }

    private void use(final ByteBuffer newBytes)
    {
        bytes = newBytes;
        packets.wrap(bytes.array());
    }

    /** Ends the snapshot that is under way, and frees its memory. */
    @Override
    public void close()
    {
        CloseHelper.quietClose(channel);
        channel = null;
        bytes = null;
        packets.wrap(new byte[0]);
    }
}
