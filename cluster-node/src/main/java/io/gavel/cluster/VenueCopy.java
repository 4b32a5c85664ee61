package io.gavel.cluster;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.Seat;

import java.io.IOException;
import java.io.PrintStream;

/**
 * The copy of a venue that a node keeps until it is a member. The package for backups provides it, as a service,
 * because that package builds on this one. Any thread may ask for the figures.
 */
public interface VenueCopy extends AutoCloseable
{
    /**
     * How far a copy is.
     *
     * @param snapshotPosition log position of its newest snapshot; -1 where it has none.
     * @param eventSeq         its last event; -1 until it is prepared.
     * @param problem          why it does not follow the venue; else empty.
     */
    record Figures(long logPosition, long eventPosition, long snapshotPosition, long eventSeq, String problem)
    {
    }

    /** Begins to copy, or goes on with what an earlier process has copied. */
    void start(NodeContext node, PrintStream out) throws IOException;

    Figures figures();

    /** Why it has ended by itself; else null. */
    Throwable failure();

    /** Stops copying, and makes a node's directory on the disk of the data directory. */
    void prepare(boolean beginsEpoch) throws IOException;

    /** The same for a new epoch, in which the venue is closed until an operator opens it. */
    default void prepareClosed() throws IOException
    {
        throw new NodeException("this kind of copy can't leave the venue closed");
    }

    /** Puts that directory into place, with its seat. */
    void publish(Seat seat, boolean isInDoubt) throws IOException;

    @Override
    void close();
}
