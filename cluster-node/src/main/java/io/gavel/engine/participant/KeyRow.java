package io.gavel.engine.participant;

import io.gavel.engine.participant.ApiKeys.ApiKey;
import io.gavel.schema.SnapshotApiKeyDecoder;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;

/** An API key in one array. Its addresses come last and without their padding, as most keys have none. */
final class KeyRow
{
    // In the terms, which are kind, rights, expiry, addresses and credential.
    private static final int ADDRESSES_IN_TERMS = 2 + Long.BYTES;
    private static final int CREDENTIAL_IN_TERMS = ADDRESSES_IN_TERMS + SnapshotApiKeyDecoder.addressesLength();

    // In a row, which begins with the id.
    private static final int OWNER = Participants.NAME_LENGTH;
    private static final int MAY_WITHDRAW = OWNER + Integer.BYTES;
    private static final int KIND = MAY_WITHDRAW + 1;
    private static final int CREDENTIAL = KIND + ADDRESSES_IN_TERMS;
    private static final int ADDRESSES = CREDENTIAL + SnapshotApiKeyDecoder.credentialLength();

    static final Comparator<byte[]> BY_ID = (one, other) -> Arrays.compareUnsigned(one, 0, OWNER, other, 0, OWNER);
    static final Comparator<byte[]> BY_EXPIRY = Comparator.comparingLong(KeyRow::expireTimeNs).thenComparing(BY_ID);

    private KeyRow()
    {
    }

    /** Enough of a row to search by. */
    static byte[] ofId(final String keyId)
    {
        final byte[] id = new byte[OWNER];
        for (int i = 0; i < Math.min(OWNER, keyId.length()); i++)
        {
            id[i] = (byte)keyId.charAt(i);
        }
        return id;
    }

    static byte[] of(final ApiKey key)
    {
        final byte[] terms = key.terms();
        final int addressBytes = unpadded(terms, ADDRESSES_IN_TERMS, CREDENTIAL_IN_TERMS);
        return ByteBuffer.allocate(ADDRESSES + addressBytes).put(ofId(key.keyId())).putInt(key.participantId())
            .put((byte)(key.mayWithdraw() ? 1 : 0)).put(terms, 0, ADDRESSES_IN_TERMS)
            .put(terms, CREDENTIAL_IN_TERMS, ADDRESSES - CREDENTIAL).put(terms, ADDRESSES_IN_TERMS, addressBytes)
            .array();
    }

    static ApiKey key(final byte[] row)
    {
        final byte[] terms = ByteBuffer.allocate(ApiKeys.TERMS_LENGTH).put(row, KIND, ADDRESSES_IN_TERMS)
            .put(row, ADDRESSES, addressBytes(row)).put(CREDENTIAL_IN_TERMS, row, CREDENTIAL, ADDRESSES - CREDENTIAL)
            .array();
        return new ApiKey(new String(row, 0, unpadded(row, 0, OWNER), StandardCharsets.US_ASCII),
            ByteBuffer.wrap(row).getInt(OWNER), terms, 1 == row[MAY_WITHDRAW]);
    }

    static long expireTimeNs(final byte[] row)
    {
        return ByteBuffer.wrap(row).order(ByteOrder.LITTLE_ENDIAN).getLong(CREDENTIAL - Long.BYTES);
    }

    static int addressBytes(final byte[] row)
    {
        return row.length - ADDRESSES;
    }

    private static int unpadded(final byte[] bytes, final int from, final int to)
    {
        int end = to;
        while (end > from && 0 == bytes[end - 1])
        {
            end--;
        }
        return end - from;
    }
}
