package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.service.ClusteredServiceContainer;
import java.util.concurrent.TimeUnit;

/**
 * Lets a follower go on if its leader's log ends while it joins that log. The consensus module joins the stream first,
 * and then waits for the service to join it too. A stream that has ended takes no new reader, so both would wait for
 * ever. Here the service gives up instead, and the module begins the election anew.
 *
 * <p>The static methods are for the classes that {@link ProgressPatch} changes, and find their node by its threads.
 */
public final class LogJoin
{
    private static final ThreadLocal<LogJoin> OF_THREAD = new ThreadLocal<>();
    private static final long COPY_TIMEOUT_MIN_NS = TimeUnit.SECONDS.toNanos(2);

    // The stream that the module has joined last.
    private volatile Image joined;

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

    /** How long a copy of the log may stand still. On a busy machine, its logon alone outlasts a heartbeat timeout. */
    public static long copyTimeoutNs(final long heartbeatTimeoutNs)
    {
        return Math.max(heartbeatTimeoutNs, COPY_TIMEOUT_MIN_NS);
    }

    /** Before the module tells the service to join its leader's log. */
    public static void onModuleJoins(final Image log)
    {
        final LogJoin join = OF_THREAD.get();
        if (null != join)
        {
            join.joined = log;
        }
    }

    /**
     * In each cycle of a service that waits for a stream of the log.
     *
     * @throws ClusterEvent if that stream has ended. The module has read nothing of it, and has got its answer.
     */
    public static void onServiceWaits(final Object service, final int sessionId)
    {
        final Image log = null == OF_THREAD.get() ? null : OF_THREAD.get().joined;
        if (null != log && log.sessionId() == sessionId && log.isClosed() && acknowledge(service, log.joinPosition()))
        {
            throw new ClusterEvent("the leader's log ended while this node joined it");
        }
    }

    private static boolean acknowledge(final Object service, final long logPosition)
    {
        final long ackId = PrivateField.SERVICE_ACK_ID.getLong(service);
        final boolean isSent = (boolean)PrivateMethod.SERVICE_ACK.call(PrivateField.SERVICE_MODULE_PROXY.get(service),
            logPosition, PrivateField.SERVICE_TIME.get(service), ackId, (long)Aeron.NULL_VALUE,
            PrivateField.SERVICE_ID.get(service));
        PrivateField.SERVICE_ACK_ID.set(service, isSent ? ackId + 1 : ackId);
        return isSent;
    }
}
