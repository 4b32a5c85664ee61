package io.gavel.benchmarks.rest;

import io.gavel.schema.KeyRights;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Post;
import io.gavel.trading.http.Requests;
import io.gavel.trading.http.TradingJson;
import io.gavel.trading.http.WebServer;
import io.gavel.trading.keys.Key;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import io.gavel.trading.v1.SignedRequests;
import io.javalin.config.RoutesConfig;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The client gateway's HTTP server with nothing behind it: it checks an order's signature, and answers with the order.
 * It reads and writes JSON, and hands its answer over, in the way that most routes of the gateway do.
 *
 * @param isDirect whether it takes the shorter way of the gateway's new orders.
 */
public record EchoServer(Requests requests, boolean isDirect) implements Dialect
{
    /** One that takes the ordinary way. */
    public EchoServer(final Requests requests)
    {
        this(requests, false);
    }

    /**
     * Makes as many keys as the first argument says, prints them and its address, and serves until its input ends. The
     * second one says whether it is direct.
     */
    public static void main(final String[] args) throws IOException
    {
        final MasterKey masterKey = new MasterKey(UUID.randomUUID().toString());
        final Map<String, Key> keys = new HashMap<>();
        for (int id = 1; id <= Integer.parseInt(args[0]); id++)
        {
            final NewKey made = NewKey.hmac(masterKey.sealingKey(), id, KeyRights.TRADE, null, List.of());
            keys.put(made.key().keyId(), new Key(made.key(), masterKey));
            System.out.println(made.key().keyId() + " " + made.secret());
        }
        final WebServer.Settings settings = new WebServer.Settings();
        settings.requestsPerSecond = 0;
        settings.connections = 0;
        final boolean isDirect = Boolean.parseBoolean(args[1]);
        try (WebServer server =
            new WebServer(settings, keys::get, requests -> List.of(new EchoServer(requests, isDirect))))
        {
            System.out.println(server.url());
            System.in.readAllBytes();
        }
    }

    @Override
    public boolean serves(final String path)
    {
        return true;
    }

    @Override
    public void addTo(final RoutesConfig routes)
    {
        final SignedRequests signed = new SignedRequests(requests);
        routes.post("/v1/order", context ->
        {
            final byte[] body = requests.body(context);
            signed.check(context, body, KeyRights.TRADE);
            requests.answer(context, CompletableFuture.completedFuture(TradingJson.read(body, Map.class)));
        });
    }

    @Override
    public Map<String, Function<Post, CompletableFuture<?>>> directPosts()
    {
        final SignedRequests signed = new SignedRequests(requests);
        return !isDirect ? Map.of() : Map.of("/v1/order", post ->
        {
            signed.check(post, KeyRights.TRADE);
            return CompletableFuture.completedFuture(TradingJson.read(post.body(), Map.class));
        });
    }
}
