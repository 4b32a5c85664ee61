package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.Connections;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.*;
import io.gavel.venue.Feature;
import io.gavel.venue.Roles;
import org.agrona.DirectBuffer;

import static io.gavel.schema.RejectReason.*;

/** The commands on who may log on, and as what. They always leave an operator who can act. */
final class ParticipantCommands
{
    // Iterations of PBKDF2: the least by RFC 7677, the most because a client has to do them at each logon.
    static final int ITERATIONS_MIN = 4_096;
    private static final int ITERATIONS_MAX = 10_000_000;

    final Passes passes;

    private final CommandContext context;
    private final NewIds newIds;
    private final Venue venue;
    private final Participants participants;
    private final EngineOutput output;
    private final Connections connections;
    private final KeyCommands keys;
    private final MassCancels massCancels;

    ParticipantCommands(final CommandContext context, final EngineOutput output, final Connections connections,
        final KeyCommands keys, final MassCancels massCancels)
    {
        this.context = context;
        this.output = output;
        this.connections = connections;
        this.keys = keys;
        this.massCancels = massCancels;
        venue = context.venue;
        participants = venue.participants();
        newIds = new NewIds(context);
        passes = new Passes(context, output, connections);
    }

    /** Emits AdminReport and ParticipantAdded, and hands the credential out. */
    void onAdd(final AddParticipantDecoder command)
    {
        final String name = command.name();
        final Role role = role(command.roleRaw());
        final RejectReason reason =
            !hasRoomFor(role) ? TOO_MANY :
            !Participants.isName(command.buffer(), command.offset() + AddParticipantDecoder.nameEncodingOffset()) ?
                INVALID_NAME :
            participants.hasName(name) || hasAccessControl() && !context.isCopy() && participants.hasNameLike(name) ?
            DUPLICATE_NAME :
            !isIterations(command.iterations()) ? INVALID_CREDENTIAL :
            NONE != checkRole(role, command.ofParticipantId()) ? checkRole(role, command.ofParticipantId()) :
            venue.mayAdd(role) ? NONE : TOO_MANY;
        final int participantId = newIds.next(participants.ids());
        if (context.answer(participantId, reason))
        {
            add(credential(participantId, name, command.iterations(), command.buffer(),
                command.offset() + AddParticipantDecoder.saltEncodingOffset()), role, command.ofParticipantId());
        }
    }

    boolean hasRoomFor(final Role role)
    {
        return context.hasRoomFor(Table.REFERENCE_DATA, Table.PARTICIPANT_BYTES) ||
            context.reserve.coversNewStaff(role);
    }

    /** Emits ParticipantAdded, and hands the credential out. */
    Participant add(final ParticipantCredential credential, final Role role, final int ofParticipantId)
    {
        newIds.prepare(participants.ids());
        final Participant added = participants.add(credential, role, readsOf(role, ofParticipantId));
        context.events.begin(new ParticipantAddedEncoder()).participantId(credential.participantId())
            .role(Roles.forOldDecoders(role)).name(credential.name()).exactRole(role);
        output.onCredential(credential);
        return added;
    }

    // The null value for one that the rules in force don't have.
    private Role role(final int raw)
    {
        final Role role = CommandContext.known(Role.values(), raw);
        return Roles.isOutsideSystem(role) && !venue.behaviour().has(Feature.FUNDING) ? Role.NULL_VAL : role;
    }

    /** Emits AdminReport and PasswordSet, and ends the participant's other sessions. */
    void onSetPassword(final SetPasswordDecoder command)
    {
        final int id = command.participantId();
        final Participant participant = participants.get(id);
        // Never the trader for whom a gateway acts: an API key must not become a password.
        final Participant sender =
            context.isCopy() ? participant : participants.get(context.connection().participantId());
        final RejectReason reason =
            sender != participant && Role.OPERATOR != sender.role() ? NOT_PERMITTED :
            sender != participant && isBarred(sender) ? PARTICIPANT_KILLED :
            null == participant ? UNKNOWN_PARTICIPANT :
            isNeededForFilling(id) ? SHARD_NOT_READY :
            isIterations(command.iterations()) ? NONE : INVALID_CREDENTIAL;
        if (context.answer(0, reason))
        {
            final ParticipantCredential credential = credential(id, participant.name(), command.iterations(),
                command.buffer(), command.offset() + SetPasswordDecoder.saltEncodingOffset());
            new Filling(venue).beforeAccess(participant.participantId());
            participant.access(participant.access().withCredential(credential));
            context.events.begin(new PasswordSetEncoder()).participantId(id);
            endOtherSessions(participant);
        }
    }

    // A courier logs on to both clusters with one password, and the new one knows only the first operator's.
    private boolean isNeededForFilling(final int participantId)
    {
        return Limits.FIRST_OPERATOR_ID == participantId && venue.shards().isAnyJoining() && !context.isCopy() &&
            venue.behaviour().has(Feature.STAFF_LOGONS);
    }

    /** Emits AdminReport, ParticipantDisabled, ApiKeyRevoked for each key, and what comes of cancelling its orders. */
    void onDisable(final DisableParticipantDecoder command)
    {
        final Participant participant = participants.get(command.participantId());
        final RejectReason reason =
            null == participant ? UNKNOWN_PARTICIPANT :
            participant.isDisabled() ? ALREADY_SO :
            isLastOperator(participant.participantId()) ? LAST_OPERATOR : NONE;
        if (context.answer(0, reason))
        {
            context.events.begin(new ParticipantDisabledEncoder()).participantId(participant.participantId());
            setDisabled(participant, true);
            connections.endSessions((id) -> participants.isLockedOut(id), context.sessionId(), false);
            passes.endAllOf(participant.participantId());
            keys.revokeAllOf(participant.participantId());
            cancelOrders(participant);
        }
    }

    /** Emits AdminReport and ParticipantEnabled. */
    void onEnable(final EnableParticipantDecoder command)
    {
        final Participant participant = participants.get(command.participantId());
        if (context.answer(0, null == participant ? UNKNOWN_PARTICIPANT : participant.isDisabled() ? NONE : ALREADY_SO))
        {
            context.events.begin(new ParticipantEnabledEncoder()).participantId(participant.participantId());
            setDisabled(participant, false);
        }
    }

    /** Emits AdminReport, RoleSet, ApiKeyRevoked for each key, and cancels the orders of who may trade no more. */
    void onSetRole(final SetRoleDecoder command)
    {
        final Participant participant = participants.get(command.participantId());
        final Role role = role(command.roleRaw());
        final int ofParticipantId = readsOf(role, command.ofParticipantId());
        final RejectReason reason =
            null == participant ? UNKNOWN_PARTICIPANT :
            NONE != checkRole(role, ofParticipantId) ? checkRole(role, ofParticipantId) :
            role == participant.role() && ofParticipantId == participant.ofParticipantId() ? ALREADY_SO :
            isLastOperator(participant.participantId()) ? LAST_OPERATOR :
            context.isCopy() || participants.staff().rule(participant.participantId()).fits(role) ? NONE : INVALID_ROLE;
        if (context.answer(0, reason))
        {
            setRole(participant, role, ofParticipantId);
        }
    }

    void setRole(final Participant participant, final Role role, final int ofParticipantId)
    {
        new Filling(venue).beforeAccess(participant.participantId());
        participant.access(participant.access().withRole(role, ofParticipantId));
        context.events.begin(new RoleSetEncoder()).participantId(participant.participantId())
            .role(Roles.forOldDecoders(role)).ofParticipantId(ofParticipantId).exactRole(role);
        endOtherSessions(participant);
        // A key of the old role must not get the rights of the new one.
        keys.revokeAllOf(participant.participantId());
        if (!Roles.mayTrade(role))
        {
            cancelOrders(participant);
        }
    }

    /**
     * Whether a kill switch keeps staff or an outside system from admin commands. Where the first rules have left
     * every operator killed, none of them is kept from mending that.
     */
    boolean isBarred(final Participant sender)
    {
        if (Roles.isOutsideSystem(sender.role()))
        {
            // A gateway may send for it.
            return isKilled(sender.participantId()) || isKilled(context.connection().participantId());
        }
        final boolean isKilledStaff = Permissions.seesAll(sender.role()) && isKilled(sender.participantId());
        return hasAccessControl() && isKilledStaff &&
            (Role.OPERATOR != sender.role() || hasActingOperatorBeside(sender.participantId()));
    }

    /** Whether the participant is an enabled operator, and no other one could act in its place without a console. */
    boolean isLastOperator(final int participantId)
    {
        return hasAccessControl() && !context.isCopy() && isEnabledOperator(participantId) &&
            !hasActingOperatorBeside(participantId);
    }

    private boolean hasActingOperatorBeside(final int participantId)
    {
        for (final int id : participants.staffIds())
        {
            if (id != participantId && isActingOperator(id) &&
                participants.staff().isFallback(participants.staff().rule(id)))
            {
                return true;
            }
        }
        return false;
    }

    boolean isActingOperator(final int participantId)
    {
        return isEnabledOperator(participantId) && !isKilled(participantId);
    }

    private boolean isEnabledOperator(final int participantId)
    {
        return Role.OPERATOR == participants.get(participantId).role() && !participants.get(participantId).isDisabled();
    }

    private boolean isKilled(final int participantId)
    {
        return venue.killSwitches().isKilledByVenue(Scope.PARTICIPANT, participantId);
    }

    private boolean hasAccessControl()
    {
        return venue.behaviour().has(Feature.ACCESS_CONTROL);
    }

    // Its drop copy readers are locked out with it.
    private void setDisabled(final Participant participant, final boolean isDisabled)
    {
        new Filling(venue).beforeAccess(participant.participantId());
        participant.access(participant.access().withDisabled(isDisabled));
        output.onCredential(participant.credential());
        for (final int id : participants.staffIds())
        {
            final Participant each = participants.get(id);
            if (each != participant && each.ofParticipantId() == participant.participantId())
            {
                output.onCredential(each.credential());
            }
        }
    }

    private void endOtherSessions(final Participant participant)
    {
        output.onCredential(participant.credential());
        connections.endSessions((id) -> id == participant.participantId(), context.sessionId(),
            !participants.isLockedOut(participant.participantId()));
        passes.endAllOf(participant.participantId());
    }

    // Nobody would watch them. What a gateway has entered stays: those orders are its traders'.
    private void cancelOrders(final Participant participant)
    {
        final MassCancel orders = new MassCancel().participant(participant.participantId())
            .because(ExecType.CANCELED, CancelReason.KILL_SWITCH);
        if (participant.openOrders() > 0)
        {
            massCancels.beginOrExtend(orders);
        }
        else
        {
            massCancels.endWaiting(orders);
        }
    }

    private RejectReason checkRole(final Role role, final int ofParticipantId)
    {
        return Role.NULL_VAL == role ? INVALID_ROLE :
            Role.DROP_COPY_READER == role && null == participants.get(ofParticipantId) ? UNKNOWN_PARTICIPANT : NONE;
    }

    private static int readsOf(final Role role, final int ofParticipantId)
    {
        return Role.DROP_COPY_READER == role ? ofParticipantId : Participant.NOBODY;
    }

    private static boolean isIterations(final int iterations)
    {
        return iterations >= ITERATIONS_MIN && iterations <= ITERATIONS_MAX;
    }

    // Salt, stored key and server key follow each other in both commands.
    private static ParticipantCredential credential(
        final int participantId, final String name, final int iterations, final DirectBuffer buffer, final int saltAt)
    {
        final ParticipantCredential credential = new ParticipantCredential(participantId, name, iterations,
            new byte[Participants.SALT_LENGTH], new byte[Participants.KEY_LENGTH], new byte[Participants.KEY_LENGTH]);
        buffer.getBytes(saltAt, credential.salt());
        buffer.getBytes(saltAt + Participants.SALT_LENGTH, credential.storedKey());
        buffer.getBytes(saltAt + Participants.SALT_LENGTH + Participants.KEY_LENGTH, credential.serverKey());
        return credential;
    }
}
