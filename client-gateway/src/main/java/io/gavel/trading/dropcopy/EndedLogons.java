package io.gavel.trading.dropcopy;

import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.PasswordSetDecoder;
import io.gavel.schema.RoleSetDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/** Which logons the venue's events have ended. It holds two numbers for each participant at most. For one thread. */
final class EndedLogons
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    // The newest such event, by participant.
    private final Long2LongHashMap changedSeq = new Long2LongHashMap(0);
    private final Long2LongHashMap disabledSeq = new Long2LongHashMap(0);

    /** True where the event may have ended a logon. */
    boolean onEvent(final int templateId, final DirectBuffer buffer, final int offset, final long eventSeq)
    {
        switch (templateId)
        {
            case PasswordSetDecoder.TEMPLATE_ID -> changedSeq.put(
                new PasswordSetDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), eventSeq);
            case RoleSetDecoder.TEMPLATE_ID -> changedSeq.put(
                new RoleSetDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), eventSeq);
            case ParticipantDisabledDecoder.TEMPLATE_ID -> disabledSeq.put(
                new ParticipantDisabledDecoder().wrapAndApplyHeader(buffer, offset, header).participantId(), eventSeq);
            default ->
            {
                return false;
            }
        }
        return true;
    }

    boolean contains(final Reader logon)
    {
        return changedSeq.get(logon.participantId()) > logon.eventSeq() ||
            disabledSeq.get(logon.participantId()) > logon.eventSeq() ||
            disabledSeq.get(logon.ofParticipantId()) > logon.eventSeq();
    }
}
