package io.gavel.gateway.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.gateway.EventEncoder;
import io.gavel.gateway.book.BookLevel;
import io.gavel.gateway.book.BookOrder;
import io.gavel.gateway.book.Market;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.republish.Republisher;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.http.HttpSettings;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.Side;
import io.gavel.venue.EventStream;
import io.gavel.venue.Listing;
import io.netty.channel.embedded.EmbeddedChannel;
import tools.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Whatever happens to the venue and to the connections, each client's book is that of the gateway at the event that the
 * client was told of last.
 */
class StreamedBooksTest
{
    private static final int STEPS = 400;
    // Stands for all levels: the book never has as many.
    private static final int ALL = 999;
    private static final int INSTRUMENT = 7;
    private static final int BURST_BATCHES = 120;
    private static final int BURST_EVENTS = 600;

    private final EventEncoder events = new EventEncoder();
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final Fanout fanout = new Fanout(loop.eventLoop(), () -> 0, 8);
    private final StreamLimits limits = new StreamLimits(HttpSettings.plain("", 0).limits());
    private final List<Client> clients = new ArrayList<>();
    // The orders that are open: side, price, lots.
    private final Map<Long, long[]> orders = new HashMap<>();
    // By the market's eventSeq.
    private final Map<Long, List<String>> levels = new HashMap<>();
    private final Map<Long, List<String>> singles = new HashMap<>();
    private Random random;
    private Republisher republisher;
    private long orderId;
    private long nowNs;
    private int gaps;

    /** One client of one book: it subscribes, loses its connection, and goes on where it was. */
    private final class Client
    {
        private final String subscription;
        private final int depth;
        private final StreamFormat format;
        private FollowedBook book;
        private EmbeddedStream stream;

        Client(final int depth, final int intervalMs)
        {
            this.depth = depth;
            format = ALL == depth ? StreamFormat.JSON : StreamFormat.values()[random.nextInt(2)];
            subscription = "\"symbol\":\"AAPL\"," + (0 == depth ? "\"channel\":\"book.l3\"" :
                "\"channel\":\"book.l2\",\"depth\":" + depth % ALL + ",\"intervalMs\":" + intervalMs);
            connect();
        }

        void connect()
        {
            stream = new EmbeddedStream(republisher, limits, fanout, format);
            final boolean isResumed = null != book && book.isComplete();
            stream.ask("{" + (isResumed ? book.resume() : "\"op\":\"subscribe\"") + "," + subscription + "}");
            book = isResumed ? book : new FollowedBook(0 == depth);
            book.hasAllLevels = ALL == depth;
        }

        void read(final int writes)
        {
            stream.read(writes);
            for (final JsonNode message : stream.messages())
            {
                final String type = message.get("type").asString();
                if (!"feed".equals(type))
                {
                    assertTrue(message.has("channel"), message::toString);
                    book.apply(message);
                    gaps += "gap".equals(type) ? 1 : 0;
                    if (book.isComplete())
                    {
                        assertEquals(expected(book.eventSeq()), book.rows(), message::toString);
                    }
                }
            }
        }

        private List<String> expected(final long eventSeq)
        {
            return 0 == depth ? singles.get(eventSeq) : levels.get(eventSeq * 1_000 + depth);
        }
    }

    @RepeatedTest(9)
    @Tag("long")
    void shouldKeepThemEqualAtOtherTimesOfTheClock()
    {
        shouldKeepEveryClientsBookEqualToTheGateways();
    }

    @Test
    void shouldKeepEveryClientsBookEqualToTheGateways()
    {
        final long seed = Long.getLong("stream.seed", 20_200_130);
        try
        {
            random = new Random(seed);
            republisher = new Republisher();
            republisher.add(fanout);
            nowNs = System.nanoTime();
            run();
        }
        catch (final AssertionError | RuntimeException e)
        {
            throw new AssertionError("run again with -Dstream.seed=" + seed, e);
        }
    }

    private void run()
    {
        events.instrument(INSTRUMENT, "AAPL", 1);
        publish();
        republisher.onStateChange(FeedState.LIVE, 0);
        for (final int depth : new int[]{0, 0, 10, 25, 100, ALL})
        {
            clients.add(new Client(depth, random.nextInt(1_001)));
        }
        for (int step = 0; step < STEPS; step++)
        {
            final Client client = clients.get(random.nextInt(clients.size()));
            switch (random.nextInt(8))
            {
                case 0 -> client.read(random.nextInt(4));
                case 1 -> client.read(Integer.MAX_VALUE);
                case 2 ->
                {
                    client.stream.finishAndReleaseAll();
                    client.connect();
                }
                case 3 -> tick(random.nextInt(300));
                case 4 -> tick(0);
                default -> trade(1 + random.nextInt(20));
            }
            if (STEPS / 2 == step)
            {
                overwhelm(clients.get(0));
            }
        }
        // A second for each message that may be late, and for heartbeats that have missed subscriptions renewed.
        for (int i = 0; i < 10; i++)
        {
            tick(1_000);
            clients.forEach(client -> client.read(Integer.MAX_VALUE));
        }
        final long eventSeq = republisher.market("AAPL").eventSeq();
        for (final Client client : clients)
        {
            assertEquals(client.expected(eventSeq), client.book.rows());
            client.stream.finishAndReleaseAll();
        }
    }

    private void tick(final int ms)
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        republisher.doWork(nowNs);
        loop.runPendingTasks();
        clients.forEach(client -> client.stream.runPendingTasks());
    }

    /** More is told than may wait for a client that does not read. */
    private void overwhelm(final Client client)
    {
        client.read(0);
        events.added(INSTRUMENT, ++orderId, Side.BUY, 500, 1_000_000);
        long lots = 1_000_000;
        for (int batch = 0; batch < BURST_BATCHES; batch++)
        {
            for (int i = 0; i < BURST_EVENTS; i++)
            {
                events.reduced(INSTRUMENT, orderId, 1, --lots);
            }
            publish();
            tick(0);
        }
        orders.put(orderId, new long[]{0, 500, lots});
        client.read(Integer.MAX_VALUE);
        tick(0);
        client.read(Integer.MAX_VALUE);
        assertEquals(1, gaps);
    }

    private void trade(final int count)
    {
        for (int i = 0; i < count; i++)
        {
            if (orders.size() < 150 && (orders.isEmpty() || random.nextInt(5) > 1))
            {
                final boolean isBuy = random.nextBoolean();
                final long[] order =
                    {isBuy ? 0 : 1, (isBuy ? 900 : 1_000) + random.nextInt(100), 1 + random.nextInt(9)};
                orders.put(++orderId, order);
                events.added(INSTRUMENT, orderId, isBuy ? Side.BUY : Side.SELL, order[1], order[2]);
            }
            else
            {
                change(new ArrayList<>(orders.keySet()).get(random.nextInt(orders.size())));
            }
        }
        publish();
    }

    private void change(final long id)
    {
        final long[] order = orders.get(id);
        final long lots = 1 + random.nextInt((int)Math.min(9, order[2]));
        if (0 == random.nextInt(3))
        {
            events.deleted(INSTRUMENT, id, order[2]);
            orders.remove(id);
            return;
        }
        order[2] -= lots;
        if (random.nextBoolean())
        {
            events.executed(INSTRUMENT, id, 0 == order[0] ? Side.SELL : Side.BUY, order[1], lots, order[2]);
        }
        else if (order[2] > 0)
        {
            events.reduced(INSTRUMENT, id, lots, order[2]);
        }
        else
        {
            events.deleted(INSTRUMENT, id, lots);
        }
        if (0 == order[2])
        {
            orders.remove(id);
        }
    }

    private void publish()
    {
        final byte[] batch = events.batch();
        EventStream.forEachEvent(
            new MessageHeaderDecoder(), new UnsafeBuffer(batch), 0, batch.length, republisher::onEvent);
        final Market market = republisher.market("AAPL");
        for (final int depth : StreamRequest.DEPTHS)
        {
            levels.put(market.eventSeq() * 1_000 + depth, levels(market, depth));
        }
        levels.put(market.eventSeq() * 1_000 + ALL, levels(market, ALL));
        singles.put(market.eventSeq(), singles(market));
    }

    private static List<String> levels(final Market market, final int depth)
    {
        final List<String> rows = new ArrayList<>();
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            for (final BookLevel level : market.book().levels(side, depth))
            {
                rows.add(row(market.instrument(), level.priceTicks(), level.lots()) + level.orders() + "]");
            }
        }
        return rows;
    }

    private static List<String> singles(final Market market)
    {
        final List<String> rows = new ArrayList<>();
        for (final Side side : new Side[]{Side.BUY, Side.SELL})
        {
            for (final BookOrder order : market.book().orders(side))
            {
                rows.add(row(market.instrument(), order.priceTicks(), order.lots()) + "\"" + order.orderId() + "\"]");
            }
        }
        return rows;
    }

    private static String row(final Listing instrument, final long priceTicks, final long lots)
    {
        return "[\"" + instrument.price(priceTicks).toPlainString() + "\",\"" +
            instrument.quantity(lots).toPlainString() + "\",";
    }
}
