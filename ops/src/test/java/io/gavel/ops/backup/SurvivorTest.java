package io.gavel.ops.backup;

import io.gavel.client.GavelClient;
import io.gavel.ops.JvmVenue;
import io.gavel.ops.Run;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.GatewayStatus;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.schema.Role;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class SurvivorTest
{
    @TempDir
    private Path dir;
    private int restores;

    @Test
    void shouldTellASurvivorThatWasCutOffFromACurrentOne() throws Exception
    {
        try (JvmVenue venue = new JvmVenue(3))
        {
            final URI gateway = venue.startGateway(Map.of("gavel.gateway.http.port", "0"));
            add(venue, "before");
            final int leader = venue.cluster().awaitLeader();
            final int behind = (leader + 1) % 3;
            venue.cluster().stop(behind);
            add(venue, "after");
            GatewayStatus.awaitEvent(
                gateway, VenueStatus.ask(venue.members(), null).highest(NodeStatus::eventSeq), Duration.ofMinutes(2));
            venue.cluster().stop((leader + 2) % 3);
            venue.cluster().stop(leader);
            final String stale = venue.cluster().dataDir(behind).toString();
            final String current = venue.cluster().dataDir(leader).toString();

            assertTrue(restore("--from", stale).contains("\nMAY BE LOST: all that the venue answered after event"));
            assertTrue(restore("--from", stale, "--gateway", gateway.toString()).contains("\nLOST: at least "));
            final Witnesses cutOff = new Witnesses();
            cutOff.add("a gateway", 80);
            assertTrue(cutOff.text(84).startsWith("MAY BE LOST"));
            final String both = restore("--from", stale, "--also", current, "--gateway", gateway.toString());
            assertTrue(both.lines().anyMatch(line -> line.startsWith(current) && line.endsWith("the newest")), both);
            assertTrue(both.contains("\nNo loss is known: the gateway " + gateway), both);
        }
    }

    private static void add(final JvmVenue venue, final String name) throws InterruptedException
    {
        try (GavelClient operator = venue.connectOperator())
        {
            VenueOptions.done(operator.operator().addParticipant(name, "secret".toCharArray(), Role.TRADER));
        }
    }

    private String restore(final String... options)
    {
        final Run run = Run.of(Stream.concat(Stream.of("restore", "--to", dir.resolve("r" + restores++).toString()),
            Stream.of(options)).toArray(String[]::new));
        assertEquals(0, run.status(), run.err());
        return run.out();
    }
}
