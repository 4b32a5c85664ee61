package io.gavel.trading;

import io.gavel.notifier.NotifierApi;
import io.gavel.notifier.NotifierSettings;
import io.gavel.schema.Role;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Each route takes the keys of one role, and refuses the others. The routes are those of the running server. A new one
 * counts as a trader's unless this class says otherwise.
 */
@Tag("slow")
@Timeout(300)
class RolesOnEveryRouteTest
{
    // These answer everybody alike, without a key.
    private static final Pattern PUBLIC = Pattern.compile(String.join("|",
        "GET /v1/(time|health|sealing-key|trading-openapi\\.json)", "GET /docs/.*",
        "GET /api/v3/(ping|time|exchangeInfo|depth|trades|historicalTrades|aggTrades|klines|uiKlines|avgPrice)",
        "GET /api/v3/ticker/.*", "POST /api/v3/userDataStream", "GET /[fd]api/v1/exchangeInfo",
        "GET /sapi/v1/(system/status|margin/(isolated/)?allPairs|equity/market/exchangeInfo)"));
    private static final Pattern PUBLIC_STREAMS = Pattern.compile("(/stream)?/ws(/<names>)?");
    // A custodian may have a webhook, as a trader may.
    private static final Set<String> ALSO_FOR_CUSTODIANS = Set.of("GET /v1/notifier", "PUT /v1/notifier/webhook",
        "DELETE /v1/notifier/webhook", "POST /v1/notifier/webhook/secret");
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static TradedVenue venue;
    private static ClientGateway gateway;
    private static Map<Role, NewKey> keys;

    @BeforeAll
    static void launch()
    {
        venue = new TradedVenue();
        final OutsideSystems systems = OutsideSystems.addTo(venue);
        keys = Map.of(Role.CUSTODIAN, systems.custodian(), Role.ONBOARDING, systems.signUp(),
            Role.TRADER, venue.add(OutsideSystems.key(venue.trader().participantId()).withdrawing()));
        gateway = venue.launch(settings -> settings.notifier =
            NotifierSettings.of(Map.of("database", venue.directory().resolve("notifier.db").toString())));
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(gateway, venue);
    }

    @Test
    void shouldTakeTheKeysOfOneRoleOnEachRoute() throws Exception
    {
        final List<String> routes = new ArrayList<>(RouteTable.of(gateway));
        routes.removeIf(route -> route.startsWith("WebSocket "));
        // The server has them behind one wildcard.
        routes.addAll(gateway.notifier().orElseThrow().api().routes());
        final List<String> wrong = new ArrayList<>();
        for (final String route : routes)
        {
            final Role owner = route.contains(" /v1/custodian/") ? Role.CUSTODIAN :
                route.contains(" /v1/onboarding/") ? Role.ONBOARDING : Role.TRADER;
            final boolean isPublic = PUBLIC.matcher(route).matches() || NotifierApi.isPublic(route.split(" ")[1]);
            final int withoutKey = status(route, OutsideSystems.key(0));
            for (final Role role : keys.keySet())
            {
                final int status = status(route, keys.get(role));
                final boolean isLetIn = role == owner || role == Role.CUSTODIAN && ALSO_FOR_CUSTODIANS.contains(route);
                final boolean isRight = isPublic ? status == withoutKey && !isRefusal(status) :
                    isRefusal(withoutKey) && isRefusal(status) != isLetIn;
                if (!isRight)
                {
                    wrong.add(route + " answers " + role + " with " + status + ", and a stranger with " + withoutKey);
                }
            }
        }
        assertEquals(List.of(), wrong);
        assertTrue(routes.containsAll(List.of("POST /v1/order", "POST /v2/orders", "POST /api/v3/order",
            "POST /v1/alerts", "POST /v1/custodian/deposits", "POST /v1/onboarding/traders")), routes::toString);
    }

    private static boolean isRefusal(final int status)
    {
        return status == 401 || status == 403;
    }

    /** Proves the key as the route's dialect wants it. */
    private static int status(final String route, final NewKey key) throws Exception
    {
        final String method = route.split(" ")[0];
        final String path = route.split(" ")[1].replaceAll("\\{\\w+}|<\\w+>|\\*", "1");
        final String keyId = key.key().keyId();
        final boolean isBinance = path.matches("/[sfd]?api/.*");
        final long timeUs = SigningClient.nowUs();
        // A plain POST with a body takes a shorter way through the server.
        final String body = "POST".equals(method) && !isBinance ? "{}" : "";
        final String query = isBinance ? "?timestamp=" + timeUs + "&signature=" + sign(key, "timestamp=" + timeUs) : "";
        return HTTP.send(HttpRequest.newBuilder(URI.create(gateway.url() + path + query))
            .timeout(Duration.ofSeconds(60)).method(method, HttpRequest.BodyPublishers.ofString(body))
            .headers("X-MBX-APIKEY", keyId, "APCA-API-KEY-ID", keyId, "APCA-API-SECRET-KEY", key.secret(),
            "Gavel-Key", keyId, "Gavel-Time", Long.toString(timeUs),
            "Gavel-Signature", sign(key, String.join("\n", method, path, "", Long.toString(timeUs), body)))
            .build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }

    private static String sign(final NewKey key, final String text)
    {
        return new DialectClient("", new TradedVenue.Trader(0, 0, "", key.secret(), null)).sign(text);
    }

    @Test
    void shouldLetOnlyTradersIntoEachPrivateStream() throws Exception
    {
        final List<String> paths = RouteTable.of(gateway).stream().filter(each -> each.startsWith("WebSocket "))
            .map(each -> each.split(" ")[1]).filter(PUBLIC_STREAMS.asMatchPredicate().negate()).toList();
        assertTrue(paths.contains("/v1/private"), paths::toString);
        for (final String path : paths)
        {
            for (final Role role : keys.keySet())
            {
                try (TextSocket socket = logOn(path, keys.get(role)))
                {
                    final String answer = socket.next().toString();
                    assertTrue(role == Role.TRADER ? answer.matches(".*(\"logon\"|\"authorized\"|\"status\":200).*") :
                        answer.contains("the key's owner has the role " + role), path + " " + role + " " + answer);
                }
            }
        }
    }

    private static TextSocket logOn(final String path, final NewKey key)
    {
        final String keyId = key.key().keyId();
        final long timeUs = SigningClient.nowUs();
        return switch (path)
        {
            case "/v1/private" -> TextSocket.privateStream(gateway.url(), keyId, key.secret(), "");
            case "/stream" -> new TextSocket(
                gateway.url() + path, "{`action`:`auth`,`key`:`" + keyId + "`,`secret`:`" + key.secret() + "`}");
            case "/ws-api/v3" -> new TextSocket(gateway.url() + path, "{`id`:1,`method`:" +
                "`userDataStream.subscribe.signature`,`params`:{`apiKey`:`" + keyId + "`,`timestamp`:" + timeUs +
                ",`signature`:`" + sign(key, "apiKey=" + keyId + "&timestamp=" + timeUs) + "`}}");
            default -> throw new AssertionError("say here how to log on to " + path + ", or that it is public");
        };
    }
}
