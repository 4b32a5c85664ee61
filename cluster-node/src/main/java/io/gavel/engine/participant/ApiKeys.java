package io.gavel.engine.participant;

import io.gavel.engine.InvariantViolation;
import io.gavel.schema.KeyKind;
import io.gavel.schema.SnapshotApiKeyDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The keys by which gateways know the programs of traders, by ascending id. Gateways see to what each may do. */
public final class ApiKeys
{
    /** Keys of the venue, and of one participant. */
    public static final int KEYS_MAX = 65_536;
    public static final int KEYS_PER_PARTICIPANT_MAX = 32;

    /** Bytes from a key's kind to the end of its credential, which every message has alike. */
    public static final int TERMS_LENGTH = SnapshotApiKeyDecoder.credentialEncodingOffset() +
        SnapshotApiKeyDecoder.credentialEncodingLength() - SnapshotApiKeyDecoder.kindEncodingOffset();

    /**
     * A key.
     *
     * @param terms kind, rights, expiry, addresses and credential as they were sent.
     */
    public record ApiKey(String keyId, int participantId, byte[] terms, boolean mayWithdraw)
    {
        /** With the terms that a message has from an offset on. */
        public static ApiKey of(final String keyId, final int participantId, final DirectBuffer message,
            final int termsOffset, final boolean mayWithdraw)
        {
            final byte[] terms = new byte[TERMS_LENGTH];
            message.getBytes(termsOffset, terms);
            return new ApiKey(keyId, participantId, terms, mayWithdraw);
        }

        public int kindRaw()
        {
            return terms[0];
        }

        public int rightsRaw()
        {
            return terms[at(SnapshotApiKeyDecoder.rightsEncodingOffset())];
        }

        public boolean hasExpired(final long nowNs)
        {
            final long expireTimeNs = new UnsafeBuffer(terms)
                .getLong(at(SnapshotApiKeyDecoder.expireTimeNsEncodingOffset()), ByteOrder.LITTLE_ENDIAN);
            return 0 != expireTimeNs && expireTimeNs <= nowNs;
        }

        /** Whether another key has the same terms. A secret is not compared, as each sealing gives other bytes. */
        public boolean isLike(final ApiKey other)
        {
            final int length = KeyKind.HMAC_SHA256.value() == kindRaw() ?
                at(SnapshotApiKeyDecoder.credentialEncodingOffset()) : TERMS_LENGTH;
            return mayWithdraw == other.mayWithdraw && Arrays.equals(terms, 0, length, other.terms, 0, length);
        }

        private static int at(final int snapshotOffset)
        {
            return snapshotOffset - SnapshotApiKeyDecoder.kindEncodingOffset();
        }
    }

    private final List<ApiKey> sorted = new ArrayList<>();
    private final Int2IntCounterMap countByParticipant = new Int2IntCounterMap(0);

    /** How many keys have an id below this one: the place of the key where it is there. */
    public int countBelow(final String keyId)
    {
        int from = 0;
        int to = sorted.size();
        while (from < to)
        {
            final int middle = from + to >>> 1;
            final boolean isBelow = sorted.get(middle).keyId().compareTo(keyId) < 0;
            from = isBelow ? middle + 1 : from;
            to = isBelow ? to : middle;
        }
        return from;
    }

    /** A key, or null where there is none. */
    public ApiKey get(final String keyId)
    {
        final int at = countBelow(keyId);
        return at < count() && sorted.get(at).keyId().equals(keyId) ? sorted.get(at) : null;
    }

    /** A key by its place in the order of ids, from 0. */
    public ApiKey at(final int place)
    {
        return sorted.get(place);
    }

    public int count()
    {
        return sorted.size();
    }

    /** Whether a participant may have one more. */
    public boolean hasRoomFor(final int participantId)
    {
        return count() < KEYS_MAX && countByParticipant.get(participantId) < KEYS_PER_PARTICIPANT_MAX;
    }

    /** Adds a key, whose id must be free. */
    public void add(final ApiKey key)
    {
        if (null != get(key.keyId()) || !hasRoomFor(key.participantId()))
        {
            throw new InvariantViolation("API key: expected room and an id that is free, actual " + key.keyId());
        }
        sorted.add(countBelow(key.keyId()), key);
        countByParticipant.incrementAndGet(key.participantId());
    }

    /** Removes a key that is there. */
    public void remove(final ApiKey key)
    {
        sorted.remove(countBelow(key.keyId()));
        countByParticipant.decrementAndGet(key.participantId());
    }
}
