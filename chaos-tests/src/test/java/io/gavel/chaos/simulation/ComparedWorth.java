package io.gavel.chaos.simulation;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.risk.WorthLimits;
import io.gavel.engine.risk.WorthRow;
import io.gavel.schema.Scope;
import io.gavel.schema.WorthType;
import io.gavel.venue.LimitShare;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/**
 * Worth limits in a {@link Comparison}. A shard has only a share, so it may refuse sooner. But one engine must accept
 * all that the shards do, and count the same use.
 */
final class ComparedWorth
{
    // Above any price of a story's orders, also at the edge of a collar.
    private static final int PRICE_MAX = 16;
    private static final Pattern CANCEL = Pattern.compile("^\\d+/(?<account>\\d+)/.*(DAY_LIMIT|_UNFILLABLE)");
    private static final List<Scope> SCOPES = List.of(Scope.ACCOUNT, Scope.PARTICIPANT);

    private final ComparedVenue shards;
    private Map<Key, Long> sums = Map.of();

    private record Key(Scope scope, int ownerId, int assetId, WorthType type, long valueMinor)
    {
    }

    ComparedWorth(final ComparedVenue shards)
    {
        this.shards = shards;
    }

    /** Whether the order's shard blocks its owner, or has less of a share left than the order may be worth. */
    boolean isRefusedForShare(final Object answer)
    {
        if (!(answer instanceof ExecutionReport order) || !isLimited(shards.first(), (int)order.accountId()))
        {
            return false;
        }
        return switch (order.rejectReason())
        {
            case DAY_WORTH_LIMIT -> isBlocked(order) || mayLackRoom(order, WorthType.MAX_DAY_WORTH);
            case OPEN_WORTH_LIMIT -> isBlocked(order) || mayLackRoom(order, WorthType.MAX_OPEN_WORTH);
            // A blocked owner gets this until his shard has heard from one that was away.
            case SHARD_NOT_READY -> isBlocked(order) && home(order).shards().isAnySilent(home(order).timeNs());
            default -> false;
        };
    }

    /** Whether a line of {@link ComparedReports} may be of an order that has met a share as it traded. */
    boolean mayBeCancelledForShare(final String report)
    {
        final Matcher cancel = CANCEL.matcher(report);

        return cancel.find() && isLimited(shards.first(), Integer.parseInt(cancel.group("account")));
    }

    private Venue home(final ExecutionReport order)
    {
        return shards.scene.shards.get(shards.first().shards().homeOf(order.instrument().base().assetId())).venue();
    }

    private boolean isBlocked(final ExecutionReport order)
    {
        return home(order).accountLimits().isHeld((int)order.accountId()) ||
            home(order).participantLimits().isHeld(order.participantId());
    }

    private boolean mayLackRoom(final ExecutionReport order, final WorthType type)
    {
        final Venue home = home(order);
        final Instrument instrument = home.instruments().get(order.instrument().instrumentId());
        final long ticks = order.instrument().toTicks(BigDecimal.valueOf(PRICE_MAX));
        final Set<String> terms = ComparedSchema.contents(shards.lastCommand).keySet();
        // The report on a replace, or on an order by amount, lacks the quantity that was asked for.
        final long mostMinor = !terms.contains("NewOrderSingle") || order.orderQtyLots() <= 0 ? Long.MAX_VALUE :
            ticks * instrument.tickLotMinor() * order.orderQtyLots() * (terms.contains("Bracket") ? 2 : 1);

        return SCOPES.stream().anyMatch((scope) ->
        {
            final int ownerId = Scope.ACCOUNT == scope ? (int)order.accountId() : order.participantId();
            final WorthRow row = home.worthLimits(scope).table.worth(ownerId, instrument.quoteAssetId(), type);

            return null != row && roomMinor(home, scope, row) < mostMinor;
        });
    }

    private static long roomMinor(final Venue shard, final Scope scope, final WorthRow row)
    {
        return share(shard).of(row.valueMinor) - shard.worthLimits(scope).usedMinor(row);
    }

    private static LimitShare share(final Venue shard)
    {
        return new LimitShare(shard.shards().ownId, shard.shards().count());
    }

    /** Whether an owner is above a share of a worth limit, which is the only lasting reason to block him. */
    static boolean isAboveShare(final Venue shard, final Scope scope, final int ownerId)
    {
        return Stream.of(shard.worthLimits(scope).table.worth(ownerId))
            .anyMatch((row) -> roomMinor(shard, scope, row) < 0);
    }

    /** After each step, also in outages: only a correction may lift the shards' sum beyond a limit. */
    void checkSums(final boolean isCorrected)
    {
        final Map<Key, Long> before = sums;
        sums = new HashMap<>();
        for (final Scope scope : SCOPES)
        {
            for (int id = 1; id < ShardLoad.ACCOUNTS; id++)
            {
                for (final WorthRow row : shards.first().worthLimits(scope).table.worth(id))
                {
                    addUp(new Key(scope, id, row.assetId, row.type, row.valueMinor));
                }
            }
        }
        sums.forEach((key, sum) ->
            require(isCorrected || sum <= Math.max(key.valueMinor, before.getOrDefault(key, sum)),
            () -> "a worth limit is exceeded\n" + key + ": " + sum + " after " + before.get(key)));
    }

    private void addUp(final Key key)
    {
        long sum = 0;
        for (final SimulatedShard shard : shards.scene.shards)
        {
            final WorthLimits limits = shard.venue().worthLimits(key.scope);
            final WorthRow row = limits.table.worth(key.ownerId, key.assetId, key.type);
            if (null == row)
            {
                // The use on that shard is not counted yet.
                return;
            }
            sum += limits.usedMinor(row);
        }
        sums.put(key, sum);
    }

    static boolean isLimited(final Venue venue, final int accountId)
    {
        return venue.accountLimits().worth(accountId).length > 0 ||
            venue.participantLimits().worth(ComparedDice.ownerOf(accountId)).length > 0;
    }

    static String use(final ComparedVenue venue)
    {
        return venue.await(venue.operator().worthLimits(GavelOperator.NO_PARTICIPANT)).stream()
            .map((each) -> each.limit() + " used=" + each.used()).toList().toString();
    }
}
