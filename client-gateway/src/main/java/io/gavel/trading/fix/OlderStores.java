package io.gavel.trading.fix;

import io.gavel.gateway.projection.Retention;
import io.gavel.trading.fix.SessionStore.Mark;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;

/** A backup by an earlier release has the stores of sessions. They lack whatever was sent after their copy. */
public final class OlderStores
{
    private OlderStores()
    {
    }

    /** Keeps gateways from taking them for whole. Call it once, before one uses the directory. */
    public static void prepare(final Path fixDirectory) throws IOException
    {
        for (final Path file : SessionStore.entries(fixDirectory).stream().filter(ReleasedStore::isOne).toList())
        {
            try (SessionStore store =
                new SessionStore(ReleasedStore.of(file).directory(), Clock.systemUTC(), new Retention(0, 0)))
            {
                store.set(Mark.BOOT, 0);
                store.sync();
            }
        }
    }
}
