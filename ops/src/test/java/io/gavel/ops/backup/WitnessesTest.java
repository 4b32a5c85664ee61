package io.gavel.ops.backup;

import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class WitnessesTest
{
    @Test
    void shouldCompareAShardWithWhatTheGatewayHasSeenOfThatShard() throws IOException
    {
        final byte[] status = """
            {"eventSeq":900,"shards":[{"shard":0,"eventSeq":900},{"shard":1,"eventSeq":40},{"shard":2}]}
            """.getBytes(StandardCharsets.UTF_8);
        final HttpServer gateway = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        gateway.createContext("/v1/status", exchange ->
        {
            exchange.sendResponseHeaders(200, status.length);
            exchange.getResponseBody().write(status);
            exchange.close();
        });
        final Witnesses witnesses = new Witnesses();
        gateway.start();
        try
        {
            witnesses.ask(List.of(URI.create("http://127.0.0.1:" + gateway.getAddress().getPort())));
        }
        finally
        {
            gateway.stop(0);
        }

        assertEquals(860, witnesses.document(40).path("lostEventsMin").asLong());
        witnesses.aboutShard(1);
        assertTrue(witnesses.text(40).startsWith("No loss is known"), witnesses.text(40));
        witnesses.aboutShard(2);
        assertTrue(witnesses.text(40).startsWith("MAY BE LOST"), witnesses.text(40));
    }
}
