package io.gavel.cluster.throttle;

import io.gavel.engine.rule.Limits;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.ThrottledCommandsEncoder;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Int2IntCounterMap;

/** What the leader remembers of a session's throttled commands until it logs them: their numbers and their owners. */
final class HeldCommands
{
    final long sessionId;
    final long termId;
    final boolean isOfGateway;
    /** When the commands before these were logged. */
    long loggedNs;

    private final Int2IntCounterMap countByOwner = new Int2IntCounterMap(0);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ThrottledCommandsEncoder encoder = new ThrottledCommandsEncoder();
    private long firstClientSeq;
    private int count;

    HeldCommands(final long sessionId, final long termId, final boolean isOfGateway, final long loggedNs)
    {
        this.sessionId = sessionId;
        this.termId = termId;
        this.isOfGateway = isOfGateway;
        this.loggedNs = loggedNs;
    }

    int count()
    {
        return count;
    }

    /** A command out of sequence, or beyond the window, is as if it was lost on the way: its client sends it again. */
    void add(final long clientSeq, final int ownerId)
    {
        if (0 == count)
        {
            firstClientSeq = clientSeq;
        }
        if (clientSeq == firstClientSeq + count && count < Limits.COMMAND_WINDOW)
        {
            count++;
            countByOwner.incrementAndGet(ownerId);
        }
    }

    /** Writes a ThrottledCommands, and gives its length in bytes. */
    int encode(final MutableDirectBuffer buffer, final int offset)
    {
        final ThrottledCommandsEncoder.OwnersEncoder rows = encoder.wrapAndApplyHeader(buffer, offset, header)
            .clientSeq(firstClientSeq).ownersCount(countByOwner.size());
        countByOwner.forEach((ownerId, ofOwner) -> rows.next().participantId(ownerId).commands(ofOwner));

        return header.encodedLength() + encoder.encodedLength();
    }

    void onLogged(final long nowNs)
    {
        loggedNs = nowNs;
        count = 0;
        countByOwner.clear();
    }
}
