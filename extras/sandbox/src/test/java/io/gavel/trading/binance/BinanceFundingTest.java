package io.gavel.trading.binance;

import io.gavel.client.FeeRates;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.Withdrawal;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.NodeClients;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;

import static io.gavel.trading.TradedVenue.done;

/** ccxt, as npm has it, deposits and withdraws. The script has the assertions. */
@Tag("slow")
@Timeout(600)
class BinanceFundingTest
{
    private TradedVenue.Trader trader;
    private NewKey key;
    // An operator may stand in for the custodian.
    private FundingDesk staff;

    @Test
    void shouldLetCcxtWithdrawAndReadItsPayments() throws IOException
    {
        NodeClients.install();
        try (TradedVenue venue = new TradedVenue(new SandboxCore());
            GavelClient operator = GavelClient.connect(venue.context("operator").connectionId(1)))
        {
            trader = venue.trader();
            key = venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(), KeyRights.TRADE,
                null, List.of()).withdrawing());
            staff = operator.funding();
            final int bankId =
                (int)done(venue.operator().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN));
            offer("USD", bankId, "1", "2", null);
            offer("BTC", bankId, "0.01", "0.001", new BigDecimal(20));
            offer("AAPL", bankId, "1", "0", null);
            for (int i = 1; i <= 120; i++)
            {
                deposit("AAPL", i, PaymentStatus.CREDITED);
            }
            offer("AAPL", GavelOperator.NO_PARTICIPANT, "1", "0", null);
            payEachWay("USD", "bank-token", "");
            payEachWay("BTC", "bc1-wallet", "memo");
            earnRebate(venue);

            final Map<String, String> environment =
                new HashMap<>(NodeClients.environment(venue.url(), key.key().keyId(), key.secret()));
            environment.putAll(Map.of("PLAIN_KEY", trader.keyId(), "PLAIN_SECRET", trader.secret()));
            NodeClients.run("ccxt-funding.test.mjs", environment);
        }
    }

    private void offer(
        final String asset, final int custodianId, final String minimum, final String fee, final BigDecimal dayLimit)
    {
        done(staff.setTermsAlone(new FundingTerms(
            asset, custodianId, new BigDecimal(minimum), new BigDecimal(fee), dayLimit, null, Duration.ZERO, null)));
    }

    private void deposit(final String asset, final int amount, final PaymentStatus status)
    {
        done(staff.reportDeposit(asset + "-" + amount, trader.accountId(), asset, new BigDecimal(amount), status));
    }

    private void payEachWay(final String asset, final String address, final String tag)
    {
        deposit(asset, 1, PaymentStatus.PENDING);
        deposit(asset, 2, PaymentStatus.CREDITED);
        deposit(asset, 3, PaymentStatus.REVERSED);
        final FundingDesk own = trader.sdk().funding();
        done(own.addDestination(asset, address, tag, key.key().keyId()));
        final IntToLongFunction request = amount -> done(own.withdraw(new Withdrawal(
            asset + amount, trader.accountId(), asset, new BigDecimal(amount), address, tag), key.key().keyId()));
        done(staff.complete(done(staff.take(request.applyAsLong(1))), "paid"));
        done(staff.fail(request.applyAsLong(2), ""));
        done(own.cancel(request.applyAsLong(3)));
        done(staff.decline(request.applyAsLong(4)));
        request.applyAsLong(5);
    }

    private void earnRebate(final TradedVenue venue)
    {
        final TradedVenue.Trader taker = venue.trader();
        done(venue.operator().ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, 2_000, 1_000, 150)));
        trader.sdk().placeOrder(NewOrder.limit("BTC/USD", Side.BUY, 1, "1000").account(trader.accountId())).join();
        taker.sdk().placeOrder(NewOrder.limit("BTC/USD", Side.SELL, 1, "1000").account(taker.accountId())).join();
    }
}
