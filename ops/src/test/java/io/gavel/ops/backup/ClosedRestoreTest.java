package io.gavel.ops.backup;

import io.gavel.cluster.FrozenNode;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.Run;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class ClosedRestoreTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldStayClosedOverAnElectionASnapshotAndARestartAndKeepItsOrders() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(3, dir))
        {
            final TestCluster nodes = venue.nodes.cluster();
            venue.ok("order new AAPL sell 10 320.00" + venue.as("bob"));
            final String hash = venue.restore(venue.copy("backup"), "").json().path("businessHash").asString();
            assertTrue(venue.ok("hash").contains(hash));
            assertClosed(venue);

            final int leader = nodes.awaitLeader();
            nodes.stop(leader);
            nodes.awaitLeader();
            assertClosed(venue);

            nodes.start(leader);
            venue.awaitOk("snapshot");
            nodes.stopAll();
            nodes.startAll();
            nodes.awaitLeader();
            assertClosed(venue);

            assertTrue(venue.run("open --why early").err().contains("run ./gavel lost --repeat first"));
            venue.ok("lost --repeat --no-source --why checked");
            assertEquals("the venue is open", venue.ok("open --why checked").strip());
            assertTrue(venue.run("open --why again").err().contains("ALREADY_SO"));
            nodes.stopAll();
            nodes.startAll();
            nodes.awaitLeader();
            assertTrue(venue.ok("order new AAPL buy 10 320.00" + venue.as("alice")).contains("FILLED"));
        }
    }

    private static void assertClosed(final RestoredVenue venue)
    {
        final Run order = venue.run("order new AAPL buy 10 320.00" + venue.as("alice"));
        assertTrue((order.out() + order.err()).contains("MARKET_KILLED"), order::toString);
        venue.awaitStatus("The venue is closed after a restore.");
    }

    @Test
    void shouldLockOutWhoHasLostHisAccessSinceTheBackup() throws Exception
    {
        try (RestoredVenue venue = new RestoredVenue(1, dir))
        {
            venue.ok("participant add olga --role OPERATOR --new-password-file " + dir.resolve("password"));
            venue.ok("participant add otto --role OPERATOR --new-password-file " + dir.resolve("password"));
            final Path backup = venue.copy("backup");
            venue.ok("participant disable olga --why left");
            venue.ok("participant password alice --why stolen --new-password-file " + dir.resolve("password"));
            venue.ok("participant role otto MARKET_DATA_READER --why moved");
            final String lost = dir.resolve("lost0").toString();

            venue.restore(backup, "--lost-from " + lost);

            for (final String line : List.of("lost --repeat --no-source --why back", "open --why back"))
            {
                final Run run = venue.run(line + venue.as(line.startsWith("lost") ? "otto" : "olga"));
                assertTrue(run.err().contains("refused the logon"), run::toString);
            }
            assertEquals(1, venue.run("account show" + venue.as("alice")).status());
            venue.ok("account show" + venue.as("bob"));

            venue.ok("lost --repeat --except 2 --why restore --from " + lost);
            venue.awaitOk("account show" + venue.as("alice"));
            assertEquals(1, venue.run("open --why back" + venue.as("olga")).status());
            assertEquals(1, venue.run("open --why back" + venue.as("otto")).status());
            venue.ok("open --why restore");
        }
    }

    @Test
    void shouldDemandOpenForASourceOfAnOlderBehaviour() throws IOException
    {
        final Path source = new FrozenNode(dir, "d2363d87").dir();

        final Run run = Run.of("restore", "--from=" + source, "--to=" + dir.resolve("made"));

        assertEquals(1, run.status());
        assertTrue(run.err().contains("can come back closed only from behaviour 22"), run::toString);
        assertFalse(Files.exists(dir.resolve("made/archive")));
        assertFalse(Files.exists(source.resolve("last-restore")));
        assertEquals(2,
            Run.of("restore", "--open", "--closed", "--from=" + source, "--to=" + dir.resolve("made")).status());
        assertEquals(0, Run.of("restore", "--open", "--from=" + source, "--to=" + dir.resolve("made")).status());
    }
}
