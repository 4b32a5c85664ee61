package io.gavel.ops.carry;

import io.gavel.engine.table.SaltedHash;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.schema.SnapshotRequestKeysDecoder;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Keeps request keys working. A snapshot has only a digest of each request, which names the asset in the old way. The
 * event of the request has its content, from which both the old digest and today's follow.
 */
final class KeyedRequests
{
    private final Set<Long> oldDigests = new HashSet<>();
    private final Map<Long, Request> byOldDigest = new HashMap<>();

    /** Today's digest of a request, and the unit of its old result. */
    record Request(long digest, AssetMap.Unit unit)
    {
    }

    void expect(final OldMessage record)
    {
        record.rows().forEach(row ->
            oldDigests.add(row.getLong(SnapshotRequestKeysDecoder.KeysDecoder.digestEncodingOffset())));
    }

    /** Takes a movement in its old terms. The receiver is 0 for a deposit or a withdrawal. */
    void onMovement(final int command, final long account, final long receiver, final long amount, final int key,
        final AssetMap.Unit unit)
    {
        final long oldDigest = digest(command, account, amount, key, receiver);
        if (oldDigests.contains(oldDigest))
        {
            byOldDigest.put(oldDigest, new Request(
                digest(OldIds.command(command), account, unit.minor(amount), unit.asset().assetId(), receiver), unit));
        }
    }

    Request find(final long requestKey, final long oldDigest)
    {
        return Optional.ofNullable(byOldDigest.get(oldDigest)).orElseThrow(() -> new CommandFailure(
            "the snapshot has request key " + requestKey + ", and no event has its movement: upgrade another node"));
    }

    private static long digest(final int command, final long... content)
    {
        return LongStream.of(content).reduce(command, (digest, value) -> SaltedHash.mix(value, digest));
    }
}
