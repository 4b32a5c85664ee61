package io.gavel.proof;

import io.gavel.crypto.Crypto;

import java.security.DigestException;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * The frame in which a session's messages go to the leader, and its HMAC-SHA-256 under one key. Little endian:
 *
 * <pre>
 *    0  8 bytes   a header of Aeron Cluster's schema, with a template id that Aeron does not have
 *    8  int64     leadership term
 *   16  int64     session
 *   24  int64     counter, which rises under one key
 *   32            messages, each behind its length as an int32
 *  end  16 bytes  the first half of the HMAC of all before
 * </pre>
 *
 * An instance is for one thread. It computes RFC 2104 from a digest, as the JDK's Mac allocates for each message.
 */
public final class Envelope
{
    /** Template id of an envelope with messages. One without any keeps the session alive. */
    public static final int MESSAGES = 1000;

    /** Template id of an envelope that closes the session. */
    public static final int CLOSE = 1001;

    /** Aeron's own frames of a session have the term and the session at the same offsets. */
    public static final int TERM_OFFSET = 8;
    public static final int SESSION_OFFSET = 16;
    public static final int COUNTER_OFFSET = 24;
    public static final int HEADER_LENGTH = 32;
    public static final int MAC_LENGTH = 16;

    private static final int BLOCK_LENGTH = 64;
    private static final int DIGEST_LENGTH = 32;

    private final byte[] innerPad;
    private final byte[] outerPad;
    private final byte[] mac = new byte[DIGEST_LENGTH];
    private final MessageDigest sha256;

    /** For a key of at most 64 bytes. */
    public Envelope(final byte[] key)
    {
        innerPad = padded(key, 0x36);
        outerPad = padded(key, 0x5C);
        sha256 = Crypto.sha256();
    }

    private static byte[] padded(final byte[] key, final int pad)
    {
        final byte[] block = Arrays.copyOf(key, BLOCK_LENGTH);
        for (int i = 0; i < block.length; i++)
        {
            block[i] ^= (byte)pad;
        }
        return block;
    }

    /** Writes the MAC behind the first bytes of a frame, and gives the frame's length. */
    public int seal(final byte[] frame, final int length)
    {
        compute(frame, length);
        System.arraycopy(mac, 0, frame, length, MAC_LENGTH);
        return length + MAC_LENGTH;
    }

    /** Whether a frame ends with its MAC. The time does not depend on where they differ. */
    public boolean isSealed(final byte[] frame, final int length)
    {
        if (length < HEADER_LENGTH + MAC_LENGTH)
        {
            return false;
        }
        compute(frame, length - MAC_LENGTH);
        int difference = 0;
        for (int i = 0; i < MAC_LENGTH; i++)
        {
            difference |= mac[i] ^ frame[length - MAC_LENGTH + i];
        }
        return 0 == difference;
    }

    private void compute(final byte[] frame, final int length)
    {
        try
        {
            sha256.update(innerPad);
            sha256.update(frame, 0, length);
            sha256.digest(mac, 0, DIGEST_LENGTH);
            sha256.update(outerPad);
            sha256.update(mac);
            sha256.digest(mac, 0, DIGEST_LENGTH);
        }
        catch (final DigestException e)
        {
            throw new IllegalStateException("SHA-256 has " + DIGEST_LENGTH + " bytes", e);
        }
    }
}
