package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.order.MassCancel;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.risk.KillSwitches;
import io.gavel.engine.shard.Commands;
import io.gavel.engine.shard.Controls;
import io.gavel.engine.shard.Filling;
import io.gavel.engine.shard.state.Shards;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CancelReason;
import io.gavel.schema.ExecType;
import io.gavel.schema.KillDecoder;
import io.gavel.schema.KillSwitchSetEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReleaseDecoder;
import io.gavel.schema.Scope;
import io.gavel.schema.SetSwitchDecoder;
import io.gavel.schema.SetSwitchEncoder;
import io.gavel.schema.Side;

import static io.gavel.engine.risk.KillSwitches.BY_TRADER;
import static io.gavel.engine.risk.KillSwitches.BY_VENUE;
import static io.gavel.engine.risk.KillSwitches.COPIED;
import static io.gavel.engine.risk.KillSwitches.DIRECT_SHIFT;
import static io.gavel.schema.RejectReason.*;

/** Engages and releases kill switches, and cancels orders without one. */
final class SwitchCommands
{
    private final CommandContext context;
    private final Venue venue;
    private final Shards shards;
    private final KillSwitches switches;
    private final ParticipantCommands participants;
    private final Controls controls;
    private final MassCancels massCancels;

    SwitchCommands(final CommandContext context, final ParticipantCommands participants, final MassCancels massCancels)
    {
        this.context = context;
        this.participants = participants;
        this.massCancels = massCancels;
        venue = context.venue;
        shards = venue.shards();
        controls = new Controls(venue);
        switches = venue.killSwitches();
    }

    /** Emits AdminReport, KillSwitchSet, and the reports and OrderDeleted of the orders that it cancels. */
    void onKill(final KillDecoder command)
    {
        decide(CommandContext.known(Scope.values(), command.scopeRaw()), command.ownerId(), true, command.stopKey());
    }

    /** Emits AdminReport and KillSwitchSet. */
    void onRelease(final ReleaseDecoder command)
    {
        decide(CommandContext.known(Scope.values(), command.scopeRaw()), command.ownerId(), false, command.stopKey());
    }

    void onCopy(final SetSwitchDecoder command)
    {
        final Scope scope = CommandContext.known(Scope.values(), command.scopeRaw());
        final int id = command.ownerId();
        if (context.answer(0, LimitCommands.checkOwner(venue, scope, id)))
        {
            final int holder = command.holder();
            final int replaced = BY_VENUE == holder || BY_TRADER == holder ? holder | holder << DIRECT_SHIFT : COPIED;
            final int kept = ~replaced | controls.unconfirmedHolders(context.message());
            set(scope, id, switches.engagedBy(scope, id) & kept | command.engagedBy() & COPIED);
        }
    }

    /** Emits AdminReport, and the reports and OrderDeleted of the orders that it cancels. */
    void onCancelOrders(final CancelOrdersDecoder command)
    {
        final int participantId = command.participantId();
        final int instrumentId = command.instrumentId();
        final long accountId = command.accountId();
        final Side side = CommandContext.known(Side.values(), command.sideRaw());
        final RejectReason reason = checkFilter(command, side);
        if (context.answer(massCancels.mayTakeLonger(participantId, accountId) ? 1 : 0, reason))
        {
            massCancels.begin(new MassCancel()
                .participant(participantId).account(0 == accountId ? MassCancel.ANY : (int)accountId)
                .instrument(0 == instrumentId ? MassCancel.ANY : venue.instruments().newestId(instrumentId)).side(side)
                .because(ExecType.CANCELED, CancelReason.MASS_CANCEL));
        }
    }

    private RejectReason checkFilter(final CancelOrdersDecoder command, final Side side)
    {
        if (MassCancel.ANY != command.participantId() && null == venue.participants().get(command.participantId()))
        {
            return UNKNOWN_PARTICIPANT;
        }
        if (0 != command.instrumentId() && null == venue.instruments().get(command.instrumentId()))
        {
            return UNKNOWN_INSTRUMENT;
        }
        if (0 != command.accountId() && !venue.accounts().exists(command.accountId()))
        {
            return UNKNOWN_ACCOUNT;
        }
        if (Side.NULL_VAL == side && CommandContext.NULL_RAW != command.sideRaw())
        {
            return INVALID_SIDE;
        }
        return massCancels.canBegin(MassCancel.ANY) ? NONE : CANCEL_UNDER_WAY;
    }

    private void decide(final Scope scope, final long ownerId, final boolean isEngaged, final long controlKey)
    {
        final int id = Scope.MARKET == scope ? 0 : (int)ownerId;
        final int all = switches.engagedBy(scope, id);
        // Before behaviour 15, a shard that can't log a copy engages a second set. Any other command joins the two.
        final boolean isDirect = shards.isSharded() && !venue.hasVersionedControls() && !shards.mayLogCopy();
        final int before = isDirect ? all >> DIRECT_SHIFT : (all | all >> DIRECT_SHIFT) & COPIED;
        // The venue releases its own hold first, and the trader's by a second release.
        final int by = context.isOfTrader() || !isEngaged && BY_TRADER == before ? BY_TRADER : BY_VENUE;
        final int own = isEngaged ? before | by : before & ~by;
        final int after = isDirect ? all & COPIED | own << DIRECT_SHIFT : own;
        final RejectReason owner = context.isOfTrader() ?
            checkOwnSwitch(scope, ownerId, isEngaged) : LimitCommands.checkOwner(venue, scope, ownerId);
        final RejectReason reason;
        if (NONE != owner)
        {
            reason = owner;
        }
        else if (all == after)
        {
            final boolean releasesCopiedSwitch = isDirect && !isEngaged && 0 != all;
            reason = 0 == shards.ownId && releasesCopiedSwitch ? RejectReason.SHARD_NOT_READY : RejectReason.ALREADY_SO;
        }
        else
        {
            final boolean killsLastOperator =
                isEngaged && Scope.PARTICIPANT == scope && participants.isLastOperator(id);
            reason = killsLastOperator ? RejectReason.LAST_OPERATOR : NONE;
        }
        final boolean mayTakeLonger = isEngaged && massCancels.mayTakeLonger(
            Scope.PARTICIPANT == scope ? id : MassCancel.ANY, Scope.ACCOUNT == scope ? id : MassCancel.ANY);
        if (context.answer(mayTakeLonger ? 1 : 0, reason))
        {
            set(scope, id, after);
        }
        final SetSwitchEncoder copy =
            Commands.begin(new SetSwitchEncoder()).scope(scope).ownerId(id).stopKey(Math.max(0, controlKey));
        if (venue.hasVersionedControls() && (NONE == reason || ALREADY_SO == reason))
        {
            controls.onCommand(Commands.bytes(copy.holder((short)by).engagedBy((short)(after & by))), all == after);
        }
        else if (NONE == reason && shards.isSharded() && !isDirect)
        {
            context.logCopy(Commands.bytes(copy.engagedBy((short)after)));
        }
    }

    private void set(final Scope scope, final int id, final int after)
    {
        final int before = switches.engagedBy(scope, id);
        new Filling(venue).beforeLimits(scope, id);
        switches.set(scope, id, after);
        if ((0 == before) != (0 == after))
        {
            context.events.begin(new KillSwitchSetEncoder()).ownerId(id).scope(scope)
                .engaged((short)(0 == after ? 0 : 1));
        }
        if (0 == before && 0 != after)
        {
            massCancels.beginOrExtend(new MassCancel()
                .account(Scope.ACCOUNT == scope ? id : MassCancel.ANY)
                .participant(Scope.PARTICIPANT == scope ? id : MassCancel.ANY)
                .because(ExecType.CANCELED, CancelReason.KILL_SWITCH));
        }
    }

    private RejectReason checkOwnSwitch(final Scope scope, final long ownerId, final boolean isEngaged)
    {
        final boolean isOwn = Scope.ACCOUNT == scope ? context.ownsAccount(ownerId) :
            Scope.PARTICIPANT == scope && context.participantId() == ownerId;

        return !isOwn && Scope.ACCOUNT == scope ? RejectReason.ACCOUNT_NOT_OWNED :
            !isOwn || !isEngaged && switches.isKilledByVenue(scope, (int)ownerId) ? RejectReason.NOT_PERMITTED : NONE;
    }
}
