package io.gavel.ops.apply;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** The passwords of what a plan adds: a file each. Missing ones are made up, and written before any change. */
final class Passwords
{
    // One of the two is null.
    private final Path directory;
    private final String common;
    private final Map<Path, String> made = new LinkedHashMap<>();

    Passwords(final Path directory)
    {
        this.directory = directory;
        common = null;
    }

    /** All are the same, and no file has them. */
    Passwords(final String common)
    {
        this.common = common;
        directory = null;
    }

    String of(final String fileName)
    {
        if (common != null)
        {
            return common;
        }
        final Path file = directory.resolve(fileName);
        try
        {
            return Files.exists(file) ?
                new String(Secrets.fromFile(file)) : made.computeIfAbsent(file, missing -> Secrets.random());
        }
        catch (final CommandFailure e)
        {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** For a plan's sentence, after {@link #of}. */
    String origin(final String fileName)
    {
        if (common != null)
        {
            return "the common password";
        }
        final Path file = directory.resolve(fileName);
        return (made.containsKey(file) ? "a new password in " : "the password in ") + file;
    }

    void write() throws IOException
    {
        for (final Map.Entry<Path, String> password : made.entrySet())
        {
            Secrets.directory(directory);
            Secrets.write(password.getKey(), password.getValue() + "\n");
        }
    }
}
