package io.gavel.packet;

import io.aeron.protocol.HeaderFlyweight;

/**
 * The packets that Gavel adds to Aeron's protocol. They have the type that Aeron keeps for extensions, and that its
 * driver ignores. Numbers are little-endian.
 * <pre>
 *  0  int32     length of the datagram that this is a piece of
 *  4  int8      Aeron's version, 0
 *  5  int8      kind: PART, PROBE or ECHO
 *  6  uint16    type, 0xFFFF
 *  8  16 bytes  term offset, session, stream and term of the datagram's first frame
 * 24  uint8     index of this piece
 * 25  uint8     count of the pieces; all but the last have the same length
 * 32            the piece's bytes
 * </pre>
 * A probe and its echo have only a kind and a type, and any length.
 */
final class Piece
{
    static final int HEADER_LENGTH = 32;
    static final int KIND_OFFSET = HeaderFlyweight.FLAGS_FIELD_OFFSET;
    static final int PLACE_OFFSET = 8;
    static final int PLACE_LENGTH = 16;
    static final int INDEX_OFFSET = 24;
    static final int COUNT_OFFSET = 25;
    static final short TYPE = (short)HeaderFlyweight.HDR_TYPE_EXT;
    static final byte PART = 1;
    static final byte PROBE = 2;
    static final byte ECHO = 3;
    /** A bit of a status message's flags that Aeron does not use. A receiver says by it that it joins pieces. */
    static final int JOINS_FLAG = 0x01;

    private Piece()
    {
    }

    static int divideUp(final int dividend, final int divisor)
    {
        return (dividend + divisor - 1) / divisor;
    }
}
