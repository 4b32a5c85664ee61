package io.gavel.gateway.http;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.http.HttpSettings;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.websocketx.BinaryWebSocketFrame;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import io.netty.handler.codec.http.websocketx.WebSocketFrame;
import org.agrona.concurrent.CachedNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Clients of the stream that ask too early, too much, or do not read; without a network. */
@Timeout(120)
class StreamHandlerTest
{
    // Three parts of a tick.
    private static final int SYMBOLS = 3 * 256;
    private static final String LAST_SYMBOL = "S" + (SYMBOLS - 1);
    private static final int FIRST_ID = 100;

    private final EventEncoder events = new EventEncoder();
    private final Republisher republisher = new Republisher();
    private final StreamLimits limits = new StreamLimits(HttpSettings.plain("", 0).limits());
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final CachedNanoClock clock = new CachedNanoClock();
    private Fanout fanout = new Fanout(loop.eventLoop(), clock, 8);
    private long nowNs = System.nanoTime();

    @BeforeEach
    void list()
    {
        republisher.add(fanout);
        events.instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 100, 1_000_000);
        publish();
    }

    private void publish()
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(
            new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, republisher::onEvent);
    }

    private void tick(final EmbeddedStream... clients)
    {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        republisher.doWork(nowNs);
        loop.runPendingTasks();
        for (final EmbeddedStream client : clients)
        {
            client.runPendingTasks();
        }
    }

    private EmbeddedStream connect()
    {
        return new EmbeddedStream(republisher, limits, fanout, StreamFormat.JSON);
    }

    private static List<String> types(final EmbeddedStream client)
    {
        return client.messages().stream().map(message -> message.get("type").asString()).toList();
    }

    @Test
    void shouldTellTheFeedFirstWhateverTheClientSaysAtOnce()
    {
        for (final WebSocketFrame frame : List.of(
            new TextWebSocketFrame("["), new TextWebSocketFrame("{}"), new BinaryWebSocketFrame(),
            new TextWebSocketFrame(StreamClient.subscribe("status", "NOPE"))))
        {
            final EmbeddedStream client = connect();
            client.writeInbound(frame);
            tick(client);
            tick(client);
            assertEquals(List.of("feed", "error"), types(client));
        }
    }

    @Test
    void shouldCountNobodyAsSlowWhoHungUp()
    {
        final EmbeddedStream client = connect();
        tick(client);
        client.close();
        for (int i = 0; i < 2 * StreamLimits.HEARTBEATS_MISSED_MAX; i++)
        {
            tick(client);
        }
        assertEquals(0, limits.dropped());
    }

    @Test
    void shouldBoundWhatWaitsForAClientAndDropItWhenItStaysBehind()
    {
        final EmbeddedStream slow = connect().ask(StreamClient.subscribe("book.l3", "AAPL"));
        final EmbeddedStream other = connect().ask(StreamClient.subscribe("book.l3", "AAPL"));
        tick(slow, other);
        tick(slow, other);
        slow.read(0);
        assertEquals(List.of("feed", "snapshot"), types(other));
        long lots = 1_000_000;
        long bytesMax = 0;
        int seconds = 0;
        while (0 == limits.dropped())
        {
            for (int i = 0; i < 10_000; i++)
            {
                events.reduced(7, 1, 1, --lots);
            }
            publish();
            tick(slow, other);
            bytesMax = Math.max(bytesMax, slow.bytesWaiting());
            assertEquals(List.of("update"), types(other));
            assertTrue(++seconds < 100, "nobody was dropped");
        }
        assertTrue(seconds >= StreamLimits.HEARTBEATS_MISSED_MAX, "dropped after " + seconds + " s");
        assertTrue(bytesMax > StreamLimits.OUTBOUND_BYTES_HIGH, "only " + bytesMax + " bytes waited");
        assertTrue(bytesMax < 2 * StreamLimits.OUTBOUND_BYTES_MAX, bytesMax + " bytes waited");
        assertTrue(other.isActive());
        slow.finishAndReleaseAll();
    }

    @Test
    void shouldKeepAClientThatReadsAllBetweenTwoHeartbeats()
    {
        final EmbeddedStream client = connect().ask(StreamClient.subscribe("book.l3", "AAPL"));
        tick(client);
        tick(client);
        long lots = 1_000_000;
        for (int second = 0; second < 2 * StreamLimits.HEARTBEATS_MISSED_MAX; second++)
        {
            client.read(0);
            for (int i = 0; i < 10_000; i++)
            {
                events.reduced(7, 1, 1, --lots);
            }
            publish();
            // A newcomer has the update written ahead of the heartbeat.
            tick(client, connect());
            client.read(Integer.MAX_VALUE);
            client.runPendingTasks();
            client.releaseOutbound();
        }
        assertEquals(0, limits.dropped());
    }

    @Test
    void shouldCountTheIntervalsThatItWidens()
    {
        final EmbeddedStream client = connect().ask(StreamClient.subscribe("book.l1", "AAPL"));
        tick(client);
        tick(client);
        for (int i = 1; i <= 10; i++)
        {
            // Nobody takes from the loop what was handed over.
            events.reduced(7, 1, 1, 1_000_000 - i);
            publish();
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            republisher.doWork(nowNs);
        }
        assertEquals(1, republisher.status().widenedIntervals());
        tick(client);
        assertEquals(List.of("feed", "snapshot", "update", "update", "update", "update"), types(client));
    }

    @Test
    void shouldJoinWhatComesBeforeAClientsTurn()
    {
        // So the loop runs at once whatever it schedules for now.
        loop.freezeTime();
        final EmbeddedStream[] crowd = Stream.generate(() -> connect().ask(StreamClient.subscribe("book.l1", "AAPL")))
            .limit(Fanout.WRITES_AT_ONCE).toArray(EmbeddedStream[]::new);
        final EmbeddedStream last = connect().ask(StreamClient.subscribe("book.l2", "AAPL"));
        // The gateway answers only so many questions at once.
        for (int i = 0; i < 20; i++)
        {
            tick(crowd);
            tick(last);
        }
        last.messages();
        crowd[0].messages();
        for (int i = 1; i <= 2; i++)
        {
            events.reduced(7, 1, 1, 1_000_000 - i);
            publish();
            nowNs += TimeUnit.MILLISECONDS.toNanos(100);
            republisher.doWork(nowNs);
        }
        loop.runPendingTasks();

        assertEquals(List.of(2, 1), List.of(crowd[0].outboundMessages().size(), last.outboundMessages().size()));
        assertEquals(List.of("update", "update"), types(last));
        assertEquals(0, republisher.status().widenedIntervals());
        Stream.of(crowd).forEach(EmbeddedStream::finishAndReleaseAll);
    }

    @Test
    void shouldLetTheLoopDoOtherWorkWithinAHeartbeatToACrowd()
    {
        loop.freezeTime();
        final EmbeddedStream[] crowd =
            Stream.generate(this::connect).limit(2 * Fanout.WRITES_AT_ONCE).toArray(EmbeddedStream[]::new);
        for (int i = 0; i < 20; i++)
        {
            tick(crowd);
        }
        Stream.of(crowd).forEach(EmbeddedStream::messages);
        final LongSupplier told = () -> Stream.of(crowd).filter(each -> !each.outboundMessages().isEmpty()).count();
        final long[] toldBeforeOtherWork = new long[1];

        nowNs += TimeUnit.SECONDS.toNanos(1);
        republisher.doWork(nowNs);
        loop.eventLoop().execute(() -> toldBeforeOtherWork[0] = told.getAsLong());
        loop.runPendingTasks();

        assertEquals(Fanout.WRITES_AT_ONCE, toldBeforeOtherWork[0]);
        assertEquals(crowd.length, told.getAsLong());
        Stream.of(crowd).forEach(EmbeddedStream::finishAndReleaseAll);
    }

    @Test
    void shouldFillAnAudienceAgainThatClientsHaveLeft()
    {
        final List<EmbeddedStream> crowd = new ArrayList<>();
        for (int round = 0; round < 3; round++)
        {
            // All but one of each full audience leave.
            final List<EmbeddedStream> added = Stream.generate(this::connect).limit(Fanout.WRITES_AT_ONCE).toList();
            for (int i = 0; i < 20; i++)
            {
                tick(added.toArray(EmbeddedStream[]::new));
            }
            crowd.add(added.get(0));
            added.stream().skip(1).forEach(EmbeddedStream::finishAndReleaseAll);
        }

        assertEquals(1,
            crowd.stream().map(client -> client.pipeline().get(StreamHandler.class).audience).distinct().count());
        crowd.forEach(EmbeddedStream::finishAndReleaseAll);
    }

    @Test
    void shouldTellALargeTickInStepsAndWriteEachClientOnce()
    {
        final EmbeddedStream[] crowd = crowdOfThreeParts();
        final EmbeddedStream wide = subscribed("S0", LAST_SYMBOL);
        Stream.of(crowd).forEach(EmbeddedStream::messages);

        // The heartbeat comes with this tick, and costs no write either.
        change(1);
        nowNs += TimeUnit.SECONDS.toNanos(1);
        step();
        assertEquals(List.of(1, 0, 0, 0), writes(crowd[0], crowd[1], crowd[2], wide));
        step();
        assertEquals(List.of(1, 1, 0, 0), writes(crowd[0], crowd[1], crowd[2], wide));
        change(2);
        step();
        assertEquals(List.of(1, 1, 1, 1), writes(crowd[0], crowd[1], crowd[2], wide));

        // The last step has what changed after the tick began.
        assertEquals(List.of("S0 999", LAST_SYMBOL + " 998"), bids(wide));
    }

    @Test
    void shouldLetAHeartbeatWaitForTheEndOfALateTick()
    {
        final EmbeddedStream first = crowdOfThreeParts()[0];
        nowNs -= Math.floorMod(nowNs, TimeUnit.SECONDS.toNanos(1));
        tick(first);
        first.messages();

        change(1);
        nowNs += TimeUnit.MILLISECONDS.toNanos(950);
        step();
        nowNs += TimeUnit.MILLISECONDS.toNanos(100);
        step();
        assertEquals(List.of(1), writes(first));

        step();
        step();
        assertEquals(List.of(2), writes(first));
    }

    @Test
    void shouldWriteHeldFramesBeforeANewSnapshot()
    {
        crowdOfThreeParts();
        final EmbeddedStream wide = subscribed("S0", LAST_SYMBOL);

        change(1);
        wide.ask(StreamClient.subscribe("book.l1", "S0"));
        step();

        assertEquals(List.of("update", "snapshot"), types(wide));
    }

    @Test
    void shouldHoldNoTradeBackForTheRestOfATick()
    {
        republisher.onStateChange(FeedState.LIVE, 0);
        crowdOfThreeParts();
        final EmbeddedStream wide = subscribed(LAST_SYMBOL).ask(StreamClient.subscribe("trades", "AAPL"));
        tick(wide);
        wide.messages();

        change(1);
        step();

        assertEquals(List.of("trade"), afterTrade(wide, 1, 0));
    }

    private EmbeddedStream[] crowdOfThreeParts()
    {
        loop.freezeTime();
        for (int i = 0; i < SYMBOLS; i++)
        {
            events.instrument(FIRST_ID + i, "S" + i, 1).added(FIRST_ID + i, FIRST_ID + i, Side.BUY, 100, 1_000);
        }
        publish();
        return IntStream.range(0, 3).mapToObj(part -> subscribed(IntStream.range(0, SYMBOLS / 3)
            .mapToObj(i -> "S" + (part * SYMBOLS / 3 + i)).toArray(String[]::new))).toArray(EmbeddedStream[]::new);
    }

    private EmbeddedStream subscribed(final String... symbols)
    {
        final EmbeddedStream client = connect().ask("{\"op\":\"subscribe\",\"channel\":\"book.l1\",\"symbols\":[\"" +
            String.join("\",\"", symbols) + "\"]}");
        tick(client);
        tick(client);
        assertEquals(1 + symbols.length, client.messages().size());
        return client;
    }

    /** Takes so many lots from the bids of all these symbols. */
    private void change(final int lots)
    {
        IntStream.range(0, SYMBOLS).forEach(i -> events.reduced(FIRST_ID + i, FIRST_ID + i, 1, 1_000 - lots));
        publish();
    }

    private void step()
    {
        republisher.doWork(nowNs);
        loop.runPendingTasks();
    }

    private static List<Integer> writes(final EmbeddedStream... clients)
    {
        return Stream.of(clients).map(client -> client.outboundMessages().size()).toList();
    }

    private static List<String> bids(final EmbeddedStream client)
    {
        return client.messages().stream().map(top -> top.get("symbol").asString() + " " + top.get("bidSize").asString())
            .toList();
    }

    @Test
    void shouldGatherTradesOnlyAfterASlowHandOver()
    {
        republisher.onStateChange(FeedState.LIVE, 0);
        final EmbeddedStream client = connect().ask(StreamClient.subscribe("trades", "AAPL"));
        tick(client);
        tick(client);
        client.messages();

        assertEquals(List.of("trade"), afterTrade(client, 1, 0));
        assertEquals(List.of("trade"), afterTrade(client, 2, 5));
        assertEquals(List.of(), afterTrade(client, 3, 0));
        clock.advance(TimeUnit.MILLISECONDS.toNanos(69));
        assertEquals(List.of(), afterTrade(client, 4, 0));
        clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
        assertEquals(List.of("trade", "trade", "trade"), afterTrade(client, 5, 0));
    }

    @Test
    void shouldGatherSteadyTradesOnFewCoresHoweverQuickTheHandOverIs()
    {
        fanout = new Fanout(loop.eventLoop(), clock, 2);
        republisher.add(fanout);
        republisher.onStateChange(FeedState.LIVE, 0);
        final EmbeddedStream client = connect().ask(StreamClient.subscribe("trades", "AAPL"));
        tick(client);
        tick(client);
        client.messages();
        clock.advance(TimeUnit.SECONDS.toNanos(1));

        for (int count = 1; count <= 9; count++)
        {
            assertEquals(List.of("trade"), afterTrade(client, count, 0));
        }
        clock.advance(TimeUnit.MILLISECONDS.toNanos(49));
        assertEquals(List.of(), afterTrade(client, 10, 0));
        clock.advance(TimeUnit.MILLISECONDS.toNanos(1));
        assertEquals(List.of("trade", "trade"), afterTrade(client, 11, 0));

        clock.advance(TimeUnit.SECONDS.toNanos(1));
        events.added(7, 2, Side.BUY, 99, 1);
        publish();
        republisher.doWork(nowNs);
        assertFalse(fanout.isBusy(), "an order that does not trade woke the loop");
    }

    private List<String> afterTrade(final EmbeddedStream client, final int count, final int handOverMs)
    {
        events.executed(7, 1, Side.SELL, 100, 1, 1_000_000 - count);
        publish();
        republisher.doWork(nowNs);
        clock.advance(TimeUnit.MILLISECONDS.toNanos(handOverMs));
        loop.runPendingTasks();
        return types(client);
    }

    @Test
    void shouldReadNoMoreOfAClientThatSaysTooMuch()
    {
        final EmbeddedStream client = connect();
        tick(client);
        for (int i = 0; i < 3 * HttpSettings.MESSAGES_PER_SECOND / 2; i++)
        {
            client.ask("{}");
        }
        final List<JsonNode> answers = new ArrayList<>(client.messages());
        assertEquals(1 + HttpSettings.MESSAGES_PER_SECOND, answers.size());
        assertFalse(client.config().isAutoRead());
        tick(client);
        answers.addAll(client.messages());
        assertEquals(1 + 3 * HttpSettings.MESSAGES_PER_SECOND / 2, answers.size());
    }
}
