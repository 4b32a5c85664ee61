package io.gavel.engine.admin;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.participant.StaffLogons.Rule;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.Connections;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.AdmitStaffDecoder;
import io.gavel.schema.LogonKind;
import io.gavel.schema.LogonSetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.SetFactorDecoder;
import io.gavel.schema.SetLogonDecoder;
import io.gavel.schema.SetStaffDemandDecoder;
import io.gavel.schema.StaffDemandSetEncoder;
import io.gavel.venue.Feature;

import java.util.Arrays;

import static io.gavel.schema.RejectReason.ALREADY_SO;
import static io.gavel.schema.RejectReason.DUPLICATE_NAME;
import static io.gavel.schema.RejectReason.INVALID_CREDENTIAL;
import static io.gavel.schema.RejectReason.INVALID_NAME;
import static io.gavel.schema.RejectReason.INVALID_ROLE;
import static io.gavel.schema.RejectReason.LAST_OPERATOR;
import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.NOT_PERMITTED;
import static io.gavel.schema.RejectReason.TOO_MANY;
import static io.gavel.schema.RejectReason.UNKNOWN_PARTICIPANT;

/** The commands on how staff log on. They always leave an operator who needs no console. */
final class StaffCommands
{
    private final CommandContext context;
    private final EngineOutput output;
    private final Connections connections;
    private final ParticipantCommands access;
    private final Participants participants;
    private final StaffLogons staff;

    StaffCommands(final CommandContext context, final EngineOutput output, final Connections connections,
        final ParticipantCommands access)
    {
        this.context = context;
        this.output = output;
        this.connections = connections;
        this.access = access;
        participants = context.venue.participants();
        staff = participants.staff();
    }

    /** Emits AdminReport, LogonSet, and PassSet for each pass that ends. */
    void onSetLogon(final SetLogonDecoder command)
    {
        final int id = command.participantId();
        final Participant participant = participants.get(id);
        final Rule rule = new Rule(
            CommandContext.known(LogonKind.values(), command.kindRaw()), command.factorId(), command.subject());
        final RejectReason reason = null == participant ? UNKNOWN_PARTICIPANT : checkLogon(participant, rule);
        if (context.answer(0, reason))
        {
            // An emergency logon has no session that has not raised the alert.
            if (staff.isEmergency(id) != (LogonKind.EMERGENCY == rule.kind()))
            {
                connections.endSessions((each) -> each == id, context.sessionId(), false);
            }
            set(participant, rule);
            access.passes.endAllOf(id);
        }
    }

    private RejectReason checkLogon(final Participant participant, final Rule rule)
    {
        final int id = participant.participantId();
        if (context.isCopy() && LogonKind.NULL_VAL != rule.kind())
        {
            return checkRule(id, rule);
        }
        if (0 != rule.factorId() || !rule.subject().isEmpty())
        {
            return INVALID_CREDENTIAL;
        }
        if (!rule.fits(participant.role()) || LogonKind.PROVIDER == rule.kind() && !Passes.canHaveOne(participant))
        {
            return INVALID_ROLE;
        }
        if (rule.kind() == staff.rule(id).kind())
        {
            return ALREADY_SO;
        }
        return id == context.participantId() && staff.needsPass(participant) ? NOT_PERMITTED : checkRule(id, rule);
    }

    /** Emits AdminReport, LogonSet, and PassSet for each pass that ends. */
    void onSetFactor(final SetFactorDecoder command)
    {
        final int id = command.participantId();
        final Participant person = participants.get(id);
        final Rule old = staff.rule(id);
        final Rule rule = new Rule(old.kind(), command.factorId(), old.subject());
        final boolean isReset = 0 == rule.factorId() && id != context.participantId() &&
            Role.OPERATOR == participants.get(context.participantId()).role();
        final RejectReason reason =
            !isReset && !isOfConsole() ? NOT_PERMITTED :
            null == person ? UNKNOWN_PARTICIPANT :
            !takesFactors(old) || !Passes.canHaveOne(person) ? INVALID_ROLE :
            command.expectedId() != old.factorId() ? INVALID_CREDENTIAL :
            rule.factorId() == old.factorId() ? ALREADY_SO : checkRule(id, rule);
        if (context.answer(0, reason))
        {
            set(person, rule);
            if (0 != old.factorId() && !hasSameFactors(old, rule))
            {
                access.passes.endAllOf(id);
            }
        }
    }

    // When a person has used a recovery code, a console changes only the upper half of his id.
    private boolean hasSameFactors(final Rule old, final Rule rule)
    {
        final boolean keepsLowerHalf = 0 != rule.factorId() && (int)old.factorId() == (int)rule.factorId();

        return keepsLowerHalf && context.venue.behaviour().has(Feature.RENEWED_FACTOR_IDS);
    }

    private boolean takesFactors(final Rule rule)
    {
        if (LogonKind.PROVIDER == rule.kind() && !rule.isUnclaimed())
        {
            return context.isCopy() || context.venue.behaviour().has(Feature.PROVIDER_FACTORS);
        }
        return LogonKind.PERSON == rule.kind();
    }

    private RejectReason checkRule(final int id, final Rule rule)
    {
        return !staff.isFallback(rule) && access.isLastOperator(id) ? LAST_OPERATOR :
            staff.hasRoomForRule(id) ? NONE : TOO_MANY;
    }

    private boolean isOfConsole()
    {
        return context.isCopy() || staff.isConsole(participants.get(context.participantId()));
    }

    /** Emits AdminReport, and ParticipantAdded, LogonSet and RoleSet for what changes. */
    void onAdmit(final AdmitStaffDecoder command)
    {
        final Role role = CommandContext.known(Role.values(), command.roleRaw());
        final Rule rule = new Rule(LogonKind.PROVIDER, 0, command.subject());
        final Participant known = ofProvider(rule.subject(), command.name());
        final int id = null != known ? known.participantId() : new NewIds(context).next(participants.ids());
        final RejectReason reason =
            !isOfConsole() ? NOT_PERMITTED :
            !isName(command, AdmitStaffDecoder.nameEncodingOffset()) ? INVALID_NAME :
            !isName(command, AdmitStaffDecoder.subjectEncodingOffset()) ? INVALID_CREDENTIAL :
            !StaffLogons.isStaff(role) ? INVALID_ROLE :
            null == known ? checkNewcomer(id, command.name(), role) :
            known.isDisabled() || !StaffLogons.isStaff(known.role()) ? NOT_PERMITTED : NONE;
        if (!context.answer(id, reason))
        {
            return;
        }
        final Participant person =
            null != known ? known : access.add(withoutPassword(id, command), role, Participant.NOBODY);
        if (staff.rule(id).subject().isEmpty())
        {
            set(person, rule);
        }
        else if (role == person.role())
        {
            context.markRepeat();
        }
        if (role != person.role())
        {
            access.setRole(person, role, Participant.NOBODY);
        }
    }

    /** Whether it signs somebody on as he is. That must work while the shards take no change, as he may mend that. */
    boolean isRepeat(final AdmitStaffDecoder command)
    {
        final Participant known = ofProvider(command.subject(), command.name());
        return null != known && !staff.rule(known.participantId()).subject().isEmpty() &&
            known.role().value() == command.roleRaw();
    }

    private static boolean isName(final AdmitStaffDecoder command, final int fieldOffset)
    {
        return Participants.isName(command.buffer(), command.offset() + fieldOffset);
    }

    // The name counts only where an operator has handed its bearer to the provider, and nobody has signed on as him.
    private Participant ofProvider(final String subject, final String name)
    {
        for (final int id : staff.ids())
        {
            if (subject.equals(staff.rule(id).subject()))
            {
                return participants.get(id);
            }
        }
        final Participant named = participants.named(name);
        final Rule rule = null == named ? Rule.USUAL : staff.rule(named.participantId());
        return rule.isUnclaimed() ? named : null;
    }

    private RejectReason checkNewcomer(final int id, final String name, final Role role)
    {
        return participants.hasNameLike(name) ? DUPLICATE_NAME :
            access.hasRoomFor(role) && context.venue.mayAdd(role) && staff.hasRoomForRule(id) ? NONE : TOO_MANY;
    }

    private static ParticipantCredential withoutPassword(final int id, final AdmitStaffDecoder command)
    {
        final byte[] salt = new byte[Participants.SALT_LENGTH];
        command.getSalt(salt, 0, salt.length);
        // Nobody can find a password whose hash this is. A key of zeros would make him count as a customer.
        final byte[] key = Arrays.copyOf(salt, Participants.KEY_LENGTH);
        return new ParticipantCredential(id, command.name(), ParticipantCommands.ITERATIONS_MIN, salt, key, key);
    }

    /** Emits AdminReport, StaffDemandSet, and LogonSet for each person whose password it concerns. */
    void onDemand(final SetStaffDemandDecoder command)
    {
        final boolean isDemanded = 0 != command.demanded();
        final RejectReason reason =
            isDemanded == staff.isDemanded ? ALREADY_SO : isDemanded && !context.isCopy() ? checkDemand() : NONE;
        if (!context.answer(0, reason))
        {
            return;
        }
        new Filling(context.venue).beforeDemand();
        staff.isDemanded = isDemanded;
        context.events.begin(new StaffDemandSetEncoder()).demanded((short)(isDemanded ? 1 : 0));
        for (final int id : participants.staffIds())
        {
            if (followsDemand(participants.get(id)))
            {
                context.events.flushIfHalfFull();
                tell(participants.get(id));
            }
        }
        connections.endUnadmitted(context.sessionId());
    }

    private RejectReason checkDemand()
    {
        boolean hasEmergency = false;
        boolean hasConsole = false;
        for (final int id : staff.ids())
        {
            hasEmergency |= staff.isEmergency(id) && access.isActingOperator(id);
            hasConsole |= staff.isConsole(participants.get(id)) && !participants.get(id).isDisabled();
        }
        // The venue's own programs log on as the first operator, unless they are told otherwise.
        final Participant first = participants.get(Limits.FIRST_OPERATOR_ID);
        return !hasEmergency || !hasConsole ? LAST_OPERATOR :
            followsDemand(first) && !first.isDisabled() ? INVALID_ROLE : NONE;
    }

    private boolean followsDemand(final Participant participant)
    {
        return StaffLogons.isStaff(participant.role()) && staff.rule(participant.participantId()).isUsual();
    }

    private void set(final Participant participant, final Rule rule)
    {
        new Filling(context.venue).beforeAccess(participant.participantId());
        staff.rule(participant.participantId(), rule);
        tell(participant);
        connections.endUnadmitted(context.sessionId());
    }

    private void tell(final Participant participant)
    {
        final Rule rule = staff.rule(participant.participantId());
        context.events.begin(new LogonSetEncoder()).participantId(participant.participantId()).kind(rule.kind())
            .hasFactor((short)(0 != rule.factorId() ? 1 : 0)).needsPass((short)(staff.needsPass(participant) ? 1 : 0));
        output.onCredential(participant.credential());
    }
}
