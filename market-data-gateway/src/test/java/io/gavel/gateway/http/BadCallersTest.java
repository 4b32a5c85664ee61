package io.gavel.gateway.http;

import io.gavel.gateway.ServedMarkets;
import io.gavel.gateway.feed.FeedState;
import io.gavel.http.ApiException;
import io.gavel.mutation.MutationCheck;
import io.gavel.mutation.RawCaller;
import io.gavel.schema.Side;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.Deflater;

import static io.gavel.mutation.RawCaller.frame;
import static io.gavel.mutation.RawCaller.joined;
import static io.gavel.mutation.RawCaller.upgrade;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** No bytes of one caller make the HTTP port fail, or hold much memory. */
@Timeout(120)
class BadCallersTest
{
    private static final byte[] NOTHING = {};
    private static final byte[] STREAM = upgrade("/v1/stream", "");
    private static final byte[] COMPRESSED_STREAM =
        upgrade("/v1/stream?compress=true", "Sec-WebSocket-Extensions: permessage-deflate\r\n");
    private static final String SUBSCRIBE = StreamClient.subscribe("book.l2", "AAPL");

    private final MutationCheck check = new MutationCheck(300).inAllThreads();
    private ServedMarkets served;
    private RawCaller caller;

    @BeforeEach
    void start() throws IOException
    {
        served = new ServedMarkets();
        served.events().instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25);
        served.publish();
        served.tell(FeedState.LIVE);
        caller = new RawCaller(served.stream().getPort());
    }

    @AfterEach
    void stop()
    {
        served.close();
    }

    @Test
    void shouldRefuseSpoiledRequestsAndCountThem()
    {
        final String end = " HTTP/1.1\r\nHost: a\r\n";
        final List<String> requests = List.of(
            "GET /v1/marketdata/orderBook/L2?symbol=AAPL&depth=10" + end + "Accept-Encoding: gzip;q=0.5\r\n\r\n",
            "GET /v1/marketdata/candles?symbol=AAPL&interval=1m&startTime=60&endTime=120&limit=5" + end + "\r\n",
            "POST /v1/alerts" + end + "Content-Length: 2\r\n\r\n{}",
            "POST /v1/alerts" + end + "Transfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n");

        check.text(requests, request -> assertNoFault(caller.exchange(NOTHING, request.getBytes(ISO_8859_1))));

        assertTrue(served.server().limits().badRequests.sum() > 10);
        assertOthersAreServed();
    }

    @Test
    void shouldRefuseSpoiledFramesAndCountThem()
    {
        final byte[] text = SUBSCRIBE.getBytes(UTF_8);
        final List<byte[]> frames = List.of(frame(0x81, text), frame(0xC1, deflated(SUBSCRIBE)), frame(0x82, text),
            joined(frame(0x01, text), frame(0x89, text), frame(0x80, NOTHING)));

        check.bytes(frames, spoiled -> assertNoFault(caller.exchange(COMPRESSED_STREAM, spoiled)));

        assertTrue(served.server().limits().badMessages.sum() > 10);
        assertOthersAreServed();
    }

    @Test
    void shouldReadOrRefuseSpoiledSubscriptions()
    {
        final String resume = """
            {"op":"resume","channel":"trades","symbols":["AAPL"],"depth":10,"intervalMs":50,"epoch":3,"seq":4}""";
        final ObjectMapper json = new ObjectMapper();

        final int refused = new MutationCheck(2_000)
            .refusingWith(JacksonException.class).refusingWith(ApiException.class)
            .text(List.of(SUBSCRIBE, resume), text -> StreamRequest.of(json.readTree(text)));

        assertTrue(refused > 1_000);
    }

    @Test
    void shouldNotInflateAMessageBeyondItsBound()
    {
        final byte[] bomb = frame(0xC1, deflated(" ".repeat(4 << 20) + SUBSCRIBE));

        check.isRefused(bomb, message -> assertFalse(caller.exchange(COMPRESSED_STREAM, message).contains("AAPL")));

        assertEquals(1, served.server().limits().badMessages.sum());
    }

    @Test
    void shouldStopReadingFragmentsThatComeTooFast() throws IOException
    {
        final byte[] first = frame(0x01, NOTHING);
        final byte[] last = frame(0x80, " ".repeat(8_192 - 14).getBytes(UTF_8));
        // A message has 8 KiB, and the server reads multiples of that. After a short one, reads end in mid-message.
        final byte[] head = joined(frame(0x81, SUBSCRIBE.getBytes(UTF_8)), first);
        // A server that is still loading its classes would seem to have stopped reading.
        caller.exchange(STREAM, joined(head, last));
        assertOthersAreServed();

        assertFalse(caller.isFloodTaken(STREAM, head, joined(last, first)));
        assertOthersAreServed();
    }

    @Test
    void shouldStopReadingExpectationsOfACallerThatReadsNoAnswers() throws IOException
    {
        assertFalse(caller.isFloodTaken(NOTHING, NOTHING, "GET / HTTP/1.1\r\nExpect: x\r\n\r\n".getBytes(UTF_8)));
        assertOthersAreServed();
    }

    private static void assertNoFault(final String answer)
    {
        assertFalse(answer.contains("INTERNAL_ERROR"), answer);
    }

    private void assertOthersAreServed()
    {
        assertEquals("snapshot", new StreamClient(served).send(SUBSCRIBE).next().get("type").asString());
    }

    private static byte[] deflated(final String text)
    {
        final Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION, true);
        final byte[] bytes = new byte[8_192];
        deflater.setInput(text.getBytes(UTF_8));
        final int length = deflater.deflate(bytes, 0, bytes.length, Deflater.SYNC_FLUSH);
        deflater.end();
        // RFC 7692 leaves out the four bytes that end each flush.
        return Arrays.copyOf(bytes, length - 4);
    }
}
