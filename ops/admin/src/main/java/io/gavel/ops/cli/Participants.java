package io.gavel.ops.cli;

import io.gavel.client.GavelClient;
import io.gavel.client.Participant;
import io.gavel.client.QueryRejectedException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Participants as people name them. */
public final class Participants
{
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
        final List<Participant> participants;
        try
        {
            participants = VenueOptions.await(client.operator().participants());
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
        return participants.stream().filter(each -> each.name().equals(name)).findFirst()
            .or(() -> participants.stream()
            .filter(each -> isId && each.participantId() == Integer.parseInt(name)).findFirst())
            .map(Participant::participantId).orElseThrow(() -> output.wrongArgument(
            what + " " + name + ": there is no such participant (./gavel participant list)"));
    }

    /** The names by id that a client may know: everybody's, or only its own where it may not list participants. */
    public static Map<Integer, String> names(final GavelClient client) throws InterruptedException
    {
        try
        {
            return VenueOptions.await(client.operator().participants()).stream()
                .collect(Collectors.toMap(Participant::participantId, Participant::name));
        }
        catch (final QueryRejectedException e)
        {
            return Map.of(client.participantId(), VenueOptions.await(client.self()).name());
        }
    }

    /** A participant in a table: the name, or the id behind a # where the name is not known. */
    public static String shown(final Map<Integer, String> names, final int participantId)
    {
        return names.getOrDefault(participantId, "#" + participantId);
    }
}
