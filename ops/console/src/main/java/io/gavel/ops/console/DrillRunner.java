package io.gavel.ops.console;

import io.gavel.http.ApiException;
import io.gavel.ops.cli.Output;
import io.gavel.process.Subprocess;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs one drill at a time as a child process, which starts a scratch venue of its own, and reads the reports. */
final class DrillRunner implements AutoCloseable
{
    private static final int REPORTS_MAX = 50;
    private static final int LINES_MAX = 20;
    private static final String REPORT = "report.json";

    private final List<String> command;
    private final Path directory;
    private Subprocess process;
    private String name;

    /** The exit status is null while it runs. The output is its last lines. */
    record Run(String name, Integer exitStatus, String output)
    {
    }

    /** The command is what runs {@code gavel drill}; the directory has one below it for each report. */
    DrillRunner(final List<String> command, final Path directory)
    {
        this.command = command;
        this.directory = directory;
    }

    synchronized void requireIdle()
    {
        if (process != null && process.isAlive())
        {
            throw new ApiException(409, "NOT_NOW", "The drill " + name + " is still running: wait for its report.");
        }
    }

    /** Returns as soon as the process runs, with its id. */
    synchronized long start(final String drill) throws IOException
    {
        requireIdle();
        final Path report = Files.createTempDirectory(Files.createDirectories(directory), drill + "-");
        // Nothing of the real venue reaches the scratch one.
        process = new Subprocess().arguments(command).arguments(List.of(drill, "--report", report))
            .without(key -> key.startsWith("GAVEL_") && !key.endsWith("_HOME"))
            .log(report.resolve("output.log")).start();
        name = drill;
        return process.pid();
    }

    /** The drill that runs or ran last. */
    synchronized Optional<Run> current() throws IOException
    {
        if (process == null)
        {
            return Optional.empty();
        }
        final Integer exitStatus = process.isAlive() ? null : process.status();
        final List<String> lines = process.logged().lines().toList();
        return Optional.of(new Run(
            name, exitStatus, String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_MAX), lines.size()))));
    }

    /** The newest first, each with the name of its directory as its id. */
    List<ObjectNode> reports() throws IOException
    {
        try (Stream<Path> runs = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty())
        {
            return runs.map(run -> run.resolve(REPORT).toFile()).filter(File::isFile)
                .sorted(Comparator.comparingLong(File::lastModified).reversed()).limit(REPORTS_MAX)
                .map(file -> read(file).put("id", file.getParentFile().getName()).put("timeMs", file.lastModified()))
                .toList();
        }
    }

    private static ObjectNode read(final File file)
    {
        try
        {
            return Output.JSON.readValue(file, ObjectNode.class);
        }
        catch (final JacksonException e)
        {
            return Output.object().put("unreadable", e.getMessage());
        }
    }

    /** Ends a drill that runs, which takes its venue with it. */
    @Override
    public synchronized void close()
    {
        if (process != null)
        {
            process.terminate();
        }
    }
}
