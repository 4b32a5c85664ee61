package io.gavel.gateway.alerts;

import com.sun.net.httpserver.HttpServer;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.gateway.book.Trade;
import io.gavel.process.Jvm;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class AlertsKilledTest
{
    private static final int TRADES = 20_000;
    private static final int ALERTS = 2_000;
    private static final int KILLS = Integer.getInteger("alerts.kills", 3);
    private static final int TRADES_AT_ONCE = 200;
    private static final int TRIGGER_ROOM = 32_768;
    private static final int TRIGGERS_AHEAD = 256;
    private static final int PAUSE_SECONDS = 900;
    private static final String USER = "ann";
    private static final String LOOPBACK = "127.0.0.0/8";

    @TempDir
    private Path directory;

    /** How often the users' server got each trigger. */
    private final Map<Long, Integer> received = new ConcurrentHashMap<>();
    private HttpServer server;

    /** The process that is killed: it looks at the same trades from the first on. */
    public static final class Victim
    {
        private Victim()
        {
        }

        public static void main(final String[] args) throws IOException, InterruptedException
        {
            final Path directory = Path.of(args[0]);
            final TradeTape tape = new TradeTape(TRADES);
            try (AlertDesk desk = open(directory))
            {
                long seenId = 0;
                for (int seq = 1; seq <= TRADES; seq++)
                {
                    desk.onTrade(TradeTape.SHARE, tape.trade(seq), seq);
                    // It keeps pace with the deliveries, which the test counts, so that a kill comes in the middle.
                    if (0 == seq % TRADES_AT_ONCE)
                    {
                        seenId = desk.triggers(USER, seenId, Integer.MAX_VALUE, false).join().stream()
                            .mapToLong(Trigger::id).max().orElse(seenId);
                        awaitAttempt(desk, seenId - TRIGGERS_AHEAD);
                    }
                }
                Thread.currentThread().join();
            }
        }

        private static void awaitAttempt(final AlertDesk desk, final long triggerId)
        {
            final Callable<Boolean> isAttempted =
                () -> triggerId < 1 || desk.triggers(USER, triggerId - 1, 1, false).join().get(0).attempts() > 0;
            Awaitility.await().atMost(Duration.ofMinutes(2)).pollInSameThread().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1)).until(isAttempted);
        }
    }

    @BeforeEach
    void startServer() throws IOException
    {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange ->
        {
            received.merge(
                Long.valueOf(exchange.getRequestHeaders().getFirst(Webhooks.TRIGGER_ID_HEADER)), 1, Integer::sum);
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stopServer()
    {
        server.stop(0);
    }

    private static AlertDesk open(final Path directory) throws IOException
    {
        return new AlertDesk(directory, ALERTS, new Webhooks(LOOPBACK), 1_000, TRIGGER_ROOM);
    }

    private static long level(final int alert)
    {
        return TradeTape.FIRST_TICKS + 11 + alert / 2;
    }

    /** Every other one repeats. */
    private static boolean isRepeating(final int alert)
    {
        return 0 == alert % 2;
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void shouldTriggerEachAlertOnceThoughItIsKilled() throws IOException, InterruptedException
    {
        assertEachTriggersOnce(ALERTS / 20, 1);
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    @Tag("long")
    void shouldTriggerEachAlertOnceHoweverOftenItIsKilled() throws IOException, InterruptedException
    {
        assertEachTriggersOnce(ALERTS, KILLS);
    }

    private void assertEachTriggersOnce(final int alerts, final int kills) throws IOException, InterruptedException
    {
        try (AlertDesk desk = open(directory))
        {
            final String url = "http://127.0.0.1:" + server.getAddress().getPort();
            final List<Long> ids = IntStream.range(0, alerts).mapToObj(i ->
                desk.add(USER, TradeTape.at(Kind.AT_OR_ABOVE, level(i)),
                    isRepeating(i) ? PAUSE_SECONDS : 0, Alert.NEVER, url))
                .toList().stream().map(added -> added.join().id()).toList();
            assertEquals(LongStream.rangeClosed(1, alerts).boxed().toList(), ids);
        }
        final TradeTape tape = new TradeTape(TRADES);
        final TreeMap<Long, List<Long>> expected = expected(tape, alerts);
        final int count = expected.values().stream().mapToInt(List::size).sum();
        final long seed = Long.getLong("alerts.seed", 20_200_130);
        System.out.println("alerts.seed=" + seed);
        for (final int kill : new Random(seed).ints(kills, 1, count * 3 / 4).sorted().toArray())
        {
            killAfter(kill);
        }
        try (AlertDesk desk = open(directory))
        {
            for (int seq = 1; seq <= TRADES; seq++)
            {
                desk.onTrade(TradeTape.SHARE, tape.trade(seq), seq);
            }
            Awaitility.await().atMost(Duration.ofMinutes(5)).until(() -> triggers(desk).stream()
                .filter(each -> Trigger.State.DELIVERED == each.state()).count() >= count);
            final TreeMap<Long, List<Long>> actual = new TreeMap<>();
            triggers(desk).forEach(
                each -> actual.computeIfAbsent(each.alertId(), id -> new ArrayList<>()).add(each.timeNs()));
            assertEquals(expected, actual);
            assertEquals(count, received.size());
            // An attempt is marked before it is made. So a server gets no trigger more often than that.
            triggers(desk).forEach(each -> assertTrue(received.get(each.id()) <= each.attempts(),
                () -> "trigger " + each + " came " + received.get(each.id()) + " times"));
        }
    }

    private void killAfter(final int triggers) throws IOException, InterruptedException
    {
        final Process victim = new Jvm(Victim.class).process(directory).start().process();
        try
        {
            Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(10)).until(
                () -> !victim.isAlive() || received.size() >= triggers);
            assertTrue(victim.isAlive());
        }
        finally
        {
            victim.destroyForcibly().waitFor();
        }
    }

    private static List<Trigger> triggers(final AlertDesk desk)
    {
        return desk.triggers(USER, 0, Integer.MAX_VALUE, false).join();
    }

    /** When each alert is triggered, by its id. */
    private static TreeMap<Long, List<Long>> expected(final TradeTape tape, final int alerts)
    {
        final TreeMap<Long, List<Long>> times = new TreeMap<>();
        for (int i = 0; i < alerts; i++)
        {
            final List<Long> ofAlert = new ArrayList<>();
            for (int seq = 1; seq <= TRADES && (ofAlert.isEmpty() || isRepeating(i)); seq++)
            {
                final Trade trade = tape.trade(seq);
                final boolean isPaused = !ofAlert.isEmpty() && trade.timeNs() <
                    ofAlert.get(ofAlert.size() - 1) + TimeUnit.SECONDS.toNanos(PAUSE_SECONDS);
                if (!isPaused && trade.priceTicks() >= level(i))
                {
                    ofAlert.add(trade.timeNs());
                }
            }
            if (!ofAlert.isEmpty())
            {
                times.put(i + 1L, ofAlert);
            }
        }
        return times;
    }
}
