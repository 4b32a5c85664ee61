package io.gavel.ops.manual;

import io.gavel.ops.Run;
import io.gavel.ops.cli.Caller;
import io.gavel.ops.cli.VenueOptions;
import org.awaitility.core.ConditionTimeoutException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Follows pages of the manual in a home directory of its own. It runs {@code ./gavel} in this JVM and other commands
 * in a shell. When it is closed, it fails with each {@link Sample} that a command did not print.
 */
final class Reader implements AutoCloseable
{
    static final Duration PATIENCE = Duration.ofMinutes(4);

    // They change nothing, and show what follows an action only after a moment.
    private static final String ASKED_AGAIN =
        "\\./gavel (status|hash|trades|report|consumer list|purge .*--dry-run)\\b.*";

    /** The working directory. */
    final Path clone;
    /** What stands in a command for something else in the test, such as a port. */
    final Map<String, String> replacements = new LinkedHashMap<>();

    private final Path home;
    private final VenueOptions.Connector connector;
    private final String formerHome;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final List<String> faults = new ArrayList<>();

    Reader(final Path home, final VenueOptions.Connector connector) throws IOException
    {
        this.home = home;
        this.connector = connector;
        clone = Files.createDirectory(home.resolve("gavel"));
        replacements.put("~/", home + "/");
        formerHome = System.setProperty("gavel.home", clone.toString());
    }

    void open(final String page) throws IOException
    {
        assertEquals(List.of(), List.copyOf(samples), "samples that were not run");
        samples.addAll(Sample.of(page));
        assertTrue(!samples.isEmpty(), page + " has no samples");
    }

    /** Runs the commands before the one that begins so. */
    void followUntil(final String command) throws Exception
    {
        while (!samples.element().command().startsWith(command))
        {
            follow(samples.remove());
        }
    }

    /** Runs the commands before the one that begins so, and leaves that one to the test. */
    Sample take(final String command) throws Exception
    {
        followUntil(command);
        return samples.remove();
    }

    void finishPage() throws Exception
    {
        while (!samples.isEmpty())
        {
            follow(samples.remove());
        }
    }

    /** Runs a sample's command, and gives what it printed. */
    String follow(final Sample sample) throws Exception
    {
        final AtomicReference<String> printed = new AtomicReference<>();
        try
        {
            await().pollInSameThread().pollDelay(Duration.ZERO).atMost(PATIENCE).until(() ->
            {
                printed.set(run(sample.command()));
                return !sample.command().matches(ASKED_AGAIN) || !faults.isEmpty() ||
                    sample.matches(shown(printed.get()));
            });
        }
        catch (final ConditionTimeoutException e)
        {
            faults.add(e.getMessage());
        }
        check(sample, printed.get());
        return printed.get();
    }

    void check(final Sample sample, final String printed)
    {
        if (!sample.matches(shown(printed)))
        {
            faults.add("$ " + sample.command() + "\n" + shown(printed));
        }
    }

    private String shown(final String printed)
    {
        return printed.replace(home.toString(), "/home/you");
    }

    /** What a command prints, without its progress. If it fails, its error follows. */
    String run(final String command) throws IOException, InterruptedException
    {
        if (command.startsWith("./gavel "))
        {
            final Caller caller = new Caller(Map.of("XDG_CONFIG_HOME", home.toString()), false, null, null);
            final Run run =
                Run.connected(connector, caller, Run.words(replaced(command).substring("./gavel ".length())));
            return run.status() == 0 ? run.out() : run.out() + run.err();
        }
        final Path errors = clone.resolve("errors");
        final Process process = shell(command).redirectError(errors.toFile()).start();
        final String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0 ? out : out + Files.readString(errors) + "status " + process.exitValue();
    }

    ProcessBuilder shell(final String command)
    {
        final ProcessBuilder shell = new ProcessBuilder("bash", "-c", replaced(command)).directory(clone.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("GAVEL_"));
        shell.environment().put("XDG_CONFIG_HOME", home.toString());
        return shell;
    }

    private String replaced(final String command)
    {
        String line = command;
        for (final Map.Entry<String, String> replacement : replacements.entrySet())
        {
            line = line.replace(replacement.getKey(), replacement.getValue());
        }
        return line;
    }

    @Override
    public void close()
    {
        System.getProperties().compute("gavel.home", (name, value) -> formerHome);
        assertTrue(faults.isEmpty(), () -> "the manual has other samples than:\n" + String.join("\n", faults));
    }
}
