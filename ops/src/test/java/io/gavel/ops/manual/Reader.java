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
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Follows pages of the manual in a home directory of its own. When it is closed, it fails with each {@link Sample} that
 * a command did not print.
 */
final class Reader implements AutoCloseable
{
    static final Duration PATIENCE = Duration.ofMinutes(4);

    // They change nothing, and show what follows an action only after a moment.
    private static final String ASKED_AGAIN = ".*\\bssh \\S+ grep .*|\\./gavel " +
        "(status|hash|trades|book|members list|report|consumer list|purge .*--dry-run|doctor --go-live)\\b.*";
    // An id that one command prints, and a later one takes.
    private static final Pattern ID = Pattern.compile("\\b(?:order|withdrawal|proposal|proposal confirm) (\\d+)");
    private static final int ID_DIGITS_MIN = 4;
    private static final Pattern NUMBER = Pattern.compile("(?<= )\\d+(?= |$)");

    /** The working directory. */
    final Path clone;
    /** What stands in a command for something else in the test, such as a port. */
    final Map<String, String> replacements = new LinkedHashMap<>();

    private final Path home;
    private final VenueOptions.Connector connector;
    private final List<String> prefix;
    private final String formerHome = System.getProperty("gavel.home");
    private final StringBuilder settings = new StringBuilder();
    private final List<Process> terminals = new ArrayList<>();
    private final Set<Sample> checked = new HashSet<>();
    private final Deque<Sample> samples = new ArrayDeque<>();
    private final Map<String, String> ids = new HashMap<>();
    private final List<String> faults = new ArrayList<>();

    /** Runs {@code ./gavel} in this JVM, and other commands in a shell. */
    Reader(final Path home, final VenueOptions.Connector connector) throws IOException
    {
        this.home = home;
        this.connector = connector;
        prefix = List.of();
        clone = Files.createDirectory(home.resolve("gavel"));
        replacements.put("~/", home + "/");
        System.setProperty("gavel.home", clone.toString());
    }

    /** Runs every command in a shell, behind a prefix such as {@code env}. */
    Reader(final Path home, final Path clone, final List<String> prefix)
    {
        this.home = home;
        this.clone = clone;
        this.prefix = prefix;
        connector = null;
        settings.append("cd '").append(clone).append("'\nexport HOME='").append(home).append("'\n");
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
        noteId(sample, printed.get());
        return printed.get();
    }

    private void noteId(final Sample sample, final String printed)
    {
        final Matcher shown = ID.matcher(sample.output());
        final Matcher real = ID.matcher(printed);
        if (shown.find() && shown.group(1).length() >= ID_DIGITS_MIN && real.find())
        {
            ids.put(shown.group(1), real.group(1));
        }
    }

    /** Follows the tutorial from its own instrument up to its bot, and gives the command that starts the bot. */
    Sample prepareBot() throws Exception
    {
        final Deque<Sample> steps = new ArrayDeque<>(Sample.of("guide/tutorial.md"));
        while (!steps.element().command().startsWith("./gavel asset add"))
        {
            steps.remove();
        }
        while (!steps.element().command().startsWith("java "))
        {
            follow(steps.remove());
        }
        return steps.element();
    }

    /** Starts a command as in a terminal of its own, which has that name. */
    Process start(final String name, final String command) throws IOException
    {
        terminals.add(shell("exec " + command).redirectErrorStream(true)
            .redirectOutput(home.resolve(name + ".log").toFile()).start());
        return terminals.get(terminals.size() - 1);
    }

    void awaitLine(final String terminal, final String text)
    {
        await().atMost(PATIENCE).untilAsserted(() -> assertTrue(log(terminal).contains(text), log(terminal)));
    }

    String log(final String terminal) throws IOException
    {
        return Files.readString(home.resolve(terminal + ".log"));
    }

    static void stop(final Process process)
    {
        process.destroy();
        await().atMost(PATIENCE).until(() -> !process.isAlive());
    }

    /** The commands of a page whose output has not been compared. */
    List<String> unchecked(final String page) throws IOException
    {
        return Sample.of(page).stream().filter(sample -> !checked.contains(sample)).map(Sample::command).toList();
    }

    void check(final Sample sample, final String printed)
    {
        checked.add(sample);
        if (!sample.matches(shown(printed)))
        {
            faults.add("$ " + sample.command() + "\n" + shown(printed));
            // A walk takes minutes, and its first fault says most.
            System.out.println("differs from the manual: " + faults.get(faults.size() - 1));
        }
    }

    private String shown(final String printed)
    {
        return printed.replace(home.toString(), "/home/you");
    }

    /** What a command prints, without its progress. If it fails, its error follows. */
    String run(final String command) throws IOException, InterruptedException
    {
        if (connector != null && command.startsWith("./gavel "))
        {
            final Caller caller = new Caller(Map.of("XDG_CONFIG_HOME", home.toString()), false, null, null);
            final Run run =
                Run.connected(connector, caller, Run.words(replaced(command).substring("./gavel ".length())));
            return run.status() == 0 ? run.out() : run.out() + run.err();
        }
        if (command.matches("(cd|export) [^&;]*|export \\w+=\"[^\"]*\""))
        {
            settings.append(replaced(command)).append(" || exit\n");
        }
        final Path errors = home.resolve("errors");
        final Process process = shell(command).redirectError(errors.toFile()).start();
        final String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() == 0)
        {
            return out;
        }
        // Gavel always says why it has failed, and another program may say nothing.
        final String ending = command.startsWith("./gavel ") ? "" : "status " + process.exitValue();
        return out + Files.readString(errors) + ending;
    }

    private ProcessBuilder shell(final String command)
    {
        final List<String> words = new ArrayList<>(prefix);
        words.addAll(List.of("bash", "-c", settings + replaced(command)));
        final ProcessBuilder shell = new ProcessBuilder(words).directory(clone.toFile());
        shell.environment().keySet().removeIf(name -> name.startsWith("GAVEL_"));
        shell.environment().put("XDG_CONFIG_HOME", home.toString());
        return shell;
    }

    private String replaced(final String command)
    {
        String line = NUMBER.matcher(command).replaceAll(number -> ids.getOrDefault(number.group(), number.group()));
        for (final Map.Entry<String, String> replacement : replacements.entrySet())
        {
            line = line.replace(replacement.getKey(), replacement.getValue());
        }
        return line;
    }

    @Override
    public void close()
    {
        terminals.forEach(Reader::stop);
        System.getProperties().compute("gavel.home", (name, value) -> formerHome);
        assertTrue(faults.isEmpty(), () -> "the manual has other samples than:\n" + String.join("\n", faults));
    }
}
