package io.gavel.chaos.fault.election;

import io.aeron.cluster.ElectionState;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Catches one node as its election enters a state, and holds it there. A held election takes no step and loses the
 * other members' messages, while the node's archive and service go on. The trap is a mapped file that the drill and
 * the node share, so it outlives the node's process.
 */
public final class ElectionTrap
{
    private static final int STATES = ElectionState.values().length;

    // The setting is one word, so that it changes at once: a bit for each state to catch at, and the two flags.
    private static final int SETTING_OFFSET = 0;
    private static final int HELD = 1 << STATES;
    private static final int STALLS = HELD << 1;
    private static final int STATE_OFFSET = Integer.BYTES;
    private static final int WINS_OFFSET = 2 * Integer.BYTES;
    private static final int CUTS_OFFSET = 3 * Integer.BYTES;
    private static final int CATCHES_OFFSET = 4 * Integer.BYTES;
    static final int LENGTH = CATCHES_OFFSET + STATES * Integer.BYTES;

    // Aeron ends a node whose thread stands still for ten seconds.
    private static final long STALL_MAX_NS = TimeUnit.SECONDS.toNanos(4);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final UnsafeBuffer buffer;

    ElectionTrap(final Path file)
    {
        buffer = new UnsafeBuffer(IoUtil.mapExistingFile(file.toFile(), "election trap"));
    }

    /**
     * Lets the node go on until it enters one of some states.
     *
     * @param stalls whether its consensus thread then stands still, for the first four seconds of the hold. Messages
     *               wait meanwhile, so a node that is released in that time gets them late.
     */
    public void arm(final Set<ElectionState> states, final boolean stalls)
    {
        final int bits = states.stream().mapToInt(ElectionTrap::bit).sum();
        buffer.putIntVolatile(SETTING_OFFSET, stalls ? bits | STALLS : bits);
    }

    /** Holds the node where it is, or else at the beginning of its next election. */
    public void hold()
    {
        int setting = setting();
        while ((setting & HELD) == 0 && !buffer.compareAndSetInt(SETTING_OFFSET, setting, HELD))
        {
            setting = setting();
        }
    }

    /** Lets the node go on for good. */
    public void release()
    {
        arm(Set.of(), false);
    }

    /** Whether the node was caught, or is held wherever it was. */
    public boolean isHeld()
    {
        return (setting() & HELD) != 0;
    }

    /** The state that the node has entered last. */
    public ElectionState state()
    {
        return ElectionState.get(buffer.getIntVolatile(STATE_OFFSET));
    }

    /** How many elections the node has won, whether or not it came to lead. */
    public int wins()
    {
        return buffer.getIntVolatile(WINS_OFFSET);
    }

    /** Whether a leader has ever told the node to cut off entries that it had executed. */
    public boolean hasLostExecutedEntries()
    {
        return buffer.getIntVolatile(CUTS_OFFSET) > 0;
    }

    int catches(final ElectionState state)
    {
        return buffer.getIntVolatile(catchesOffset(state));
    }

    /** In the node: its election has entered a state. */
    void onState(final ElectionState state)
    {
        buffer.putIntVolatile(STATE_OFFSET, state.code());
        if (state == ElectionState.LEADER_LOG_REPLICATION)
        {
            buffer.getAndAddInt(WINS_OFFSET, 1);
        }
        final int armed = setting();
        if ((armed & bit(state)) != 0 && buffer.compareAndSetInt(SETTING_OFFSET, armed, HELD | armed & STALLS))
        {
            buffer.getAndAddInt(catchesOffset(state), 1);
            final long startNs = System.nanoTime();
            while (setting() == (HELD | STALLS) && System.nanoTime() - startNs < STALL_MAX_NS)
            {
                LockSupport.parkNanos(POLL_NS);
            }
        }
    }

    /** In the node. */
    void onExecutedEntriesCut()
    {
        buffer.getAndAddInt(CUTS_OFFSET, 1);
    }

    private int setting()
    {
        return buffer.getIntVolatile(SETTING_OFFSET);
    }

    private static int bit(final ElectionState state)
    {
        return 1 << state.code();
    }

    private static int catchesOffset(final ElectionState state)
    {
        return CATCHES_OFFSET + state.code() * Integer.BYTES;
    }
}
