package io.gavel.venue;

/**
 * How far a node's recorded events cover its log.
 *
 * @param endPosition    of the node's log, committed or not.
 * @param servedPosition the events of all entries up to here are recorded; -1 until the node has caught up with a
 *                       leader since its start.
 */
public record LogProgress(long endPosition, long servedPosition)
{
    /** As a node answers {@link ConsumerCalls#PROGRESS}. */
    public String line()
    {
        return endPosition + " " + servedPosition;
    }

    static LogProgress parse(final String line)
    {
        final String[] words = line.split(" ");
        return new LogProgress(Long.parseLong(words[0]), Long.parseLong(words[1]));
    }
}
