package io.gavel.ops.cli;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Finds the passwords with which a command logs on. A mixin of {@link VenueOptions}. */
final class Passwords
{
    @Option(names = "--password-file", paramLabel = "FILE",
        description = "A file whose first line is the password (default: $GAVEL_PASSWORD, or the venue's file).")
    private Path passwordFile;

    // The file may be a pipe, which can be read once.
    private final Map<String, String> byName = new ConcurrentHashMap<>();
    private final VenueOptions venue;

    Passwords(final VenueOptions venue)
    {
        this.venue = venue;
    }

    boolean hasFile()
    {
        return passwordFile != null;
    }

    /** Whether the call gives a password, which then counts for any participant. */
    boolean isGiven()
    {
        return hasFile() || !System.getenv().getOrDefault("GAVEL_PASSWORD", "").isEmpty();
    }

    /** Whether the call or the venue's file has a participant's password. */
    boolean knows(final Output output, final String name) throws IOException
    {
        return isGiven() || venue.venue(output).passwords().containsKey(name);
    }

    char[] of(final Output output, final String name) throws IOException
    {
        if (!byName.containsKey(name))
        {
            byName.put(name, given(output, name));
        }
        return byName.get(name).toCharArray();
    }

    private String given(final Output output, final String name) throws IOException
    {
        if (passwordFile != null)
        {
            return new String(Secrets.fromFile(passwordFile));
        }
        final String environment = System.getenv("GAVEL_PASSWORD");
        if (environment != null && !environment.isEmpty())
        {
            return environment;
        }
        final String known = venue.venue(output).passwords().get(name);
        output.refuseIf(known == null,
            "the password of " + name + " is not known: give --password-file or GAVEL_PASSWORD");
        return known;
    }
}
