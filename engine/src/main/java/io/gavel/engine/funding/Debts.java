package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Debtors;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.shard.FundsMoves;
import io.gavel.engine.table.Ints;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SettleDebtDecoder;
import io.gavel.venue.Feature;
import io.gavel.venue.ShardMap;
import org.agrona.collections.IntArrayList;

import java.util.List;

import static io.gavel.schema.RejectReason.NONE;

/** Lets a trader's available money pay his debts, and lets staff end one. Only the asset that is owed pays a debt. */
public final class Debts
{
    private final CommandContext context;
    private final Venue venue;
    private final Accounts accounts;
    private final Debtors debtors;
    private final Ledger ledger;
    private final Bookings bookings;
    private final FundsMoves moves;

    Debts(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        venue = context.venue;
        accounts = venue.accounts();
        debtors = accounts.debtors();
        ledger = accounts.balances();
        moves = new FundsMoves(venue, context.events);
    }

    /** Pays debts with what the last command or timer has freed. Emits Transferred, DebtChanged and FundsSent. */
    public void collectFreed()
    {
        for (int row = debtors.pollFreed(); Ledger.NIL != row; row = debtors.pollFreed())
        {
            collectFrom(ledger.accountId(row), ledger.asset(row));
        }
    }

    /** The same with all that the trader who has this account has available. */
    void collect(final int accountId, final int assetId)
    {
        collectFrom(accountId, assetId);
        accountsOfOwner(accountId).forEachInt((id) -> collectFrom(id, assetId));
    }

    private IntArrayList accountsOfOwner(final int accountId)
    {
        return venue.participants().get(accounts.participantId(accountId)).accountIds();
    }

    private void collectFrom(final int accountId, final int assetId)
    {
        if (!venue.behaviour().has(Feature.TRADER_DEBTS) || NONE != checkMovable(assetId) ||
            0 == availableMinor(accountId, assetId))
        {
            return;
        }
        bookings.settle(accountId, assetId);
        for (final int debtorId : debtors.accountsOf(accounts.participantId(accountId), assetId))
        {
            bookings.transfer(accountId, debtorId, assetId,
                Math.min(debtMinor(debtorId, assetId), availableMinor(accountId, assetId)));
            bookings.settle(debtorId, assetId);
        }
        moves.sendForDebts(accountId, assetId);
    }

    private RejectReason checkMovable(final int assetId)
    {
        return venue.corporateAction().freezes(assetId) ? RejectReason.ACTION_UNDER_WAY :
            venue.shards().isReady() ? NONE : RejectReason.SHARD_NOT_READY;
    }

    private long availableMinor(final int accountId, final int assetId)
    {
        return ledger.available(ledger.find(accountId, assetId));
    }

    private long debtMinor(final int accountId, final int assetId)
    {
        return accounts.funds().debtMinor(accountId, assetId);
    }

    /** Emits AdminReport and DebtChanged, and Transferred or BalanceAdjusted for what comes from elsewhere. */
    public void onSettle(final SettleDebtDecoder command)
    {
        final int accountId = (int)command.accountId();
        final int assetId = command.assetId();
        final boolean hasPayerFields = command.actingVersion() >= SettleDebtDecoder.writeOffSinceVersion();
        final RejectReason reason =
            !accounts.exists(command.accountId()) ? RejectReason.UNKNOWN_ACCOUNT :
            !venue.assets().exists(assetId) ? RejectReason.UNKNOWN_ASSET :
            hasPayerFields && command.writeOff() > (0 == command.payerAccountId() ? 1 : 0) ?
                RejectReason.INVALID_STATUS : checkMovable(assetId);
        if (NONE != reason)
        {
            context.answer(0, reason);
        }
        else if (command.actingVersion() >= SettleDebtDecoder.endHoldSinceVersion() && 0 != command.endHold())
        {
            bookings.holds.end(accountId, assetId);
        }
        else if (hasPayerFields && 1 == command.writeOff())
        {
            writeOff(accountId, assetId);
        }
        else if (hasPayerFields && 0 != command.payerAccountId())
        {
            payFor(accountId, assetId, command.payerAccountId());
        }
        else
        {
            settle(accountId, assetId);
        }
    }

    private void settle(final int accountId, final int assetId)
    {
        final boolean isOfTrader = venue.behaviour().has(Feature.TRADER_DEBTS);
        long owedMinor = 0;
        long freeMinor = 0;
        for (final int id : isOfTrader ? accountsOfOwner(accountId) : List.of(accountId))
        {
            owedMinor += debtMinor(id, assetId);
            freeMinor += availableMinor(id, assetId);
        }
        final long leftMinor = Math.max(0, owedMinor - freeMinor);
        // Whoever pays in and then settles finds the debt paid already, and that is no failure.
        final boolean mayHavePaid = isOfTrader && 0 != Ints.all(0, ShardMap.SHARDS_MAX,
            (shardId) -> Ledger.NIL != accounts.funds().find(accountId, assetId, shardId)).length;
        final RejectReason reason =
            0 == owedMinor ? (mayHavePaid ? NONE : RejectReason.ALREADY_SO) :
            leftMinor == owedMinor || leftMinor > 0 && context.mayAskForFunds() ?
                context.lacks(accountId, assetId, leftMinor) : NONE;
        if (context.answer(leftMinor, reason))
        {
            bookings.settle(accountId, assetId);
            collect(accountId, assetId);
        }
    }

    private void payFor(final int accountId, final int assetId, final long payerId)
    {
        final long owedMinor = debtMinor(accountId, assetId);
        final RejectReason reason =
            !accounts.exists(payerId) ? RejectReason.UNKNOWN_ACCOUNT :
            0 == owedMinor ? RejectReason.ALREADY_SO :
            context.isHeldBackByDebt((int)payerId) ? context.heldBack() :
            owedMinor > availableMinor((int)payerId, assetId) ?
                context.lacks((int)payerId, assetId, owedMinor - availableMinor((int)payerId, assetId)) : NONE;
        if (context.answer(0, reason))
        {
            bookings.transfer((int)payerId, accountId, assetId, owedMinor);
            bookings.settle(accountId, assetId);
        }
    }

    // The venue pays it in by hand, so that balances less debts still are deposits less withdrawals.
    private void writeOff(final int accountId, final int assetId)
    {
        final long owedMinor = debtMinor(accountId, assetId);
        if (context.answer(0, 0 == owedMinor ? RejectReason.ALREADY_SO :
            accounts.canDeposit(assetId, owedMinor) ? NONE : RejectReason.BALANCE_OVERFLOW))
        {
            bookings.adjust(accountId, assetId, owedMinor);
            bookings.settle(accountId, assetId);
        }
    }
}
