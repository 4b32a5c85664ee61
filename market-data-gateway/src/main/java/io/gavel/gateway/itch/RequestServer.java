package io.gavel.gateway.itch;

import io.gavel.gateway.itch.ItchCounters.Outcome;
import io.gavel.itch.MoldUdp64;
import io.netty.handler.ipfilter.IpSubnetFilterRule;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.HashMap;
import java.util.Map;

/**
 * Answers each request for retransmission with one packet at most. An answer is up to 70 times as long as its request,
 * and a sender's address can be forged. So only permitted networks get one, and only at a bounded rate.
 */
final class RequestServer implements AutoCloseable
{
    private static final int REQUESTS_PER_POLL = 16;
    private static final int ADDRESSES_MAX = 4_096;
    private static final int BURSTS_PER_SECOND = 10;

    // One byte more than a request has, to see that a datagram is too long.
    private final ByteBuffer requestBytes = ByteBuffer.allocateDirect(MoldUdp64.HEADER_LENGTH + 1);
    private final UnsafeBuffer request = new UnsafeBuffer(requestBytes);
    private final ByteBuffer answerBytes = ByteBuffer.allocateDirect(MoldUdp64.PACKET_LENGTH_MAX);
    private final UnsafeBuffer answer = new UnsafeBuffer(answerBytes);
    // Invariant: it has permitted addresses only.
    private final Map<InetAddress, Pace> paceByAddress = new HashMap<>();
    private final ItchSettings settings;
    private final MessageStore store;
    private final ItchCounters counters;
    private final Pace paceOfAll;
    private DatagramChannel channel;
    private Selector selector;

    RequestServer(final ItchSettings settings, final MessageStore store, final ItchCounters counters, final long nowNs)
    {
        this.settings = settings;
        this.store = store;
        this.counters = counters;
        paceOfAll = pace(settings.packetsPerSecond, nowNs);
        try
        {
            selector = Selector.open();
            channel = DatagramChannel.open();
            channel.bind(settings.requestAddress).configureBlocking(false).register(selector, SelectionKey.OP_READ);
        }
        catch (final IOException e)
        {
            close();
            throw ItchSettings.cannotListen(ItchSettings.REQUEST_PORT, settings.requestAddress, e);
        }
    }

    int port()
    {
        return channel.socket().getLocalPort();
    }

    /** It is ready when a request waits. */
    Selector selector()
    {
        return selector;
    }

    /** Returns how many requests it has read. */
    int poll(final long nowNs) throws IOException
    {
        for (int count = 0; count < REQUESTS_PER_POLL; count++)
        {
            final InetSocketAddress sender = (InetSocketAddress)channel.receive(requestBytes.clear());
            if (null == sender)
            {
                return count;
            }
            counters.requests.incrementAndGet(serve(sender, nowNs).ordinal());
        }
        return REQUESTS_PER_POLL;
    }

    private Outcome serve(final InetSocketAddress sender, final long nowNs)
    {
        final Pace pace = paceOf(sender, nowNs);
        if (null == pace)
        {
            return Outcome.NOT_PERMITTED;
        }
        if (MoldUdp64.HEADER_LENGTH != requestBytes.position() || 0 == MoldUdp64.count(request))
        {
            return Outcome.MALFORMED;
        }
        if (!pace.tryAcquire(nowNs) || !paceOfAll.tryAcquire(nowNs))
        {
            return Outcome.OVER_LIMIT;
        }
        final int length = store.answer(request, answer);
        if (0 == length)
        {
            return Outcome.UNAVAILABLE;
        }
        try
        {
            return 0 == channel.send(answerBytes.clear().limit(length), sender) ? Outcome.ABORTED : Outcome.SERVED;
        }
        catch (final IOException e)
        {
            // The sender chose its address, and may have named one that nothing can be sent to.
            return Outcome.ABORTED;
        }
    }

    // Null for an address that is not permitted.
    private Pace paceOf(final InetSocketAddress sender, final long nowNs)
    {
        Pace pace = paceByAddress.get(sender.getAddress());
        if (null == pace && isPermitted(sender))
        {
            if (paceByAddress.size() == ADDRESSES_MAX)
            {
                // The pace of all still holds.
                paceByAddress.clear();
            }
            pace = pace(settings.requestsPerSecond, nowNs);
            paceByAddress.put(sender.getAddress(), pace);
        }
        return pace;
    }

    private boolean isPermitted(final InetSocketAddress sender)
    {
        for (final IpSubnetFilterRule network : settings.requestNetworks)
        {
            if (network.matches(sender))
            {
                return true;
            }
        }
        return false;
    }

    private static Pace pace(final int perSecond, final long nowNs)
    {
        return new Pace(perSecond, Math.max(1, perSecond / BURSTS_PER_SECOND), nowNs);
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(selector, channel);
    }
}
