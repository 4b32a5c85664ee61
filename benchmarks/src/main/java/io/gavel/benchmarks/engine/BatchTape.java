package io.gavel.benchmarks.engine;

import io.gavel.engine.session.CommandBatch;
import org.agrona.DirectBuffer;

/**
 * The commands of a flow as a busy leader logs them. Consecutive ones of a session share an entry, until that is full
 * or a slice ends. They are added in the flow's order.
 */
final class BatchTape implements VenueCommands.Sink
{
    private final CommandTape tape = new CommandTape();
    private final CommandBatch.Builder batch = new CommandBatch.Builder(0);
    private final OrderFlow flow;
    // By the first command of a slice, and by the flow's size.
    private final int[] entriesBefore;
    private int commands;
    private long sessionId;
    private long timeNs;

    BatchTape(final OrderFlow flow)
    {
        this.flow = flow;
        entriesBefore = new int[flow.size() + 1];
    }

    @Override
    public void add(
        final long sessionId, final long timeNs, final DirectBuffer buffer, final int offset, final int length)
    {
        if (sessionId != this.sessionId || !batch.add(buffer, offset, length))
        {
            endBatch();
            if (!batch.add(buffer, offset, length))
            {
                throw new IllegalStateException("no batch takes command " + (commands + 1) + " of the flow");
            }
        }
        this.sessionId = sessionId;
        this.timeNs = timeNs;
        commands++;
        final int sinceFirstSlice = commands < flow.fillSize() ? commands : commands - flow.fillSize();
        if (0 == sinceFirstSlice % EngineSide.SLICE || commands == flow.size())
        {
            endBatch();
            entriesBefore[commands] = (int)tape.commands();
        }
    }

    private void endBatch()
    {
        if (batch.count() > 0)
        {
            tape.add(sessionId, timeNs, batch.buffer(), 0, batch.length());
            batch.clear();
        }
    }

    /** At the first entry, once all commands were added. */
    CommandTape.Reader reader()
    {
        return tape.reader();
    }

    /** How many entries have the commands of whole slices. */
    int entries(final int from, final int to)
    {
        return entriesBefore[to] - entriesBefore[from];
    }
}
