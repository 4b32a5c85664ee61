package io.gavel.trading.binance;

import io.gavel.client.Account;
import io.gavel.client.Account.Balance;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.Movement;
import io.gavel.trading.records.Update;
import io.gavel.venue.Asset;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the balances that a user data stream tells. Binance's clients change only the assets that an event names, and
 * the venue leaves out those that an account has none of. So an asset that the client may still count is told once
 * more, as zero. For any thread.
 */
final class StreamedBalances
{
    // By symbol, so that the former symbol of an asset goes to zero too.
    private final Map<String, Asset> mayBeCounted = new LinkedHashMap<>();

    /** The client may know these assets from an answer, although the stream has not told them yet. */
    synchronized void onUpdate(final Update update, final long accountId)
    {
        if (update instanceof Movement movement && accountId == movement.accountId())
        {
            remember(movement.asset());
        }
        else if (update instanceof Execution execution && isTradeOf(accountId, execution))
        {
            remember(execution.report().instrument().base());
            remember(execution.report().instrument().quote());
        }
    }

    private static boolean isTradeOf(final long accountId, final Execution execution)
    {
        return accountId == execution.report().accountId() && 0 != execution.report().matchId();
    }

    /** What the next event has. */
    synchronized List<Balance> next(final Account account)
    {
        final List<Balance> told = new ArrayList<>(account.balances());
        told.forEach(each -> mayBeCounted.remove(each.asset().symbol()));
        mayBeCounted.values().forEach(gone -> told.add(zero(gone)));

        mayBeCounted.clear();
        account.balances().forEach(each -> remember(each.asset()));
        return told;
    }

    static Balance zero(final Asset asset)
    {
        return new Balance(asset, asset.toDecimal(0), asset.toDecimal(0));
    }

    private void remember(final Asset asset)
    {
        mayBeCounted.put(asset.symbol(), asset);
    }
}
