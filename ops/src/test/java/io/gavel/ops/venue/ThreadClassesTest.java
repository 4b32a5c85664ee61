package io.gavel.ops.venue;

import io.gavel.cluster.config.Durability;
import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.priority.Priorities;
import io.gavel.process.Jvm;
import io.gavel.process.Linux;
import io.gavel.process.Subprocess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Holds the table against the names that Aeron and the JVM really give to the servers' threads. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
class ThreadClassesTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    @TempDir
    private Path dir;

    @Test
    void shouldPutJustTheOrderPathOfARealVenueFirstAndTellTheDoctor() throws Exception
    {
        assumeTheRightToRaisePriorities();
        final Path folder = dir.resolve("venue");
        Run.of("init", folder.toString(), "--nodes", "1", "--port", Integer.toString(FreePorts.blocks(2)));
        assertTrue(Files.exists(folder.resolve("node0.properties")));

        // An empty value is as good as none, and the tests' own environment has "off".
        final Map<String, String> environment = Map.of(Priorities.VARIABLE, "", "GAVEL_VENUE", folder.toString());
        try (Subprocess up = new Jvm(Gavel.class, "-Xmx512m").cached().process("up", folder.toString(), "--for=5m")
            .environment(environment).log(dir.resolve("log")).start())
        {
            await().atMost(PATIENCE).untilAsserted(() -> assertEquals(List.of("10 matching", "11 /",
                "11 VM Thread", "11 archive-conduct", "11 consensus-modul", "12 priorities"),
                threads(up, "node0.properties", "rtprio").filter(line -> !line.startsWith("-")).toList(), up.logged()));
            final int raisedNice = Math.max(-20, Linux.nice(0) - 5);
            await().atMost(PATIENCE).untilAsserted(() -> assertEquals(
                Stream.of("/", "C1 CompilerThre", "fix", "gavel-client", "http", "java", "sdk-relay", "updates")
                .map(name -> raisedNice + " " + name).toList(), threads(up, "client-gateway.arguments", "ni")
                .filter(line -> line.startsWith(raisedNice + " ")).toList(), up.logged()));
            final String collector = Math.max(-20, Linux.nice(0) - 20) + " VM Thread";
            assertTrue(threads(up, "client-gateway.arguments", "ni").anyMatch(collector::equals));

            await().atMost(PATIENCE).until(() -> Run.of("doctor", "--venue", folder.toString()).out(),
                text -> text.contains("priorities of node 0 the order path has real-time priority"));
            up.terminate().endsWithin(PATIENCE);
        }
    }

    @ParameterizedTest
    @CsvSource({ "PAGE_CACHE, 4, nice", "PAGE_CACHE, 5, real-time", "SYNC, 4, real-time" })
    void shouldForgoRealTimeOnASmallMachineWhoseLeaderDoesNotRest(
        final Durability durability, final int cores, final String expected) throws Exception
    {
        assumeTheRightToRaisePriorities();
        final VenueContext context = new VenueContext().nodes(1).withGateway(false).durability(durability);
        context.node(0).jvmFlag("-XX:ActiveProcessorCount=" + cores).environment(Priorities.VARIABLE, "on");

        try (LocalVenue venue = LocalVenue.start(context))
        {
            final String inForce = await().atMost(PATIENCE).until(
                () -> NodeStatus.of(venue.members().nodes().get(0))
                .map(status -> status.document().path("priorities").asString()).orElse(""),
                text -> !text.isEmpty());

            assertEquals(expected, inForce);
        }
    }

    private static void assumeTheRightToRaisePriorities() throws IOException, InterruptedException
    {
        assumeTrue(0 == new Subprocess("chrt", "--rr", "12", "true").call(PATIENCE).status(),
            "real-time priority takes root, or CAP_SYS_NICE");
    }

    /**
     * The threads of the server that has an argument, each behind a column of ps. A pool's threads count as one. The
     * media driver's thread has the name of its directory, which is cut to its slash.
     */
    private static Stream<String> threads(final Subprocess up, final String argument, final String column)
        throws IOException, InterruptedException
    {
        final Optional<String> pid = new Subprocess("pgrep", "-P", Long.toString(up.pid()), "-f", argument)
            .call(PATIENCE).output().lines().findFirst();
        if (pid.isEmpty())
        {
            return Stream.empty();
        }
        return new Subprocess("ps", "-L", "-o", column + "=,comm=", "-p", pid.get()).run(PATIENCE).lines()
            .map(line -> line.strip().replaceFirst("/.*", "/").replaceFirst("(http|fix|sdk-relay)-.*", "$1"))
            .distinct().sorted();
    }
}
