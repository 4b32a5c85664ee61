package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.Connection;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.participant.StaffLogons.Pass;
import io.gavel.engine.session.Connections;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.GrantPassDecoder;
import io.gavel.schema.PassSetEncoder;
import io.gavel.schema.RejectReason;

import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

import static io.gavel.schema.RejectReason.INVALID_CREDENTIAL;
import static io.gavel.schema.RejectReason.INVALID_ROLE;
import static io.gavel.schema.RejectReason.INVALID_TIMEOUT;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_PERMITTED;
import static io.gavel.schema.RejectReason.TOO_MANY;
import static io.gavel.schema.RejectReason.UNKNOWN_PARTICIPANT;

/** Gives and ends the passes of staff. A session ends when the pass or password that opened it stops counting. */
final class Passes
{
    private final CommandContext context;
    private final EngineOutput output;
    private final Connections connections;
    private final Participants participants;
    private final StaffLogons staff;

    Passes(final CommandContext context, final EngineOutput output, final Connections connections)
    {
        this.context = context;
        this.output = output;
        this.connections = connections;
        participants = context.venue.participants();
        staff = participants.staff();
    }

    /** Emits AdminReport, and PassSet where a pass begins or ends. */
    void onGrant(final GrantPassDecoder command)
    {
        final int id = command.participantId();
        final Participant person = participants.get(id);
        final long durationNs = command.durationNs();
        final Pass pass = new Pass(id, new byte[Participants.KEY_LENGTH], context.venue.timeNs() + durationNs,
            context.venue.eventSeq() * Timers.COUNT + Timers.PASS);
        command.getStoredKey(pass.storedKey(), 0, Participants.KEY_LENGTH);
        final Pass old = staff.pass(id, pass.id());
        final RejectReason reason =
            !staff.isConsole(participants.get(context.participantId())) ? NOT_PERMITTED :
            null == person ? UNKNOWN_PARTICIPANT :
            0 == durationNs ? NONE :
            durationNs < 0 || durationNs > StaffLogons.PASS_NS_MAX ? INVALID_TIMEOUT :
            !isAsChecked(person, command) ? INVALID_CREDENTIAL :
            !canHaveOne(person) || !staff.rule(id).isPersonal() ? INVALID_ROLE :
            null != old || hasRoom(id) ? NONE : TOO_MANY;
        if (!context.answer(null != old && 0 != durationNs ? 0 : 1, reason))
        {
            return;
        }
        if (0 == durationNs)
        {
            end((each) -> each == old, context.sessionId());
            return;
        }
        if (null == old)
        {
            context.events.begin(new PassSetEncoder()).participantId(id).expireTimeNs(pass.expireTimeNs());
        }
        else
        {
            remove(old);
        }
        staff.passes.add(pass);
        output.onTimerWanted(pass.timerId(), pass.expireTimeNs());
        output.onCredential(person.credential());
    }

    // Otherwise a renewal would bring back a pass that a new password, a new role or a reset has ended.
    private boolean isAsChecked(final Participant person, final GrantPassDecoder command)
    {
        final byte[] salt = new byte[Participants.SALT_LENGTH];
        command.getSalt(salt, 0, salt.length);
        return !person.isDisabled() && person.role().value() == command.roleRaw() &&
            staff.rule(person.participantId()).factorId() == command.factorId() &&
            Arrays.equals(person.credential().salt(), salt);
    }

    /** The state does not have the salt of the password in the nodes' configuration. */
    static boolean canHaveOne(final Participant person)
    {
        return StaffLogons.isStaff(person.role()) && 0 != person.credential().iterations();
    }

    private boolean hasRoom(final int participantId)
    {
        return staff.passes.size() < StaffLogons.PASSES_MAX &&
            staff.passesOf(participantId).size() < StaffLogons.PASSES_OF_ONE_MAX;
    }

    void onTimer(final long timerId)
    {
        end((each) -> timerId == each.timerId(), Connection.NO_SESSION);
    }

    /** A disabled console may have given any pass. Other consoles bring their own back by renewing them. */
    void endAllOf(final int participantId)
    {
        final Participant owner = participants.get(participantId);
        final boolean endsAll = owner.isDisabled() && staff.isConsole(owner);
        end((each) -> endsAll || participantId == each.participantId(), context.sessionId());
    }

    private void end(final Predicate<Pass> isEnded, final long answeredId)
    {
        for (final Pass pass : List.copyOf(staff.passes))
        {
            if (isEnded.test(pass))
            {
                remove(pass);
                context.events.flushIfHalfFull();
                context.events.begin(new PassSetEncoder()).participantId(pass.participantId()).expireTimeNs(0);
                output.onCredential(participants.get(pass.participantId()).credential());
            }
        }
        connections.endUnadmitted(answeredId);
    }

    private void remove(final Pass pass)
    {
        staff.passes.removeIf((each) -> each == pass);
        output.onTimerUnwanted(pass.timerId());
    }
}
