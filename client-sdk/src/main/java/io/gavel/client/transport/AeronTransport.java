package io.gavel.client.transport;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.cluster.codecs.EventCode;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.aeron.security.AuthenticationException;
import io.gavel.client.DisconnectCause;
import io.gavel.client.NodeAttempt;
import io.gavel.packet.Packets;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NoOpIdleStrategy;

import java.nio.channels.Selector;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Sessions with an Aeron Cluster, one after the other: over UDP, or in the shared memory of a local leader. */
public final class AeronTransport implements Transport, EgressListener
{
    /**
     * How long to wait for the news of a new leader, and for its answer, before a new session is opened. A venue that
     * was restarted as a whole sends no such news.
     */
    static final long NEW_LEADER_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** A call of Aeron Cluster's client takes this many messages at most, and so there may be more. */
    private static final int MESSAGES_PER_POLL = 10;

    /** Messages taken before commands are sent again. */
    private static final int MESSAGES_PER_CYCLE = 256;

    /** Over shared memory no message passes a driver, and their sockets would only take the orders' time. */
    private static final long IPC_DRIVERS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** Well below the time after which unanswered commands count as stalled. */
    private static final long MOVE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final String LOOPBACK = "127.0.0.1";
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final KnownMembers knownMembers;
    private final Future<?> membersWatch;
    private Members members;
    // The same nodes for Aeron, which has to know the leader by its true id.
    private String ingressEndpoints;
    private int mtuLength;
    private final PasswordLogon logon;
    private final String egressHost;
    private final String aeronDirectory;
    private final long attemptTimeoutNs;
    private final Consumer<Throwable> errorHandler;
    private NodeProbes probes;
    private final IpcLink ipc;
    private final SilentNodes silentNodes = new SilentNodes();
    private volatile boolean isOverIpc;
    private LocalDriver driver;
    private AeronCluster.AsyncConnect attempt;
    // Of the attempt, and then of the cluster's client.
    private ProvedSession session;
    private AeronCluster cluster;
    // Open over shared memory. Nothing is sent until it takes over.
    private ProvedSession nextSession;
    private long moveByNs;
    private TransportListener listener;
    private int failedAttempts;
    private long nextAttemptNs;
    private long driversPolledNs;
    private String sessionEvent = "";

    public AeronTransport(
        final Members members,
        final PasswordLogon logon,
        final String egressHost,
        final String aeronDirectory,
        final List<Path> ipcDirectories,
        final Duration attemptTimeout,
        final Consumer<Throwable> errorHandler)
    {
        this.members = members;
        knownMembers = new KnownMembers(members);
        membersWatch = knownMembers.watch();
        ingressEndpoints = members.ingressEndpoints();
        mtuLength = mtuLength(egressHost);
        this.logon = logon;
        this.egressHost = egressHost;
        this.aeronDirectory = aeronDirectory;
        this.attemptTimeoutNs = attemptTimeout.toNanos();
        this.errorHandler = errorHandler;
        probes = new NodeProbes(members);
        ipc = new IpcLink(ipcDirectories, logon, attemptTimeoutNs, this, errorHandler);
        nextAttemptNs = System.nanoTime();
    }

    private static int mtuLength(final String egressHost)
    {
        return LOOPBACK.equals(egressHost) ?
            LocalDriver.LOOPBACK_MTU_LENGTH : Packets.fitting(Packets.NETWORK_LENGTH, egressHost);
    }

    /** Before the first poll: the longest UDP payload that it sends, in bytes; 0 for the default. */
    public AeronTransport mtuLength(final int length)
    {
        mtuLength = length > 0 ? length : mtuLength;
        return this;
    }

    @Override
    public int poll(final long nowNs, final TransportListener transportListener)
    {
        listener = transportListener;
        try
        {
            if (driver == null)
            {
                if (nowNs - nextAttemptNs < 0)
                {
                    return 0;
                }
                driver = new LocalDriver(aeronDirectory, mtuLength, errorHandler);
            }
            final int work = pollDrivers(nowNs);
            if (driver.aeron().isClosed())
            {
                // The process slept for longer than Aeron lets a client sleep.
                abandon(DisconnectCause.PROCESS_PAUSED, "this process was paused for too long");
                closeDriver();
                return 1;
            }
            if (ipc.isLost())
            {
                abandon(DisconnectCause.VENUE_UNREACHABLE, "the leader's media driver has stopped");
                return 1;
            }
            if (probes.isRunning())
            {
                probes.poll(nowNs, listener::onNodeUnreachable);
            }
            return work + (cluster != null ? pollSession(nowNs) : pollAttempt(nowNs));
        }
        catch (final AuthenticationException e)
        {
            abandonAttempt(nowNs);
            listener.onLogonRefused(e);
            return 1;
        }
        catch (final AeronException | IllegalStateException | IllegalArgumentException e)
        {
            onFailure(e, nowNs);
            return 1;
        }
    }

    private int pollDrivers(final long nowNs)
    {
        if (isOverIpc && nowNs - driversPolledNs < IPC_DRIVERS_INTERVAL_NS)
        {
            return 0;
        }
        driversPolledNs = nowNs;
        return driver.poll() + ipc.pollDriver();
    }

    private void onFailure(final Exception failure, final long nowNs)
    {
        if (cluster != null)
        {
            errorHandler.accept(failure);
            abandon(DisconnectCause.CONNECTION_FAILED, "the connection failed: " + failure.getMessage());
        }
        else
        {
            abandonAttempt(nowNs);
            silentNodes.onAttemptFailed(failure);
            listener.onAttemptFailed(failure);
        }
    }

    private int pollSession(final long nowNs)
    {
        int work = 0;
        int polled;
        do
        {
            polled = cluster.pollEgress();
            work += polled;
        }
        while (cluster != null && polled >= MESSAGES_PER_POLL && work < MESSAGES_PER_CYCLE);
        if (cluster == null)
        {
            return work;
        }
        if (cluster.isClosed())
        {
            if (sessionEvent.isEmpty())
            {
                abandon(DisconnectCause.VENUE_UNREACHABLE, "the venue is out of reach");
            }
            else
            {
                abandon(DisconnectCause.SESSION_CLOSED, "the venue closed the session: " + sessionEvent);
            }
            return 1;
        }
        if (session.publisher().isUnproved(nowNs))
        {
            abandon(DisconnectCause.SESSION_CLOSED, "the new leader did not take the session's proof");
            return 1;
        }
        session.publisher().poll(nowNs);
        return work + moveToIpc(work == 0, nowNs);
    }

    // The old session owns the connection, so the new one's Resume fences it, and whatever it still has under way.
    @Override
    public void onResumed(final long nowNs)
    {
        ipc.look(nowNs);
    }

    // A Resume brings only the newest reports again. So the old session first takes those that are on their way.
    private int moveToIpc(final boolean isDrained, final long nowNs)
    {
        if (nextSession == null)
        {
            nextSession = ipc.pollLogon(cluster.ingressPublication(), nowNs);
            moveByNs = nowNs + MOVE_TIMEOUT_NS;
        }
        if (nextSession == null || (!isDrained || listener.awaitsAnswers()) && nowNs - moveByNs < 0)
        {
            return 0;
        }
        CloseHelper.quietClose(session);
        session = nextSession;
        nextSession = null;
        cluster = session.cluster();
        isOverIpc = true;
        System.getLogger(AeronTransport.class.getName())
            .log(System.Logger.Level.INFO, "commands now use the shared memory of node " + cluster.leaderMemberId());
        listener.onSessionOpened(cluster.leaderMemberId());
        return 1;
    }

    @Override
    public boolean isOverIpc()
    {
        return isOverIpc;
    }

    private int pollAttempt(final long nowNs)
    {
        if (attempt == null)
        {
            if (nowNs - nextAttemptNs < 0)
            {
                return 0;
            }
            if (!members.equals(knownMembers.get()))
            {
                members = knownMembers.get();
                ingressEndpoints = members.ingressEndpoints();
                probes.close();
                probes = new NodeProbes(members);
            }
            session = new ProvedSession(this);
            attempt = AeronCluster.asyncConnect(clusterContext());
            probes.begin(driver.aeron(), nowNs);
        }
        final int step = attempt.step();
        final AeronCluster connected = attempt.poll();
        if (connected != null && connected.ingressPublication().isClosed())
        {
            // Aeron closes the way to a leader that the list has under another id, as a list of two regions does.
            renumber(connected.leaderMemberId(), ChannelUri.parse(connected.ingressPublication().channel()));
            CloseHelper.quietClose(connected);
            attempt = null;
            return 1;
        }
        if (connected != null)
        {
            attempt = null;
            cluster = connected;
            failedAttempts = 0;
            silentNodes.forget();
            sessionEvent = "";
            session.open(connected, logon.keys());
            listener.onSessionOpened(connected.leaderMemberId());
            return 1;
        }
        return step == attempt.step() ? 0 : 1;
    }

    private void renumber(final int leaderId, final ChannelUri toLeader)
    {
        final String leader = toLeader.get(CommonContext.ENDPOINT_PARAM_NAME);
        ingressEndpoints = members.nodes().stream().filter(node -> !node.ingressEndpoint().equals(leader))
            .map(node -> "," + (leaderId + 1 + node.nodeId()) + "=" + node.ingressEndpoint())
            .collect(Collectors.joining("", leaderId + "=" + leader, ""));
    }

    private AeronCluster.Context clusterContext()
    {
        return context(members, egressHost, attemptTimeoutNs)
            .ingressChannel(ingressChannel(mtuLength))
            .ingressEndpoints(silentNodes.leaveOut(ingressEndpoints))
            .aeron(driver.aeron())
            .agentInvoker(driver.invoker())
            .errorHandler(errorHandler::accept)
            .idleStrategy(NoOpIdleStrategy.INSTANCE)
            .egressListener(session)
            .credentialsSupplier(logon);
    }

    // Nodes refuse longer terms, which somebody else's driver may have by default.
    private static String ingressChannel(final int mtuLength)
    {
        return "aeron:udp?term-length=" + LocalDriver.TERM_LENGTH + "|mtu=" + mtuLength;
    }

    /** The channels and timeouts of a session, for an Aeron client that the caller owns. */
    public static AeronCluster.Context context(final Members members, final String egressHost, final long timeoutNs)
    {
        return new AeronCluster.Context()
            .ownsAeronClient(false)
            .messageTimeoutNs(timeoutNs)
            .newLeaderTimeoutNs(NEW_LEADER_TIMEOUT_NS)
            .ingressChannel(ingressChannel(mtuLength(egressHost)))
            .ingressEndpoints(members.ingressEndpoints())
            .egressChannel("aeron:udp?endpoint=" + egressHost + ":0");
    }

    private void abandon(final DisconnectCause cause, final String reason)
    {
        final boolean wasOpen = cluster != null;
        closeSession();
        nextAttemptNs = System.nanoTime() + Backoff.pauseNs(failedAttempts);
        if (wasOpen)
        {
            listener.onSessionLost(cause, reason);
        }
    }

    private void abandonAttempt(final long nowNs)
    {
        CloseHelper.quietClose(attempt);
        attempt = null;
        failedAttempts++;
        nextAttemptNs = nowNs + Backoff.pauseNs(failedAttempts);
    }

    @Override
    public boolean send(final DirectBuffer buffer, final int offset, final int length)
    {
        return cluster != null && nextSession == null && session.publisher().offer(buffer, offset, length);
    }

    @Override
    public void flush()
    {
        if (cluster != null)
        {
            session.publisher().flush();
        }
    }

    @Override
    public void onMessage(
        final long clusterSessionId,
        final long timestamp,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final Header header)
    {
        listener.onMessage(buffer, offset, length);
    }

    @Override
    public void onSessionEvent(
        final long correlationId,
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final EventCode code,
        final String detail)
    {
        if (code != EventCode.OK)
        {
            sessionEvent = code + (detail.isEmpty() ? "" : " " + detail);
        }
    }

    @Override
    public void onNewLeader(
        final long clusterSessionId,
        final long leadershipTermId,
        final int leaderMemberId,
        final String ingressEndpoints)
    {
        // A change of members ends with an election. The answer is there by the time that a new session needs it.
        knownMembers.get();
        listener.onNewLeader(leaderMemberId);
        probes.begin(driver.aeron(), System.nanoTime());
    }

    private void closeSession()
    {
        CloseHelper.quietCloseAll(nextSession, attempt, session, ipc);
        nextSession = null;
        isOverIpc = false;
        attempt = null;
        cluster = null;
    }

    @Override
    public List<NodeAttempt> nodes(final long nowNs)
    {
        return probes.nodes(nowNs);
    }

    @Override
    public String endpoints()
    {
        return members.nodes().stream().map(Members.Node::ingressEndpoint).collect(Collectors.joining(", "));
    }

    @Override
    public Selector sockets()
    {
        // A session is opened, and proved to a new leader, in steps that go by the clock.
        return cluster == null || session.publisher().isProving() || ipc.isPolled() || driver.signals() == null ?
            null : driver.signals().sockets();
    }

    @Override
    public long activity()
    {
        return driver.signals().activity();
    }

    private void closeDriver()
    {
        probes.close();
        CloseHelper.quietClose(driver);
        driver = null;
    }

    @Override
    public void close()
    {
        membersWatch.cancel(false);
        closeSession();
        if (driver != null && !driver.aeron().isClosed())
        {
            // The close of the session is on its way only once the driver has sent it.
            final long deadlineNs = System.nanoTime() + CLOSE_TIMEOUT_NS;
            while (driver.poll() > 0 && System.nanoTime() - deadlineNs < 0)
            {
                Thread.onSpinWait();
            }
        }
        closeDriver();
        logon.wipe();
    }
}
