package io.gavel.cluster.metrics;

import io.gavel.cluster.events.EventPublisher;
import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Enabled;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.FlightRecorderListener;
import jdk.jfr.Name;
import jdk.jfr.Recording;
import jdk.jfr.StackTrace;

import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Tells the flight recorder when the leader's commands pass each hop, and what the machine does meanwhile. Commands
 * carry no stamps: each thread notes when it has reached a position of the log. Times are nanoseconds of the log's
 * clock. No clock is read unless a recording asks for these events.
 */
public final class Hops implements FlightRecorderListener, AutoCloseable
{
    private final Runnable sampler = this::sample;
    private LongSupplier clockNs;
    private LongSupplier logLeadNs = () -> 0;
    private long entryTimeNs;
    private LongSupplier commitPosition;
    private Supplier<LongSupplier> logRecordings;
    // Null until it is found; each term has another.
    private volatile LongSupplier writtenPosition;
    private volatile boolean isLeader;
    // Null until there is a recorder.
    private volatile Events events;

    private record Events(LogWritten written, LogCommitted committed, Executed executed, MachineProbe machine)
    {
    }

    @Category("Gavel")
    @Enabled(false)
    @StackTrace(false)
    abstract static class Hop extends Event
    {
        long logPosition;
        long timeNs;
    }

    @Name("gavel.LogWritten")
    @Description("The leader's archive has the log up to here")
    static final class LogWritten extends Hop
    {
    }

    @Name("gavel.LogCommitted")
    @Description("The leader knows that a majority has the log up to here")
    static final class LogCommitted extends Hop
    {
    }

    @Name("gavel.Executed")
    @Description("The leader's service has executed commands that were appended together")
    static final class Executed extends Hop
    {
        long appendedNs;
        long begunNs;
        @Description("Waiting for room in the event stream")
        long eventStreamNs;
        long commands;
        long lastEventSeq;
    }

    /** Before the start: gives how far the log's times are ahead of the node's clock. */
    public void logLead(final LongSupplier leadNs)
    {
        logLeadNs = leadNs;
    }

    /** Begins to listen for a recorder. {@code logRecordings} finds the position of the log's present recording. */
    public void start(
        final LongSupplier clockNs, final LongSupplier commitPosition, final Supplier<LongSupplier> logRecordings)
    {
        this.clockNs = clockNs;
        this.commitPosition = commitPosition;
        this.logRecordings = logRecordings;
        FlightRecorder.addListener(this);
    }

    @Override
    public void recorderInitialized(final FlightRecorder recorder)
    {
        events = new Events(new LogWritten(), new LogCommitted(), new Executed(), new MachineProbe());
        FlightRecorder.addPeriodicEvent(MachineProbe.Sample.class, sampler);
    }

    @Override
    public void recordingStateChanged(final Recording recording)
    {
        if (null != events)
        {
            events.machine.beginAnew();
        }
    }

    private void sample()
    {
        if (isLeader && null == writtenPosition)
        {
            writtenPosition = logRecordings.get();
        }
        events.machine.sample();
    }

    public void onRoleChange(final boolean leads)
    {
        writtenPosition = null;
        isLeader = leads;
    }

    private boolean isWanted()
    {
        return null != events && isLeader && events.executed.isEnabled();
    }

    /** The archive's recorder has worked. */
    public void onArchiveCycle()
    {
        final LongSupplier position = writtenPosition;
        if (null != position && isWanted())
        {
            tell(events.written, position.getAsLong());
        }
    }

    /** The consensus module has worked. */
    public void onConsensusCycle()
    {
        if (isWanted())
        {
            tell(events.committed, commitPosition.getAsLong());
        }
    }

    private void tell(final Hop hop, final long logPosition)
    {
        if (logPosition != hop.logPosition)
        {
            hop.logPosition = logPosition;
            hop.timeNs = clockNs.getAsLong();
            hop.begin();
            hop.commit();
        }
    }

    /** The service begins a command. */
    public void onCommand(final long appendedNs, final long logPosition, final EventPublisher stream)
    {
        onCommands(1, appendedNs, logPosition, stream);
    }

    /** The service begins an entry of so many commands. */
    public void onCommands(final int count, final long appendedNs, final long logPosition, final EventPublisher stream)
    {
        if (isWanted())
        {
            final Executed executed = events.executed;
            if (0 == executed.commands || appendedNs != entryTimeNs)
            {
                onServiceCycle(stream);
                executed.begin();
                entryTimeNs = appendedNs;
                executed.appendedNs = appendedNs - logLeadNs.getAsLong();
                executed.begunNs = clockNs.getAsLong();
                executed.eventStreamNs = -stream.waitedNs();
            }
            executed.logPosition = logPosition;
            executed.commands += count;
        }
    }

    /** The service has executed the commands that it began. */
    public void onServiceCycle(final EventPublisher stream)
    {
        if (null != events && 0 != events.executed.commands)
        {
            final Executed executed = events.executed;
            executed.timeNs = clockNs.getAsLong();
            executed.eventStreamNs += stream.waitedNs();
            executed.lastEventSeq = stream.eventSeq();
            executed.end();
            executed.commit();
            executed.commands = 0;
        }
    }

    @Override
    public void close()
    {
        FlightRecorder.removeListener(this);
        if (null != events)
        {
            FlightRecorder.removePeriodicEvent(sampler);
        }
    }
}
