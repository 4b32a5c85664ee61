package io.gavel.ops.venue;

import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.priority.Priorities;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Holds the table against the names that Aeron and the JVM really give to a node's threads. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ThreadClassesTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private Path dir;

    @Test
    void shouldPutJustTheOrderPathOfARealNodeFirstAndTellTheDoctor() throws Exception
    {
        assumeTrue(0 == new Subprocess("chrt", "--rr", "12", "true").call(PATIENCE).status(),
            "real-time priority takes root, or CAP_SYS_NICE");
        final Path folder = dir.resolve("venue");
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(2)));
        assertTrue(Files.exists(folder.resolve("node0.properties")));

        try (Subprocess node = new Jvm(Gavel.class, "-Xmx512m").cached().process("node", "--config", "node0.properties")
            .directory(folder).environment(Map.of(Priorities.VARIABLE, "on")).log(dir.resolve("log")).start())
        {
            await().atMost(PATIENCE).untilAsserted(() -> assertEquals(List.of("10 matching", "11 /",
                "11 VM Thread", "11 archive-conduct", "11 consensus-modul", "12 priorities"), realTimeThreads(node),
                node.logged()));

            await().atMost(PATIENCE).until(() -> Run.of("doctor", "--venue", folder.toString()).out(),
                text -> text.contains("priorities of node 0 the order path has real-time priority"));
            node.terminate().endsWithin(PATIENCE);
        }
    }

    /** Each with its priority. The media driver's thread has the name of its directory, which is cut to its slash. */
    private static List<String> realTimeThreads(final Subprocess node) throws IOException, InterruptedException
    {
        return new Subprocess("ps", "-L", "-o", "rtprio=,comm=", "-p", Long.toString(node.pid())).run(PATIENCE).lines()
            .map(line -> line.strip().replaceFirst("/.*", "/")).filter(line -> !line.startsWith("-")).sorted().toList();
    }
}
