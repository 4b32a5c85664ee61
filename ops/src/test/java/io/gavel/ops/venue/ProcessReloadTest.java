package io.gavel.ops.venue;

import io.gavel.ops.Run;
import io.gavel.process.Threads;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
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
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class ProcessReloadTest
{
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final List<String> said = new CopyOnWriteArrayList<>();
    // Each with the number of nodes that took part just before it.
    private final List<String> restarts = new CopyOnWriteArrayList<>();

    @TempDir
    private Path dir;
    private VenueFolder folder;
    private FolderVenue venue;

    @AfterEach
    void end()
    {
        CloseHelper.close(venue);
    }

    @Test
    void shouldStartRestartAndStopServicesOnRequestAndRefuseAWrongFile() throws Exception
    {
        final String gateway = up(1).replaceFirst("(?s).*(  - name: gateway.*?)  - name.*", "$1");
        final String nodes = Files.readString(file());
        final ChildProcess node = venue.process("node0");

        reload(nodes + gateway, "is in effect");
        final ChildProcess first = venue.process("gateway");
        assertTrue(first.isAlive());

        reload(nodes + gateway.substring(0, gateway.indexOf("command")), "nothing was changed: ");
        reload(nodes + gateway.replace("--config", "--comfig"), "nothing was changed: gateway: ");
        reload("processes:\n" + gateway, "nothing was changed: node0 is still a member");
        reload(nodes.replace("node0.properties", "other.properties"), "nothing was changed: ");
        reload(nodes + gateway, "is in effect");
        assertTrue(first.isAlive());

        reload(nodes + gateway.replace("1g", "300m"), "is in effect");
        final ChildProcess second = venue.process("gateway");
        assertFalse(first.isAlive());
        assertEquals(300 << 20, second.heapBytes());
        venue.awaitService("gateway", PATIENCE);

        reload(nodes, "is in effect");
        assertFalse(second.isAlive());
        assertEquals(List.of(node), venue.children().all());
        assertEquals(1, node.starts());
    }

    @Test
    void shouldRestartANodeOnlyWhileTheOthersAreHealthy() throws Exception
    {
        up(3);
        final int leader = venue.ask().leader().orElseThrow();
        final String down = "node" + (leader + 1) % 3;
        final List<ChildProcess> running =
            List.of(venue.process("node" + leader), venue.process("node" + (leader + 2) % 3));
        await().atMost(PATIENCE).until(() -> roles() == 3);
        Files.createFile(folder.data().resolve(down + ".down"));
        await().atMost(PATIENCE).until(() -> !venue.process(down).isAlive());

        reload(Files.readString(file()).replace("2g", "2100m"), "waits until");
        assertTrue(running.stream().allMatch(ChildProcess::isAlive));

        Files.delete(folder.data().resolve(down + ".down"));
        await().atMost(PATIENCE).until(() -> said.toString().contains("is in effect"));
        assertEquals(List.of("restarting " + down + " of 2", "restarting " + running.get(1).name() + " of 3",
            "restarting " + running.get(0).name() + " of 3"), restarts);
        assertTrue(venue.children().nodes().stream().allMatch(node -> node.heapBytes() == 2100L << 20));
        await().atMost(PATIENCE).until(() -> roles() == 3);
    }

    private void onProgress(final String line)
    {
        if (line.startsWith("restarting"))
        {
            Threads.await(() -> restarts.add(line + " of " + roles()));
        }
        said.add(line);
    }

    private long roles() throws InterruptedException
    {
        return venue.ask().answers().stream().filter(node -> node.role().matches("LEADER|FOLLOWER")).count();
    }

    /** Runs only the nodes, and gives the list that init wrote. */
    private String up(final int nodes) throws IOException, InterruptedException
    {
        Run.of("init", dir.toString(), "--nodes", "" + nodes, "--port", "" + FreePorts.blocks(nodes + 1));
        folder = new VenueFolder(dir);
        final String all = Files.readString(file());
        Files.writeString(file(), all.replaceFirst("(?s)  - name: gateway.*", ""));
        venue = new FolderVenue(folder, this::onProgress);
        venue.startNodes();
        venue.awaitNodes(PATIENCE);
        return all;
    }

    private void reload(final String list, final String answer) throws IOException
    {
        said.clear();
        Files.writeString(file(), list);
        final Path request = Files.createFile(folder.data().resolve("processes.reload"));
        await().atMost(Duration.ofSeconds(30)).until(() -> Files.notExists(request));
        await().atMost(PATIENCE).untilAsserted(() -> assertTrue(said.toString().contains(answer), said::toString));
    }

    private Path file()
    {
        return dir.resolve(VenueFolder.PROCESSES);
    }
}
