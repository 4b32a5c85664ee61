package io.gavel.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.account.Accounts;
import io.gavel.engine.account.Funds;
import io.gavel.engine.account.Ledger;
import io.gavel.schema.DebtChangedDecoder;
import io.gavel.schema.EntitlementDecoder;
import java.math.BigInteger;
import java.util.Arrays;

/** What events say that each account has of each asset, and what was brought in and taken out of it. */
final class LedgerTally
{
    private final Ledger ledger;
    private final Funds funds;
    private final long[] balances = new long[512];
    private final int[] deposited = new int[64];
    private final long[] deposits = new long[64];
    private final long[] debts = new long[64];
    private final long[] sums = new long[64];
    private int assets;

    LedgerTally(final Accounts accounts)
    {
        ledger = accounts.balances();
        funds = accounts.funds();
    }

    void deposit(final long account, final int asset, final long delta)
    {
        move(account, asset, delta);
        deposits[index(asset)] += delta;
    }

    void lend(final DebtChangedDecoder event)
    {
        move(event.accountId(), event.assetId(), event.deltaMinor());
        debts[index(event.assetId())] += event.deltaMinor();
    }

    /** A split changes how much there is of its asset. Its cash, and a dividend, only move. */
    void entitle(final EntitlementDecoder event)
    {
        final long held = balances[ledger.find((int)event.accountId(), event.assetId())];
        assertEquals(held, event.heldMinor(), "an entitlement is for the whole balance");
        assertEquals(BigInteger.valueOf(held).multiply(BigInteger.valueOf(event.newShares()))
            .divide(BigInteger.valueOf(event.oldShares())).longValueExact(), held + event.deltaMinor());
        deposit(event.accountId(), event.assetId(), event.deltaMinor());
        move(event.accountId(), event.cashAssetId(), event.cashMinor());
        move(event.payerAccountId(), event.cashAssetId(), -event.cashMinor());
    }

    void move(final long account, final int asset, final long delta)
    {
        if (0 != delta)
        {
            final int row = ledger.find((int)account, asset);
            assertTrue(Ledger.NIL != row, "what moves is on an account");
            balances[row] += delta;
        }
    }

    private int index(final int asset)
    {
        int index = 0;
        while (index < assets && deposited[index] != asset)
        {
            index++;
        }
        if (index == assets)
        {
            deposited[assets++] = asset;
        }
        return index;
    }

    /** Balances are what events add up to, and nothing comes or goes but by deposit, withdrawal and split. */
    void check(final long[] held)
    {
        Arrays.fill(sums, 0, assets, 0);
        for (int row = 0; row < ledger.rowCount(); row++)
        {
            final long balance = ledger.balance(row);
            final long inHold = ledger.held(row);
            if (balances[row] != balance || held[row] != inHold || balance < inHold || inHold < 0)
            {
                final String of = " of account " + ledger.accountId(row) + ", asset " + ledger.asset(row);
                assertEquals(balances[row], balance, "balances are what events say" + of);
                assertEquals(held[row], inHold, "holds are what open orders and withdrawals need" + of);
                assertTrue(balance >= inHold && inHold >= 0, "no more is held than there is" + of);
            }
            if (0 != balance)
            {
                sums[index(ledger.asset(row))] += balance;
            }
        }
        for (int i = 0; i < assets; i++)
        {
            assertEquals(deposits[i], sums[i] - debts[i], "deposits less withdrawals = balances less debts");
            assertEquals(debts[i], funds.debtMinorIn(deposited[i]), "debts are what events say");
            assertEquals(deposits[i], ledger.total(deposited[i]) - debts[i], "the same by the total");
        }
    }
}
