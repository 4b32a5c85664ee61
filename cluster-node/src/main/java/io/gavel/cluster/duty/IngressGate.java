package io.gavel.cluster.duty;

import java.nio.channels.SelectionKey;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * Leaves new commands in the leader's socket while earlier ones are being committed. They would wait for the disk in
 * any case, and now share one wake-up, one packet and one sync. It is for the thread that runs the driver.
 *
 * <p>Rounds that follow each other at once fill a small machine at any rate. There the gate can rest: while some
 * recent round had several packets, it stays closed after each round for as long again as that took, or for longer
 * after a very quick one. A client that waits for each answer sends one packet a round, and so causes no rest.
 *
 * <p>Nodes with real-time priority would still take the cores from all other threads, as their rounds never get longer
 * by a wait for one. So the more crowded the machine is, the longer the gate rests.
 */
final class IngressGate
{
    /** After this time the next commands go on, so that a slow disk or a distant node does not hold them up. */
    static final long CLOSED_MAX_NS = TimeUnit.MILLISECONDS.toNanos(4);

    /** A round and its rest take at least so long. On a quick disk, the rounds alone would else fill the cores. */
    static final long RESTED_ROUND_NS_MIN = TimeUnit.MILLISECONDS.toNanos(2);

    /** How long a round and its rest take together on a machine that stays full. */
    static final long CROWDED_ROUND_NS = TimeUnit.MILLISECONDS.toNanos(12);

    /** A steady flow has rounds of one packet too, which must not end the rests. */
    static final int RESTS_IN_A_ROW = 8;

    private final DoubleSupplier crowding;
    private Supplier<SelectionKey> socket = () -> null;
    private boolean isClosed;
    private long closedNs;
    private long seenAppends;
    private long committedAtClose;
    private boolean isCommitted;
    private long opensNs;
    private int packets;
    private int restsLeft;

    /** Crowding is how much the order path crowds the machine's other threads, from 0 to 1. */
    IngressGate(final DoubleSupplier crowding)
    {
        this.crowding = crowding;
    }

    /** Counts a packet of commands. A gate that is not told of packets never rests. */
    void onPacket()
    {
        packets++;
    }

    /** Names the key by which the driver waits for the socket. The key is null while that is not open. */
    void guard(final Supplier<SelectionKey> key)
    {
        socket = key;
    }

    boolean isClosed()
    {
        return isClosed;
    }

    /** How long the thread may sleep before the gate has to open. */
    long opensInNs(final long nowNs)
    {
        return isClosed ? opensNs - nowNs : Long.MAX_VALUE;
    }

    /**
     * Closes or opens the gate.
     *
     * @param mayClose false while the driver has more packets than it moves in one cycle.
     * @param appends  a number that changes when the leader appends to its log.
     * @return whether the gate has opened.
     */
    boolean poll(final boolean mayClose, final long appends, final long commitPosition, final long nowNs)
    {
        final boolean hasAppended = appends != seenAppends;
        seenAppends = appends;
        if (mayClose && !isClosed && hasAppended)
        {
            closedNs = nowNs;
            committedAtClose = commitPosition;
            isCommitted = false;
            opensNs = nowNs + CLOSED_MAX_NS;
            setClosed(true);
        }
        else if (isClosed && !isCommitted && commitPosition != committedAtClose)
        {
            isCommitted = true;
            restsLeft = packets > 1 ? RESTS_IN_A_ROW : Math.max(0, restsLeft - 1);
            opensNs = mayClose && restsLeft > 0 ? closedNs + roundWithRestNs(nowNs - closedNs) : nowNs;
        }

        if (isClosed && nowNs - opensNs >= 0)
        {
            packets = 0;
            setClosed(false);
            return true;
        }

        return false;
    }

    private long roundWithRestNs(final long roundNs)
    {
        final long crowdedNs = (long)(crowding.getAsDouble() * CROWDED_ROUND_NS);
        final long usualNs = Math.max(RESTED_ROUND_NS_MIN, Math.min(2 * roundNs, CLOSED_MAX_NS));
        return Math.max(crowdedNs, usualNs);
    }

    void setClosed(final boolean closed)
    {
        if (closed != isClosed)
        {
            isClosed = closed;
            final SelectionKey key = socket.get();
            if (null != key && key.isValid())
            {
                key.interestOps(closed ? 0 : SelectionKey.OP_READ);
            }
        }
    }
}
