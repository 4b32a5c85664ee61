package io.gavel.engine.funding;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.CorporateAction.Terms;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.command.CommandContext;
import io.gavel.engine.shard.FundsMoves;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import org.agrona.collections.IntHashSet;

import java.math.BigDecimal;
import java.math.RoundingMode;

import static io.gavel.schema.RejectReason.NONE;

/**
 * Lets a debt of shares follow a split or a dividend. The owed shares lie in somebody's balance, and the action's payer
 * pays for them although no custodian has them. So the debtor owes the payer that cash, as a short seller does.
 */
public final class OwedShares
{
    // All of an asset's debts change in the command that begins the action.
    private static final int DEBTS_MAX = 4_096;

    private final CommandContext context;
    private final Venue venue;
    private final Accounts accounts;
    private final Bookings bookings;
    private final FundsMoves moves;

    public OwedShares(final CommandContext context, final Bookings bookings)
    {
        this.context = context;
        this.bookings = bookings;
        venue = context.venue;
        accounts = venue.accounts();
        moves = new FundsMoves(venue, context.events);
    }

    private int[] debtors(final int assetId)
    {
        return venue.behaviour().has(Feature.TRADER_DEBTS) ? accounts.debtors().accountsIn(assetId) : new int[0];
    }

    /**
     * Why the debts can't follow an action that has passed all other checks; else NONE.
     *
     * @param rowsKeptFree of the ledger, for the holders.
     */
    public RejectReason check(final Terms terms, final int rowsKeptFree)
    {
        // A debt on another shard would miss the action, and so would the shares that are on their way to pay it.
        if (accounts.debtors().isOwedElsewhere(terms.assetId()))
        {
            return RejectReason.ACTION_UNDER_WAY;
        }
        final int[] ids = debtors(terms.assetId());
        if (0 == ids.length)
        {
            return NONE;
        }
        if (ids.length > DEBTS_MAX || !accounts.funds().hasRoomFor(2 * ids.length) ||
            !accounts.balances().hasRoomFor(rowsKeptFree + ids.length + 1) ||
            !context.hasRoomFor(Table.BALANCES, 2 * ids.length * Table.FUNDS_BYTES))
        {
            return RejectReason.TOO_MANY;
        }
        final long owedMinor = accounts.funds().debtMinorIn(terms.assetId());
        BigDecimal cash = BigDecimal.ZERO;
        for (final int accountId : ids)
        {
            cash = cash.add(cashMinor(terms, accountId));
        }
        final long cashMinor = cash.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValueExact();

        return fits(terms.assetId(), Math.max(owedMinor, terms.quantity(owedMinor, RoundingMode.DOWN))) &&
            fits(terms.cashAssetId(), cashMinor) ? NONE : RejectReason.BALANCE_OVERFLOW;
    }

    private boolean fits(final int assetId, final long lentMinor)
    {
        return lentMinor <= Ledger.TOTAL_MAX - accounts.funds().debtMinorIn(assetId) &&
            accounts.canDeposit(assetId, lentMinor);
    }

    private BigDecimal cashMinor(final Terms terms, final int accountId)
    {
        return terms.paysCash() ?
            terms.cashMinor(accounts.funds().debtMinor(accountId, terms.assetId()), venue.assets()) : BigDecimal.ZERO;
    }

    /** Emits DebtChanged, with BalanceAdjusted for the shares and Transferred for the cash. No holding changes. */
    public void onBegin(final Terms terms)
    {
        final int assetId = terms.assetId();
        final int[] ids = debtors(assetId);
        for (final int accountId : ids)
        {
            final long cashMinor = cashMinor(terms, accountId).longValueExact();
            final long owedMinor = accounts.funds().debtMinor(accountId, assetId);
            final long moreMinor = terms.quantity(owedMinor, RoundingMode.DOWN) - owedMinor;
            if (moreMinor > 0)
            {
                moves.lend(accountId, assetId, moreMinor);
                bookings.adjust(accountId, assetId, -moreMinor);
            }
            else if (moreMinor < 0)
            {
                bookings.adjust(accountId, assetId, -moreMinor);
                moves.repay(accountId, assetId, -moreMinor);
            }
            if (cashMinor > 0)
            {
                bookings.lend(accountId, terms.cashAssetId(), cashMinor);
                bookings.transfer(accountId, terms.payerAccountId(), terms.cashAssetId(), cashMinor);
            }
        }
        if (terms.paysCash())
        {
            collect(ids, terms.cashAssetId());
        }
    }

    /** Pays debts with the shares that were freed while an action kept them from moving. */
    public void onEnd(final int assetId)
    {
        collect(debtors(assetId), assetId);
        venue.shards().askForDebtsAgain();
    }

    // Once for each trader, as that visits all of his accounts.
    private void collect(final int[] accountIds, final int assetId)
    {
        final IntHashSet traders = new IntHashSet();
        for (final int accountId : accountIds)
        {
            if (traders.add(accounts.participantId(accountId)))
            {
                bookings.debts.collect(accountId, assetId);
            }
        }
    }
}
