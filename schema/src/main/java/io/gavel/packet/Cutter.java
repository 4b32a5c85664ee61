package io.gavel.packet;

import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.util.function.ToIntFunction;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/** Cuts datagrams into {@link Piece}s. For one thread. It allocates nothing. */
final class Cutter
{
    private final ByteBuffer packet;
    private final UnsafeBuffer piece;
    private final ToIntFunction<ByteBuffer> sender;

    /** The sender returns how many bytes it has sent. */
    Cutter(final int packetLength, final ToIntFunction<ByteBuffer> sender)
    {
        this.sender = sender;
        packet = ByteBuffer.allocateDirect(packetLength);
        piece = new UnsafeBuffer(packet);
        piece.putByte(Piece.KIND_OFFSET, Piece.PART);
        piece.putShort(Piece.KIND_OFFSET + 1, Piece.TYPE, LITTLE_ENDIAN);
    }

    /** Returns the datagram's length, or 0 where a piece was not sent. Aeron then sends the whole datagram again. */
    int send(final ByteBuffer datagram)
    {
        final int start = datagram.position();
        final int length = datagram.remaining();
        final int count = Piece.divideUp(length, packet.capacity() - Piece.HEADER_LENGTH);
        final int step = Piece.divideUp(length, count);
        piece.putInt(0, length, LITTLE_ENDIAN);
        piece.putBytes(Piece.PLACE_OFFSET, datagram, start + Piece.PLACE_OFFSET, Piece.PLACE_LENGTH);
        piece.putByte(Piece.COUNT_OFFSET, (byte)count);
        for (int index = 0; index < count; index++)
        {
            final int bytes = Math.min(step, length - index * step);
            piece.putByte(Piece.INDEX_OFFSET, (byte)index);
            piece.putBytes(Piece.HEADER_LENGTH, datagram, start + index * step, bytes);
            if (sender.applyAsInt(packet.limit(Piece.HEADER_LENGTH + bytes).position(0)) < Piece.HEADER_LENGTH + bytes)
            {
                return 0;
            }
        }
        return length;
    }
}
