package io.gavel.ops.venue;

import io.gavel.crypto.Crypto;
import io.gavel.ops.cli.Output;
import io.gavel.trading.keys.NewKey;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Mac;
import javax.net.ssl.SSLContext;

/** Speaks the dialects with one key, as their documents have it and without the gateway's code. For any thread. */
public final class SignedHttp
{
    // Longer than the gateway's patience: a request that is given up here might still be on its way to the gateway.
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static final String STREAM = "/v1/private";

    private final HttpClient http;
    private final String url;
    private final String keyId;
    private final String secret;
    private final Mac mac;

    /** An answer; its status is 0 where the connection failed. */
    public record Reply(int status, JsonNode body)
    {
        public boolean isOk()
        {
            return status / 100 == 2;
        }

        /** Whether to ask again: it leaves open what became of the request, or says that it came too late. */
        public boolean isInDoubt()
        {
            return status == 0 || status == 503 || status == 504 ||
                "TIME_OUTSIDE_WINDOW".equals(body.path("code").asString());
        }

        public boolean isUnknownOrder()
        {
            return "UNKNOWN_ORDER".equals(body.path("code").asString());
        }
    }

    public SignedHttp(final String url, final NewKey key)
    {
        this(url, key.key().keyId(), key.secret());
    }

    public SignedHttp(final String url, final String keyId, final String secret)
    {
        this(HTTP, url, keyId, secret);
    }

    /** Over TLS, on connections of its own. */
    public SignedHttp(final String url, final NewKey key, final SSLContext trust)
    {
        this(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(trust).build(),
            url.replaceFirst("http:", "https:"), key.key().keyId(), key.secret());
    }

    private SignedHttp(final HttpClient http, final String url, final String keyId, final String secret)
    {
        this.http = http;
        this.url = url;
        this.keyId = keyId;
        this.secret = secret;
        mac = Crypto.hmac(secret.getBytes(StandardCharsets.UTF_8));
    }

    public Reply send(final String method, final String path, final String query, final String body)
        throws InterruptedException
    {
        return exchange(method, path + (query.isEmpty() ? "" : "?" + query), body, headers(method, path, query, body));
    }

    /** The names and values that sign a request now. */
    public String[] headers(final String method, final String path, final String query, final String body)
    {
        final String timeUs = nowUs();
        return new String[]{ "Gavel-Key", keyId, "Gavel-Time", timeUs,
            "Gavel-Signature", sign(method, path, query, timeUs, body) };
    }

    /** The query has its timestamp. */
    public Reply binance(final String method, final String path, final String query) throws InterruptedException
    {
        final String target = path + "?" + query + "&signature=" + sign(query);
        return exchange(method, target, "", "X-MBX-APIKEY", keyId);
    }

    public Reply alpaca(final String method, final String path, final String body) throws InterruptedException
    {
        return exchange(method, path, body, "APCA-API-KEY-ID", keyId, "APCA-API-SECRET-KEY", secret);
    }

    private Reply exchange(final String method, final String target, final String body, final String... headers)
        throws InterruptedException
    {
        try
        {
            final HttpResponse<String> response = http.send(
                HttpRequest.newBuilder(URI.create(url + target)).timeout(TIMEOUT).headers(headers)
                    .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
                HttpResponse.BodyHandlers.ofString());
            return new Reply(response.statusCode(), Output.JSON.readTree(response.body()));
        }
        catch (final IOException | JacksonException e)
        {
            return new Reply(0, Output.object().put("detail", e.toString()));
        }
    }

    /** Opens the private stream behind an event. */
    public CompletableFuture<WebSocket> follow(final long afterSeq, final WebSocket.Listener listener)
    {
        return open(STREAM, listener).thenCompose(socket -> socket.sendText(logon(afterSeq), true));
    }

    CompletableFuture<WebSocket> open(final String path, final WebSocket.Listener listener)
    {
        return http.newWebSocketBuilder().connectTimeout(TIMEOUT)
            .buildAsync(URI.create(url.replaceFirst("http", "ws") + path), listener);
    }

    /** The private stream's first message, signed now. */
    public String logon(final long afterSeq)
    {
        return logon(false).put("afterSeq", afterSeq).toString();
    }

    /** The same for a stream that begins now. */
    public ObjectNode logon(final boolean wantsBalances)
    {
        final String timeUs = nowUs();
        return Output.object().put("op", "logon").put("key", keyId).put("time", timeUs)
            .put("signature", sign("GET", STREAM, "", timeUs, "")).put("balances", wantsBalances);
    }

    private static String nowUs()
    {
        return Long.toString(ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now()));
    }

    private synchronized String sign(final String... lines)
    {
        return HexFormat.of().formatHex(mac.doFinal(String.join("\n", lines).getBytes(StandardCharsets.UTF_8)));
    }
}
