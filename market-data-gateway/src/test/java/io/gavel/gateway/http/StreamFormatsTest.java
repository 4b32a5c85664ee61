package io.gavel.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.StreamChannel;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.http.HttpSettings;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.PhaseReason;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.EventStream;
import io.netty.channel.embedded.EmbeddedChannel;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A client is told the same, under the same numbers, whichever format it takes. */
class StreamFormatsTest
{
    private static final Set<StreamChannel> CHANNELS = EnumSet.copyOf(
        Arrays.stream(StreamChannel.values()).filter(channel -> !channel.isJsonOnly()).toList());

    private final EventEncoder events = new EventEncoder();
    private final Republisher republisher = new Republisher();
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final Fanout fanout = new Fanout(loop.eventLoop(), () -> 0, 8);
    private long nowNs = System.nanoTime();

    private void publish()
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(
            new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, republisher::onEvent);
        tick();
    }

    private void tick()
    {
        nowNs += TimeUnit.SECONDS.toNanos(1);
        republisher.doWork(nowNs);
        loop.runPendingTasks();
    }

    private EmbeddedStream connect(final StreamFormat format)
    {
        final EmbeddedStream client = new EmbeddedStream(
            republisher, new StreamLimits(HttpSettings.plain("", 0).limits()), fanout, format);
        for (final StreamChannel channel : CHANNELS)
        {
            client.ask(StreamClient.subscribe(channel.text(), "AAPL"));
        }
        return client;
    }

    /** By channel, as there is no order between channels. */
    private static Map<String, List<JsonNode>> messages(final EmbeddedStream client)
    {
        return client.messages().stream().filter(message -> message.has("channel")).map(
            message -> ((ObjectNode)message).<JsonNode>without("epoch")).collect(Collectors.groupingBy(
                message -> message.get("channel").asString(), TreeMap::new, Collectors.toList()));
    }

    /** Binary messages count in ticks and lots, and a client would read the successor's by those that it knows. */
    @Test
    void shouldEndBinarySubscriptionsWhenTheTickChanges()
    {
        republisher.add(fanout);
        events.instrument(7, "AAPL", 1);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);
        final EmbeddedStream binary = connect(StreamFormat.SBE);
        tick();
        tick();
        assertEquals(CHANNELS.size(), messages(binary).size());

        events.delisted(7)
            .instrument(8, "AAPL", EventEncoder.SHARE.assetId(), EventEncoder.USD.assetId(), 5 * EventEncoder.CENT, 1);
        publish();
        assertEquals(CHANNELS.size(), binary.messages().stream()
            .filter(message -> "INSTRUMENT_CHANGED".equals(message.path("error").asString())).count());

        events.added(8, 1, Side.SELL, 201, 2).executed(8, 1, Side.BUY, 201, 1, 1);
        publish();
        tick();
        assertEquals(Map.of(), messages(binary));
    }

    @Test
    void shouldTellTheSameInBothFormats()
    {
        republisher.add(fanout);
        events.instrument(7, "AAPL", 1).added(7, 1, Side.BUY, 32_014, 25).added(7, 2, Side.SELL, 32_030, 100)
            .executed(7, 1, Side.SELL, 32_014, 5, 20);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);
        final EmbeddedStream text = connect(StreamFormat.JSON);
        final EmbeddedStream binary = connect(StreamFormat.SBE);
        tick();
        // What they ask for is read once they were told of the feed.
        tick();
        events.executed(7, 2, Side.BUY, 32_030, 10, 90).added(7, 3, Side.BUY, 32_000, 1L << 40);
        publish();
        events.corrected(7, 2, 32_030, 10, 32_029, 9).busted(7, 1, 32_014, 5);
        publish();
        events.collar(7, 32_000, 1_000, 300, 120_000_000_000L).group(7, 2, 1)
            .phase(7, TradingPhase.OPENING_AUCTION, PhaseReason.SCHEDULE, EventEncoder.FIRST_TIME_NS * 2)
            .indicative(7, 32_020, 200, 50, Side.BUY);
        publish();
        events.uncrossed(7, TradingPhase.OPENING_AUCTION, 32_020, 200, 50, Side.BUY)
            .phase(7, TradingPhase.CONTINUOUS, PhaseReason.AUCTION_ENDED, 0)
            .statistics(7, new long[]{32_014, 32_030, 32_014, 32_020}, 215, 320_201_234, 4,
                LocalDate.of(2020, 1, 30), true);
        publish();
        tick();

        final Map<String, List<JsonNode>> expected = messages(text);
        assertEquals(expected, messages(binary));
        assertEquals(CHANNELS.size(), expected.size());
        assertTrue(expected.get("book.l3").size() > 1, expected::toString);
        assertEquals(List.of("snapshot", "trade", "correction", "bust"),
            expected.get("trades").stream().map(message -> message.get("type").asString()).toList());
        assertEquals(List.of("snapshot", "auction"),
            expected.get("auctions").stream().map(message -> message.get("type").asString()).toList());
    }
}
