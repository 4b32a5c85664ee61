package io.gavel.cluster.metrics;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.Name;
import jdk.jfr.Period;
import jdk.jfr.StackTrace;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells the flight recorder what Linux did to this process. On other systems it tells nothing. */
final class MachineProbe
{
    private static final long TICK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    // A shared driver's thread is named after its directory.
    private static final Pattern AGENT = Pattern.compile("(?s)(matching|consensus|archive|sender|receiver|driver|/).*");
    // The columns of proc(5), counted behind the name.
    private static final int STEAL = 7;
    private static final int MINOR_FAULTS = 7;
    private static final int MAJOR_FAULTS = 9;
    private static final int RUN_QUEUE = 1;
    private static final int RECEIVE_BUFFER_ERRORS = 4;

    private final Map<String, Long> before = new HashMap<>();
    private final boolean isLinux = Files.isReadable(Path.of("/proc/self/schedstat"));
    private List<String> agents = List.of();
    private long sampledNs;
    private volatile boolean isBegun;

    @Name("gavel.Machine")
    @Category("Gavel")
    @Enabled(false)
    @StackTrace(false)
    @Period("20 ms")
    static final class Sample extends Event
    {
        @Description("Since the last sample")
        long stepNs;
        @Description("The longest that one of the node's threads waited for a processor")
        long runQueueNs;
        @Description("That the hypervisor took, of all processors, in steps of 10 ms")
        long stolenNs;
        long pageFaults;
        @Description("That the machine wrote back from dirty pages")
        long writtenPages;
        @Description("That the machine had no room for in a UDP socket")
        long droppedPackets;
    }

    /** Any thread: the next sample does not go on from the last. */
    void beginAnew()
    {
        isBegun = false;
    }

    void sample()
    {
        if (!isLinux)
        {
            return;
        }
        final Sample sample = new Sample();
        sample.stepNs = System.nanoTime() - sampledNs;
        sampledNs += sample.stepNs;
        if (!isBegun)
        {
            isBegun = true;
            sample.stepNs = 0;
            before.clear();
            agents = Stream.of(new File("/proc/self/task").listFiles())
                .filter(task -> AGENT.matcher(read(task + "/comm")).matches())
                .map(task -> task + "/schedstat").toList();
        }
        for (final String agent : agents)
        {
            sample.runQueueNs = Math.max(sample.runQueueNs, rise(agent, "", RUN_QUEUE));
        }
        sample.stolenNs = TICK_NS * rise("/proc/stat", "cpu  ", STEAL);
        sample.pageFaults = rise("/proc/self/stat", ") ", MINOR_FAULTS, MAJOR_FAULTS);
        sample.writtenPages = rise("/proc/vmstat", "nr_written ", 0);
        sample.droppedPackets = rise("/proc/self/net/snmp", "Udp: ", RECEIVE_BUFFER_ERRORS);
        sample.commit();
    }

    private long rise(final String file, final String name, final int... columns)
    {
        final String text = read(file);
        final int at = name.isEmpty() ? 0 : text.lastIndexOf(name);
        if (at < 0 || text.isEmpty())
        {
            return 0;
        }
        final String[] numbers = text.substring(at + name.length(), text.indexOf('\n', at)).split(" ");
        long now = 0;
        for (final int column : columns)
        {
            now += Long.parseLong(numbers[column]);
        }
        return now - Objects.requireNonNullElse(before.put(file, now), now);
    }

    private static String read(final String file)
    {
        try (InputStream in = new FileInputStream(file))
        {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        }
        catch (final IOException e)
        {
            // A thread has ended, or a sandbox hides the file.
            return "";
        }
    }
}
