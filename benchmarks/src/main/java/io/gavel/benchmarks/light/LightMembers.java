package io.gavel.benchmarks.light;

import io.gavel.benchmarks.load.StepStats;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.process.Threads;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * One member of each kind: SDK, REST and FIX. They run in a {@link LightProcess} with real-time priority, so that they
 * wait neither for a core nor for the load's garbage collections.
 */
public final class LightMembers implements AutoCloseable
{
    /** What they bid for. Nobody may sell it. */
    public static final String SYMBOL = "LIGHT";

    private static final Duration END_BOUND = Duration.ofSeconds(30);
    // The optimising compiler would hold a core with priority. A small young generation is collected quickly. The
    // JVM's counters are in a mapped file, where a write can wait for the disk. Standard output is for the answers.
    private static final String[] FLAGS = { Jvm.SHORT_LIVED, "-Xms192m", "-Xmx192m", "-Xmn16m",
        "-XX:MaxTenuringThreshold=1", "-XX:-UsePerfData", "-Xlog:disable", "-Xlog:all=warning:stderr" };

    private final Subprocess process;
    private final Optional<String> whyNoPriority;

    /** Returns when all have logged on. */
    public LightMembers(final Logons logons) throws IOException, InterruptedException
    {
        process = new Jvm(LightProcess.class, FLAGS).process().start();
        try
        {
            ask(Output.JSON.writeValueAsString(logons));
            // Only now, because a JVM that starts keeps two cores busy.
            whyNoPriority = RealTime.grant(process.pid());
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /** Empty where they have real-time priority. */
    public Optional<String> whyNoPriority()
    {
        return whyNoPriority;
    }

    public long pid()
    {
        return process.pid();
    }

    /** Has each send for a time, and gives their figures by kind. A wrong answer is a {@link CommandFailure}. */
    public Map<String, StepStats> run(final int ordersPerSecond, final int seconds) throws IOException
    {
        return ask(ordersPerSecond + " " + seconds);
    }

    private Map<String, StepStats> ask(final String line) throws IOException
    {
        process.process().outputWriter().append(line).append('\n').flush();
        final String answer = process.process().inputReader().readLine();
        if (null == answer)
        {
            throw new CommandFailure("the process of the light members ended before it was done");
        }
        return StepLine.parse(answer);
    }

    /** Lets them log out, and kills their process if that takes long. */
    @Override
    public void close() throws IOException
    {
        try (process)
        {
            process.process().getOutputStream().close();
            Threads.await(() -> process.endsWithin(END_BOUND));
        }
    }
}
