package io.gavel.ops.market;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.TradingHours;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page for operators shows a calendar that is understood. */
class OperationsPageTest
{
    private static final Path PAGE = Path.of("../docs/operating/market.md");

    private static String section(final String heading) throws IOException
    {
        final String page = Files.readString(PAGE);
        final int start = page.indexOf("\n" + heading + "\n");
        assertTrue(start >= 0, PAGE + " has no " + heading);
        final int end = page.indexOf("\n#", start + heading.length() + 2);
        return page.substring(start, end < 0 ? page.length() : end);
    }

    @Test
    void shouldReadTheCalendarThatIsShown(@TempDir final Path temporary) throws IOException
    {
        final String json = section("## Calendars").lines()
            .dropWhile(line -> !"    {".equals(line)).takeWhile(line -> line.startsWith("    "))
            .collect(Collectors.joining("\n"));
        final TradingHours hours =
            CalendarFile.read(Files.writeString(temporary.resolve("nyse.json"), json));
        assertEquals(TradingHours.standard(ZoneId.of("America/New_York")).except(
            Set.of(LocalDate.of(2026, 12, 25)), Map.of(LocalDate.of(2026, 11, 27), LocalTime.of(13, 0))), hours);
    }
}
