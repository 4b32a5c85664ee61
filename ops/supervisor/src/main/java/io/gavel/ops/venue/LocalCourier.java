package io.gavel.ops.venue;

import java.io.IOException;
import java.nio.file.Path;

/** A courier of a {@link LocalVenue}: a process of {@code courier}. Any thread may call. */
public final class LocalCourier
{
    static final int COUNT_MAX = 4;

    private final FolderVenue runner;
    private final String name;

    LocalCourier(final FolderVenue runner, final String name)
    {
        this.runner = runner;
        this.name = name;
    }

    /** The file that its process writes its output to. */
    public Path log()
    {
        return runner.folder().log(name);
    }

    /** The system's number of its newest process, also where that has ended. */
    public long pid()
    {
        return runner.process(name).pid();
    }

    public boolean isAlive()
    {
        return runner.process(name).isAlive();
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill()
    {
        runner.kill(name);
    }

    /**
     * Starts it again. Returns at once.
     *
     * @throws IllegalStateException where it runs, or the venue is closed.
     */
    public void restart() throws IOException
    {
        runner.start(name);
    }
}
