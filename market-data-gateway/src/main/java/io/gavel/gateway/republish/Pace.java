package io.gavel.gateway.republish;

import io.gavel.venue.Sleeper;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The topics of one interval, and when their changes are told. For the feed's thread.
 *
 * <p>Writing to thousands of clients takes most of an interval, and a frame grows old while it waits for its turn. So a
 * large tick of the default interval is told in <em>steps</em>, each when the loops are about to need it. A topic
 * belongs to one <em>part</em> for good, and the steps take the parts in their order. Topics that were made together
 * share a part, so a client mostly has all its frames after a step or two.
 */
final class Pace
{
    private static final int TOPICS_OF_PART = 256;
    // A step takes further parts until it has so many changes.
    private static final int CHANGES_OF_STEP = TOPICS_OF_PART / 2;
    // With fewer, a loop runs dry while another thread waits for a core. With more, frames only grow older.
    private static final int UNWRITTEN_STEPS_MAX = 3;
    private static final int UNWRITTEN_TICKS_MAX = 2;

    private final long intervalNs;
    private final int topicsOfPart;
    private final List<Part> parts = new ArrayList<>();
    // Those that some loop has yet to write.
    private final AtomicInteger unwrittenSteps = new AtomicInteger();
    private final AtomicInteger unwrittenTicks = new AtomicInteger();
    // Of the tick that is under way; 0 where none is.
    private int nextPart;
    private int changes;
    private long toldNs = System.nanoTime();
    private long dueNs = toldNs;
    private boolean isHeld;
    private long heldNs;
    private long widenedIntervals;

    private static final class Part
    {
        private final List<Topic> changed = new ArrayList<>();
        private int topics;
    }

    Pace(final int intervalMs)
    {
        intervalNs = TimeUnit.MILLISECONDS.toNanos(intervalMs);
        topicsOfPart = StreamInterval.DEFAULT_MS == intervalMs ? TOPICS_OF_PART : Integer.MAX_VALUE;
    }

    /** Puts a new topic into the first part that has room. */
    void add(final Topic topic)
    {
        while (topic.part < parts.size() && parts.get(topic.part).topics == topicsOfPart)
        {
            topic.part++;
        }
        if (topic.part == parts.size())
        {
            parts.add(new Part());
        }
        parts.get(topic.part).topics++;
    }

    void remove(final Topic topic)
    {
        final Part part = parts.get(topic.part);
        part.topics--;
        changes -= topic.isChanged && part.changed.remove(topic) ? 1 : 0;
    }

    void onChange(final Topic topic)
    {
        if (!topic.isChanged)
        {
            topic.isChanged = true;
            parts.get(topic.part).changed.add(topic);
            changes++;
        }
    }

    /**
     * Whether a step is due. Where the loops cannot keep up, all wait equally long. The last steps may still be under
     * way, or the loops would stand idle while this one is encoded.
     */
    boolean isDue(final long nowNs)
    {
        final boolean isTime = changes > 0 && nowNs - dueNs >= 0;
        final boolean hasRoom =
            unwrittenSteps.get() < UNWRITTEN_STEPS_MAX && unwrittenTicks.get() < UNWRITTEN_TICKS_MAX ||
            nowNs - toldNs >= StreamInterval.WIDENED_MAX * intervalNs;
        isHeld &= isTime;
        if (isTime && !isHeld && (isUnderWay() || !hasRoom))
        {
            isHeld = true;
            heldNs = nowNs;
        }
        return hasRoom && (isTime || isUnderWay());
    }

    /** Whether a tick has begun, and has more steps. */
    private boolean isUnderWay()
    {
        return nextPart > 0;
    }

    /** Whether a tick has to wait for the loops, to begin or to go on. One that has begun at this time does not. */
    boolean isBehind(final long nowNs)
    {
        return isHeld || isUnderWay() && nowNs != toldNs;
    }

    /** Takes the changed topics of the next step, and tells the loops how far the tick is with them. */
    List<Topic> step(final long nowNs, final List<StreamLoop> loops)
    {
        final boolean isFirst = !isUnderWay();
        if (isFirst)
        {
            widenedIntervals += isHeld && nowNs - heldNs >= intervalNs / 10 ? 1 : 0;
            isHeld = false;
            toldNs = nowNs;
            // Ticks stay where they were, however late this one is.
            dueNs = StreamInterval.nextTickNs(nowNs, intervalNs);
        }
        final List<Topic> taken = new ArrayList<>();
        for (; nextPart < parts.size() &&
            (taken.size() < CHANGES_OF_STEP || parts.get(nextPart).changed.isEmpty()); nextPart++)
        {
            taken.addAll(parts.get(nextPart).changed);
            parts.get(nextPart).changed.clear();
        }
        taken.forEach(topic -> topic.isChanged = false);
        changes -= taken.size();
        nextPart = nextPart == parts.size() ? 0 : nextPart;
        if (!isFirst || isUnderWay())
        {
            loops.forEach(loop -> loop.holdFrom(isUnderWay() ? nextPart : Integer.MAX_VALUE));
        }
        return taken;
    }

    /** A step's frames are published. Once they are written, a tick that goes on wakes the feed's thread. */
    void onTold(final List<StreamLoop> loops, final Sleeper sleeper)
    {
        if (0 == intervalNs)
        {
            // Its ticks never wait for the loops, and one without frames must not wake them.
            return;
        }
        final AtomicInteger writing = new AtomicInteger(loops.size());
        final boolean isLast = !isUnderWay();
        unwrittenSteps.incrementAndGet();
        unwrittenTicks.addAndGet(isLast ? 1 : 0);
        loops.forEach(loop -> loop.whenWritten(() ->
        {
            if (0 == writing.decrementAndGet())
            {
                unwrittenSteps.decrementAndGet();
                if (isLast)
                {
                    unwrittenTicks.decrementAndGet();
                }
                else
                {
                    sleeper.wake();
                }
            }
        }));
    }

    /** How many intervals were longer than asked for by a tenth or more, as the loops could not keep up. */
    long widenedIntervals()
    {
        return widenedIntervals;
    }
}
