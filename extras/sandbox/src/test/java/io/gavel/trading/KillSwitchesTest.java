package io.gavel.trading;

import io.gavel.client.FundingTerms;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A dialect's account tells whether the trader may trade and withdraw, whichever kill switch stops him. */
class KillSwitchesTest extends TwoTradersOnASandbox
{
    @ParameterizedTest
    @EnumSource(value = Scope.class, names = {"ACCOUNT", "PARTICIPANT", "MARKET"})
    void shouldShowTheAccountAsStopped(final Scope scope)
    {
        final int bankId =
            (int)done(venue.operator().addParticipant("bank-" + scope, "secret".toCharArray(), Role.CUSTODIAN));
        done(venue.funding().setTermsAlone(
            new FundingTerms("USD", bankId, BigDecimal.ONE, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        final NewKey key = venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(),
            KeyRights.TRADE, null, List.of()).withdrawing());
        final DialectClient withdrawer = new DialectClient(venue.url(), new TradedVenue.Trader(
            trader.participantId(), trader.accountId(), key.key().keyId(), key.secret(), trader.sdk()));
        final long ownerId =
            scope == Scope.MARKET ? 0 : scope == Scope.ACCOUNT ? trader.accountId() : trader.participantId();

        done(venue.operator().risk().kill(scope, ownerId));
        awaitAllowed(withdrawer, false);
        done(venue.operator().risk().release(scope, ownerId));
        awaitAllowed(withdrawer, true);
    }

    // The gateway keeps the market's state for a second.
    private static void awaitAllowed(final DialectClient client, final boolean isAllowed)
    {
        await().atMost(Duration.ofSeconds(20)).untilAsserted(() ->
        {
            final JsonNode binance = ok(client.binance("GET", "account", ""));
            assertEquals(List.of(isAllowed, isAllowed, isAllowed), List.of(
                binance.get("canTrade").asBoolean(), binance.get("canWithdraw").asBoolean(),
                !ok(client.alpaca("GET", "account", "")).get("trading_blocked").asBoolean()));
        });
    }
}
