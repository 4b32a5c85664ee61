package io.gavel.trading;

import io.gavel.monitoring.MonitorServer;
import io.gavel.mutation.MutationCheck;
import io.gavel.mutation.RawCaller;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import static io.gavel.mutation.RawCaller.frame;
import static io.gavel.mutation.RawCaller.upgrade;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever a trader writes into a request or a WebSocket, the client gateway does not fail or spend much memory. */
class SpoiledRequestsTest extends TwoTradersOnASandbox
{
    private static MonitorServer metrics;

    private final MutationCheck check = new MutationCheck(rounds()).inAllThreads();

    @BeforeAll
    static void serveMetrics() throws IOException
    {
        metrics = new MonitorServer(new InetSocketAddress("127.0.0.1", 0), "gateway", venue.gateway(), Map.of());
    }

    @AfterAll
    static void closeMetrics()
    {
        metrics.close();
    }

    int rounds()
    {
        return 60;
    }

    @Test
    void shouldTakeOrRefuseAnyOrderOfItsOwnApi()
    {
        final String order = """
            {"clOrdId":"a","symbol":"AAPL","side":"BUY","ordType":"LIMIT","timeInForce":"GTC","orderQty":"10",\
            "price":9.5,"displayQty":"5","deadline":"2100-01-01T00:00:00Z","accountId":%d}""";
        final AtomicInteger ids = new AtomicInteger();

        DialectClient.ok(client.v1("POST", "/v1/order", order.formatted(trader.accountId())));
        check.text(List.of(order.formatted(trader.accountId())), body -> assertNoFault(
            client.v1("POST", "/v1/order", body.replace("\"a\"", "\"a" + ids.incrementAndGet() + "\""))));

        assertFalse(trader.sdk().openOrders(trader.accountId()).join().isEmpty());
    }

    @Test
    void shouldTakeOrRefuseAnyOrderOfAlpaca()
    {
        check.text(List.of("""
            {"symbol":"AAPL","side":"buy","type":"limit","time_in_force":"gtc","qty":1,"limit_price":"9",\
            "order_class":"bracket","take_profit":{"limit_price":11},"stop_loss":{"stop_price":"7.5"}}"""),
            body -> assertNoFault(client.alpaca("POST", "orders", body)));

        assertFalse(trader.sdk().openOrders(trader.accountId()).join().isEmpty());
    }

    @Test
    void shouldTakeOrRefuseAnyOrderOfBinance()
    {
        check.text(List.of("symbol=AAPLUSD&side=BUY&type=LIMIT&timeInForce=GTC&quantity=1&price=9.5&recvWindow=9000"),
            query -> assertNoFault(client.binance("POST", "order", query.replaceAll("[^\\w.=&-]", "%7B"))));

        assertFalse(trader.sdk().openOrders(trader.accountId()).join().isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /v1/private | {"op":"logon","key":"k","time":"1","signature":"00","afterSeq":1,"cancelOnDisconnectMs":5000}
        /ws-api/v3  | {"id":1,"method":"depth","params":{"symbol":"AAPLUSD","limit":5}}
        /ws         | {"id":1,"method":"SUBSCRIBE","params":["aaplusd@depth5@100ms"]}
        /stream     | {"action":"authenticate","data":{"key_id":"k1","secret_key":"s"}}""")
    void shouldAnswerOrCloseOnAnyMessageOrFrame(final String path, final String message) throws IOException
    {
        final RawCaller caller = new RawCaller(URI.create(venue.url()).getPort());
        final byte[] opening = upgrade(path, "Sec-WebSocket-Extensions: permessage-deflate\r\n");
        final MutationCheck.Decoder<byte[]> send = bytes ->
        {
            final String answer = caller.exchange(opening, bytes);
            assertFalse(answer.contains("INTERNAL_ERROR") || answer.contains("\"status\":500"), answer);
        };
        final MutationCheck few = new MutationCheck(rounds() / 4).inAllThreads();
        final double before = badInput();

        few.text(List.of(message), text -> send.decode(frame(0x81, text.getBytes(UTF_8))));
        final double ofTexts = badInput();
        few.bytes(List.of(frame(0x81, message.getBytes(UTF_8))), send);

        assertTrue(ofTexts > before && badInput() > ofTexts);
    }

    private static double badInput() throws IOException
    {
        try (InputStream page = URI.create("http://127.0.0.1:" + metrics.port() + "/metrics").toURL().openStream())
        {
            return Double.parseDouble(new String(page.readAllBytes(), UTF_8).lines()
                .filter(line -> line.startsWith("gavel_bad_input_total")).findAny().orElseThrow().split(" ")[1]);
        }
    }

    private static void assertNoFault(final SigningClient.Answer answer)
    {
        assertTrue(answer.status() < 500, answer::toString);
    }
}
