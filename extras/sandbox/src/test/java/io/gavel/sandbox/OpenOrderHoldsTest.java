package io.gavel.sandbox;

import io.gavel.client.Account;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.schema.Side;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OpenOrderHoldsTest
{
    @ParameterizedTest
    @CsvSource({"BUY, SELL, 101", "SELL, BUY, 99"})
    void shouldAddUpToTheBalancesHolds(final Side side, final Side other, final BigDecimal takeProfit)
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("ACME"));
            final Trader alice = sandbox.trader("alice", Map.of("USD", new BigDecimal(1_000), "ACME", BigDecimal.TEN));
            final Trader bob = sandbox.trader("bob", Map.of("USD", new BigDecimal(1_000), "ACME", BigDecimal.TEN));
            alice.place(NewOrder.limit("ACME", side, 5, "100").bracket(takeProfit, null, null)).join();
            bob.place(NewOrder.limit("ACME", other, 2, "100")).join();

            final OpenOrder entry = alice.client().openOrders(0).join().get(0);
            final Account account = alice.client().account(alice.accountId()).join();

            assertTrue(entry.exitHeldMinor() > 0);
            assertEquals(account.balance(entry.heldAsset().symbol()).held(), entry.held());
            assertEquals(account.balance(entry.exitHeldAsset().symbol()).held(),
                entry.exitHeldAsset().toDecimal(entry.exitHeldMinor()));
        }
    }
}
