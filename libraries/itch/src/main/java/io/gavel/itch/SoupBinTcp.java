package io.gavel.itch;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import static java.nio.ByteOrder.BIG_ENDIAN;

/**
 * The packets of SoupBinTCP 3.0: a length, a type and a payload. Each method takes the index of the packet's first
 * byte, and each that writes returns the packet's whole length.
 */
public final class SoupBinTcp
{
    /** In bytes. The payload begins here. */
    public static final int HEADER_LENGTH = 3;

    public static final char DEBUG = '+';
    public static final char LOGIN_REQUEST = 'L';
    public static final char CLIENT_HEARTBEAT = 'R';
    public static final char LOGOUT_REQUEST = 'O';
    public static final char LOGIN_ACCEPTED = 'A';
    public static final char LOGIN_REJECTED = 'J';
    public static final char SEQUENCED_DATA = 'S';
    public static final char SERVER_HEARTBEAT = 'H';
    public static final char END_OF_SESSION = 'Z';

    /** The payload of a rejection: name or password is wrong. */
    public static final char NOT_AUTHORIZED = 'A';

    /** The payload of a rejection: the session cannot be had now. */
    public static final char SESSION_NOT_AVAILABLE = 'S';

    /** In characters. */
    public static final int USERNAME_LENGTH = 6;

    /** In characters. */
    public static final int PASSWORD_LENGTH = 10;

    private static final int SESSION_LENGTH = MoldUdp64.SESSION_LENGTH;
    private static final int NUMBER_LENGTH = 20;
    private static final int PASSWORD_OFFSET = HEADER_LENGTH + USERNAME_LENGTH;
    private static final int REQUESTED_SESSION_OFFSET = PASSWORD_OFFSET + PASSWORD_LENGTH;
    private static final int REQUESTED_SEQUENCE_OFFSET = REQUESTED_SESSION_OFFSET + SESSION_LENGTH;
    private static final int LOGIN_REQUEST_LENGTH = REQUESTED_SEQUENCE_OFFSET + NUMBER_LENGTH;
    private static final int LOGIN_ACCEPTED_LENGTH = HEADER_LENGTH + SESSION_LENGTH + NUMBER_LENGTH;
    private static final char END_OF_SNAPSHOT = 'G';

    /**
     * What a client logs on with, without padding.
     *
     * @param session  empty for the current one.
     * @param sequence of the first message that it wants.
     */
    public record Login(String username, String password, String session, long sequence)
    {
        @Override
        public String toString()
        {
            return "Login[" + username + "]";
        }
    }

    private SoupBinTcp()
    {
    }

    /** The whole packet's length, which its first two bytes tell. Below {@link #HEADER_LENGTH} it is malformed. */
    public static int packetLength(final DirectBuffer buffer, final int index)
    {
        return Short.BYTES + Short.toUnsignedInt(buffer.getShort(index, BIG_ENDIAN));
    }

    /** The packet's type. */
    public static char type(final DirectBuffer buffer, final int index)
    {
        return (char)Byte.toUnsignedInt(buffer.getByte(index + Short.BYTES));
    }

    /** Writes a header. The caller writes the payload. */
    public static int putHeader(
        final MutableDirectBuffer buffer, final int index, final char type, final int payloadLength)
    {
        buffer.putShort(index, (short)(1 + payloadLength), BIG_ENDIAN);
        buffer.putByte(index + Short.BYTES, (byte)type);
        return HEADER_LENGTH + payloadLength;
    }

    /** Writes a login request. Text that does not fit throws an {@link IllegalArgumentException}. */
    public static int putLogin(final MutableDirectBuffer buffer, final int index, final Login login)
    {
        Alpha.putLeft(buffer, index + HEADER_LENGTH, USERNAME_LENGTH, login.username());
        Alpha.putLeft(buffer, index + PASSWORD_OFFSET, PASSWORD_LENGTH, login.password());
        Alpha.putRight(buffer, index + REQUESTED_SESSION_OFFSET, SESSION_LENGTH, login.session());
        Alpha.putRight(buffer, index + REQUESTED_SEQUENCE_OFFSET, NUMBER_LENGTH, Long.toString(login.sequence()));
        return putHeader(buffer, index, LOGIN_REQUEST, LOGIN_REQUEST_LENGTH - HEADER_LENGTH);
    }

    /** Reads a login request; null if the packet is none. */
    public static Login login(final DirectBuffer buffer, final int index)
    {
        if (!is(buffer, index, LOGIN_REQUEST, LOGIN_REQUEST_LENGTH))
        {
            return null;
        }
        final long sequence = Alpha.getNumber(buffer, index + REQUESTED_SEQUENCE_OFFSET, NUMBER_LENGTH);
        return sequence < 0 ? null : new Login(
            Alpha.get(buffer, index + HEADER_LENGTH, USERNAME_LENGTH).strip(),
            Alpha.get(buffer, index + PASSWORD_OFFSET, PASSWORD_LENGTH).strip(),
            Alpha.get(buffer, index + REQUESTED_SESSION_OFFSET, SESSION_LENGTH).strip(),
            sequence);
    }

    /** Accepts a login to a session, whose messages follow from sequence 1. */
    public static int putAccepted(final MutableDirectBuffer buffer, final int index, final String session)
    {
        Alpha.putRight(buffer, index + HEADER_LENGTH, SESSION_LENGTH, session);
        Alpha.putRight(buffer, index + HEADER_LENGTH + SESSION_LENGTH, NUMBER_LENGTH, "1");
        return putHeader(buffer, index, LOGIN_ACCEPTED, LOGIN_ACCEPTED_LENGTH - HEADER_LENGTH);
    }

    /** The session that a login was accepted to; null if the packet is no acceptance. */
    public static String acceptedSession(final DirectBuffer buffer, final int index)
    {
        return is(buffer, index, LOGIN_ACCEPTED, LOGIN_ACCEPTED_LENGTH) ?
            Alpha.get(buffer, index + HEADER_LENGTH, SESSION_LENGTH).strip() : null;
    }

    /** Rejects a login, as {@link #NOT_AUTHORIZED} or {@link #SESSION_NOT_AVAILABLE}. */
    public static int putRejected(final MutableDirectBuffer buffer, final int index, final char reason)
    {
        buffer.putByte(index + HEADER_LENGTH, (byte)reason);
        return putHeader(buffer, index, LOGIN_REJECTED, 1);
    }

    /** Writes GLIMPSE's last message, {@code G}, with the sequence at which the live feed goes on. */
    public static int putEndOfSnapshot(final MutableDirectBuffer buffer, final int index, final long nextSequence)
    {
        buffer.putByte(index + HEADER_LENGTH, (byte)END_OF_SNAPSHOT);
        Alpha.putRight(buffer, index + HEADER_LENGTH + 1, NUMBER_LENGTH, Long.toString(nextSequence));
        return putHeader(buffer, index, SEQUENCED_DATA, 1 + NUMBER_LENGTH);
    }

    /** The sequence at which the live feed goes on, if the packet ends a snapshot; else below 1. */
    public static long endOfSnapshot(final DirectBuffer buffer, final int index)
    {
        final boolean isEnd = is(buffer, index, SEQUENCED_DATA, HEADER_LENGTH + 1 + NUMBER_LENGTH) &&
            END_OF_SNAPSHOT == buffer.getByte(index + HEADER_LENGTH);
        return isEnd ? Alpha.getNumber(buffer, index + HEADER_LENGTH + 1, NUMBER_LENGTH) : -1;
    }

    private static boolean is(final DirectBuffer buffer, final int index, final char type, final int length)
    {
        return length == packetLength(buffer, index) && type == type(buffer, index);
    }
}
