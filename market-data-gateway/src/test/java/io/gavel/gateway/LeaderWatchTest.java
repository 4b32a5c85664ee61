package io.gavel.gateway;

import com.sun.net.httpserver.HttpServer;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import static org.junit.jupiter.api.Assertions.assertEquals;

class LeaderWatchTest
{
    @Test
    void shouldTakeThreeRoundsOfUnreadyNodesForALostMajority() throws IOException
    {
        final AtomicInteger status = new AtomicInteger();
        final HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/health/ready", exchange ->
        {
            // With 0 it breaks off, as a node that is killed.
            if (0 != status.get())
            {
                exchange.sendResponseHeaders(status.get(), -1);
            }
            exchange.close();
        });
        node.start();
        final int statusOffset = new Members.Node(0, "127.0.0.1", 9_000).statusPort() - 9_000;
        final List<Boolean> seen = new ArrayList<>();
        try (LeaderWatch watch = new LeaderWatch(
            Members.parse("127.0.0.1:" + (node.getAddress().getPort() - statusOffset))))
        {
            for (final int each : new int[]{ 503, 503, 200, 503, 503, 503, 503, 200, 0, 0, 0 })
            {
                status.set(each);
                watch.ask();
                seen.add(watch.isLeaderless());
            }
        }
        finally
        {
            node.stop(0);
        }

        assertEquals(List.of(false, false, false, false, false, true, true, false, false, false, false), seen);
    }
}
