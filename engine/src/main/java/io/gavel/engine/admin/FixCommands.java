package io.gavel.engine.admin;

import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.FixSession;
import io.gavel.engine.participant.FixSessions;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.schema.AdoptFixSessionDecoder;
import io.gavel.schema.DefineFixSessionDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RemoveFixSessionDecoder;
import io.gavel.schema.Role;
import io.gavel.venue.FixWire;

import java.util.Arrays;

import static io.gavel.schema.RejectReason.ALREADY_SO;
import static io.gavel.schema.RejectReason.NONE;

/** The commands that define FIX sessions. Each emits AdminReport and FixSessionChanged. */
final class FixCommands
{
    private final CommandContext context;
    private final FixSessions sessions;

    FixCommands(final CommandContext context)
    {
        this.context = context;
        sessions = context.venue.participants().fixSessions();
    }

    void onDefine(final DefineFixSessionDecoder command)
    {
        final byte[] definition = new byte[command.definitionLength()];
        command.getDefinition(definition, 0, definition.length);
        final boolean isName =
            Participants.isName(command.buffer(), command.offset() + DefineFixSessionDecoder.compIdEncodingOffset());
        define(isName ? NONE : RejectReason.INVALID_NAME, command.compId(), command.participantId(), definition);
    }

    /** A session that an operator has removed must not come back from a gateway's file. */
    void onAdopt(final AdoptFixSessionDecoder command)
    {
        final byte[] definition = new byte[command.definitionLength()];
        command.getDefinition(definition, 0, definition.length);
        final boolean isName =
            Participants.isName(command.buffer(), command.offset() + AdoptFixSessionDecoder.compIdEncodingOffset());
        final RejectReason ofName = null == sessions.named(command.compId()) ? NONE : ALREADY_SO;
        define(isName ? ofName : RejectReason.INVALID_NAME, command.compId(), command.participantId(), definition);
    }

    private void define(
        final RejectReason ofName, final String compId, final int participantId, final byte[] definition)
    {
        if (!context.answer(0, NONE == ofName ? check(compId, participantId, definition) : ofName))
        {
            return;
        }
        final FixSession former = sessions.named(compId);
        if (null != former && participantId != former.participantId())
        {
            context.events.fixSessionChanged(former.participantId(), former);
        }
        context.events.fixSessionChanged(participantId, sessions.define(compId, participantId, definition));
    }

    private RejectReason check(final String compId, final int participantId, final byte[] definition)
    {
        final Participant participant = context.venue.participants().get(participantId);
        if (!isFirstShard())
        {
            return RejectReason.WRONG_SHARD;
        }
        if (null == participant)
        {
            return RejectReason.UNKNOWN_PARTICIPANT;
        }
        if (Role.TRADER != participant.role())
        {
            return RejectReason.INVALID_ROLE;
        }
        if (0 == definition.length || definition.length > FixWire.DEFINITION_BYTES_MAX)
        {
            return RejectReason.INVALID_CREDENTIAL;
        }
        final FixSession former = sessions.get(FixWire.keyOf(compId));
        if (null == former || !former.isNamed())
        {
            final long bytes = Table.FIX_SESSION_BYTES + FixWire.JOURNAL_BYTES_MAX + definition.length;
            return null == former && sessions.isFull() ? RejectReason.TOO_MANY : checkRoom(bytes);
        }
        if (!compId.equals(former.compId()))
        {
            return RejectReason.DUPLICATE_NAME;
        }
        final boolean isSame =
            participantId == former.participantId() && Arrays.equals(definition, former.definition());
        return isSame ? ALREADY_SO : checkRoom(definition.length - former.definition().length);
    }

    // A stolen password can be replaced in a full venue.
    private RejectReason checkRoom(final long moreBytes)
    {
        return moreBytes <= 0 || context.hasRoomFor(Table.REFERENCE_DATA, moreBytes) ? NONE : RejectReason.TOO_MANY;
    }

    void onRemove(final RemoveFixSessionDecoder command)
    {
        final FixSession session = sessions.named(command.compId());
        final RejectReason reason = null == session || 0 == session.definition().length ? ALREADY_SO : NONE;
        if (context.answer(0, isFirstShard() ? reason : RejectReason.WRONG_SHARD))
        {
            sessions.remove(session);
            context.events.fixSessionChanged(session.participantId(), session);
        }
    }

    private boolean isFirstShard()
    {
        return 0 == context.venue.shards().ownId;
    }
}
