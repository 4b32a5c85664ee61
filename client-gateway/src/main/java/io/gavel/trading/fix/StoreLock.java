package io.gavel.trading.fix;

import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Gives the files of a session to one connection at a time. */
final class StoreLock implements AutoCloseable
{
    static final String IN_USE = "the session is logged on already";

    // A broker may be back before its last connection has let go.
    private static final long WAIT_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(5);
    // A process loses its lock when it closes any channel of the file, so it must not open a second one.
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private final Path file;
    private FileChannel channel;

    /** Fails where another connection has them. */
    StoreLock(final Path directory) throws IOException
    {
        file = directory.toRealPath().resolveSibling(directory.getFileName() + ".lock");
        final long endNs = System.nanoTime() + WAIT_NS;
        while (!tryLock())
        {
            if (System.nanoTime() - endNs > 0)
            {
                throw new IOException(IN_USE);
            }
            LockSupport.parkNanos(RETRY_NS);
        }
    }

    private boolean tryLock() throws IOException
    {
        if (!HELD.add(file))
        {
            return false;
        }
        boolean isLocked = false;
        try
        {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            isLocked = channel.tryLock() != null;
            return isLocked;
        }
        finally
        {
            if (!isLocked)
            {
                close();
            }
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(channel, () -> HELD.remove(file));
    }
}
