package io.gavel.client;

import io.gavel.client.session.ClientSettings;

/** Lets a command of the command line log on to a venue in this JVM. */
public final class Redirected
{
    private Redirected()
    {
    }

    /** Connects by the context of such a venue, with the logon and the listener that a command has asked for. */
    public static GavelClient connect(final GavelClient.Context asked, final GavelClient.Context venue)
    {
        final ClientSettings settings = asked.conclude();
        return GavelClient.connect(venue.participant(settings.participant()).password(settings.password())
            .connectionId(settings.connectionId()).executionListener(settings.executionListener()));
    }
}
