package io.gavel.cluster.storage;

import java.util.Comparator;

/**
 * Where the log of a stopped node or backup ends. Of two logs of one venue, the later one has all that the other has
 * committed, as in an election.
 *
 * @param term     the leader's term of its last entry; -1 for a directory without a log.
 * @param position in bytes. A damaged log ends at the damage.
 */
public record LogEnd(long term, long position) implements Comparable<LogEnd>
{
    /** Reads a directory whose lock the caller has, or that nobody else uses. */
    public static LogEnd of(final NodeFiles files)
    {
        final NodeStorage storage = files.recordingLog().toFile().length() > 0 ? NodeStorage.read(files) : null;
        if (null == storage || null == storage.log())
        {
            return new LogEnd(-1, 0);
        }
        final long position = storage.endOf(storage.log(), (fault) ->
        {
            // The reading ends there. Whoever loads the log names the fault.
        });
        // An election notes a term before the log has an entry of it.
        return new LogEnd(storage.recordingLog().terms().stream()
            .filter((term) -> term.termBaseLogPosition() < position)
            .mapToLong(RecordingLogFile.Entry::leadershipTermId).max().orElse(-1), position);
    }

    @Override
    public int compareTo(final LogEnd other)
    {
        return Comparator.comparingLong(LogEnd::term).thenComparingLong(LogEnd::position).compare(this, other);
    }
}
