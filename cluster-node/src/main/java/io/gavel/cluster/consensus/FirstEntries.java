package io.gavel.cluster.consensus;

import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.LogConsumer;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.RaftLog;
import java.util.function.Consumer;

/**
 * Reads when a term's first entry was written. Only one leader writes entries of a term, unless somebody has put older
 * copies of most nodes' directories back: those elect leaders under used numbers. The time tells such terms apart.
 */
final class FirstEntries implements LogConsumer
{
    private final NodeFiles files;
    private final Consumer<Fault> faults;
    // Of the entry that was read last.
    private long readTermId = Long.MIN_VALUE;
    private long readTimeNs;

    /** A damaged entry is told to the consumer, and stops no election. */
    FirstEntries(final NodeFiles files, final Consumer<Fault> faults)
    {
        this.faults = faults;
        this.files = files;
    }

    /**
     * In nanoseconds; {@link TermTable#UNKNOWN} if the log does not have that entry.
     *
     * @param recordedEnd a position up to which the log is in its files.
     */
    long timeOf(final long termId, final TermTable terms, final long recordedEnd)
    {
        if (termId < 0 || !terms.hasEntries(termId, recordedEnd))
        {
            return TermTable.UNKNOWN;
        }
        if (termId != readTermId)
        {
            read(terms.baseOf(termId), recordedEnd);
        }
        return termId == readTermId ? readTimeNs : TermTable.UNKNOWN;
    }

    private void read(final long from, final long to)
    {
        final NodeStorage storage = NodeStorage.read(files);
        if (null != storage.log() && from >= storage.log().startPosition())
        {
            try (RaftLog log = storage.openLog(from, to, faults))
            {
                log.next(this);
            }
        }
    }

    @Override
    public void onNewLeadershipTerm(
        final long position, final long termId, final int leaderNodeId, final int appVersion, final long timestampNs)
    {
        readTermId = termId;
        readTimeNs = timestampNs;
    }
}
