package io.gavel.gateway.feed;

import io.aeron.Aeron;
import io.aeron.Image;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.status.ReceiverPos;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.gavel.packet.Packets;
import io.gavel.threads.VitalThreads;
import io.gavel.venue.AeronNeeds;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.DriverFiles;
import io.gavel.venue.DriverSignals;
import io.gavel.venue.EventStream;
import io.gavel.venue.ReceiveBuffers;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.concurrent.status.CountersReader;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** The media driver and its client, by which the feeds of a process reach the nodes' archives. */
public final class FeedDriver implements AutoCloseable
{
    private static final System.Logger LOGGER = System.getLogger(FeedDriver.class.getName());
    private static final int BULK_BYTES = 32 * 1024;
    private static final int READER_SLEEP_MIN_MS = 5;

    private final DriverDirectory directory;
    private final Sleeper sleeper;
    private final MediaDriver.Context context;
    private final DriverSignals signals;
    // Of the newest unhurried replay: how far it has been received.
    volatile LongSupplier unhurriedPosition = () -> 0;
    private MediaDriver driver;
    private Aeron aeron;
    private DriverFiles files;
    private volatile boolean isClosing;

    /** Starts both in a directory, which is closed with them. */
    public FeedDriver(final DriverDirectory directory, final String clientName)
    {
        AeronNeeds.checkForEvents();
        this.directory = directory;
        context = Packets.ofReader(ReceiveBuffers.widen(new MediaDriver.Context()));
        final Sleeper conductor = new Sleeper();
        signals = new DriverSignals(context);
        sleeper = signals.share().wakes(conductor.alertedBy(signals::commands), signals::commands);
        // A replay goes on only when the driver has seen that it was read, and not every reader wakes it.
        sleeper.stirredBy(() -> (context.systemCounters().get(SystemCounterDescriptor.BYTES_RECEIVED).get() -
            unhurriedPosition.getAsLong()) / BULK_BYTES);
        try
        {
            driver = MediaDriver.launch(context
                .aeronDirectoryName(directory.path())
                .counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN)
                .initialWindowLength(ReceiveBuffers.soleWindowLength(context))
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .imageLivenessTimeoutNs(TimeUnit.SECONDS.toNanos(1))
                .termBufferSparseFile(true));
            aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .clientName(clientName)
                .idleStrategy(conductor)
                .threadFactory((client) -> new Thread(() -> runClient(client)))
                .availableImageHandler(this::onImage)
                .errorHandler((error) -> LOGGER.log(System.Logger.Level.WARNING, "aeron: " + error)));
            files = new DriverFiles(directory);
        }
        catch (final RuntimeException e)
        {
            close();
            throw e;
        }
    }

    /** The driver wakes a thread when events come, and that wakes the driver when it has made room for more. */
    public Sleeper feeds(final Sleeper follower)
    {
        sleeper.wakes(follower);
        return follower.wakes(sleeper);
    }

    /** The same for a thread that sends nothing. The driver notices by itself that there is room. */
    public Sleeper feedsReader(final Sleeper reader)
    {
        sleeper.wakes(reader);
        return reader.sleepMinMs(READER_SLEEP_MIN_MS);
    }

    /** The same for this driver's one {@link FeedPace#UNHURRIED} feed. Other feeds' packets don't wake its thread. */
    public Sleeper feedsUnhurried(final Sleeper reader)
    {
        // The reader gets a copy, as it may outlive the driver's memory.
        final AtomicLong commands = new AtomicLong();
        sleeper.wakes(reader, () ->
        {
            commands.set(signals.commands());
            return commands.get() + unhurriedPosition.getAsLong();
        });
        return reader.alertedBy(commands::get).wakes(sleeper);
    }

    // Aeron ends a client for good once its process has stood still for ten seconds. No feed could go on then.
    private void runClient(final Runnable client)
    {
        client.run();
        if (!isClosing)
        {
            VitalThreads.fail(new IllegalStateException("the client of the media driver has ended"));
        }
    }

    private void onImage(final Image image)
    {
        if (image.subscription().channel().endsWith("alias=" + EventStream.UNHURRIED_ALIAS))
        {
            final CountersReader counters = context.countersManager();
            final int id =
                counters.findByTypeIdAndRegistrationId(ReceiverPos.RECEIVER_POS_TYPE_ID, image.correlationId());
            unhurriedPosition = () -> id < 0 ? 0 : counters.getCounterValue(id);
        }
    }

    public Aeron aeron()
    {
        return aeron;
    }

    @Override
    public void close()
    {
        isClosing = true;
        CloseHelper.quietCloseAll(files, aeron, driver, directory);
    }
}
