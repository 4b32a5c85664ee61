package io.gavel.cluster.backup;

import io.gavel.cluster.ClockMark;
import io.gavel.cluster.config.LogClock;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Keeps a backup's {@link ClockMark}, by the time that the node which it follows tells on its status port. */
final class BackupClock
{
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);

    private final Path dir;
    private long askedNs = System.nanoTime() - INTERVAL_NS;

    BackupClock(final Path dir)
    {
        this.dir = dir;
    }

    /** Asks every few seconds, and may then wait for two. A node of an older build tells no time. */
    void poll(final Members members, final int followedNodeId) throws IOException
    {
        if (followedNodeId < 0 || followedNodeId >= members.nodes().size() || System.nanoTime() - askedNs < INTERVAL_NS)
        {
            return;
        }
        final LogClock clock = new LogClock(() -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        KnownMembers.page(members.nodes().get(followedNodeId)).map((page) -> page.getProperty(ClockMark.PAGE_KEY))
            .filter((time) -> time.matches("[1-8]\\d{18}")).map(Long::parseLong).ifPresent(clock::onLogTime);
        new ClockMark(dir, clock).renew();
        askedNs = System.nanoTime();
    }
}
