package io.gavel.engine.participant;

import io.gavel.engine.participant.ApiKeys.ApiKey;
import io.gavel.engine.row.SortedBytes.Order;
import io.gavel.schema.SnapshotApiKeyDecoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.Arrays;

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

    static final Order BY_ID = (one, other) -> Arrays.compareUnsigned(one, 0, OWNER, other, 0, OWNER);
    static final Order BY_EXPIRY = (one, other) -> expireTimeNs(one) == expireTimeNs(other) ?
        BY_ID.compare(one, other) : Long.compare(expireTimeNs(one), expireTimeNs(other));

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
        final UnsafeBuffer row = new UnsafeBuffer(Arrays.copyOf(ofId(key.keyId()), ADDRESSES + addressBytes));
        row.putInt(OWNER, key.participantId());
        row.putByte(MAY_WITHDRAW, (byte)(key.mayWithdraw() ? 1 : 0));
        row.putBytes(KIND, terms, 0, ADDRESSES_IN_TERMS);
        row.putBytes(CREDENTIAL, terms, CREDENTIAL_IN_TERMS, ADDRESSES - CREDENTIAL);
        row.putBytes(ADDRESSES, terms, ADDRESSES_IN_TERMS, addressBytes);
        return row.byteArray();
    }

    static ApiKey key(final byte[] row)
    {
        final UnsafeBuffer fields = new UnsafeBuffer(row);
        final byte[] terms = new byte[ApiKeys.TERMS_LENGTH];
        fields.getBytes(KIND, terms, 0, ADDRESSES_IN_TERMS);
        fields.getBytes(ADDRESSES, terms, ADDRESSES_IN_TERMS, addressBytes(row));
        fields.getBytes(CREDENTIAL, terms, CREDENTIAL_IN_TERMS, ADDRESSES - CREDENTIAL);
        return new ApiKey(fields.getStringWithoutLengthAscii(0, unpadded(row, 0, OWNER)), fields.getInt(OWNER), terms,
            1 == row[MAY_WITHDRAW]);
    }

    static long expireTimeNs(final byte[] row)
    {
        return new UnsafeBuffer(row).getLong(CREDENTIAL - Long.BYTES, ByteOrder.LITTLE_ENDIAN);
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
