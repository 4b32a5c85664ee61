package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.ProcessorUse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Measures what some processes use of the processors and write for the disk, from when it is made. */
final class ProcessMeter
{
    private static final String WRITTEN = "write_bytes:";

    private final Map<String, Long> pids;
    private final Map<String, Totals> before = new LinkedHashMap<>();
    private final long startNs;

    /** The bytes are NaN on a system that does not tell them. */
    record Use(double cores, double writtenBytesPerSecond)
    {
    }

    private record Totals(long busyNs, double writtenBytes)
    {
    }

    /** The processes' ids are by their names. */
    ProcessMeter(final Map<String, Long> pids) throws IOException
    {
        this.pids = pids;
        for (final String name : pids.keySet())
        {
            before.put(name, totals(name));
        }
        startNs = System.nanoTime();
    }

    /** Each process's average so far. */
    Map<String, Use> read() throws IOException
    {
        final double elapsedNs = System.nanoTime() - startNs;
        final Map<String, Use> uses = new LinkedHashMap<>();
        for (final String name : pids.keySet())
        {
            final Totals first = before.get(name);
            final Totals last = totals(name);
            uses.put(name, new Use(
                (last.busyNs - first.busyNs) / elapsedNs, (last.writtenBytes - first.writtenBytes) * 1e9 / elapsedNs));
        }
        return uses;
    }

    private Totals totals(final String name) throws IOException
    {
        final long pid = pids.get(name);
        return new Totals(ProcessorUse.totalNs(pid), writtenBytes(Path.of("/proc", Long.toString(pid), "io")));
    }

    /** Linux counts a page each time that the process makes it dirty. It counts no sockets, and no files in memory. */
    static double writtenBytes(final Path counters) throws IOException
    {
        if (!Files.isReadable(counters))
        {
            return Double.NaN;
        }
        return Files.readAllLines(counters).stream().filter(line -> line.startsWith(WRITTEN))
            .mapToDouble(line -> Long.parseLong(line.substring(WRITTEN.length()).strip()))
            .findFirst().orElse(Double.NaN);
    }
}
