package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.client.PaymentPage;
import io.gavel.client.Report;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.Role;
import io.gavel.venue.Asset;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** The venue as the world outside reaches it: by the SDK, one call at a time. */
final class WorldVenue
{
    static final int GATEWAY_ID = 1;
    static final int SIGN_UP_ID = 2;
    static final int RELEASED_BANK_ID = 3;
    static final int NEW_BANK_ID = 4;
    /** The trader who takes the other side of each trade, pays the dividends and gets the fees. */
    static final int HOUSE_ID = 5;
    static final long HOUSE_ACCOUNT = 1;

    final ShardScene scene;
    /** Whether the venue knows staff's list, assets' versions and write-offs. */

    private final ShardLoad load;
    private final ShardFaults couriers;
    private final ShardClient gateway;
    private final List<Losable> losables = new ArrayList<>();
    // By shard: the length of its log in the oldest backup.
    private final int[] oldestBackups;
    private List<Asset> assets = List.of();
    private ShardClient secondsOperator;

    private record Losable(int shardId, long eventSeq, Runnable onLoss)
    {
    }

    WorldVenue(final ShardScene scene, final int shardCount)
    {
        this.scene = scene;
        oldestBackups = new int[shardCount];
        scene.shards.add(new SimulatedShard(scene, "shard 0"));
        load = new ShardLoad(scene, scene.shards.get(0), 0);
        couriers = new ShardFaults(scene, load);
        final List<Role> roles = List.of(Role.GATEWAY, Role.ONBOARDING, Role.CUSTODIAN, Role.CUSTODIAN, Role.TRADER);
        for (int id = 1; id <= roles.size(); id++)
        {
            done(admin().addParticipant("p" + id, "secret".toCharArray(), roles.get(id - 1)));
        }
        done(operator().addApiKey(key("sign-up", SIGN_UP_ID, false)));
        done(operator().addApiKey(key("house", HOUSE_ID, false)));
        done(admin().addAccount(HOUSE_ID));
        done(admin().ledger().setFeeAccount(HOUSE_ACCOUNT));
        if (isSharded())
        {
            couriers.startCourier(0);
            scene.shards.add(new SimulatedShard(scene, "shard 1"));
            done(admin().shards().add(scene.shards.get(1).venueId(), "127.0.0.1:20100", 2));
            settle();
        }
        gateway = connect(GATEWAY_ID);
    }

    static ApiKey key(final String keyId, final int participantId, final boolean mayWithdraw)
    {
        return new ApiKey(keyId, participantId, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1], mayWithdraw);
    }

    boolean isSharded()
    {
        return oldestBackups.length > 1;
    }

    ShardClient connect(final int participantId)
    {
        final ShardClient client = load.connect(participantId, false);
        await(client.api().shards().connected());

        return client;
    }

    GavelClient operator()
    {
        return load.operator.api();
    }

    GavelOperator admin()
    {
        return load.admin();
    }

    /** An operator who connects to shard 1 alone. */
    GavelClient operatorOfSecond()
    {
        if (null == secondsOperator)
        {
            secondsOperator = new ShardClient(scene, scene.shards.get(1), 0, 15, false);
            await(secondsOperator.driven.connected());
        }
        await(secondsOperator.api().assets());

        return secondsOperator.api();
    }

    void withoutCourier(final Runnable steps)
    {
        couriers.killCourier(0);
        steps.run();
        couriers.startCourier(0);
    }

    GavelClient onBehalfOf(final int participantId)
    {
        return gateway.api().onBehalfOf(participantId);
    }

    <T> T await(final CompletableFuture<T> answer)
    {
        return scene.await(answer, "an answer");
    }

    /** Waits for a command that must be accepted. */
    AdminReport done(final CompletableFuture<AdminReport> answer)
    {
        load.done(answer);

        return answer.join();
    }

    void settle()
    {
        if (isSharded())
        {
            await(admin().shards().settled());
        }
    }

    /** Lets freed money pay debts. A restarted shard has lost the courier's question, which comes again in 3 s. */
    void letDebtsBePaid()
    {
        scene.pass((isSharded() ? 5 : 1) * VirtualTime.SECOND);
    }

    /** A call that names what its client does not know would block, so all clients learn of each change. */
    void refreshSymbols()
    {
        settle();
        for (final ShardClient client : load.clients)
        {
            assets = await(client.api().assets());
        }
        await(gateway.api().listings());
    }

    /** The asset that has a symbol now; null for none. */
    Asset asset(final String symbol)
    {
        return assets.stream().filter((each) -> each.symbol().equals(symbol)).findFirst().orElse(null);
    }

    int assetIdOf(final long paymentId)
    {
        return scene.shards.get(0).venue().custody().payments().get(paymentId).instruction().assetId();
    }

    boolean hasRenameComeBack(final int assetId)
    {
        return scene.shards.get(0).venue().assets().actionLog().after(assetId, 0).stream()
            .anyMatch((each) -> 1 == each.cameBack());
    }

    boolean hasAsset(final int assetId)
    {
        return assets.stream().anyMatch((each) -> each.assetId() == assetId);
    }

    List<Payment> openWithdrawals(final FundingDesk desk)
    {
        PaymentPage page = await(desk.open(PaymentKind.WITHDRAWAL, null, 0));
        final List<Payment> open = new ArrayList<>(page.payments());
        while (page.hasMore())
        {
            page = await(desk.open(PaymentKind.WITHDRAWAL, null, page.nextCursor()));
            open.addAll(page.payments());
        }

        return open;
    }

    /** Runs something if a restore loses a command. Whoever keeps his reports can tell that by their numbers. */
    void ifLost(final int shardId, final Report report, final Runnable onLoss)
    {
        losables.add(0, new Losable(shardId, report.eventSeq(), onLoss));
    }

    /** No restore loses what has happened so far. */
    void backUp()
    {
        for (int id = 0; id < oldestBackups.length; id++)
        {
            oldestBackups[id] = scene.shards.get(id).logLength();
        }
    }

    /** Loses up to so many entries of a shard's log, and brings the venue back. */
    void restore(final int shardId, final int lossMax)
    {
        final SimulatedShard shard = scene.shards.get(shardId);
        final int length = shard.logLength();
        final int loss = scene.dice(1 + Math.min(lossMax, length - oldestBackups[shardId]));
        couriers.killCourier(0);
        shard.restore(shard.backup().subList(0, length - loss));
        final var restores = shard.venue().lineage().events().restores();
        final long keptSeq = restores.get(restores.size() - 1).afterSeq();
        scene.trace.line(() -> "world: " + shard + " goes back to event " + keptSeq);
        final Predicate<Losable> isLost = (each) -> each.shardId == shardId && each.eventSeq > keptSeq;
        losables.stream().filter(isLost).forEach((each) -> each.onLoss.run());
        losables.removeIf(isLost);
        // Where a restore loses an earlier one, ids differ only by the seconds between the two.
        scene.pass(12 * VirtualTime.SECOND);
        if (isSharded())
        {
            couriers.startCourier(0);
            await(admin().shards().reconcile());
        }
        refreshSymbols();
    }
}
