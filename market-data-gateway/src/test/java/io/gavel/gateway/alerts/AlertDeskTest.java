package io.gavel.gateway.alerts;

import io.gavel.gateway.GatewayRig;
import io.gavel.gateway.alerts.Condition.Kind;
import io.gavel.http.ApiException;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class AlertDeskTest
{
    private static final String URL = "https://example.com/hook";

    private static final int ALERTS_MAX = 20_000;
    private static final int ATTEMPTS_MAX = 16;
    private static final int POSTS_OF_USER_MAX = 16;
    private static final int TRIGGER_ROOM = 4_096;

    @TempDir
    private Path directory;

    private final List<Long> posted = Collections.synchronizedList(new ArrayList<>());
    private final List<String> told = Collections.synchronizedList(new ArrayList<>());
    private Webhook webhook = (url, id, json) -> CompletableFuture.completedFuture(null);
    private AlertDesk desk;
    private int eventSeq;

    @BeforeEach
    void open() throws IOException
    {
        desk = new AlertDesk(directory, ALERTS_MAX, (url, id, json) ->
        {
            posted.add(id);
            return webhook.post(url, id, json);
        }, 0, TRIGGER_ROOM);
    }

    @AfterEach
    void close()
    {
        desk.close();
    }

    private Alert add(final Kind kind, final long ticks, final int pauseSeconds, final long expiresNs)
    {
        return desk.add("ann", TradeTape.at(kind, ticks), pauseSeconds, expiresNs, URL).join();
    }

    private void trade(final long... prices)
    {
        for (final long ticks : prices)
        {
            eventSeq++;
            desk.onTrade(TradeTape.SHARE, TradeTape.trade(eventSeq, ticks), eventSeq);
        }
    }

    /** The alerts that were triggered by all trades so far, in order. */
    private List<Long> triggered()
    {
        // The last of them is a trade that an alert of its own waits for.
        final long last = desk.add("end", TradeTape.at(Kind.AT_OR_ABOVE, 0), 0, Alert.NEVER, "").join().id();
        trade(10_000);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(
            () -> desk.triggers("end", 0, 1_000, false).join().stream().anyMatch(each -> last == each.alertId()));
        return desk.triggers("ann", 0, 1_000, false).join().stream().map(Trigger::alertId).toList();
    }

    private Trigger awaitState(final Trigger.State state)
    {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(
            () -> desk.triggers("ann", 0, 1, false).join().stream().anyMatch(each -> state == each.state()));
        return desk.triggers("ann", 0, 1, false).join().get(0);
    }

    @Test
    void shouldTellAUserOnceOfWhatATradeMeets()
    {
        desk.subscribe("ann", -1, frame -> told.add(new String(frame, StandardCharsets.UTF_8))).join();
        final long above = add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER).id();
        final long below = add(Kind.AT_OR_BELOW, 9_900, 0, Alert.NEVER).id();
        final long crosses = add(Kind.CROSSES, 10_050, 0, Alert.NEVER).id();
        final long waiting = add(Kind.AT_OR_ABOVE, 10_101, 0, Alert.NEVER).id();
        trade(10_000, 10_100, 10_100, 9_900, 9_900);
        assertEquals(List.of(above, crosses, below), triggered());
        assertEquals(List.of(waiting), desk.alerts("ann", 0, 10).join().stream().map(Alert::id).toList());
        assertEquals(4, told.size(), told::toString);
        final String frame = told.get(1);
        final JsonNode message = GatewayRig.parse(frame.substring(frame.indexOf('{')));
        assertEquals("101.00", message.get("price").asString(), frame);
        assertEquals("101.00", message.get("tradePrice").asString(), frame);
        assertEquals(above, message.get("alertId").asLong(), frame);
    }

    @Test
    void shouldPauseARepeatingAlertAndForgetAnExpiredOne()
    {
        final long repeating = add(Kind.AT_OR_ABOVE, 10_100, 3, Alert.NEVER).id();
        final long expiring =
            add(Kind.AT_OR_BELOW, 9_900, 0, TradeTape.START_NS + TimeUnit.SECONDS.toNanos(8)).id();
        // A trade a second: those of the seconds 1, 4 and 7 trigger it.
        trade(10_100, 10_100, 10_100, 10_100, 10_100, 10_100, 10_100, 9_900);
        assertEquals(List.of(repeating, repeating, repeating), triggered());
        assertEquals(List.of(repeating), desk.alerts("ann", 0, 10).join().stream().map(Alert::id).toList());
        assertNull(desk.remove("bob", repeating).join());
        assertEquals(repeating, desk.remove("ann", repeating).join().id());
        assertNull(desk.remove("ann", expiring).join());
        trade(10_100, 10_100, 10_100, 10_100);
        assertEquals(3, triggered().size());
    }

    @Test
    void shouldGoOnBehindTheLastTradeAfterARestart() throws IOException
    {
        final long first = add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER).id();
        trade(10_000, 10_100);
        assertEquals(List.of(first), triggered());
        final long second = add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER).id();
        final long crosses = add(Kind.CROSSES, 10_050, 0, Alert.NEVER).id();
        final int lastSeq = eventSeq;
        close();
        open();
        // The gateway gets the stream from an earlier event on.
        eventSeq = 0;
        trade(10_000, 10_100, 10_000);
        assertEquals(lastSeq, eventSeq);
        trade(10_060);
        assertEquals(List.of(first, crosses), triggered());
        trade(10_100);
        assertEquals(List.of(first, crosses, second), triggered());
    }

    @Test
    void shouldTryAWebhookAgainThroughARestartUntilItIsADeadLetter() throws IOException
    {
        webhook = (url, id, json) -> id == 1 && posted.size() < 3 ?
            CompletableFuture.failedFuture(new IOException("refused")) : new CompletableFuture<>();
        add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER);
        trade(10_100);
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> 3 == posted.size());
        close();
        webhook = (url, id, json) -> CompletableFuture.failedFuture(new IOException("refused"));
        open();
        assertEquals(ATTEMPTS_MAX, awaitState(Trigger.State.DEAD).attempts());
        assertEquals(Collections.nCopies(ATTEMPTS_MAX, 1L), posted);
        assertEquals(1, desk.triggers("ann", 0, 10, true).join().size());
    }

    @Test
    void shouldLookAtTheNewTradesOfARestoredVenueOnly() throws IOException
    {
        final long above = add(Kind.AT_OR_ABOVE, 10_100, 1, Alert.NEVER).id();
        trade(10_000, 10_100);
        assertEquals(List.of(above), triggered());
        close();
        open();
        // A backup had the first trade alone: those behind it have numbers that others had, and come later.
        eventSeq = 0;
        trade(10_000);
        desk.onTrade(TradeTape.SHARE, TradeTape.trade(1_000, 10_100), 2);
        eventSeq = 1_000;
        assertEquals(List.of(above, above), triggered());
    }

    @Test
    void shouldNotTriggerOnAnotherInstrumentThatARestoreHasGivenTheId() throws IOException
    {
        final String assets = Condition.assetsOf(TradeTape.SHARE);
        final List<Long> ids = List.of(
            new Condition(1, "OTHER-SHARE", Kind.AT_OR_ABOVE, 0, "101.00", 10_100, "7/1"),
            new Condition(1, "OTHER-TICK", Kind.AT_OR_ABOVE, 0, "505.00", 10_100, assets),
            new Condition(1, "RENAMED", Kind.AT_OR_ABOVE, 0, "101.00", 10_100, assets))
            .stream().map(each -> desk.add("ann", each, 0, Alert.NEVER, "").join().id()).toList();
        close();
        open();
        trade(10_100);

        assertEquals(List.of(ids.get(2)), triggered());
    }

    @Test
    void shouldNotHoldUpAUserByAnothersSilentServer()
    {
        webhook = (url, id, json) ->
            json.contains("AT_OR_ABOVE") ? new CompletableFuture<>() : CompletableFuture.completedFuture(null);
        final List<CompletableFuture<Alert>> silent = IntStream.range(0, 2_000).mapToObj(i ->
            desk.add("bob", TradeTape.at(Kind.AT_OR_ABOVE, 10_100), 0, Alert.NEVER, URL)).toList();
        silent.forEach(CompletableFuture::join);
        add(Kind.AT_OR_BELOW, 10_100, 0, Alert.NEVER);
        trade(10_100);
        assertEquals(1, awaitState(Trigger.State.DELIVERED).attempts());
        assertEquals(1 + POSTS_OF_USER_MAX, posted.size());
    }

    @Test
    void shouldSayThatAlertsAreDamagedAndGoOnWithTheRestAfterThat() throws IOException
    {
        IntStream.range(0, 1_000).mapToObj(i ->
            desk.add("ann", TradeTape.at(Kind.AT_OR_ABOVE, 10_100 + i), 0, Alert.NEVER, ""))
            .toList().forEach(CompletableFuture::join);
        close();
        final Path file = directory.resolve("alerts.dat");
        final byte[] bytes = Files.readAllBytes(file);
        Arrays.fill(bytes, bytes.length / 2, bytes.length, (byte)0);
        Files.write(file, bytes);
        open();
        final CompletionException refused =
            assertThrows(CompletionException.class, () -> add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER));
        assertEquals("ALERTS_UNAVAILABLE", ((ApiException)refused.getCause()).code());
        assertEquals(Optional.of("it can't use its alerts, and its log says why"), desk.problem());
        close();
        open();
        final int left = desk.alerts("ann", 0, 1_000).join().size();
        assertTrue(left > 0 && left < 1_000, left + " are left");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldLeaveNoHoleInItsFilesThatAFullDiskCouldNotFill() throws Exception
    {
        add(Kind.AT_OR_ABOVE, 20_000, 0, Alert.NEVER);

        for (final String name : List.of("alerts.position", "alerts.dat", "triggers.dat"))
        {
            final Path file = directory.resolve(name);
            try (InputStream blocks = new ProcessBuilder("stat", "-c%b", file.toString()).start().getInputStream())
            {
                assertTrue(512 * Long.parseLong(new String(blocks.readAllBytes()).strip()) >= Files.size(file), name);
            }
        }
    }

    /** The kernel has written the newest changes of some files, and not those of the others. */
    @ParameterizedTest
    @ValueSource(strings = {"alerts.position", "alerts.dat", "alerts.position alerts.dat triggers.dat"})
    void shouldGoOnAfterAPowerCutAndGiveNoIdTwice(final String lost) throws IOException
    {
        final long kept = add(Kind.AT_OR_ABOVE, 20_000, 0, Alert.NEVER).id();
        final Map<Path, byte[]> disk = new HashMap<>();
        for (final String name : List.of("alerts.position", "alerts.dat"))
        {
            disk.put(directory.resolve(name), Files.readAllBytes(directory.resolve(name)));
        }
        disk.keySet().removeIf(file -> !lost.contains(file.getFileName().toString()));
        add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER);
        final long lastAlert = add(Kind.AT_OR_ABOVE, 30_000, 0, Alert.NEVER).id();
        trade(10_100);
        final long lastTrigger = awaitState(Trigger.State.DELIVERED).id();
        final Path mark = directory.resolve("alerts.boot");
        if (Files.exists(mark))
        {
            disk.put(mark,
                Files.readString(mark).replaceFirst("boot=.*", "boot=earlier").getBytes(StandardCharsets.US_ASCII));
        }
        close();
        for (final Map.Entry<Path, byte[]> file : disk.entrySet())
        {
            Files.write(file.getKey(), file.getValue());
        }
        if (lost.contains("triggers.dat"))
        {
            // It had no entry, and is too large to copy.
            Files.delete(directory.resolve("triggers.dat"));
        }

        open();
        final long next = add(Kind.AT_OR_ABOVE, 10_200, 0, Alert.NEVER).id();
        trade(10_200);

        assertTrue(next > lastAlert, "alert " + next);
        assertEquals(kept, desk.alerts("ann", 0, 9).join().get(0).id());
        assertTrue(desk.triggers("ann", lastTrigger, 9, false).join().stream().anyMatch(t -> next == t.alertId()));
    }

    @Test
    void shouldTellAClientWhatItMissed()
    {
        add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER);
        add(Kind.AT_OR_ABOVE, 10_101, 0, Alert.NEVER);
        trade(10_100, 10_101);
        triggered();
        assertEquals(1, awaitState(Trigger.State.DELIVERED).attempts(), posted::toString);
        assertEquals(List.of(2L), desk.triggers("ann", 1, 9, false).join().stream().map(Trigger::id).toList());
        desk.subscribe("ann", 1, frame -> told.add(new String(frame, StandardCharsets.UTF_8))).join();
        assertEquals(2, told.size(), told::toString);
        assertTrue(told.get(1).contains("\"triggerId\":2,"), told::toString);
    }

    @Test
    void shouldBoundTheAlertsOfAUser()
    {
        for (int i = 0; i < AlertDesk.ALERTS_OF_USER_MAX; i += 1_000)
        {
            IntStream.range(0, 1_000).mapToObj(more ->
                desk.add("ann", TradeTape.at(Kind.AT_OR_ABOVE, 10_100), 0, Alert.NEVER, ""))
                .toList().forEach(CompletableFuture::join);
        }
        final CompletionException refused = assertThrows(CompletionException.class,
            () -> add(Kind.AT_OR_ABOVE, 10_100, 0, Alert.NEVER));
        assertEquals("TOO_MANY_ALERTS", ((ApiException)refused.getCause()).code());
    }
}
