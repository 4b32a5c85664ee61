package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.Payments;
import io.gavel.engine.account.Place;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.shard.Commands;
import io.gavel.engine.shard.FundsMoves;
import io.gavel.engine.shard.SharedDebts;
import io.gavel.engine.shard.state.Shards;
import io.gavel.engine.table.Lists;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.BalanceAdjustedEncoder;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.PaymentChangedEncoder;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetAccountStatusEncoder;
import io.gavel.schema.TransferredEncoder;
import io.gavel.venue.Feature;

import java.util.function.IntConsumer;
import java.util.function.IntSupplier;

import static io.gavel.schema.RejectReason.NONE;

/** Changes payments, and moves their money. */
public final class Bookings
{
    public final Debts debts;
    public final Forgetting forgetting;

    final PaymentChecks checks;
    final DailyAmounts days;
    final Holds holds;

    private final CommandContext context;
    private final Venue venue;
    private final Custody custody;
    private final Ledger ledger;
    private final FundsMoves moves;
    private final IntConsumer suspension;

    /** @param suspension suspends the account of an id, and cancels its orders. */
    public Bookings(final CommandContext context, final IntConsumer suspension)
    {
        this.context = context;
        this.suspension = suspension;
        venue = context.venue;
        custody = venue.custody();
        ledger = venue.accounts().balances();
        moves = new FundsMoves(venue, context.events);
        checks = new PaymentChecks(context);
        days = new DailyAmounts(context, checks);
        forgetting = new Forgetting(venue);
        holds = new Holds(context);
        debts = new Debts(context, this);
    }

    /** Whether one more payment fits, with its balance and the sums of its day. */
    boolean hasRoomForPayment(final int accountId, final int assetId)
    {
        final int count = custody.payments().count();
        final boolean hasRow = venue.behaviour().has(Feature.FORGOTTEN_PAYMENTS) ?
            count < Payments.ROWS_MAX - Payments.RESERVED_ROWS :
            count < Payments.PAYMENTS_MAX && custody.days().hasRoomForPayment();

        return hasRow && hasRoomForBalance(accountId, assetId) &&
            context.hasRoomFor(Table.REFERENCE_DATA, Table.WITHDRAWAL_BYTES + 2 * Table.FUNDING_DAY_BYTES);
    }

    /** The same for a deposit, which may use the reserve if it pays a debt. */
    boolean hasRoomForDeposit(final int accountId, final int assetId)
    {
        return hasRoomForPayment(accountId, assetId) ||
            custody.payments().count() < Payments.ROWS_MAX && hasRoomToPayDebt(accountId, assetId);
    }

    boolean hasRoomToPayDebt(final int accountId, final int assetId)
    {
        return ledger.canObtain(accountId, assetId) && context.hasRoomToPayDebt(accountId, assetId);
    }

    /** The same for a withdrawal, which may use the reserve. Its trader has so many recent ones. */
    boolean hasRoomForWithdrawal(final Payment.Instruction wanted, final IntSupplier recentCount)
    {
        return hasRoomForPayment(wanted.accountId(), wanted.assetId()) ||
            custody.payments().count() < Payments.ROWS_MAX && context.reserve.coversExit(recentCount.getAsInt()) &&
            hasRoomForExitBalance(wanted.accountId(), wanted.assetId());
    }

    boolean hasRoomForBalance(final int accountId, final int assetId)
    {
        return Ledger.NIL != ledger.find(accountId, assetId) ||
            ledger.hasRoomFor(2) && context.hasRoomFor(Table.BALANCES, Table.BALANCE_BYTES);
    }

    /** The same for a balance without which withdrawals would wait. It may come from the reserve. */
    boolean hasRoomForExitBalance(final int accountId, final int assetId)
    {
        return hasRoomForBalance(accountId, assetId) || ledger.hasRoomFor(2) && context.reserve.coversExit();
    }

    /** A withdrawal that was paid must be booked, and the fee account has only one balance in each asset. */
    boolean hasRoomForFee(final int assetId)
    {
        return hasRoomForBalance(venue.fees().accountId(), assetId) ||
            ledger.hasRoomFor(2) && venue.behaviour().has(Feature.EXIT_RESERVE);
    }

    /** The id that a payment gets where this command makes it: that of the event after the command's report. */
    long nextPaymentId()
    {
        return venue.lineage().events().id(venue.eventSeq() + 2);
    }

    /** Adds a payment, and emits PaymentChanged. */
    Payment add(final long paymentId, final Payment.Instruction instruction, final PaymentStatus status,
        final int custodianId, final String reference, final Place place)
    {
        return change(new Payment(paymentId, venue.timeNs(), instruction, PaymentStatus.NULL_VAL, 0, 0, 0, "", place),
            status, custodianId, reference);
    }

    /** Gives a payment another status, and emits PaymentChanged. */
    Payment change(final Payment before, final PaymentStatus status, final int custodianId, final String reference)
    {
        final PaymentChangedEncoder event = context.events.begin(new PaymentChangedEncoder())
            .previousStatus(before.status()).assetCustodianId(custody.custodianOf(before.instruction().assetId()));
        final Payment after = new Payment(before.paymentId(), before.createdNs(), before.instruction(), status,
            venue.lineage().events().id(venue.eventSeq()), venue.timeNs(), custodianId, reference, before.place());
        after.encode(event.buffer(), event.offset() + PaymentChangedEncoder.paymentIdEncodingOffset());
        if (PaymentStatus.NULL_VAL == before.status() && isFromBeforeRename(after))
        {
            event.madeAfterSeq(after.place().afterSeq());
        }
        final Payment old = custody.payments().get(after.paymentId());
        if (null != old && PaymentStatus.NULL_VAL == before.status() && venue.behaviour().has(Feature.EXACT_REPEATS))
        {
            event.formerAssetId(old.instruction().assetId());
        }
        custody.payments().put(after);
        if (null == old || old.status() != status)
        {
            holds.onBooked(after.paymentId(), status);
        }

        return after;
    }

    private boolean isFromBeforeRename(final Payment payment)
    {
        final long afterSeq = payment.place().afterSeq();

        return afterSeq > 0 && !Lists.all(venue.assets().actionLog().after(payment.instruction().assetId(), afterSeq),
            (each) -> CorporateActionType.SYMBOL_CHANGE == each.actionType()).isEmpty();
    }

    /** Pays an amount in or out, and emits BalanceAdjusted. */
    BalanceAdjustedEncoder adjust(final int accountId, final int assetId, final long deltaMinor)
    {
        final int row = ledger.obtain(accountId, assetId);
        ledger.adjust(row, deltaMinor);

        return context.events.begin(new BalanceAdjustedEncoder()).accountId(accountId).deltaMinor(deltaMinor)
            .balanceMinor(ledger.balance(row)).assetId(assetId);
    }

    /** Takes a withdrawal's amount and fee, which are available. */
    void payOut(final Payment.Instruction paid)
    {
        adjust(paid.accountId(), paid.assetId(), -paid.amountMinor());
        transfer(paid.accountId(), venue.fees().accountId(), paid.assetId(), paid.feeMinor());
    }

    /** Moves an available amount to another account. Emits Transferred, unless nothing moves. */
    void transfer(final int fromId, final int toId, final int assetId, final long amountMinor)
    {
        if (0 != amountMinor && fromId != toId)
        {
            move(fromId, toId, assetId, amountMinor);
        }
    }

    /** The same where something does move. */
    TransferredEncoder move(final int fromId, final int toId, final int assetId, final long amountMinor)
    {
        final int from = ledger.find(fromId, assetId);
        final int to = ledger.obtain(toId, assetId);
        ledger.debit(from, amountMinor, 0);
        ledger.credit(to, amountMinor);

        return context.events.begin(new TransferredEncoder()).fromAccountId(fromId).toAccountId(toId)
            .amountMinor(amountMinor).fromBalanceMinor(ledger.balance(from)).toBalanceMinor(ledger.balance(to))
            .assetId(assetId);
    }

    /** Pays an account's debt from what has just become available. Emits DebtChanged. */
    void settle(final int accountId, final int assetId)
    {
        if (!venue.corporateAction().freezes(assetId))
        {
            moves.settle(accountId, assetId);
        }
    }

    private long lackingMinor(final int accountId, final int assetId, final long amountMinor)
    {
        return Math.max(0, amountMinor - ledger.available(ledger.find(accountId, assetId)));
    }

    /** Why an amount that has left the venue can't be taken by {@link #lend} now; else NONE. Announces the debt. */
    RejectReason checkLend(final int accountId, final int assetId, final long amountMinor)
    {
        final long lentMinor = lackingMinor(accountId, assetId, amountMinor);
        final Shards shards = venue.shards();

        // Nobody gets a debt for money that only lies on another shard. The report names the balance on each try.
        final RejectReason reason = 0 == lentMinor ? NONE :
            RejectReason.NEEDS_FUNDS == context.lacks(accountId, assetId, lentMinor) ? RejectReason.NEEDS_FUNDS :
            shards.isSharded() && !shards.usesAllShards(context.connection()) ? RejectReason.WRONG_SHARD :
            shards.isSharded() && (shards.isAnyJoining() || !shards.mayLogCopy()) ? RejectReason.SHARD_NOT_READY :
            moves.checkLend(accountId, assetId, lentMinor);

        return 0 == lentMinor || NONE != reason ? reason : new SharedDebts(venue).announce(accountId, assetId);
    }

    /**
     * Makes an amount available. What the account lacks becomes its debt, and suspends it on all shards. Emits
     * DebtChanged. The caller takes the amount, and then calls {@link #onDebt} if this gave true.
     */
    boolean lend(final int accountId, final int assetId, final long amountMinor)
    {
        final long lentMinor = lackingMinor(accountId, assetId, amountMinor);
        if (lentMinor > 0)
        {
            moves.lend(accountId, assetId, lentMinor);
        }

        return lentMinor > 0;
    }

    /**
     * Emits AccountStatusChanged, and what comes of cancelling the account's orders. What they held of the asset then
     * pays the debt, and so does what the trader has in other accounts. That emits Transferred and DebtChanged.
     */
    void onDebt(final int accountId, final int assetId)
    {
        suspend(accountId, assetId);
        debts.collect(accountId, assetId);
    }

    private void suspend(final int accountId, final int assetId)
    {
        final AccountStatus status = venue.accounts().status(accountId);
        if (AccountStatus.SUSPENDED == status || AccountStatus.CLOSED == status)
        {
            return;
        }
        suspension.accept(accountId);
        settle(accountId, assetId);
        if (venue.shards().isSharded())
        {
            venue.shards().copies.add(Commands.bytes(
                Commands.begin(new SetAccountStatusEncoder()).accountId(accountId).status(AccountStatus.SUSPENDED)));
        }
    }
}
