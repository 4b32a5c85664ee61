package io.gavel.ops.cli;

import io.gavel.client.DirectoryDesk;
import io.gavel.client.Participant;

import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The participants' names by id. It asks the venue for those that are looked up. For one thread. */
final class ParticipantNames extends AbstractMap<Integer, String>
{
    private static final int KNOWN_MAX = 1 << 17;

    private final DirectoryDesk directory;
    // Null for an id that nobody has.
    private final Map<Integer, String> known = new HashMap<>();

    /** @throws QueryRejectedException where the client may not list participants. */
    ParticipantNames(final DirectoryDesk directory)
    {
        this.directory = directory;
        learnFrom(0);
    }

    @Override
    public String get(final Object key)
    {
        if (key instanceof Integer id && id >= 0 && !known.containsKey(id))
        {
            learnFrom(id);
        }
        return known.get(key);
    }

    @Override
    public boolean containsKey(final Object key)
    {
        return get(key) != null;
    }

    /** Reads everybody. */
    @Override
    public Set<Entry<Integer, String>> entrySet()
    {
        return Pages.<Participant>all(directory::participants).map(each -> Map.entry(each.participantId(), each.name()))
            .collect(Collectors.toUnmodifiableSet());
    }

    // A whole page costs one message too, and lists tend to need the following names next.
    private void learnFrom(final int id)
    {
        if (known.size() >= KNOWN_MAX)
        {
            known.clear();
        }
        VenueOptions.join(directory.participants(id - 1L)).rows()
            .forEach(each -> known.put(each.participantId(), each.name()));
        known.putIfAbsent(id, null);
    }
}
