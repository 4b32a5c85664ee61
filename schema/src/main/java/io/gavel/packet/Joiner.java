package io.gavel.packet;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Joins {@link Piece}s, which may be lost, repeated or out of order. A datagram is known by its place in its stream, so
 * the pieces of a retransmission complete those that came the first time. For one thread. It allocates only when more
 * datagrams are incomplete than ever before.
 */
final class Joiner
{
    /** Beyond so many incomplete datagrams, the oldest is given up. Aeron asks for it again. */
    static final int DATAGRAMS_MAX = 64;
    private static final int COUNT_MAX = Long.SIZE - 1;

    // The first ones are incomplete, the newest last. The others are free, or null.
    private final Datagram[] datagrams = new Datagram[DATAGRAMS_MAX];
    private int incomplete;

    private static final class Datagram
    {
        private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Packets.LENGTH_MAX]);
        private long offsetAndSession;
        private long streamAndTerm;
        private int length;
        private int count;
        // A bit for each piece.
        private long missing;

        private boolean has(final DirectBuffer piece)
        {
            return offsetAndSession == piece.getLong(Piece.PLACE_OFFSET) &&
                streamAndTerm == piece.getLong(Piece.PLACE_OFFSET + BitUtil.SIZE_OF_LONG) &&
                length == lengthOfWhole(piece) && count == piece.getByte(Piece.COUNT_OFFSET);
        }
    }

    static int lengthOfWhole(final DirectBuffer piece)
    {
        return piece.getInt(0, LITTLE_ENDIAN);
    }

    /** Whether a packet's figures agree with each other and with its length. */
    static boolean isPiece(final DirectBuffer piece, final int length)
    {
        if (length <= Piece.HEADER_LENGTH)
        {
            return false;
        }
        final int whole = lengthOfWhole(piece);
        final int index = piece.getByte(Piece.INDEX_OFFSET);
        final int count = piece.getByte(Piece.COUNT_OFFSET);
        if (whole < Piece.HEADER_LENGTH || whole > Packets.LENGTH_MAX || index < 0 || index >= count ||
            count > COUNT_MAX)
        {
            return false;
        }
        final int step = Piece.divideUp(whole, count);
        return length - Piece.HEADER_LENGTH == Math.min(step, whole - index * step);
    }

    /** Takes a checked piece. Returns its datagram once that is whole, valid until the next call; else null. */
    UnsafeBuffer add(final DirectBuffer piece, final int length)
    {
        int at = incomplete - 1;
        while (at >= 0 && !datagrams[at].has(piece))
        {
            at--;
        }
        at = at >= 0 ? at : begin(piece);
        final Datagram datagram = datagrams[at];
        final int index = piece.getByte(Piece.INDEX_OFFSET);
        datagram.bytes.putBytes(index * Piece.divideUp(datagram.length, datagram.count), piece, Piece.HEADER_LENGTH,
            length - Piece.HEADER_LENGTH);
        datagram.missing &= ~(1L << index);
        if (0 != datagram.missing)
        {
            return null;
        }
        free(at);
        return datagram.bytes;
    }

    private int begin(final DirectBuffer piece)
    {
        if (DATAGRAMS_MAX == incomplete)
        {
            free(0);
        }
        if (null == datagrams[incomplete])
        {
            datagrams[incomplete] = new Datagram();
        }
        final Datagram datagram = datagrams[incomplete];
        datagram.offsetAndSession = piece.getLong(Piece.PLACE_OFFSET);
        datagram.streamAndTerm = piece.getLong(Piece.PLACE_OFFSET + BitUtil.SIZE_OF_LONG);
        datagram.length = lengthOfWhole(piece);
        datagram.count = piece.getByte(Piece.COUNT_OFFSET);
        datagram.missing = (1L << datagram.count) - 1;
        return incomplete++;
    }

    private void free(final int at)
    {
        final Datagram freed = datagrams[at];
        System.arraycopy(datagrams, at + 1, datagrams, at, --incomplete - at);
        datagrams[incomplete] = freed;
    }
}
