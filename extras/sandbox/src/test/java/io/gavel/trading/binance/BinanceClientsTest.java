package io.gavel.trading.binance;

import io.gavel.client.NewOrder;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.NodeClients;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertTrue;

/** Binance's clients, as npm has them, against a venue. The scripts of {@link NodeClients} have the assertions. */
@Tag("slow")
@Timeout(600)
class BinanceClientsTest
{
    private static TradedVenue venue;

    private final TradedVenue.Trader trader = venue.trader();
    private final TradedVenue.Trader other = venue.trader();
    private final Map<String, String> environment =
        new HashMap<>(NodeClients.environment(venue.url(), trader.keyId(), trader.secret()));

    @BeforeAll
    static void launch() throws IOException
    {
        NodeClients.install();
        venue = new TradedVenue(new SandboxCore());
    }

    @AfterAll
    static void close()
    {
        CloseHelper.close(venue);
    }

    @BeforeEach
    void addKeys() throws GeneralSecurityException
    {
        final int id = trader.participantId();
        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final NewKey ed25519 = venue.add(
            NewKey.ed25519(pem("PUBLIC", pair.getPublic().getEncoded()), id, KeyRights.TRADE, null, List.of()));
        final NewKey reading =
            venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), id, KeyRights.READ, null, List.of()));
        environment.putAll(Map.of("OTHER_KEY", other.keyId(), "OTHER_SECRET", other.secret(),
            "READ_KEY", reading.key().keyId(), "READ_SECRET", reading.secret(),
            "ED25519_KEY", ed25519.key().keyId(), "ED25519_PEM", pem("PRIVATE", pair.getPrivate().getEncoded())));
        awaitBook("lastUpdateId");
    }

    @AfterEach
    void emptyTheBook()
    {
        venue.gateway().service().trading().cancelAll(other.participantId(), 0, null).join();
    }

    @Test
    void shouldServeCcxt()
    {
        NodeClients.run("ccxt.test.mjs", environment);
    }

    @Test
    void shouldServeTheConnector()
    {
        NodeClients.run("connector.test.mjs", environment);
    }

    @Test
    void shouldRefuseHostileRequests()
    {
        try (ClientGateway second = venue.launch(settings ->
        {
            settings.requestsPerSecond = 10;
            settings.marketData = null;
        }))
        {
            environment.put("SECOND_URL", second.url());
            NodeClients.run("binance-hostile.test.mjs", environment);
        }
    }

    @Test
    void shouldShowCcxtWhatChangedWhileMarketDataWasAway() throws IOException
    {
        final long orderId = rest(Side.BUY, "301");
        final Process ccxt = NodeClients.start("ccxt-restart.mjs", environment);
        try
        {
            awaitLine(ccxt, "bids 301");
            venue.withoutMarketData(() ->
            {
                other.sdk().cancelOrder(orderId).join();
                rest(Side.BUY, "300");
                awaitBook("\"code\":-1001");
            });
            awaitLine(ccxt, "bids 300");
            rest(Side.BUY, "302");
            awaitLine(ccxt, "bids 302,300");
        }
        finally
        {
            ccxt.destroyForcibly();
        }
    }

    @Test
    void shouldRunTheReadmesScriptAsPrinted() throws IOException
    {
        final String script = Files.readString(Path.of("../../README.md")).split("```js\n")[1].split("```")[0];
        final Path home = NodeClients.install();
        Files.writeString(home.resolve("trade.mjs"), script);
        Files.writeString(Files.createDirectories(home.resolve(".gavel")).resolve("demo.json"),
            TradingJson.text(Map.of("url", venue.url(), "apiKey", trader.keyId(), "secret", trader.secret())));
        rest(Side.SELL, "320.30");
        awaitBook("320.30");

        final String output = NodeClients.run("trade.mjs", Map.of());

        assertTrue(output.contains("best ask [ 320.3, 10 ]\nbought 10 at 320.3\n") && output.contains("AAPL: 10010"),
            output);
    }

    @Test
    @Tag("long")
    void shouldServeCcxtWithTheDocumentsSettingsForFreqtrade() throws IOException
    {
        environment.put("CONFIG",
            Files.readString(Path.of("../../docs/trading/binance.md")).split("```json\n")[1].split("```")[0]);
        rest(Side.SELL, "320.30");

        NodeClients.run("freqtrade-config.mjs", environment);
    }

    private long rest(final Side side, final String price)
    {
        return other.sdk().placeOrder(NewOrder.limit("AAPL", side, 10, price).account(other.accountId())).join()
            .orderId();
    }

    private static void awaitBook(final String part)
    {
        final HttpClient http = HttpClient.newHttpClient();
        final HttpRequest depth =
            HttpRequest.newBuilder(URI.create(venue.url() + "/api/v3/depth?symbol=AAPLUSD")).build();
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> http.send(depth, HttpResponse.BodyHandlers.ofString()).body(), body -> body.contains(part));
    }

    private static void awaitLine(final Process script, final String line)
    {
        final List<String> printed = new ArrayList<>();
        assertTrue(script.inputReader().lines().peek(printed::add).anyMatch(line::equals), printed::toString);
    }

    private static String pem(final String kind, final byte[] key)
    {
        return "-----BEGIN " + kind + " KEY-----\n" + Base64.getEncoder().encodeToString(key) +
            "\n-----END " + kind + " KEY-----\n";
    }
}
