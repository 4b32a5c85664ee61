package io.gavel.engine.funding;

import io.gavel.engine.Lists;
import io.gavel.engine.account.Debtors;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.shard.SharedDebts;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;

import java.util.List;

/** Holds a trader back like a debtor, from a reversal or restatement that the shards can't book yet until they have. */
final class Holds
{
    private static final int HOLDS_MAX = 65_536;
    private static final List<RejectReason> OF_SHARDS =
        List.of(RejectReason.NEEDS_FUNDS, RejectReason.SHARD_NOT_READY, RejectReason.WRONG_SHARD);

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
        if (context.venue.behaviour().has(Feature.HELD_REVERSALS) && OF_SHARDS.contains(context.reason()) &&
            !debtors.holds.contains(paymentId) && debtors.holds.count() < HOLDS_MAX &&
            context.hasRoomFor(Table.BALANCES, Table.DEBT_BYTES))
        {
            debtors.hold(paymentId, Ledger.key(accountId, assetId));
            new SharedDebts(context.venue).wakeCouriers();
        }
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
