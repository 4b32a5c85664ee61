package io.gavel.broker.maker;

import io.gavel.venue.Asset;
import io.gavel.venue.Listing;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AuditTest
{
    private static final Listing APPLE =
        new Listing(1, "AAPL", new Asset(1, "AAPL", 0), new Asset(2, "USD", 2), 10_000_000_000L, 1);

    private final Position position = new Position(APPLE, 0);

    @TempDir
    private Path folder;

    @Test
    void shouldKeepTwoFilesAndTheChart() throws IOException
    {
        final Audit audit = new Audit(folder, APPLE, 0, 1_000);
        for (long second = 1; second <= 100; second++)
        {
            audit.post(audit.begin(Row.Event.MARK, TimeUnit.SECONDS.toNanos(second)), position);
        }
        audit.close();

        try (Stream<Path> files = Files.list(folder))
        {
            assertEquals(3, files.count());
        }
        final List<String> lines = Files.readAllLines(audit.file());
        assertEquals(Row.HEADER, lines.get(0));
        assertTrue(lines.size() < 30 && lines.get(lines.size() - 1).startsWith("1970-01-01T00:01:40Z,MARK"));
    }

    @Test
    void shouldGiveNoRowOnceItCannotWrite() throws IOException
    {
        final Audit audit = new Audit(folder, APPLE, 0, 1);
        Files.delete(audit.file());
        audit.post(audit.begin(Row.Event.MARK, 0), position);
        audit.post(audit.begin(Row.Event.MARK, 0), position);

        assertTrue(assertThrows(IllegalStateException.class, audit::close).getMessage().startsWith("cannot write"));
        assertThrows(IllegalStateException.class, () -> audit.begin(Row.Event.PLACE, 0));
    }

    @Test
    void shouldGiveNoRowBeyondItsBound() throws IOException
    {
        try (Audit audit = new Audit(folder, APPLE, 0, 1_000))
        {
            IntStream.range(0, Mailbox.CAPACITY).forEach(i -> audit.begin(Row.Event.PLACE, 0));
            assertThrows(IllegalStateException.class, () -> audit.begin(Row.Event.PLACE, 0));
        }
    }

    @Test
    void shouldDrawALongRunFromEndToEndWithBoundedPoints()
    {
        final Chart chart = new Chart(APPLE);
        for (long second = 0; second <= 3 * 3_600 + 1; second++)
        {
            chart.add(TimeUnit.SECONDS.toNanos(second), second, -second);
        }

        final String svg = chart.svg();
        assertTrue(svg.contains("T00:00:00Z") && svg.contains("T03:00:01Z") && svg.contains("profit 108.01 USD"));
        assertTrue(svg.split(",").length <= 2 * Chart.POINTS_MAX + 2);
    }
}
