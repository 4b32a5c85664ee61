package io.gavel.benchmarks.cluster;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;

/** What a process or a directory really takes. */
public final class LiveSizes
{
    private static final Pattern HEAP_TOTAL = Pattern.compile("(?m)^Total +\\d+ +(\\d+)");
    // What the serial collector leaves in place of dead objects.
    private static final Pattern FILLER = Pattern.compile("(\\d+) +\\[Ljdk.internal.vm.FillerElement;");
    private static final Pattern DISK_TOTAL = Pattern.compile("(?m)^(\\d+)\\s");
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    private LiveSizes()
    {
    }

    /** The objects that a JVM can reach. It stops that JVM for a full collection. */
    public static long heapBytes(final long pid) throws IOException, InterruptedException
    {
        final String histogram = ProcessHandle.current().pid() == pid ? ownHistogram() :
            run(Jvm.tool("jcmd"), Long.toString(pid), "GC.class_histogram");
        final Matcher filler = FILLER.matcher(histogram);
        return number(HEAP_TOTAL, histogram) - (filler.find() ? Long.parseLong(filler.group(1)) : 0);
    }

    // The same command, without a JVM for jcmd.
    private static String ownHistogram()
    {
        try
        {
            return (String)ManagementFactory.getPlatformMBeanServer().invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"), "gcClassHistogram",
                new Object[]{ new String[0] }, new String[]{ String[].class.getName() });
        }
        catch (final JMException e)
        {
            throw new CommandFailure("the heap can't be measured: " + e.getMessage(), e);
        }
    }

    /** Allocated blocks, as a recording's files are sparse. A file that goes meanwhile is left out. */
    static long diskBytes(final Path directory) throws IOException, InterruptedException
    {
        return number(DISK_TOTAL, run("du", "-sk", directory.toString())) << 10;
    }

    private static String run(final String... command) throws IOException, InterruptedException
    {
        return new Subprocess(command).call(TIMEOUT).output();
    }

    private static long number(final Pattern pattern, final String output)
    {
        final Matcher matcher = pattern.matcher(output);
        if (!matcher.find())
        {
            throw new CommandFailure("a size can't be measured: " + output.lines().findFirst().orElse("no output"));
        }
        return Long.parseLong(matcher.group(1));
    }
}
