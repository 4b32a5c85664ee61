package io.gavel.cluster.throttle;

import io.gavel.engine.Venue;
import io.gavel.engine.session.MessageGroup;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Finds the participants who flood the venue. Every node's service counts, so a new leader knows them. The counts are
 * no part of the replicated state: they decide only what a leader puts into the log.
 */
public final class Budgets
{
    private static final int NAMES_MAX = 10;
    private static final long SWEEP_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);

    // Of those who have lately sent a useless message.
    private final Int2ObjectHashMap<Budget> recent = new Int2ObjectHashMap<>();
    private long sweptNs;
    // A map does not change once it is here, so any thread may look a participant up.
    private volatile Int2ObjectHashMap<Budget> throttled = new Int2ObjectHashMap<>();
    private volatile List<String> names = List.of();
    private volatile DiskRoom room = DiskRoom.AMPLE;

    public void onUsefulCommand(final int participantId)
    {
        final Budget budget = recent.get(participantId);
        if (null != budget && !budget.isFull())
        {
            budget.add(Budget.EARNED);
        }
    }

    public void onUselessMessage(final int participantId, final MessageGroup group, final long logTimeNs)
    {
        Budget budget = recent.get(participantId);
        if (null == budget)
        {
            budget = new Budget(participantId, logTimeNs);
            recent.put(participantId, budget);
        }
        budget.refill(logTimeNs, room);
        budget.spend(group);
        if (budget.isThrottled() && !throttled.containsKey(participantId))
        {
            final Int2ObjectHashMap<Budget> more = new Int2ObjectHashMap<>(throttled);
            more.put(participantId, budget);
            throttled = more;
        }
    }

    /** Frees those whose flood is over. The service calls it several times a second. */
    public void poll(final Venue venue, final DiskRoom roomNow)
    {
        final long logTimeNs = venue.timeNs();
        room = roomNow;
        if (!throttled.isEmpty())
        {
            final Int2ObjectHashMap<Budget> still = new Int2ObjectHashMap<>(throttled);
            still.values().forEach(budget -> budget.refill(logTimeNs, room));
            still.values().removeIf(budget -> !budget.isThrottled());
            names = still.values().stream().limit(NAMES_MAX)
                .map(budget -> venue.participants().get(budget.participantId).name()).sorted().toList();
            throttled = still;
        }
        if (logTimeNs - sweptNs >= SWEEP_INTERVAL_NS)
        {
            sweptNs = logTimeNs;
            recent.values().forEach(budget -> budget.refill(logTimeNs, room));
            recent.values().removeIf(Budget::isFull);
        }
    }

    /** How many participants are throttled. For any thread. */
    public int throttledCount()
    {
        return throttled.size();
    }

    /** Up to ten of them. For any thread. */
    public List<String> throttledNames()
    {
        return names;
    }

    /** Null unless the participant is throttled. For any thread. */
    Budget throttled(final int participantId)
    {
        return throttled.get(participantId);
    }

    DiskRoom room()
    {
        return room;
    }
}
