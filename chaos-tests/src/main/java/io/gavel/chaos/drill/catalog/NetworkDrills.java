package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.BridgedNetwork;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Cuts links between nodes, and loses and delays packets. */
final class NetworkDrills
{
    private static final int FLAPS = 6;
    private static final int DOWN_MS_MIN = 100;
    private static final int DOWN_MS_MAX = 1_200;
    private static final int UP_MS_MIN = 50;
    private static final int UP_MS_MAX = 900;
    private static final long CUT_MS = 4_000;

    private NetworkDrills()
    {
    }

    /** The leader is cut off, from everybody or from the other nodes alone, and comes back as a follower. */
    static void cutLeader(final DrillStage stage) throws Exception
    {
        final BridgedNetwork network = stage.faults().network();
        final int leader = stage.awaitLeader();
        final boolean isFromAll = stage.random().nextBoolean();
        if (isFromAll)
        {
            network.cut(leader);
        }
        else
        {
            network.cutFromPeers(leader, BridgedNetwork.Direction.OUT);
            network.cutFromPeers(leader, BridgedNetwork.Direction.IN);
        }
        // The clock starts when the cut is whole: what was sent before it may still be answered.
        stage.fault("node " + leader + ", the leader, is cut off from " +
            (isFromAll ? "everybody" : "the other nodes, while brokers still reach it"));
        stage.awaitNewAnswer();
        stage.check(stage.awaitLeader() != leader, "node " + leader + " was cut off, and is the newest leader");
        stage.awaitAnswers(400);
        network.heal();
        stage.mended("node " + leader + " is reached again");
        stage.awaitCaughtUp(leader);
        stage.awaitAnswers(200);
    }

    /** A follower is cut off, and catches up when it is reached again. */
    static void cutFollower(final DrillStage stage) throws Exception
    {
        final BridgedNetwork network = stage.faults().network();
        final int follower = stage.anyFollower();
        network.cut(follower);
        stage.fault("node " + follower + ", a follower, is cut off from everybody");
        stage.awaitNewAnswer();
        stage.awaitAnswers(800);
        network.heal();
        stage.mended("node " + follower + " is reached again");
        stage.awaitCaughtUp(follower);
        stage.awaitAnswers(200);
    }

    /** What the leader sends, or what is sent to it, is dropped, and only that. */
    static void cutOneWay(final DrillStage stage, final BridgedNetwork.Direction direction) throws Exception
    {
        final BridgedNetwork network = stage.faults().network();
        final int leader = stage.awaitLeader();
        network.cut(leader, direction);
        // The clock starts when the cut is whole: what was sent before it may still be answered.
        stage.fault("what node " + leader + ", the leader, " +
            (BridgedNetwork.Direction.OUT == direction ? "sends" : "should get") + " is dropped");
        stage.awaitNewAnswer();
        stage.awaitAnswers(400);
        network.heal();
        stage.mended("node " + leader + " is reached and heard again");
        stage.awaitCaughtUp(leader);
        stage.awaitAnswers(200);
    }

    /** A node's link goes and comes, in times by chance around those in which nodes give each other up. */
    static void flap(final DrillStage stage) throws Exception
    {
        final BridgedNetwork network = stage.faults().network();
        final int node = stage.node(stage.random().nextBoolean());
        stage.fault("the link of node " + node + " goes and comes");
        for (int i = 0; i < FLAPS; i++)
        {
            network.cut(node);
            TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(DOWN_MS_MIN, DOWN_MS_MAX));
            network.heal();
            TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(UP_MS_MIN, UP_MS_MAX));
        }
        stage.faultEnds("the link of node " + node + " stays");
        stage.awaitNewAnswer();
        stage.awaitCaughtUp(node);
        stage.awaitAnswers(300);
    }

    /** Both followers are cut off: nothing may be answered, until they are back, and then everything is. */
    static void cutMajority(final DrillStage stage) throws Exception
    {
        final BridgedNetwork network = stage.faults().network();
        final int leader = stage.awaitLeader();
        final int nodes = stage.nodes();
        for (int i = 1; i < nodes; i++)
        {
            network.cut((leader + i) % nodes);
        }
        // The clock counts from behind the cut here: what is sent from now on can't be committed.
        stage.fault("node " + leader + ", the leader, is left alone");
        TimeUnit.MILLISECONDS.sleep(CUT_MS);
        stage.check(stage.load().clock().firstNs().isEmpty(),
            "a command was answered that no majority of the nodes can have had");
        network.heal();
        stage.faultEnds("all nodes reach each other again");
        stage.awaitNewAnswer();
        for (int i = 0; i < nodes; i++)
        {
            stage.awaitCaughtUp(i);
        }
        stage.awaitAnswers(300);
    }

    /** Five in a hundred packets are lost where they are sent, and as many where they arrive. */
    static void losePackets(final DrillStage stage) throws Exception
    {
        spoilPackets(stage, "Drops 5 % of the packets that each node sends, and of the answers to them. Trading goes " +
            "on.",
            node -> stage.faults().packets().lose(node, 0.05));
    }

    /** Every packet of a node is late, by times that differ, so that packets overtake each other. */
    static void delayPackets(final DrillStage stage) throws Exception
    {
        spoilPackets(stage, "Delays each node's packets by 10 to 15 ms, and reorders them. Trading goes " +
            "on.", node -> stage.faults().packets().delay(node, 10_000));
    }

    private static void spoilPackets(final DrillStage stage, final String what, final IntConsumer worsen)
        throws Exception
    {
        stage.fault(what);
        IntStream.range(0, stage.nodes()).forEach(worsen);
        stage.awaitNewAnswer();
        stage.awaitAnswers(1_000);
        stage.faults().packets().heal();
        stage.mended("packets arrive again, and in time");
        stage.awaitAnswers(300);
    }
}
