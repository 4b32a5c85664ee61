package io.gavel.itch.receiver;

import io.gavel.itch.SoupBinTcp;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows an ITCH 5.0 feed over MoldUDP64, and keeps its books. It takes each message from the first line that has it,
 * asks for those that all lines lost, and loads a snapshot if that fails or it joins late. It stays with a session
 * until that ends, or no line speaks of it any more.
 *
 * <p>It has no thread, never blocks, and allocates nothing for an order or a trade. One thread calls all its methods.
 */
public final class ItchReceiver implements AutoCloseable
{
    private static final int PACKET_BYTES_MAX = 1 << 16;
    // The system may grant less.
    private static final int SOCKET_BYTES = 8 << 20;
    private static final int PACKETS_PER_POLL = 16;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(PACKET_BYTES_MAX);
    private final UnsafeBuffer packet = new UnsafeBuffer(bytes);
    private final List<DatagramChannel> lines = new ArrayList<>();
    private final ItchCounters counters = new ItchCounters();
    private final NanoClock clock;
    private final ItchListener listener;
    private final ItchBooks books;
    private final Sequencer sequencer;
    private final Retransmission retransmission;
    private final SnapshotClient snapshots;

    /** Whether the books are the venue's. */
    public enum State
    {
        /** No message has been missing for more than a tenth of a second. */
        LIVE,
        /** Messages are missing, or a session is still listing its orders. The books are old, or not whole yet. */
        RECOVERING,
        /** No session is heard: none has begun, it has ended, or all lines are silent. */
        STALE
    }

    private ItchReceiver(final Context context, final ItchListener listener)
    {
        this.listener = listener;
        clock = context.clock;
        books = new ItchBooks(listener, context.ordersMax);
        sequencer = new Sequencer(context.lines.size(), context.silence.toNanos(), books, listener, counters);
        retransmission = new Retransmission(context.requestServers, sequencer, counters, bytes);
        snapshots =
            new SnapshotClient(context.snapshotServers, context.password, context.ordersMax, sequencer, counters);
    }

    /**
     * Begins to listen.
     *
     * @throws IllegalArgumentException if the settings do not fit together.
     * @throws IOException              if a line's address cannot be had.
     */
    public static ItchReceiver open(final Context context, final ItchListener listener) throws IOException
    {
        final ItchReceiver receiver = new ItchReceiver(context.conclude(), listener);
        try
        {
            for (final InetSocketAddress line : context.lines)
            {
                receiver.listen(line, context.networkInterface);
            }
            receiver.retransmission.open();
            return receiver;
        }
        catch (final IOException | RuntimeException e)
        {
            receiver.close();
            throw e;
        }
    }

    private void listen(final InetSocketAddress line, final NetworkInterface networkInterface) throws IOException
    {
        final boolean isMulticast = line.getAddress().isMulticastAddress();
        try
        {
            final DatagramChannel channel = DatagramChannel.open(
                line.getAddress() instanceof Inet4Address ? StandardProtocolFamily.INET : StandardProtocolFamily.INET6);
            lines.add(channel);
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, isMulticast)
                .setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BYTES).configureBlocking(false);
            // Bound to the group, the socket gets no packets of other groups on the same port.
            channel.bind(line);
            if (isMulticast)
            {
                channel.join(line.getAddress(), networkInterface);
            }
        }
        catch (final IOException e)
        {
            throw new IOException(
                "cannot listen on " + line.getHostString() + ":" + line.getPort() + " (" + e.getMessage() + ")", e);
        }
    }

    /**
     * Takes some of what has come, calls the listener, and goes on with any recovery.
     *
     * @return how much was done; 0 if the caller may idle.
     * @throws IOException if a line's socket fails. Servers that fail are counted and tried again.
     */
    public int poll() throws IOException
    {
        final long nowNs = clock.nanoTime();
        int work = 0;
        for (int line = 0; line < lines.size(); line++)
        {
            for (int i = 0; i < PACKETS_PER_POLL && null != lines.get(line).receive(bytes.clear()); i++)
            {
                sequencer.onPacket(line, packet, bytes.position(), nowNs);
                listener.onPacketEnd();
                work++;
            }
        }
        sequencer.update(nowNs);
        work += snapshots.poll(nowNs);
        if (sequencer.isStalled(nowNs) && !snapshots.isUnderWay() && null == counters.problem())
        {
            counters.problem("message " + sequencer.next() + " is missing, and no request server has sent it");
        }
        if (!snapshots.isUnderWay() || !sequencer.prefersSnapshot(nowNs))
        {
            work += retransmission.poll(nowNs);
        }
        sequencer.update(nowNs);
        return work;
    }

    public State state()
    {
        return sequencer.state();
    }

    /** Null before the first packet. */
    public String session()
    {
        return sequencer.session();
    }

    /** Of the first message that the books do not have yet. In a listener's call, that of the current message. */
    public long nextSequence()
    {
        return sequencer.next();
    }

    /** Where the session stood when it was first heard. Messages before it are fetched from the past. */
    public long joinSequence()
    {
        return sequencer.joinSequence();
    }

    public ItchBooks books()
    {
        return books;
    }

    public ItchCounters counters()
    {
        return counters;
    }

    /** The port of a line, counted from 0. It tells which one the system chose for port 0. */
    public int port(final int line)
    {
        return lines.get(line).socket().getLocalPort();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(lines);
        CloseHelper.closeAll(retransmission, snapshots);
    }

    /**
     * The settings of a receiver. Addresses are written {@code host:port,host:port}, and names are resolved at once. A
     * wrong value is refused with an {@link IllegalArgumentException}.
     */
    public static final class Context
    {
        private static final Pattern ADDRESS = Pattern.compile("([\\w.-]+|\\[[\\w:.%]+]):([0-9]{1,5})");
        private static final int ADDRESSES_MAX = 8;
        private static final int PORT_MAX = 65_535;
        private static final int ORDERS_LIMIT = 30_000_000;

        private List<InetSocketAddress> lines = List.of();
        private List<InetSocketAddress> requestServers = List.of();
        private List<InetSocketAddress> snapshotServers = List.of();
        private NetworkInterface networkInterface;
        private String password = "";
        private Duration silence = Duration.ofSeconds(3);
        private int ordersMax = 4_000_000;
        private NanoClock clock = SystemNanoClock.INSTANCE;

        /** Where the lines arrive: multicast groups, or addresses of this machine. Required. */
        public Context lines(final String addresses)
        {
            lines = parse(addresses, 0);
            return this;
        }

        /** Who retransmits. By default nobody. */
        public Context requestServers(final String addresses)
        {
            requestServers = parse(addresses, 1);
            return this;
        }

        /** Who serves snapshots. By default nobody. */
        public Context snapshotServers(final String addresses)
        {
            snapshotServers = parse(addresses, 1);
            return this;
        }

        /** Of all snapshot servers. It travels in clear. */
        public Context password(final String text)
        {
            require(text.matches("[ -~]{0," + SoupBinTcp.PASSWORD_LENGTH + "}"),
                "expected a password of at most " + SoupBinTcp.PASSWORD_LENGTH + " printable ASCII characters");
            password = text;
            return this;
        }

        /** On which multicast groups are joined, such as {@code eth0}. Required for multicast, and only for that. */
        public Context networkInterface(final String name)
        {
            try
            {
                networkInterface = NetworkInterface.getByName(name);
            }
            catch (final IOException e)
            {
                throw new IllegalArgumentException("the network interfaces cannot be read: " + e.getMessage(), e);
            }
            require(null != networkInterface, "expected the name of a network interface that has an address");
            return this;
        }

        /** For how long all lines may say nothing of the session; by default 3 s. Heartbeats come each second. */
        public Context silence(final Duration timeout)
        {
            require(!timeout.isNegative() && !timeout.isZero(), "expected a silence above zero");
            silence = timeout;
            return this;
        }

        /** How many orders the books may hold; by default four million. With more, the receiver is never live. */
        public Context ordersMax(final int count)
        {
            require(count >= 1 && count <= ORDERS_LIMIT, "expected 1 to " + ORDERS_LIMIT + " orders");
            ordersMax = count;
            return this;
        }

        /** For timeouts; by default the system's. */
        public Context clock(final NanoClock newClock)
        {
            clock = newClock;
            return this;
        }

        /** Checks that the settings fit together. */
        public Context conclude()
        {
            final boolean isMulticast = lines.stream().anyMatch(line -> line.getAddress().isMulticastAddress());
            require(!lines.isEmpty(), "expected the address of at least one line");
            require(!isMulticast || null != networkInterface, "a multicast line needs a network interface");
            require(isMulticast || null == networkInterface, "a network interface is only for multicast lines");
            return this;
        }

        private static List<InetSocketAddress> parse(final String addresses, final int portMin)
        {
            final String[] items = addresses.isBlank() ? new String[0] : addresses.split(",", -1);
            require(items.length <= ADDRESSES_MAX, "expected at most " + ADDRESSES_MAX + " addresses");
            final List<InetSocketAddress> parsed = new ArrayList<>();
            for (final String item : items)
            {
                final Matcher parts = ADDRESS.matcher(item.strip());
                require(parts.matches(), "expected host:port, with commas between several");
                final int port = Integer.parseInt(parts.group(2));
                require(port >= portMin && port <= PORT_MAX, "expected a port from 1 to " + PORT_MAX);
                final InetSocketAddress address = new InetSocketAddress(parts.group(1), port);
                require(!address.isUnresolved(), "the host " + parts.group(1) + " is not known");
                parsed.add(address);
            }
            return parsed;
        }

        private static void require(final boolean holds, final String sentence)
        {
            if (!holds)
            {
                throw new IllegalArgumentException(sentence);
            }
        }
    }
}
