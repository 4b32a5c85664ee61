package io.gavel.broker.route;

import com.sun.net.httpserver.HttpServer;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.venue.GatewayClient;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.Side;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever a venue's gateway sends, the router spends little memory on it. */
class BadMarketDataTest
{
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SNAPSHOT = """
        {"channel":"book.l2","type":"snapshot","epoch":1,"seq":0,"bids":[["9.99","5",1]],"asks":[["10.01","7",2]]}""";

    private final MutationCheck check = new MutationCheck(1_000)
        .refusingWith(JacksonException.class).refusingWith(IllegalArgumentException.class);

    @Test
    void shouldTakeOnlyLevelsThatItCanCalculateWith()
    {
        check.text(List.of(SNAPSHOT), text ->
        {
            final FollowedBook book = new FollowedBook(0);
            book.apply(JSON.readTree(text));
            for (final Level level : book.levelsAgainst(Side.BUY))
            {
                assertTrue(level.price().add(level.quantity()).toPlainString().length() < 5_000);
            }
        });
    }

    @Test
    void shouldGiveUpABookThatGrowsFarBeyondItsDepth() throws IOException
    {
        final FollowedBook book = new FollowedBook(0);
        final String update = "{\"type\":\"update\",\"epoch\":1,\"seq\":%d,\"asks\":[[\"%<d\",\"1\",1]]}";
        int seq = 1;
        book.apply(JSON.readTree(SNAPSHOT));

        while (book.apply(JSON.readTree(update.formatted(seq))))
        {
            assertTrue(seq++ < 1_000, "the book is still growing");
        }

        assertEquals(999, seq);
    }

    @Test
    void shouldTakeOnlyVolumesThatItCanCalculateWith()
    {
        check.text(List.of("[{\"time\":900,\"volume\":\"12.5\"},{\"time\":1800,\"volume\":\"3\"}]"),
            text -> VolumeCurve.of(JSON.readTree(text)).weight(Instant.EPOCH, Instant.ofEpochSecond(3_600)));
    }

    @Test
    void shouldStopReadingAnAnswerThatIsTooLong() throws IOException
    {
        final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange ->
        {
            try (exchange)
            {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write((" ".repeat(16 << 20) + "{\"candles\":[]}").getBytes(UTF_8));
            }
        });
        server.start();
        try
        {
            final URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            final GatewayClient client =
                new GatewayClient(new BrokerSettings.Gateway(url, "key", "secret", url), Clock.systemUTC());

            final String message = assertThrows(IllegalStateException.class, () -> client.get("/", "")).getMessage();

            assertTrue(message.contains("exceeds capacity: 16777216"), message);
        }
        finally
        {
            server.stop(0);
        }
    }
}
