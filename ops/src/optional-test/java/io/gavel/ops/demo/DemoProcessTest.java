package io.gavel.ops.demo;

import io.gavel.client.GavelClient;
import io.gavel.monitoring.LogFormat;
import io.gavel.ops.Gavel;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.process.Jvm;
import io.gavel.suite.Prerequisites;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The demo as a process of its own, and what it leaves behind however it ends. */
@Tag("slow")
@Timeout(value = 360, unit = TimeUnit.SECONDS)
class DemoProcessTest
{
    private static final Duration PATIENCE = Duration.ofSeconds(180);
    // Levels of compilers, which the demo hands on. The optimizing one doubles its work, and counts for its memory.
    private static final int QUICK = 1;
    private static final int OPTIMIZING = 4;

    @TempDir
    private Path temporary;

    private Process process;

    @AfterEach
    void end() throws InterruptedException
    {
        if (process != null)
        {
            process.destroyForcibly().waitFor();
        }
    }

    private Path pointer()
    {
        return temporary.resolve(".gavel/venue.properties");
    }

    private List<ProcessHandle> startDemo(final List<String> prefix, final int compilerLevel, final String... options)
        throws IOException
    {
        final Jvm jvm = new Jvm(Gavel.class, "-Xmx256m", "-XX:TieredStopAtLevel=" + compilerLevel,
            "-Dgavel.home=" + temporary, "-Djava.io.tmpdir=" + temporary);
        process = (QUICK == compilerLevel ? jvm.cached() : jvm)
            .process("demo", "--symbols", "1", "--rate", "20").arguments(List.of(options)).behind(prefix)
            .directory(temporary)
            .environment(Map.of(LogFormat.VARIABLE, "json")).log(temporary.resolve("demo.log")).start().process();
        await().atMost(PATIENCE).until(() -> Files.exists(pointer()) || !process.isAlive());
        assertTrue(process.isAlive(), () -> "the demo ended: " + log());
        final List<ProcessHandle> children = process.children().toList();
        assertEquals(6, children.size());
        return children;
    }

    private String log()
    {
        try
        {
            return Files.readString(temporary.resolve("demo.log"));
        }
        catch (final IOException e)
        {
            return e.toString();
        }
    }

    @Test
    void shouldLeaveNothingBehindWhenItIsAskedToEnd() throws Exception
    {
        final List<ProcessHandle> children = startDemo(List.of(), QUICK, "--tls");
        final Path directory = VenuePointer.read(pointer()).orElseThrow().getParent();
        assertTrue(Files.isDirectory(directory));
        final Path file = temporary.resolve(".gavel/demo.json");
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        final JsonNode access = Output.JSON.readTree(file.toFile());
        final String url = access.path("url").asString();
        assertTrue(NodeStatus.json(URI.create(url + "/v1/health")).isPresent(), url);
        await().atMost(PATIENCE).until(() -> log().contains("Ctrl-C"));
        final String console = log().replaceFirst("(?s).*Admin console: (\\S+).*", "$1");
        await().atMost(PATIENCE).until(() -> NodeStatus.json(URI.create(console + "/api/session")).isPresent());
        assertTrue(log().contains(url.replace("http:", "https:") + "/#key="), this::log);
        assertTrue(log().contains(
            "&apiKey=" + access.path("apiKey").asString() + "&secret=" + access.path("secret").asString() + "\n"));
        GavelClient.connect(new GavelClient.Context().members(printed("SDK over TLS:"))
            .trust(Path.of(printed("  trust"))).participant("operator").password(printed("  password").toCharArray())
            .connectionId(9).connectTimeout(PATIENCE)).close();
        await().atMost(PATIENCE).until(
            () -> Files.readString(directory.resolve("logs/reporter.log"))
                .contains("\"message\":\"event feed: LIVE"));
        assertEquals("The demo has stopped.", Run.of("down", directory.toString()).out().strip());
        assertTrue(children.stream().noneMatch(ProcessHandle::isAlive));
        assertTrue(process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS));
        assertFalse(Files.exists(directory), () -> directory + " is still there: " + log());
        assertFalse(Files.exists(pointer()));
        assertFalse(Files.exists(file));
    }

    private String printed(final String label)
    {
        return log().replaceFirst("(?s).*\n" + label + " +(\\S+).*", "$1");
    }

    @Tag("long")
    @Test
    void shouldTakeItsProcessesWithItWhenItIsKilled() throws Exception
    {
        final List<ProcessHandle> children = startDemo(List.of(), QUICK);
        process.destroyForcibly().waitFor();
        await().atMost(PATIENCE).until(() -> children.stream().noneMatch(ProcessHandle::isAlive));
    }

    @Test
    @Tag("long")
    void shouldRunInAContainersRoom() throws Exception
    {
        final List<String> room = List.of(
            "unshare", "--mount", "sh", "-c", "mount -t tmpfs -o size=64m tmpfs /dev/shm && exec \"$@\"", "sh");
        Prerequisites.requireRight(canRun(room), "a /dev/shm of its own takes Linux, unshare and root");
        final List<ProcessHandle> processes = new ArrayList<>(startDemo(room, OPTIMIZING, "--for", "10s"));
        processes.add(process.toHandle());
        final AtomicLong mostKiB = new AtomicLong();
        await().atMost(PATIENCE).until(() ->
        {
            mostKiB.accumulateAndGet(processes.stream().mapToLong(DemoProcessTest::residentKiB).sum(), Math::max);
            return !process.isAlive();
        });
        assertEquals(0, process.exitValue(), this::log);
        assertFalse(log().contains("space is running low"), this::log);
        assertTrue(mostKiB.get() < 2 << 20, () -> "KiB of memory: " + mostKiB);
    }

    private static boolean canRun(final List<String> prefix) throws InterruptedException
    {
        final List<String> command = new ArrayList<>(prefix);
        command.add("true");
        try
        {
            return new ProcessBuilder(command).start().waitFor() == 0;
        }
        catch (final IOException e)
        {
            return false;
        }
    }

    /** What a process has in memory, its share of what it has in common with others; 0 where it has ended. */
    private static long residentKiB(final ProcessHandle process)
    {
        try (Stream<String> lines = Files.lines(Path.of("/proc", Long.toString(process.pid()), "smaps_rollup")))
        {
            return lines.filter((line) -> line.startsWith("Pss:"))
                .mapToLong((line) -> Long.parseLong(line.replaceAll("[^0-9]", ""))).sum();
        }
        catch (final IOException | UncheckedIOException e)
        {
            return 0;
        }
    }
}
