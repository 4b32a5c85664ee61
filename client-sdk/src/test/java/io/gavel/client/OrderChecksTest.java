package io.gavel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.rule.Limits;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** What can be told wrong before anything is sent is told at once, with what to change. */
class OrderChecksTest
{
    private SimulatedClient client;
    private int sentBefore;

    @BeforeEach
    void connect()
    {
        final SimulatedVenue venue = new SimulatedVenue();
        final SimulatedClient lister = new SimulatedClient(venue, 0).connected();
        lister.list("LOTS", "0.05", 100);
        client = new SimulatedClient(venue, 0).connected();
        sentBefore = client.transport().sent().size();
    }

    private void assertInvalid(final Executable call, final String part)
    {
        final IllegalArgumentException invalid = assertThrows(IllegalArgumentException.class, call);
        assertTrue(invalid.getMessage().contains(part), invalid.getMessage());
        client.run();
        assertEquals(sentBefore, client.transport().sent().size(), "sent although it was invalid");
    }

    private void assertInvalid(final NewOrder order, final String part)
    {
        assertInvalid(() -> client.client().placeOrder(order), part);
    }

    private static NewOrder order(final long quantity, final String price)
    {
        return NewOrder.limit("LOTS", Side.BUY, quantity, price).account(1);
    }

    @Test
    void shouldNotSendAnOrderThatCannotBeRight()
    {
        assertInvalid(order(100, "1.03"), "does not fit: LOTS trades in steps of 0.05");
        assertInvalid(order(100, "0"), "must be above zero");
        assertInvalid(order(100, "-1"), "must be above zero");
        assertInvalid(order(150, "1.00"), "does not fit: LOTS trades in lots of 100");
        assertInvalid(order(0, "1.00"), "quantity 0 must be above zero");
        assertInvalid(order(-100, "1.00"), "quantity -100 must be above zero");
        assertInvalid(order(Long.MAX_VALUE / 100 * 100, "1.00"), "too large");
        assertInvalid(order(100, "90000000000000"), "too large");
        assertInvalid(order(Limits.ORDER_LOTS_MAX * 100L, "9000000000"), "worth");
        assertInvalid(order(100, "1.00").account(0), "NewOrder.account");
        for (final String clOrdId : new String[]{ "", "a b", "a\n", "f\u00FCnf", "x".repeat(37) })
        {
            assertInvalid(() -> order(100, "1.00").clOrdId(clOrdId), "clOrdId '" + clOrdId + "': expected 1 to 36");
        }
        assertInvalid(() -> order(100, "1.00").clOrdId(null), "clOrdId null");
        assertInvalid(order(100, "1.00").timeInForce(null), "timeInForce");
        assertInvalid(NewOrder.limit("LOTS", null, 100, "1.00").account(1), "side null");
        assertInvalid(NewOrder.limit("LOTS", Side.BUY, 100, (BigDecimal)null).account(1), "needs a price");
        assertInvalid(NewOrder.limit(null, Side.BUY, 100, "1.00").account(1), "symbol is missing");
        assertInvalid(() -> NewOrder.limit("LOTS", Side.BUY, 100, "cheap"), "'cheap' is not a decimal number");
    }

    @Test
    void shouldNotSendACancelOrReplaceThatCannotBeRight()
    {
        assertInvalid(() -> client.client().cancelOrder(0), "order id 0");
        assertInvalid(() -> client.client().cancelOrderByClOrdId(""), "clOrdId ''");
        assertInvalid(() -> client.client().replaceOrder(ReplaceOrder.of(1).price("1.00")), "total quantity");
        assertInvalid(() -> client.client().replaceOrder(
            ReplaceOrder.of(1).symbol("LOTS").price("1.01").quantity(100)), "does not fit");
        assertInvalid(() -> client.client().order(0), "order id 0");
    }

    @Test
    void shouldNotSendAnAdminCommandThatCannotBeRight()
    {
        final GavelOperator operator = client.client().operator();
        assertInvalid(() -> operator.addInstrument("aapl", "LOTS", "USD", BigDecimal.ONE, BigDecimal.ONE),
            "symbol 'aapl'");
        assertInvalid(() -> operator.addInstrument("AAPL", "Lots", "USD", BigDecimal.ONE, BigDecimal.ONE),
            "symbol 'Lots'");
        assertInvalid(() -> operator.addInstrument("AAPL", "LOTS", "USD", BigDecimal.ZERO, BigDecimal.ONE),
            "tick size 0");
        assertInvalid(() -> operator.addInstrument("AAPL", "LOTS", "USD", BigDecimal.ONE, BigDecimal.ZERO),
            "lot size 0");
        assertInvalid(() -> operator.addParticipant("a b", new char[]{'x'}, Role.TRADER), "name 'a b'");
        assertInvalid(() -> operator.addParticipant("ab", new char[0], Role.TRADER), "password is missing");
        assertInvalid(() -> operator.addParticipant("ab", new char[]{'x'}, null), "role null");
        assertInvalid(() -> operator.addAccount(-1), "participantId -1");
        assertInvalid(() -> operator.deposit(1, "USD", BigDecimal.ZERO), "amount 0");
        assertInvalid(() -> operator.withdraw(1, "USD", BigDecimal.ONE.negate()), "amount -1");
        assertInvalid(() -> operator.deposit(0, "USD", BigDecimal.ONE), "accountId 0");
        assertInvalid(() -> operator.deposit(1, "LOTS", new BigDecimal("0.5")), "0 decimals of LOTS");
        assertInvalid(() -> operator.addAsset("EUR", 13), "decimals 13");
    }

    @Test
    void shouldGiveShortIdsThatDiffer()
    {
        final Set<String> ids = new HashSet<>();
        for (int i = 0; i < 10_000; i++)
        {
            final String id = client.client().nextClOrdId();
            assertTrue(id.matches("[0-9a-z]{1,11}") && ids.add(id), id);
        }
    }
}
