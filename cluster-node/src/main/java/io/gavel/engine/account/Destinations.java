package io.gavel.engine.account;

import org.agrona.collections.Int2ObjectHashMap;

import java.util.ArrayList;
import java.util.List;

/** Where each trader may withdraw to. */
public final class Destinations
{
    /** Of the venue, and of one participant. */
    public static final int DESTINATIONS_MAX = 1 << 18;
    public static final int DESTINATIONS_PER_PARTICIPANT_MAX = 32;

    private final Int2ObjectHashMap<List<Destination>> byParticipant = new Int2ObjectHashMap<>();
    private int count;

    /** The tag is empty where the address needs none. */
    public record Destination(int assetId, String address, String tag, long registeredNs)
    {
    }

    public int count()
    {
        return count;
    }

    /** Oldest first, to read only. */
    public List<Destination> of(final int participantId)
    {
        return byParticipant.getOrDefault(participantId, List.of());
    }

    /** Null where it is not registered. */
    public Destination find(final int participantId, final int assetId, final String address, final String tag)
    {
        for (final Destination each : of(participantId))
        {
            if (each.assetId == assetId && each.address.equals(address) && each.tag.equals(tag))
            {
                return each;
            }
        }

        return null;
    }

    public boolean hasRoomFor(final int participantId)
    {
        return count < DESTINATIONS_MAX && of(participantId).size() < DESTINATIONS_PER_PARTICIPANT_MAX;
    }

    public void add(final int participantId, final Destination destination)
    {
        byParticipant.computeIfAbsent(participantId, (id) -> new ArrayList<>()).add(destination);
        count++;
    }

    /** Removes one that is there. */
    public void remove(final int participantId, final Destination destination)
    {
        of(participantId).remove(destination);
        count--;
    }
}
