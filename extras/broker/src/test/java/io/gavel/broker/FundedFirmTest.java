package io.gavel.broker;

import io.gavel.client.AdminReport;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelOperator;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The broker at a venue that pays rebates, and whose custodian moves the firm's money. */
class FundedFirmTest
{
    private Firm firm;

    @BeforeEach
    void open(@TempDir final Path directory)
    {
        firm = new Firm(Firm.sqlite(directory));
    }

    @AfterEach
    void close()
    {
        firm.close();
    }

    @Test
    void shouldPassARebateOnAndTakeItBackWithItsTrade()
    {
        Firm.accepted(
            firm.sandbox.operator().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 3000, 0, 1000)));
        firm.start();
        final long alice = firm.customer("5000", 0);
        final Order order = firm.rest(alice, Firm.limit(Side.BUY, 10, "100"));

        firm.street.sell("AAPL", 10, "100").join();

        assertEquals("-1", Firm.text(firm.await(order, Order.Status.FILLED).progress().fees()));
        firm.awaitBalances(alice, "AAPL 10, USD 4001");
        assertEquals("Bought 10 AAPL at 100 USD, rebate 1", firm.notified(alice).get(0));
        final long matchId = firm.street.reports().stream().mapToLong(report -> report.matchId()).max().orElseThrow();
        Firm.accepted(
            firm.sandbox.operator().ledger().correctTrade(matchId, "AAPL", Firm.number("100"), Firm.number("5")));
        firm.awaitBalances(alice, "AAPL 5, USD 4500.5");
        Firm.accepted(firm.sandbox.operator().ledger().bustTrade(matchId));
        firm.awaitBalances(alice, "USD 5000");
        firm.audit();
        assertEquals("", firm.incidents());
    }

    @Test
    void shouldBookTheFirmsPaymentsToTheHouseAndTellOfADebt()
    {
        final FirmsBank bank =
            new FirmsBank(firm.sandbox.operatorClient(), firm.omnibus.client(), firm.omnibus.accountId());
        firm.withGateway().start();

        bank.deposit("wire-1", "500", PaymentStatus.CREDITED);
        final AdminReport request = bank.request("1000398.5");
        firm.awaitBalances(Balance.HOUSE, "AAPL 1000, USD 1000500");
        bank.pay(request);
        firm.awaitBalances(Balance.HOUSE, "AAPL 1000, USD 100");
        assertEquals("", firm.incidents());

        bank.deposit("wire-1", "500", PaymentStatus.REVERSED);
        firm.awaitBalances(Balance.HOUSE, "AAPL 1000");
        Firm.eventually(() -> assertTrue(firm.incidents().startsWith("the firm owes 400 USD at HOME")));
        bank.deposit("wire-2", "450", PaymentStatus.CREDITED);
        firm.awaitBalances(Balance.HOUSE, "AAPL 1000, USD 50");
        firm.audit();
        assertEquals(List.of(), firm.broker.balances(Balance.SUSPENSE));
        assertEquals(1, firm.incidents().lines().count());
    }
}
