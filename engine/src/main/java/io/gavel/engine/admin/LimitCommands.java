package io.gavel.engine.admin;

import io.gavel.engine.Venue;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.LimitTable;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.risk.WorthRow;
import io.gavel.engine.shard.Excess;
import io.gavel.engine.shard.Filling;
import io.gavel.schema.*;
import io.gavel.schema.SetWorthLimitDecoder;
import io.gavel.schema.WorthLimitSetEncoder;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;
import io.gavel.venue.LimitKind;

import static io.gavel.engine.admin.ListingCommands.isListed;
import static io.gavel.schema.RejectReason.*;

/** Sets risk limits. */
final class LimitCommands
{
    // Orders a second, and at once.
    private static final long RATE_MAX = 1_000_000;

    private final CommandContext context;
    private final Venue venue;
    private final EventEncoder events;
    private final CapacityCommands capacity;

    LimitCommands(final CommandContext context, final CapacityCommands capacity)
    {
        this.context = context;
        this.capacity = capacity;
        venue = context.venue;
        events = context.events;
    }

    /** Emits AdminReport and LimitSet, after one for each limit that this one replaces or takes away with it. */
    void onSetLimit(final SetLimitDecoder command)
    {
        final Scope scope = CommandContext.known(Scope.values(), command.scopeRaw());
        final LimitType type = CommandContext.known(LimitType.values(), command.limitTypeRaw());
        final LimitTable limits = Scope.ACCOUNT == scope ? venue.accountLimits() : venue.participantLimits();
        final int ownerId = (int)command.ownerId();
        final int target = 0 == assetIdOf(command) ? command.instrumentId() : LimitTable.eachOf(command.assetId());
        final long value = command.value();
        final int burst = LimitType.ORDER_RATE == type && value >= 0 ? command.burst() : 0;
        final RejectReason form = checkLimit(command, scope, type, burst);
        if (context.answer(0, NONE == form ? checkRoom(limits, ownerId, target, type, value) : form))
        {
            if (Scope.PARTICIPANT == scope && LimitType.MAX_POSITION_LOTS == type)
            {
                venue.accounts().balances().countPosition(
                    ownerId, venue.participants().get(ownerId).accountIds());
            }
            final boolean isLower = Long.compareUnsigned(value, limits.get(ownerId, target, type)) < 0;
            final int rowsBefore = limits.rowCount();
            new Filling(venue).beforeLimits(scope, ownerId);
            if (0 == target)
            {
                for (final int assetId : limits.assetIds(ownerId, type))
                {
                    set(scope, ownerId, LimitTable.eachOf(assetId), type, LimitTable.NONE, 0);
                }
            }
            else if (target < 0 && value >= 0 && LimitTable.NONE != limits.get(ownerId, 0, type))
            {
                set(scope, ownerId, 0, type, LimitTable.NONE, 0);
            }
            set(scope, ownerId, target, type, value, burst);
            context.reserve.countLimits(limits.rowCount() - rowsBefore);
            if (isLower && venue.behaviour().has(Feature.STRICT_SHARES))
            {
                countOtherShards(limits, ownerId, type);
            }
        }
    }

    private void set(
        final Scope scope, final int ownerId, final int target, final LimitType type, final long value, final int burst)
    {
        venue.worthLimits(scope).table.set(ownerId, target, type, value, burst);
        events.begin(new LimitSetEncoder()).value(value).ownerId(ownerId).burst(burst).scope(scope).limitType(type)
            .instrumentId(LimitTable.instrumentIdOf(target)).assetId(LimitTable.assetIdOf(target));
    }

    private static int assetIdOf(final SetLimitDecoder command)
    {
        return command.actingVersion() < SetLimitDecoder.assetIdSinceVersion() ? 0 : command.assetId();
    }

    private RejectReason checkLimit(
        final SetLimitDecoder command, final Scope scope, final LimitType type, final int burst)
    {
        final int instrumentId = command.instrumentId();
        final Instrument instrument = venue.instruments().get(instrumentId);
        if (0 != instrumentId && !isListed(instrument))
        {
            return venue.instruments().checkListed(instrument);
        }
        final RejectReason owner = Scope.MARKET == scope ? INVALID_SCOPE : checkOwner(venue, scope, command.ownerId());
        if (NONE != owner)
        {
            return owner;
        }

        return isLimit(scope, type, command.value(), burst, instrumentId) ? checkAsset(command, type) : INVALID_LIMIT;
    }

    private RejectReason checkAsset(final SetLimitDecoder command, final LimitType type)
    {
        final boolean takesAsset = LimitKind.of(type).isInMoney() && 0 == command.instrumentId();
        if (0 == assetIdOf(command))
        {
            // A new shard is filled with the limits that older rules have accepted.
            final boolean isRequired = venue.behaviour().has(Feature.LIMIT_CURRENCIES) && !context.isCopy();

            return takesAsset && isRequired && command.value() >= 0 ? INVALID_LIMIT : NONE;
        }
        if (!takesAsset)
        {
            return INVALID_LIMIT;
        }

        return venue.assets().exists(command.assetId()) ? NONE : UNKNOWN_ASSET;
    }

    private RejectReason checkRoom(
        final LimitTable limits, final int ownerId, final int target, final LimitType type, final long value)
    {
        // Taking a notional away must work although only rows under its assets hold it.
        if (LimitTable.NONE == value && venue.behaviour().has(Feature.LIMIT_CURRENCIES))
        {
            return NONE;
        }
        final boolean hasRoom = limits.canSet(ownerId, target, type) &&
            (value < 0 || capacity.hasRoomForLimit(limits.get(ownerId, target, type) < 0));

        return hasRoom ? NONE : TOO_MANY;
    }

    /** Emits AdminReport and WorthLimitSet. */
    void onSetWorthLimit(final SetWorthLimitDecoder command)
    {
        final Scope scope = CommandContext.known(Scope.values(), command.scopeRaw());
        final WorthType type = CommandContext.known(WorthType.values(), command.worthTypeRaw());
        final LimitTable limits = venue.worthLimits(scope).table;
        final int ownerId = (int)command.ownerId();
        final int assetId = command.assetId();
        final long value = command.valueMinor();
        final RejectReason owner = Scope.MARKET == scope ? INVALID_SCOPE : checkOwner(venue, scope, command.ownerId());
        final WorthRow old = NONE == owner ? limits.worth(ownerId, assetId, type) : null;
        final boolean isNew = null == old && value >= 0;
        final RejectReason reason = NONE != owner ? owner : checkWorthLimit(command, type, limits, isNew);
        if (context.answer(0, reason))
        {
            final boolean isLower = isNew || value >= 0 && value < old.valueMinor;
            final int rowsBefore = limits.rowCount();
            new Filling(venue).beforeLimits(scope, ownerId);
            venue.worthLimits(scope).set(ownerId, assetId, type, value);
            context.reserve.countLimits(limits.rowCount() - rowsBefore);
            if (isLower)
            {
                new Excess(venue).onLowered(limits, ownerId);
            }
            events.begin(new WorthLimitSetEncoder()).valueMinor(value).ownerId(ownerId).assetId(assetId).scope(scope)
                .worthType(type);
        }
    }

    private RejectReason checkWorthLimit(
        final SetWorthLimitDecoder command, final WorthType type, final LimitTable limits, final boolean isNew)
    {
        if (!venue.assets().exists(command.assetId()))
        {
            return RejectReason.UNKNOWN_ASSET;
        }
        final long value = command.valueMinor();
        if (WorthType.NULL_VAL == type || value < LimitTable.NONE || value > WorthLimits.VALUE_MAX)
        {
            return INVALID_LIMIT;
        }
        return !isNew || limits.canAddWorth((int)command.ownerId()) && capacity.hasRoomForLimit(true) ? NONE : TOO_MANY;
    }

    // They may have used more than their share of a new or lower limit, or the share of a shard that is being filled.
    private void countOtherShards(final LimitTable limits, final int ownerId, final LimitType type)
    {
        if (LimitType.MAX_OPEN_ORDERS == type)
        {
            new Excess(venue).onLowered(limits, ownerId);
        }
        else if (LimitType.ORDER_RATE == type && venue.shards().copies.cursor() < 0)
        {
            limits.useBurst(ownerId, venue.timeNs());
        }
    }

    private boolean isLimit(
        final Scope scope, final LimitType type, final long value, final int burst, final int instrumentId)
    {
        if (value < LimitTable.NONE || venue.behaviour().version() < LimitKind.of(type).firstBehaviour())
        {
            return false;
        }

        return switch (type)
        {
            case MAX_OPEN_ORDERS -> 0 == instrumentId;
            case ORDER_RATE -> 0 == instrumentId && isRate(value, burst);
            case RESTRICTED -> value <= 1;
            case CL_ORD_ID_WINDOW -> Scope.PARTICIPANT == scope && 0 == instrumentId && 0 != value;
            default -> true;
        };
    }

    private static boolean isRate(final long perSecond, final int burst)
    {
        return LimitTable.NONE == perSecond || perSecond <= RATE_MAX && burst >= 1 && burst <= RATE_MAX;
    }

    /** Why a limit or a kill switch can't have this owner; else NONE. */
    static RejectReason checkOwner(final Venue venue, final Scope scope, final long ownerId)
    {
        return switch (scope)
        {
            case ACCOUNT -> venue.accounts().exists(ownerId) ? NONE : UNKNOWN_ACCOUNT;
            case PARTICIPANT ->
                venue.participants().ids().has(ownerId) ? NONE : UNKNOWN_PARTICIPANT;
            case MARKET -> 0 == ownerId ? NONE : INVALID_SCOPE;
            default -> INVALID_SCOPE;
        };
    }
}
