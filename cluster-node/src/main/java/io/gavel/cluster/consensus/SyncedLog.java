package io.gavel.cluster.consensus;

import io.aeron.cluster.client.ClusterException;
import io.gavel.process.Threads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;

/**
 * Puts a node's log on its disk before the node stores a new term. A power cut that shortens the log takes the terms
 * that begin after its end. If a majority lost a term in that way, a deposed leader's log would win, and its unanswered
 * orders would be executed under ids that the lost term had used.
 *
 * <p>The sync runs beside the canvass and the ballot, during which the log does not change.
 */
final class SyncedLog
{
    // Long enough for the sync of a few pages, and too short to hold the election's messages up.
    private static final long WAIT_MS = 20;

    private final LongFunction<CompletableFuture<Boolean>> syncRecording;
    private CompletableFuture<Boolean> sync = CompletableFuture.completedFuture(true);

    /** The function syncs the recording with an id, and gives false if that failed. */
    SyncedLog(final LongFunction<CompletableFuture<Boolean>> syncRecording)
    {
        this.syncRecording = syncRecording;
    }

    void onCanvass(final long logRecordingId)
    {
        sync = syncRecording.apply(logRecordingId);
    }

    /**
     * Whether the disk has the whole log.
     *
     * @throws ClusterException if the disk has failed, which begins the election anew.
     */
    boolean isOnDisk()
    {
        final CountDownLatch ended = new CountDownLatch(1);
        sync.thenRun(ended::countDown);
        Threads.await(() -> ended.await(WAIT_MS, TimeUnit.MILLISECONDS));
        if (!sync.getNow(true))
        {
            throw new ClusterException("takes no part in a new term, because its log cannot be synced to its disk");
        }
        return sync.isDone() && sync.join();
    }
}
