package io.gavel.ops.venue;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.ledger.LedgerAccess;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.ops.remote.Patience;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A reporter of a {@link LocalVenue}: a process of {@code reporter}. Any thread may call. */
public final class LocalReporter
{
    private static final long POLL_MS = 50;

    private final FolderVenue runner;
    private final String name;
    private final Path data;
    private final ChildProcess process;

    LocalReporter(final FolderVenue runner, final String name)
    {
        this.runner = runner;
        this.name = name;
        data = runner.folder().data().resolve(name);
        process = runner.process(name);
    }

    /** The directory of its ledger and its days' files. */
    public Path data()
    {
        return data;
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill() throws InterruptedException
    {
        runner.kill(name);
    }

    /** Starts it again, with what is in {@link #data()}. Returns at once. */
    public void restart() throws IOException
    {
        runner.start(name);
    }

    /** How often it was started again. */
    public int restarts()
    {
        return process.starts() - 1;
    }

    /** Waits until its ledger has an event. Gives null then, or else why it does not. */
    public String awaitEvent(final long eventSeq, final Duration timeout) throws InterruptedException
    {
        final LedgerAccess ledger = ReporterPlugin.load().ledgerAt(data.toString());
        final String fault = new Patience(timeout, POLL_MS)
            .poll(() -> lacks(ledger, eventSeq), found -> found == null || !process.isAlive());
        return process.isAlive() ? fault : process.obituary();
    }

    private String lacks(final LedgerAccess ledger, final long eventSeq)
    {
        try
        {
            final long reached = ledger.eventSeq();
            return reached >= eventSeq ? null : process.name() + " is at event " + reached + ", not at " + eventSeq;
        }
        catch (final CommandFailure e)
        {
            return process.name() + " has no ledger yet: " + e.getMessage();
        }
    }
}
