package io.gavel.chaos.drill.catalog;

import io.aeron.cluster.ElectionState;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

import static io.aeron.cluster.ElectionState.CLOSED;
import static io.aeron.cluster.ElectionState.FOLLOWER_BALLOT;
import static io.aeron.cluster.ElectionState.FOLLOWER_CATCHUP;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_AWAIT;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_INIT;
import static io.aeron.cluster.ElectionState.FOLLOWER_LOG_REPLICATION;
import static io.aeron.cluster.ElectionState.FOLLOWER_READY;
import static io.aeron.cluster.ElectionState.FOLLOWER_REPLAY;
import static io.aeron.cluster.ElectionState.INIT;
import static io.aeron.cluster.ElectionState.LEADER_READY;

/**
 * The seeded choices for some elections in a row.
 *
 * @param steps  the elections of two nodes, each of which is broken off.
 * @param rejoin what happens to the third node as it catches up with the leader that is elected after them.
 */
record ElectionPlan(List<Step> steps, Step rejoin)
{
    private static final int STEPS_MIN = 2;
    private static final int STEPS_MAX = 4;
    private static final int LINGER_MS_MAX = 200;
    // A start of a JVM takes as long as several elections.
    private static final int STEPS_PER_KILL = 10;

    private static final List<ElectionState> OF_WINNER =
        EnumSet.range(INIT, LEADER_READY).stream().filter(state -> state != FOLLOWER_BALLOT).toList();
    private static final List<ElectionState> OF_VOTER = List.of(FOLLOWER_BALLOT, FOLLOWER_LOG_REPLICATION,
        FOLLOWER_REPLAY, FOLLOWER_LOG_INIT, FOLLOWER_LOG_AWAIT, FOLLOWER_READY, CLOSED);
    private static final List<ElectionState> BEFORE_JOINING = List.of(FOLLOWER_REPLAY, FOLLOWER_LOG_INIT);
    private static final List<ElectionState> OF_REJOINING =
        List.copyOf(EnumSet.range(FOLLOWER_LOG_REPLICATION, FOLLOWER_CATCHUP));

    /** What becomes of a node that is caught. */
    enum Fate
    {
        /** Its election takes no step, and loses what the others send. */
        HELD,
        /** It is held, and all packets that it sends are lost too. */
        CUT_OFF,
        /** Its consensus thread stands still, and gets the others' messages late. */
        STALLED,
        /** By SIGKILL. */
        KILLED;

        boolean stopsThread()
        {
            return this == STALLED || this == KILLED;
        }
    }

    /**
     * One election that is broken off.
     *
     * @param states     each node is caught at the first of these that it enters.
     * @param hitsWinner whether the fate is that of the node that is ahead. The other node goes on.
     * @param lingerMs   from the catch to the fate.
     */
    record Step(Set<ElectionState> states, Fate fate, boolean hitsWinner, int lingerMs)
    {
    }

    /**
     * Half of the plans draw each step anew, from all states. Those would seldom have winner after winner go just
     * before its follower has joined it, as in figure 8 of the Raft paper. So the other half begin with two such steps.
     */
    static ElectionPlan draw(final SplittableRandom random)
    {
        final List<Step> steps = new ArrayList<>();
        if (random.nextBoolean())
        {
            final Set<ElectionState> late = EnumSet.of(LEADER_READY, any(BEFORE_JOINING, random));
            steps.add(step(late, Fate.CUT_OFF, true, random));
            steps.add(step(late, Fate.CUT_OFF, true, random));
        }
        final int count = random.nextInt(STEPS_MIN, STEPS_MAX + 1);
        while (steps.size() < count)
        {
            steps.add(anyStep(EnumSet.of(any(OF_WINNER, random), any(OF_VOTER, random)), random));
        }
        return new ElectionPlan(steps, anyStep(EnumSet.of(any(OF_REJOINING, random)), random));
    }

    private static Step anyStep(final Set<ElectionState> states, final SplittableRandom random)
    {
        return step(states, any(List.of(Fate.HELD, Fate.CUT_OFF, Fate.STALLED), random), random.nextBoolean(), random);
    }

    private static Step step(
        final Set<ElectionState> states, final Fate usual, final boolean hitsWinner, final SplittableRandom random)
    {
        final Fate fate = random.nextInt(STEPS_PER_KILL) == 0 ? Fate.KILLED : usual;
        return new Step(states, fate, hitsWinner, random.nextInt(LINGER_MS_MAX));
    }

    private static <T> T any(final List<T> choices, final SplittableRandom random)
    {
        return choices.get(random.nextInt(choices.size()));
    }
}
