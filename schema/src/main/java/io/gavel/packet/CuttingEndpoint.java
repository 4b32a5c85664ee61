package io.gavel.packet;

import io.aeron.driver.DriverConductorProxy;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.SendChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Sends a datagram that is longer than its driver's MTU in pieces, if all its receivers say that they join them. Such
 * datagrams come from recordings, which keep the MTU that they were begun with.
 */
public class CuttingEndpoint extends SendChannelEndpoint
{
    // A receiver sends its status five times a second.
    private static final long GONE_NS = TimeUnit.SECONDS.toNanos(5);

    private final int packetLength;
    private final Cutter cutter;
    private final Stalls stalls;
    // Until then, a receiver that does not join pieces may still be there.
    private long wholeUntilNs = System.nanoTime();
    private boolean cuts;

    public CuttingEndpoint(
        final UdpChannel channel, final AtomicCounter status, final MediaDriver.Context driver, final Stalls stalls)
    {
        super(channel, status, driver);
        this.stalls = stalls;
        packetLength = driver.mtuLength();
        cutter = new Cutter(packetLength, this::sendPacket);
    }

    @Override
    public int send(final ByteBuffer datagram)
    {
        return cuts && datagram.remaining() > packetLength ? cutter.send(datagram) : sendPacket(datagram);
    }

    /** Sends a piece or a whole datagram, and returns how many bytes were sent. */
    protected int sendPacket(final ByteBuffer packet)
    {
        return super.send(packet);
    }

    @Override
    public void onStatusMessage(final StatusMessageFlyweight status, final UnsafeBuffer buffer, final int length,
        final InetSocketAddress source, final DriverConductorProxy conductor)
    {
        final long nowNs = System.nanoTime();
        // A request for the stream's set-up has no other flag.
        if (0 == (status.flags() & (Piece.JOINS_FLAG | StatusMessageFlyweight.SEND_SETUP_FLAG)))
        {
            wholeUntilNs = nowNs + GONE_NS;
        }
        cuts = nowNs - wholeUntilNs >= 0;
        super.onStatusMessage(status, buffer, length, source, conductor);
    }

    @Override
    public void onNakMessage(
        final NakFlyweight nak, final UnsafeBuffer buffer, final int length, final InetSocketAddress source)
    {
        stalls.onMissing(source.getAddress(), nak.streamId(), nak.termId(), nak.termOffset(), System.nanoTime());
        super.onNakMessage(nak, buffer, length, source);
    }
}
