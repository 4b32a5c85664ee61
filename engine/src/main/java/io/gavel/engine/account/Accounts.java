package io.gavel.engine.account;

import io.gavel.engine.id.Ids;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.table.ArrayCopier;
import io.gavel.engine.table.RowTable;
import io.gavel.schema.AccountStatus;
import java.util.Arrays;

/** Accounts, with their balances. */
public final class Accounts
{
    private static final AccountStatus[] STATUSES = AccountStatus.values();
    private static final int VERIFIED = AccountStatus.VERIFIED.ordinal();

    private final Ids ids = new Ids(1);
    private final Ids assetIds;
    private final Ledger balances;
    private final Funds funds;
    private final IdentityChecks identityChecks = new IdentityChecks(ids);
    private final Debtors debtors;
    private int[] participantIds = new int[1024];
    // Ordinals, as the collector would have to scan each new copy of references.
    private int[] statuses = new int[1024];
    private int[] openOrders = new int[1024];
    private int count;

    public Accounts(final Ids assetIds, final Ids ownerIds)
    {
        this.assetIds = assetIds;
        funds = new Funds(assetIds);
        debtors = new Debtors(this, funds);
        balances = new Ledger(this, assetIds, ownerIds);
    }

    /** Opens an account; whether there is room must have been asked. */
    public int add(final int participantId, final AccountStatus status)
    {
        if (count >= Limits.CUSTOMER_ACCOUNTS_MAX)
        {
            throw new InvariantViolation(
                "accounts: expected fewer than " + Limits.CUSTOMER_ACCOUNTS_MAX + ", actual " + count);
        }
        final int index = ++count;
        if (index >= participantIds.length)
        {
            participantIds = Arrays.copyOf(participantIds, RowTable.grown(index));
            statuses = Arrays.copyOf(statuses, participantIds.length);
            openOrders = Arrays.copyOf(openOrders, participantIds.length);
        }
        participantIds[index] = participantId;
        statuses[index] = status.ordinal();
        return ids.add();
    }

    /** Copies owners, statuses and balances, for a snapshot to read. */
    public void copyTo(final Accounts copy, final ArrayCopier copier)
    {
        copy.participantIds = copier.copy(participantIds, copy.participantIds);
        copy.statuses = copier.copy(statuses, copy.statuses);
        copy.count = count;
        ids.copyTo(copy.ids);
        assetIds.copyTo(copy.assetIds);
        balances.copyTo(copy.balances, copier);
        funds.copyTo(copy.funds, copier);
    }

    /** Whether an account is there, its id being any value of a command. */
    public boolean exists(final long accountId)
    {
        return ids.has(accountId);
    }

    public int participantId(final int accountId)
    {
        return participantIds[ids.index(accountId)];
    }

    /** What is known of the customer; only VERIFIED trades. */
    public AccountStatus status(final int accountId)
    {
        return STATUSES[statuses[ids.index(accountId)]];
    }

    public boolean isVerified(final int accountId)
    {
        return VERIFIED == statuses[ids.index(accountId)];
    }

    public void status(final int accountId, final AccountStatus status)
    {
        statuses[ids.index(accountId)] = status.ordinal();
    }

    /** Whether all balances of an account that is there are zero. */
    public boolean isEmpty(final int accountId)
    {
        int row = balances.first(accountId);
        while (Ledger.NIL != row && 0 == balances.balance(row))
        {
            row = balances.next(row);
        }
        return Ledger.NIL == row;
    }

    /** Whether a deposit keeps an asset's total in its bounds. What has gone to other shards may come back. */
    public boolean canDeposit(final int assetId, final long amountMinor)
    {
        return balances.canDeposit(assetId, amountMinor) &&
            funds.netSentMinorIn(assetId) <= Ledger.TOTAL_MAX - balances.total(assetId) - amountMinor;
    }

    /** Whether an account owes anything on this shard. */
    public boolean hasDebt(final int accountId)
    {
        int row = balances.first(accountId);
        while (Ledger.NIL != row && 0 == funds.debtMinor(accountId, balances.asset(row)))
        {
            row = balances.next(row);
        }
        return Ledger.NIL != row;
    }

    public int openOrders(final int accountId)
    {
        return openOrders[ids.index(accountId)];
    }

    /** Counts an order in, by 1, or out, by -1. */
    public void addOpenOrders(final int accountId, final int delta)
    {
        openOrders[ids.index(accountId)] += delta;
    }

    public Ids ids()
    {
        return ids;
    }

    public int count()
    {
        return count;
    }

    /** Only shard 0 keeps them. */
    public IdentityChecks identityChecks()
    {
        return identityChecks;
    }

    /** What has gone between this shard and the others. */
    public Funds funds()
    {
        return funds;
    }

    public Debtors debtors()
    {
        return debtors;
    }

    public Ledger balances()
    {
        return balances;
    }
}
