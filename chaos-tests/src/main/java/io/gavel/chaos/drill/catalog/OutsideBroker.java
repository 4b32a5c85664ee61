package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.Perimeter;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.upgrade.Build;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.VenueContext;
import io.gavel.venue.Members;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A broker behind NAT reaches only the client gateway, and trades over TLS while leader and gateway are killed. */
final class OutsideBroker
{
    private static final int ANSWERS = 100;

    private OutsideBroker()
    {
    }

    static Drill drill()
    {
        return new Drill("outside-broker",
            "Kills the leader, the client gateway or both. A broker outside the firewall goes on trading over TLS.",
            30, OutsideBroker::run)
            .ownVenue(() -> new VenueContext().withGateway(false).withClientGateway("--tls-self-signed"))
            .clients(new Clients(0, 0, Integer.MAX_VALUE, Build.own(), Perimeter.outside()))
            .behindFirewall().unavailable(Perimeter::unavailable);
    }

    private static void run(final DrillStage stage) throws Exception
    {
        probe(stage);
        stage.load().awaitAnswersOfEach(ANSWERS);
        switch (stage.random().nextInt(3))
        {
            case 0 -> killLeader(stage);
            case 1 -> killGateway(stage);
            default ->
            {
                killLeader(stage);
                // Before, during or after the election.
                stage.sleepUntil(System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(stage.random().nextInt(1_200)));
                killGateway(stage);
            }
        }
        stage.awaitNewAnswer();
        stage.load().awaitAnswersOfEach(ANSWERS);
    }

    private static void probe(final DrillStage stage)
    {
        final String gateway = stage.venue().clientGateway().sdkAddress().replace("tls:", "tcp:");
        final List<String> ports = new ArrayList<>(List.of(gateway));
        for (final Members.Node node : stage.venue().members().nodes())
        {
            Stream.of(node.ingressEndpoint(), node.consensusEndpoint(), node.logEndpoint(), node.catchupEndpoint(),
                node.archiveEndpoint(), node.replicationEndpoint()).forEach(each -> ports.add("udp://" + each));
            ports.add("tcp://" + node.host() + ":" + node.statusPort());
        }
        final Perimeter perimeter = stage.faults().perimeter();
        perimeter.loadRules(true);
        final List<String> control = perimeter.reached(ports);
        stage.check(control.equals(ports), "expected a trusted probe to reach " + ports + ", actual " + control);
        perimeter.loadRules(false);
        final List<String> reached = perimeter.reached(ports);
        stage.check(reached.equals(List.of(gateway)),
            "expected the broker to reach only " + gateway + ", actual " + reached);
        stage.progress("of " + ports.size() + " ports the broker reaches " + reached + ", and " + control.size() +
            " when the rules trust it");
    }

    private static void killLeader(final DrillStage stage) throws InterruptedException
    {
        final int leader = stage.awaitLeader();
        stage.fault("kill -9 of the leader, node " + leader);
        stage.killNode(leader);
    }

    private static void killGateway(final DrillStage stage) throws Exception
    {
        final LocalClientGateway gateway = stage.venue().clientGateway();
        stage.fault("kill -9 of the client gateway");
        gateway.kill();
        // The brokers inside fill resting orders meanwhile, of which the one outside has to learn later.
        stage.awaitAnswers(ANSWERS);
        gateway.restart();
        stage.faultEnds("started the client gateway");
        gateway.awaitReady(GatewayTrader.PATIENCE);
        stage.progress("the client gateway is ready");
    }
}
