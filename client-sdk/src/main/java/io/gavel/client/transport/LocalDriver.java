package io.gavel.client.transport;

import io.aeron.Aeron;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.names.DriverNames;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.DriverFiles;
import io.gavel.venue.DriverSignals;
import io.gavel.venue.ReceiveBuffers;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentInvoker;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The Aeron client of a transport, and the media driver beneath it: one of its own, which has no thread but is driven
 * by {@link #poll()}, since on a machine with few cores a switch between threads costs more than what it would win; or
 * one that somebody else runs.
 */
public final class LocalDriver implements AutoCloseable
{
    /** A leader whose machine has sent nothing for so long, no heartbeat either, is gone. */
    static final long IMAGE_LIVENESS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    /** Within one machine a packet may be large, and each costs two calls of the system. */
    public static final int LOOPBACK_MTU_LENGTH = 8 * 1024;

    static final int TERM_LENGTH = 1024 * 1024;

    private final MediaDriver driver;
    private final Aeron aeron;
    private final DriverDirectory directory;
    private DriverFiles files;
    private DriverSignals signals;
    private AgentInvoker invoker;

    /**
     * Launches or joins a driver.
     *
     * @param directory of the driver that somebody else runs; null for one of its own.
     * @param mtuLength bytes of a packet at most, where the driver is its own.
     */
    public LocalDriver(final String directory, final int mtuLength, final Consumer<Throwable> errorHandler)
    {
        final Aeron.Context context = new Aeron.Context()
            .useConductorAgentInvoker(true)
            .errorHandler(errorHandler::accept);
        if (directory != null)
        {
            this.directory = null;
            driver = null;
            aeron = Aeron.connect(context.aeronDirectoryName(directory));
            return;
        }
        this.directory = DriverDirectory.create();
        MediaDriver launched = null;
        try
        {
            final MediaDriver.Context settings = ReceiveBuffers.widen(new MediaDriver.Context());
            signals = signalsOf(settings);
            keepAddresses(settings);
            launched = MediaDriver.launch(settings
                .aeronDirectoryName(this.directory.path())
                .threadingMode(ThreadingMode.INVOKER)
                .counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN)
                .termBufferSparseFile(true)
                .mtuLength(mtuLength)
                .publicationTermBufferLength(TERM_LENGTH)
                .ipcTermBufferLength(TERM_LENGTH)
                .imageLivenessTimeoutNs(IMAGE_LIVENESS_TIMEOUT_NS)
                .errorHandler(errorHandler::accept)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true));
            invoker = new AgentInvoker(errorHandler::accept, null, new Cycle(launched.sharedAgentInvoker(), signals));
            invoker.start();
            aeron = Aeron.connect(context.aeronDirectoryName(this.directory.path()).driverAgentInvoker(invoker));
        }
        catch (final RuntimeException | Error e)
        {
            CloseHelper.quietCloseAll(launched, this.directory);
            throw e;
        }
        driver = launched;
        files = new DriverFiles(this.directory);
    }

    // The signals read fields of one version of Aeron. An application that brings another does without them.
    private static DriverSignals signalsOf(final MediaDriver.Context settings)
    {
        try
        {
            return new DriverSignals(settings);
        }
        catch (final LinkageError e)
        {
            System.getLogger(LocalDriver.class.getName()).log(System.Logger.Level.INFO,
                "this version of Aeron can't be waited for, so an idle client polls: " + e);
            return null;
        }
    }

    private static void keepAddresses(final MediaDriver.Context settings)
    {
        try
        {
            DriverNames.useIn(settings);
        }
        catch (final LinkageError e)
        {
            System.getLogger(LocalDriver.class.getName()).log(System.Logger.Level.INFO,
                "this version of Aeron takes no resolver of ours, so each new session needs DNS: " + e);
        }
    }

    private record Cycle(AgentInvoker driver, DriverSignals signals) implements Agent
    {
        @Override
        public int doWork()
        {
            final int work = driver.invoke();
            if (work > 0 && signals != null)
            {
                signals.onInvoked();
            }
            return work;
        }

        @Override
        public String roleName()
        {
            return "driver";
        }
    }

    /** Null where the driver is somebody else's, or of another version of Aeron. */
    DriverSignals signals()
    {
        return signals;
    }

    public Aeron aeron()
    {
        return aeron;
    }

    /** Drives the private driver, for whoever waits for it; null where the driver is somebody else's. */
    public AgentInvoker invoker()
    {
        return invoker;
    }

    /** Moves driver and client on; 0 where there was nothing to do. */
    public int poll()
    {
        return (driver != null ? invoker.invoke() : 0) + aeron.conductorAgentInvoker().invoke();
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(files, aeron, driver, directory);
    }
}
