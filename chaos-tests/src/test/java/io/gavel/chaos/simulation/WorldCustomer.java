package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.AdminReport;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OnboardingDesk;
import io.gavel.client.Withdrawal;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.chaos.simulation.SimulationFailure.require;

/** A customer who is known by his name, and what he and the sign-up service do for him. */
final class WorldCustomer
{
    private static final int ACCOUNTS_MAX = 3;
    private static final long QUANTITY_MAX = 500;
    private static final long BID = 9;
    private static final long ASK = 11;

    final List<WorldAccount> accounts = new ArrayList<>(List.of(new WorldAccount(this)));
    int participantId;
    boolean hasPassedCheck;
    /** Whether the sign-up service has yet to repeat his check after a restore. */
    boolean isCheckDue;

    private final World world;
    private final WorldVenue venue;
    private final String name;

    WorldCustomer(final World world, final String name)
    {
        this.world = world;
        this.name = name;
        venue = world.venue;
    }

    boolean isLost()
    {
        return accounts.get(0).isLost;
    }

    /** It may be a repeat. */
    void signUp()
    {
        final AdminReport report = venue.done(signUpService().onboard(name, WorldVenue.key(name, 0, true)));
        participantId = OnboardingDesk.participantId(report);
        world.name("participant", participantId, this);
        onAdded(accounts.get(0), OnboardingDesk.accountId(report));
    }

    private OnboardingDesk signUpService()
    {
        return venue.onBehalfOf(WorldVenue.SIGN_UP_ID).onboarding();
    }

    private void onAdded(final WorldAccount account, final long id)
    {
        account.id = id;
        account.isLost = false;
        world.name("account", id, account);
        venue.settle();
    }

    /** It may be a repeat, and it may come late, for an account that is lost. */
    void reportCheck()
    {
        hasPassedCheck = true;
        isCheckDue = isLost();
        world.call("check of", this,
            signUpService().reportIdentityCheck(accounts.get(0).id, AccountStatus.VERIFIED, "check-" + name));
    }

    void openAccount()
    {
        if (hasPassedCheck && accounts.size() < ACCOUNTS_MAX)
        {
            accounts.add(new WorldAccount(this));
            recover();
        }
    }

    /** The sign-up service and staff add what the venue lacks of him. */
    void recover()
    {
        if (isLost())
        {
            world.see(World.Sight.CUSTOMER_LOST, true);
            signUp();
        }
        if (isCheckDue)
        {
            reportCheck();
        }
        accounts.stream().filter((each) -> each.isLost)
            .forEach((each) -> onAdded(each, venue.done(venue.admin().addAccount(participantId)).resultId()));
    }

    private GavelClient client()
    {
        return venue.onBehalfOf(participantId);
    }

    void withdraw()
    {
        final WorldAsset asset = world.anyAsset();
        final WorldWish wish =
            new WorldWish("wish-" + world.wishes.size(), world.any(accounts), asset, world.amount(asset));
        world.wishes.add(wish);
        ask(wish);
    }

    /** It may be a repeat. */
    void ask(final WorldWish wish)
    {
        final boolean isVerbatim = null != wish.symbol && null != venue.asset(wish.symbol);
        final String symbol = isVerbatim ? wish.symbol : wish.asset.symbol();
        if (null == wish.symbol && !wish.isDestinationRemoved)
        {
            world.call("add the destination of", wish, client().funding().addDestination(symbol, wish.name, "", name));
        }
        final AdminReport report = world.call("request", wish, client().funding().withdraw(
            new Withdrawal(wish.name, wish.account.id, symbol, BigDecimal.valueOf(wish.amount), wish.name, ""), name));
        require(null == wish.symbol || !report.isRejected(), () -> "the repeat of " + wish + " got " + report);
        if (!report.isRejected() && null == wish.symbol)
        {
            world.see(World.Sight.LOST_WISH_REPEATED, wish.isPaid);
            world.name("payment", report.resultId(), wish);
            wish.paymentId = report.resultId();
            wish.symbol = symbol;
            venue.ifLost(0, report, () -> wish.symbol = null);
        }
    }

    void cancel(final WorldWish wish)
    {
        final AdminReport report = world.call("cancel", wish, client().funding().cancel(wish.paymentId));
        if (!report.isRejected() && !wish.isCancelled)
        {
            wish.isCancelled = true;
            venue.ifLost(0, report, () -> wish.isCancelled = false);
        }
    }

    void transfer()
    {
        final WorldAsset asset = world.anyAsset();
        final WorldAccount from = world.any(accounts);
        final BigDecimal amount = BigDecimal.valueOf(world.amount(asset));
        world.any(accounts, (each) -> each.id != from.id).ifPresent((to) -> world.see(World.Sight.OWN_TRANSFER,
            !world.call("transfer", from, client().transfer(from.id, to.id, asset.symbol(), amount, 0)).isRejected()));
    }

    /** With the house, which first offers all that he wants. So an order that is accepted is filled. */
    void trade(final WorldAsset share)
    {
        final long accountId = world.any(accounts, (each) -> !each.isLost).orElseThrow().id;
        final Account account = venue.await(venue.operator().account(accountId));
        final boolean buys = world.oneIn(2);
        final long available = account.balance((buys ? world.cash() : share).symbol()).available().longValueExact();
        // He spends all that the account has, so that a reversal is likely to make a debt.
        final long quantity = Math.max(1, Math.min(QUANTITY_MAX, buys ? available / ASK : available));
        final long bought = buys ? quantity : -quantity;
        final long price = buys ? ASK : BID;
        final ExecutionReport offer = venue.await(venue.onBehalfOf(WorldVenue.HOUSE_ID)
            .placeOrder(order(share, -bought, price).account(WorldVenue.HOUSE_ACCOUNT)));
        require(!offer.isRejected(), offer::toString);
        final ExecutionReport report = world.call("trade", List.of(this, bought, share),
            client().placeOrder(order(share, bought, price).account(accountId)));
        if (!report.isRejected())
        {
            world.books.add(report, this, share, bought);
            world.books.add(report, this, world.cash(), -bought * price);
            venue.ifLost(share.shardId, report, () ->
            {
                world.see(World.Sight.TRADE_LOST, true);
                world.books.takeBack(report);
            });
        }
    }

    /** Holds cash by a bid that never trades, or frees all that his bids hold. */
    void bidOrCancel(final WorldAsset share)
    {
        final long accountId = world.any(accounts).id;
        if (world.oneIn(2))
        {
            world.call("bid of", this,
                client().placeOrder(order(share, world.amount(world.cash()), 1).account(accountId)));
        }
        else
        {
            world.call("mass cancel of", this, client().massCancel(MassCancel.all()));
        }
    }

    private static NewOrder order(final WorldAsset share, final long bought, final long price)
    {
        return NewOrder.limit(
            share.symbol(), bought > 0 ? Side.BUY : Side.SELL, Math.abs(bought), Long.toString(price));
    }

    @Override
    public String toString()
    {
        return name;
    }
}
