package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.GavelOperator;
import io.gavel.client.MassCancel;
import io.gavel.schema.CorporateActionType;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import static io.gavel.chaos.simulation.SimulationFailure.require;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.TAKEN;

/**
 * Lets the people of a {@link World} act in the order that a seed decides, while the venue is restored and restarted.
 * Then they finish their work, and each customer must have at the venue what the world's books say.
 */
final class WorldFlow
{
    private static final int STEPS = 300;
    private static final int CUSTOMERS_MAX = 5;
    private static final int LAST_ROUNDS_MAX = 60;
    private static final int ALL = Integer.MAX_VALUE;
    // In entries of the log. The first is a power cut.
    private static final List<Integer> LOSSES_MAX = List.of(12, 150, 400, ALL);

    private final World world;
    private final WorldVenue venue;
    private final WorldPayer byHand;
    private final List<WorldPayer> banks;
    private final List<WorldPayer> payers;
    private final WorldStaff staff;
    private final WorldListings listings;
    // Each is in here as often as its weight says.
    private final List<Runnable> steps = new ArrayList<>();

    /** What a flow may have besides deposits, withdrawals and trades. One that is given twice is twice as likely. */
    enum Ingredient
    {
        RESTORES, PAYMENTS_BY_HAND, OBJECTIONS, SIGN_UPS, REVERSALS, WRITE_OFFS, RENAMES, ACTIONS, CUSTODIANS, CLOSINGS,
        LATE_COURIERS
    }

    WorldFlow(final World world, final Collection<Ingredient> ingredients)
    {
        this.world = world;
        venue = world.venue;
        byHand = new WorldPayer(world, WorldList.STAFF_ID);
        banks = List.of(
            new WorldPayer(world, WorldVenue.RELEASED_BANK_ID), new WorldPayer(world, WorldVenue.NEW_BANK_ID));
        payers = List.of(byHand, banks.get(0), banks.get(1));
        staff = new WorldStaff(world, byHand.list);
        listings = new WorldListings(world, staff, (id) -> payer(id).list);
        addEverydaySteps();
        ingredients.forEach(this::addSteps);
    }

    private void add(final int weight, final Runnable step)
    {
        steps.addAll(Collections.nCopies(weight, step));
    }

    private void addEverydaySteps()
    {
        add(12, () -> deposit(world.any(world.any(world.customers).accounts), world.anyAsset()));
        add(30, () -> anyCustomer().withdraw());
        add(10, () -> anyWish().ifPresent((wish) -> wish.account.owner.ask(wish)));
        add(2, () -> anyWish().ifPresent((wish) -> wish.account.owner.cancel(wish)));
        add(6, () -> anyCustomer().transfer());
        add(10, () -> anyShare().ifPresent(anyCustomer()::trade));
        add(3, () -> anyShare().ifPresent(anyCustomer()::bidOrCancel));
        add(28, () -> world.any(banks).takeNext());
        add(10, () -> world.any(world.payments, WorldPayment::isOpen).ifPresent(this::finish));
        add(18, () -> world.any(banks).list.work(world.oneIn(4) ? world.dice(8) : ALL));
        add(6, () -> world.any(payers).list.repeat());
        add(5, staff::approve);
        add(10, () -> staff.verify(world.any(anyCustomer().accounts)));
        add(3, () -> world.any(world.customers).recover());
        add(12, this::staffsRound);
        add(1, () -> world.any(venue.scene.shards).restart());
    }

    private void addSteps(final Ingredient ingredient)
    {
        switch (ingredient)
        {
            case RESTORES -> add(venue.isSharded() ? 3 : 2, this::restore);
            case PAYMENTS_BY_HAND ->
            {
                add(7, byHand::takeNext);
                add(2, () -> byHand.receive(world.any(anyCustomer().accounts), world.anyAsset()));
            }
            case OBJECTIONS -> add(6, staff::object);
            case SIGN_UPS ->
            {
                add(2, this::signUp);
                add(2, () -> anyCustomer().openAccount());
                add(6, () -> world.any(world.customers).reportCheck());
            }
            case REVERSALS -> add(10, () -> world.any(payers).reverse());
            case WRITE_OFFS -> add(5, () -> endDebts(anyCustomer(), venue.isSharded() && world.oneIn(3) ? 1 : 0));
            case RENAMES -> add(3, () -> act(CorporateActionType.SYMBOL_CHANGE));
            case ACTIONS ->
            {
                add(3, () -> act(CorporateActionType.SPLIT));
                add(4, () -> act(CorporateActionType.CASH_DIVIDEND));
            }
            case CUSTODIANS -> add(4, listings::changeCustodian);
            case CLOSINGS -> add(1, () -> staff.close(anyCustomer()));
            case LATE_COURIERS -> add(venue.isSharded() ? 8 : 0, this::payOutAheadOfCourier);
        }
    }

    /** @throws SimulationFailure where something does not hold. */
    void run()
    {
        listings.add("USD", 0);
        listings.add("AAA", 0);
        listings.add("BBB", venue.isSharded() ? 1 : 0);
        signUp();
        signUp();
        for (final WorldCustomer customer : world.customers)
        {
            customer.reportCheck();
            customer.openAccount();
            customer.accounts.forEach((account) -> world.assets.forEach((asset) -> deposit(account, asset)));
        }
        venue.backUp();
        for (int step = 0; step < STEPS; step++)
        {
            world.any(steps).run();
        }
        comeToRest();
        world.customers.forEach(this::check);
        require(unfinished().isEmpty(), () -> "never finished: " + unfinished());
        require(0 == venue.scene.shards.get(0).venue().accounts().debtors().holds.count(),
            () -> "a hold has outlasted the booking of its payment");
        venue.scene.shards.forEach(SimulatedShard::compare);
    }

    private WorldCustomer anyCustomer()
    {
        return world.any(world.customers, (each) -> !each.isLost()).orElseThrow();
    }

    private Optional<WorldWish> anyWish()
    {
        return world.any(world.wishes, (each) -> 0 != each.paymentId && !each.account.isLost && each.asset.isListed());
    }

    // A share does not trade until its lost actions are repeated.
    private Optional<WorldAsset> anyShare()
    {
        return world.any(world.assets, (each) -> !each.isCash() && each.isListed() && !each.lacksActions());
    }

    private WorldPayer payer(final int id)
    {
        return payers.stream().filter((each) -> id == each.list.payerId).findFirst().orElseThrow();
    }

    private void deposit(final WorldAccount account, final WorldAsset asset)
    {
        payer(asset.custodianId()).receive(account, asset);
    }

    private void finish(final WorldPayment row)
    {
        payer(row.payerId).finish(row);
    }

    private void signUp()
    {
        if (world.customers.size() < CUSTOMERS_MAX)
        {
            world.customers.add(new WorldCustomer(world, "customer-" + world.customers.size()));
        }
        world.customers.get(world.customers.size() - 1).signUp();
    }

    // The venue refuses splits and dividends of a funded share on another shard.
    private void act(final CorporateActionType type)
    {
        anyShare().filter((share) -> 0 == share.shardId).ifPresent((share) -> listings.act(share, type));
    }

    private void endDebts(final WorldCustomer customer, final int shardId)
    {
        customer.accounts.stream().filter((each) -> !each.isLost).forEach((each) -> staff.endDebts(each, shardId));
    }

    private void payOutAheadOfCourier()
    {
        final Runnable steps = () ->
        {
            world.any(payers).reverse();
            world.customers.forEach(staff::payOutOnSecond);
        };
        if (world.oneIn(2))
        {
            venue.withoutCourier(steps);
        }
        else
        {
            steps.run();
        }
    }

    private void restore()
    {
        final int shardId = venue.isSharded() && world.oneIn(3) ? 1 : 0;
        venue.restore(shardId, world.any(LOSSES_MAX));
        if (0 == shardId)
        {
            staff.onRestore();
            listings.onRestore();
        }
    }

    private void staffsRound()
    {
        staff.repeatStops();
        byHand.list.tellDue(world.oneIn(4) ? world.dice(4) : ALL);
        world.assets.forEach(listings::recover);
    }

    private void comeToRest()
    {
        int rounds = 0;
        do
        {
            staffsRound();
            banks.forEach((each) -> each.list.work(ALL));
            world.payments.forEach(this::finish);
            // What a debt holds back is failed.
            world.payments.stream().filter((each) -> TAKEN == each.status).forEach((each) -> each.change(FAILED));
        }
        while (!unfinished().isEmpty() && ++rounds < LAST_ROUNDS_MAX);
        world.assets.forEach(staff::declineAll);
        venue.done(venue.admin().risk().cancelOrders(GavelOperator.NO_PARTICIPANT, MassCancel.all()));
        venue.letDebtsBePaid();
    }

    private List<?> unfinished()
    {
        return Stream.of(
            world.payments.stream().filter((each) -> each.isDue || !each.isBooked)
            .map((each) -> each + " " + each.lastAnswer),
            world.assets.stream()
            .filter((each) -> !each.isListed() || each.lacksActions() || staff.terms(each).isUnreconciled()))
            .flatMap((each) -> each).toList();
    }

    private void check(final WorldCustomer customer)
    {
        final List<Account> accounts =
            customer.accounts.stream().map((each) -> venue.await(venue.operator().account(each.id))).toList();
        for (final WorldAsset asset : world.assets)
        {
            final long balance = sum(accounts, asset, Account.Balance::balance);
            final long debt = sum(accounts, asset, Account.Balance::debt);
            final long owned = world.books.owned(customer, asset);
            require(balance - debt == owned, () -> customer + " has " + (balance - debt > owned ? "more" : "less") +
                " than he owns: " + (balance - debt) + " " + asset + ", not " + owned + "; unfinished " + unfinished());
            require(0 == sum(accounts, asset, Account.Balance::held), () -> customer + " has held " + asset);
            require(0 == balance || 0 == debt, () -> customer + " both has and owes " + asset);
        }
    }

    private static long sum(
        final List<Account> accounts, final WorldAsset asset, final Function<Account.Balance, BigDecimal> part)
    {
        return accounts.stream().mapToLong((each) -> part.apply(each.balance(asset.symbol())).longValueExact()).sum();
    }
}
