package io.gavel.chaos.fault;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;

import static io.gavel.chaos.fault.FaultException.attempt;

/**
 * A small C library between one process and the system's (LD_PRELOAD). It is steered by one number in a mapped file,
 * which can be set while the process runs.
 */
final class PreloadedLibrary implements AutoCloseable
{
    // By the names of their sources.
    private static final Map<String, Path> BUILT = new HashMap<>();

    private final String source;
    private final String variable;
    private final Path file;
    private final UnsafeBuffer number;

    /**
     * Makes the file, with the number 0.
     *
     * @param source   the name of a resource beside this class.
     * @param variable of the environment, by which the library finds the file.
     */
    PreloadedLibrary(final String source, final String variable)
    {
        this.source = source;
        this.variable = variable;
        try
        {
            file = temporaryFile(".number");
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE))
            {
                number = new UnsafeBuffer(channel.map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES));
            }
        }
        catch (final IOException e)
        {
            throw new FaultException("the file that steers " + source + " can't be made: " + e.getMessage(), e);
        }
    }

    /**
     * Why a library can't be built on this machine: a sentence, or nothing.
     *
     * @param purpose what it is needed for, such as {@code a clock that jumps}.
     */
    static Optional<String> unavailable(final String source, final String purpose)
    {
        try
        {
            build(source);
            return Optional.empty();
        }
        catch (final FaultException e)
        {
            return Optional.of(
                purpose + " needs Linux and a C compiler (Debian: gcc and libc6-dev): " + e.getMessage());
        }
    }

    private static synchronized Path build(final String source)
    {
        return BUILT.computeIfAbsent(source, PreloadedLibrary::compile);
    }

    private static Path compile(final String source)
    {
        try (InputStream resource = PreloadedLibrary.class.getResourceAsStream(source))
        {
            final Path text = Files.write(temporaryFile(".c"), resource.readAllBytes());
            final Path built = temporaryFile(".so");
            SystemCommand.run("cc", "-shared", "-fPIC", "-O2", "-o", built.toString(), text.toString(), "-ldl");
            return built;
        }
        catch (final IOException e)
        {
            throw new FaultException(source + " can't be read or written: " + e.getMessage(), e);
        }
    }

    private static Path temporaryFile(final String suffix) throws IOException
    {
        final Path file = Files.createTempFile("gavel-preload-" + ProcessHandle.current().pid() + "-", suffix);
        file.toFile().deleteOnExit();
        return file;
    }

    /** The environment that gives a process all these libraries. */
    static Map<String, String> environment(final List<PreloadedLibrary> libraries)
    {
        final Map<String, String> environment = new HashMap<>();
        for (final PreloadedLibrary library : libraries)
        {
            environment.merge("LD_PRELOAD", build(library.source).toString(), (first, next) -> first + ":" + next);
            environment.put(library.variable, library.file.toString());
        }
        return environment;
    }

    void set(final long value)
    {
        number.putLongVolatile(0, value);
    }

    /** Removes the file. */
    @Override
    public void close()
    {
        attempt(file + " can't be removed", () -> Files.deleteIfExists(file));
    }
}
