package io.gavel.engine.event;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.instrument.Instrument;
import io.gavel.engine.timer.Timers;
import org.agrona.collections.IntArrayList;

/** Which auctions' prices have to be looked at again, since orders came or went. */
public final class Indicatives
{
    // Time between two looks.
    private static final long INTERVAL_NS = 1_000_000_000;

    private final Venue venue;
    private final EngineOutput output;
    private final IntArrayList queue = new IntArrayList();

    /** Nothing to look at. */
    public Indicatives(final Venue venue, final EngineOutput output)
    {
        this.venue = venue;
        this.output = output;
    }

    /** Orders of an instrument came or went; of no effect where it is in no auction. */
    public void touch(final Instrument instrument)
    {
        if (instrument.trading().isInAuction() && !instrument.trading().isIndicativeDue)
        {
            add(instrument);
            venue.timers().want(Timers.INDICATIVES, venue.timeNs() + INTERVAL_NS, output);
        }
    }

    /** Puts an instrument that is not in the queue at its end. */
    public void add(final Instrument instrument)
    {
        queue.addInt(instrument.instrumentId());
        instrument.trading().isIndicativeDue = true;
    }

    /** Takes the next instrument out of the queue: null where there is none. */
    public Instrument poll()
    {
        if (queue.isEmpty())
        {
            return null;
        }
        final Instrument instrument = venue.instruments().get(queue.removeAt(0));
        instrument.trading().isIndicativeDue = false;
        return instrument;
    }

    public int count()
    {
        return queue.size();
    }

    /** One of those that are to be looked at, 0 being the next. */
    public int instrumentId(final int index)
    {
        return queue.getInt(index);
    }
}
