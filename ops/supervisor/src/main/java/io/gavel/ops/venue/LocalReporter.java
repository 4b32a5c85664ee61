package io.gavel.ops.venue;

import io.gavel.gateway.projection.DatabaseException;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.cli.Secrets;
import io.gavel.reporter.Reports;
import io.gavel.reporter.ledger.LedgerReader;
import io.gavel.reporter.report.ReportException;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A reporter of a {@link LocalVenue}: a process of {@code reporter}. Any thread may call. */
public final class LocalReporter
{
    /** Of the one that {@link VenueContext#withReporter} adds, and of its directory. */
    static final String NAME = "reporter";
    private static final long POLL_MS = 50;

    private final VenueChildren children;
    private final Path data;
    private final Path arguments;
    private final ChildProcess process;

    LocalReporter(final String name, final Path data, final VenueContext context, final VenueChildren children,
        final String followerKey)
    {
        this.data = data.toAbsolutePath();
        this.children = children;
        arguments = Path.of(this.data + ".arguments");
        process = new ChildProcess(name, "256m", FolderProcess.REPORTER, arguments,
            Path.of(this.data + ".log"),
            new NodePlacement().environment(ArchiveCredentials.FOLLOWER_KEY_VARIABLE, followerKey), context.aotCache());
    }

    void start(final Members members, final long spaceMinBytes) throws IOException
    {
        final String spaceMin = NodePlan.setting(spaceMinBytes);
        Secrets.write(arguments,
            String.join("\n", "reporter", "--members=" + members, "--data=" + data, "--space-min=" + spaceMin));
        children.addService(process);
        children.launch(process);
    }

    /** The directory of its ledger and its days' files. */
    public Path data()
    {
        return data;
    }

    /** Kills it (SIGKILL), and returns when its process is gone. */
    public void kill() throws InterruptedException
    {
        process.kill();
    }

    /** Starts it again, with what is in {@link #data()}. Returns at once. */
    public void restart() throws IOException
    {
        children.launch(process);
    }

    /** How often it was started again. */
    public int restarts()
    {
        return process.starts() - 1;
    }

    /** Waits until its ledger has an event. Gives null then, or else why it does not. */
    public String awaitEvent(final long eventSeq, final Duration timeout) throws InterruptedException
    {
        final String fault =
            new Patience(timeout, POLL_MS).poll(() -> lacks(eventSeq), found -> found == null || !process.isAlive());
        return process.isAlive() ? fault : process.obituary();
    }

    private String lacks(final long eventSeq)
    {
        try (LedgerReader ledger = Reports.at(data.toString()).open())
        {
            final long reached = ledger.reached().eventSeq();
            return reached >= eventSeq ? null : process.name() + " is at event " + reached + ", not at " + eventSeq;
        }
        catch (final ReportException | DatabaseException e)
        {
            return process.name() + " has no ledger yet: " + e.getMessage();
        }
    }
}
