package io.gavel.cluster.consensus;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the messages of an election that Gavel encodes in Aeron's place. A canvass and a request for votes carry flags
 * in the patch number of Aeron's protocol version. Aeron does not read that number.
 */
final class MemberMessages
{
    /** In a canvass: the member's log is in doubt. */
    static final int IN_DOUBT = 0x80;

    /** In a canvass: the member has lost the record of its votes. */
    static final int LOST_VOTES = 0x20;

    /** In a canvass: the member asks whether an epoch has begun after its last term. */
    static final int ASKS_FOR_EPOCH = 0x10;

    /**
     * In every canvass. Without these flags, a node of 0.5.0 takes the member for one that stores no terms (0x40),
     * compares no first entries (0x08) and confirms no leader (0x04).
     */
    static final int KEEPS_ALL_RULES = 0x40 | 0x08 | 0x04;

    /** In every announcement, in the highest byte of its application version. A node of 0.5.0 then asks the others. */
    static final int LEADER_CONFIRMS = 1 << 24;

    /** In a request for votes: the candidate will begin an epoch. */
    static final int PROMISES_EPOCH = 0x80;

    /** In a request for votes: the candidate will lead only with the votes of all members. */
    static final int BALLOT_OF_ALL = 0x20;

    /** Among Aeron's flags of an append position: the follower has stored the term, and not yet joined the log. */
    static final short NOT_JOINED = 0x80;

    /** Among the same flags: the follower is taking a snapshot. */
    static final short IN_SNAPSHOT = 0x40;

    private static final int SEND_ATTEMPTS = 3;

    private MemberMessages()
    {
    }

    static boolean has(final int flags, final int flag)
    {
        return 0 != (flags & flag);
    }

    static UnsafeBuffer newMessage(final int blockLength)
    {
        return new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength]);
    }

    /** False if the member does not take it now. */
    static boolean send(final ExclusivePublication publication, final UnsafeBuffer message)
    {
        for (int i = 0; i < SEND_ATTEMPTS && null != publication; i++)
        {
            final long result = publication.offer(message);
            if (result > 0)
            {
                return true;
            }
            if (Publication.CLOSED == result || Publication.MAX_POSITION_EXCEEDED == result)
            {
                throw new ClusterException("a member cannot be written to: " + Publication.errorString(result));
            }
        }
        return false;
    }
}
