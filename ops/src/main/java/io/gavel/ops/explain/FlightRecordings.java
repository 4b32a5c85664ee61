package io.gavel.ops.explain;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Flight recordings of running JVMs of this machine and user, with the events that a {@link Timeline} reads. */
public final class FlightRecordings
{
    private static final List<String> EVENTS = List.of("gavel.LogWritten", "gavel.LogCommitted", "gavel.Executed",
        "gavel.Machine", "jdk.GCPhasePause", "jdk.ExecuteVMOperation", "jdk.SafepointBegin", "jdk.Compilation");
    private static final Duration JCMD_TIMEOUT = Duration.ofMinutes(10);

    private final String name = "name=gavel-" + UUID.randomUUID();
    private final Map<Path, Long> pids;

    /**
     * Starts them.
     *
     * @param pids    by the file that each process is to write.
     * @param longest after which they end by themselves, should the caller be gone.
     */
    public FlightRecordings(final Map<Path, Long> pids, final Duration longest) throws IOException
    {
        this.pids = pids;
        for (final Map.Entry<Path, Long> each : pids.entrySet())
        {
            final List<String> words = new ArrayList<>(List.of("JFR.start", name, "settings=none",
                "duration=" + longest.toSeconds() + "s", "filename=\"" + each.getKey().toAbsolutePath() + "\"",
                "+gavel.Machine#period=20ms", "+jdk.Compilation#threshold=1ms"));
            EVENTS.forEach(event -> words.add("+" + event + "#enabled=true"));
            jcmd(each.getValue(), "Started recording", words);
        }
    }

    /** Ends them, and has their files written. */
    public List<Path> stop() throws IOException
    {
        for (final long pid : pids.values())
        {
            jcmd(pid, "Stopped recording", List.of("JFR.stop", name));
        }
        return List.copyOf(pids.keySet());
    }

    private static void jcmd(final long pid, final String expected, final List<String> words) throws IOException
    {
        final String said;
        try
        {
            said = new Subprocess(Jvm.tool("jcmd"), Long.toString(pid)).arguments(words).call(JCMD_TIMEOUT).output();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(words.get(0) + " in process " + pid + " was interrupted");
        }
        if (!said.contains(expected))
        {
            throw new CommandFailure(words.get(0) + " failed in process " + pid + " (" +
                said.lines().limit(2).collect(Collectors.joining(" ")) + "): run this as the user of the nodes");
        }
    }
}
