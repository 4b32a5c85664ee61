package io.gavel.trading.dropcopy;

import io.gavel.schema.Role;

/**
 * Who logged on, as the cluster says.
 *
 * @param ofParticipantId whose executions a drop copy reader reads; else -1.
 * @param eventSeq        the newest event when the cluster said so.
 */
public record Reader(int participantId, int ofParticipantId, Role role, String name, long eventSeq)
{
    /** Where somebody may not read. */
    public static final int NOBODY = -1;

    /**
     * Whose executions the reader gets.
     *
     * @param asked participant that it named, or {@link #NOBODY}.
     * @return a participant, or {@link #NOBODY} where it may not read what it asked for.
     */
    public int executionsOf(final int asked)
    {
        final int own = switch (role)
        {
            case DROP_COPY_READER -> ofParticipantId;
            case TRADER, OPERATOR -> participantId;
            default -> NOBODY;
        };
        return Role.OPERATOR == role && NOBODY != asked ? asked : NOBODY == asked || own == asked ? own : NOBODY;
    }
}
