package io.gavel.cluster.backup;

import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/**
 * What a venue will have that starts on restored files.
 *
 * @param leadershipTermId newest term of its log.
 * @param snapshotPosition log position of the snapshot that its nodes load, -1 where they execute the whole log.
 * @param stateHash        of the engine at that position, 16 hexadecimal digits.
 * @param businessHash     of the same state: what a venue shows again that has started on the files.
 * @param shardId          which shard the cluster is; empty in a venue without shards.
 */
public record RestoreResult(
    List<Path> directories,
    long logPosition,
    long leadershipTermId,
    long snapshotPosition,
    long eventSeq,
    long eventPosition,
    String stateHash,
    String businessHash,
    OptionalInt shardId)
{
    /** Copies the list. */
    public RestoreResult
    {
        directories = List.copyOf(directories);
    }
}
