package io.gavel.itch;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * The packets of MoldUDP64, each at index 0 of its buffer. A header has the session, the sequence of the first message
 * and a count. Each message follows behind its length. A request for retransmission is a bare header.
 */
public final class MoldUdp64
{
    /** Characters of a session's name. */
    public static final int SESSION_LENGTH = 10;

    /** In bytes. The first message's length stands here. */
    public static final int HEADER_LENGTH = 20;

    /** Bytes of the length before each message. */
    public static final int PREFIX_LENGTH = 2;

    /** The longest packet that Gavel sends, in bytes. */
    public static final int PACKET_LENGTH_MAX = 1400;

    /** The count of a packet that only tells the next sequence. */
    public static final int HEARTBEAT = 0;

    /** The count of a packet that tells the sequence behind a session's last message. */
    public static final int END_OF_SESSION = 0xFFFF;

    private static final int SEQUENCE_OFFSET = 10;
    private static final int COUNT_OFFSET = 18;

    private MoldUdp64()
    {
    }

    /** Writes a header, and allocates nothing. */
    public static void putHeader(
        final MutableDirectBuffer packet, final String session, final long sequence, final int count)
    {
        Alpha.putLeft(packet, 0, SESSION_LENGTH, session);
        packet.putLong(SEQUENCE_OFFSET, sequence, BIG_ENDIAN);
        packet.putShort(COUNT_OFFSET, (short)count, BIG_ENDIAN);
    }

    /** Whether so many bytes are a header with a sequence from 1, and exactly the messages that it counts. */
    public static boolean isWellFormed(final DirectBuffer packet, final int length)
    {
        if (length < HEADER_LENGTH || sequence(packet) < 1 || sequence(packet) > Long.MAX_VALUE - END_OF_SESSION)
        {
            return false;
        }
        int missing = END_OF_SESSION == count(packet) ? 0 : count(packet);
        int index = HEADER_LENGTH;
        while (missing > 0 && index + PREFIX_LENGTH <= length)
        {
            index += PREFIX_LENGTH + messageLength(packet, index);
            missing--;
        }
        return 0 == missing && index == length;
    }

    /** The session's name, without padding on the right. It allocates, and {@link #isOfSession} does not. */
    public static String session(final DirectBuffer packet)
    {
        return Alpha.get(packet, 0, SESSION_LENGTH).stripTrailing();
    }

    /** Whether the packet names this session. */
    public static boolean isOfSession(final DirectBuffer packet, final String session)
    {
        for (int i = 0; i < SESSION_LENGTH; i++)
        {
            if (packet.getByte(i) != (i < session.length() ? session.charAt(i) : ' '))
            {
                return false;
            }
        }
        return true;
    }

    /** Of the first message, or of the next one if the packet has none. */
    public static long sequence(final DirectBuffer packet)
    {
        return packet.getLong(SEQUENCE_OFFSET, BIG_ENDIAN);
    }

    /** The number of messages, {@link #HEARTBEAT} or {@link #END_OF_SESSION}. */
    public static int count(final DirectBuffer packet)
    {
        return Short.toUnsignedInt(packet.getShort(COUNT_OFFSET, BIG_ENDIAN));
    }

    /** Reads the length that stands at an index. Its message follows {@link #PREFIX_LENGTH} bytes later. */
    public static int messageLength(final DirectBuffer buffer, final int index)
    {
        return Short.toUnsignedInt(buffer.getShort(index, BIG_ENDIAN));
    }

    /** Writes the length that stands before a message. */
    public static void putMessageLength(final MutableDirectBuffer buffer, final int index, final int length)
    {
        buffer.putShort(index, (short)length, BIG_ENDIAN);
    }
}
