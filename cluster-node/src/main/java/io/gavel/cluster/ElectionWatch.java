package io.gavel.cluster;

import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.mark.MarkFileHeaderDecoder;
import io.aeron.cluster.codecs.mark.MessageHeaderDecoder;
import io.aeron.cluster.service.ClusterMarkFile;
import io.gavel.cluster.duty.DriverCounters;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Notices an election whose thread waits without an end. Aeron's timeouts are checked between its steps, but some steps
 * wait for the service or the archive with no timeout. Such a node would never vote again.
 */
final class ElectionWatch
{
    private final LongSupplier signOfLife;
    private final Supplier<ElectionState> state;
    private final int stillLooksMax;
    private long lastSignOfLife;
    // It counts looks and not time, as a process that was paused has not been waiting.
    private int stillLooks;

    ElectionWatch(final LongSupplier signOfLife, final Supplier<ElectionState> state, final int stillLooksMax)
    {
        this.signOfLife = signOfLife;
        this.state = state;
        this.stillLooksMax = stillLooksMax;
    }

    /** It reads nothing that the module has mapped, so it may go on looking after the module has failed. */
    static ElectionWatch of(final ClusteredMediaDriver driver, final int stillLooksMax)
    {
        final ConsensusModule.Context module = driver.consensusModule().context();
        final AtomicCounter elections = DriverCounters.of(driver.mediaDriver().context(), module.electionCounter());
        final AtomicCounter state = DriverCounters.of(driver.mediaDriver().context(), module.electionStateCounter());
        // Until its first election, a module waits for as long as its snapshot takes to load.
        return new ElectionWatch(signOfLife(module.markFileDir().toPath()),
            () -> 0 == elections.get() || module.electionStateCounter().isClosed() ? ElectionState.CLOSED :
            ElectionState.get(state), stillLooksMax);
    }

    /** Aeron renews the time in its mark file each second, between its steps. */
    static LongSupplier signOfLife(final Path markFileDir)
    {
        try (FileChannel file = FileChannel.open(markFileDir.resolve(ClusterMarkFile.FILENAME)))
        {
            // The garbage collector unmaps it.
            final UnsafeBuffer header = new UnsafeBuffer(file.map(FileChannel.MapMode.READ_ONLY, 0,
                MessageHeaderDecoder.ENCODED_LENGTH + MarkFileHeaderDecoder.BLOCK_LENGTH));
            return () -> header.getLongVolatile(
                MessageHeaderDecoder.ENCODED_LENGTH + MarkFileHeaderDecoder.activityTimestampEncodingOffset());
        }
        catch (final IOException e)
        {
            throw new NodeException("its mark file in " + markFileDir + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The state in which the election has stood still for too long, if it has. Call it at a fixed interval. */
    Optional<ElectionState> look()
    {
        final long now = signOfLife.getAsLong();
        final ElectionState current = state.get();
        stillLooks = now == lastSignOfLife && ElectionState.CLOSED != current ? stillLooks + 1 : 0;
        lastSignOfLife = now;
        return stillLooks > stillLooksMax ? Optional.of(current) : Optional.empty();
    }
}
