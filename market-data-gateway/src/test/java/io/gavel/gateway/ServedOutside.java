package io.gavel.gateway;

import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertDesk;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.alerts.Webhooks;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.history.OutsideHistory;
import io.gavel.gateway.http.HttpServer;
import io.gavel.gateway.projection.Retention;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.HttpSettings;
import io.gavel.schema.Side;
import tools.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;

/** What a gateway serves of other venues, whose feeds the test plays. Our own venue has not been reached. */
public final class ServedOutside implements AutoCloseable, Agent
{
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final OutsideHistory history;
    private final AlertDesk alerts;
    private final Republisher republisher;
    private final HttpServer server;
    private final AgentRunner runner;

    /** With its history in the directory or, given a URL, in PostgreSQL. It has alerts where a file has users. */
    public ServedOutside(final Path directory, final String url, final Retention retention) throws IOException
    {
        final Path users = Files.createDirectories(directory).resolve("users");
        history = OutsideHistory.launch(directory, url, retention);
        alerts = Files.exists(users) ? new AlertDesk(directory, 1_000, new Webhooks("")) : null;
        republisher = new Republisher(null, Clock.systemUTC(), new OutsideListings(directory), history);
        if (null != alerts)
        {
            republisher.add(alerts);
        }
        server = new HttpServer(HttpSettings.plain("127.0.0.1", 0), republisher, new FeedCounters(),
            null == alerts ? AlertAccess.NONE : new AlertAccess(Users.read(users), alerts));
        runner = new AgentRunner(republisher.sleeper(), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    @Override
    public int doWork()
    {
        return republisher.doWork();
    }

    @Override
    public String roleName()
    {
        return "event-feed";
    }

    /** Does something on the feed's thread, and waits for it. */
    public void run(final Consumer<Republisher> task)
    {
        republisher.ask(desk ->
        {
            task.accept(desk);
            return null;
        }).orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** One update of a venue's market, which is current and has whole lots. */
    public void update(
        final String venue, final String symbol, final int priceDecimals, final Consumer<OutsideMarket> change)
    {
        run(desk ->
        {
            final OutsideMarket market = desk.outside().list(venue, symbol, priceDecimals, 0);
            market.condition(OutsideMarket.Condition.CURRENT);
            change.accept(market);
            market.commit(0);
        });
    }

    /** A change that leaves one bid and one offer. */
    public static Consumer<OutsideMarket> quote(final long bidTicks, final long askTicks, final long lots)
    {
        return market ->
        {
            market.clear();
            market.level(Side.BUY, bidTicks, lots);
            market.level(Side.SELL, askTicks, lots);
        };
    }

    public HttpClient client()
    {
        return client;
    }

    public URI uri(final String scheme, final String path)
    {
        return URI.create(scheme + "://127.0.0.1:" + server.port() + path);
    }

    /** The JSON of a GET, as a user. */
    public JsonNode json(final String path)
    {
        return send(HttpRequest.newBuilder(uri("http", path)));
    }

    public JsonNode post(final String path, final String body)
    {
        return send(HttpRequest.newBuilder(uri("http", path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private JsonNode send(final HttpRequest.Builder request)
    {
        return GatewayRig.parse(client.sendAsync(request.header("Authorization", "Bearer " + GatewayRig.TOKEN).build(),
            HttpResponse.BodyHandlers.ofString()).orTimeout(60, TimeUnit.SECONDS).join().body());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(runner, history, server, alerts);
    }
}
