package io.gavel.ops.shard;

import com.sun.net.httpserver.HttpServer;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.VenueFile;
import io.gavel.venue.Members;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Commands that read market data, where each shard has its own gateway. */
class ShardGatewaysTest
{
    private static final int STATUS_OFFSET = new Members.Node(0, "", 0).statusPort();

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<String> askedForTrades = new CopyOnWriteArrayList<>();
    private final List<Integer> missingShards = new CopyOnWriteArrayList<>();
    private Path file;

    @BeforeEach
    void start(@TempDir final Path dir) throws IOException
    {
        final VenueFile.Shard first = shard("MSFT", 3);
        file = dir.resolve(VenueFile.NAME);
        new VenueFile(first.members(), first.gateway(), null, Map.of(), null).withShards(Map.of(1, shard("AAPL", 5)))
            .write(file);
    }

    @AfterEach
    void stop()
    {
        servers.forEach((server) -> server.stop(0));
    }

    @Test
    void shouldAskTheGatewayThatListsTheSymbol()
    {
        final Run run = Run.of("trades", "AAPL", "--venue=" + file);
        Run.of("trades", "MSFT", "--venue=" + file);

        assertEquals(List.of("AAPL", "MSFT"), askedForTrades);
        assertTrue(run.err().contains("If AAPL has moved, its earlier trades are left out"), run::toString);
    }

    @Test
    void shouldAskTheClientGatewayWhichJoinsTheTradesOfAMovedSymbol() throws IOException
    {
        addClientGateway();

        final Run run = Run.of("trades", "AAPL", "--venue=" + file);

        assertEquals(List.of("JOINED"), askedForTrades);
        assertEquals(List.of(0, ""), List.of(run.status(), run.err()));
    }

    @Test
    void shouldFailIfTheGatewayOfAFormerShardIsDown() throws IOException
    {
        addClientGateway();
        missingShards.add(1);

        final Run run = Run.of("trades", "AAPL", "--venue=" + file);

        assertEquals(1, run.status());
        assertTrue(run.err().contains("the market data gateway of shard 1 does not answer"), run::toString);
    }

    @Test
    void shouldShowTheMarketsOfAllShardsByTheirTrades()
    {
        final Run run = Run.of("top", "--for=1s", "--venue=" + file);

        assertTrue(run.out().matches("(?s).*shard 1\n.*\nAAPL .*\nMSFT .*"), run::toString);
    }

    private void addClientGateway() throws IOException
    {
        final VenueFile known = VenueFile.read(file);
        new VenueFile(known.members(), known.gateway(), shard("JOINED", 0).gateway(), Map.of(), null)
            .withShards(known.shards()).write(file);
    }

    // Its one node has the gateway's port as its status port, and gives no status.
    private VenueFile.Shard shard(final String symbol, final int trades) throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        final List<Object> rows = List.of(Map.of("symbol", symbol, "statistics", Map.of("trades", trades)));
        server.createContext("/v1/", (exchange) ->
        {
            final String path = exchange.getRequestURI().getPath();
            if (path.endsWith("/trades"))
            {
                askedForTrades.add(symbol);
            }
            exchange.sendResponseHeaders(200, 0);
            Output.JSON.writeValue(exchange.getResponseBody(), Map.of("instruments", rows, "quotes", rows,
                "next", Output.JSON.nullNode(), "delisted", !path.endsWith(symbol), "missingShards", missingShards));
            exchange.close();
        });
        server.start();
        servers.add(server);
        final int port = server.getAddress().getPort();
        return new VenueFile.Shard("127.0.0.1:" + (port - STATUS_OFFSET), URI.create("http://127.0.0.1:" + port + "/"));
    }
}
