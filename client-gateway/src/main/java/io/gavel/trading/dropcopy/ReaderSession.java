package io.gavel.trading.dropcopy;

import io.gavel.trading.groups.NotServedException;
import io.gavel.trading.records.Attributed;
import io.gavel.trading.records.Execution;
import io.gavel.trading.records.NotKeptException;
import io.gavel.trading.records.Records;
import io.gavel.trading.records.Update;
import io.gavel.trading.records.Updates;
import io.gavel.trading.records.VenueRestoredException;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;

/** One reader's subscription to the records. It lasts for the epoch in which the reader has logged on. */
final class ReaderSession implements Updates.PartiesListener
{
    /** To begin with whatever comes next. */
    static final long FROM_NOW = -1;

    private final ReaderHandler connection;
    private final Source source;
    private final WatchedVenue venue;
    private final Reader logon;
    private final Runnable logonCheck = this::checkLogon;

    private Updates.Subscription subscription;
    private Epochs epochs;
    private volatile int epoch;
    // The reader has all that it wants up to this id.
    private volatile long lastId;
    // The event that it has to reach to be live; 0 until the venue's end was seen.
    private long liveSeq;
    private volatile boolean hasCaughtUp;

    /** What all readers are served from, and where the readers of other participants are. */
    record Source(WatchedVenue venue, Records records, Updates updates, IntFunction<Optional<URI>> elsewhere)
    {
    }

    ReaderSession(final ReaderHandler connection, final Source source, final Reader logon)
    {
        this.connection = connection;
        this.source = source;
        this.logon = logon;
        venue = source.venue();
    }

    /** The connection's thread: subscribes, once the records are known to hold no lost event. */
    void begin(final int participantId, final long fromId)
    {
        if (!source.records().coverage().participants().has(participantId))
        {
            final Optional<String> url = source.elsewhere().apply(participantId).map(URI::toString);
            connection.fail(Messages.error(NotServedException.CODE,
                url.map(other -> "the executions of participant " + participantId + " are at " + other)
                    .orElse(new NotServedException(participantId).getMessage())).put("url", url.orElse(null)));
            return;
        }
        epochs = venue.epochs();
        epoch = null != epochs && venue.hasShards() ? Math.max(logon.epoch(), epochs.current()) : logon.epoch();
        if (null == epochs || venue.counters().node() < 0 || source.records().epoch() < epoch ||
            venue.hasShards() && !knowsSequence(fromId))
        {
            endIfStalled();
            connection.later(() -> begin(participantId, fromId));
            return;
        }
        lastId = FROM_NOW == fromId ? Epochs.id(epoch, newestSeq()) : fromId - 1;
        // The first id of an epoch also follows a lost one.
        if (epochs.current() != epoch || epochs.isLost(lastId) && epochs.isLost(lastId + 1))
        {
            endAtRestore(epochs);
            return;
        }
        venue.logonChecks.add(logonCheck);
        checkLogon();
        subscription = source.updates().subscribe(participantId, epoch, epochs.seq(lastId), this);
    }

    /** Whether enough is known of the one sequence of several shards. */
    private boolean knowsSequence(final long fromId)
    {
        // A node that is behind tells an older map, by which the reader's executions would look lost.
        final boolean isMapOld = epochs.current() < Math.max(epoch, source.records().epoch());
        // Only the records' own feed knows where the sequence ends.
        return !isMapOld && (FROM_NOW != fromId || venue.isLive());
    }

    private long newestSeq()
    {
        return Math.max(logon.eventSeq(), venue.eventSeq());
    }

    private void checkLogon()
    {
        if (venue.hasEnded(logon))
        {
            connection.fail("LOGON_ENDED", "the participant was disabled, or has another password or role");
        }
        else if (hasCaughtUp)
        {
            endIfStalled();
        }
    }

    /** Silence would tell the reader that nothing trades. */
    private void endIfStalled()
    {
        source.records().stall().ifPresent(stall -> connection.fail("SHARD_NOT_READY", stall.getMessage()));
    }

    @Override
    public boolean isReady()
    {
        // The venue's feed knows of a restore before the records have gone back.
        final Epochs now = venue.epochs();
        return connection.isWritable() && null != now && now.current() == epoch;
    }

    @Override
    public void onUpdates(final List<Update> updates, final Function<Execution, Attributed> attribution)
    {
        for (final Update update : updates)
        {
            connection.send(Messages.execution(attribution.apply((Execution)update), venue.map()));
            lastId = update.eventId();
        }
        connection.flush();
    }

    @Override
    public boolean onCaughtUp(final long eventSeq)
    {
        hasCaughtUp = true;
        if (!isReady() || !venue.isLive() || source.records().stall().isPresent())
        {
            return false;
        }
        liveSeq = 0 == liveSeq ? newestSeq() : liveSeq;
        if (eventSeq < liveSeq)
        {
            return false;
        }
        liveSeq = 0;
        lastId = Math.max(lastId, epochs.id(eventSeq));
        connection.sendNow(Messages.of("live").put("eventSeq", eventSeq).put("execId", epochs.id(eventSeq)));
        return true;
    }

    @Override
    public void onFailure(final Throwable failure)
    {
        final Epochs now = venue.epochs();
        if (failure instanceof NotKeptException gone)
        {
            connection.fail("EVENTS_GONE", "events before " + epochs.id(gone.keptAfterSeq() + 1) +
                " are recorded nowhere any more: read from there");
        }
        else if (!(failure instanceof VenueRestoredException))
        {
            connection.fail("INTERNAL_ERROR", "an execution cannot be told: " + failure.getMessage());
        }
        else if (null == now)
        {
            connection.later(() -> onFailure(failure));
        }
        else
        {
            // Without a new epoch, nothing says which of the events the venue still has.
            lastId = now.current() == epoch ? 0 : lastId;
            endAtRestore(now);
        }
    }

    private void endAtRestore(final Epochs now)
    {
        final long keptId = now.id(now.seq(lastId));
        final String message = "the venue was restored, and what you have read after execId " + keptId + " is void";
        connection.fail(Messages.error("VENUE_RESTORED", message).put("execId", keptId));
    }

    /** The connection's thread: ends it. */
    void close()
    {
        venue.logonChecks.remove(logonCheck);
        CloseHelper.close(subscription);
    }
}
