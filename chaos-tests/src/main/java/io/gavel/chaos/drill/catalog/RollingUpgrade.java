package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.Gavel;
import io.gavel.ops.cli.Errors;
import io.gavel.venue.Feature;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A venue under load goes from one build to another, back, and forward again. Then the new rules are activated. The
 * whole venue is checked in each pairing of nodes and gateways.
 */
public final class RollingUpgrade
{
    /** The drill's name. */
    public static final String NAME = "rolling-upgrade";

    private static final Duration END_TIMEOUT = Duration.ofSeconds(90);
    private static final int BOUND_SECONDS = 5;
    private static final int HTTP_TRADERS = 2;
    private static final int FIX_TRADERS = 3;
    // Traders without a limit take the processors that a starting node needs to catch up with them.
    private static final int COMMANDS_PER_SECOND_OF_EACH = 25;

    private final DrillStage stage;
    private final Rollout rollout;
    private final Build older;
    private final Build newer;

    private RollingUpgrade(final DrillStage stage, final Build older, final Build newer)
    {
        this.stage = stage;
        this.older = older;
        this.newer = newer;
        rollout = new Rollout(stage);
    }

    /** The drill from another build to this one. */
    public static Drill from(final Build older)
    {
        return between(older, Build::own);
    }

    /** The drill from this build to its {@link NextBuild}. */
    static Drill toNextBuild()
    {
        return between(Build.own(), NextBuild::build);
    }

    private static Drill between(final Build older, final Supplier<Build> newer)
    {
        return new Drill(NAME,
            "Upgrades nodes and gateways during trading, rolls them back, and upgrades them again. Then it activates " +
            "the new build's rules.",
            BOUND_SECONDS, stage -> new RollingUpgrade(stage, older, newer.get()).run())
            .venuePerRound(() -> Rollout.venueOn(older))
            .clients(new Clients(HTTP_TRADERS, FIX_TRADERS, COMMANDS_PER_SECOND_OF_EACH, older));
    }

    /** Gives nodes and gateways of an older build this one, and activates its rules. The brokers keep their SDK. */
    static void forward(final DrillStage stage, final Build older) throws Exception
    {
        final RollingUpgrade upgrade = new RollingUpgrade(stage, older, Build.own());
        upgrade.rollout.proveAll(older);
        upgrade.moveNodes(upgrade.newer);
        upgrade.rollout.moveGateways(upgrade.newer);
        upgrade.activate(older.behaviourMax() + 1, upgrade.newer.behaviourMax());
        stage.checkVenue("new nodes, new gateways, new rules");
    }

    private void run() throws Exception
    {
        rollout.proveAll(older);

        moveNodes(newer);
        stage.checkVenue("new nodes, old gateways");
        rollout.moveGateways(newer);
        stage.checkVenue("new nodes, new gateways");

        moveNodes(older);
        stage.checkVenue("old nodes, new gateways");
        if (Feature.FIX_SESSIONS.isIn(older.behaviourMax()))
        {
            rollout.moveGateways(older);
        }
        else
        {
            rollout.moveGatewaysWithReset(older);
        }
        stage.checkVenue("old nodes, old gateways");

        rollout.moveGateways(newer);
        moveNodes(newer);
        if (hasNewRules())
        {
            activate(older.behaviourMax() + 1, newer.behaviourMax());
            // The gateway's start shows that the FIX sessions keep their numbers under the new rules too.
            rollout.moveGateways(newer);
            expectOldNodeToStop();
        }
        else
        {
            stage.progress("nothing to activate, and no old node has to stop: " + older.name() +
                " knows behaviour " + newer.behaviourMax() + " too");
        }

        // The old SDK has kept its connection so far. It has to log on anew too, and the new one to take its journal.
        rollout.moveBroker(older);
        rollout.moveBroker(newer);
        rollout.proveAll(newer);
    }

    private boolean hasNewRules()
    {
        return newer.behaviourMax() > older.behaviourMax();
    }

    /** Moves the followers, then the leader. Each starts from a snapshot and a log that the other build wrote. */
    private void moveNodes(final Build build) throws Exception
    {
        Snapshots.ask(stage).awaitOnEveryNode(stage);
        rollout.awaitEveryClient();
        final int leader = stage.awaitLeader();
        for (int i = 1; i < stage.nodes(); i++)
        {
            rollout.moveNode((leader + i) % stage.nodes(), build);
        }
        if (hasNewRules())
        {
            final int next = older.behaviourMax() + 1;
            expectOfActivate(next, Errors.FAILED, "knows behaviour up to " + older.behaviourMax() + ", not " + next);
        }
        rollout.moveNode(leader, build);
    }

    private void activate(final int first, final int last)
    {
        for (int version = first; version <= last; version++)
        {
            expectOfActivate(version, 0, "behaviour " + version + " holds on all " + stage.nodes() + " nodes");
        }
    }

    private void expectOfActivate(final int version, final int expected, final String sentence)
    {
        final StringWriter out = new StringWriter();
        final int status = Gavel.commandLine(new PrintWriter(out, true), new PrintWriter(out, true)).execute(
            "activate", Integer.toString(version), "--why", "drill", "--venue", stage.venue().venueFile().toString());
        stage.progress("./gavel activate " + version + ": " + out.toString().strip());
        stage.check(expected == status && out.toString().contains(sentence),
            "expected status " + expected + " and \"" + sentence + "\" of ./gavel activate, actual " + status +
            " and " + out);
    }

    private void expectOldNodeToStop() throws Exception
    {
        final int node = stage.anyFollower();
        rollout.endNode(node, older);
        stage.startNode(node);
        if (!stage.hasEndedWithin(node, END_TIMEOUT))
        {
            throw new IllegalStateException("node " + node + " of " + older.name() + " still runs " +
                END_TIMEOUT.toSeconds() + " s after it was started under newer rules");
        }
        rollout.proveNode(node, older);
        // It refuses the directory.
        rollout.expectInLog(node, "this build knows ");
        stage.venue().placement(node).build(newer.classPath());
        rollout.rejoin(node, newer);
    }
}
