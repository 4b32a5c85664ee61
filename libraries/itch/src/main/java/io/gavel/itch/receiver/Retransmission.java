package io.gavel.itch.receiver;

import io.gavel.itch.MoldUdp64;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.gavel.itch.receiver.ItchCounters.Counter.REQUESTS;

/** Asks for missing messages, one request at a time. It stays with a server for as long as that one answers. */
final class Retransmission implements AutoCloseable
{
    // The other line, or a packet that was overtaken, often fills a gap within this time.
    private static final long FIRST_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long ANSWER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(50);
    // More than a packet holds.
    private static final int MESSAGES_MAX = 128;

    private final List<DatagramChannel> channels = new ArrayList<>();
    private final List<InetSocketAddress> servers;
    private final Sequencer sequencer;
    private final ItchCounters counters;
    private final ByteBuffer bytes;
    private final UnsafeBuffer packet;
    private int server;
    // The first message of the request that is under way, or 0.
    private long askedSequence;
    private boolean isInGap;
    private long dueNs;

    /** The bytes are for any packet, and are shared. */
    Retransmission(
        final List<InetSocketAddress> servers,
        final Sequencer sequencer,
        final ItchCounters counters,
        final ByteBuffer bytes)
    {
        this.servers = servers;
        this.sequencer = sequencer;
        this.counters = counters;
        this.bytes = bytes;
        packet = new UnsafeBuffer(bytes);
    }

    void open() throws IOException
    {
        for (int i = 0; i < servers.size(); i++)
        {
            channels.add(DatagramChannel.open());
            channels.get(i).configureBlocking(false);
        }
    }

    int poll(final long nowNs)
    {
        if (!sequencer.isBehind() || channels.isEmpty())
        {
            isInGap = false;
            return 0;
        }
        if (!isInGap)
        {
            isInGap = true;
            askedSequence = 0;
            dueNs = nowNs + FIRST_WAIT_NS;
        }
        try
        {
            return receive(nowNs) + request(nowNs);
        }
        catch (final IOException e)
        {
            // The request times out, and the next server is asked.
            counters.problem("a request server cannot be reached");
            return 0;
        }
    }

    // An answer that comes after its timeout still counts, so all servers are read.
    private int receive(final long nowNs) throws IOException
    {
        int packets = 0;
        for (int i = 0; i < channels.size(); i++)
        {
            if (channels.get(i).isConnected() && null != channels.get(i).receive(bytes.clear()))
            {
                sequencer.onPacket(Sequencer.ANSWER, packet, bytes.position(), nowNs);
                packets++;
            }
        }
        if (packets > 0 && 0 != askedSequence && sequencer.next() > askedSequence)
        {
            askedSequence = 0;
            dueNs = nowNs;
        }
        return packets;
    }

    private int request(final long nowNs) throws IOException
    {
        final int count = nowNs - dueNs < 0 ? 0 : sequencer.missing(MESSAGES_MAX, nowNs);
        if (0 == count)
        {
            return 0;
        }
        server = 0 == askedSequence ? server : (server + 1) % channels.size();
        askedSequence = sequencer.next();
        dueNs = nowNs + ANSWER_TIMEOUT_NS;
        counters.add(REQUESTS, 1);
        final DatagramChannel channel = channels.get(server);
        if (!channel.isConnected())
        {
            // From here on the socket takes packets from this server alone.
            channel.connect(servers.get(server));
        }
        MoldUdp64.putHeader(packet, sequencer.session(), askedSequence, count);
        channel.write(bytes.clear().limit(MoldUdp64.HEADER_LENGTH));
        return 1;
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(channels);
    }
}
