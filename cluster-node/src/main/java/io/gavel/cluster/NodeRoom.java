package io.gavel.cluster;

import com.sun.management.OperatingSystemMXBean;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.cluster.throttle.DiskRoom;
import io.gavel.engine.Venue;
import io.gavel.engine.capacity.Capacity;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;

import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Holds this node's heap and disk against the replicated state. Where the state does not say what is true here, a
 * {@link NodeNotice} is due. Only a leader logs it. One that gets lost is due again at the next look.
 */
final class NodeRoom
{
    private static final long LOOK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final AtomicReference<DirectBuffer> due = new AtomicReference<>();
    private final long heapBytes;
    private final LongSupplier diskFreeBytes;
    private final long spaceMinBytes;
    private final Consumer<String> warnings;

    private long firstCapacityBytes;
    private long lastLookNs = System.nanoTime() - LOOK_INTERVAL_NS;
    private long warnedOfBytes;
    private boolean isDiskFull;
    private boolean isAtReserve;
    private int restoreNumber;

    /** For a node that does not start with less free space than a minimum; with 0 it never finds its disk full. */
    NodeRoom(
        final long heapBytes, final LongSupplier diskFreeBytes, final long spaceMinBytes,
        final Consumer<String> warnings)
    {
        this.heapBytes = heapBytes;
        this.diskFreeBytes = diskFreeBytes;
        this.spaceMinBytes = spaceMinBytes;
        this.warnings = warnings;
    }

    /** Before the service starts: that of the restore that made this node's files. */
    void restoreNumber(final int number)
    {
        restoreNumber = number;
    }

    long capacityMaxBytes()
    {
        return NodeHeap.capacityMaxBytes(heapBytes);
    }

    /** At a start: throws where this heap could run out before the venue refuses anything. */
    void require(final Capacity capacity)
    {
        if (capacity.bytes() > capacityMaxBytes())
        {
            throw new NodeException(tooSmall(capacity));
        }
    }

    private String tooSmall(final Capacity capacity)
    {
        return "its heap of " + (heapBytes >> 20) + " MiB is too small for the venue's capacity of " +
            (capacity.bytes() >> 20) + " MiB: start it with GAVEL_JAVA_OPTS=" + NodeHeap.flagFor(capacity.bytes());
    }

    /** On the service's thread, now and then. */
    void poll(final Venue venue, final long nowNs)
    {
        if (nowNs - lastLookNs >= LOOK_INTERVAL_NS)
        {
            lastLookNs = nowNs;
            look(venue);
        }
    }

    /** On the service's thread. */
    void look(final Venue venue)
    {
        if (Feature.mustActivate(venue.behaviour().version()))
        {
            return;
        }
        final Capacity capacity = venue.capacity();
        if (capacity.bytes() > capacityMaxBytes() && capacity.bytes() != warnedOfBytes)
        {
            warnedOfBytes = capacity.bytes();
            warnings.accept(tooSmall(capacity));
        }
        if (0 == capacity.bytes() && 0 == firstCapacityBytes)
        {
            firstCapacityBytes = NodeHeap.firstCapacityBytes(Math.min(heapBytes, machineBytes() / 4 * 3));
        }
        lookAtDisk(capacity.usedBytes());
        final NodeNotice notice = new NodeNotice(capacityMaxBytes(), firstCapacityBytes, isDiskFull, restoreNumber);
        due.set(notice.isNewsTo(capacity) || venue.lineage().isBehind(restoreNumber) ? notice.encode() : null);
    }

    // A container's limit, where there is one.
    private static long machineBytes()
    {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();
    }

    // Orders stop while there is still room for a snapshot and a restart, and go on only well above that.
    private void lookAtDisk(final long stateBytes)
    {
        final long freeBytes = diskFreeBytes.getAsLong();
        final long neededBytes = 2 * spaceMinBytes + stateBytes + (isDiskFull ? spaceMinBytes / 2 : 0);
        isAtReserve = freeBytes < spaceMinBytes + stateBytes;
        if (spaceMinBytes > 0 && isDiskFull != freeBytes < neededBytes)
        {
            isDiskFull = !isDiskFull;
            warnings.accept("its disk has " + (freeBytes >> 20) + " MiB free: " +
                (isDiskFull ? "new orders are refused while it leads" : "it takes new orders again"));
        }
    }

    /** As of the last look. On the service's thread. */
    DiskRoom disk()
    {
        if (!isDiskFull)
        {
            return DiskRoom.AMPLE;
        }

        return isAtReserve ? DiskRoom.RESERVE : DiskRoom.NEARLY_FULL;
    }

    /** On the consensus module's thread: the notice that is due, once; else null. */
    DirectBuffer takeNotice()
    {
        return null == due.get() ? null : due.getAndSet(null);
    }
}
