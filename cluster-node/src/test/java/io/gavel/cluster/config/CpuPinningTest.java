package io.gavel.cluster.config;

import io.gavel.cluster.NodeMain;
import io.gavel.cluster.TestCluster;
import io.gavel.process.Jvm;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

class CpuPinningTest
{
    private static final List<String> THREADS = List.of("first", "second");

    private static CpuPinning plan(final String text, final String allowed, final boolean isShared)
    {
        return CpuPinning.plan(text, THREADS,
            new CpuPinning.Machine(CpuPinning.parse("0-7"), CpuPinning.parse(allowed), isShared));
    }

    @Test
    void shouldChooseTheLastCpusOfTheProcess()
    {
        assertEquals(new CpuPinning(THREADS, List.of(5, 6), List.of(1, 4), ""), plan("auto", "1,4-6", false));
    }

    @ParameterizedTest
    @CsvSource({ "0-2, false", "0-7, true" })
    void shouldChooseNoCpusThatAreTooFewOrShared(final String allowed, final boolean isShared)
    {
        final CpuPinning pinning = plan("auto", allowed, isShared);
        assertEquals(List.of(), pinning.threads());
        assertTrue(pinning.warning().contains("4 CPUs"), pinning.warning());
    }

    @Test
    void shouldTakeIsolatedCpusInTheOrderThatTheyAreNamed()
    {
        assertEquals(new CpuPinning(THREADS, List.of(7, 3), List.of(0, 1), ""), plan("7, 3", "0-1", true));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = { "all | is not known", "1, | is not known", "3-2 | backwards", "8 | lacks",
        "2,2 | twice", "2-4 | at most 2", "0-1 | leaves no CPU" })
    void shouldRefuseWrongCpus(final String text, final String mistake)
    {
        final String message = assertThrows(ConfigurationException.class, () -> plan(text, "0-1", false)).getMessage();
        assertTrue(message.startsWith("gavel.cpu.pin=" + text) && message.contains(mistake), message);
    }

    @Test
    @Tag("slow")
    void shouldLeaveTheMatchingThreadOfANodeAloneOnItsCpu(@TempDir final Path dir) throws Exception
    {
        final List<Integer> cpus = CpuPinning.Machine.read(false).allowed();
        assumeTrue(cpus.size() >= 2, "needs Linux and two CPUs");
        final Path file = Files.write(dir.resolve("node.properties"), List.of(
            "gavel.profile=production", "gavel.cpu.pin=" + cpus.get(1), "gavel.idle=backoff", "gavel.warm.up=0ms",
            "gavel.sparse.files=true", "gavel.data.space.min=0", "gavel.node.id=0",
            "gavel.members=" + TestCluster.freeMembers(1), "gavel.data.dir=" + dir.resolve("data"),
            "gavel.operator.verifier=" +
            ScramSha256.verifier("secret".toCharArray(), new byte[ScramSha256.SALT_LENGTH], 4096).format()));
        final Path log = dir.resolve("node.log");
        final Process node = new Jvm(NodeMain.class, "-Xmx256m").cached().process(file).log(log).start().process();
        try
        {
            await().atMost(Duration.ofMinutes(2)).until(() -> Files.readString(log),
                said -> !node.isAlive() || said.contains("is up") && said.contains("takes part"));
            assertTrue(node.isAlive(), Files.readString(log));

            assertEquals(List.of("matching"), threadsOn(node, cpus.get(1)));
            // A larger machine pins the others too, and has to find each by its name.
            final List<String> others = threadsOn(node, cpus.get(0));
            for (final String name : CpuPinning.busyThreads(NodeContext.load(file).conclude().threads()))
            {
                assertEquals("matching".equals(name) ? 0 : 1, others.stream().filter(name::startsWith).count(),
                    name + " among " + others);
            }
        }
        finally
        {
            node.destroy();
            node.waitFor();
        }
    }

    private static List<String> threadsOn(final Process process, final int cpu)
    {
        // A thread may end while it is read.
        return await().ignoreExceptionsInstanceOf(IOException.class).until(() ->
        {
            final List<String> names = new ArrayList<>();
            for (final File task : new File("/proc/" + process.pid() + "/task").listFiles())
            {
                final String status = Files.readString(task.toPath().resolve("status"));
                if (CpuPinning.parse(status.split("Cpus_allowed_list:")[1].split("\n")[0]).contains(cpu))
                {
                    names.add(Files.readString(task.toPath().resolve("comm")).strip());
                }
            }
            return names;
        }, names -> !names.isEmpty());
    }
}
