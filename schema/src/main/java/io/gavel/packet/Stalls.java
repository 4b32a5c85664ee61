package io.gavel.packet;

import org.agrona.collections.Hashing;

import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;

/**
 * Finds the hosts with which a stream makes no progress: small packets pass, but the receiver asks for the same bytes
 * second after second. Sessions are not told apart, because a stalled reader opens a new one again and again.
 * One thread writes, and any thread reads.
 */
public final class Stalls
{
    private static final int PLACES = 64;
    private static final int SECONDS_MIN = 5;
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    // A reader may try all other nodes before it comes back.
    private static final long MEMORY_NS = TimeUnit.SECONDS.toNanos(20);

    // By the hash of a place. Two places with one slot push each other out, which can only hide a stall.
    private final AtomicReferenceArray<Place> places = new AtomicReferenceArray<>(PLACES);

    private static final class Place
    {
        private InetAddress host;
        private int streamId;
        private long termAndOffset;
        private volatile long countedNs;
        private volatile int seconds;
    }

    /** A receiver lacks the bytes from this place on. */
    void onMissing(final InetAddress host, final int streamId, final int termId, final int termOffset, final long nowNs)
    {
        final long termAndOffset = Hashing.compoundKey(termId, termOffset);
        final int slot = Hashing.hash(termAndOffset + 31L * host.hashCode() + streamId, PLACES - 1);
        if (null == places.get(slot))
        {
            places.set(slot, new Place());
        }
        final Place place = places.get(slot);
        if (termAndOffset != place.termAndOffset || streamId != place.streamId || !host.equals(place.host) ||
            nowNs - place.countedNs > MEMORY_NS)
        {
            place.seconds = 0;
            place.host = host;
            place.streamId = streamId;
            place.termAndOffset = termAndOffset;
        }
        if (0 == place.seconds || nowNs - place.countedNs >= SECOND_NS)
        {
            place.countedNs = nowNs;
            place.seconds++;
        }
    }

    /** The addresses of the hosts with which a stream has stalled in the last 20 seconds. */
    public List<String> hosts(final long nowNs)
    {
        return IntStream.range(0, PLACES).mapToObj(places::get).filter(Objects::nonNull)
            .filter((place) -> place.seconds >= SECONDS_MIN && nowNs - place.countedNs <= MEMORY_NS)
            .map((place) -> place.host.getHostAddress()).distinct().sorted().toList();
    }
}
