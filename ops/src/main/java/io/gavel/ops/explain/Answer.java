package io.gavel.ops.explain;

import java.util.Map;

/**
 * Where the answer to a command waited.
 *
 * @param eventSeq of the answer.
 * @param commands how many went the same way together.
 * @param beginNs  since 1970.
 * @param hopsNs   without the hops that were not seen.
 */
public record Answer(long eventSeq, long commands, long beginNs, long totalNs, Map<Hop, Long> hopsNs)
{
    /** The parts of a command's way, in their order. */
    public enum Hop
    {
        /** From when it was due until the client library has it. */
        CLIENT,
        /** Until the leader appends it to the log. */
        INGRESS,
        /** Until the leader's archive has written it. */
        LEADERS_LOG,
        /** Until the leader knows that a majority has. */
        FOLLOWER,
        /** Until the service begins it. */
        QUEUE,
        /** In the service, with the commands that were appended at the same time. */
        SERVICE,
        /** The service waits for room in the event stream. */
        EVENT_STREAM,
        /** Until the client has the answer. */
        EGRESS
    }

    long endNs()
    {
        return beginNs + totalNs;
    }
}
