package io.gavel.chaos.hostile;

import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.NakFlyweight;
import io.aeron.protocol.RttMeasurementFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.aeron.protocol.StatusMessageFlyweight;
import io.gavel.ports.OpenPort;
import org.agrona.concurrent.UnsafeBuffer;

import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Mutated frames of Aeron's transport, as datagrams. They are of a stream that the drill sets up itself, never of one
 * between the venue's processes, and their payload is no message of any protocol.
 */
final class AeronFrames
{
    /** Between two datagrams, so that no receive buffer overflows. */
    static final long PAUSE_MS = 1;

    private static final int TERM_LENGTH = 64 * 1024;
    private static final int MTU = 1408;
    private static final int DATA_LENGTH = 96;
    private static final byte PAYLOAD = 0x55;
    private static final AtomicInteger SESSION_ID = new AtomicInteger();

    private AeronFrames()
    {
    }

    /** For a port that may serve one of these streams. Nothing is sent once its process has closed it. */
    static Volley volley(final OpenPort port, final List<Integer> streamIds, final int messages)
    {
        final InetSocketAddress address = new InetSocketAddress(Wire.HOST, port.number());
        return new Volley("raw", messages, () ->
        {
            final int sessionId = SESSION_ID.incrementAndGet();
            final List<byte[]> samples = new ArrayList<>();
            final DatagramSocket socket = new DatagramSocket(new InetSocketAddress(Wire.HOST, 0));
            for (final int streamId : streamIds)
            {
                final List<byte[]> frames = frames(sessionId, streamId);
                samples.addAll(frames);
                if (port.isOpen())
                {
                    socket.send(new DatagramPacket(frames.get(0), frames.get(0).length, address));
                }
            }
            return new Volley.Line(mutator ->
            {
                final byte[] frame = mutator.bytes(samples);
                socket.send(new DatagramPacket(frame, frame.length, address));
                TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
                return true;
            }, socket);
        }, port::isOpen);
    }

    /** The setup comes first. */
    private static List<byte[]> frames(final int sessionId, final int streamId)
    {
        final UnsafeBuffer setup = frame(HeaderFlyweight.HDR_TYPE_SETUP, SetupFlyweight.HEADER_LENGTH);
        new SetupFlyweight(setup).sessionId(sessionId).streamId(streamId).termLength(TERM_LENGTH).mtuLength(MTU);
        final UnsafeBuffer status = frame(HeaderFlyweight.HDR_TYPE_SM, StatusMessageFlyweight.HEADER_LENGTH);
        new StatusMessageFlyweight(status).sessionId(sessionId).streamId(streamId).receiverWindowLength(TERM_LENGTH);
        final UnsafeBuffer nak = frame(HeaderFlyweight.HDR_TYPE_NAK, NakFlyweight.HEADER_LENGTH);
        new NakFlyweight(nak).sessionId(sessionId).streamId(streamId).length(DATA_LENGTH);
        final UnsafeBuffer roundTrip = frame(HeaderFlyweight.HDR_TYPE_RTTM, RttMeasurementFlyweight.HEADER_LENGTH);
        new RttMeasurementFlyweight(roundTrip).sessionId(sessionId).streamId(streamId);
        final List<UnsafeBuffer> frames = new ArrayList<>(List.of(setup, status, nak, roundTrip));
        for (final int type : new int[]{ HeaderFlyweight.HDR_TYPE_DATA, HeaderFlyweight.HDR_TYPE_PAD,
            HeaderFlyweight.HDR_TYPE_ERR })
        {
            final UnsafeBuffer data = frame(type, DATA_LENGTH);
            new DataHeaderFlyweight(data).sessionId(sessionId).streamId(streamId)
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
            Arrays.fill(data.byteArray(), DataHeaderFlyweight.HEADER_LENGTH, DATA_LENGTH, PAYLOAD);
            frames.add(data);
        }
        return frames.stream().map(UnsafeBuffer::byteArray).toList();
    }

    private static UnsafeBuffer frame(final int type, final int length)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[length]);
        new HeaderFlyweight(frame).version(HeaderFlyweight.CURRENT_VERSION).headerType(type).frameLength(length);
        return frame;
    }
}
