package io.gavel.ops.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.gavel.ops.Run;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The export of trades, from a gateway that has two pages of them. */
class TradesCommandTest
{
    private static final String PATH =
        "/v1/marketdata/trades?limit=1000&symbol=BTC%2FUSD&startTime=1580371200&endTime=1580371260";
    private static final String TRADE = "{'matchId':%d,'price':'320.20','quantity':'5','aggressorSide':%s," +
        "'auction':%s,'busted':false,'corrected':false,'timeNs':'1580371207000000000'}";
    private static final Map<String, String> PAGES = Map.of(
        PATH, "{'trades':[" + TRADE.formatted(9, "'BUY'", false) + "],'next':'9'}",
        PATH + "&cursor=9", "{'trades':[" + TRADE.formatted(8, null, true) + "],'next':null}");

    @Test
    void shouldWriteAllPagesAsOneTable() throws IOException
    {
        final HttpServer gateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        gateway.createContext("/", exchange ->
        {
            final byte[] answer = PAGES.getOrDefault(exchange.getRequestURI().toString(), "{}").replace('\'', '"')
                .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        gateway.start();
        try
        {
            final Run run = Run.of("trades", "BTC/USD", "--members", "127.0.0.1:1024",
                "--gateway", "http://127.0.0.1:" + gateway.getAddress().getPort() + "/",
                "--from", "2020-01-30T08:00:00Z", "--to", "2020-01-30T03:01:00-05:00");
            assertEquals("", run.err());
            assertEquals("""
                matchId,timeNs,price,quantity,aggressorSide,auction,busted,corrected
                9,1580371207000000000,320.20,5,BUY,false,false,false
                8,1580371207000000000,320.20,5,,true,false,false
                """, run.out());
        }
        finally
        {
            gateway.stop(0);
        }
    }
}
