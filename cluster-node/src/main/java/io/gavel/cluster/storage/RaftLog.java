package io.gavel.cluster.storage;

import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * The replicated log of one node, entry by entry, from its recording. Each entry is of the leadership term that began
 * last in the log. The recording log has every term that began there but for the newest ones: a node that catches up
 * records the log first, and writes a term down when it executes its begin. A backup may lack any.
 */
public final class RaftLog implements AutoCloseable
{
    private final LogAdapter adapter;
    private final Consumer<Fault> faults;
    private final MessageReader messages;

    /**
     * Opens a log.
     *
     * @param to     position to stop at; {@link Long#MAX_VALUE} for the end.
     * @param faults takes what is wrong, and may throw; reading goes on at the next entry that is right.
     */
    public RaftLog(
        final NodeFiles files,
        final Recording recording,
        final RecordingLogFile recordingLog,
        final long from,
        final long to,
        final Consumer<Fault> faults)
    {
        adapter = new LogAdapter(termId ->
            termId >= recordingLog.lastTermId() || null != recordingLog.term(termId) || recordingLog.isOfBackup());
        this.faults = faults;
        messages = new MessageReader(files, recording, from, to, faults).mayEndInAPart();
    }

    /** Hands the next entry over: false at the end. */
    public boolean next(final LogConsumer consumer)
    {
        while (messages.next())
        {
            final String wrong = adapter.onEntry(messages.buffer(), messages.offset(), messages.length(),
                messages.position(), messages.isAfterCut(), consumer);
            if (null == wrong)
            {
                return true;
            }
            faults.accept(messages.faultHere(wrong, adapter.found(messages.length())));
        }
        return false;
    }

    /** The leadership term of the last entry: -1 where none was read. */
    public long leadershipTermId()
    {
        return adapter.leadershipTermId();
    }

    /** Where the last entry ends. */
    public long position()
    {
        return messages.position();
    }

    /** Where the last entry begins. */
    public long startPosition()
    {
        return messages.startPosition();
    }

    /** Names a fault at the last entry. */
    public Fault faultHere(final String expected, final String found)
    {
        return messages.faultHere(expected, found);
    }

    /** The file that was read last: a segment of the recording. */
    public Path file()
    {
        return messages.file();
    }

    @Override
    public void close()
    {
        messages.close();
    }
}
