package io.gavel.chaos.simulation;

import io.gavel.client.Account;
import io.gavel.client.AccountSummary;
import io.gavel.client.AdminReport;
import io.gavel.client.FundedAsset;
import io.gavel.client.GavelClient;
import io.gavel.client.LedgerDesk;
import io.gavel.client.Payment;
import io.gavel.schema.AccountStatus;

import java.math.BigDecimal;
import java.util.List;

import static io.gavel.schema.PaymentStatus.AWAITING_APPROVAL;
import static io.gavel.schema.PaymentStatus.DECLINED;
import static io.gavel.schema.PaymentStatus.TAKEN;

/** What staff decides on withdrawals, accounts and debts. */
final class WorldStaff
{
    /** Whether it has yet to stop accounts and remove destinations again after a restore. */
    boolean areStopsDue;

    private final World world;
    private final WorldVenue venue;
    private final WorldList list;

    WorldStaff(final World world, final WorldList list)
    {
        this.world = world;
        this.list = list;
        venue = world.venue;
    }

    FundedAsset terms(final WorldAsset asset)
    {
        return venue.await(list.ownDesk().assets()).stream().filter((each) -> each.asset().assetId() == asset.id)
            .findFirst().orElseThrow();
    }

    private List<Payment> untaken()
    {
        return venue.openWithdrawals(list.ownDesk()).stream().filter((each) -> TAKEN != each.status()).toList();
    }

    void approve()
    {
        for (final Payment withdrawal : untaken())
        {
            final WorldWish wish = world.wish(withdrawal);
            wish.isApproved |= AWAITING_APPROVAL == withdrawal.status() &&
                !world.call("approve", wish, list.ownDesk().approve(withdrawal.paymentId())).isRejected();
        }
    }

    /** Declines a withdrawal, removes its destination, or stops its account. */
    void object()
    {
        world.any(untaken(), (each) -> !list.has(each) && !areStopsDue).ifPresent((withdrawal) ->
        {
            final WorldWish wish = world.wish(withdrawal);
            switch (world.dice(4))
            {
                case 0 -> removeDestination(wish);
                case 1 -> stop(wish.account, world.oneIn(2) ? AccountStatus.SUSPENDED : AccountStatus.PENDING);
                default -> decline(withdrawal);
            }
        });
    }

    void declineAll(final WorldAsset asset)
    {
        untaken().stream().filter((each) -> each.asset().assetId() == asset.id).forEach(this::decline);
    }

    private void decline(final Payment withdrawal)
    {
        final WorldWish wish = world.wish(withdrawal);
        final AdminReport report = world.call("decline", wish, list.ownDesk().decline(withdrawal.paymentId()));
        if (!report.isRejected())
        {
            wish.isDeclined = true;
            // It goes by the venue's shares of now, also while later actions are lost.
            list.add(withdrawal, DECLINED, report).era = wish.asset.eras.get(wish.asset.actionsBooked);
        }
    }

    private void removeDestination(final WorldWish wish)
    {
        wish.isDestinationRemoved = true;
        world.call("remove the destination of", wish,
            list.ownDesk().removeDestination(wish.account.owner.participantId, wish.asset.symbol(), wish.name, ""));
    }

    private void stop(final WorldAccount account, final AccountStatus status)
    {
        account.stop = status;
        setStatus(account, status);
    }

    private boolean setStatus(final WorldAccount account, final AccountStatus status)
    {
        return !world.call("set", List.of(account, status), venue.admin().risk().setAccountStatus(account.id, status))
            .isRejected();
    }

    /** Ends a stop, or the suspension for a debt, whether that is paid or not. */
    void verify(final WorldAccount account)
    {
        if (account.owner.hasPassedCheck && !account.owner.isCheckDue)
        {
            account.stop = null;
            setStatus(account, AccountStatus.VERIFIED);
        }
    }

    /** Moves what is available in a customer's newest account to his first, and closes it if it is empty then. */
    void close(final WorldCustomer customer)
    {
        final WorldAccount first = customer.accounts.get(0);
        final WorldAccount account = customer.accounts.get(customer.accounts.size() - 1);
        if (account != first && !account.isLost)
        {
            venue.await(venue.operator().account(account.id)).balances().stream()
                .filter((each) -> each.available().signum() > 0)
                .forEach((each) -> world.call("empty", account,
                venue.admin().ledger().transfer(account.id, first.id, each.asset().symbol(), each.available(), 0)));
            world.see(World.Sight.ACCOUNT_CLOSED, setStatus(account, AccountStatus.CLOSED));
        }
    }

    /** Lets the house pay the debts of an account on a shard, or writes them off. The customer gains that much. */
    void endDebts(final WorldAccount account, final int shardId)
    {
        // The customer's money on the other shard must not pay a part between the question and the command.
        if (venue.isSharded() && venue.scene.shards.get(shardId).venue().accounts().hasDebt((int)account.id))
        {
            venue.letDebtsBePaid();
        }
        for (final Account.Balance balance : venue.await(operatorOn(shardId).account(account.id)).balances())
        {
            final WorldAsset asset = world.asset(balance.asset().assetId());
            if (balance.debt().signum() > 0 && !asset.lacksActions())
            {
                final LedgerDesk ledger = operatorOn(shardId).operator().ledger();
                final AdminReport report = world.call("end the debt", List.of(account, balance),
                    0 == shardId && world.oneIn(2) ?
                    ledger.payDebt(account.id, asset.symbol(), WorldVenue.HOUSE_ACCOUNT) :
                    ledger.writeOffDebt(account.id, asset.symbol()));
                if (!report.isRejected())
                {
                    world.see(World.Sight.DEBT_ENDED_BY_STAFF, true);
                    world.books.add(report, account.owner, asset, balance.debt().longValueExact());
                    venue.ifLost(shardId, report, () -> world.books.takeBack(report));
                }
            }
        }
    }

    /** Takes one share out by hand, with a client that knows nothing of shard 0. */
    void payOutOnSecond(final WorldCustomer customer)
    {
        final WorldAccount account = world.any(customer.accounts);
        world.any(world.assets, (each) -> 1 == each.shardId && each.isListed() && !account.isLost).ifPresent((share) ->
        {
            final AdminReport report = world.call("pay out", account,
                venue.operatorOfSecond().operator().withdraw(account.id, share.symbol(), BigDecimal.ONE));
            if (!report.isRejected())
            {
                SimulationFailure.require(!world.isDebtor(customer), () -> share + " is handed to a debtor");
                world.books.add(report, customer, share, -1);
                venue.ifLost(1, report, () -> world.books.takeBack(report));
            }
        });
    }

    private GavelClient operatorOn(final int shardId)
    {
        return venue.isSharded() ? venue.operator().shard(shardId) : venue.operator();
    }

    /** Finds out what a restore of shard 0 has lost. */
    void onRestore()
    {
        final List<Long> kept =
            venue.await(venue.operator().accounts()).stream().map(AccountSummary::accountId).toList();
        for (final WorldCustomer customer : world.customers)
        {
            customer.isCheckDue = customer.hasPassedCheck;
            customer.accounts.forEach((each) -> each.isLost |= !kept.contains(each.id));
        }
        world.assets.stream().filter((each) -> !venue.hasAsset(each.id)).forEach((each) -> each.id = 0);
        list.rows.forEach(WorldPayment::onRestore);
        areStopsDue = true;
    }

    /** It comes after the sign-up service's repeats. */
    void repeatStops()
    {
        if (areStopsDue)
        {
            world.customers.forEach(WorldCustomer::recover);
            world.customers.stream().flatMap((each) -> each.accounts.stream()).filter((each) -> null != each.stop)
                .forEach((each) -> setStatus(each, each.stop));
            world.wishes.stream().filter((each) -> each.isDestinationRemoved && each.asset.isListed())
                .forEach(this::removeDestination);
            areStopsDue = false;
        }
    }

    /** Asks the banks when some of the payments were made that the venue can't place. */
    void place(final WorldAsset asset)
    {
        for (final Payment payment : venue.await(list.ownDesk().unplaced(asset.symbol(), 0)).payments())
        {
            final WorldPayment row = world.row(payment);
            if (row.asset.isListed() && !world.oneIn(5))
            {
                world.see(World.Sight.PAYMENT_PLACED, true);
                world.call("place", row,
                    list.ownDesk().place(payment.paymentId(), row.asset.symbol(), row.asset.actionIdAfter(row.era)));
            }
        }
    }

    void endPart(final WorldAsset asset)
    {
        final FundedAsset terms = terms(asset);
        if (terms.awaitsStaff())
        {
            world.call("end of staff in", asset,
                list.ownDesk().endReconciliation(asset.symbol(), terms.unreconciledEpoch()));
        }
        asset.isReplayed &= terms.isUnreconciled();
    }
}
