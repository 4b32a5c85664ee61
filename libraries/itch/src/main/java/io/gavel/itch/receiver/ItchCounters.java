package io.gavel.itch.receiver;

/** What a receiver has been through. For the receiver's thread. */
public final class ItchCounters
{
    private final long[] counts = new long[Counter.values().length];
    private String problem;

    /** What is counted. */
    public enum Counter
    {
        /** Well-formed packets of all lines and request servers. */
        PACKETS,
        /** Packets that are truncated, or no MoldUDP64. */
        MALFORMED_PACKETS,
        /** Packets of a session that is not followed. */
        OTHER_SESSION_PACKETS,
        /** Messages that were taken in their turn, without those of snapshots. */
        MESSAGES,
        /** Messages that came again, as they do on a second line. */
        DUPLICATE_MESSAGES,
        /** Messages of a type that ITCH 5.0 does not have. They are skipped. */
        UNKNOWN_MESSAGES,
        /** Messages of a wrong length, and those that did not fit the books. */
        REFUSED_MESSAGES,
        /** Times that a message was missing. */
        GAPS,
        /** Requests for retransmission. */
        REQUESTS,
        /** Snapshots that were loaded. */
        SNAPSHOTS,
        /** Snapshots that were refused, broke off or took too long. */
        FAILED_SNAPSHOTS,
        /** Sessions that were followed. */
        SESSIONS
    }

    ItchCounters()
    {
    }

    public long get(final Counter counter)
    {
        return counts[counter.ordinal()];
    }

    /** Why recovery failed last, as a sentence that names no address; null if the receiver was live since. */
    public String problem()
    {
        return problem;
    }

    void add(final Counter counter, final long count)
    {
        counts[counter.ordinal()] += count;
    }

    void problem(final String sentence)
    {
        problem = sentence;
    }
}
