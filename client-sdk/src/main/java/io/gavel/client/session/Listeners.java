package io.gavel.client.session;

import io.gavel.client.CommandKind;
import io.gavel.client.ConnectionListener;
import io.gavel.client.ExecutionListener;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.RawListener;
import io.gavel.client.RawReport;
import io.gavel.client.RecoveredCommand;
import io.gavel.client.RecoveredCommandListener;
import io.gavel.client.VenueRestore;
import io.gavel.venue.OrderParties;
import io.gavel.venue.Retries;

import java.util.function.Consumer;

/** Calls the application's listeners so that nothing that they throw reaches the client. */
public final class Listeners
{
    /** Of a context that was given none. */
    public static final ExecutionListener NO_EXECUTION_LISTENER = (report) -> {};

    private final ExecutionListener execution;
    private final RawListener raw;
    private final ConnectionListener connection;
    private final RecoveredCommandListener recovered;
    private final Consumer<VenueRestore> restore;
    private final Consumer<Throwable> error;
    // Null where only one thread calls them.
    private Object lock;

    public Listeners(final ClientSettings settings)
    {
        execution = settings.executionListener();
        raw = settings.rawListener();
        connection = settings.connectionListener();
        recovered = settings.recoveredCommandListener();
        restore = settings.restoreListener();
        error = settings.errorHandler();
    }

    /** Before the first call: the threads of several shards call the same listeners, one at a time. */
    public void share(final Object sharedLock)
    {
        lock = sharedLock;
    }

    public void onRecovered(final RecoveredCommand command)
    {
        call(() -> recovered.onRecovered(command));
    }

    public void onRecoveryComplete(final int commands)
    {
        call(() -> recovered.onRecoveryComplete(commands));
    }

    /** Whether the application can take back what it was told. */
    boolean followsRestores()
    {
        return restore != null;
    }

    void onRestore(final VenueRestore event)
    {
        if (restore != null)
        {
            call(() -> restore.accept(event));
        }
    }

    public void onExecution(final ExecutionReport report, final OrderParties parties)
    {
        // The command is sent again, and its last answer counts.
        if (!Retries.isSentAgain(report.rejectReason().value()))
        {
            call(() -> execution.onExecution(report, parties));
        }
    }

    public boolean hasRaw()
    {
        return raw != null;
    }

    /** Whether no listener needs reports that it may keep. */
    boolean isRawOnly()
    {
        return hasRaw() && execution == NO_EXECUTION_LISTENER;
    }

    void onRawReport(final RawReport report, final OrderParties parties)
    {
        call(() -> raw.onReport(report, parties));
    }

    void onRawFailure(final CommandKind kind, final long clOrdId, final Throwable cause)
    {
        call(() -> raw.onFailure(kind, clOrdId, cause));
    }

    void onConnection(final Consumer<ConnectionListener> event)
    {
        call(() -> event.accept(connection));
    }

    private void call(final Runnable listener)
    {
        try
        {
            if (lock == null)
            {
                listener.run();
                return;
            }
            synchronized (lock)
            {
                listener.run();
            }
        }
        catch (final Exception | LinkageError | AssertionError | StackOverflowError e)
        {
            onError(e);
        }
    }

    public void onError(final Throwable problem)
    {
        try
        {
            error.accept(problem);
        }
        catch (final Exception | LinkageError | AssertionError | StackOverflowError e)
        {
            e.addSuppressed(problem);
            System.getLogger(GavelClient.class.getName()).log(System.Logger.Level.ERROR, "error handler failed", e);
        }
    }
}
