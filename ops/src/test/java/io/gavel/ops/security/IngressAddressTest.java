package io.gavel.ops.security;

import io.gavel.client.GavelClient;
import io.gavel.cluster.GavelNode;
import io.gavel.cluster.TestCluster;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.schema.Role;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class IngressAddressTest
{
    private static final String INGRESS = "127.0.0.2";

    @Test
    void shouldReadAndWriteTheAddress()
    {
        final Members members = Members.parse("a:9000/x,b:9000");

        assertEquals("0=x:9000,1=b:9000", members.ingressEndpoints());
        assertEquals("a:9004", members.nodes().get(0).archiveEndpoint());
        assertEquals("a:9000/x,b:9000", members.toString());
        assertThrows(IllegalArgumentException.class, () -> Members.parse("a:9000/"));
        assertThrows(IllegalArgumentException.class, () -> Members.parse("a:9000/x:9000"));
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void shouldServeAClientThatKnowsOnlyTheIngressThroughAnElection() throws Exception
    {
        final List<AutoCloseable> parts = new ArrayList<>();
        try (TestCluster cluster = TestCluster.stopped(3))
        {
            try
            {
                final String members = cluster.membersText().replaceAll(":\\d+", "$0/" + INGRESS);
                for (final Members.Node node : cluster.members().nodes())
                {
                    parts.add(
                        GavelNode.launch(cluster.context(node.nodeId()).set(NodeSetting.MEMBERS, members).conclude()));
                }
                for (final Members.Node node : cluster.members().nodes())
                {
                    // No node can use the port on its own address.
                    parts.add(new DatagramSocket(new InetSocketAddress(node.host(), node.basePort())));
                }
                addAcrossAnElection(cluster, parts);
            }
            finally
            {
                CloseHelper.closeAll(parts);
            }
        }
    }

    private static void addAcrossAnElection(final TestCluster cluster, final List<AutoCloseable> nodes) throws Exception
    {
        try (GavelClient client = GavelClient.connect(new GavelClient.Context()
            .members(cluster.membersText().replace("127.0.0.1", INGRESS)).participant("operator")
            .password(cluster.operatorPassword()).connectTimeout(Duration.ofSeconds(60))))
        {
            VenueOptions.done(client.operator().addParticipant("before", "secret".toCharArray(), Role.TRADER));
            for (int nodeId = 0; nodeId < 3; nodeId++)
            {
                if ("LEADER".equals(cluster.statusText(nodeId, "role")))
                {
                    nodes.get(nodeId).close();
                    break;
                }
            }
            VenueOptions.done(client.operator().addParticipant("after", "secret".toCharArray(), Role.TRADER));
        }
    }
}
