package io.gavel.cluster.config;

/** How a node's heap and a venue's capacity relate. No rule of the state machine depends on it. */
public final class NodeHeap
{
    /** What a node needs beside the capacity: Aeron, the trades that can be busted, and the books' page tables. */
    public static final long BASE_BYTES = 160L << 20;

    private static final int MIB_SHIFT = 20;
    private static final long CAPACITY_MIN_BYTES = 16L << MIB_SHIFT;
    private static final long HEAP_STEP_BYTES = 256L << MIB_SHIFT;

    private NodeHeap()
    {
    }

    /** The most that a heap holds. A quarter stays free for the copy of an array that grows, and for garbage. */
    public static long capacityMaxBytes(final long heapBytes)
    {
        return Math.max(CAPACITY_MIN_BYTES, wholeMebibytes((heapBytes - BASE_BYTES) / 4 * 3));
    }

    /** What a new venue gets. */
    public static long firstCapacityBytes(final long heapBytes)
    {
        return withMargin(capacityMaxBytes(heapBytes));
    }

    /** A tenth less, as the same -Xmx gives a little less under another collector. */
    public static long withMargin(final long capacityMaxBytes)
    {
        return wholeMebibytes(capacityMaxBytes / 10 * 9);
    }

    /** A heap, in steps of 256 MiB, that would give a new venue at least this capacity. */
    public static long heapBytesFor(final long capacityBytes)
    {
        final long heapBytes = BASE_BYTES + capacityBytes / 2 * 3 + (4L << MIB_SHIFT);
        return (heapBytes + HEAP_STEP_BYTES - 1) / HEAP_STEP_BYTES * HEAP_STEP_BYTES;
    }

    /** The JVM's flag for {@link #heapBytesFor}. */
    public static String flagFor(final long capacityBytes)
    {
        return "-Xmx" + (heapBytesFor(capacityBytes) >> MIB_SHIFT) + "m";
    }

    private static long wholeMebibytes(final long bytes)
    {
        return bytes >> MIB_SHIFT << MIB_SHIFT;
    }
}
