package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.venue.SchemaVersion;

/** Tells whether a venue has activated what came with a version of the schemas. */
public final class Behaviours
{
    private Behaviours()
    {
    }

    /** @param version a constant of {@link SchemaVersion}. */
    public static boolean has(final GavelClient client, final int version)
    {
        return client.behaviourVersion() >= SchemaVersion.behaviourOf(version);
    }

    /** @throws CommandFailure that says what to do, where the venue lacks it. */
    public static void require(final GavelClient client, final int version, final String what)
    {
        if (!has(client, version))
        {
            throw new CommandFailure(needed(version, what));
        }
    }

    /** The sentence of {@link #require}. */
    public static String needed(final int version, final String what)
    {
        final int behaviour = SchemaVersion.behaviourOf(version);
        return what + " needs behaviour " + behaviour + ": run ./gavel activate " + behaviour;
    }
}
