package io.gavel.events;

import io.gavel.cluster.TestCluster;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Builds the plain and the shaded jars from a copy of the sources, and runs programs that bring another Aeron. */
@Tag("long")
@Timeout(900)
@Execution(ExecutionMode.SAME_THREAD)
class OwnAeronTest
{
    private static final String ORDER = "../../client-sdk/src/test/java/io/gavel/client/examples/FirstOrder.java";
    private static final String READER = "src/test/java/io/gavel/events/PrintTrades.java";

    @TempDir
    static Path copy;
    private static TestCluster cluster;

    @BeforeAll
    @Timeout(900)
    static void build() throws Exception
    {
        shell("git -C \"$1\" ls-files -zco --exclude-standard | tar -C \"$1\" --null -T - -c | tar -x");
        shell("./mvnw -q -B -DskipTests -Dcheckstyle.skip -Pshaded " +
            "-pl libraries/shaded/client-sdk,libraries/shaded/event-stream " +
            "-am package");
        shell("mkdir plain relocated && cp libraries/shaded/*/target/{client,event}*.jar relocated && " +
            "cp {schema,client-sdk,libraries/{server-support,event-stream}}/target/*.jar plain && " +
            "rm plain/*-tests.jar");
        cluster = TestCluster.launch(1);
        PrintTradesTest.trade(cluster);
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.close(cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.44.1", "1.47.4", "1.49.3"})
    void shouldWorkShadedAndElseNameTheVersion(final String version) throws Exception
    {
        shell("./mvnw -q -B -N dependency:copy -DoutputDirectory=. -Dartifact=io.aeron:aeron-all:" + version);
        final String own = copy.resolve("aeron-all-" + version + ".jar") + ":" + copy;
        final String[] order = {ORDER, cluster.membersText(), "BUY", new String(cluster.operatorPassword()), "2"};
        final String[] reader = {READER, cluster.membersText(), TestCluster.FOLLOWER_KEY};
        // Only the venue can know this of the example's order.
        final String answer = "rejected: INSUFFICIENT_BALANCE";

        assertPrints(answer, own + "/relocated/*", order);
        assertPrints(": 3 AAPL at 10.50", own + "/relocated/*", reader);
        assertPrints("1.49.3".equals(version) ? answer : "client-sdk needs Aeron 1.49", own + "/plain/*", order);
        assertPrints("event-stream needs Aeron 1.51", own + "/plain/*", reader);
    }

    @ParameterizedTest
    @ValueSource(strings = {"client-sdk", "event-stream"})
    void shouldBringNoPlainJarWithAShadedOne(final String module) throws IOException
    {
        final String pom =
            Files.readString(copy.resolve("libraries/shaded/" + module + "/dependency-reduced-pom.xml"));
        assertFalse(pom.matches("(?s).*<dependency>\\s*<groupId>(io.gavel|io.aeron|org.agrona)<.*"), pom);
    }

    private static void shell(final String script) throws Exception
    {
        final Process process = new ProcessBuilder("bash", "-c", script, "-", Path.of("../..").toRealPath().toString())
            .directory(copy.toFile()).redirectErrorStream(true).start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    private static void assertPrints(final String text, final String classPath, final String[] program) throws Exception
    {
        final Path log = copy.resolve("program.log");
        final ProcessBuilder java = new ProcessBuilder(System.getProperty("java.home") + "/bin/java",
            "--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp", classPath,
            // A setting for the program's own driver, with a class that the relocated one could not use.
            "-Daeron.CongestionControl.supplier=io.aeron.driver.DefaultCongestionControlSupplier");
        java.command().addAll(List.of(program));
        final Process process = java.redirectErrorStream(true).redirectOutput(log.toFile()).start();
        try
        {
            Awaitility.await().atMost(Duration.ofMinutes(2))
                .until(() -> !process.isAlive() || Files.readString(log).contains(text));
            assertTrue(Files.readString(log).contains(text), Files.readString(log));
        }
        finally
        {
            process.destroy();
            process.waitFor();
        }
    }
}
