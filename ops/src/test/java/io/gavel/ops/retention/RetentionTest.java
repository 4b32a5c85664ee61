package io.gavel.ops.retention;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.events.PurgedEventsException;
import io.gavel.gateway.feed.EventFeed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Real nodes that fill more than one file. */
@Timeout(600)
class RetentionTest
{
    private static final long FILE = BusyVenue.FILE;

    @TempDir
    private Path dir;

    @Test
    @Tag("slow")
    void shouldMoveEventsToColdFilesAndServeThemFromThere() throws Exception
    {
        final Path cold = dir.resolve("cold");
        try (BusyVenue venue = new BusyVenue(1, Map.of(NodeSetting.COLD_DIR, cold.toString())).open())
        {
            venue.tradeUntil(0, "eventsStart", FILE);
            venue.awaitFigure(0, "logStart", FILE);
            assertEquals(0, venue.figure(0, "coldStart"));
            assertEquals(venue.follow(feed -> feed).eventSeq(), venue.figure(0, "eventSeq"));
            venue.cluster.stop(0);
            Files.delete(cold.resolve("events-000000/000000000000000000.events.gz"));
            venue.start(0);
            assertThrows(PurgedEventsException.class, () -> venue.follow(EventFeed.Context::stopWhenPurged));
            venue.follow(EventFeed.Context::skipPurged);
            venue.follow(feed -> feed.beginWithSnapshot(0));
        }
    }
}
