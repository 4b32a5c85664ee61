package io.gavel.client.transport;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.Publication;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.DriverTimeoutException;
import io.gavel.client.GavelException;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.ProvedSession;
import io.gavel.venue.IpcStreams;
import org.agrona.CloseHelper;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.NoOpIdleStrategy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Opens a session in the shared memory of a leader on this machine, while the one over UDP goes on. It is a client of
 * that node's media driver, and ends with the leader's term.
 */
final class IpcLink implements AutoCloseable
{
    private static final String INGRESS_CHANNEL = CommonContext.IPC_CHANNEL + "?sparse=true|term-length=" +
        LocalDriver.TERM_LENGTH + "|mtu=" + LocalDriver.LOOPBACK_MTU_LENGTH;
    private static final long RETRY_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long DRIVER_CHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);
    // Another node can't tell this session that it leads, so there is nothing to wait for.
    private static final long NEW_LEADER_TIMEOUT_NS = 1;

    private final LeaderDirectories directories;
    private final PasswordLogon logon;
    private final long attemptTimeoutNs;
    private final EgressListener listener;
    private final Consumer<Throwable> errorHandler;
    private State state = State.UNUSED;
    private long dueNs;
    private Path directory;
    private DriverClock clock;
    private Aeron aeron;
    private AeronCluster.AsyncConnect attempt;
    private ProvedSession session;

    private enum State
    {
        UNUSED, DUE, LOGGING_ON, OPEN
    }

    IpcLink(
        final List<Path> directories, final PasswordLogon logon, final long attemptTimeoutNs,
        final EgressListener listener, final Consumer<Throwable> errorHandler)
    {
        this.directories = new LeaderDirectories(directories, errorHandler);
        this.logon = logon;
        this.attemptTimeoutNs = attemptTimeoutNs;
        this.listener = listener;
        this.errorHandler = errorHandler;
    }

    /** Has it look whether the leader is on this machine, unless that is under way. */
    void look(final long nowNs)
    {
        if (state == State.UNUSED)
        {
            state = State.DUE;
            dueNs = nowNs;
        }
    }

    /** Whether it has to be polled, as no socket tells of what comes. */
    boolean isPolled()
    {
        return aeron != null;
    }

    /** Whether the node's driver has ended beneath the open session, whose memory must not be touched any more. */
    boolean isLost()
    {
        return state == State.OPEN && aeron.isClosed();
    }

    /** Moves the client of the node's driver on; 0 where there was nothing to do. */
    int pollDriver()
    {
        return aeron == null ? 0 : aeron.conductorAgentInvoker().invoke();
    }

    /**
     * Moves the logon on. One that fails is told to the error handler, and tried again later.
     *
     * @param ingress of the session over UDP.
     * @return the new session, once; else null.
     */
    ProvedSession pollLogon(final Publication ingress, final long nowNs)
    {
        try
        {
            if (state == State.DUE && nowNs - dueNs >= 0)
            {
                directory = directories.receiverOf(ingress);
                state = State.UNUSED;
                if (directory != null)
                {
                    begin();
                }
            }
            return state == State.LOGGING_ON ? pollAttempt() : null;
        }
        catch (final Exception e)
        {
            // Aeron throws IOException too, undeclared, where a driver's files go away.
            close();
            state = State.DUE;
            dueNs = nowNs + RETRY_NS;
            errorHandler.accept(new GavelException("the leader gave no session in " + directory + ", so the client " +
                "stays with UDP and tries again in a minute: check that the node has gavel.ipc=true, and a place for " +
                "one more session", e));
            return null;
        }
    }

    private void begin() throws IOException
    {
        clock = new DriverClock(directory);
        aeron = Aeron.connect(new Aeron.Context()
            .aeronDirectoryName(directory.toString())
            .useConductorAgentInvoker(true)
            .epochClock(clock)
            .keepAliveIntervalNs(DRIVER_CHECK_NS)
            .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(LocalDriver.IMAGE_LIVENESS_TIMEOUT_NS))
            .errorHandler(this::onError));
        session = new ProvedSession(listener);
        attempt = AeronCluster.asyncConnect(new AeronCluster.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .messageTimeoutNs(attemptTimeoutNs)
            .newLeaderTimeoutNs(NEW_LEADER_TIMEOUT_NS)
            .ingressChannel(INGRESS_CHANNEL)
            .egressChannel(CommonContext.IPC_CHANNEL)
            .egressStreamId(IpcStreams.newId())
            .errorHandler(this::onError)
            .idleStrategy(NoOpIdleStrategy.INSTANCE)
            .egressListener(session)
            .credentialsSupplier(logon));
        state = State.LOGGING_ON;
    }

    private ProvedSession pollAttempt()
    {
        if (aeron.isClosed())
        {
            throw new IllegalStateException("its media driver is silent");
        }
        final AeronCluster connected = attempt.poll();
        if (connected == null)
        {
            return null;
        }
        attempt = null;
        state = State.OPEN;
        return session.open(connected, logon.keys());
    }

    private void onError(final Throwable error)
    {
        // These close the driver's client, which is told as a lost session or a failed logon.
        if (!(error instanceof DriverTimeoutException || error instanceof AgentTerminationException))
        {
            errorHandler.accept(error);
        }
    }

    /** Leaves the node's driver. Whoever took the session closes that first. */
    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(attempt, aeron, clock);
        clock = null;
        attempt = null;
        aeron = null;
        session = null;
        state = State.UNUSED;
    }
}
