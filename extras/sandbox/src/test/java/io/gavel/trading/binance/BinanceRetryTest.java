package io.gavel.trading.binance;

import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.DialectClient;
import io.gavel.trading.SigningClient.Answer;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TwoTradersOnASandbox;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.trading.DialectClient.assertRefused;
import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.TradedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A withdrawal that is sent again gets its first answer, whatever has changed between the tries. */
class BinanceRetryTest extends TwoTradersOnASandbox
{
    private final NewKey key = venue.add(NewKey.hmac(
        TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(), KeyRights.TRADE, null, List.of()).withdrawing());
    private final DialectClient payee = new DialectClient(venue.url(), new TradedVenue.Trader(
        trader.participantId(), trader.accountId(), key.key().keyId(), key.secret(), trader.sdk()));

    @Test
    void shouldAnswerARetryAfterAChangeOfFeeCustodianOrSymbol()
    {
        try (GavelClient operator = GavelClient.connect(venue.context("operator").connectionId(1)))
        {
            final FundingDesk staff = operator.funding();
            final int bank = (int)done(venue.operator().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN));
            done(staff.setTermsAlone(terms(bank, 2)));
            done(trader.sdk().funding().addDestination("BTC", "home", "", key.key().keyId()));
            final BigDecimal before = balance("BTC");
            final long id = withdraw();
            done(staff.complete(done(staff.take(id)), "paid"));

            for (final int fee : List.of(3, 0, 50))
            {
                done(staff.setTermsAlone(terms(bank, fee)));
                assertEquals(id, withdraw(), "with a fee of " + fee);
            }
            done(staff.setTermsAlone(terms(GavelOperator.NO_PARTICIPANT, 2)));
            assertEquals(id, withdraw());
            done(operator.operator().corporateActions().changeSymbol("BTC", "XBT", 0));
            assertEquals(id, withdraw());
            done(operator.operator().addAsset("BTC", 0));
            done(staff.setTermsAlone(terms(bank, 2)));
            assertEquals(id, withdraw());

            assertRefused(400, -4001, send("coin=BTC&amount=9.5&address=home&withdrawOrderId=a"));
            assertRefused(400, -4001, send("coin=BTC&amount=5.5&address=away&withdrawOrderId=a"));
            assertRefused(400, -4001, send("coin=USD&amount=5.5&address=home&withdrawOrderId=a"));
            assertRefused(400, -4028, send("coin=BTC&amount=2&address=home&withdrawOrderId=b"));
            assertEquals(before.subtract(new BigDecimal("5.5")),
                operator.account(trader.accountId()).join().balance("XBT").balance());
        }
    }

    @Test
    void shouldChargeTheAmountWhileTheFeeKeepsChanging()
    {
        try (GavelClient operator = GavelClient.connect(venue.context("operator").connectionId(1)))
        {
            final FundingDesk staff = operator.funding();
            final int bank = (int)done(venue.operator().addParticipant("safe", "secret".toCharArray(), Role.CUSTODIAN));
            done(staff.setTermsAlone(terms("USD", bank, 2)));
            done(trader.sdk().funding().addDestination("USD", "home", "", key.key().keyId()));
            for (int i = 0; i < 10; i++)
            {
                final String query = "coin=USD&amount=9&address=home&withdrawOrderId=race" + i;
                final CompletableFuture<Answer> answer = CompletableFuture.supplyAsync(() -> send(query));
                for (int fee = 0; !answer.isDone(); fee++)
                {
                    done(staff.setTermsAlone(terms("USD", bank, fee % 7)));
                }
                final Payment made = staff.payment(ok(answer.join()).get("id").asLong()).join();

                assertEquals(9, made.amount().add(made.fee()).intValueExact());
                assertEquals(made.paymentId(), ok(send(query)).get("id").asLong());
            }
        }
    }

    private static FundingTerms terms(final int custodianId, final int fee)
    {
        return terms("BTC", custodianId, fee);
    }

    private static FundingTerms terms(final String asset, final int custodianId, final int fee)
    {
        return new FundingTerms(
            asset, custodianId, BigDecimal.ONE, BigDecimal.valueOf(fee), null, null, Duration.ZERO, null);
    }

    private long withdraw()
    {
        return ok(send("coin=BTC&amount=5.5&address=home&withdrawOrderId=a")).get("id").asLong();
    }

    private Answer send(final String query)
    {
        return payee.binance("POST", "/sapi/v1/capital/withdraw/apply", query);
    }
}
