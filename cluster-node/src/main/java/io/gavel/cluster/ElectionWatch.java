package io.gavel.cluster;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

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

    /** Aeron renews the time in its mark file each second, between its steps. */
    static ElectionWatch of(final ConsensusModule.Context module, final int stillLooksMax)
    {
        // Until its first election, a module waits for as long as its snapshot takes to load.
        return new ElectionWatch(module.clusterMarkFile()::activityTimestampVolatile,
            () -> 0 == module.electionCounter().get() ? ElectionState.CLOSED :
            ElectionState.get(module.electionStateCounter()), stillLooksMax);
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
