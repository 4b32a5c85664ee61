package io.gavel.chaos.check;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;

import io.gavel.client.Account;
import io.gavel.client.GavelClient;
import io.gavel.client.OpenOrder;
import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Compares what the venue says of accounts and open orders, asked through the SDK, with what its events make. */
record AccountCheck(StreamModel model, Violations violations)
{
    private static final long TIMEOUT_S = 30;

    void checkAccounts(final GavelClient operator) throws InterruptedException, ExecutionException, TimeoutException
    {
        for (final long accountId : model.ledger().accountIds())
        {
            final Account account = operator.account(accountId).get(TIMEOUT_S, TimeUnit.SECONDS);
            model.books().assets().values().forEach(asset -> checkBalance(account, asset));
        }
    }

    private void checkBalance(final Account account, final Asset asset)
    {
        final Account.Balance there = account.balance(asset.symbol());
        final long balance = asset.toMinor(there.balance(), "balance");
        final long expected = model.ledger().balanceMinor(account.accountId(), asset.assetId());
        violations.check(balance == expected, DIVERGED, "account " + account.accountId() + " has " + balance + " " +
            asset.symbol() + ", but deposits, trades and fees make " + expected);
        // What is held for fees is for the engine's own tests; the worth of what is open is the least.
        final long held = asset.toMinor(there.held(), "held") -
            model.ledger().withdrawingMinor(account.accountId(), asset.assetId());
        final long open = model.orders().open().values().stream()
            .filter(life -> life.accountId == account.accountId()).mapToLong(life -> neededMinor(life, asset)).sum();
        violations.check(held >= open && held <= balance && (open > 0 || held == 0), DIVERGED, "account " +
            account.accountId() + " holds " + held + " of its " + balance + " " + asset.symbol() +
            " beside its withdrawals, for open orders of " + open);
    }

    private long neededMinor(final OrderLives.Life life, final Asset asset)
    {
        final Listing instrument = model.books().listings().get(life.instrumentId);
        if (life.isBuy)
        {
            return asset.equals(instrument.quote()) ? instrument.notionalMinor(life.priceTicks, life.leaves) : 0;
        }
        return asset.equals(instrument.base()) ? life.leaves * instrument.lotSize() : 0;
    }

    void checkOpenOrders(final GavelClient broker) throws InterruptedException, ExecutionException, TimeoutException
    {
        final int participantId = broker.participantId();
        final List<OpenOrder> asked =
            (broker.isSharded() ? broker : broker.shard(0)).openOrders(0).get(TIMEOUT_S, TimeUnit.SECONDS);
        final Map<Long, OrderLives.Life> expected = new HashMap<>(model.orders().open());
        expected.values().removeIf(life -> life.participantId != participantId);
        for (final OpenOrder order : asked)
        {
            final OrderLives.Life life = expected.remove(order.orderId());
            violations.check(life != null && life.leaves == order.leavesQtyLots() &&
                life.priceTicks == order.priceTicks() && life.traded == order.cumQtyLots(), DIVERGED,
                "participant " + participantId + ": the venue says that order " + order.orderId() + " has " +
                order.leavesQtyLots() + " open at " + order.priceTicks() + " and " + order.cumQtyLots() +
                " traded, its events " +
                (life == null ? "that it is not open" :
                life.leaves + " at " + life.priceTicks + " and " + life.traded));
        }
        expected.forEach((orderId, life) -> violations.add(DIVERGED, "participant " + participantId + ": order " +
            orderId + " is open by its events, and not by the venue"));
    }
}
