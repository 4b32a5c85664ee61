package io.gavel.chaos.drill.catalog;

import io.aeron.cluster.ElectionState;
import io.gavel.chaos.check.Violations;
import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.drill.catalog.ElectionPlan.Fate;
import io.gavel.chaos.drill.catalog.ElectionPlan.Step;
import io.gavel.chaos.fault.election.ElectionTrap;
import io.gavel.chaos.fault.election.ElectionTraps;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.Jvm;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Breaks elections off at seeded states. First the leader is cut off, and logs orders that nobody answers. From then on
 * one node is away while the other two elect. These are caught, and one of them changes places with the absent one.
 * After a few such steps two nodes must elect a leader that answers, and the third is caught as it catches up.
 */
final class ElectionStates
{
    private static final int NODES = 3;
    private static final int ELECTIONS_PER_ROUND = 20;
    private static final int BOUND_SECONDS = 30;
    private static final int COMMANDS_PER_SECOND = 40;
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    // The second node may never get to its state without the first.
    private static final Duration SECOND_CATCH = Duration.ofSeconds(1);
    private static final long POLL_MS = 5;
    private static final Set<ElectionState> AHEAD = EnumSet.of(ElectionState.NOMINATE, ElectionState.CANDIDATE_BALLOT,
        ElectionState.LEADER_LOG_REPLICATION, ElectionState.LEADER_REPLAY, ElectionState.LEADER_INIT,
        ElectionState.LEADER_READY);

    private final DrillStage stage;
    private final ElectionTraps traps;
    private int away;

    private ElectionStates(final DrillStage stage)
    {
        this.stage = stage;
        traps = stage.faults().elections();
    }

    static Drill drill()
    {
        return new Drill("election-states",
            "Kills or holds nodes at random steps of an election, while orders wait for answers. A round has 20 " +
            "elections.",
            BOUND_SECONDS, stage -> new ElectionStates(stage).run())
            .ownVenue(ElectionStates::venue).clients(new Clients(0, 0, COMMANDS_PER_SECOND, Build.own()))
            .withElectionTraps();
    }

    /** Its nodes start quickly, as they are killed often. */
    private static VenueContext venue()
    {
        final VenueContext context = new VenueContext().nodeProperty(NodeSetting.WARM_UP.key(), "0ms");
        IntStream.range(0, NODES).forEach(node -> context.node(node).jvmFlag(Jvm.SHORT_LIVED));
        return context;
    }

    private void run() throws Exception
    {
        final int before = traps.elections();
        if (before == 0)
        {
            throw new IllegalStateException("the nodes' agent has not seen the venue's first election");
        }
        try
        {
            while (traps.elections() < before + ELECTIONS_PER_ROUND)
            {
                play(ElectionPlan.draw(stage.random()));
            }
            release(List.of(0, 1, 2));
            await("all nodes to end their elections", () -> IntStream.range(0, NODES).allMatch(this::isSettled));
        }
        finally
        {
            report();
        }
    }

    private void play(final ElectionPlan plan) throws Exception
    {
        unseatLeader();
        for (final Step step : plan.steps())
        {
            breakElection(step);
        }

        release(present());
        stage.faultEnds("nodes " + present() + " elect in peace");
        await("an answer to each broker", () -> stage.load().clock().allNs(stage.load().brokerCount()).isPresent());
        stage.awaitNewAnswer();

        arm(away, plan.rejoin());
        await("node " + away + " to rejoin", () -> traps.of(away).isHeld() || isSettled(away));
        sendAway(away, plan.rejoin());
    }

    /** The leader still hears the brokers, so its log gets a tail that no other node has. */
    private void unseatLeader() throws InterruptedException
    {
        away = stage.awaitLeader();
        stage.fault("node " + away + ", the leader, is cut off");
        traps.of(away).arm(Set.of(ElectionState.CANVASS), false);
        stage.faults().packets().lose(away, 1);
    }

    private void breakElection(final Step step) throws IOException, InterruptedException
    {
        final int first = present().get(0);
        final int second = present().get(1);
        stage.awaitUp(first);
        stage.awaitUp(second);
        arm(first, step);
        arm(second, step);

        final List<ElectionTrap> both = List.of(traps.of(first), traps.of(second));
        stage.faultEnds("nodes " + present() + " elect, until " + step.states());
        // An election may pass by both states.
        await("an election", () ->
            both.stream().anyMatch(ElectionTrap::isHeld) || stage.load().clock().firstNs().isPresent());
        new Patience(SECOND_CATCH, POLL_MS).await(() -> both.stream().allMatch(ElectionTrap::isHeld));
        both.forEach(ElectionTrap::hold);
        sendAway(AHEAD.contains(traps.of(first).state()) == step.hitsWinner() ? first : second, step);
    }

    private void arm(final int node, final Step step)
    {
        stage.faults().packets().lose(node, 0);
        traps.of(node).arm(step.states(), step.fate().stopsThread());
    }

    private void sendAway(final int node, final Step step) throws IOException, InterruptedException
    {
        away = node;
        traps.of(node).hold();
        TimeUnit.MILLISECONDS.sleep(step.lingerMs());
        stage.fault("node " + node + " is " + step.fate() + "; the nodes are at " + states());
        if (step.fate() == Fate.KILLED)
        {
            expectNoEnd();
            stage.killNode(node);
            // It starts while the others elect, and is still held then.
            stage.startNode(node);
        }
        else if (step.fate() == Fate.CUT_OFF || isSettled(node))
        {
            // A node whose election is over has none to be held in, until it loses touch with the others.
            stage.faults().packets().lose(node, 1);
        }
    }

    private void release(final List<Integer> nodes) throws InterruptedException
    {
        for (final int node : nodes)
        {
            stage.awaitUp(node);
        }
        for (final int node : nodes)
        {
            stage.faults().packets().lose(node, 0);
            traps.of(node).release();
        }
    }

    private List<Integer> present()
    {
        return List.of((away + 1) % NODES, (away + 2) % NODES);
    }

    private boolean isSettled(final int node)
    {
        return traps.of(node).state() == ElectionState.CLOSED;
    }

    private List<ElectionState> states()
    {
        return IntStream.range(0, NODES).mapToObj(node -> traps.of(node).state()).toList();
    }

    private void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        new Patience(PATIENCE, POLL_MS).await(() ->
        {
            expectNoEnd();
            return condition.isMet();
        }, () -> new IllegalStateException("waited " + PATIENCE.toSeconds() + " s for " + what + "; node " + away +
            " was sent away last, and the nodes are at " + states()));
    }

    private void expectNoEnd()
    {
        if (!IntStream.range(0, NODES).allMatch(stage.venue()::isNodeAlive))
        {
            throw new IllegalStateException("a node ended by itself: " + String.join("; ", stage.venue().obituaries()));
        }
    }

    private void report()
    {
        stage.result(traps.elections() + " elections were won on this venue");
        stage.result("nodes were caught at: " + Stream.of(ElectionState.values())
            .map(state -> state + " " + traps.catches(state)).collect(Collectors.joining(", ")));

        // Such a node ends. The venue may then have no majority, and so no history to hold the told events against.
        final Violations found = new Violations();
        for (int node = 0; node < NODES; node++)
        {
            found.check(!traps.of(node).hasLostExecutedEntries(), Violations.Kind.LOST,
                "node " + node + " has executed entries that a later leader cuts off");
        }
        stage.count(found);
    }
}
