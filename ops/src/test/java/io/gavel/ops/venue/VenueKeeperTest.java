package io.gavel.ops.venue;

import io.gavel.cluster.storage.LostHistoryMark;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.ops.Run;
import io.gavel.ops.remote.CommandSupervisor;
import io.gavel.ops.remote.Supervisor;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class VenueKeeperTest
{
    @Test
    void shouldLeaveANodeDownUntilItsMembersAreCorrected(@TempDir final Path folder) throws IOException
    {
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(10)));
        final Path data = folder.resolve("data/node0");
        final Path log = NodeFiles.ofLocked(data).recordingLog();
        Files.createDirectories(log.getParent());
        Files.writeString(log, "it has run");
        Files.writeString(data.resolve("members"), "node 0 of 127.0.0.1:9000,127.0.0.1:9010,127.0.0.1:9020\n");
        final List<String> said = new CopyOnWriteArrayList<>();
        try (FolderVenue venue = new FolderVenue(new VenueFolder(folder), said::add))
        {
            venue.startNodes();
            assertThrows(RuntimeException.class, () -> venue.awaitNodes(Duration.ofMinutes(1)));
            await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertTrue(said.toString().contains("belongs to node 0 of"), said::toString));
            final List<String> first = List.copyOf(said);
            assertTrue(first.get(first.size() - 1).contains("stays down until that is mended"), first::toString);
            await().during(Duration.ofSeconds(2)).untilAsserted(() -> assertEquals(first, said));

            Files.delete(data.resolve("members"));
            await().atMost(Duration.ofMinutes(1)).until(() -> said.toString().contains("starting it again"));
        }
    }

    @Test
    void shouldLeaveANodeDownThatHasFoundExecutedEntriesCutOff(@TempDir final Path folder) throws IOException
    {
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(10)));
        LostHistoryMark.write(Files.createDirectories(folder.resolve("data/node0")), "its leader lacks entries");
        final List<String> said = new CopyOnWriteArrayList<>();

        try (FolderVenue venue = new FolderVenue(new VenueFolder(folder), said::add))
        {
            venue.startNodes();

            await().atMost(Duration.ofMinutes(1)).until(() -> said.toString().contains("its leader lacks entries"));
            assertTrue(said.toString().contains("stays down until that is mended"), said::toString);
            assertEquals(1, venue.process("node0").starts());
        }
    }

    @Test
    void shouldNotStartAProcessBeforeItsTurnForARestartThatIsLeftOver(@TempDir final Path folder) throws Exception
    {
        final NodePlacement idle = new NodePlacement();
        idle.commandPrefix.addAll(List.of("sh", "-c", "exec cat"));
        final ChildProcess node =
            new ChildProcess("node0", "64m", VenueChild.NODE, folder, folder.resolve("node0.log"), idle, null);
        final VenueChildren children = new VenueChildren();
        children.addNode(node);
        final List<String> said = new CopyOnWriteArrayList<>();
        try (VenueKeeper keeper = new VenueKeeper(children, said::add))
        {
            keeper.takeRequestsIn(folder);
            // Once it has taken the second file, it has done all that the first made it do.
            for (int i = 0; i < 2; i++)
            {
                final Path request = Files.createFile(folder.resolve("node0.restart"));
                await().until(() -> Files.notExists(request));
            }
            assertEquals(List.of(), said);
            assertEquals(0, node.starts());
        }
        finally
        {
            children.end();
        }
    }

    @Test
    void shouldKeepAProcessDownAndRestartItAsTheConsoleOfInitAsks(@TempDir final Path folder) throws Exception
    {
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(2)));
        final FolderProcess console = FolderProcess.read(folder.resolve(VenueFolder.PROCESSES)).stream()
            .filter(process -> process.is(FolderProcess.CONSOLE)).findFirst().orElseThrow();
        Run.parse(console.command().toArray(String[]::new));
        final Supervisor commands = new CommandSupervisor(
            console.option("--start-command").replace("data/", folder + "/"),
            console.option("--restart-command").replace("data/", folder + "/"), Duration.ofMinutes(1));
        final Members.Node address = new Members.Node(0, "127.0.0.1", 9000);
        final NodePlacement idle = new NodePlacement();
        idle.commandPrefix.addAll(List.of("sh", "-c", "exec cat"));
        final ChildProcess node =
            new ChildProcess("node0", "64m", VenueChild.NODE, folder, folder.resolve("node0.log"), idle, null);
        final VenueChildren children = new VenueChildren();
        children.addNode(node);
        final List<String> said = new CopyOnWriteArrayList<>();
        final String down = "node0 stays down until you remove " + Files.createFile(folder.resolve("node0.down"));
        try (VenueKeeper keeper = new VenueKeeper(children, said::add))
        {
            keeper.takeRequestsIn(folder);
            keeper.start(node);
            await().until(() -> said.contains(down));
            assertEquals(0, node.starts());

            commands.start(address);
            await().until(node::isAlive);
            commands.restart(address);
            await().until(() -> node.starts() == 2);

            Files.createFile(folder.resolve("node0.down"));
            await().until(() -> said.size() == 4);
            assertEquals(List.of(down, "starting node0", "starting node0 again, as was asked", down), said);
            assertFalse(node.isAlive());
        }
        finally
        {
            children.end();
        }
    }
}
