package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Finds the passwords with which a command logs on. A mixin of {@link VenueOptions}. */
final class Passwords
{
    @Option(names = "--password-file", paramLabel = "FILE",
        description = "A file whose first line is the password (default: $GAVEL_PASSWORD, or the venue's file).")
    private Path passwordFile;

    private final Map<String, List<String>> readingsByName = new ConcurrentHashMap<>();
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

    /** See {@link VenueOptions#passwordReadings}. */
    List<String> readings(final Output output, final String name) throws IOException
    {
        if (!readingsByName.containsKey(name))
        {
            readingsByName.put(name, given(output, name).readings());
        }
        return readingsByName.get(name);
    }

    /** Logs on with each reading in turn, and from then on uses the one that the venue took. */
    GavelClient tryEach(final Output output, final String name, final Function<char[], GavelClient> logon)
        throws IOException
    {
        final List<String> readings = readings(output, name);
        for (int i = 0; true; i++)
        {
            try
            {
                final GavelClient client = logon.apply(readings.get(i).toCharArray());
                readingsByName.put(name, List.of(readings.get(i)));
                return client;
            }
            catch (final LogonRefusedException e)
            {
                if (i == readings.size() - 1)
                {
                    throw e;
                }
            }
        }
    }

    private SecretLine given(final Output output, final String name) throws IOException
    {
        if (passwordFile != null)
        {
            return Secrets.line(passwordFile);
        }
        final String environment = System.getenv("GAVEL_PASSWORD");
        if (environment != null && !environment.isEmpty())
        {
            return SecretLine.of(environment);
        }
        final String known = venue.venue(output).passwords().get(name);
        output.refuseIf(known == null,
            "the password of " + name + " is not known: give --password-file or GAVEL_PASSWORD");
        return SecretLine.of(known);
    }
}
