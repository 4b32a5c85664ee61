package io.gavel.trading.fix;

import io.gavel.client.StoredFixSession;
import io.gavel.trading.link.VenueLink;
import io.gavel.venue.Feature;

import java.util.Optional;

import static io.gavel.trading.fix.LinkLoop.await;

/**
 * Finds the definitions of sessions, which are the venue's state. Earlier releases kept them in a gateway's files.
 * Those count until the venue has activated its rules for sessions, and are then copied into it. For any thread.
 *
 * @param venue null for an acceptor that has none behind it.
 */
record Definitions(VenueLink venue, SessionRegistry files)
{
    /** @param stored null where the venue keeps no sessions. */
    record Found(SessionDefinition definition, StoredFixSession stored)
    {
    }

    boolean areInVenue()
    {
        return venue != null && venue.has(Feature.FIX_SESSIONS);
    }

    /** Waits for the venue. */
    Optional<Found> find(final String compId)
    {
        if (!SessionDefinition.COMP_ID.matcher(compId).matches())
        {
            return Optional.empty();
        }
        if (!areInVenue())
        {
            return files.find(compId).map(definition -> new Found(definition, null));
        }
        return await(venue.fixSessions().find(compId)).or(() -> files.find(compId).flatMap(this::adopt))
            .filter(stored -> !stored.isRemoved())
            .map(stored -> new Found(SessionDefinition.of(stored.definition()), stored));
    }

    // The venue refuses it where another gateway was first.
    private Optional<StoredFixSession> adopt(final SessionDefinition session)
    {
        await(venue.fixSessions().adopt(session.compId, session.participantId, session.toBytes()));
        return await(venue.fixSessions().find(session.compId));
    }
}
