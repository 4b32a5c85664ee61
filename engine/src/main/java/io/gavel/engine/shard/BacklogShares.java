package io.gavel.engine.shard;

import io.gavel.engine.command.CommandContext;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.AddApiKeyDecoder;
import io.gavel.schema.AddParticipantDecoder;
import io.gavel.schema.ReportIdentityCheckDecoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetAccountStatusDecoder;
import io.gavel.venue.AdminCommand;
import io.gavel.venue.Feature;

/** Decides how much of the {@link io.gavel.engine.shard.state.Backlog} a client's command may use. */
record BacklogShares(CommandContext context)
{
    boolean hasRoomFor(final int copies)
    {
        final Shards shards = context.venue.shards();
        final InboundMessage message = context.message();
        final boolean hasReserve = context.venue.behaviour().has(Feature.RESTRICTIONS_WHEN_FULL);
        if (hasReserve && AdminCommand.REMOVE_SHARD == message.adminCommand())
        {
            // That frees the backlog of a new shard which never comes.
            return shards.isReady();
        }

        return shards.mayLogCopies(copies) && (mayUseStaffsRoom(message) ?
            !hasReserve || mayUseReserve(message) || shards.backlog.hasRoomForStaff() :
            shards.backlog.hasRoomForCustomers());
    }

    // An operator's program may add customers too.
    private boolean mayUseStaffsRoom(final InboundMessage message)
    {
        final Role sender = context.venue.participants().get(context.participantId()).role();

        return switch (message.adminCommand())
        {
            case REVOKE_API_KEY -> true;
            case ONBOARD_TRADER, ADD_ACCOUNT, RESEAL_API_KEY -> false;
            case ADD_PARTICIPANT -> Role.TRADER.value() != message.decode(new AddParticipantDecoder()).roleRaw();
            case ADD_API_KEY ->
                Role.OPERATOR == sender && !isTrader(message.decode(new AddApiKeyDecoder()).participantId());
            case REPORT_IDENTITY_CHECK ->
                AccountStatus.SUSPENDED.value() == message.decode(new ReportIdentityCheckDecoder()).statusRaw();
            default -> Role.TRADER != sender;
        };
    }

    private boolean isTrader(final int participantId)
    {
        final Participant participant = context.venue.participants().get(participantId);

        return null != participant && Role.TRADER == participant.role();
    }

    // Restrictions, and the new members of the shard that is away.
    private static boolean mayUseReserve(final InboundMessage message)
    {
        return switch (message.adminCommand())
        {
            case SET_ACCOUNT_STATUS ->
                AccountStatus.VERIFIED.value() != message.decode(new SetAccountStatusDecoder()).statusRaw();
            case SET_LIMIT, REVOKE_API_KEY, REPORT_IDENTITY_CHECK, DISABLE_PARTICIPANT, SET_ROLE, SET_PASSWORD,
                SET_LOGON, SET_FACTOR, SET_STAFF_DEMAND, ADMIT_STAFF, SET_TWO_PERSON_CONTROL,
                DELIST_INSTRUMENT, SET_TICK_AND_LOT, SET_PHASE, SET_CALENDAR, SET_DAY_ROLL, CLOSE_DAY, SET_LEASE,
                SET_FUNDING_TERMS, SET_REQUIRED_TERMS, SET_WORTH_LIMIT, ADD_SHARD -> true;
            default -> false;
        };
    }
}
