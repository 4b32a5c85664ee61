package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.RiskDesk;
import io.gavel.client.RiskLimit;
import io.gavel.engine.Venue;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.LimitType;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** An operator, two traders and a gateway for a third, and what they ask of a venue. Each trader has two accounts. */
final class ShardLoad
{
    static final int TRADERS = 3;
    static final int GATEWAY_ID = TRADERS + 1;
    /** The account behind those of the traders takes the fees. */
    static final int ACCOUNTS = 2 * TRADERS + 1;
    static final int USD = 1;
    static final int EUR = 2;
    /** The assets that it begins with: these two, and three shares. */
    static final int ASSETS = 5;

    private static final BigDecimal CENT = new BigDecimal("0.01");

    final ShardClient operator;
    /** The operator, the two traders and the gateway, and then who connects later. */
    final List<ShardClient> clients = new ArrayList<>();
    /** From this participant on, none has a client. So they may be disabled, or get other roles. */
    int spareId = GATEWAY_ID + 1;

    private final ShardScene scene;
    private final SimulatedShard first;
    private final SplittableRandom random;
    private final int[] orders = new int[ACCOUNTS];
    private int names;

    /** Two loads of one seed make the same calls. */
    ShardLoad(final ShardScene scene, final SimulatedShard first, final long seed)
    {
        this.scene = scene;
        this.first = first;
        random = new SplittableRandom(seed);
        operator = connect(0, false);
    }

    ShardClient connect(final int participantId, final boolean isGateway)
    {
        final ShardClient client = new ShardClient(scene, first, participantId, 0, isGateway);
        clients.add(client);
        scene.await(client.driven.connected(), "a logon");

        return client;
    }

    GavelOperator admin()
    {
        return operator.api().operator();
    }

    ShardClient gateway()
    {
        return clients.get(TRADERS);
    }

    /** Waits for a command that must be accepted. */
    void done(final CompletableFuture<AdminReport> answer)
    {
        final AdminReport report = scene.await(answer, "an answer");
        SimulationFailure.require(!report.isRejected(), () -> "refused: " + report);
    }

    void addParticipants()
    {
        for (int id = 1; id <= GATEWAY_ID; id++)
        {
            done(admin().addParticipant("p" + id, "secret".toCharArray(), id > TRADERS ? Role.GATEWAY : Role.TRADER));
        }
        for (int id = 1; id <= ACCOUNTS; id++)
        {
            done(admin().addAccount(id < ACCOUNTS ? (id + 1) / 2 : 0));
        }
        done(admin().ledger().setFeeAccount(ACCOUNTS));
        done(admin().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 100, 2_000, 0)));
        for (final String symbol : List.of("USD", "EUR", "AAA", "BBB", "CCC"))
        {
            done(admin().addAsset(symbol, symbol.charAt(0) > 'C' ? 2 : 0));
        }
        scene.await(operator.api().assets(), "the assets");
    }

    /** Lists the instruments of an asset, and gives each trader some of it. EUR is traded, and paid in too. */
    void list(final String asset)
    {
        if (!"USD".equals(asset))
        {
            done(admin().addInstrument(asset, asset, "USD", CENT, BigDecimal.ONE, Collar.NONE));
        }
        if ("BBB".equals(asset))
        {
            done(admin().addInstrument("BBB/EUR", asset, "EUR", CENT, BigDecimal.ONE, Collar.NONE));
        }
        for (int id = 1; id < ACCOUNTS; id++)
        {
            done(admin().deposit(id, asset, amount("USD".equals(asset) ? 1_000 : 150)));
        }
    }

    void connectTraders()
    {
        for (int id = 1; id <= TRADERS; id++)
        {
            connect(id < TRADERS ? id : GATEWAY_ID, id == TRADERS);
        }
        clients.forEach((each) -> scene.await(each.api().listings(), "the instruments"));
        clients.forEach((each) -> scene.await(each.api().shards().connected(), "all shards"));
    }

    private int dice(final int sides)
    {
        return random.nextInt(sides);
    }

    private BigDecimal amount(final int max)
    {
        return BigDecimal.valueOf(1 + dice(max));
    }

    private int account()
    {
        return 1 + dice(ACCOUNTS - 1);
    }

    GavelClient trader(final int accountId)
    {
        final int id = (accountId + 1) / 2;

        return id < TRADERS ? clients.get(id).api() : gateway().api().onBehalfOf(id);
    }

    // A call that names what its client does not know would block. So each names what its client knows.
    private String asset(final GavelClient client, final int fromId)
    {
        final Asset asset = client.knownAsset(fromId + dice(ASSETS + 2 - fromId));
        final Asset known = null != asset ? asset : client.knownAsset(fromId);

        return known.symbol();
    }

    private Listing listing(final GavelClient client)
    {
        final List<Listing> known =
            client.knownInstruments().stream()
            .filter((each) -> each.equals(client.knownInstrument(each.symbol())))
            .sorted(Comparator.comparing(Listing::symbol)).toList();

        return known.get(dice(known.size()));
    }

    /** An order, a change of one, or a command that moves balances. */
    CompletableFuture<?> trade()
    {
        final int accountId = account();
        final GavelClient trader = trader(accountId);
        final String earlier = "o" + accountId + "-" + (orders[accountId] - 1 - dice(3));

        return switch (dice(20))
        {
            case 0, 1 -> trader.cancelOrderByClOrdId(earlier);
            case 2, 3 -> trader.replaceOrder(ReplaceOrder.ofClOrdId(earlier).price(price()).quantity(amount(90)));
            case 4 -> trader.massCancel(MassCancel.all().account(accountId));
            case 5 -> admin().withdraw(accountId, asset(operator.api(), USD), amount(500));
            case 6 -> admin().deposit(accountId, asset(operator.api(), USD), amount(300));
            case 7 -> trader.transfer(
                accountId, accountId + (accountId % 2) * 2 - 1, asset(trader, USD), amount(500), 0);
            case 8 -> 0 == dice(2) ? payDividend() : split();
            default -> trader.placeOrder(order(listing(trader).symbol()).account(accountId)
                .clOrdId("o" + accountId + "-" + orders[accountId]++));
        };
    }

    private BigDecimal price()
    {
        return amount(4).add(BigDecimal.valueOf(8));
    }

    private NewOrder order(final String symbol)
    {
        final Side side = dice(5) < 3 ? Side.BUY : Side.SELL;
        final BigDecimal quantity = amount(0 == dice(3) ? 100 : 25);

        return switch (dice(12))
        {
            case 0 -> NewOrder.market(symbol, side, quantity);
            case 1 -> NewOrder.marketByAmount(symbol, side, amount(600));
            case 2 -> NewOrder.limit(symbol, side, quantity, price()).timeInForce(TimeInForce.IOC);
            case 3 -> NewOrder.market(symbol, side, quantity).timeInForce(TimeInForce.FOK);
            case 4 -> NewOrder.stopLimit(symbol, side, quantity, price(), price());
            default -> NewOrder.limit(symbol, side, quantity, price());
        };
    }

    private CorporateActionDesk.Payment payment()
    {
        return new CorporateActionDesk.Payment(account(), new BigDecimal("0.5"), "USD");
    }

    private CompletableFuture<?> payDividend()
    {
        return admin().corporateActions().payDividend(asset(operator.api(), EUR + 1), payment(), 0);
    }

    private CompletableFuture<?> split()
    {
        return admin().corporateActions().split(asset(operator.api(), EUR + 1), 3, 2 + 2 * dice(2), payment(), 0);
    }

    /** A command on funds or on the map, which needs shards. */
    CompletableFuture<?> shift()
    {
        final int accountId = account();
        final GavelClient trader = trader(accountId);
        final int count = operator.driven.links().count();
        final int shardId = dice(count);

        return switch (dice(10))
        {
            case 0, 1 -> admin().shards().move(asset(operator.api(), EUR), shardId);
            case 2 -> admin().shards().settleDebt(shardId, accountId, asset(operator.api(), USD));
            case 3, 4 -> bust(listing(operator.api()));
            default -> trader.shards().moveFunds(accountId, asset(trader, USD), amount(400), shardId, dice(count));
        };
    }

    private CompletableFuture<?> bust(final Listing listing)
    {
        final Venue venue = scene.shards.get(first.venue().shards().homeOf(listing.base().assetId())).venue();

        return admin().ledger()
            .bustTrade(Math.max(1, venue.lineage().trades().id(venue.matchId() - dice(3))), listing.symbol());
    }

    /** A change of reference data. */
    CompletableFuture<?> change()
    {
        final Listing listing = listing(operator.api());
        final String symbol = listing.symbol();
        final boolean isOn = 0 == dice(3);
        final RiskDesk risk = admin().risk();

        return switch (dice(24))
        {
            case 0 -> admin().addAccount(1 + dice(TRADERS + 3));
            case 1 -> admin().addParticipant("n" + names++, ("word" + names).toCharArray(), Role.TRADER);
            case 2 -> admin().addAsset("N" + names++, 0).thenCompose((added) -> operator.api().assets());
            case 3 -> admin().addInstrument(
                "I" + dice(2), asset(operator.api(), EUR), "USD", CENT, BigDecimal.ONE, Collar.NONE);
            case 4 -> admin().instruments().setTickAndLot(symbol, CENT.multiply(amount(2)), BigDecimal.ONE);
            case 5 -> symbol.startsWith("I") ? admin().instruments().delist(symbol) : admin().closeDay();
            case 6 -> admin().corporateActions().changeSymbol(asset(operator.api(), EUR + 1), "S" + names++, 0);
            case 7 -> admin().ledger().setFees(new FeeRates(dice(TRADERS + 1), dice(2), 0, dice(3_000), 0));
            case 8 -> risk.setLimit(new RiskLimit(
                Scope.ACCOUNT, account(), LimitType.MAX_ORDER_LOTS, isOn ? null : symbol, 50 + dice(50), 0));
            case 9, 10 -> isOn ? risk.kill(Scope.ACCOUNT, 1) : risk.release(Scope.ACCOUNT, 1);
            case 11 -> trader(2).killSwitch(2, isOn);
            case 12 -> isOn ? admin().day().haltMarket().thenCompose((halted) -> resume()) : resume();
            case 13 -> isOn ? admin().day().halt(symbol) : admin().day().resumeTrading(symbol, Duration.ZERO);
            case 14 -> risk.setAccountStatus(
                ACCOUNTS + 1 + dice(2), isOn ? AccountStatus.CLOSED : AccountStatus.SUSPENDED);
            case 15 -> admin().deposit(ACCOUNTS + 1 + dice(3), "USD", amount(100));
            case 16 -> isOn ? admin().disableParticipant(spareId) : admin().enableParticipant(spareId);
            case 17 -> admin().setOutsideId(asset(operator.api(), USD), "X" + dice(4));
            default -> changeTerms(symbol, isOn);
        };
    }

    private CompletableFuture<?> changeTerms(final String symbol, final boolean isOn)
    {
        final String keyId = "key" + dice(3);

        return switch (dice(8))
        {
            case 0 -> trader(1).addApiKey(new ApiKey(keyId, 1, KeyKind.ED25519, KeyRights.TRADE, 0, "", new byte[1]));
            case 1 -> trader(1).revokeApiKey(keyId);
            case 2 -> admin().setPassword(spareId, ("word" + names++).toCharArray());
            case 3 -> admin().setRole(spareId, isOn ? Role.DROP_COPY_READER : Role.TRADER,
                isOn ? spareId + 1 : GavelOperator.NO_PARTICIPANT);
            case 4 -> admin().instruments().setInstrument(symbol, dice(2), dice(2));
            case 5 -> admin().instruments().setCollar(symbol, new Collar(BigDecimal.TEN, 9_000, 0, Duration.ZERO));
            default -> admin().day().setPhase(1, isOn ? TradingPhase.OPENING_AUCTION : TradingPhase.CONTINUOUS);
        };
    }

    private CompletableFuture<AdminReport> resume()
    {
        return admin().day().resumeMarket(Duration.ZERO);
    }
}
