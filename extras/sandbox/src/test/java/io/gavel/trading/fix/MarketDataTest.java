package io.gavel.trading.fix;

import io.gavel.client.NewOrder;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import quickfix.ConfigError;
import quickfix.FieldNotFound;
import quickfix.Group;
import quickfix.Message;
import quickfix.field.MDEntryID;
import quickfix.field.MDEntryPx;
import quickfix.field.MDEntrySize;
import quickfix.field.MDEntryType;
import quickfix.field.MDReqID;
import quickfix.field.MDUpdateAction;
import quickfix.field.NoMDEntries;
import quickfix.field.NumberOfOrders;
import quickfix.field.Symbol;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

@Timeout(300)
class MarketDataTest
{
    private static final AtomicInteger SESSIONS = new AtomicInteger();
    private static final String BOOK = "|267=2|269=0|269=1|146=1|55=AAPL";

    @TempDir
    private static Path directory;
    private static TradedVenue venue;
    private static ClientGateway gateway;

    private final TradedVenue.Trader buyer = venue.trader();
    private final TradedVenue.Trader seller = venue.trader();

    @BeforeAll
    static void launch()
    {
        venue = new TradedVenue(new SandboxCore());
        gateway = CheckedClient.launch(venue, directory);
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(gateway, venue);
    }

    @AfterEach
    void emptyTheBook()
    {
        List.of(buyer, seller)
            .forEach(trader -> gateway.service().trading().cancelAll(trader.participantId(), 0, null).join());
    }

    @ParameterizedTest
    @EnumSource
    void shouldBuildTheVenuesBookFromIncrements(final FixVersion version) throws Exception
    {
        final Random random = new Random(version.ordinal());
        try (CheckedClient client = logOn(version))
        {
            place(Side.BUY, 1, 299);
            client.ask("35=V|262=all|263=1|264=0|265=1" + BOOK, "35=W|262=all");
            client.ask("35=V|262=top|263=1|264=3|265=1" + BOOK, "35=W|262=top");
            client.ask("35=V|262=full|263=1|264=3|265=0" + BOOK, "35=W|262=full");
            for (int round = 0; round < 8; round++)
            {
                for (int i = 0; i < 8; i++)
                {
                    place(Side.BUY, 1 + random.nextInt(9), 293 + random.nextInt(10));
                    place(Side.SELL, 1 + random.nextInt(9), 298 + random.nextInt(10));
                }
                buyer.sdk().cancelOrder(buyer.sdk().openOrders(buyer.accountId()).join().get(0).orderId()).join();
                final List<?> expected = List.of(venueBook(Integer.MAX_VALUE), venueBook(3), venueBook(3));
                client.await(expected, message -> expected.equals(
                    Stream.of("all", "top", "full").map(id -> assertDoesNotThrow(() -> book(client, id))).toList()));
            }
            assertEquals(List.of("W"), types(client, "full").distinct().toList());
            assertEquals(List.of("X"), types(client, "all").skip(1).distinct().toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldTellTradesWithTheirCorrectionsAndBusts(final FixVersion version) throws Exception
    {
        try (CheckedClient client = logOn(version))
        {
            client.ask("35=V|262=t|263=1|264=1|267=1|269=2|146=1|55=AAPL", "35=W|262=t");
            place(Side.BUY, 17, 300);
            place(Side.SELL, 17, 300);
            final long matchId = Long.parseLong(client.await("279=0|269=2|270=300.00|271=17").get(MDEntryID.FIELD));
            client.ask("35=V|262=last|263=1|264=1|265=0|267=1|269=2|146=1|55=AAPL", "35=W|269=2|271=17");
            done(venue.operator().ledger().correctTrade(matchId, "AAPL", new BigDecimal("299"), BigDecimal.TEN));
            client.await("279=1|270=299.00|271=10|278=" + matchId);
            done(venue.operator().ledger().bustTrade(matchId, "AAPL"));
            client.await("279=2|285=0|278=" + matchId);
        }
    }

    @Test
    void shouldRejectWhatItDoesNotServe() throws Exception
    {
        try (CheckedClient client = logOn(FixVersion.FIX44))
        {
            client.ask("35=V|262=a|263=1|264=0|267=1|269=0|146=2|55=AAPL|55=NONE", "35=Y|281=0");
            client.ask("35=V|262=a|263=1|264=-1" + BOOK, "35=Y|281=5");
            client.ask("35=V|262=a|263=1|264=0|266=N" + BOOK, "35=Y|281=7");
            client.ask("35=V|262=a|263=1|264=0|267=1|269=4|146=1|55=AAPL", "35=Y|281=8");
            client.ask("35=V|262=a|263=2|264=0" + BOOK, "35=Y");
            client.ask("35=V|262=a|263=1|264=0" + BOOK, "35=W");
            client.ask("35=V|262=a|263=1|264=0" + BOOK, "35=Y|281=1");
        }
    }

    @Test
    void shouldBoundTheSubscriptionsToOneSymbol() throws Exception
    {
        try (CheckedClient client = logOn(FixVersion.FIX44))
        {
            for (int i = 0; i < 16; i++)
            {
                client.ask("35=V|262=s" + i + "|263=1|264=0" + BOOK, "35=W|262=s" + i);
            }
            client.ask("35=V|262=more|263=1|264=0" + BOOK, "35=Y|262=more|281=2");
            client.ask("35=V|262=other|263=1|264=0" + BOOK.replace("AAPL", "BTC/USD"), "35=W|262=other");
        }
    }

    @Test
    void shouldSendNothingAfterASnapshotOrTheEndOfASubscription() throws Exception
    {
        try (CheckedClient client = logOn(FixVersion.FIX44))
        {
            client.ask("35=V|262=ended|263=1|264=0" + BOOK, "35=W|262=ended");
            client.send("35=V|262=ended|263=2|264=0" + BOOK);
            client.ask("35=V|262=on|263=1|264=0" + BOOK, "35=W|262=on");
            client.wire.clear();
            for (final int price : List.of(280, 281))
            {
                place(Side.BUY, 1, price);
                client.await("262=on|270=" + price + ".00");
            }
            assertEquals(List.of("on"), client.wire.stream().map(each -> each.get(MDReqID.FIELD)).distinct().toList());
        }
    }

    @Test
    void shouldEndSubscriptionsWhenMarketDataIsAway() throws Exception
    {
        try (CheckedClient client = logOn(FixVersion.FIX44))
        {
            client.ask("35=V|262=a|263=1|264=0" + BOOK, "35=W");
            venue.withoutMarketData(() -> place(Side.BUY, 1, 282));
            client.await("35=Y|262=a");
            awaitMarketData(client);
            client.ask("35=V|262=a|263=1|264=0" + BOOK, "262=a|270=282.00");
        }
    }

    @Test
    void shouldListInstrumentsInEveryVersion() throws Exception
    {
        try (CheckedClient old = logOn(FixVersion.FIX42); CheckedClient usual = logOn(FixVersion.FIX44);
            CheckedClient newest = logOn(FixVersion.FIX50SP2))
        {
            old.ask("35=c|320=a|321=3", "35=d|393=2|55=BTC/USD|58=tick 0.1 lot 0.001");
            old.ask("35=c|320=a|321=3|55=NONE", "35=d|393=0|323=6");
            usual.ask("35=x|320=a|559=4", "35=y|560=0|146=2|55=AAPL|55=BTC/USD|561=0.001|893=Y");
            usual.ask("35=x|320=a|559=0|55=NONE", "35=y|560=2");
            usual.ask("35=x|320=a|559=2", "35=y|560=1");
            newest.ask("35=x|320=a|559=0|55=AAPL", "35=y|146=1|969=0.01");
        }
    }

    private CheckedClient logOn(final FixVersion version) throws IOException, ConfigError
    {
        final String compId = "MD" + SESSIONS.incrementAndGet();
        new SessionRegistry(directory).put(CheckedClient.session(compId, buyer));
        final CheckedClient client = new CheckedClient(gateway, compId, version, CheckedClient.key(buyer));
        awaitMarketData(client);
        return client;
    }

    static void awaitMarketData(final CheckedClient client)
    {
        await().atMost(Duration.ofSeconds(60))
            .until(() -> "W".equals(client.ask("35=V|262=once|263=0|264=0" + BOOK, "262=once").type()));
    }

    private void place(final Side side, final long quantity, final int price)
    {
        final TradedVenue.Trader trader = Side.BUY == side ? buyer : seller;
        assertFalse(trader.sdk().placeOrder(NewOrder.limit("AAPL", side, quantity, BigDecimal.valueOf(price))
            .account(trader.accountId())).join().isRejected());
    }

    /** From the node's open orders: quantity and number of orders by price, which is negative for bids. */
    private Map<Integer, List<Integer>> venueBook(final int depth)
    {
        final Map<Integer, List<Integer>> book = new TreeMap<>();
        for (final TradedVenue.Trader trader : List.of(buyer, seller))
        {
            final Map<Integer, List<Integer>> side = new TreeMap<>();
            trader.sdk().openOrders(trader.accountId()).join().forEach(order -> side.merge(
                order.price().intValueExact() * (trader == buyer ? -1 : 1), List.of(order.leavesQty().intValue(), 1),
                (sum, one) -> List.of(sum.get(0) + one.get(0), sum.get(1) + 1)));
            side.keySet().stream().limit(depth).forEach(price -> book.put(price, side.get(price)));
        }
        return book;
    }

    private static Map<Integer, List<Integer>> book(final CheckedClient client, final String id) throws FieldNotFound
    {
        final Map<Integer, List<Integer>> book = new TreeMap<>();
        for (final Message message : client.received)
        {
            if (!id.equals(message.getString(MDReqID.FIELD)))
            {
                continue;
            }
            if (message.isSetField(Symbol.FIELD))
            {
                book.clear();
            }
            for (final Group entry : message.getGroups(NoMDEntries.FIELD))
            {
                final int price = entry.getDecimal(MDEntryPx.FIELD).intValueExact() *
                    (MDEntryType.BID == entry.getChar(MDEntryType.FIELD) ? -1 : 1);
                final String action = entry.getOptionalString(MDUpdateAction.FIELD).orElse("0");
                final List<Integer> old = "2".equals(action) ? book.remove(price) :
                    book.put(price, List.of(entry.getInt(MDEntrySize.FIELD), entry.getInt(NumberOfOrders.FIELD)));
                assertEquals("0".equals(action), null == old, message::toString);
            }
        }
        return book;
    }

    private static Stream<String> types(final CheckedClient client, final String id)
    {
        return client.wire.stream()
            .filter(message -> !message.isSent() && id.equals(message.get(MDReqID.FIELD))).map(FixClient.Wire::type);
    }
}
