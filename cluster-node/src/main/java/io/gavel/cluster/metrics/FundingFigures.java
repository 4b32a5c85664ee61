package io.gavel.cluster.metrics;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.funding.Forgetting;
import io.gavel.monitoring.Meters;
import io.gavel.venue.Feature;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Which withdrawals wait and for how long, noted by the service's thread and read by any. */
public final class FundingFigures
{
    private static final int SYMBOLS_MAX = 16;
    private static final int SHOWN_HOLDS_MAX = 20;

    private final WithdrawalAges ages = new WithdrawalAges();
    private volatile List<String> unreconciled = List.of();
    private volatile List<String> awaitingStaff = List.of();
    private volatile List<String> awaitingCustodian = List.of();
    private volatile String holds = "";
    private volatile boolean hasOlderPayments;
    private int epochSeen = -1;
    private int assetsSeen;

    /** Notes the figures of the one venue. Only shard 0 keeps payments. */
    public void look(final Venue venue)
    {
        final Custody custody = venue.custody();
        final int epoch = venue.lineage().epoch();
        ages.look(custody.payments());
        holds = 0 == venue.accounts().debtors().holds.count() ? "" : holds(venue);
        hasOlderPayments =
            !Feature.FORGOTTEN_PAYMENTS.isIn(venue.behaviour().version()) && new Forgetting(venue).hasOlderPayments();
        // An asset begins to wait only with a new epoch, or when a shard brings its lost terms back.
        if (0 == venue.shards().ownId &&
            (epoch != epochSeen || custody.assetCount() != assetsSeen || !unreconciled.isEmpty()))
        {
            epochSeen = epoch;
            assetsSeen = custody.assetCount();
            awaitingStaff = symbols(venue, (asset) -> asset.payers.awaitsStaff(epoch));
            awaitingCustodian = symbols(venue, (asset) -> asset.payers.awaitsCustodian(epoch));
            unreconciled = symbols(venue, (asset) -> asset.reconciledEpoch != epoch);
        }
    }

    private static String holds(final Venue venue)
    {
        return venue.accounts().debtors().holds.all().stream().limit(SHOWN_HOLDS_MAX).map((id) ->
        {
            final long balance = venue.accounts().debtors().heldBalances.get(id);
            return "payment " + id + " of account " + (balance >> Integer.SIZE) + " in " +
                venue.assets().symbols().symbol((int)balance);
        }).collect(Collectors.joining(", "));
    }

    private static List<String> symbols(final Venue venue, final Predicate<Custody.FundedAsset> waits)
    {
        final Custody custody = venue.custody();

        return IntStream.of(venue.assets().ids().all())
            .filter((id) -> null != custody.asset(id) && waits.test(custody.asset(id)))
            .limit(SYMBOLS_MAX).mapToObj(venue.assets().symbols()::symbol).toList();
    }

    /** Whether the withdrawals of some asset wait since a restore. */
    public boolean isUnreconciled()
    {
        return !unreconciled.isEmpty();
    }

    /** Whether the venue's rules keep details of old payments that newer rules would forget. */
    public boolean hasOlderPayments()
    {
        return hasOlderPayments;
    }

    /** The clock gives the venue's time, in nanoseconds since 1970. */
    public void register(final Meters meters, final LongSupplier clock)
    {
        meters.gauges("gavel_withdrawal_wait_seconds",
            "The longest time for which an open withdrawal has had its status.", "status",
            () -> ages.seconds(clock.getAsLong()));
    }

    /** The same figures, for the node's status. */
    public ObjectNode waitSeconds(final long nowNs)
    {
        final ObjectNode json = JsonNodeFactory.instance.objectNode();
        ages.seconds(nowNs).forEach(json::put);

        return json;
    }

    /** Adds the first holds, and the first symbols of the assets that wait, and of those that wait for each party. */
    public void appendTo(final ObjectNode json)
    {
        if (!holds.isEmpty())
        {
            json.put("holds", holds);
        }
        final List<String> symbols = unreconciled;
        if (!symbols.isEmpty())
        {
            json.putPOJO("unreconciledAssets", symbols);
            json.putPOJO("assetsAwaitingStaff", awaitingStaff);
            json.putPOJO("assetsAwaitingCustodian", awaitingCustodian);
        }
    }
}
