package io.gavel.cluster.upgrade;

import io.gavel.format.UncheckedIo;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Test;

import java.io.StringReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class UpgradeWatchTest
{
    private static final List<Members.Node> NODES = Members.parse("a:9000,b:9000,c:9000").nodes();
    private static final Duration WAIT = Duration.ofHours(24);
    private static final String READY = new Readiness(7, 9, "", true).text();

    // Null for a node that is silent.
    private final String[] pages = {READY, READY, READY};
    private Instant now = Instant.EPOCH;
    private final UpgradeWatch watch = new UpgradeWatch(
        9, WAIT, () -> now, (nodes) -> Arrays.stream(pages).map(UpgradeWatchTest::parse).toList());

    private static Optional<Properties> parse(final String text)
    {
        return Optional.ofNullable(text).map((lines) ->
        {
            final Properties page = new Properties();
            UncheckedIo.run(() -> page.load(new StringReader(lines)));
            return page;
        });
    }

    private boolean looksAfter(final Duration time)
    {
        now = now.plus(time);
        return watch.look(NODES, List.of());
    }

    @Test
    void shouldWaitForItsTimeFromWhenAllRunTheRelease()
    {
        pages[1] = "members=a:9000";
        assertFalse(looksAfter(WAIT));
        assertFalse(looksAfter(WAIT));
        assertEquals("the node at b:9000 runs another release", watch.waitsFor());

        pages[1] = READY;
        assertFalse(looksAfter(Duration.ZERO));
        assertEquals("gavel.activation.wait ends at 1970-01-04T00:00:00Z", watch.waitsFor());
        assertFalse(looksAfter(WAIT.minusSeconds(1)));
        assertTrue(looksAfter(Duration.ofSeconds(1)));
    }

    @Test
    void shouldBeginAnewForAnOlderServerButNotForASilentNode()
    {
        looksAfter(Duration.ZERO);
        pages[2] = null;
        assertFalse(looksAfter(WAIT));
        pages[2] = READY;
        assertTrue(looksAfter(Duration.ZERO));

        pages[2] = new Readiness(7, 9, "has served an old gateway", true).text();
        assertFalse(looksAfter(Duration.ZERO));
        assertEquals("the node at c:9000 has served an old gateway", watch.waitsFor());
        pages[2] = READY;
        assertFalse(looksAfter(WAIT));
        assertTrue(looksAfter(WAIT));
    }

    @Test
    void shouldLetOneNodeHoldTheVenue()
    {
        pages[2] = new Readiness(7, 9, "", false).text();
        looksAfter(Duration.ZERO);

        assertFalse(looksAfter(WAIT));
        assertTrue(watch.waitsFor().startsWith("the node at c:9000 has not waited"), watch.waitsFor());
    }

    @Test
    void shouldLetTheOtherShardsGoFirst()
    {
        looksAfter(Duration.ZERO);
        now = now.plus(WAIT);
        assertFalse(watch.look(NODES, NODES.subList(2, 3)));

        pages[2] = new Readiness(9, 9, "", true).text();
        assertTrue(watch.look(NODES, NODES.subList(2, 3)));
    }
}
