package io.gavel.cluster;

import io.aeron.ExclusivePublication;
import io.aeron.cluster.service.Cluster;
import io.gavel.cluster.NodeStats.StateHash;
import io.gavel.cluster.config.Durability;
import io.gavel.cluster.consensus.SnapshotListing;
import io.gavel.engine.Exchange;
import io.gavel.engine.Venue;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.snapshot.PublicHashes;
import io.gavel.venue.Feature;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Takes the service's part of each snapshot, one at a time. The service stops only to freeze its state, and another
 * thread writes that. Where the heap has no room for the copy, the service writes its state itself.
 * A hash in the background takes the same way, and the same copy.
 */
final class SnapshotTaker implements AutoCloseable
{
    // Made at one look, which holds the service up for a few milliseconds.
    private static final long RESERVE_BYTES = 2 << 20;

    private final SnapshotListing listing;
    private final SnapshotTimes times;
    private final NodeErrors errors;
    private final long roomBytes;
    private final Durability durability;
    private volatile CompletableFuture<Boolean> written = CompletableFuture.completedFuture(true);
    private volatile boolean isAwaited;
    private volatile boolean isClosed;
    // Null while there is no room for it.
    private FrozenSnapshot frozen;

    /** For a node whose heap holds so much of state and copy together. */
    SnapshotTaker(final SnapshotListing listing, final SnapshotTimes times, final NodeErrors errors,
        final long roomBytes, final Durability durability)
    {
        this.listing = listing;
        this.times = times;
        this.errors = errors;
        this.roomBytes = roomBytes;
        this.durability = durability;
    }

    /**
     * Takes a snapshot, on the service's thread, after the one before it is written.
     *
     * @param eventPosition of the event stream at the exchange's last event.
     */
    void take(final Cluster cluster, final ExclusivePublication publication, final Exchange exchange,
        final long eventPosition)
    {
        awaitWritten();
        final long logPosition = cluster.logPosition();
        final SnapshotStream stream = new SnapshotStream(cluster.idleStrategy());
        stream.begin(publication, exchange, eventPosition);
        final Venue venue = exchange.venue();
        venue.capacity().measure(venue);
        if (keepCopyIfItFits(venue))
        {
            exchange.freezeSnapshot(frozen);
            begin(new SnapshotRecording(cluster, publication, () -> isClosed), frozen, logPosition);
            return;
        }
        exchange.writeSnapshot(stream.to(publication));
        onWritten(logPosition, publication.position(), ", and stopped trading for it: " +
            (isCounted(venue) ? "its heap has no room for a copy of the state" : "its upgrade is not activated"));
    }

    private void awaitWritten()
    {
        if (!written.isDone())
        {
            stopTradingUntilWritten("the next one is due");
        }
    }

    private void stopTradingUntilWritten(final String reason)
    {
        errors.tell("stops trading until its snapshot is written: " + reason);
        isAwaited = true;
        written.join();
        isAwaited = false;
    }

    // A pace helps only orders that are being taken, and that wait for the disk.
    private boolean isPaced()
    {
        return Durability.SYNC == durability && !isAwaited;
    }

    /** Begins to hash the state, on the service's thread. The figures show the hash as pending until it is known. */
    void hash(final Exchange exchange, final long logPosition, final long eventSeq, final NodeStats figures)
    {
        awaitWritten();
        final PublicHashes hashes = new PublicHashes();
        final StateHash pending = new StateHash(0, 0, logPosition, eventSeq);
        final Supplier<StateHash> result =
            () -> new StateHash(hashes.state(), hashes.business(), logPosition, eventSeq);
        figures.stateHash(pending);
        if (!keepCopyIfItFits(exchange.venue()))
        {
            errors.tell("stops trading to hash its state: its heap has no room for a copy of the state");
            exchange.writeSnapshot(hashes);
            figures.endHash(pending, result.get());
            return;
        }
        final FrozenSnapshot snapshot = frozen;
        exchange.freezeSnapshot(snapshot);
        written = CompletableFuture.runAsync(() -> snapshot.write(hashes), (work) -> new Thread(work, "hash").start())
            .handle((none, e) ->
            {
                figures.endHash(pending, null == e ? result.get() : null);
                if (null != e)
                {
                    errors.onError(new NodeException("no hash was computed at log position " + logPosition, e));
                }
                return null == e;
            });
    }

    private void begin(final SnapshotRecording recording, final FrozenSnapshot snapshot, final long logPosition)
    {
        final CompletableFuture<Boolean> isWhole = new CompletableFuture<>();
        final Thread thread = new Thread(() -> write(recording, snapshot, logPosition, isWhole), "snapshot");
        thread.setDaemon(true);
        written = isWhole;
        listing.defer(recording.recordingId(), isWhole);
        try
        {
            thread.start();
        }
        catch (final OutOfMemoryError e)
        {
            isWhole.complete(false);
            throw e;
        }
    }

    private void write(final SnapshotRecording recording, final FrozenSnapshot snapshot, final long logPosition,
        final CompletableFuture<Boolean> isWhole)
    {
        try
        {
            listing.awaitModule(recording.recordingId());
            onWritten(logPosition, recording.append(snapshot, this::isPaced, errors), "");
            isWhole.complete(true);
        }
        catch (final RuntimeException | Error e)
        {
            // The state is untouched, and the log has all that the snapshot would have had.
            errors.onError(new NodeException("the snapshot at log position " + logPosition + " was not written", e));
        }
        finally
        {
            isWhole.complete(false);
        }
    }

    private void onWritten(final long logPosition, final long bytes, final String how)
    {
        times.written(bytes);
        errors.tell("wrote a snapshot at log position " + logPosition + how);
    }

    /** On the service's thread, after the capacity was measured: lets the copy's memory grow with the state, or go. */
    void poll(final Venue venue)
    {
        if (!written.isDone() && !hasRoom(venue))
        {
            stopTradingUntilWritten("its heap has no more room beside the copy");
        }
        if (written.isDone() && keepCopyIfItFits(venue))
        {
            frozen.reserve(RESERVE_BYTES);
        }
    }

    private boolean keepCopyIfItFits(final Venue venue)
    {
        frozen = !hasRoom(venue) ? null : null == frozen ? new FrozenSnapshot(venue) : frozen;
        return null != frozen;
    }

    private boolean hasRoom(final Venue venue)
    {
        return isCounted(venue) && venue.capacity().usedBytes() + venue.capacity().copyBytesMax(venue) <= roomBytes;
    }

    // Not every old release counts all that the state takes.
    private static boolean isCounted(final Venue venue)
    {
        return !Feature.mustActivate(venue.behaviour().version());
    }

    /** Gives up a snapshot that is being written. Must come before the close of the node's archive. */
    @Override
    public void close()
    {
        isClosed = true;
        written.join();
    }
}
