package io.gavel.ops.sandbox;

import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.venue.FreePorts;
import io.gavel.sandbox.SandboxGateways;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.SocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** Serves one sandbox after the other on the same ports, with the routes that steer it. For any thread. */
final class SandboxServer implements AutoCloseable
{
    // For the answer to a reset, which the server of before has to carry.
    private static final long RETIREMENT_S = 2;
    private static final int TRIES = 3;

    private final Scenario scenario;
    private final SandboxGateways.Settings settings = new SandboxGateways.Settings();
    // One call steers at a time, and none of them holds up a thread of the gateway.
    private final ScheduledThreadPoolExecutor steering =
        new ScheduledThreadPoolExecutor(1, task -> new Thread(task, "steering"));
    private ServedSandbox current;
    // The one before, until its server has carried the answer to its reset.
    private ServedSandbox retired;
    private int resetCount;
    private CommandFailure failure;
    private boolean isClosed;

    /** Returns when it takes orders. A port of 0 is any that is free. */
    SandboxServer(final Scenario scenario, final int port, final int fixPort) throws IOException, InterruptedException
    {
        // A reset frees the ports for a moment. The system could then give one of its own choice to another socket.
        this(scenario, port, fixPort, () -> FreePorts.blocks(1));
    }

    SandboxServer(final Scenario scenario, final int port, final int fixPort, final IntSupplier freePort)
        throws IOException, InterruptedException
    {
        this.scenario = scenario;
        steering.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        settings.hasAlerts = true;
        settings.dialects = requests -> List.of(new SandboxRoutes(this, requests, steering));
        try
        {
            for (int tries = 1; current == null; tries++)
            {
                settings.port = port == 0 ? freePort.getAsInt() : port;
                settings.fixPort = fixPort == 0 ? freePort.getAsInt() : fixPort;
                tryToBegin(tries == TRIES || port != 0 && fixPort != 0);
            }
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /** Another process that starts at the same time may have found the same port free. */
    private void tryToBegin(final boolean isLastTry) throws IOException, InterruptedException
    {
        try
        {
            begin();
        }
        catch (final UncheckedIOException e)
        {
            if (isLastTry || Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                .noneMatch(BindException.class::isInstance))
            {
                throw e;
            }
        }
    }

    private synchronized void begin() throws IOException, InterruptedException
    {
        current = new ServedSandbox(scenario, settings);
    }

    synchronized ServedSandbox current()
    {
        return current;
    }

    /** Begins anew. Every connection ends, but that of the client who waits for the answer. */
    synchronized void reset(final SocketAddress client)
    {
        if (isClosed)
        {
            throw new IllegalStateException("the sandbox is ending");
        }
        try
        {
            CloseHelper.close(retired);
            retired = current;
            retired.closeExcept(client);
            begin();
            final int number = ++resetCount;
            steering.schedule(() -> dropRetired(number), RETIREMENT_S, TimeUnit.SECONDS);
        }
        catch (final IOException | InterruptedException | RuntimeException e)
        {
            failure = new CommandFailure("the sandbox could not begin anew: " + Errors.describe(e), e);
            throw failure;
        }
    }

    private synchronized void dropRetired(final int resetNumber)
    {
        if (resetNumber == resetCount && !isClosed)
        {
            CloseHelper.close(
                e -> failure = new CommandFailure("the sandbox of before did not end: " + Errors.describe(e), e),
                retired);
            retired = null;
        }
    }

    /** Throws what keeps the sandbox from going on, if anything does. */
    synchronized void checkFailure()
    {
        if (failure != null)
        {
            throw failure;
        }
        if (!isClosed)
        {
            current.sandbox().clock().checkFailure();
        }
    }

    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            CloseHelper.closeAll(current, retired, steering::shutdown);
        }
    }
}
