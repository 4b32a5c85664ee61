package io.gavel.packet;

import io.aeron.driver.DataPacketDispatcher;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.media.ImageConnection;
import io.aeron.driver.media.ReceiveChannelEndpoint;
import io.aeron.driver.media.UdpChannel;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Receives what a {@link CuttingEndpoint} sends, and tells its senders so. It also echoes a {@link PathProbe}. */
public class JoiningEndpoint extends ReceiveChannelEndpoint
{
    private final Joiner joiner = new Joiner();
    private final DataHeaderFlyweight header = new DataHeaderFlyweight();
    private final Stalls stalls;
    private final AtomicCounter malformed;

    public JoiningEndpoint(final UdpChannel channel, final DataPacketDispatcher dispatcher, final AtomicCounter status,
        final MediaDriver.Context driver, final Stalls stalls)
    {
        super(channel, dispatcher, status, driver);
        this.stalls = stalls;
        malformed = driver.systemCounters().get(SystemCounterDescriptor.INVALID_PACKETS);
    }

    @Override
    public void receiveHook(final UnsafeBuffer packet, final int length, final InetSocketAddress source)
    {
        if (Piece.TYPE != packet.getShort(HeaderFlyweight.TYPE_FIELD_OFFSET, LITTLE_ENDIAN))
        {
            return;
        }
        final byte kind = packet.getByte(Piece.KIND_OFFSET);
        if (Piece.PART == kind && Joiner.isPiece(packet, length))
        {
            onPiece(packet, length, source);
        }
        else if (Piece.PROBE == kind && length <= Packets.LENGTH_MAX)
        {
            // It is no longer than the probe and is not answered, so nobody can multiply traffic by it.
            packet.putByte(Piece.KIND_OFFSET, Piece.ECHO);
            final ByteBuffer echo = packet.byteBuffer();
            sendTo(echo.flip(), source);
        }
        else
        {
            onMalformed();
        }
    }

    private void onPiece(final UnsafeBuffer piece, final int length, final InetSocketAddress source)
    {
        final UnsafeBuffer datagram = joiner.add(piece, length);
        if (null == datagram)
        {
            return;
        }
        header.wrap(datagram);
        final int type = header.headerType();
        if (HeaderFlyweight.HDR_TYPE_DATA == type || HeaderFlyweight.HDR_TYPE_PAD == type)
        {
            onDataPacket(header, datagram, Joiner.lengthOfWhole(piece), source, 0);
        }
        else
        {
            onMalformed();
        }
    }

    /** A packet of Gavel's own type was dropped. */
    protected void onMalformed()
    {
        malformed.increment();
    }

    @Override
    public void sendStatusMessage(final ImageConnection[] senders, final int sessionId, final int streamId,
        final int termId, final int termOffset, final int windowLength, final short flags)
    {
        super.sendStatusMessage(
            senders, sessionId, streamId, termId, termOffset, windowLength, (short)(flags | Piece.JOINS_FLAG));
    }

    @Override
    public void sendNakMessage(final ImageConnection[] senders, final int sessionId, final int streamId,
        final int termId, final int termOffset, final int length)
    {
        // There is a place for each destination of the subscription, which is empty if nothing comes there.
        for (final ImageConnection sender : senders)
        {
            if (null != sender)
            {
                stalls.onMissing(sender.controlAddress.getAddress(), streamId, termId, termOffset, System.nanoTime());
                break;
            }
        }
        super.sendNakMessage(senders, sessionId, streamId, termId, termOffset, length);
    }
}
