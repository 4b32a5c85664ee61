package io.gavel.engine.funding;

import io.gavel.engine.account.Debtors;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.shard.SharedDebts;
import io.gavel.engine.table.Lists;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

import java.util.List;

/** Holds a trader back like a debtor, from a reversal or restatement that can't be booked yet until it is. */
final class Holds
{
    // A full venue refuses reports too, so this many holds need no room.
    private static final int RESERVED_HOLDS = 1_024;
    // None of these says that the report is wrong.
    private static final List<RejectReason> OBSTACLES = List.of(
        RejectReason.NEEDS_FUNDS, RejectReason.SHARD_NOT_READY, RejectReason.WRONG_SHARD,
        RejectReason.CUSTODIAN_DAY_LIMIT, RejectReason.ACTION_UNDER_WAY, RejectReason.TOO_MANY,
        RejectReason.BALANCE_OVERFLOW, RejectReason.NO_FEE_ACCOUNT, RejectReason.NOT_RECONCILED,
        RejectReason.CORPORATE_ACTION_MISSED, RejectReason.UNKNOWN_DESTINATION);

    private final CommandContext context;
    private final Debtors debtors;

    Holds(final CommandContext context)
    {
        this.context = context;
        debtors = context.venue.accounts().debtors();
    }

    /** A report that takes money from an account was answered. */
    void afterReport(final long paymentId, final int accountId, final int assetId)
    {
        if (context.venue.behaviour().has(Feature.HELD_REVERSALS) && OBSTACLES.contains(context.reason()) &&
            !debtors.holds.contains(paymentId) && hasRoomForHold())
        {
            debtors.hold(paymentId, Ledger.key(accountId, assetId));
            new SharedDebts(context.venue).wakeCouriers();
        }
    }

    private boolean hasRoomForHold()
    {
        final int count = debtors.holds.count();
        return count < Limits.HOLDS_MAX &&
            (count < RESERVED_HOLDS || context.hasRoomFor(Table.BALANCES, Table.DEBT_BYTES));
    }

    void onBooked(final long paymentId, final PaymentStatus status)
    {
        final boolean isBanksWord = PaymentStatus.REVERSED == status || PaymentStatus.TAKEN == status ||
            PaymentStatus.COMPLETED == status || PaymentStatus.FAILED == status;
        if (isBanksWord && debtors.holds.contains(paymentId))
        {
            debtors.release(paymentId);
            SharedDebts.onChange(context.venue);
        }
    }

    /** Staff end all holds of a balance. Emits AdminReport. */
    void end(final int accountId, final int assetId)
    {
        final long balance = Ledger.key(accountId, assetId);
        final List<Long> ids = Lists.all(debtors.holds.all(), (id) -> balance == debtors.heldBalances.get((long)id));
        if (context.answer(0, ids.isEmpty() ? RejectReason.ALREADY_SO : RejectReason.NONE))
        {
            ids.forEach(debtors::release);
            SharedDebts.onChange(context.venue);
        }
    }
}
