package io.gavel.trading.groups;

import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** The gateways that serve the same participants. For any thread. */
public final class Group
{
    private static final long AVOIDED_NS = TimeUnit.SECONDS.toNanos(5);

    private final ParticipantSet participants;
    private final List<URI> addresses;
    private final Map<URI, Long> failedNs = new ConcurrentHashMap<>();

    Group(final ParticipantSet participants, final List<URI> addresses)
    {
        this.participants = participants;
        this.addresses = List.copyOf(addresses);
    }

    public ParticipantSet participants()
    {
        return participants;
    }

    /**
     * The gateways in the order in which to try them for a participant. He stays with one as long as it answers, and
     * those that have just failed come last.
     */
    public List<URI> addressesFor(final int participantId)
    {
        final List<URI> turn = new ArrayList<>(addresses);
        // The ids of a group share a remainder, so the id itself would often pick the same gateway for all.
        Collections.rotate(turn, participantId * 0x9E3779B9 >>> 16);
        final long nowNs = System.nanoTime();
        final List<URI> avoided = turn.stream()
            .filter(address -> nowNs - failedNs.getOrDefault(address, nowNs - AVOIDED_NS) < AVOIDED_NS).toList();
        turn.removeAll(avoided);
        turn.addAll(avoided);
        return turn;
    }

    public void onFailure(final URI address)
    {
        failedNs.put(address, System.nanoTime());
    }
}
