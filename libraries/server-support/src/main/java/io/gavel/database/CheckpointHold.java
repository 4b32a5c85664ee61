package io.gavel.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.util.concurrent.TimeUnit;

/**
 * Asks the process that keeps an SQLite file locked to put its checkpoints off, so that the file can be copied. The
 * request is an empty file beside it. One that a killed backup has left counts for ten minutes.
 */
public final class CheckpointHold
{
    private static final long REQUEST_MS_MAX = TimeUnit.MINUTES.toMillis(10);
    private static final int USUAL_LOG_PAGES = 1_000;
    // A gibibyte.
    private static final int HELD_LOG_PAGES = 1 << 18;

    private final Path request;
    private boolean isHeld;

    public CheckpointHold(final Path database)
    {
        request = Path.of(database + "-hold");
    }

    /** For the process that copies. */
    public void begin() throws IOException
    {
        end();
        Files.write(request, new byte[0]);
    }

    /** For the process that copies. */
    public void end() throws IOException
    {
        Files.deleteIfExists(request);
    }

    /** For the owner, before each commit. */
    public void obey(final Connection owner, final Clock clock) throws SQLException
    {
        final long askedMs = request.toFile().lastModified();
        final boolean isAsked = 0 != askedMs && clock.millis() - askedMs < REQUEST_MS_MAX;
        if (isAsked != isHeld)
        {
            Sql.execute(owner, "PRAGMA wal_autocheckpoint = " + (isAsked ? HELD_LOG_PAGES : USUAL_LOG_PAGES));
            isHeld = isAsked;
        }
    }
}
