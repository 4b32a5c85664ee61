package io.gavel.broker.web;

import io.gavel.broker.Balance;
import io.gavel.broker.store.Database;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that customers, house and suspense account add up to the omnibus accounts. It stops no writer. */
final class TrialBalance
{
    private static final int ACCOUNTS_PER_PAGE = 10_000;

    /** A balance that is no customer's, and how far the ledger had come. */
    private record Own(long lastEntryId, long lastAccount, Balance balance, long assetId)
    {
    }

    private TrialBalance()
    {
    }

    /** In each break the books are what the firm owes, and the statement is the omnibus accounts. */
    static List<Break> breaks(final Database database)
    {
        final List<Own> firm = database.read(tables -> tables.list(Own.class, """
            SELECT (SELECT MAX(entry_id) FROM entries), (SELECT MAX(account) FROM balances), balances.*
            FROM balances WHERE account <= 0"""));
        final Map<Long, BigDecimal> owed = new HashMap<>();
        final Map<Long, BigDecimal> had = new HashMap<>();
        for (final Own own : firm)
        {
            (own.balance.account() == Balance.HOUSE || own.balance.account() == Balance.SUSPENSE ? owed : had)
                .merge(own.assetId, own.balance.balance(), BigDecimal::add);
        }
        for (long after = 0; !firm.isEmpty() && after < firm.get(0).lastAccount; after += ACCOUNTS_PER_PAGE)
        {
            Amount.addUp(page(database, after, firm.get(0).lastEntryId), owed);
        }
        return Break.between(owed, had, assetId -> database.read(
            tables -> tables.list(String.class, "SELECT symbol FROM assets WHERE asset_id = ?", assetId).get(0)));
    }

    // With "+ 0" the database goes through the few later entries, and not through all those of the accounts.
    private static List<Amount> page(final Database database, final long after, final long lastEntryId)
    {
        final long last = after + ACCOUNTS_PER_PAGE;
        return database.read(tables -> tables.list(Amount.class, """
            SELECT 1, asset_id, balance FROM balances WHERE account > ? AND account <= ?
            UNION ALL
            SELECT 0, asset_id, amount FROM entries WHERE entry_id > ? AND account + 0 > ? AND account + 0 <= ?""",
            after, last, lastEntryId, after, last));
    }
}
