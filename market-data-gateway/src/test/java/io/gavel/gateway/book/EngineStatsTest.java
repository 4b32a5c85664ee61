package io.gavel.gateway.book;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gavel.engine.GoldenFiles;
import io.gavel.engine.GoldenScript;
import io.gavel.engine.Venue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** After each command of the engine's scripts the gateway has the same figures of the day as the engine. */
class EngineStatsTest
{
    @TestFactory
    Stream<DynamicTest> shouldHaveTheFiguresThatTheEngineHas() throws IOException
    {
        return GoldenFiles.all().stream().map(
            (file) -> DynamicTest.dynamicTest(GoldenFiles.name(file), () -> play(file)));
    }

    private static void play(final Path file) throws IOException
    {
        final Markets markets = new MarketsRecorder().markets;
        final GoldenScript engine = GoldenFiles.venueFor(file, (templateId, buffer, offset, length, eventSeq) ->
            markets.onEvent(templateId, buffer, offset, eventSeq));
        for (final String block : Files.readString(file).strip().split("\n\n+"))
        {
            block.lines().takeWhile((line) -> !line.startsWith("----")).forEach((line) ->
            {
                engine.run(line);
                markets.all().forEach((market) -> compare(line, engine.venue(), market));
            });
        }
    }

    private static void compare(final String line, final Venue venue, final Market market)
    {
        final var day = venue.instruments().get(market.instrument().instrumentId()).trading().day();
        final DayStatistics actual = market.statistics();
        if (actual.isFinal() && 0 == day.openTicks())
        {
            // The gateway keeps the figures of a day that is over until the next has some.
            return;
        }
        assertEquals(new DayStatistics(actual.tradingDate(), actual.isFinal(), day.openTicks(), day.highTicks(),
            day.lowTicks(), day.closeTicks(), day.volumeLots(), actual.vwapTenThousandths(), day.tradeCount()), actual,
            () -> market.instrument().symbol() + " after " + line);
    }
}
