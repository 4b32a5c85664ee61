package io.gavel.ops.clientgateway;

import io.gavel.client.GavelClient;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.FreePorts;
import io.gavel.schema.Role;
import io.gavel.trading.fix.FixClient;
import io.gavel.trading.fix.SessionDefinition;
import io.gavel.trading.fix.SessionRegistry;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import quickfix.SessionID;

import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;

import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

@Tag("slow")
class FixTestVenueTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @Test
    void shouldTakeATestLogon() throws Exception
    {
        try (JvmVenue venue = new JvmVenue(1); GavelClient operator = venue.connectOperator())
        {
            final int port = FreePorts.blocks(1);
            final SessionDefinition session = new SessionDefinition().password("secret");
            session.compId = "BOB";
            session.participantId =
                (int)done(operator.operator().addParticipant("bob", "secret".toCharArray(), Role.TRADER));
            venue.startGateway(Map.of());
            venue.launchClientGateway(port, port + 1, port + 2, port + 3, "--fix-test-venue");
            await().atMost(PATIENCE)
                .until(() -> NodeStatus.json(URI.create("http://127.0.0.1:" + port + "/v1/health")).isPresent());
            new SessionRegistry(venue.cluster().dir().resolve("client-gateway-fix")).put(session);

            try (FixClient fix =
                new FixClient(new Socket("127.0.0.1", port + 1), new SessionID("FIX.4.4", "BOB", "GAVEL"), any -> {}))
            {
                fix.logOn(30, "554=secret", "464=Y");
                assertEquals("Y", fix.await(PATIENCE, wire -> "A".equals(wire.type())).orElseThrow().get(464));
            }
        }
    }
}
