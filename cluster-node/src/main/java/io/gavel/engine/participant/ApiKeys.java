package io.gavel.engine.participant;

import io.gavel.engine.InvariantViolation;
import io.gavel.schema.SnapshotApiKeyDecoder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.collections.Int2IntCounterMap;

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
    public record ApiKey(String keyId, int participantId, byte[] terms)
    {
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
