package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.GavelException;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.client.Report;
import io.gavel.client.ShardDesk;
import io.gavel.client.ShardStatus;
import io.gavel.client.query.Futures;
import io.gavel.client.query.Places;
import io.gavel.client.query.ShardQueries;
import io.gavel.client.shard.MergedSequence;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Debtors;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Epochs;

import java.io.PrintStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/**
 * Three shards with the real engine, SDK, router and courier, in virtual time. One seed decides everything.
 *
 * <p>Commands overlap, while messages are lost, doubled and late, couriers die and shards are restored. Then the faults
 * end, the venue must come to rest, and {@link ShardModel} checks what it holds.
 */
public final class ShardSimulation
{
    public static final int SHARDS = 3;

    private static final int STORM_STEPS = 400;

    /** What a gateway was told of an event. */
    private record Sighting(int mergedEpoch, long place, byte[] event)
    {
    }

    private final ShardScene scene;
    private final long seed;
    private final List<CompletableFuture<?>> open = new ArrayList<>();
    private final List<Sighting> sightings = new ArrayList<>();
    private ShardLoad load;
    private ShardPayments payments;
    private ShardFaults faults;
    private MergedSequence merged;

    private ShardSimulation(final long seed, final Trace trace, final UnaryOperator<byte[]> sabotage)
    {
        this.seed = seed;
        scene = new ShardScene(seed, trace, sabotage);
    }

    /** @throws SimulationFailure where something does not hold. */
    public static Coverage run(final long seed)
    {
        return run(seed, Trace.off(), UnaryOperator.identity());
    }

    /** The same, and prints each thing that happens. */
    public static Coverage trace(final long seed, final PrintStream out)
    {
        return run(seed, Trace.on(out), UnaryOperator.identity());
    }

    static Coverage run(final long seed, final Trace trace, final UnaryOperator<byte[]> sabotage)
    {
        final ShardSimulation simulation = new ShardSimulation(seed, trace, sabotage);
        try
        {
            simulation.setUp();
            simulation.storm();
            simulation.comeToRest();
            simulation.check();
        }
        catch (final RuntimeException e)
        {
            throw new SimulationFailure("seed " + seed + ": " + (e instanceof SimulationFailure ? e.getMessage() : e) +
                "\nsee it by: ./gavel drill simulation --shards 3 --seed " + seed + " --trace", e);
        }

        return simulation.scene.coverage;
    }

    private void setUp()
    {
        scene.shards.add(new SimulatedShard(scene, "shard 0"));
        load = new ShardLoad(scene, scene.shards.get(0), seed);
        faults = new ShardFaults(scene, load);
        faults.startCourier(0);
        load.addParticipants();
        payments = new ShardPayments(scene, scene.shards.get(0), load, seed);
        List.of("USD", "EUR", "AAA").forEach(load::list);
        for (int count = 0 == scene.dice(3) ? 2 : SHARDS; scene.shards.size() < count; )
        {
            load.done(addShard());
            settle();
        }
        for (final String asset : List.of("BBB", "CCC"))
        {
            load.done(load.admin().shards().move(asset, "BBB".equals(asset) ? 1 : scene.shards.size() - 1));
            load.list(asset);
        }
        if (0 == scene.dice(2))
        {
            load.done(load.admin().shards().move(scene.any(List.of("EUR", "AAA")), 1));
            settle();
        }
        load.connectTraders();
        payments.connect();
        merged = new MergedSequence(load.gateway().driven.links());
        IntStream.range(0, scene.shards.size()).forEach(faults::beginBackups);
    }

    private CompletableFuture<AdminReport> addShard()
    {
        final int id = scene.shards.size();
        scene.shards.add(new SimulatedShard(scene, "shard " + id));

        return load.admin().shards().add(scene.shards.get(id).venueId(), "127.0.0.1:" + (20_000 + 100 * id), 2);
    }

    private void settle()
    {
        final CompletableFuture<Void> settled = load.admin().shards().settled();
        scene.until(settled::isDone, () -> "the shards to settle: " + faults.problems());
        settled.join();
    }

    private void storm()
    {
        if (0 == scene.dice(2))
        {
            // A share whose home is not shard 0. One engine would split it, so it gets its terms only now.
            payments.offer(ShardLoad.ASSETS);
            settle();
            faults.beginBackups(0);
        }
        scene.faultRate = scene.any(List.of(0.0, 0.002, 0.01, 0.03));
        final boolean hasRestores = scene.dice(5) > 0;
        final int addAt = scene.shards.size() < SHARDS ? scene.dice(STORM_STEPS / 2) : -1;
        for (int step = 0; step < STORM_STEPS; step++)
        {
            if (step == addAt)
            {
                addShardLate();
            }
            step(hasRestores);
            if (0 == step % 100)
            {
                new ShardModel(scene.shards).checkTotals();
            }
        }
    }

    private void step(final boolean mayRestore)
    {
        final int dice = scene.dice(100);
        if (dice < 10)
        {
            faults.strike(mayRestore);
        }
        else if (dice < 18)
        {
            call(faults.isAnyRestored() ? load.admin().shards()::reconcile : this::sight);
        }
        else
        {
            call(dice < 30 ? load::change : dice < 42 ? load::shift : dice < 62 ? payments::any : load::trade);
        }
        scene.pass(scene.upToMs(0 == scene.dice(4) ? 600 : 10));
    }

    // A call may be refused, as where a shard is out of reach. It must not hang, or fail in another way.
    private void call(final Supplier<CompletableFuture<?>> call)
    {
        open.add(Futures.attempt(() -> call.get().thenApply((answer) -> (Object)answer)).handle((answer, failure) ->
        {
            final Throwable cause = Futures.cause(failure);
            if (null != cause && !(cause instanceof GavelException))
            {
                scene.fail(cause);
            }
            else if (answer instanceof Report report)
            {
                scene.coverage.count(CoverageEvent.SHARD_ANSWER);
                if (RejectReason.NEEDS_FUNDS == report.rejectReason())
                {
                    scene.fail(new SimulationFailure("an application got " + report));
                }
            }

            return null;
        }));
    }

    private CompletableFuture<?> sight()
    {
        final int shardId = scene.dice((int)scene.shards.get(0).venue().shards().map().shards().stream()
            .filter((each) -> !each.isJoining()).count());
        final SimulatedShard shard = scene.shards.get(shardId);
        final int epoch = shard.venue().lineage().epoch();
        final int eventSeq = shard.events.size();
        final byte[] event = shard.events.get(eventSeq - 1);

        return merged.place(shardId, eventSeq).thenAccept((places) ->
        {
            if (epoch == shard.venue().lineage().epoch())
            {
                sightings.add(new Sighting(places.mergedEpoch(), places.of(eventSeq), event));
            }
        });
    }

    private void addShardLate()
    {
        reconcile();
        while (scene.shards.size() < SHARDS)
        {
            faults.startCourier(0);
            final CompletableFuture<AdminReport> added = addShard();
            if (scene.await(added, "a shard to be added").isRejected())
            {
                scene.shards.remove(SHARDS - 1);
                scene.pass(VirtualTime.SECOND);
                continue;
            }
            for (int left = scene.dice(1 + scene.dice(8)); left > 0; left--)
            {
                step(false);
            }
            if (0 == scene.dice(2) && !scene.await(load.admin().shards().cancelAdd(), "cancelAdd").isRejected())
            {
                scene.note(CoverageEvent.SHARD_ADD_CANCELLED, scene.shards.remove(SHARDS - 1));
                continue;
            }
            faults.startCourier(0);
            settle();
        }
        scene.note(CoverageEvent.SHARD_ADDED_LATE, SHARDS - 1);
        faults.beginBackups(SHARDS - 1);
        // The other of the older shards may forget it.
        faults.beginBackups(scene.dice(2));
    }

    // As an operator would, it tries again after a failure.
    private void reconcile()
    {
        String problem = "";
        for (int attempt = 0; faults.isAnyRestored(); attempt++)
        {
            require(attempt < 20, "the shards can't be reconciled: " + problem);
            problem = scene.await(
                load.admin().shards().reconcile().handle((ids, failure) -> "" + failure), "reconcile");
            scene.pass(VirtualTime.SECOND);
        }
    }

    private void comeToRest()
    {
        scene.faultRate = 0;
        faults.startCourier(0);
        reconcile();
        scene.await(CompletableFuture.allOf(open.toArray(CompletableFuture[]::new)), "the answers to all calls");
        // Late messages arrive within this time.
        scene.pass(15 * VirtualTime.SECOND);
        settle();
        awaitDeliveries();
    }

    private void awaitDeliveries()
    {
        for (int attempt = 0; true; attempt++)
        {
            final List<ShardStatus> all =
                scene.await(load.operator.driven.links().askAll(ShardQueries::status), "status");
            if (all.stream().allMatch(
                (each) -> 0 == each.strayAssets() && all.stream().allMatch((to) -> 0 == each.inTransitTo(to))))
            {
                return;
            }
            require(attempt < 60, () -> "funds stay in transit or astray: " + all + faults.problems());
            scene.pass(VirtualTime.SECOND);
        }
    }

    private void check()
    {
        require(SHARDS == scene.shards.get(0).venue().shards().count(), "shard 0 has lost a shard");
        require(1 == IntStream.range(0, SHARDS).mapToLong(
            (id) -> scene.await(load.admin().shards().copiedHash(id), "a hash")).distinct().count(),
            "the shards have different reference data");
        payments.check();
        payments.checkTiersAndTerms(scene.shards);
        awaitDeliveries();
        new ShardModel(scene.shards).checkAccounts();
        checkDebts();
        writeOffDebts();
        endHolds();
        withdrawAll();
        awaitDeliveries();
        final ShardModel model = new ShardModel(scene.shards);
        model.checkTotals();
        model.checkAccounts();
        scene.coverage.add(model.coverage());
        checkPlaces();
        scene.shards.forEach(SimulatedShard::compare);
    }

    // Without staff, a debt stays only where its trader has none of the asset available. All shards know of it.
    private void checkDebts()
    {
        load.done(load.admin().risk().cancelOrders(GavelOperator.NO_PARTICIPANT, MassCancel.all()));
        scene.pass(3 * VirtualTime.SECOND);
        for (int id = 0; id < SHARDS; id++)
        {
            for (final ShardDesk.Debt debt : scene.await(load.admin().shards().allDebts(id), "the debts"))
            {
                scene.shards.forEach((shard) -> checkDebt(debt, shard));
            }
        }
    }

    private static void checkDebt(final ShardDesk.Debt debt, final SimulatedShard shard)
    {
        final Accounts accounts = shard.venue().accounts();
        final int debtorId = (int)debt.accountId();
        require(accounts.debtors().hasOwnerOf(debtorId), () -> shard + " does not know of " + debt);
        for (final int id : shard.venue().participants().get(accounts.participantId(debtorId)).accountIds())
        {
            require(0 == accounts.balances().available(accounts.balances().find(id, debt.assetId())),
                () -> debt + " is not paid by account " + id + " on " + shard);
        }
    }

    // A debtor can withdraw nothing.
    private void writeOffDebts()
    {
        scene.await(load.operator.api().assets(), "the assets");
        for (int id = 0; id < SHARDS; id++)
        {
            for (final ShardDesk.Debt debt : scene.await(load.admin().shards().allDebts(id), "the debts"))
            {
                final AdminReport report = scene.await(load.operator.api().shard(id).operator().ledger().writeOffDebt(
                    debt.accountId(), load.operator.api().knownAsset(debt.assetId()).symbol()), "a write-off");
                // An account has a debt for each shard that it had sent to, and the first write-off ends them all.
                require(!report.isRejected() || RejectReason.ALREADY_SO == report.rejectReason(), report::toString);
            }
            require(scene.await(load.admin().shards().allDebts(id), "the debts").isEmpty(),
                "a debt is not written off");
        }
    }

    // The bank does not repeat a reversal that was refused.
    private void endHolds()
    {
        final Debtors debtors = scene.shards.get(0).venue().accounts().debtors();
        while (debtors.holds.count() > 0)
        {
            final var held = scene.await(load.operator.api().funding().payment(debtors.holds.at(0)), "a payment");
            require(PaymentStatus.CREDITED == held.status(), () -> "a hold has outlasted " + held);
            load.done(load.admin().ledger().endHold(held.accountId(), held.asset().symbol()));
        }
    }

    private BigDecimal cash(final long accountId)
    {
        return scene.await(load.operator.api().account(accountId), "an account").balance("USD").balance();
    }

    // Wherever an account's cash is, all of it can be gathered.
    private void withdrawAll()
    {
        for (int id = 1; id <= ShardLoad.ACCOUNTS; id++)
        {
            final BigDecimal cash = cash(id);
            if (cash.signum() > 0)
            {
                load.done(load.admin().withdraw(id, "USD", cash));
            }
        }
    }

    private void checkPlaces()
    {
        scene.await(merged.newest(), "the one sequence");
        final List<byte[]> sequence = new ShardModel(scene.shards).merged();
        final Epochs epochs = scene.shards.get(0).venue().shards().merged;
        for (int id = 0; id < SHARDS; id++)
        {
            final List<byte[]> events = scene.shards.get(id).events;
            for (int left = 8, seq = events.size(); left > 0; left--, seq = 1 + scene.dice(events.size()))
            {
                final Places places = scene.await(load.gateway().driven.links().ask(
                    0, ShardQueries.merge(id, 0, 0, 0, Epochs.NONE, seq)), "a place");
                // The places before a restore are not kept.
                if (places.of(seq) > 0)
                {
                    sightings.add(new Sighting(places.mergedEpoch(), places.of(seq), events.get(seq - 1)));
                }
            }
        }
        for (final Sighting each : sightings)
        {
            if (each.place <= epochs.keptSeq(each.mergedEpoch))
            {
                require(each.place <= sequence.size() && Arrays.equals(each.event, sequence.get((int)each.place - 1)),
                    () -> "another event is at place " + each.place + " of epoch " + each.mergedEpoch + " of " +
                    epochs);
                scene.coverage.count(CoverageEvent.PLACE_COMPARED);
            }
        }
    }
}
