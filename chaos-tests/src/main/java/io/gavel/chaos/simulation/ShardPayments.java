package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.FeeRates;
import io.gavel.client.FeeTier;
import io.gavel.client.FeeTiers;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Withdrawal;
import io.gavel.engine.Venue;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** What traders, staff and a sign-up service ask of payments, tiers and rebates, beside a {@link ShardLoad}. */
final class ShardPayments
{
    private static final int BANK_ID = ShardLoad.GATEWAY_ID + 1;
    private static final int SIGN_UP_ID = BANK_ID + 1;
    private static final String ADDRESS = "iban";

    private final ShardScene scene;
    private final SimulatedShard first;
    private final ShardLoad load;
    private final SplittableRandom random;
    private final List<Integer> assetIds = new ArrayList<>();
    private ShardClient bankClient;
    private SimulatedBank bank;
    private int names;

    /** Adds the outside systems, keys, tiers and a rebate. Two of one seed make the same calls. */
    ShardPayments(final ShardScene scene, final SimulatedShard first, final ShardLoad load, final long seed)
    {
        this.scene = scene;
        this.first = first;
        this.load = load;
        random = new SplittableRandom(~seed);
        load.done(load.admin().addParticipant("p" + BANK_ID, "secret".toCharArray(), Role.CUSTODIAN));
        load.done(load.admin().addParticipant("p" + SIGN_UP_ID, "secret".toCharArray(), Role.ONBOARDING));
        load.spareId = SIGN_UP_ID + 1;
        for (int id = 1; id <= SIGN_UP_ID; id++)
        {
            if (ShardLoad.GATEWAY_ID != id)
            {
                load.done(load.operator.api().addApiKey(key("w" + id, id, id <= ShardLoad.TRADERS)));
            }
        }
        load.done(load.operator.api().onboarding().onboard("c0", key("c0", 0, true)));
        load.done(rebate());
        load.done(tiers());
        load.done(terms(ShardLoad.USD));
        load.done(terms(ShardLoad.EUR));
    }

    private static ApiKey key(final String keyId, final int participantId, final boolean mayWithdraw)
    {
        return new ApiKey(keyId, participantId, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1], mayWithdraw);
    }

    /** Once the traders are connected. */
    void connect()
    {
        bankClient = load.connect(BANK_ID, false);
        scene.await(bankClient.api().assets(), "the assets");
        scene.await(bankClient.api().shards().connected(), "all shards");
        bank = new SimulatedBank(scene, bankClient);
        offer(ShardLoad.USD);
        offer(ShardLoad.EUR);
    }

    /** Gives an asset terms, and each trader a destination for it. */
    void offer(final int assetId)
    {
        load.done(terms(assetId));
        assetIds.add(assetId);
        for (int id = 1; id <= ShardLoad.TRADERS; id++)
        {
            final GavelClient trader = load.trader(2 * id);
            load.done(trader.funding().addDestination(symbol(trader, assetId), ADDRESS, "", "w" + id));
        }
    }

    private static String symbol(final GavelClient client, final int assetId)
    {
        return client.knownAsset(assetId).symbol();
    }

    private CompletableFuture<AdminReport> terms(final int assetId)
    {
        final GavelClient operator = load.operator.api();

        return operator.funding().setTermsAlone(new FundingTerms(symbol(operator, assetId), BANK_ID, BigDecimal.ONE,
            BigDecimal.valueOf(dice(3)), null, amount(2_000), Duration.ZERO, null));
    }

    private CompletableFuture<AdminReport> rebate()
    {
        return load.admin().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 2_000, 0, dice(3_000)));
    }

    private CompletableFuture<AdminReport> tiers()
    {
        return load.admin().ledger().setFeeTiers(new FeeTiers("USD", List.of(
            new FeeTier(amount(1_000), new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 50, 1_500, 0)),
            new FeeTier(amount(3_000).add(BigDecimal.valueOf(1_000)),
            new FeeRates(GavelOperator.NO_PARTICIPANT, dice(2), 0, 1_000, 0, 1_200)))));
    }

    /** A deposit by hand, or a step of a withdrawal before its bank has it. */
    CompletableFuture<AdminReport> pay()
    {
        final int accountId = 1 + dice(ShardLoad.ACCOUNTS - 1);
        final int assetId = assetIds.get(dice(assetIds.size()));
        final GavelClient trader = load.trader(accountId);
        final FundingDesk staff = load.operator.api().funding();
        final Payment open = untaken();

        return switch (dice(null == open ? 5 : 8))
        {
            case 0 -> staff.reportDeposit("by-hand-" + names++, accountId, symbol(load.operator.api(), assetId),
                amount(300), PaymentStatus.CREDITED);
            case 5 -> load.trader(open.instruction().accountId()).funding().cancel(open.paymentId());
            case 6, 7 -> 0 == dice(4) ? staff.decline(open.paymentId()) : staff.approve(open.paymentId());
            default -> trader.funding().withdraw(new Withdrawal("w" + names++, accountId, symbol(trader, assetId),
                amount(ShardLoad.USD == assetId ? 500 : 60), ADDRESS, ""), "w" + (accountId + 1) / 2);
        };
    }

    // Null for none.
    private Payment untaken()
    {
        final Payments payments = first.venue().custody().payments();
        final List<Payment> found =
            IntStream.range(0, payments.count()).mapToObj(payments::at).filter(Payment::isUntaken).toList();

        return found.isEmpty() ? null : found.get(dice(found.size()));
    }

    /** Any command on payments, or on what they depend on. */
    CompletableFuture<?> any()
    {
        final int accountId = 1 + dice(ShardLoad.ACCOUNTS - 1);
        final GavelClient signUp = load.gateway().api().onBehalfOf(SIGN_UP_ID);
        final String name = "c" + dice(4);

        return switch (dice(24))
        {
            case 0 -> signUp.onboarding().onboard(name, key(name, 0, true));
            case 1 -> signUp.onboarding().reportIdentityCheck(
                ShardLoad.ACCOUNTS + 1 + dice(3), AccountStatus.get((short)(1 + dice(3))), "check");
            case 2 -> 0 == dice(2) ? tiers() : 0 == dice(2) ? rebate() : terms(ShardLoad.USD);
            case 3 -> load.admin().closeDay();
            // A debt may have suspended it.
            case 4, 5 -> load.admin().risk().setAccountStatus(accountId, AccountStatus.VERIFIED);
            case 6, 7, 8, 9, 10, 11, 12 -> pay();
            default -> CompletableFuture.allOf(endStaffsPart(), bank.act());
        };
    }

    // Staff keeps no list here, so it has nothing to restate after a restore.
    private CompletableFuture<?> endStaffsPart()
    {
        final GavelClient operator = load.operator.api();

        return operator.funding().assets().thenCompose((assets) -> CompletableFuture.allOf(
            assets.stream().filter(FundedAsset::awaitsStaff).map((each) -> operator.funding().forStaff()
            .endReconciliation(symbol(operator, each.asset().assetId()), each.unreconciledEpoch()))
            .toArray(CompletableFuture[]::new)));
    }

    /** At rest: the bank's list is the venue's. Afterwards no withdrawal holds anything. */
    void check()
    {
        scene.await(bankClient.api().assets(), "the assets");
        scene.await(endStaffsPart(), "the end of staff's part");
        bank.check(first);
        for (Payment open = untaken(); null != open; open = untaken())
        {
            load.done(load.operator.api().funding().decline(open.paymentId()));
        }
    }

    /** At rest: after a roll of the day, every shard has the volumes of all, and the same terms. */
    void checkTiersAndTerms(final List<SimulatedShard> shards)
    {
        load.done(load.admin().closeDay());
        scene.pass(20 * VirtualTime.SECOND);
        final ShardModel model = new ShardModel(shards);
        for (final SimulatedShard shard : shards)
        {
            require(copied(shard.venue()).equals(copied(first.venue())), () -> shard + " has " + copied(shard.venue()));
            for (int id = 0; id <= ShardLoad.TRADERS; id++)
            {
                final long there = shard.venue().fees().tiers().volumes().sumMinor(id);
                require(there == model.volumeMinor(id),
                    shard + " has a volume of " + there + " for participant " + id + ", not " + model.volumeMinor(id));
            }
        }
    }

    // The hash of the reference data is made from a filling, so it would not show what a filling leaves out.
    private List<Object> copied(final Venue venue)
    {
        return List.of(assetIds.stream().map((id) -> venue.custody().asset(id).terms).toList(),
            venue.fees().tiers().rows(), venue.fees().rate(ShardLoad.GATEWAY_ID, 0, 0),
            venue.participants().get(BANK_ID).role(), venue.participants().get(SIGN_UP_ID).role(),
            venue.participants().apiKeys().get("w1").mayWithdraw(),
            venue.participants().apiKeys().get("w" + BANK_ID).mayWithdraw());
    }

    private int dice(final int sides)
    {
        return random.nextInt(sides);
    }

    private BigDecimal amount(final int max)
    {
        return BigDecimal.valueOf(1 + dice(max));
    }
}
