package io.gavel.benchmarks.ipc;

import io.gavel.format.Directories;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.process.Subprocess;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Pins a node and a client where there are too few cores for one each. Consensus and archive pass an order back and
 * forth, and share a core. Driver, matching and the client share another. Left alone, Linux changes who waits for whom.
 */
final class TwoCores implements AutoCloseable
{
    private static final Path THIS_THREAD = Path.of("/proc/thread-self");

    private final String thisThreadId;
    private final BigInteger allowed;

    /** Pins the node, the calling thread, and so the threads that it starts. */
    TwoCores(final long nodePid) throws IOException
    {
        thisThreadId = THIS_THREAD.toRealPath().getFileName().toString();
        allowed = new BigInteger(Files.readString(THIS_THREAD.resolve("status"))
            .replaceFirst("(?s).*Cpus_allowed:\\s*(\\S+).*", "$1").replace(",", ""), 16);
        final BigInteger first = BigInteger.ZERO.setBit(allowed.getLowestSetBit());
        final BigInteger last = BigInteger.ZERO.setBit(allowed.bitLength() - 1);
        for (final Path thread : Directories.entries(Path.of("/proc/" + nodePid + "/task")))
        {
            final String name = name(thread);
            if (name.matches("(consensus|archive|matching|/).*"))
            {
                pin(thread.getFileName().toString(), name.matches("(consensus|archive).*") ? last : first);
            }
        }
        pin(thisThreadId, first);
    }

    static boolean isPossible()
    {
        return Files.exists(THIS_THREAD) && Runtime.getRuntime().availableProcessors() > 1;
    }

    // Empty for one that has ended, as compilers do.
    private static String name(final Path thread) throws IOException
    {
        try
        {
            return Files.readString(thread.resolve("comm"), StandardCharsets.ISO_8859_1).strip();
        }
        catch (final IOException e)
        {
            if (Files.exists(thread))
            {
                throw e;
            }
            return "";
        }
    }

    private static void pin(final String threadId, final BigInteger cpus) throws IOException
    {
        try
        {
            new Subprocess("taskset", "-p", cpus.toString(16), threadId).run(Duration.ofMinutes(1));
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while the threads were pinned");
        }
    }

    /** Frees the calling thread. */
    @Override
    public void close() throws IOException
    {
        pin(thisThreadId, allowed);
    }
}
