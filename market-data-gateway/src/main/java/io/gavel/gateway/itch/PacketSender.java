package io.gavel.gateway.itch;

import io.gavel.itch.MoldUdp64;
import io.gavel.settings.GatewayConfigurationException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Sends a store's messages to all destinations at the feed's pace. It never waits for a socket or a receiver. */
final class PacketSender implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(PacketSender.class.getName());

    // A third of what the default receive buffer of Linux holds.
    private static final int BURST_PACKETS = 32;
    // The thread may sleep for a millisecond or two, and must be able to make up for that.
    private static final int BURSTS_PER_SECOND_MAX = 500;
    private static final int END_OF_SESSION_COPIES = 3;
    // Heartbeats begin soon after the last message, so that its loss is soon noticed. Then their interval doubles.
    private static final long HEARTBEAT_MIN_NS = TimeUnit.MILLISECONDS.toNanos(25);
    private static final long HEARTBEAT_MAX_NS = TimeUnit.MILLISECONDS.toNanos(900);
    private static final long WARNING_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(MoldUdp64.PACKET_LENGTH_MAX);
    private final UnsafeBuffer packet = new UnsafeBuffer(bytes);
    private final List<InetSocketAddress> destinations;
    // One for each destination: packets to a host that is gone wait for its address, and fill their socket's buffer.
    private final DatagramChannel[] channels;
    private final MessageStore store;
    private final ItchCounters counters;
    private final Pace pace;
    private long heartbeatIntervalNs;
    private long sentNs;
    private long warnedNs;

    PacketSender(final ItchSettings settings, final MessageStore store, final ItchCounters counters, final long nowNs)
    {
        this.store = store;
        this.counters = counters;
        destinations = settings.destinations;
        channels = new DatagramChannel[destinations.size()];
        pace = new Pace(settings.packetsPerSecond,
            Math.max(BURST_PACKETS, settings.packetsPerSecond / BURSTS_PER_SECOND_MAX), nowNs);
        sentNs = nowNs;
        warnedNs = nowNs - WARNING_INTERVAL_NS;
        for (int i = 0; i < channels.length; i++)
        {
            open(i, settings);
        }
    }

    private void open(final int i, final ItchSettings settings)
    {
        try
        {
            channels[i] = DatagramChannel.open(destinations.get(i).getAddress() instanceof Inet6Address ?
                StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
            channels[i].configureBlocking(false);
            channels[i].setOption(StandardSocketOptions.IP_MULTICAST_TTL, settings.ttl);
            if (null != settings.multicastInterface)
            {
                channels[i].setOption(StandardSocketOptions.IP_MULTICAST_IF, settings.multicastInterface);
            }
        }
        catch (final IOException | UnsupportedOperationException e)
        {
            close();
            throw new GatewayConfigurationException(
                ItchSettings.DESTINATIONS + ": cannot send to " + destinations.get(i) + ": " + e.getMessage(), e);
        }
    }

    /** Returns how many packets it has sent. */
    int sendMessages(final long nowNs)
    {
        int packets = 0;
        for (; packets < BURST_PACKETS && store.unsentBytes() > 0 && pace.tryAcquire(nowNs); packets++)
        {
            send(store.nextPacket(packet), nowNs);
            heartbeatIntervalNs = HEARTBEAT_MIN_NS;
        }
        return packets;
    }

    void sendHeartbeatIfDue(final long nowNs)
    {
        if (nowNs - sentNs >= heartbeatIntervalNs && store.putSignal(packet, MoldUdp64.HEARTBEAT))
        {
            send(MoldUdp64.HEADER_LENGTH, nowNs);
            heartbeatIntervalNs = Math.max(HEARTBEAT_MIN_NS, Math.min(HEARTBEAT_MAX_NS, 2 * heartbeatIntervalNs));
        }
    }

    /** Ends the session behind what has been sent. */
    void sendEndOfSession(final long nowNs)
    {
        if (store.putSignal(packet, MoldUdp64.END_OF_SESSION))
        {
            send(MoldUdp64.HEADER_LENGTH, nowNs);
        }
    }

    private void send(final int length, final long nowNs)
    {
        final boolean isEnd = MoldUdp64.END_OF_SESSION == MoldUdp64.count(packet);
        for (int copies = isEnd ? END_OF_SESSION_COPIES : 1; copies > 0; copies--)
        {
            for (int i = 0; i < channels.length; i++)
            {
                sendTo(i, length, nowNs);
            }
            counters.packets.incrementAndGet();
        }
        counters.messages.addAndGet(isEnd ? 0 : MoldUdp64.count(packet));
        sentNs = nowNs;
    }

    private void sendTo(final int i, final int length, final long nowNs)
    {
        try
        {
            if (0 == channels[i].send(bytes.clear().limit(length), destinations.get(i)))
            {
                counters.sendFailures.incrementAndGet();
            }
        }
        catch (final IOException e)
        {
            counters.sendFailures.incrementAndGet();
            if (nowNs - warnedNs >= WARNING_INTERVAL_NS)
            {
                warnedNs = nowNs;
                LOGGER.log(Level.WARNING, "ITCH: cannot send to " + destinations.get(i) + ": " + e.getMessage());
            }
        }
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(channels);
    }
}
