package io.gavel.ops.venue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A courier of a {@link LocalVenue}: a process of {@code courier}. Any thread may call. */
public final class LocalCourier
{
    static final int COUNT_MAX = 4;
    // Each has one of the operator's connections, from this one downwards.
    private static final int FIRST_CONNECTION_ID = 12;

    private final VenueChildren children;
    private final ChildProcess process;
    private final Path log;

    LocalCourier(final int index, final Path venueFile, final VenueContext context, final VenueChildren children)
        throws IOException
    {
        if (index >= COUNT_MAX)
        {
            throw new IllegalStateException("a local venue has at most " + COUNT_MAX + " couriers");
        }
        this.children = children;
        final Path arguments = venueFile.resolveSibling("courier" + index + ".arguments");
        log = venueFile.resolveSibling("courier" + index + ".log");
        Files.write(arguments,
            List.of("courier", "--venue=" + venueFile, "--connection=" + (FIRST_CONNECTION_ID - index)));
        process = new ChildProcess(
            "courier " + index, "256m", NewShards.COURIER, arguments, log, new NodePlacement(), context.aotCache());
    }

    void start() throws IOException
    {
        children.addService(process);
        children.launch(process);
    }

    /** The file that its process writes its output to. */
    public Path log()
    {
        return log;
    }

    /** The system's number of its newest process, also where that has ended. */
    public long pid()
    {
        return process.pid();
    }

    public boolean isAlive()
    {
        return process.isAlive();
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill()
    {
        process.kill();
    }

    /**
     * Starts it again. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restart() throws IOException
    {
        children.launch(process);
    }
}
