package io.gavel.ops.replay;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.NewOrder;
import io.gavel.itch.ItchType;
import io.gavel.ops.itch.ItchWriter;
import io.gavel.sandbox.Sandbox;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import static io.gavel.schema.Side.BUY;
import static io.gavel.schema.Side.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What the messages beyond plain orders do to a sandbox. */
@Timeout(120)
class ReplayedTypesTest
{
    private static final long SECOND = 1_000_000_000L;

    private final Sandbox sandbox = Sandbox.start();
    private final ItchWriter file = new ItchWriter(1, "ACME").at(0).directory().status("HT")
        .add(1, BUY, 300, 200_400).add(2, BUY, 200, 199_500).add(3, SELL, 400, 201_000).at(SECOND);
    @TempDir
    private Path directory;
    private Playback playback;

    @AfterEach
    void close()
    {
        sandbox.close();
    }

    @Test
    void shouldPrintACrossAtItsPriceAndTakeItsOrdersOutOfTheBook() throws Exception
    {
        file.executeInCross(1, 300, 200_000).match(2).cross(5_000, 200_000).at(2 * SECOND).execute(3, 100);

        playAll();

        assertEquals(List.of("BUY 200@1995", "SELL 300@2010"), book());
        assertBought(5_100, "102010");
    }

    @Test
    void shouldLeaveOutACrossThatWouldTradeWithTheBook() throws Exception
    {
        file.executeInCross(1, 100, 200_400).cross(100, 200_400).at(2 * SECOND).cross(0, 0);

        playAll();

        assertEquals(List.of("BUY 200@1995", "BUY 200@2004", "SELL 400@2010"), book());
        assertBought(0, "0");
        assertEquals("replayed 4 of 4 commands; left out: 1 of H (stock trading action), 2 of Q (cross trade)",
            playback.toString());
    }

    @ParameterizedTest
    @CsvSource({"200500, 100, 2005", "200400, 100, 2004", "200450, 0, 0", "200200, 0, 0"})
    void shouldPrintAnExecutionAtItsOwnPriceOrNotAtAll(final long priceMinor, final long shares, final String cost)
        throws Exception
    {
        file.executeAt(1, 100, priceMinor).reduce(1, 50);

        playAll();

        assertEquals(List.of("BUY 150@2004", "BUY 200@1995", "SELL 400@2010"), book());
        assertBought(shares, cost);
    }

    @Test
    void shouldBustTheTradeThatIsBrokenAndLeaveTheBook() throws Exception
    {
        file.match(7).execute(1, 300).match(8).execute(2, 50).broken().reduce(2, 10).match(9).broken();

        playAll();

        assertEquals(List.of("BUY 140@1995", "SELL 400@2010"), book());
        assertBought(300, "6012");
    }

    @ParameterizedTest
    @CsvSource({
        "HH, HALTED, HT", "HP, VOLATILITY_AUCTION, HT", "HQ, VOLATILITY_AUCTION, HT", "hQH, HALTED, hQT",
        "W1, HALTED, HT", "SE, HALTED, SS", "SA, HALTED, SB", "hBH, VOLATILITY_AUCTION, hBT" })
    void shouldTradeNothingWhileTheStockIsStoppedOrItsBookIsCrossed(
        final String stop, final TradingPhase phase, final String go) throws Exception
    {
        file.status(stop).at(2 * SECOND).add(4, SELL, 100, 200_000).reduce(1, 50).at(3 * SECOND)
            .executeInCross(4, 100, 200_200).executeInCross(1, 250, 200_200).cross(250, 200_200)
            .at(4 * SECOND).status(go);

        play(Duration.ofSeconds(2));
        assertEquals(phase, phase());
        assertEquals(List.of("BUY 200@1995", "BUY 250@2004", "SELL 100@2000", "SELL 400@2010"), book());
        assertBought(0, "0");

        sandbox.clock().advance(Duration.ofSeconds(2));
        assertEquals(TradingPhase.CONTINUOUS, phase());
        assertEquals(List.of("BUY 200@1995", "SELL 400@2010"), book());
        assertBought(250, "5005");
        assertEquals(Map.of(), playback.refusals());
    }

    @Test
    void shouldLeaveNoOrderOfItsOwnWhereAUserTakesPartInACross() throws Exception
    {
        file.executeInCross(1, 300, 200_000).cross(500, 200_000);
        play(Duration.ZERO);
        sandbox.trader("user").place(NewOrder.limit("ACME", BUY, 40, "20.00").timeInForce(TimeInForce.GTC)).join();

        sandbox.clock().advance(Duration.ofSeconds(1));

        assertEquals(List.of(40L), sandbox.trader("user").reports().stream()
            .filter(report -> ExecType.TRADE == report.execType()).map(ExecutionReport::lastQtyLots).toList());
        assertEquals(List.of("BUY 200@1995", "SELL 400@2010"), book());
    }

    @Test
    void shouldCountEachTypeThatHasNoEffect() throws Exception
    {
        Stream.of('Y', 'L', 'V', 'K', 'J', 'I', 'N', 'O').map(ItchType::of).forEach(file::other);
        file.hiddenTrade(BUY, 5, 200_500).status("SM").status("hXH").broken();

        assertEquals("SHYLVKJhPBINO", read().leftOut().keySet().stream().map(type -> "" + type.code())
            .reduce("", String::concat));
    }

    @Test
    void shouldEndAMixOfAllTypesWithTheRecordedBookAndTrades() throws Exception
    {
        final Random random = new Random(48);
        final List<String> statuses = List.of("HH", "HP", "HQ", "W1", "hQH", "hQT", "hQT", "hQT", "HT", "HT", "HT");
        for (int i = 10; i < 400; i++)
        {
            final RecordedBook book = read().book();
            final Side side = random.nextBoolean() ? BUY : SELL;
            final RecordedOrder first = book.resting(side).stream().findFirst().orElse(null);
            final long price = 100 * (2_000 + (BUY == side ? -1 : 1) * (random.nextInt(30) - 3));
            file.at(SECOND + i / 3).match(i);
            switch (null == first ? 0 : random.nextInt(9))
            {
                case 0, 1, 2 -> file.add(i, side, 1 + random.nextInt(9), price);
                case 3 -> file.execute(first.reference(), 1 + random.nextLong(first.shares()));
                case 4 -> file.executeAt(first.reference(), 1 + random.nextLong(first.shares()), price);
                case 5 -> file.executeInCross(first.reference(), first.shares(), price).cross(20, price);
                case 6 -> file.replace(first.reference(), i, 5, price);
                default -> file.status(statuses.get(random.nextInt(statuses.size())));
            }
        }

        playAll();

        final RecordedMorning morning = read();
        assertEquals(Stream.of(BUY, SELL).flatMap(side -> morning.resting(side).stream())
            .map(order -> order.side() + " " + order.shares() + "@" + order.priceMinor() / 100).sorted().toList(),
            book());
        assertBought(morning.trades().stream().mapToLong(RecordedExecution::shares).sum(), RecordedMorning.MONEY
            .toDecimal(morning.trades().stream().mapToLong(trade -> trade.shares() * trade.priceMinor()).sum())
            .stripTrailingZeros().toPlainString());
    }

    private RecordedMorning read() throws Exception
    {
        return Recording.read(Files.write(directory.resolve("day"), file.bytes()), null).morning();
    }

    private void play(final Duration duration) throws Exception
    {
        playback = Playback.join(sandbox, Recording.read(Files.write(directory.resolve("day"), file.bytes()), null));
        sandbox.clock().advance(duration);
    }

    private void playAll() throws Exception
    {
        play(Duration.ofMinutes(1));
        assertEquals(Map.of(), playback.refusals());
    }

    private TradingPhase phase()
    {
        return sandbox.operatorClient().tradingStates().join().instruments().get(0).phase();
    }

    /** The buyer began without shares, and the seller without money. */
    private void assertBought(final long shares, final String cost)
    {
        final BigDecimal paid = sandbox.trader("replay-seller").balance("USD");
        assertEquals(shares + " for " + cost, sandbox.trader("replay-buyer").balance("ACME").longValueExact() +
            " for " + paid.stripTrailingZeros().toPlainString());
    }

    private List<String> book()
    {
        final GavelClient operator = sandbox.operatorClient();
        return operator.accounts().join().stream()
            .flatMap(account -> operator.openOrders(account.accountId()).join().stream())
            .map(order -> order.side() + " " + order.leavesQtyLots() + "@" + order.priceTicks()).sorted().toList();
    }
}
