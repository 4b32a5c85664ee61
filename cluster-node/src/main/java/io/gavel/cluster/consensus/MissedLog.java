package io.gavel.cluster.consensus;

import io.aeron.ChannelUri;
import io.aeron.Image;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredServiceContainer;
import org.agrona.CloseHelper;

/**
 * Lets the service execute committed entries that it has missed, from the node's own recording of the log.
 *
 * <p>The service reads the same stream as the consensus module, and may be far behind it, as in a snapshot on a slow
 * disk. When Aeron stops a replay of the log early, it revokes that stream, and its readers lose what they have not
 * read. The module then goes on from its own position, the service can't join it there, and the election stands still.
 *
 * <p>The static methods are for Aeron's changed classes, and find their node by its threads.
 */
public final class MissedLog
{
    private static final ThreadLocal<MissedLog> OF_THREAD = new ThreadLocal<>();

    private volatile long recordingId;
    // Belongs to the service's thread. Null unless that replays what it has missed.
    private AeronArchive archive;

    /** Sets a module up that is not launched yet. */
    public void install(final ConsensusModule.Context module)
    {
        module.threadFactory(HookThreads.with(module.threadFactory(), OF_THREAD, this));
    }

    /** Sets the same node's service up, which is not launched yet. */
    public ClusteredServiceContainer.Context install(final ClusteredServiceContainer.Context service)
    {
        return service.threadFactory(HookThreads.with(service.threadFactory(), OF_THREAD, this));
    }

    static void addTo(final ClassPatch agent, final ClassPatch service)
    {
        agent.atStart("awaitServicesReady", (code) -> code.fields("logRecordingId").call(MissedLog.class, "onJoin"));
        service.afterCall("pollServiceAdapter", "poll", (code) -> code
            .load("this")
            .fields("logAdapter").call("io/aeron/cluster/service/BoundedLogAdapter", "image", "()Lio/aeron/Image;")
            .fields("commitPosition").call("io/aeron/status/ReadableCounter", "get", "()J")
            .call(MissedLog.class, "onServiceTick"));
    }

    /** Before the module has the service join a stream of the log. */
    public static void onJoin(final long logRecordingId)
    {
        final MissedLog missed = OF_THREAD.get();
        if (null != missed)
        {
            missed.recordingId = logRecordingId;
        }
    }

    /** Before the service may join the next stream of the log. The image is that of its present one, or null. */
    public static void onServiceTick(final Cluster service, final Image log, final long commitPosition)
    {
        final MissedLog missed = null == log ? OF_THREAD.get() : null;
        if (null != missed)
        {
            missed.replayUpTo(commitPosition, service);
        }
    }

    private void replayUpTo(final long commitPosition, final Cluster service)
    {
        CloseHelper.close(archive);
        archive = null;
        final long missedBytes = commitPosition - service.logPosition();
        if (missedBytes <= 0)
        {
            return;
        }
        final ClusteredServiceContainer.Context context = service.context();
        archive = AeronArchive.connect(context.archiveContext().clone());
        final int sessionId = (int)archive.startReplay(
            recordingId, service.logPosition(), missedBytes, context.replayChannel(), context.replayStreamId());
        final Subscription replay = service.aeron().addSubscription(
            ChannelUri.addSessionId(context.replayChannel(), sessionId), context.replayStreamId());

        // The service closes the subscription when it has reached the end.
        final Object adapter = PrivateField.SERVICE_LOG_ADAPTER.get(service);
        PrivateMethod.SERVICE_SET_LOG.call(adapter, awaitImage(replay, service));
        PrivateMethod.SERVICE_SET_LOG_END.call(adapter, commitPosition);
    }

    private Image awaitImage(final Subscription replay, final Cluster service)
    {
        final long deadlineNs = System.nanoTime() + archive.context().messageTimeoutNs();
        while (replay.hasNoImages())
        {
            if (System.nanoTime() - deadlineNs > 0)
            {
                replay.close();
                throw new ClusterEvent("the replay of log entries that the service has missed did not begin");
            }
            service.idleStrategy().idle();
        }
        return replay.imageAtIndex(0);
    }
}
