package io.gavel.engine.participant;

import io.gavel.engine.id.Ids;
import io.gavel.engine.row.PagedRows;
import io.gavel.engine.row.SortedBytes;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.schema.KeyKind;
import io.gavel.schema.SnapshotApiKeyDecoder;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/** The keys by which gateways know the programs of traders, by ascending id. Gateways see to what each may do. */
public final class ApiKeys
{
    /** Keys of a venue without {@link Feature#KEY_ROWS}, and of one participant. */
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

    /** The keys of one moment. */
    public record Frozen(SortedBytes rows)
    {
        public void forEach(final Consumer<ApiKey> visitor)
        {
            for (int place = 0; place < rows.count(); place++)
            {
                visitor.accept(KeyRow.key(rows.at(place)));
            }
        }
    }

    private static final byte[][] NO_ROWS = {};

    private final Ids owners;
    // Invariant: these share the same rows. The last has only those that expire.
    private final SortedBytes byId = new SortedBytes(KeyRow.BY_ID);
    private final PagedRows<byte[]> soleOfOwner = new PagedRows<>();
    private final PagedRows<byte[][]> severalOfOwner = new PagedRows<>();
    private final SortedBytes byExpiry = new SortedBytes(KeyRow.BY_EXPIRY);
    private long addressBytes;

    ApiKeys(final Ids owners)
    {
        this.owners = owners;
    }

    /** A key, or null where there is none. */
    public ApiKey get(final String keyId)
    {
        final byte[] row = byId.get(KeyRow.ofId(keyId));
        return null == row ? null : KeyRow.key(row);
    }

    /** A key by its place in the order of ids, from 0. It is quick for a walk. */
    public ApiKey at(final int place)
    {
        return KeyRow.key(byId.at(place));
    }

    /** The first keys above an id. */
    public List<ApiKey> after(final String keyId, final int max)
    {
        return keys(byId.after(KeyRow.ofId(keyId), max));
    }

    /** A participant's keys by ascending id, in a new list. */
    public List<ApiKey> of(final int participantId)
    {
        return keys(Arrays.asList(rowsOf(participantId)));
    }

    /** The key that expires first, if it has by a log time; else null. */
    public ApiKey firstExpired(final long timeNs)
    {
        return 0 == byExpiry.count() || KeyRow.expireTimeNs(byExpiry.at(0)) > timeNs ? null :
            KeyRow.key(byExpiry.at(0));
    }

    public int count()
    {
        return byId.count();
    }

    /** What the addresses of all keys take. */
    public long addressBytes()
    {
        return addressBytes;
    }

    /** Whether a participant may have one more. The capacity is not asked. */
    public boolean hasRoomFor(final int participantId, final Behaviour behaviour)
    {
        return (count() < KEYS_MAX || behaviour.has(Feature.KEY_ROWS)) &&
            rowsOf(participantId).length < KEYS_PER_PARTICIPANT_MAX;
    }

    /** Adds a key, whose id must be free. */
    public void add(final ApiKey key)
    {
        final byte[] row = KeyRow.of(key);
        final byte[][] own = rowsOf(key.participantId());
        if (null != byId.get(row) || !owners.has(key.participantId()) || own.length >= KEYS_PER_PARTICIPANT_MAX)
        {
            throw new InvariantViolation("API key: expected an owner with room and a free id, actual " + key.keyId());
        }
        byId.add(row);
        setRows(key.participantId(), SortedBytes.with(own, row, KeyRow.BY_ID));
        addressBytes += KeyRow.addressBytes(row);
        if (0 != KeyRow.expireTimeNs(row))
        {
            byExpiry.add(row);
        }
    }

    /** Removes a key that is there. */
    public void remove(final ApiKey key)
    {
        final byte[] row = KeyRow.of(key);
        final byte[][] left = SortedBytes.without(rowsOf(key.participantId()), row, KeyRow.BY_ID);
        byId.remove(row);
        setRows(key.participantId(), left);
        addressBytes -= KeyRow.addressBytes(row);
        if (0 != KeyRow.expireTimeNs(row))
        {
            byExpiry.remove(row);
        }
    }

    /** The keys as they are now, by ascending id. Another thread may walk them while the venue goes on. */
    public Frozen freeze()
    {
        return new Frozen(byId.freeze());
    }

    private byte[][] rowsOf(final int participantId)
    {
        final int index = owners.has(participantId) ? owners.index(participantId) : Ids.SKIPPED;
        final byte[] sole = soleOfOwner.get(index);
        return null != sole ? new byte[][]{sole} : Objects.requireNonNullElse(severalOfOwner.get(index), NO_ROWS);
    }

    private void setRows(final int participantId, final byte[][] rows)
    {
        soleOfOwner.set(owners.index(participantId), 1 == rows.length ? rows[0] : null);
        severalOfOwner.set(owners.index(participantId), rows.length > 1 ? rows : null);
    }

    private static List<ApiKey> keys(final List<byte[]> rows)
    {
        final List<ApiKey> keys = new ArrayList<>();
        rows.forEach((row) -> keys.add(KeyRow.key(row)));
        return keys;
    }
}
