package io.gavel.sandbox;

import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.trading.DialectClient;
import io.gavel.trading.TextSocket;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static io.gavel.sandbox.ShardedVenue.accepted;
import static io.gavel.sandbox.ShardedVenue.done;
import static io.gavel.trading.DialectClient.ok;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The figures that Binance's and Alpaca's answers give are true ones. */
@Timeout(120)
@Tag("slow")
class DialectFiguresTest
{
    private static final String[] TICKER = {"openPrice", "highPrice", "lowPrice", "lastPrice", "volume", "quoteVolume",
        "count", "prevClosePrice", "priceChange"};

    private Sandbox sandbox;
    private SandboxGateways gateways;
    private Access access;
    private DialectClient client;
    private Trader ann;
    private Trader bob;

    private void start(final Sandbox empty)
    {
        sandbox = empty;
        sandbox.list(Market.of("AAPL"));
        ann = sandbox.trader("ann");
        bob = sandbox.trader("bob");
        gateways = SandboxGateways.start(sandbox);
        access = gateways.access("ann");
        client = new DialectClient(access.url(), new TradedVenue.Trader(0, 0, access.apiKey(), access.secret(), null));
    }

    @AfterEach
    void close()
    {
        CloseHelper.closeAll(gateways, sandbox);
    }

    @Test
    void shouldCoverTheLast24HoursInTheTicker()
    {
        start(Sandbox.start());
        sandbox.clock().advance(Duration.ofMinutes(7));
        trade(Side.BUY, 1, "90");
        sandbox.clock().advance(Duration.ofMinutes(2));
        final long firstId = trade(Side.BUY, 2, "100");
        sandbox.clock().advance(Duration.ofHours(20));
        trade(Side.SELL, 3, "120");
        sandbox.clock().advance(Duration.ofHours(4));
        final long lastId = trade(Side.BUY, 4, "110");

        final JsonNode ticker = ticker();
        assertEquals("100 120 100 110 9 1000 3 90 10", numbers(ticker, TICKER));
        assertEquals(firstId + " " + lastId, numbers(ticker, "firstId", "lastId"));

        sandbox.clock().advance(Duration.ofMinutes(1));
        assertEquals("120 120 110 110 7 800 2 100 -10", numbers(ticker(), TICKER));

        sandbox.clock().advance(Duration.ofHours(25));
        assertEquals("110 110 110 110 0 0 0 110 0", numbers(ticker(), TICKER));
    }

    @Test
    void shouldMoveTheWindowOfATickersStream() throws IOException, InterruptedException
    {
        start(Sandbox.start());
        trade(Side.BUY, 2, "100");
        sandbox.clock().advance(Duration.ofHours(23));
        try (TextSocket stream =
            new TextSocket(access.url() + "/ws", "{`id`:1,`method`:`SUBSCRIBE`,`params`:[`aaplusd@ticker`]}"))
        {
            awaitTicker(stream, "100 100 2 0");
            trade(Side.BUY, 3, "105");
            awaitTicker(stream, "100 105 5 0");
            sandbox.clock().advance(Duration.ofMinutes(61));
            awaitTicker(stream, "105 105 3 100");
        }
    }

    @Test
    void shouldKeepTheTickerAndTheKlinesOverAMoveToAnotherShard()
    {
        start(Sandbox.startWithShards(Sandbox.START, 0, 2));
        trade(Side.BUY, 2, "100");
        done(sandbox.operatorClient().shards().move("AAPL", 1));
        sandbox.operatorClient().shards().settled().join();
        await().untilAsserted(() -> assertEquals("100 100 100 100 2 200 1 0 0", numbers(ticker(), TICKER)));

        trade(Side.BUY, 3, "105");

        await().untilAsserted(() -> assertEquals("100 105 100 105 5 515 2 0 5", numbers(ticker(), TICKER)));
        assertEquals("5 515", takerVolumes("1m"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldGiveTheTickersOfManySymbols(final int shards)
    {
        start(1 == shards ? Sandbox.start() : Sandbox.startWithShards(Sandbox.START, 0, shards));
        final List<String> symbols = IntStream.range(0, 250).mapToObj(number -> "S" + number).toList();
        symbols.forEach(symbol -> sandbox.list(Market.of(symbol)));
        final Trader carl = sandbox.trader("carl");
        final Trader dora = sandbox.trader("dora");
        final SplittableRandom random = new SplittableRandom(Long.getLong("tickers.seed", 1));
        final Map<String, List<Deal>> deals = new HashMap<>();
        // Those of the first round are before the window.
        for (int round = 0; round < 4; round++)
        {
            for (int i = 0; i < 150; i++)
            {
                final String symbol = symbols.get(random.nextInt(symbols.size()));
                final Deal deal = new Deal(round > 0, random.nextInt(90, 110), random.nextInt(1, 10));
                accepted(carl.place(NewOrder.limit(symbol, Side.SELL, deal.quantity, Long.toString(deal.price))));
                accepted(dora.place(NewOrder.limit(symbol, Side.BUY, deal.quantity, Long.toString(deal.price))));
                deals.computeIfAbsent(symbol + "USD", any -> new ArrayList<>()).add(deal);
            }
            sandbox.clock().advance(Duration.ofHours(7));
        }
        final Map<String, String> expected = Stream.concat(Stream.of("AAPL"), symbols.stream())
            .map(each -> each + "USD")
            .collect(Collectors.toMap(name -> name, name -> naiveTicker(deals.getOrDefault(name, List.of()))));

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertEquals(expected, get("ticker/24hr")
            .valueStream()
            .collect(Collectors.toMap(each -> each.get("symbol").asString(), each -> numbers(each, TICKER)))));
    }

    private record Deal(boolean isInWindow, long price, long quantity)
    {
    }

    private static String naiveTicker(final List<Deal> all)
    {
        final long before =
            all.reversed().stream().filter(deal -> !deal.isInWindow).mapToLong(Deal::price).findFirst().orElse(0);
        final List<Deal> deals = all.stream().filter(Deal::isInWindow).toList();
        final List<Long> prices = deals.isEmpty() ? List.of(before) : deals.stream().map(Deal::price).toList();

        return LongStream.of(prices.getFirst(), Collections.max(prices), Collections.min(prices), prices.getLast(),
            deals.stream().mapToLong(Deal::quantity).sum(),
            deals.stream().mapToLong(deal -> deal.price * deal.quantity).sum(), deals.size(), before,
            prices.getLast() - prices.getFirst()).mapToObj(Long::toString).collect(Collectors.joining(" "));
    }

    @Test
    void shouldTellWhatTakersHaveBoughtInAKline()
    {
        start(Sandbox.start());
        trade(Side.BUY, 2, "100");
        trade(Side.SELL, 3, "101");
        final long bustedId = trade(Side.BUY, 4, "102");
        sandbox.clock().advance(Duration.ofMinutes(1));
        trade(Side.BUY, 1, "103");
        assertEquals(List.of("1 103", "7 711", "7 711"), Stream.of("1m", "3m", "1d").map(this::takerVolumes).toList());

        done(sandbox.operator().ledger().bustTrade(bustedId));

        assertEquals("3 303", takerVolumes("1d"));
    }

    @Test
    void shouldShowWhereATrailingStopHasMovedInAlpacasApi()
    {
        start(Sandbox.start());
        trade(Side.BUY, 1, "100");
        final NewOrder stop = NewOrder.stop("AAPL", Side.SELL, 1, BigDecimal.valueOf(95));
        accepted(ann.place(stop.trailing(BigDecimal.valueOf(5)).timeInForce(TimeInForce.GTC)));
        ok(client.alpaca("POST", "orders",
            "{'symbol':'AAPL','qty':'1','side':'sell','type':'trailing_stop','trail_percent':'10'," +
            "'time_in_force':'gtc'}"));

        trade(Side.BUY, 1, "110");

        final JsonNode open = ok(client.alpaca("GET", "orders?direction=asc", ""));
        assertEquals(List.of("105 110", "99 110"),
            List.of(numbers(open.get(0), "stop_price", "hwm"), numbers(open.get(1), "stop_price", "hwm")));
    }

    private long trade(final Side aggressor, final long quantity, final String price)
    {
        accepted(bob.place(NewOrder.limit("AAPL", Side.BUY == aggressor ? Side.SELL : Side.BUY, quantity, price)));
        accepted(ann.place(NewOrder.limit("AAPL", aggressor, quantity, price)));
        sandbox.clock().catchUp();

        return ann.reports().get(ann.reports().size() - 1).matchId();
    }

    private static void awaitTicker(final TextSocket stream, final String expected)
        throws IOException, InterruptedException
    {
        JsonNode event = stream.next();
        while (!event.has("o") || !expected.equals(numbers(event, "o", "c", "v", "x")))
        {
            event = stream.next();
        }
    }

    private JsonNode ticker()
    {
        return get("ticker/24hr?symbol=AAPLUSD");
    }

    private String takerVolumes(final String interval)
    {
        final JsonNode kline = get("klines?symbol=AAPLUSD&limit=1&interval=" + interval).get(0);

        return number(kline.get(9)) + " " + number(kline.get(10));
    }

    private JsonNode get(final String path)
    {
        return ok(client.get("/api/v3/" + path));
    }

    private static String numbers(final JsonNode object, final String... names)
    {
        return Stream.of(names).map(name -> number(object.get(name))).collect(Collectors.joining(" "));
    }

    private static String number(final JsonNode value)
    {
        return new BigDecimal(value.asString()).stripTrailingZeros().toPlainString();
    }
}
