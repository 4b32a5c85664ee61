package io.gavel.chaos.fault;

import io.gavel.client.GavelClient;
import io.gavel.cluster.TestCluster;
import io.gavel.events.VenueEvents;
import io.gavel.names.JvmNames;
import io.gavel.process.Jvm;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A program whose DNS goes away. A hosts file stands for DNS, which takes a JVM of its own. */
@Tag("slow")
class NamesAwayTest
{
    @Test
    void shouldKeepAddressesInTheLibrariesAndInAWholeServer(@TempDir final Path dir) throws Exception
    {
        final Path hosts = dir.resolve("hosts");
        try (TestCluster cluster = TestCluster.launch(1))
        {
            new Jvm(Program.class, "-Djdk.net.hosts.file=" + hosts, "-Dsun.net.inetaddr.ttl=0", Jvm.SHORT_LIVED)
                .cached().process(hosts, cluster.membersText().replace("127.0.0.1", "node.test"),
                TestCluster.FOLLOWER_KEY).run(Duration.ofMinutes(2));
        }
    }

    static final class Program
    {
        public static void main(final String[] args) throws IOException
        {
            useLibraries(Path.of(args[0]), Members.parse(args[1]), ArchiveCredentials.ofFollower(args[2]));
            useJdk(Path.of(args[0]));
        }

        private static void useLibraries(final Path hosts, final Members members, final ArchiveCredentials follower)
            throws IOException
        {
            Files.writeString(hosts, "127.0.0.1 node.test\n");
            members.localAddress();
            Files.writeString(hosts, "");

            try (GavelClient client = GavelClient.connect(new GavelClient.Context().members(members.toString())
                .participant("operator").password(TestCluster.OPERATOR_PASSWORD.toCharArray()));
                VenueEvents events = new VenueEvents(members, follower))
            {
                assertFalse(client.operator().addAsset("USD", 2).join().isRejected());
                await().ignoreException(VenueEvents.UnreachableException.class).until(() -> events.listings() != null);
            }
            assertThrows(UnknownHostException.class, () -> addressOf("node.test"), "a library leaves the JVM alone");
        }

        private static void useJdk(final Path hosts) throws IOException
        {
            JvmNames.install();
            Files.writeString(hosts, "127.0.0.2 database.test\n");
            assertEquals("127.0.0.2", addressOf("database.test"));
            Files.writeString(hosts, "");
            await().during(Duration.ofSeconds(1)).until(() -> "127.0.0.2".equals(addressOf("database.test")));
            Files.writeString(hosts, "127.0.0.3 database.test\n");
            await().until(() -> "127.0.0.3".equals(addressOf("database.test")));
        }

        private static String addressOf(final String name) throws UnknownHostException
        {
            return InetAddress.getByName(name).getHostAddress();
        }
    }
}
