package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.Payment;

import java.util.ArrayList;
import java.util.List;

import static io.gavel.chaos.simulation.SimulationFailure.require;
import static io.gavel.schema.PaymentStatus.COMPLETED;
import static io.gavel.schema.PaymentStatus.CREDITED;
import static io.gavel.schema.PaymentStatus.FAILED;
import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REQUESTED;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.PaymentStatus.TAKEN;

/** A bank, or staff that pays by hand. It moves the money, and checks each payment against the rules in force. */
final class WorldPayer
{
    final WorldList list;

    private final World world;
    // What it saw when it last looked. Anything may have happened to these since.
    private final List<Payment> seen = new ArrayList<>();

    WorldPayer(final World world, final int id)
    {
        this.world = world;
        list = new WorldList(world, id);
    }

    /** Money arrives. */
    void receive(final WorldAccount account, final WorldAsset asset)
    {
        final WorldPayment deposit = list.add(account, asset, 2 * world.amount(asset));
        deposit.change(PENDING);
        if (!world.oneIn(6))
        {
            credit(deposit);
        }
        tellSoon(deposit);
    }

    private void credit(final WorldPayment deposit)
    {
        deposit.change(CREDITED);
        world.books.add(deposit, deposit.account.owner, deposit.asset, deposit.amount);
    }

    /** Mostly a deposit that its customer has spent. */
    void reverse()
    {
        final boolean isAny = world.oneIn(3);
        world.any(list.rows, (each) -> each.isDeposit() && REVERSED != each.status &&
            (isAny || world.books.owned(each.account.owner, each.asset) < each.amount)).ifPresent((deposit) ->
        {
            world.see(World.Sight.REVERSAL_AFTER_ACTION, deposit.era != deposit.asset.newestEra());
            list.sendBack(deposit);
            tellSoon(deposit);
        });
    }

    private void tellSoon(final WorldPayment row)
    {
        if (!world.oneIn(3))
        {
            list.tell(row);
        }
    }

    /** Takes or fails one of the withdrawals that it has seen, or looks for more. */
    void takeNext()
    {
        if (seen.isEmpty() || world.oneIn(3))
        {
            seen.clear();
            // A bank also hears of withdrawals that are not for it, as by its cursor.
            world.venue.openWithdrawals(world.oneIn(4) ? world.venue.operator().funding() : list.ownDesk()).stream()
                .filter((each) -> REQUESTED == each.status() || TAKEN == each.status() && !list.isOfStaff())
                .forEach(seen::add);
        }
        seen.removeIf(list::has);
        if (!seen.isEmpty())
        {
            final Payment withdrawal = seen.remove(world.dice(seen.size()));
            if (!list.isOfStaff() && world.oneIn(TAKEN == withdrawal.status() ? 2 : 6))
            {
                refuse(withdrawal);
            }
            else
            {
                take(withdrawal);
            }
        }
    }

    // It has not paid this one and never will, which needs no take.
    private void refuse(final Payment withdrawal)
    {
        final WorldWish wish = world.wish(withdrawal);
        final AdminReport report = world.call("fail", wish, list.ownDesk().fail(withdrawal.paymentId(), ""));
        final boolean isTaken = world.payments.stream()
            .anyMatch((each) -> TAKEN == each.status && each.withdrawal.paymentId() == withdrawal.paymentId());
        world.see(World.Sight.OTHERS_WITHDRAWAL_KEPT, isTaken && list.payerId == wish.asset.custodianId());
        require(!isTaken || report.isRejected(), () -> wish + " was failed, although another payer has taken it");
    }

    private void take(final Payment withdrawal)
    {
        final WorldWish wish = world.wish(withdrawal);
        final AdminReport report = world.call("take", wish, list.ownDesk().take(withdrawal.paymentId()));
        if (report.isRejected())
        {
            world.see(World.Sight.STOPPED_TAKE_REFUSED, null != wish.obstacle());
            world.see(World.Sight.DEBTOR_REFUSED, world.isDebtor(wish.account.owner));
            return;
        }
        require(null == wish.obstacle(), () -> wish + " was taken, although " + wish.obstacle());
        require(list.isOfStaff() || list.payerId == wish.asset.custodianId(),
            () -> wish + " was taken by a bank that is not its custodian");
        final WorldPayment row = list.add(withdrawal, TAKEN, report);
        if (world.oneIn(2))
        {
            pay(row);
        }
    }

    /** Credits a pending deposit, or pays or fails a withdrawal that it has taken. */
    void finish(final WorldPayment row)
    {
        if (PENDING == row.status)
        {
            credit(row);
            tellSoon(row);
        }
        else if (TAKEN == row.status && !row.isDue)
        {
            if (world.oneIn(5))
            {
                row.change(FAILED);
                tellSoon(row);
            }
            else if (!world.call("take again", row, list.ownDesk().take(row.withdrawal.paymentId())).isRejected())
            {
                pay(row);
            }
        }
    }

    // The venue has just accepted a take.
    private void pay(final WorldPayment row)
    {
        final WorldWish wish = world.wish(row.withdrawal);
        final WorldCustomer customer = row.account.owner;
        final long cost = row.amount + row.asset.fee;
        require(!wish.isPaid, () -> wish + " is paid twice");
        require(!world.isDebtor(customer) && !world.isShort(customer, row.asset, cost),
            () -> wish + " is paid to a debtor");
        world.see(World.Sight.FORMER_CUSTODIAN_PAID, !list.isOfStaff() && list.payerId != row.asset.custodianId());
        wish.isPaid = true;
        row.change(COMPLETED);
        world.books.add(row, customer, row.asset, -cost);
        tellSoon(row);
    }
}
