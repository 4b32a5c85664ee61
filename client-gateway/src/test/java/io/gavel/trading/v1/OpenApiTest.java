package io.gavel.trading.v1;

import io.gavel.trading.marketdata.MarketGateways;
import io.gavel.trading.notices.NotifierRoutes;
import io.gavel.trading.service.Custody;
import io.gavel.trading.service.OrderRequest;
import io.gavel.trading.service.Parties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The document has what the code has. {@link TradingRoutesTest} holds each answer against it. */
class OpenApiTest
{
    @Test
    void shouldListEveryRouteWithItsParametersAndNoOther()
    {
        final Set<String> documented = new TreeSet<>();
        OpenApi.DOCUMENT.get("paths").properties().forEach(path -> path.getValue().properties().forEach(method ->
            documented.add(method.getKey().toUpperCase(Locale.ROOT) + path.getKey() +
                method.getValue().path("parameters").findValuesAsString("$ref").toString()
                    .replace("#/components/parameters/", "") + method.getValue().has("security"))));

        final List<String> ofAlerts = documented.stream().filter(route -> route.contains("/v1/alerts")).toList();
        ofAlerts.forEach(documented::remove);
        assertEquals(Set.copyOf(new NotifierRoutes(null, null, null, MarketGateways.of(null)).alertRoutes()),
            ofAlerts.stream().map(route -> route.replaceFirst("\\[.*", "")).collect(Collectors.toSet()));
        assertEquals(documented, new TradingRoutes(null, null, null).routes().stream()
            .map(route -> route.method().name() + route.path() + route.parameters() + (route.needed() == null))
            .collect(Collectors.toCollection(TreeSet::new)));
    }

    @ParameterizedTest
    @ValueSource(classes = { OrderRequest.class, TradingRoutes.ChangeRequest.class, Parties.class,
        TradingRoutes.TransferRequest.class,
        TradingRoutes.KeyRequest.class, TradingRoutes.KillSwitch.class, TradingRoutes.DeadMansTimer.class,
        FundingRoutes.DestinationRequest.class, FundingRoutes.WithdrawalRequest.class,
        Custody.DepositReport.class, CustodianRoutes.WithdrawalOutcome.class, Custody.Restatement.class,
        CustodianRoutes.Reconciliation.class, OnboardingRoutes.SignUp.class, OnboardingRoutes.IdentityCheck.class })
    void shouldListEveryFieldOfABody(final Class<?> body)
    {
        final String name = body == TradingRoutes.ChangeRequest.class ? "OrderChange" : body.getSimpleName();
        assertEquals(Arrays.stream(body.isRecord() ? body.getDeclaredFields() : body.getFields())
            .map(field -> field.getName()).sorted().toList(),
            OpenApi.DOCUMENT.at("/components/schemas/" + name + "/properties").properties().stream()
                .map(Map.Entry::getKey).sorted().toList());
    }
}
