package io.gavel.chaos.drill;

import io.gavel.ops.Gavel;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.watch.VenueStatus;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.suite.HostAddresses;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
@ExtendWith(HostAddresses.Changing.class)
class FailedDrillTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final String ADVICE = "./gavel up ";

    @TempDir
    private Path home;

    /** Where the machine allows it, the nodes had networks and disks of their own, which end with the drill. */
    @Test
    void shouldLeaveAFolderThatUpOpensWithAllItsEvents() throws Exception
    {
        final List<String> said = new CopyOnWriteArrayList<>();
        final Drill failing = new Drill("failing", "fails", 1, stage -> stage.check(false, "on purpose"));
        final long events;
        try (DrillRun run = new DrillRun(new DrillSettings(1, null, 1, false, 1, said::add),
            venue -> Drills.withPatientNodes(venue).withGateway(false).directoryIn(home)))
        {
            assertEquals(List.of("round 1: on purpose"), run.run(failing.withFaultMakers()).failures());
            events = run.audits().get(0).events();
        }
        final Path folder = Path.of(
            said.stream().filter(line -> line.contains(ADVICE)).findFirst().orElseThrow().split(ADVICE)[1]);
        assertEquals("sync", TextFile.properties(folder.resolve("node0.properties")).get("gavel.durability"));

        final Subprocess up = new Jvm(Gavel.class, Jvm.SHORT_LIVED, "-Dgavel.home=" + home).cached()
            .process("up", folder).log(home.resolve("up.log")).start();
        try
        {
            await().atMost(PATIENCE).until(() -> !up.isAlive() || up.logged().contains("Ctrl-C"));
            assertTrue(up.logged().contains("The venue is open."), up::logged);
            final Members members = Members.parse(VenueFile.read(folder.resolve(VenueFile.NAME)).members());
            await().atMost(PATIENCE).until(() -> VenueStatus.askOnly(members).highest(NodeStatus::eventSeq) >= events);
        }
        finally
        {
            assertTrue(up.terminate().endsWithin(PATIENCE));
        }
    }
}
