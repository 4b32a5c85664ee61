package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;

import io.gavel.client.AssetTotal;
import io.gavel.client.GavelClient;
import io.gavel.client.ShardDesk;
import io.gavel.client.ShardStatus;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Holds the shards of a venue at rest against each other, and against what their events make. */
record FundsCheck(GavelClient operator, List<LedgerModel> ledgers, Violations violations)
{
    private static final long POLL_MS = 20;

    /** Waits until nothing is copied, moved or in transit; false where something still is. */
    static boolean awaitRest(final ShardDesk shards, final Duration timeout) throws InterruptedException
    {
        return new Patience(timeout, POLL_MS).await(() ->
        {
            final List<ShardStatus> all = new ArrayList<>();
            for (int id = 0; id < shards.placement().map().count(); id++)
            {
                all.add(VenueOptions.await(shards.status(id)));
            }
            return all.stream().allMatch(each -> each.move() == null && each.strayAssets() == 0 &&
                each.copyCursor() == all.get(0).copyCursor() &&
                all.stream().allMatch(other -> each.inTransitTo(other) == 0));
        });
    }

    void check() throws InterruptedException
    {
        final List<Long> hashes = new ArrayList<>();
        for (int source = 0; source < ledgers.size(); source++)
        {
            hashes.add(VenueOptions.await(operator.shards().copiedHash(source)));
            for (int target = 0; target < ledgers.size(); target++)
            {
                checkTransfers(source, target);
            }
        }
        violations.check(
            Set.copyOf(hashes).size() == 1, DIVERGED, "the shards' reference data have the hashes " + hashes);
        checkTotals();
    }

    void checkTransfers(final int source, final int target)
    {
        final Map<LedgerModel.Holding, Long> sent = ledgers.get(source).sentTo(target);
        final Map<LedgerModel.Holding, Long> received = ledgers.get(target).receivedFrom(source);
        Stream.concat(sent.keySet().stream(), received.keySet().stream()).distinct().forEach(holding ->
        {
            final long out = sent.getOrDefault(holding, 0L);
            final long in = received.getOrDefault(holding, 0L);
            violations.check(out == in, in < out ? LOST : DUPLICATED,
                holding + ": shard " + source + " has sent " + out + ", shard " + target + " has received " + in);
        });
    }

    private void checkTotals() throws InterruptedException
    {
        final Map<Integer, Long> deposited = new TreeMap<>();
        ledgers.forEach(ledger -> ledger.deposited().forEach((id, sum) -> deposited.merge(id, sum, Math::addExact)));
        for (final AssetTotal total : VenueOptions.await(operator.shards().totals()))
        {
            final long expected = Objects.requireNonNullElse(deposited.remove(total.assetId()), 0L);
            final long debt = ledgers.stream().mapToLong(ledger -> ledger.debtMinor(total.assetId())).sum();
            violations.check(total.balanceMinor() + total.netSentMinor() - total.debtMinor() == expected &&
                total.netSentMinor() == 0 && total.debtMinor() == debt, DIVERGED, "the shards have " + total +
                ", but their events make deposits less withdrawals of " + expected + " and debts of " + debt);
        }
        deposited.forEach((id, sum) -> violations.check(sum == 0, LOST, "no shard has the " + sum + " of asset " + id));
    }
}
