package io.gavel.chaos.fault;

import io.gavel.format.Directories;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.gavel.chaos.fault.FaultException.attempt;

/** Runs commands of the system, such as {@code ip} and {@code mount}, for at most a minute each. */
final class SystemCommand
{
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final List<Path> PLACES = List.of(
        Path.of("/usr/sbin"), Path.of("/sbin"), Path.of("/usr/bin"), Path.of("/bin"));

    private SystemCommand()
    {
    }

    /** Runs a command. */
    static String run(final String... words)
    {
        return run(new Subprocess(words));
    }

    static String run(final Subprocess command)
    {
        try
        {
            return command.run(TIMEOUT);
        }
        catch (final IOException e)
        {
            throw new FaultException(e.getMessage().replaceAll("\\s*\\R\\s*", "; "), e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new FaultException("interrupted while " + command + " ran", e);
        }
    }

    /**
     * Why this process may not do what only Linux's root may.
     *
     * @param purpose what it is needed for, such as {@code network namespaces}.
     * @return a sentence, or nothing where it may and all commands are there.
     */
    static Optional<String> unavailable(final String purpose, final String... commands)
    {
        try
        {
            final Path self = Path.of("/proc/self");
            if (!Files.exists(self))
            {
                return Optional.of(purpose + " need Linux, and this is " + System.getProperty("os.name"));
            }
            if (!Integer.valueOf(0).equals(Files.getAttribute(self, "unix:uid")))
            {
                return Optional.of(purpose + " can only be made by root, and this is " +
                    System.getProperty("user.name"));
            }
        }
        catch (final IOException e)
        {
            return Optional.of("who runs this process can't be told: " + e.getMessage());
        }
        return Stream.of(commands)
            .filter(command -> PLACES.stream().noneMatch(place -> Files.isExecutable(place.resolve(command))))
            .findFirst().map(command -> purpose + " need the command " + command + ", which is not installed");
    }

    /**
     * What processes that are dead have left in a directory.
     *
     * @param name a pattern whose first group is the id of the process that made the entry.
     */
    static List<Path> abandoned(final Path directory, final String name)
    {
        final Pattern pattern = Pattern.compile(name);
        return attempt(directory + " can't be read", () -> Directories.entries(directory)).stream().filter(entry ->
        {
            final Matcher matcher = pattern.matcher(entry.getFileName().toString());
            return matcher.matches() && ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty();
        }).toList();
    }
}
