package io.gavel.venue;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.media.DataTransportPoller;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.driver.status.SystemCounters;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.agrona.nio.TransportPoller;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.channels.Selector;
import java.util.concurrent.TimeUnit;

/**
 * What a {@link Sleeper} needs to know of a media driver in this process. Aeron only polls, and has no accessors for
 * this: three of its fields are read by reflection. Nothing is read before the driver is launched.
 */
public final class DriverSignals
{
    private static final long SLEEP_MAX_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final VarHandle POLLER =
        field(MediaDriver.Context.class, "dataTransportPoller", DataTransportPoller.class);
    private static final VarHandle COMMANDS = field(MediaDriver.Context.class, "toDriverCommands", RingBuffer.class);
    private static final VarHandle SELECTOR = field(TransportPoller.class, "selector", Selector.class);

    private final MediaDriver.Context driver;
    private final Sleeper resolver = new Sleeper().sleepMaxNs(SLEEP_MAX_NS);
    private long resolvedCommands;

    /** Also lets the driver's thread for name resolution sleep. */
    public DriverSignals(final MediaDriver.Context driver)
    {
        this.driver = driver.asyncExecutorIdleStrategy(resolver);
    }

    private static VarHandle field(final Class<?> owner, final String name, final Class<?> type)
    {
        try
        {
            return MethodHandles.privateLookupIn(owner, MethodHandles.lookup()).findVarHandle(owner, name, type);
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("expected the field " + name + " in " + owner.getName() +
                ": use the version of Aeron that this library depends on", e);
        }
    }

    /** Has the driver run on one thread, which sleeps until a packet comes or somebody wakes it. */
    public Sleeper share()
    {
        final Sleeper sleeper =
            new Sleeper().watching(this::sockets).alertedBy(this::activity).wakes(resolver, this::commands);
        driver.threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(sleeper);
        return sleeper;
    }

    /** For whoever invokes a driver that has no thread, after each cycle with work. */
    public void onInvoked()
    {
        if (resolvedCommands != commands())
        {
            resolvedCommands = commands();
            resolver.wake();
        }
    }

    /** Of the sockets that receive data. Only the thread that runs the driver may select. */
    public Selector sockets()
    {
        return (Selector)SELECTOR.get((DataTransportPoller)POLLER.get(driver));
    }

    /** Rises when a stream is opened or closed. The steps that follow go by the clock. */
    public long commands()
    {
        return ((RingBuffer)COMMANDS.get(driver)).consumerPosition();
    }

    /** Also rises when a sender begins to wait for its receiver, whose answers come to other sockets. */
    public long activity()
    {
        final SystemCounters counters = driver.systemCounters();
        return commands() + counters.get(SystemCounterDescriptor.SENDER_FLOW_CONTROL_LIMITS).get() +
            counters.get(SystemCounterDescriptor.NAK_MESSAGES_RECEIVED).get() +
            counters.get(SystemCounterDescriptor.NAK_MESSAGES_SENT).get();
    }
}
