package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.QueryRejectedException;

import java.util.Map;
import java.util.Optional;

/** Participants as people name them. */
public final class Participants
{
    private static final int NAMES_SEARCHED = 10_000;

    private Participants()
    {
    }

    /**
     * The participant of a name, or else of an id. Who may not list participants may still give an id.
     *
     * @param name or id.
     * @param what the argument is, for the error.
     */
    public static int idOf(final GavelClient client, final String name, final Output output, final String what)
        throws InterruptedException
    {
        final boolean isId = name.matches("\\d{1,10}") && Long.parseLong(name) <= Integer.MAX_VALUE;
        final Optional<Participant> named;
        try
        {
            named = VenueOptions.await(client.directory().participant(name));
        }
        catch (final QueryRejectedException e)
        {
            if (isId)
            {
                return Integer.parseInt(name);
            }
            throw e;
        }
        // A name may look like an id; it is the name that somebody was given to be called by.
        final Optional<Participant> found = named.isEmpty() && isId ?
            VenueOptions.await(client.directory().participant(Integer.parseInt(name))) : named;
        return found.map(Participant::participantId).orElseThrow(() -> output.wrongArgument(
            what + " " + name + ": there is no such participant (./gavel participant list)"));
    }

    /** The name that was probably meant. So that a typo costs little, a large venue is not searched to its end. */
    static Optional<String> nearest(final GavelClient client, final String name)
    {
        return Spelling.nearest(name,
            Pages.<Participant>all(client.directory()::participants).limit(NAMES_SEARCHED).map(Participant::name));
    }

    /**
     * The names by id that a client may know: everybody's, or only its own where it may not list participants. A
     * look-up may ask the venue, so the client must stay open.
     */
    public static Map<Integer, String> names(final GavelClient client) throws InterruptedException
    {
        try
        {
            return allNames(client);
        }
        catch (final QueryRejectedException e)
        {
            return Map.of(client.participantId(), VenueOptions.await(client.self()).name());
        }
    }

    /** The same for staff. Others get a {@link QueryRejectedException}. */
    public static Map<Integer, String> allNames(final GavelClient client)
    {
        return new ParticipantNames(client.directory());
    }

    /** A participant in a table: the name, or the id behind a # where the name is not known. */
    public static String shown(final Map<Integer, String> names, final int participantId)
    {
        return names.getOrDefault(participantId, "#" + participantId);
    }
}
