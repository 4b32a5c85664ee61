package io.gavel.ops.replay;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.itch.ItchWriter;
import io.gavel.ops.venue.Shares;
import io.gavel.reference.FlowCommand;
import io.gavel.reference.FlowGenerator;
import io.gavel.reference.FlowShape;
import io.gavel.reference.ReferenceMatcher;
import io.gavel.sandbox.Market;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.ExecType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class PlaybackTest
{
    private static final long CENT = 100;

    @TempDir
    private Path directory;

    @Test
    void shouldEndTheRealMorningWithItsRecordedBook() throws Exception
    {
        assertEndsWithRecordedBook(RealMorning.fileOrSkip());
    }

    @Test
    void shouldEndAMadeUpMorningWithItsRecordedBook() throws Exception
    {
        assertEndsWithRecordedBook(SyntheticMorning.write(directory.resolve("morning"), 1, 1_000));
    }

    @Test
    void shouldNotReplayAShareAsTheCoinOfItsName() throws Exception
    {
        final Recording recording = Recording.read(SyntheticMorning.write(directory.resolve("morning"), 1, 100), null);
        try (Sandbox sandbox = Sandbox.start())
        {
            sandbox.list(Market.of("AAPL/USD"));

            assertEquals("the share AAPL would be the asset AAPL that AAPL/USD trades: list AAPL in the market file, " +
                "and name its base",
                assertThrows(CommandFailure.class, () -> Playback.join(sandbox, recording)).getMessage());
        }
    }

    private static void assertEndsWithRecordedBook(final Path file) throws Exception
    {
        final RecordedMorning morning = RecordedMorning.read(file, new RecordedMorning.StockChoice(null, null));
        try (Sandbox sandbox = Sandbox.start())
        {
            final Playback playback = Playback.join(sandbox, Recording.read(file, null));
            assertFalse(playback.isOver());
            sandbox.clock().advance(Duration.ofHours(5));

            assertTrue(playback.isOver());
            assertEquals(Map.of(), playback.refusals());
            assertEquals(Stream.of(Side.BUY, Side.SELL).flatMap(side -> morning.resting(side).stream())
                .map(order -> "AAPL " + order.side() + " " + order.shares() + "@" + order.priceMinor() / CENT)
                .sorted().toList(), book(sandbox));
        }
    }

    @ParameterizedTest
    @CsvSource({"SELL,600", "BUY,2600", "BUY,4200", "SELL,7000"})
    void shouldFillAnOrderInTheRealMorningExactlyWhenTheQueueBeforeItIsGone(final Side side, final int messages)
        throws Exception
    {
        assertFilledWhenTheQueueIsGone(RealMorning.fileOrSkip(), side, messages);
    }

    @ParameterizedTest
    @CsvSource({"BUY,100", "SELL,200", "BUY,300", "SELL,400"})
    void shouldFillAnOrderInAMadeUpMorningExactlyWhenTheQueueBeforeItIsGone(final Side side, final int messages)
        throws Exception
    {
        assertFilledWhenTheQueueIsGone(SyntheticMorning.write(directory.resolve("morning"), 2, 1_000), side, messages);
    }

    /** Joins the best price after so many messages. When it must be filled is read from the file, without matching. */
    private void assertFilledWhenTheQueueIsGone(final Path file, final Side side, final int count) throws Exception
    {
        final List<ItchMessage> messages = messages(file);
        final long firstNs = messages.stream().filter(ItchMessage.AddOrder.class::isInstance).findFirst().orElseThrow()
            .header().timestampNs();
        final long joinNs = messages.get(count).header().timestampNs();
        final RecordedBook book = new RecordedBook();
        int next = 0;
        while (messages.get(next).header().timestampNs() <= joinNs)
        {
            book.onMessage(messages.get(next++));
        }
        final long price = book.resting(side).get(0).priceMinor();
        final List<Long> queue = book.resting(side).stream()
            .filter(order -> order.priceMinor() == price).map(RecordedOrder::reference).toList();
        while (!reaches(messages.get(next), book, side, price, queue))
        {
            book.onMessage(messages.get(next++));
        }
        assertTrue(book.resting(side).stream().noneMatch(order -> queue.contains(order.reference())));
        final long fillNs = messages.get(next).header().timestampNs();

        try (Sandbox sandbox = Sandbox.start())
        {
            Playback.join(sandbox, Recording.read(file, null));
            sandbox.clock().advance(Duration.ofNanos(joinNs - firstNs));
            place(sandbox, NewOrder.limit("AAPL", side, 1, RecordedMorning.MONEY.toDecimal(price)));

            sandbox.clock().advance(Duration.ofNanos(fillNs - joinNs - 1));
            assertEquals(List.of(), fillPrices(sandbox));
            sandbox.clock().advance(Duration.ofNanos(1));
            assertEquals(List.of(price / CENT), fillPrices(sandbox));
        }
    }

    /** Whether it executes an order behind the user's, or adds one on the other side that meets his price. */
    private static boolean reaches(
        final ItchMessage message, final RecordedBook book, final Side side, final long price, final List<Long> queue)
        throws IOException
    {
        final long sign = Side.BUY == side ? 1 : -1;
        if (message instanceof ItchMessage.OrderExecuted executed)
        {
            final RecordedOrder order = book.order(executed);
            return order.side() == side && sign * order.priceMinor() <= sign * price &&
                !queue.contains(order.reference());
        }
        if (message instanceof ItchMessage.OrderReplaced replaced)
        {
            return book.order(replaced).side() != side && sign * replaced.priceMinor() <= sign * price;
        }
        return message instanceof ItchMessage.AddOrder add &&
            add.side() != side && sign * add.priceMinor() <= sign * price;
    }

    @Test
    void shouldGoOnFromWhatAUserHasChanged() throws Exception
    {
        final Path file = Files.write(directory.resolve("morning"), new ItchWriter(13, "AAPL").directory()
            .add(1, Side.SELL, 100, 1_000_000).add(2, Side.SELL, 100, 1_000_000).add(3, Side.SELL, 9, 1_000_000)
            .at(2_000).delete(1).reduce(2, 60).at(3_000).execute(2, 5).bytes());
        try (Sandbox sandbox = Sandbox.start())
        {
            final Playback playback = Playback.join(sandbox, Recording.read(file, "AAPL"));
            place(sandbox, NewOrder.limit("AAPL", Side.BUY, 150, "100.00"));
            sandbox.clock().advance(Duration.ofSeconds(1));

            // The user took the first order and more of the second than stayed, so the execution met the third.
            assertEquals(List.of("AAPL SELL 4@10000"), book(sandbox));
            assertEquals("replayed 6 of 6 commands; refused: {UNKNOWN_ORDER=1}", playback.toString());
        }
    }

    @ParameterizedTest
    // The other shapes of flow have orders that are worth more than a venue can count.
    @ValueSource(longs = {2, 5, 6, 11})
    void shouldEndAFlowWithTheBooksOfTheNaiveMatcher(final long seed) throws Exception
    {
        final List<FlowCommand> flow = FlowGenerator.flow(seed, FlowShape.of(seed), 500);
        final ReferenceMatcher naive = new ReferenceMatcher(report -> {});
        flow.forEach(naive::onCommand);
        final Recording recording = Recording.read(flow(flow.stream().map(FlowCommand::toCsv)), null);
        try (Sandbox sandbox = Sandbox.start())
        {
            final Playback playback = Playback.join(sandbox, recording);
            sandbox.clock().advance(Duration.ofSeconds(5));

            assertEquals(recording.symbols().stream().filter(symbol -> null != naive.book(symbol))
                .flatMap(symbol -> Stream.of(Side.BUY, Side.SELL).flatMap(side -> naive.book(symbol).orders(side)
                    .stream().map(order -> symbol + " " + side + " " + order.quantity() + "@" + order.price())))
                .sorted().toList(), book(sandbox), playback::toString);
        }
    }

    @Test
    void shouldCountWhatAHaltRefuses() throws Exception
    {
        try (Sandbox sandbox = Sandbox.start())
        {
            final Playback playback = Playback.join(sandbox,
                Recording.read(flow(Stream.of("1,NEW,X,a,BUY,5,1,GTC", "2,NEW,X,b,BUY,5,1,GTC")), null));
            sandbox.operator().day().halt("X").join();
            sandbox.clock().advance(Duration.ofMillis(10));

            assertEquals(Map.of(RejectReason.INSTRUMENT_HALTED, 1), playback.refusals());
        }
    }

    @Test
    void shouldSayWhatIsWrongWithAFile() throws Exception
    {
        assertUnreadable("no such file", directory.resolve("none"), null);
        assertUnreadable("is a directory", directory, null);
        assertUnreadable("is empty", Files.createFile(directory.resolve("empty")), null);
        assertUnreadable("has no orders", flow(Stream.of()), null);
        assertUnreadable("line 2", flow(Stream.of("1,NEW,X,a,UP,5,1,GTC")), null);
        assertUnreadable("is an order flow", flow(Stream.of()), "X");
        assertUnreadable("more than 500000",
            flow(Stream.generate(() -> "1,CANCEL,X,a,,,,").limit(Recording.FLOW_COMMANDS_MAX + 1)), null);
        assertUnreadable("has no stock for", SyntheticMorning.write(directory.resolve("morning"), 1, 10), "MSFT");
    }

    @Test
    void shouldRefuseAnInstrumentWhoseTickIsTooCoarse() throws Exception
    {
        final Recording recording = Recording.read(SyntheticMorning.write(directory.resolve("morning"), 1, 10), null);
        try (Sandbox sandbox = Sandbox.start())
        {
            Shares.list(sandbox.operator(), "AAPL", new BigDecimal("0.05"));

            assertEquals("AAPL is listed with ticks of 0.05 and lots of 1, but the file needs ticks of 0.01 and lots " +
                "of 1", assertThrows(CommandFailure.class, () -> Playback.join(sandbox, recording)).getMessage());
        }
    }

    private static void assertUnreadable(final String text, final Path file, final String stock)
    {
        final String message = assertThrows(IOException.class, () -> Recording.read(file, stock)).getMessage();
        assertTrue(message.contains(text), message);
    }

    private Path flow(final Stream<String> lines) throws IOException
    {
        return Files.writeString(
            directory.resolve("flow.csv"), lines.collect(Collectors.joining("\n", FlowCommand.HEADER + "\n", "")));
    }

    private static void place(final Sandbox sandbox, final NewOrder order)
    {
        assertFalse(sandbox.trader("user").place(order.timeInForce(TimeInForce.GTC)).join().isRejected());
    }

    private static List<Long> fillPrices(final Sandbox sandbox)
    {
        return sandbox.trader("user").reports().stream().filter(report -> ExecType.TRADE == report.execType())
            .map(ExecutionReport::lastPxTicks).toList();
    }

    private static List<ItchMessage> messages(final Path file) throws IOException
    {
        final List<ItchMessage> messages = new ArrayList<>();
        try (ItchReader reader = ItchReader.open(file))
        {
            for (ItchMessage message = reader.next(); null != message; message = reader.next())
            {
                messages.add(message);
            }
        }
        return messages;
    }

    private static List<String> book(final Sandbox sandbox)
    {
        final GavelClient operator = sandbox.operatorClient();
        return operator.accounts().join().stream()
            .flatMap(account -> operator.openOrders(account.accountId()).join().stream())
            .map(PlaybackTest::describe).sorted().toList();
    }

    private static String describe(final OpenOrder order)
    {
        return order.symbol() + " " + order.side() + " " + order.leavesQtyLots() + "@" + order.priceTicks();
    }
}
