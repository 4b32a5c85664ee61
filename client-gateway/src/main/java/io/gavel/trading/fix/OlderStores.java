package io.gavel.trading.fix;

import io.gavel.trading.fix.SessionStore.Mark;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Lets sessions go on with stores from a backup, which lack whatever was sent after their copy. */
public final class OlderStores
{
    /** A broker's engine fills a gap, but gives up on a number that it has seen. */
    static final int SKIPPED_SEQ_NUMS = 1_000_000;

    private OlderStores()
    {
    }

    /** Call it once, before a gateway uses the directory. */
    public static void prepare(final Path fixDirectory, final Instant now) throws IOException
    {
        for (final Path file : SessionStore.files(fixDirectory))
        {
            try (SessionStore store = SessionStore.ofBackup(file))
            {
                store.set(Mark.SENT_SEQ_NUM, store.get(Mark.SENT_SEQ_NUM) + SKIPPED_SEQ_NUMS);
                // The store does not know the session's later orders, nor which reports the broker has.
                store.set(Mark.ADOPTED_NS, ChronoUnit.NANOS.between(Instant.EPOCH, now));
                if (store.has(Mark.REPORTED_SEQ))
                {
                    store.set(Mark.REPLAYED_SEQ, Long.MAX_VALUE);
                }
                // They were sent to the venue long ago, and their reports come as any other.
                store.requests().forEach(request -> store.removeRequest(request.getKey()));
                store.commit();
            }
            catch (final SQLException e)
            {
                throw new IOException(file + " can't be opened as a FIX store: " + e.getMessage(), e);
            }
        }
    }
}
