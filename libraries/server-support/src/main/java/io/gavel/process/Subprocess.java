package io.gavel.process;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A child process, which can be started again after its end, and is killed when closed. {@link Jvm} makes one that
 * runs Java. By default its input and output are pipes, and its errors go where this process's do.
 */
public final class Subprocess implements AutoCloseable
{
    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(30);
    private static final int OUTPUT_BYTES_MAX = 16 << 20;
    private static final int TOLD_CHARS_MAX = 500;

    /** Added to a signal's number in the exit status of a process that it killed. */
    private static final int SIGNALED = 128;

    private final ProcessBuilder builder = new ProcessBuilder().redirectError(Redirect.INHERIT);
    private Path log;
    private boolean outlivesInterrupt;
    // The newest; null before the first start.
    private volatile Process process;

    /** How a process ended, with what it printed on both streams. */
    public record Result(int status, String output)
    {
    }

    /** Describes a process by its program and arguments, without starting it. No shell reads them. */
    public Subprocess(final String... command)
    {
        arguments(List.of(command));
    }

    /** Sends any process a signal, such as {@code STOP}. */
    public static void signal(final String name, final long pid) throws IOException, InterruptedException
    {
        // The shell's own kill is there on every system.
        new Subprocess("sh", "-c", "kill -" + name + " " + pid).run(SIGNAL_TIMEOUT);
    }

    /** Adds arguments. */
    public Subprocess arguments(final Collection<?> more)
    {
        more.forEach(argument -> builder.command().add(argument.toString()));
        return this;
    }

    /** Makes the command an argument of another, such as {@code ip netns exec NAME}. */
    public Subprocess behind(final List<String> prefix)
    {
        builder.command().addAll(0, prefix);
        return this;
    }

    /** Sets its working directory. */
    public Subprocess directory(final Path directory)
    {
        builder.directory(directory.toFile());
        return this;
    }

    /** Adds to the environment that it inherits. */
    public Subprocess environment(final Map<String, String> variables)
    {
        builder.environment().putAll(variables);
        return this;
    }

    /** Removes variables from its environment, by their names. */
    public Subprocess without(final Predicate<String> variables)
    {
        builder.environment().keySet().removeIf(variables);
        return this;
    }

    /** Has it read a file. */
    public Subprocess input(final Path file)
    {
        builder.redirectInput(file.toFile());
        return this;
    }

    /** Appends its output and its errors to one file. */
    public Subprocess log(final Path file)
    {
        log = file;
        builder.redirectErrorStream(true).redirectOutput(Redirect.appendTo(file.toFile()));
        return this;
    }

    /** Writes its output to one file, and its errors to another, which is its log. Each start empties both. */
    public Subprocess output(final Path file, final Path errors)
    {
        log = errors;
        builder.redirectOutput(file.toFile()).redirectError(errors.toFile());
        return this;
    }

    /** Lets it run on if the thread that waits in {@link #call} is interrupted, where half its work would do harm. */
    public Subprocess outlivingInterrupt()
    {
        outlivesInterrupt = true;
        return this;
    }

    /** Starts it, and returns at once. */
    public synchronized Subprocess start() throws IOException
    {
        if (isAlive())
        {
            throw new IllegalStateException(builder.command().get(0) + " runs already, as process " + pid());
        }
        process = builder.start();
        return this;
    }

    /** Runs it to its end, without input from this process. After the timeout it is killed, and this fails. */
    public Result call(final Duration timeout) throws IOException, InterruptedException
    {
        // A pipe would fill up, or be held open by what the process starts.
        final Path output = Files.createTempFile("gavel-process-", ".log");
        try (InputStream said = Files.newInputStream(output))
        {
            log(output).start().process.getOutputStream().close();
            if (!endsWithin(timeout))
            {
                kill();
                throw new IOException(this + " did not end within " + timeout.toSeconds() + " s");
            }
            return new Result(status(), new String(said.readNBytes(OUTPUT_BYTES_MAX), StandardCharsets.UTF_8).strip());
        }
        finally
        {
            if (!outlivesInterrupt)
            {
                kill();
            }
            Files.deleteIfExists(output);
        }
    }

    /** Like {@link #call}, but returns only the output, and fails unless the status is 0. */
    public String run(final Duration timeout) throws IOException, InterruptedException
    {
        final Result result = call(timeout);
        if (0 != result.status)
        {
            throw new IOException(this + " ended with status " + result.status + ": " +
                result.output.substring(0, Math.min(result.output.length(), TOLD_CHARS_MAX)));
        }
        return result.output;
    }

    /** Its program and arguments. */
    public List<String> command()
    {
        return List.copyOf(builder.command());
    }

    /** The newest process, for its pipes and its descendants. */
    public Process process()
    {
        return process;
    }

    /** False before its start and after its end. */
    public boolean isAlive()
    {
        return null != process && process.isAlive();
    }

    /** Of the newest start; -1 before the first. */
    public long pid()
    {
        return null == process ? -1 : process.pid();
    }

    /** The exit status; -1 before its start and while it runs. */
    public synchronized int status()
    {
        return null == process || process.isAlive() ? -1 : process.exitValue();
    }

    /** Whether a signal has ended it. */
    public boolean wasKilled()
    {
        return status() > SIGNALED;
    }

    /** Waits for its end: false if it still runs after the timeout. */
    public boolean endsWithin(final Duration timeout) throws InterruptedException
    {
        return null == process || process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Asks it to end (SIGTERM), without waiting. */
    public Subprocess terminate()
    {
        if (null != process)
        {
            process.destroy();
        }
        return this;
    }

    /** Ends it at once (SIGKILL), and waits until it is gone, even in a thread that is interrupted. */
    public synchronized void kill()
    {
        if (isAlive() && null == process.destroyForcibly().onExit()
            .completeOnTimeout(null, SIGNAL_TIMEOUT.toSeconds(), TimeUnit.SECONDS).join())
        {
            throw new IllegalStateException("process " + pid() + " did not end when it was killed");
        }
    }

    /** The rest of a sentence about it: that it runs, which signal killed it, or its status and last logged line. */
    public String fate()
    {
        final int status = status();
        if (status < 0)
        {
            return "runs";
        }
        return status > SIGNALED ? "was killed by signal " + (status - SIGNALED) :
            "ended with status " + status + logged().lines().filter(line -> line.matches("\\S.*"))
            .reduce((earlier, later) -> later).map(line -> ": " + line.strip()).orElse("");
    }

    /** All of its log, or why that cannot be read. */
    public String logged()
    {
        try
        {
            return null == log || Files.notExists(log) ? "" :
                new String(Files.readAllBytes(log), StandardCharsets.UTF_8);
        }
        catch (final IOException e)
        {
            return "its log cannot be read: " + e;
        }
    }

    @Override
    public void close()
    {
        kill();
    }

    /** Its command, in quotes. */
    @Override
    public String toString()
    {
        return "'" + String.join(" ", builder.command()) + "'";
    }
}
