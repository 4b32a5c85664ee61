package io.gavel.cluster.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Map;
import java.util.Queue;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.concurrent.status.AtomicCounter;
import org.objectweb.asm.Opcodes;

/**
 * Lists a snapshot in the recording log, and counts it, only when it is whole and the disk has all before it.
 *
 * <p>Aeron does both as soon as the service goes on. Here the service may go on while another thread still writes its
 * part. A node that dies meanwhile leaves two recordings that nothing names, as one does that dies in Aeron's pause.
 */
public final class SnapshotListing
{
    private static final Map<ConsensusModule.Context, SnapshotListing> BY_MODULE =
        Collections.synchronizedMap(new WeakHashMap<>());
    private static final CompletableFuture<Boolean> WHOLE = CompletableFuture.completedFuture(true);

    private record Held(long serviceRecordingId, long moduleRecordingId, long termId, long termBasePosition,
        long logPosition, long timestamp, CompletableFuture<Boolean> isWhole)
    {
    }

    // By the recording of the service's part.
    private final Map<Long, CompletableFuture<Boolean>> deferred = new ConcurrentHashMap<>();
    // These belong to the consensus module's thread.
    private final Queue<Held> held = new ArrayDeque<>();
    private final Queue<CompletableFuture<Boolean>> listed = new ArrayDeque<>();
    private long serviceRecordingId;
    private Supplier<CompletableFuture<Boolean>> sync = () -> WHOLE;
    private Supplier<CompletableFuture<Boolean>> syncOfList = () -> WHOLE;

    private SnapshotListing()
    {
    }

    /** The listing of a consensus module. */
    public static SnapshotListing of(final ConsensusModule.Context module)
    {
        return BY_MODULE.computeIfAbsent(module, (key) -> new SnapshotListing());
    }

    /**
     * Has a snapshot listed only after a sync of the node's files has ended well, and counted after one of the
     * recording log. Both run beside the module, whose heartbeats must go on. Before the module's launch.
     */
    void syncBy(final Supplier<CompletableFuture<Boolean>> filesSync,
        final Supplier<CompletableFuture<Boolean>> recordingLogSync)
    {
        sync = filesSync;
        syncOfList = recordingLogSync;
    }

    /**
     * Says that a recording is not whole yet. The service calls it before it acknowledges the snapshot.
     *
     * @param isWhole becomes true when the archive has all of it, and false where it never will.
     */
    public void defer(final long recordingId, final CompletableFuture<Boolean> isWhole)
    {
        deferred.put(recordingId, isWhole);
    }

    /** Waits until the module has written its own part, as clients wait for that: for a second at most. */
    public void awaitModule(final long recordingId)
    {
        final long startNs = System.nanoTime();
        while (deferred.containsKey(recordingId) && System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(1))
        {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
    }

    /** For the changed class alone, in place of {@link RecordingLog#appendSnapshot}: the service's part comes first. */
    public static void hold(
        final RecordingLog log,
        final long recordingId,
        final long termId,
        final long termBasePosition,
        final long logPosition,
        final long timestamp,
        final int serviceId,
        final ConsensusModule.Context module)
    {
        final SnapshotListing listing = of(module);
        if (ConsensusModule.Configuration.SERVICE_ID != serviceId)
        {
            listing.serviceRecordingId = recordingId;
            return;
        }
        final CompletableFuture<Boolean> isWhole = listing.deferred.remove(listing.serviceRecordingId);
        final CompletableFuture<Boolean> isSynced = (null == isWhole ? WHOLE : isWhole)
            .thenCompose((whole) -> whole ? listing.sync.get() : CompletableFuture.completedFuture(false));
        listing.held.add(new Held(listing.serviceRecordingId, recordingId, termId, termBasePosition, logPosition,
            timestamp, isSynced));
    }

    /**
     * For the changed class alone, on each of its slow ticks: lists the snapshots that are whole, oldest first, up to
     * one that is still written.
     */
    public static void list(final ConsensusModule.Context module)
    {
        final SnapshotListing listing = of(module);
        final Queue<Held> held = listing.held;
        while (!held.isEmpty() && held.peek().isWhole.isDone())
        {
            final Held snapshot = held.remove();
            if (snapshot.isWhole.join())
            {
                final RecordingLog log = module.recordingLog();
                append(log, snapshot, snapshot.serviceRecordingId, 0);
                append(log, snapshot, snapshot.moduleRecordingId, ConsensusModule.Configuration.SERVICE_ID);
                listing.listed.add(listing.syncOfList.get());
            }
        }
        while (!listing.listed.isEmpty() && listing.listed.peek().isDone())
        {
            if (listing.listed.remove().join())
            {
                module.snapshotCounter().increment();
            }
        }
    }

    private static void append(final RecordingLog log, final Held snapshot, final long recordingId, final int serviceId)
    {
        log.appendSnapshot(recordingId, snapshot.termId, snapshot.termBasePosition, snapshot.logPosition,
            snapshot.timestamp, serviceId);
    }

    static void addTo(final ClassPatch agent)
    {
        agent.insteadOfCall("takeSnapshot", "appendSnapshot",
            (code) -> code.fields("ctx").call(SnapshotListing.class, "hold")).times(2);
        // Nothing is listed yet, so there is nothing to sync.
        agent.insteadOfCall("takeSnapshot", "force", (code) -> code.instructions(Opcodes.POP, Opcodes.POP));
        // Aeron would count the snapshot now. This only reads the counter.
        agent.insteadOfCall("takeSnapshot", "incrementRelease", (code) -> code.call(AtomicCounter.class, "get"));
        agent.atStart("slowTickWork", (code) -> code.fields("ctx").call(SnapshotListing.class, "list"));
    }
}
