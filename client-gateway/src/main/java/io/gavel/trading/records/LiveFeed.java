package io.gavel.trading.records;

import io.gavel.client.query.Futures;
import io.gavel.events.LostEventsException;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.DayRolledDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/**
 * Follows the venue's events into a {@link LiveState}. It begins with a commit of the records, which another thread
 * reads, and does so again after a restore, a gap or a failure. In between it needs no database. For one thread.
 */
final class LiveFeed implements EventListener, AutoCloseable
{
    private static final Logger LOGGER = System.getLogger(LiveFeed.class.getName());
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long COMMIT_WAIT_NS = TimeUnit.SECONDS.toNanos(1);

    private final Records records;
    private final BiFunction<Checkpoint, EventListener, Projection.Stream> streams;
    private final Sleeper sleeper;
    private final long bytesMax;
    private final Follower follower;
    private final TypedEvents days = new TypedEvents()
        .on(new DayRolledDecoder(), roll -> onDayBegun(roll.eventSeq()))
        .on(new AdminReportDecoder(), report -> onDayBegun(DayStarts.isClose(report) ? report.eventSeq() : 0));
    private CompletableFuture<Beginning> loading;
    private LiveState state;
    private Projection.Stream stream;
    // The event behind which the stream has begun anew, where that was not the state's; else -1.
    private long jumpedSeq;
    private long daySeq;
    private Checkpoint reached;
    private long retryNs = System.nanoTime();
    private String toldFailure;

    /** Is told what becomes of the events. */
    interface Follower extends LiveState.Sink
    {
        /** Rows follow behind a place. Some participants' keys may have changed since the last place. */
        void onBegin(Checkpoint place, List<Integer> keyChanges);

        /**
         * It has had all rows up to a place.
         *
         * @param sharedSeq the newest event that may have changed what anybody reads in the records.
         */
        void onReached(Checkpoint place, long sharedSeq);

        /** No rows come until the next beginning, and those behind the last place don't count. */
        void onEnd(boolean isRestored);
    }

    private record Beginning(LiveState state, List<Integer> keyChanges)
    {
    }

    LiveFeed(final Records records, final BiFunction<Checkpoint, EventListener, Projection.Stream> streams,
        final Sleeper sleeper, final long bytesMax, final Follower follower)
    {
        this.records = records;
        this.streams = streams;
        this.sleeper = sleeper;
        this.bytesMax = bytesMax;
        this.follower = follower;
        reached = new Checkpoint(records.eventSeq(), 0, 0, 0, records.epoch());
    }

    int poll()
    {
        try
        {
            return null == state ? begin() : follow();
        }
        catch (final LostEventsException e)
        {
            end(true);
        }
        catch (final RuntimeException e)
        {
            tell(Futures.cause(e));
            end(false);
        }
        return 0;
    }

    private void tell(final Throwable failure)
    {
        // Records that are blank, or still have what a restore has lost, will get on by themselves.
        if (!(failure instanceof RecordsBehindException) && !failure.toString().equals(toldFailure))
        {
            toldFailure = failure.toString();
            LOGGER.log(Level.ERROR, "private streams wait behind event " + reached.eventSeq() + ": " + failure);
        }
    }

    private int begin()
    {
        if (null == loading && System.nanoTime() - retryNs >= 0)
        {
            final Checkpoint last = reached;
            // Blank records may yet begin with a snapshot.
            loading = records.askBehind(1, COMMIT_WAIT_NS, reader -> load(reader, last));
            loading.whenComplete((loaded, failure) -> sleeper.alert());
        }
        if (null == loading || !loading.isDone())
        {
            return 0;
        }
        final Beginning beginning = loading.join();
        loading = null;
        state = beginning.state;
        reached = state.from;
        jumpedSeq = -1;
        daySeq = 0;
        follower.onBegin(reached, beginning.keyChanges);
        stream = streams.apply(reached, this);
        return 1;
    }

    private Beginning load(final RecordsReader reader, final Checkpoint last)
    {
        final LiveState loaded = new LiveState(records, reader, bytesMax, follower);
        // Another epoch uses numbers again that were passed.
        final long afterSeq = loaded.from.epoch() == last.epoch() ? last.eventSeq() : 0;
        return new Beginning(loaded, reader.keyChanges(Math.min(afterSeq, loaded.from.eventSeq())));
    }

    private int follow()
    {
        final int work = stream.poll();
        if (jumpedSeq >= 0)
        {
            end(jumpedSeq < state.eventSeq());
            return 0;
        }
        if (work > 0 || state.eventSeq() != reached.eventSeq())
        {
            final Checkpoint place = stream.reached();
            if (place.eventSeq() == state.eventSeq())
            {
                toldFailure = place.eventSeq() > reached.eventSeq() ? null : toldFailure;
                reached = place;
                follower.onReached(place, Math.max(daySeq, state.settledSeq()));
            }
        }
        return work;
    }

    @Override
    public void onBegin(final Checkpoint from)
    {
        if (from.eventSeq() != state.eventSeq() && jumpedSeq < 0)
        {
            jumpedSeq = from.eventSeq();
        }
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
    {
        if (eventSeq != state.eventSeq() + 1 && jumpedSeq < 0)
        {
            jumpedSeq = eventSeq - 1;
        }
        if (jumpedSeq < 0)
        {
            state.onEvent(templateId, buffer, offset, length);
            if (ExecutionReportDecoder.TEMPLATE_ID != templateId)
            {
                days.onMessage(buffer, offset);
            }
        }
    }

    private void onDayBegun(final long eventSeq)
    {
        daySeq = Math.max(daySeq, eventSeq);
    }

    private void end(final boolean isRestored)
    {
        if (null != state)
        {
            follower.onEnd(isRestored);
        }
        close();
        retryNs = System.nanoTime() + RETRY_NS;
    }

    @Override
    public void close()
    {
        CloseHelper.quietClose(stream);
        stream = null;
        state = null;
        loading = null;
    }
}
