package io.gavel.cluster.metrics;

import jdk.jfr.Category;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.FlightRecorder;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;

/** Tells the flight recorder of commands that held the service up. No clock is read while nothing is recorded. */
public final class SlowCommands
{
    // One for all commands, made once the recorder is there.
    private SlowCommand event;
    private boolean isRecording;
    private boolean isBegun;
    private long eventSeqBefore;

    @Name("gavel.SlowCommand")
    @Label("Slow command")
    @Category("Gavel")
    @Threshold("1 ms")
    @StackTrace(false)
    static final class SlowCommand extends Event
    {
        @Description("Where its entry of the log ends")
        long logPosition;

        @Description("Of the sender; -1 for a timer")
        long sessionId;

        @Description("How many events it made")
        long events;
    }

    /** Looks whether a recording has begun or ended. */
    public void poll()
    {
        if (null == event && FlightRecorder.isInitialized())
        {
            event = new SlowCommand();
        }
        isRecording = null != event && event.isEnabled();
    }

    public void begin(final long eventSeq)
    {
        isBegun = isRecording;
        if (isBegun)
        {
            eventSeqBefore = eventSeq;
            event.begin();
        }
    }

    public void end(final long sessionId, final long logPosition, final long eventSeq)
    {
        if (isBegun)
        {
            event.end();
            event.sessionId = sessionId;
            event.logPosition = logPosition;
            event.events = eventSeq - eventSeqBefore;
            event.commit();
        }
    }
}
