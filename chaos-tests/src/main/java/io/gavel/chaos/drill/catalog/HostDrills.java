package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.TestHosts;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.upgrade.Build;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.venue.VenueContext;
import io.gavel.venue.Members;

import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Changes of members, on hosts whose network has an MTU of 1,280 and drops fragments. */
final class HostDrills
{
    static final int MTU = 1_280;
    private static final int ELECTION_SECONDS = 3;
    private static final int STOP_SECONDS = 10;
    private static final int ANSWERS = 20;

    private HostDrills()
    {
    }

    /** Both gateways, with FIX. */
    static VenueContext venue(final int nodes)
    {
        return new VenueContext().nodes(nodes).withClientGateway("--requests=0").withFix();
    }

    /** Brokers on the SDK, and traders on REST and FIX, slow enough to leave the processors to nodes that start. */
    static Clients clients()
    {
        return new Clients(2, 2, 25, Build.own());
    }

    static Drill replaceHost()
    {
        return new Drill("replace-host",
            "Replaces a dead host and a running host by hosts at new addresses, and a third host at its own address. " +
            "Trading goes on.",
            ELECTION_SECONDS, HostDrills::replace).venuePerRound(() -> venue(3)).clients(clients())
            .onHosts(5, (hosts, context) -> place(hosts, context, 3));
    }

    static Drill resize()
    {
        return new Drill("resize", "Changes a venue from 1 node to 3, then to 5, and then to 3 other nodes. Nothing " +
            "is lost.",
            STOP_SECONDS, HostDrills::resize).venuePerRound(() -> venue(1)).clients(clients())
            .onHosts(5, (hosts, context) -> place(hosts, context, 1));
    }

    static void place(final TestHosts hosts, final VenueContext context, final int nodes)
    {
        hosts.dropFragments(MTU);
        IntStream.range(0, nodes).forEach(host -> hosts.place(host, context.node(host)));
    }

    private static void replace(final DrillStage stage) throws Exception
    {
        final int dead = stage.awaitLeader();
        stage.killAndAwaitAnswer(dead, "the host of node " + dead + ", the leader, is lost");
        replace(stage, dead, 3);
        replace(stage, (dead + 1) % 3, 4);
        // The only one whose number is still that of its host.
        final int third = (dead + 2) % 3;
        stage.killAndAwaitAnswer(third, "the host of node " + third + " loses its disk");
        replace(stage, third, third);
        stage.killAndAwaitAnswer(stage.awaitLeader(), "kill -9 of the leader, with none of the first nodes left");
        stage.load().awaitAnswersOfEach(ANSWERS);
    }

    private static void replace(final DrillStage stage, final int nodeId, final int host) throws Exception
    {
        final Members before = stage.venue().members();
        final String address = address(stage, host);
        final Members after = Members.parse(before.nodes().stream()
            .map(node -> node.nodeId() == nodeId ? address : node.address()).collect(Collectors.joining(",")));
        addCopy(stage, host, after);
        change(stage, after, "replace", before.nodes().get(nodeId).address(), address);
    }

    private static void resize(final DrillStage stage) throws Exception
    {
        set(stage, 0, 1, 2);
        set(stage, 0, 1, 2, 3, 4);
        // Without the host that the clients were first given, and with other ids for all.
        set(stage, 4, 2, 1);
        stage.killAndAwaitAnswer(stage.awaitLeader(), "kill -9 of the leader");
        stage.load().awaitAnswersOfEach(ANSWERS);
    }

    private static void set(final DrillStage stage, final int... hosts) throws Exception
    {
        final Members after = members(stage, hosts);
        for (final Members.Node node : after.nodes())
        {
            if (stage.venue().members().idOf(node) < 0)
            {
                addCopy(stage, hosts[node.nodeId()], after);
            }
        }
        change(stage, after, "set", after.toString());
    }

    static Members members(final DrillStage stage, final int... hosts)
    {
        return Members.parse(
            IntStream.of(hosts).mapToObj(host -> address(stage, host)).collect(Collectors.joining(",")));
    }

    private static String address(final DrillStage stage, final int host)
    {
        return stage.faults().hosts().address(host) + ":" + TestHosts.NODE_PORT;
    }

    /** Starts a node on a host, which copies the venue until it has its place in a list. */
    static void addCopy(final DrillStage stage, final int host, final Members future) throws IOException
    {
        stage.venue().addNode(future.nodes().get(future.idOf(members(stage, host).nodes().get(0))), future,
            placement -> stage.faults().hosts().place(host, placement)
            .property(NodeSetting.COPIES_FROM.key(), stage.venue().members().toString()));
    }

    /** The words of a command, with a node's configuration. */
    static String[] withConfig(final DrillStage stage, final String... words)
    {
        return Stream.concat(Stream.of(words),
            Stream.of("--config", stage.venue().nodeConfig(0).toString(), "--timeout", "2m")).toArray(String[]::new);
    }

    private static void change(final DrillStage stage, final Members after, final String... words)
        throws Exception
    {
        final int epochs = stage.load().operator().epochs().get().restores().size();
        // The load has rested for the last check, and that silence is not the change's.
        stage.load().awaitAnswersOfEach(ANSWERS);
        stage.fault("./gavel members " + String.join(" ", words));
        OperatorCommand.run(stage,
            withConfig(stage, Stream.concat(Stream.of("members"), Stream.of(words)).toArray(String[]::new)));
        stage.venue().setMembers(after);
        stage.load().awaitAnswersOfEach(ANSWERS);
        stage.recordPause("members " + words[0] + " to " + after.nodes().size() + " nodes");
        stage.check(stage.load().operator().epochs().get().restores().size() == epochs, "the change began an epoch");
        stage.checkVenue("on " + after);
    }
}
