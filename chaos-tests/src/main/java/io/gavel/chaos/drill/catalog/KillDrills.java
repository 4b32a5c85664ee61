package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.load.BrokerProcess;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.LocalClientGateway;
import org.agrona.IoUtil;
import tools.jackson.databind.JsonNode;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Kills processes (SIGKILL). */
final class KillDrills
{
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int AGAIN = 2;

    private KillDrills()
    {
    }

    /** The leader is killed, and comes back as a follower. */
    static void leader(final DrillStage stage) throws Exception
    {
        final int leader = stage.awaitLeader();
        stage.killAndAwaitAnswer(leader, "kill -9 of node " + leader + ", the leader");
        final int successor = stage.awaitLeader();
        stage.check(successor != leader, "node " + leader + " was killed, and says that it leads");
        stage.awaitAnswers(200);
        stage.bringBack(leader);
        stage.awaitAnswers(200);
    }

    /** A follower is killed: no client sees anything of it. */
    static void follower(final DrillStage stage) throws Exception
    {
        final int follower = stage.anyFollower();
        stage.killAndAwaitAnswer(follower, "kill -9 of node " + follower + ", a follower");
        stage.awaitAnswers(200);
        stage.bringBack(follower);
        stage.awaitAnswers(100);
    }

    /** Two of three nodes are killed: nothing is committed until one of them is back. */
    static void twoNodes(final DrillStage stage) throws Exception
    {
        final int leader = stage.awaitLeader();
        final int follower = stage.anyFollower();
        stage.fault("kill -9 of nodes " + leader + " (the leader) and " + follower);
        stage.killNode(leader);
        stage.killNode(follower);
        // Whichever comes back first has to have all that was ever answered, or get it from the one that is left.
        final boolean isLeaderFirst = stage.random().nextBoolean();
        stage.startNode(isLeaderFirst ? leader : follower);
        stage.faultEnds("two of three nodes are there again");
        stage.awaitNewAnswer();
        stage.startNode(isLeaderFirst ? follower : leader);
        stage.awaitCaughtUp(isLeaderFirst ? follower : leader);
        stage.awaitAnswers(100);
    }

    /** All nodes are killed at once, and come back from their logs. */
    static void allNodes(final DrillStage stage) throws Exception
    {
        stage.fault("kill -9 of all nodes");
        stage.killAllNodes();
        final int first = stage.random().nextInt(stage.nodes());
        for (int i = 0; i < stage.nodes(); i++)
        {
            stage.startNode((first + i) % stage.nodes());
        }
        stage.faultEnds("all nodes are started");
        stage.awaitNewAnswer();
        stage.awaitAnswers(200);
    }

    /** The gateway is killed: trading does not notice, and its books are right again when it is back. */
    static void gateway(final DrillStage stage) throws Exception
    {
        final long before = served(stage);
        stage.fault("kill -9 of the gateway, which was at event " + before);
        stage.venue().killGateway();
        stage.awaitNewAnswer();
        stage.awaitAnswers(200);
        stage.venue().restartGateway();
        stage.mended("started the gateway");
        final long target = stage.status(stage.awaitLeader()).eventSeq();
        GatewayStatus.awaitEvent(stage.venue().gatewayUri(), Math.max(before, target), PATIENCE);
        stage.progress("the gateway is live at event " + served(stage) + " again");
        stage.awaitAnswers(100);
    }

    /**
     * The client gateway is killed with requests in flight. In a third of the rounds the leader dies just before, so
     * that they are in the gateway's journal and perhaps nowhere else. In a third it comes back without its files.
     */
    static void clientGateway(final DrillStage stage) throws Exception
    {
        final LocalClientGateway gateway = stage.venue().clientGateway();
        awaitGatewayAnswers(stage, 10 + stage.random().nextInt(20));
        if (stage.random().nextInt(3) == 0)
        {
            final int leader = stage.awaitLeader();
            stage.fault("kill -9 of the leader, node " + leader);
            stage.killNode(leader);
            stage.sleepUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(stage.random().nextInt(1_200)));
        }
        stage.fault("kill -9 of the client gateway");
        gateway.kill();
        // The brokers fill resting orders meanwhile, of which the streams have to tell later.
        stage.awaitAnswers(100);
        final boolean isBlank = stage.random().nextInt(3) == 0;
        if (isBlank)
        {
            IoUtil.delete(gateway.data().toFile(), false);
        }
        gateway.restart();
        stage.faultEnds("started the client gateway" + (isBlank ? " on a blank directory" : ""));
        gateway.awaitReady(GatewayTrader.PATIENCE);
        awaitGatewayAnswers(stage, 30);
        stage.awaitNewAnswer();
    }

    /**
     * As {@link #clientGateway}; the FIX directory always stays, so no message may come twice. In a quarter of the
     * rounds the sessions first have to live through the leader's death alone.
     */
    static void fixGateway(final DrillStage stage) throws Exception
    {
        awaitGatewayAnswers(stage, 60);
        if (stage.random().nextInt(4) == 0)
        {
            final int leader = stage.awaitLeader();
            stage.killAndAwaitAnswer(leader, "kill -9 of the leader alone, node " + leader);
            stage.bringBack(leader);
        }
        clientGateway(stage);
    }

    private static void awaitGatewayAnswers(final DrillStage stage, final int ofEach) throws InterruptedException
    {
        final List<GatewayTrader> traders = stage.load().gatewayTraders();
        for (final GatewayTrader trader : traders)
        {
            // They all trade while one is waited for.
            trader.awaitAnswers(ofEach / traders.size());
        }
    }

    private static long served(final DrillStage stage) throws InterruptedException
    {
        final Optional<JsonNode> status = NodeStatus.json(stage.venue().gatewayUri().resolve("/v1/status"));
        return status.map(document -> document.path("eventSeq").asLong()).orElse(0L);
    }

    /**
     * A broker's process is killed in the midst of its trading, and comes back with its journal: twice, once at once.
     */
    static void broker(final DrillStage stage) throws Exception
    {
        final BrokerProcess broker = stage.load().brokerProcess();
        stage.fault("kill -9 of a broker's process");
        broker.kill();
        // Its open orders trade meanwhile: what it is to be told of when it is back.
        TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(500));
        broker.start();
        stage.mended("started the broker");
        TimeUnit.MILLISECONDS.sleep(stage.random().nextInt(1_500));
        stage.progress("kill -9 of the broker while it comes back");
        broker.kill();
        broker.start();
        stage.mended("started the broker");
        broker.awaitUp();
        stage.load().trade();
        stage.awaitNewAnswer();
        stage.awaitAnswers(200);
    }

    /** The leader is killed, and then the node that is about to follow it, before it leads. */
    static void duringElection(final DrillStage stage) throws Exception
    {
        final int leader = stage.awaitLeader();
        final int other = stage.anyFollower();
        stage.fault("kill -9 of node " + leader + ", the leader");
        stage.killNode(leader);
        // An election takes 500 to 1,000 ms: anywhere in it, sometimes right after it.
        final long afterMs = stage.random().nextInt(50, 1_000);
        TimeUnit.MILLISECONDS.sleep(afterMs);
        stage.fault("kill -9 of node " + other + " during the election, after " + afterMs + " ms");
        stage.killNode(other);
        stage.startNode(leader);
        stage.faultEnds("two of three nodes are there again");
        stage.awaitNewAnswer();
        stage.bringBack(other);
        stage.awaitAnswers(100);
    }

    /** A node is killed again and again while it recovers. */
    static void whileRecovering(final DrillStage stage) throws Exception
    {
        final int node = stage.random().nextInt(stage.nodes());
        stage.killAndAwaitAnswer(node, "kill -9 of node " + node);
        stage.awaitAnswers(300);
        for (int again = 1; again <= AGAIN; again++)
        {
            stage.startNode(node);
            // A JVM takes half a second to come up, a recovery one or two.
            final long afterMs = stage.random().nextInt(300, 2_500);
            TimeUnit.MILLISECONDS.sleep(afterMs);
            stage.killAndAwaitAnswer(node, "kill -9 of node " + node + " again, " + afterMs + " ms after its start");
        }
        stage.bringBack(node);
        stage.awaitAnswers(100);
    }
}
