package io.gavel.gateway.feed;

import io.aeron.Aeron;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.gavel.venue.DriverDirectory;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

import java.util.concurrent.TimeUnit;

/** The media driver and its client, by which the feeds of a process reach the nodes' archives. */
public final class FeedDriver implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(FeedDriver.class.getName());

    private final DriverDirectory directory;
    private MediaDriver driver;
    private Aeron aeron;

    /** Starts both in a directory, which is closed with them. */
    public FeedDriver(final DriverDirectory directory, final String clientName)
    {
        this.directory = directory;
        try
        {
            driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory.path())
                .counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idleStrategy())
                .imageLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(1))
                .termBufferSparseFile(true));
            aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .clientName(clientName)
                .idleStrategy(idleStrategy())
                .errorHandler((error) -> LOGGER.log(System.Logger.Level.WARNING, "aeron: " + error)));
        }
        catch (final RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /** What a thread that follows events does while none come. */
    public static IdleStrategy idleStrategy()
    {
        return new BackoffIdleStrategy(1, 1, TimeUnit.MICROSECONDS.toNanos(50), TimeUnit.MILLISECONDS.toNanos(1));
    }

    public Aeron aeron()
    {
        return aeron;
    }

    @Override
    public void close()
    {
        CloseHelper.quietCloseAll(aeron, driver, directory);
    }
}
