package io.gavel.chaos.simulation;

import io.gavel.client.AccountSummary;
import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.OnboardingDesk;
import io.gavel.client.Participant;
import io.gavel.client.RiskLimit;
import io.gavel.engine.Exchange;
import io.gavel.engine.account.Ledger;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.LimitType;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.Asset;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static io.gavel.schema.AccountStatus.PENDING;
import static io.gavel.schema.AccountStatus.SUSPENDED;
import static io.gavel.schema.AccountStatus.VERIFIED;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Ids and identity checks over restores of shard 0. */
class RestoredIdsTest extends TwoShards
{
    private final Set<String> given = new HashSet<>();

    private record Customer(int id, int accountId)
    {
    }

    @Test
    void shouldGiveNoIdAgainWhicheverBackupIsRestored()
    {
        faults.killCourier(0);
        final List<List<Consumer<Exchange>>> backups = new ArrayList<>();
        for (final int back : new int[]{0, 0, 2, 3, 2, 0})
        {
            backups.add(first.backup());
            final Customer lost = signUp();
            addAsset();
            given("action", await(load.admin().corporateActions().payDividend("AAA", fromAccountOne(), 0)).resultId());
            restoreFirst(backups.get(back));

            assertEquals(RejectReason.UNKNOWN_ACCOUNT, check(lost, VERIFIED, "late").rejectReason());
        }
    }

    @Test
    void shouldBringBackCopiedRowsUnderTheirIdsAndSkipTheOthers()
    {
        final List<Consumer<Exchange>> backup = first.backup();
        restoreFirst(backup);
        final Customer copied = signUp();
        settle();
        faults.killCourier(0);
        for (int i = 0; i < 20; i++)
        {
            signUp();
        }
        restoreFirst(backup);
        faults.startCourier(0);
        signUp();

        assertEquals(copied.id, first.venue().accounts().participantId(copied.accountId));
        assertShardsAgree();
    }

    @Test
    void shouldListAllRowsPageByPage()
    {
        for (int i = 0; i < 140; i++)
        {
            if (0 == i % 57)
            {
                restoreFirst(first.backup());
            }
            signUp();
            final String symbol = first.venue().assets().symbols().symbol(addAsset());
            await(load.operator.api().assets());
            load.done(load.admin().addInstrument(symbol, symbol, "USD", ONE, ONE, Collar.NONE));
        }

        assertArrayEquals(first.venue().instruments().ids().all(), await(load.operator.api().tradingStates())
            .instruments().stream().mapToInt((each) -> each.instrument().instrumentId()).toArray());
        assertArrayEquals(first.venue().accounts().ids().all(), await(load.operator.api().accounts()).stream()
            .map(AccountSummary::accountId).mapToInt(Long::intValue).toArray());
        assertArrayEquals(first.venue().participants().ids().all(),
            await(load.admin().participants()).stream().mapToInt(Participant::participantId).toArray());
        assertArrayEquals(first.venue().assets().ids().all(),
            await(load.operator.api().assets()).stream().mapToInt(Asset::assetId).toArray());
    }

    @Test
    void shouldTradeUnderHighIdsOnAShardThatIsFilledLater()
    {
        for (int i = 0; i < 40; i++)
        {
            restoreFirst(first.backup());
        }
        final Customer buyer = signUp();
        final int assetId = addAsset();
        final String symbol = first.venue().assets().symbols().symbol(assetId);
        final GavelOperator staff = load.admin();
        await(load.operator.api().assets());
        check(buyer, VERIFIED, "check");
        load.done(staff.addInstrument(symbol, symbol, "USD", ONE, ONE, Collar.NONE));
        load.done(staff.deposit(1, symbol, TEN));
        load.done(staff.deposit(buyer.accountId, "USD", new BigDecimal(100)));
        load.done(staff.ledger().setFees(new FeeRates(buyer.id, 0, 0, 100_000, 0)));
        load.done(staff.ledger().setFeeTiers(new FeeTiers("USD",
            List.of(new FeeTier(ONE, new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 1, 0))))));
        load.done(
            staff.risk().setLimit(new RiskLimit(Scope.PARTICIPANT, buyer.id, LimitType.MAX_ORDER_LOTS, null, 5, 0)));
        final SimulatedShard third = newCluster();
        load.done(add(third));
        settle();
        load.done(shards().move(symbol, 2));
        settle();
        final GavelClient own = load.connect(buyer.id, false).api();
        await(own.shards().connected());
        load.clients.forEach((each) -> await(each.api().listings()));

        await(trader().placeOrder(NewOrder.limit(symbol, Side.SELL, ONE, TEN).account(1)));
        assertTrue(
            await(own.placeOrder(NewOrder.limit(symbol, Side.BUY, TEN, ONE).account(buyer.accountId))).isRejected());
        await(own.placeOrder(NewOrder.limit(symbol, Side.BUY, new BigDecimal(2), TEN).account(buyer.accountId)));
        assertShardsAgree();
        assertEquals(1, third.venue().accounts().openOrders(buyer.accountId));
        load.done(staff.risk().kill(Scope.PARTICIPANT, buyer.id));
        assertEquals(0, third.venue().accounts().openOrders(buyer.accountId));
        load.done(staff.corporateActions().payDividend(symbol, fromAccountOne(), 0));
        load.done(staff.ledger().removeFees(buyer.id, 0));
        load.done(staff.closeDay());
        assertShardsAgree();

        assertEquals(1, balance(buyer, assetId));
        assertEquals(100_00 - 10_00 - 1_00 + 1, balance(buyer, ShardLoad.USD), "less price and fee, plus dividend");
        assertEquals(10_00, third.venue().fees().tiers().volumeMinor(buyer.id));
    }

    @Test
    void shouldGiveNoInstrumentsIdAgainHoweverItIsMade()
    {
        final String symbol = first.venue().assets().symbols().symbol(addAsset());
        for (final Supplier<CompletableFuture<AdminReport>> change : List.<Supplier<CompletableFuture<AdminReport>>>of(
            () -> load.admin().addInstrument(symbol, symbol, "USD", ONE, ONE, Collar.NONE),
            () -> load.admin().instruments().setTickAndLot("BBB", TEN, TEN),
            () -> shards().move("AAA", 1)))
        {
            settle();
            faults.killCourier(0);
            final List<Consumer<Exchange>> backup = first.backup();
            final List<Consumer<Exchange>> secondBackup = second.backup();
            await(load.operator.api().assets());
            load.done(change.get());
            // The SDK itself carries a new tick to shard 1. It is lost only if both shards lose it.
            scene.pass(VirtualTime.SECOND);
            if (given("instrument", first.venue().instruments().lastId()) == second.venue().instruments().lastId())
            {
                restore(second, secondBackup);
            }
            restoreFirst(backup);
            faults.startCourier(0);
            await(load.operator.api().assets());
            load.done(change.get());
            given("instrument", first.venue().instruments().lastId());
            assertShardsAgree();
        }

        final int[] ids = first.venue().instruments().ids().all();
        assertArrayEquals(ids, second.venue().instruments().ids().all());
        assertArrayEquals(ids,
            await(trader().listings()).stream().mapToInt((each) -> each.listing().instrumentId()).toArray());
    }

    @Test
    void shouldGiveNoIdOfTradingOrPaymentsAgain()
    {
        final FundingDesk funding = load.operator.api().funding();
        load.done(funding.setTermsAlone(
            new FundingTerms("USD", GavelOperator.NO_PARTICIPANT, ONE, ONE, null, null, Duration.ZERO, null)));
        load.done(load.admin().deposit(1, "AAA", TEN));
        final Customer buyer = signUp();
        check(buyer, VERIFIED, "check");
        load.done(load.admin().deposit(buyer.accountId, "USD", new BigDecimal(1_000)));
        settle();
        final List<Consumer<Exchange>> backup = first.backup();
        final GavelClient own = load.connect(buyer.id, false).api();
        for (int i = 0; i < 4; i++)
        {
            final ExecutionReport report =
                await(trader().placeOrder(NewOrder.limit("AAA", Side.SELL, TEN, TEN).account(1)));
            await(own.placeOrder(NewOrder.limit("AAA", Side.BUY, TEN, TEN).account(buyer.accountId)));
            given("payment", await(funding.reportDeposit("wire", 1, "USD", TEN, PaymentStatus.CREDITED)).resultId());
            given("order", report.orderId());
            given("execution", report.execId());
            assertEquals(1, first.venue().matchId());
            given("trade", first.venue().lineage().trades().id(1));
            restoreFirst(backup);
        }
    }

    @Test
    void shouldNotLetARepeatedCheckUndoALaterDecision()
    {
        final Customer customer = signUp();
        final List<Consumer<Exchange>> backup = first.backup();
        check(customer, VERIFIED, "first");
        load.done(load.admin().risk().setAccountStatus(customer.accountId, PENDING));
        settle();
        restoreFirst(backup);
        assertShardsAgree();

        assertEquals(Optional.of(PENDING), OnboardingDesk.keptStatus(check(customer, VERIFIED, "first")));
        assertEquals(PENDING, statusAfter(customer, VERIFIED, "first"));
        assertEquals(SUSPENDED, statusAfter(customer, SUSPENDED, "first"));
        load.done(load.admin().risk().setAccountStatus(customer.accountId, VERIFIED));
        assertEquals(VERIFIED, statusAfter(customer, SUSPENDED, "first"));
        assertEquals(PENDING, statusAfter(customer, PENDING, "second"));
        assertEquals(VERIFIED, statusAfter(customer, VERIFIED, "third"));
        assertEquals(VERIFIED, statusAfter(customer, PENDING, "second"));
    }

    @Test
    void shouldLetTheNewestCheckChangeItsResultBackAndForth()
    {
        final Customer customer = signUp();

        for (final AccountStatus status : List.of(VERIFIED, PENDING, VERIFIED, PENDING))
        {
            assertEquals(status, statusAfter(customer, status, "only"));
        }
    }

    private void restoreFirst(final List<Consumer<Exchange>> backup)
    {
        restore(first, backup);
        await(shards().reconcile());
    }

    private long given(final String kind, final long id)
    {
        assertTrue(id > 0 && given.add(kind + id), kind + " " + id + " is not new");
        return id;
    }

    private Customer signUp()
    {
        final String name = "c" + given.size();
        final AdminReport report = await(load.operator.api().onboarding()
            .onboard(name, new ApiKey(name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1])));
        return new Customer((int)given("participant", OnboardingDesk.participantId(report)),
            (int)given("account", OnboardingDesk.accountId(report)));
    }

    private int addAsset()
    {
        return (int)given("asset", await(load.admin().addAsset("N" + given.size(), 0)).resultId());
    }

    private static CorporateActionDesk.Payment fromAccountOne()
    {
        return new CorporateActionDesk.Payment(1, new BigDecimal("0.01"), "USD");
    }

    private AdminReport check(final Customer customer, final AccountStatus status, final String reference)
    {
        return await(load.operator.api().onboarding().reportIdentityCheck(customer.accountId, status, reference));
    }

    private AccountStatus statusAfter(final Customer customer, final AccountStatus status, final String reference)
    {
        assertEquals(RejectReason.NONE, check(customer, status, reference).rejectReason());
        assertShardsAgree();
        return first.venue().accounts().status(customer.accountId);
    }

    private long balance(final Customer customer, final int assetId)
    {
        long sum = 0;
        for (final SimulatedShard shard : scene.shards)
        {
            final Ledger ledger = shard.venue().accounts().balances();
            sum += ledger.balance(ledger.find(customer.accountId, assetId));
        }
        return sum;
    }

    // Each goes on from its snapshot.
    private void assertShardsAgree()
    {
        settle();
        scene.shards.forEach(SimulatedShard::restart);
        scene.pass(3 * VirtualTime.SECOND);
        for (int id = 1; id < scene.shards.size(); id++)
        {
            assertEquals(await(shards().copiedHash(0)), await(shards().copiedHash(id)));
        }
    }
}
