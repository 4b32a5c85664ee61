package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.StaffDesk;
import io.gavel.client.query.Futures;
import io.gavel.client.query.ShardQueries;
import io.gavel.engine.Exchange;
import io.gavel.engine.participant.Participants;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.engine.shard.Commands;
import io.gavel.engine.shard.state.CopyLog;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.LimitType;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.RevokeApiKeyEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.CopiedCommands;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static io.gavel.schema.RejectReason.NONE;
import static io.gavel.schema.RejectReason.SHARD_NOT_READY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Changes of reference data while a shard is being filled, or lacks very many of them. */
class LiveFillingTest extends TwoShards
{
    private static final int CUSTOMER = ShardLoad.GATEWAY_ID + 1;
    private static final char[] PASSWORD = "a password".toCharArray();

    private SimulatedShard third;
    private long cursor = CopiedCommands.FIRST_CURSOR;
    private int names;

    @Test
    void shouldHoldRestrictionsOnTheNewShardBeforeItTrades()
    {
        beginToAdd();
        bringPage();
        restrict();
        assertEquals(SHARD_NOT_READY, await(shards().move("AAA", 2)).rejectReason());
        fill();
        load.done(shards().move("AAA", 2));
        settle();
        await(trader().listings());

        assertEquals(NONE, sell(1, 1));
        assertEquals(RejectReason.ORDER_LOTS_LIMIT, sell(1, 2));
        assertEquals(RejectReason.ACCOUNT_NOT_VERIFIED, sell(2, 1));
        assertTrue(third.venue().participants().get(CUSTOMER).isDisabled());
        assertNull(third.venue().participants().apiKeys().get("c1"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    void shouldEndAlikeWhateverChangesBetweenThePages(final int seed)
    {
        final SplittableRandom random = new SplittableRandom(seed);
        IntStream.range(0, 32).forEach((i) -> load.done(load.operator.api().addApiKey(key("k" + i, 1))));
        signUp(10);
        change(random, 30);
        beginToAdd();
        while (cursor < 0)
        {
            change(random, 30);
            bringPage();
            scene.shards.get(random.nextInt(3)).restart();
        }
        fill();
    }

    @Test
    void shouldKeepTheOnlyPasswordThatTheNewClusterKnows()
    {
        beginToAdd();

        assertEquals(SHARD_NOT_READY, await(staff().setPassword(0, PASSWORD)).rejectReason());
        load.done(staff().setPassword(CUSTOMER, PASSWORD));
        fill();
        load.done(staff().setPassword(0, PASSWORD));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeNoBarePasswordOfStaffBetweenThePages(final boolean isDemanded)
    {
        Arrays.stream(first.venue().participants().staffIds())
            .filter((id) -> StaffLogons.isStaff(first.venue().participants().get(id).role()))
            .forEach((id) -> load.done(staff().staff().setKind(id, LogonKind.SERVICE)));
        load.done(staff().staff().setKind(addStaff("console", Role.MARKET_DATA_READER), LogonKind.CONSOLE));
        load.done(staff().staff().setKind(addStaff("sealed", Role.OPERATOR), LogonKind.EMERGENCY));
        final int olga = addStaff("olga", Role.OPERATOR);
        load.done(isDemanded ? staff().staff().demand(true) : staff().staff().setKind(olga, LogonKind.PROVIDER));
        beginToAdd();
        load.done(staff().staff().demand(!isDemanded));
        while (cursor < 0)
        {
            final Participants there = third.venue().participants();
            assertTrue(null == there.get(olga) || there.staff().needsPass(there.get(olga)));
            bringPage();
        }
        fill();
    }

    @Test
    void shouldSignKnownStaffOnWhileAShardIsAwayOrRestored()
    {
        final int console = addStaff("console", Role.MARKET_DATA_READER);
        load.done(staff().staff().setKind(console, LogonKind.CONSOLE));
        settle();
        final StaffDesk desk = load.connect(console, false).api().operator().staff();
        faults.killCourier(0);
        second.cutOff((id) -> true, 3_600 * VirtualTime.SECOND);
        scene.pass(5 * VirtualTime.SECOND);
        load.done(desk.admit("paula", "issuer", "1", Role.OPERATOR));
        restore(first, first.backup());

        assertEquals(SHARD_NOT_READY, await(desk.admit("paula", "issuer", "1", Role.RISK_OFFICER)).rejectReason());
        assertEquals(NONE, await(desk.admit("paula", "issuer", "1", Role.OPERATOR)).rejectReason());
        load.done(desk.grantPass(
            await(desk.find("paula")).orElseThrow(), "p".repeat(20).toCharArray(), Duration.ofMinutes(1)));
    }

    @Test
    void shouldGiveTheNewShardNoChangeThatARestoreLoses()
    {
        beginToAdd();
        final List<Consumer<Exchange>> ofFirst = first.backup();
        final List<Consumer<Exchange>> ofSecond = second.backup();
        change(new SplittableRandom(1), 150);
        while (cursor < 0)
        {
            bringPage();
        }
        second.restore(ofSecond);
        restore(first, ofFirst);
        await(shards().reconcile());
        fill();
    }

    @Test
    void shouldEndAFillingWhileCustomersKeepSigningUp()
    {
        beginToAdd();
        signUp(600);
        faults.startCourier(0);
        final CompletableFuture<Void> settled = shards().settled();
        while (!settled.isDone() && names < 5_000)
        {
            signUp(1);
            assertTrue(first.venue().shards().isAnyJoining() || third.venue().participants().count() > 300);
        }

        assertTrue(settled.isDone());
        fill();
    }

    @Test
    void shouldKeepRoomForRestrictionsAndForTakingTheShardBack()
    {
        beginToAdd();
        second.cutOff((id) -> true, 3_600 * VirtualTime.SECOND);
        scene.pass(5 * VirtualTime.SECOND);
        setCapacity(first, 64);
        log(new byte[1_000], 3 * CopyLog.COMMANDS_MAX / 2);
        assertEquals(SHARD_NOT_READY, await(staff().addAsset("NEW", 0)).rejectReason());
        restrict();

        log(new byte[1], CopyLog.COMMANDS_MAX / 2);
        assertEquals(SHARD_NOT_READY, await(staff().revokeApiKey("c2")).rejectReason());
        load.done(shards().cancelAdd());
        assertEquals(0, first.venue().shards().kept.bytes());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void shouldReconcileARestoreThatLosesVeryManyChanges(final int shardId)
    {
        loseManyChanges(shardId);

        assertEquals(List.of(shardId), await(shards().reconcile()));
        fill();
    }

    @Test
    void shouldDropOlderChangesOnAFullVenueAndSaySo()
    {
        loseManyChanges(1);
        setCapacity(first, 1);
        first.restart();
        scene.pass(VirtualTime.SECOND);

        final String text = assertThrows(CompletionException.class, () -> await(shards().reconcile())).getMessage();
        assertTrue(text.contains("than shard 0 keeps"), text);
    }

    private void loseManyChanges(final int shardId)
    {
        final List<Consumer<Exchange>> backup = scene.shards.get(shardId).backup();
        signUp(10);
        log(Commands.bytes(Commands.begin(new RevokeApiKeyEncoder()).keyId("none")), CopyLog.COMMANDS_MAX + 2_000);
        settle();
        scene.pass(VirtualTime.SECOND);
        assertEquals(0, first.venue().shards().backlog.bytes());
        scene.shards.get(1 - shardId).restart();
        faults.killCourier(0);
        restore(scene.shards.get(shardId), backup);
    }

    private int addStaff(final String name, final Role role)
    {
        return (int)await(staff().addParticipant(name, PASSWORD, role)).resultId();
    }

    private void restrict()
    {
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, 1, LimitType.MAX_ORDER_LOTS, 1)));
        load.done(load.admin().risk().setAccountStatus(2, AccountStatus.SUSPENDED));
        load.done(load.admin().disableParticipant(CUSTOMER));
        load.done(load.admin().revokeApiKey("c1"));
    }

    private void change(final SplittableRandom random, final int count)
    {
        for (int i = 0; i < count; i++)
        {
            if (await(anyChange(random)) instanceof AdminReport report)
            {
                assertNotEquals(SHARD_NOT_READY, report.rejectReason(), report::toString);
            }
            // A call would block on a symbol that its client does not know.
            await(load.operator.api().assets());
            await(load.operator.api().listings());
        }
    }

    private CompletableFuture<?> anyChange(final SplittableRandom random)
    {
        final int id = random.nextInt(CUSTOMER, first.venue().participants().count());
        final int accountId = 1 + random.nextInt(ShardLoad.ACCOUNTS, first.venue().accounts().count());
        final Scope scope = random.nextBoolean() ? Scope.ACCOUNT : Scope.PARTICIPANT;
        final int ownerId = Scope.ACCOUNT == scope ? accountId : id;
        final String keyId = (random.nextBoolean() ? "c" : "k") + random.nextInt(32);

        return switch (random.nextInt(16))
        {
            case 0, 1 -> onboard();
            case 2 -> staff().revokeApiKey(keyId);
            case 3 -> load.operator.api().addApiKey(key(keyId, id));
            case 4 -> staff().resealApiKey(key(keyId, id), Arrays.copyOf(new byte[]{1}, 64));
            case 5 -> staff().disableParticipant(id);
            case 6 -> staff().enableParticipant(id);
            case 7 -> staff().setRole(id, Role.DROP_COPY_READER, first.venue().participants().count() - 1);
            case 8 -> staff().risk().setAccountStatus(accountId, AccountStatus.values()[random.nextInt(4)]);
            case 9 -> staff().risk().setLimit(RiskLimit.of(scope, ownerId, LimitType.MAX_OPEN_ORDERS, 9 + id));
            case 10 -> staff().ledger().setFees(new FeeRates(random.nextBoolean() ? id : -1, 1, 0, id, 0));
            case 11 -> load.admin().risk().kill(scope, ownerId);
            default -> load.change().exceptionally((lacksCourier) -> null);
        };
    }

    private void beginToAdd()
    {
        signUp(30);
        settle();
        faults.killCourier(0);
        third = newCluster();
        load.done(add(third));
    }

    private void bringPage()
    {
        final var page = ask(0, ShardQueries.copies(2, 0, cursor, false));
        final var progress = ask(2, ShardQueries.apply(0, page, ask(2, ShardQueries.status()), 0, cursor));
        assertEquals(NONE, progress.reason());
        cursor = progress.value();
    }

    private void fill()
    {
        faults.startCourier(0);
        settle();
        assertEquals(1, IntStream.range(0, scene.shards.size())
            .mapToLong((id) -> await(shards().copiedHash(id))).distinct().count());
        assertEquals(0, first.venue().shards().kept.bytes());
        scene.shards.forEach(SimulatedShard::compare);
    }

    private void log(final byte[] change, final int times)
    {
        first.append((exchange, nowNs) ->
            IntStream.range(0, times).forEach((i) -> exchange.venue().shards().copies.add(change)));
    }

    private static void setCapacity(final SimulatedShard shard, final long mebibytes)
    {
        shard.append((exchange, nowNs) -> exchange.venue().capacity().bytes(mebibytes << 20));
    }

    private void signUp(final int count)
    {
        await(Futures.all(IntStream.range(0, count).mapToObj((i) -> onboard()).toList()))
            .forEach((report) -> assertEquals(NONE, report.rejectReason()));
    }

    private CompletableFuture<AdminReport> onboard()
    {
        final String name = "c" + names++;

        return load.operator.api().shard(0).onboarding().onboard(name, key(names > 10 ? "of" + name : name, 0));
    }

    private static ApiKey key(final String keyId, final int ownerId)
    {
        return new ApiKey(keyId, ownerId, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[64]);
    }

    private GavelOperator staff()
    {
        return load.operator.api().shard(0).operator();
    }

    private RejectReason sell(final int accountId, final int lots)
    {
        return await(trader().placeOrder(NewOrder.limit("AAA", Side.SELL, lots, "1").account(accountId)))
            .rejectReason();
    }
}
