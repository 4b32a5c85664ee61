package io.gavel.gateway.outside;

import io.gavel.gateway.book.BookLevel;
import io.gavel.gateway.book.Markets;
import io.gavel.gateway.book.OutsideListings;
import io.gavel.gateway.book.OutsideMarket;
import io.gavel.gateway.book.OutsideMarket.Condition;
import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.itch.ItchStock;
import io.gavel.itch.ItchType;
import io.gavel.itch.receiver.ScriptedFeed;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.settings.GatewayConfigurationException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

import static io.gavel.itch.ItchField.*;
import static io.gavel.itch.receiver.ScriptedFeed.HOST;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.*;

class ItchHandlerTest
{
    private final OutsideMarkets outside = new OutsideMarkets();
    private final ScriptedFeed venue = new ScriptedFeed("2612010000", "AAPL", "DOGE/U~2");
    @TempDir
    private Path directory;
    private Feed feed;
    private int port;
    private int sent;

    @BeforeEach
    void connect() throws IOException
    {
        try (DatagramSocket free = new DatagramSocket(new InetSocketAddress(HOST, 0)))
        {
            port = free.getLocalPort();
        }
        feed = new Feed(read("lines=" + HOST + ":" + port, "silence.seconds=600").venues().get(0), outside,
            Clock.systemUTC(), () -> {});
        feed.doWork(System.nanoTime());
    }

    @AfterEach
    void close()
    {
        feed.close();
    }

    @Test
    void shouldPassOnLevelsTradesHaltsAndAuctions() throws IOException
    {
        final long bid = venue.add(1, 'B', 3_201_400, 100);
        venue.add(1, 'B', 3_201_400, 50);
        venue.add(2, 'S', 1_200, 7);
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());
        assertEquals(List.of("32014x150"), levels("AAPL", Side.BUY));
        assertEquals(List.of("12x7"), levels("DOGE/USDT", Side.SELL));

        venue.append(ItchType.ORDER_EXECUTED, 1).put(REFERENCE, bid).put(SHARES, 30).put(MATCH_NUMBER, 9);
        venue.action(1, 'H', "HALT");
        send(() -> TradingPhase.HALTED == market("AAPL").market().state().phase());
        assertEquals(List.of("32014x120"), levels("AAPL", Side.BUY));
        assertEquals(Side.SELL, market("AAPL").market().lastTrade().aggressorSide());
        assertEquals(30, market("AAPL").market().lastTrade().lots());

        venue.action(1, 'Q', "OPEN");
        venue.append(ItchType.ORDER_EXECUTED_WITH_PRICE, 1).put(REFERENCE, bid).put(SHARES, 70).put(PRINTABLE, 'N')
            .put(PRICE, 3_201_000);
        venue.append(ItchType.CROSS_TRADE, 1).put(CROSS_SHARES, 70).put(PRICE, 3_201_000).put(MATCH_NUMBER, 10);
        send(() -> TradingPhase.OPENING_AUCTION == market("AAPL").market().state().phase());
        assertEquals(32_010, market("AAPL").market().lastTrade().priceTicks());
        assertNull(market("AAPL").market().lastTrade().aggressorSide());
    }

    @Test
    void shouldHaltByOperationalHaltsAndCircuitBreakersAndCountWhatHasNoEffect() throws IOException
    {
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());
        venue.append(ItchType.OPERATIONAL_HALT, 1).put(MARKET_CODE, 'Q').put(HALT_ACTION, 'H');
        send(() -> TradingPhase.HALTED == market("AAPL").market().state().phase());
        assertEquals(TradingPhase.CONTINUOUS, market("DOGE/USDT").market().state().phase());

        venue.append(ItchType.MWCB_STATUS, 0).put(BREACHED_LEVEL, '1');
        send(() -> TradingPhase.HALTED == market("DOGE/USDT").market().state().phase());

        venue.append(ItchType.LULD_AUCTION_COLLAR, 1);
        venue.append(ItchType.SYSTEM_EVENT, 0).put(EVENT_CODE, 'E');
        send(() -> TradingPhase.CLOSED == market("AAPL").market().state().phase());
        feed.doWork(System.nanoTime() + Duration.ofSeconds(1).toNanos());
        assertEquals(Map.of("J", 1L), feed.status().withoutEffect());
    }

    @Test
    void shouldCountTimestampsFromTheMidnightOfTheFeedsZone() throws IOException
    {
        feed.close();
        feed = new Feed(read("lines=" + HOST + ":" + port, "zone=America/New_York").venues().get(0), outside,
            Clock.fixed(Instant.parse("2026-12-01T05:00:02Z"), ZoneOffset.UTC), () -> {});
        feed.doWork(System.nanoTime());
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());

        venue.add(1, 'B', 100, 5);
        send(() -> null != feed.status().lagMs());

        assertEquals(2_000, feed.status().lagMs());
        assertTrue(refusal("lines=" + HOST + ":" + port, "zone=NewYork").contains("north.zone"));
    }

    @Test
    void shouldLeaveMarketsOutDuringAGap() throws IOException
    {
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());
        venue.add(1, 'S', 3_203_000, 100);
        ScriptedFeed.send(port, venue.heartbeat());
        pollUntil(() -> Condition.GAPPED == market("AAPL").condition());

        send(() -> Condition.CURRENT == market("AAPL").condition());
        assertEquals(List.of("32030x100"), levels("AAPL", Side.SELL));
    }

    @Test
    void shouldShowALevelAgainThatWasBeyondTheDepth() throws IOException
    {
        long best = 0;
        for (int ticks = 1; ticks <= OutsideMarket.LEVELS_MAX + 1; ticks++)
        {
            best = venue.add(1, 'B', 100L * ticks, 1);
            if (1 == ticks % 1_000)
            {
                final String top = ticks + "x1";
                send(() -> null != market("AAPL") && levels("AAPL", Side.BUY).contains(top));
            }
        }

        venue.append(ItchType.ORDER_DELETE, 1).put(REFERENCE, best);
        send(() -> levels("AAPL", Side.BUY).get(0).equals(OutsideMarket.LEVELS_MAX + "x1"));

        assertEquals(1, market("AAPL").market().book().level(Side.BUY, 1).lots());
    }

    @Test
    void shouldFollowARenameAndANewListingOfTheSymbol() throws IOException
    {
        venue.add(1, 'B', 100, 5);
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());
        venue.list(1, "PEAR");
        send(() -> null != market("PEAR"));
        assertEquals(Condition.STALE, market("AAPL").condition());
        assertEquals(List.of("1x5"), levels("PEAR", Side.BUY));

        venue.list(3, "PEAR");
        venue.add(1, 'B', 200, 6);
        venue.add(3, 'S', 300, 7);
        send(() -> !levels("PEAR", Side.SELL).isEmpty());
        assertEquals(List.of(), levels("PEAR", Side.BUY));
    }

    @Test
    void shouldNotCountARenamedSymbolAsStale() throws IOException
    {
        send(() -> null != market("AAPL") && Condition.CURRENT == market("AAPL").condition());
        venue.list(1, "PEAR");
        send(() -> null != market("PEAR"));

        feed.doWork(System.nanoTime() + Duration.ofSeconds(1).toNanos());
        assertEquals(List.of(), feed.status().stale());
    }

    @Test
    void shouldKeepItsMarketWhereAnOpeningAlsoListsAFormerTick() throws IOException
    {
        final OutsideMarket known = outside.list("NORTH", "AAPL", new BigDecimal("0.05"), BigDecimal.ONE);
        new ItchStock(3, "AAPL", 4, 500, 0, 1).encode(venue.append(ItchType.STOCK_DIRECTORY, 3));

        send(() -> Condition.CURRENT == market("AAPL").condition());

        assertSame(known, market("AAPL"));
    }

    @Test
    void shouldServeTheMarketsOfBeforeARestartUntilTheVenueIsHeard() throws IOException
    {
        final OutsideMarkets before = stored();
        before.list("NORTH", "AAPL", 2, 0);
        before.list("NORTH", "AAPL", 3, 0);
        before.list("SOUTH", "MSFT", 2, 0);

        final OutsideMarkets after = stored();
        new Feed(read("lines=" + HOST + ":" + port).venues().get(0), after, Clock.systemUTC(), () -> {}).close();

        assertEquals(List.of("ALL:AAPL 0.001 STALE", "NORTH:AAPL 0.001 STALE"), after.all().stream()
            .map(each -> each.instrument().symbol() + " " + each.instrument().tick() + " " + each.outside().condition())
            .toList());
    }

    private OutsideMarkets stored() throws IOException
    {
        return new OutsideMarkets(null, new Markets(null), new OutsideListings(directory), Clock.systemUTC());
    }

    @Test
    void shouldNameAWrongKeyWithoutShowingAPassword()
    {
        assertTrue(refusal("orders.max=5").contains("north.lines is missing"));
        assertTrue(refusal("lines=239.1.1.1:31000").contains("a multicast line needs a network interface"));
        final String refusal = refusal("lines=" + HOST + ":" + port, "snapshot.password=muchtoolongsecret");
        assertTrue(refusal.contains("north.snapshot.password") && !refusal.contains("secret"), refusal);
    }

    private String refusal(final String... keys)
    {
        return assertThrows(GatewayConfigurationException.class, () -> read(keys)).getMessage();
    }

    private FeedsFile read(final String... keys) throws IOException
    {
        return FeedsFile.read(Files.writeString(directory.resolve("feeds.properties"),
            "north.kind=itch\nnorth.symbols=*,DOGE/U~2=DOGE/USDT\nnorth." + String.join("\nnorth.", keys)));
    }

    private void send(final BooleanSupplier effect) throws IOException
    {
        ScriptedFeed.send(port, venue.packet(sent + 1, venue.size()));
        sent = venue.size();
        pollUntil(effect);
    }

    private void pollUntil(final BooleanSupplier condition)
    {
        await().pollInSameThread().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofSeconds(20)).until(() ->
        {
            feed.doWork(System.nanoTime());
            return condition.getAsBoolean();
        });
    }

    private OutsideMarket market(final String symbol)
    {
        return outside.find("NORTH:" + symbol);
    }

    private List<String> levels(final String symbol, final Side side)
    {
        final List<BookLevel> levels = market(symbol).market().book().levels(side, 10);
        return levels.stream().map(level -> level.priceTicks() + "x" + level.lots()).toList();
    }
}
