package io.gavel.client;

import io.gavel.schema.Role;

/**
 * Who is logged on, as the venue says.
 *
 * @param participantId   the venue's.
 * @param name            by which the participant logged on.
 * @param role            what the participant may do.
 * @param ofParticipantId whose executions a drop copy reader reads; else -1.
 * @param timeNs          log time of the answer, nanoseconds since 1970.
 * @param eventSeq        of the newest event when the venue answered: whoever has read up to it has seen the effects
 *                        of every command that was answered before the question.
 * @param isKilled        whether a kill switch binds the whole participant, whoever engaged it.
 * @param epoch           of the venue: 0 until its first restore.
 */
public record Identity(
    int participantId, String name, Role role, int ofParticipantId, long timeNs, long eventSeq, boolean isKilled,
    int epoch)
{
    /** At a venue that was never restored. */
    public Identity(final int participantId, final String name, final Role role, final int ofParticipantId,
        final long timeNs, final long eventSeq, final boolean isKilled)
    {
        this(participantId, name, role, ofParticipantId, timeNs, eventSeq, isKilled, 0);
    }
}
