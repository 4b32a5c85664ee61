package io.gavel.venue;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ShardPageTest
{
    private static final ShardMap TWO = new ShardMap(0, List.of(new ShardMap.Shard(0, 7, 0, "", 0, false),
        new ShardMap.Shard(1, 8, 0, "other:9000", 1 << 20, false)), new Epochs(7, List.of()));

    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop()
    {
        servers.forEach((server) -> server.stop(0));
    }

    @Test
    void shouldPreferANodeThatHasALeader() throws IOException
    {
        assertEquals(Optional.of(ShardMap.NONE), ask(node(TWO, false), node(ShardMap.NONE, true)));
    }

    @Test
    void shouldTakeShardsFromANodeWithoutALeader() throws IOException
    {
        assertEquals(Optional.of(TWO), ask(node(ShardMap.NONE, false), node(TWO, false)));
    }

    @Test
    void shouldNotBelieveAReplayingNodeThatThereAreNoShards() throws IOException
    {
        assertEquals(Optional.empty(), ask(node(ShardMap.NONE, false)));
    }

    @Test
    void shouldTellAnEarlierReleaseFromANodeThatDoesNotRun() throws IOException
    {
        assertEquals(Optional.of(ShardMap.NONE), ask(serve("/health", "{}")));
        assertEquals(Optional.empty(), ask(serve("/status", "{}"), serve(ShardPage.PATH, "no map")));
    }

    private static Optional<ShardMap> ask(final Members.Node... nodes)
    {
        return ShardPage.ask(new Members(List.of(nodes)));
    }

    private Members.Node node(final ShardMap map, final boolean isElected) throws IOException
    {
        return serve(ShardPage.PATH, map.text() + ShardPage.ELECTED + "=" + isElected + "\n");
    }

    private Members.Node serve(final String path, final String page) throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(path, (exchange) ->
        {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        servers.add(server);
        final int statusOffset = new Members.Node(0, "", 0).statusPort();
        return new Members.Node(servers.size() - 1, "127.0.0.1", server.getAddress().getPort() - statusOffset);
    }
}
