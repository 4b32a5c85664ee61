package io.gavel.trading.dropcopy;

import io.gavel.cache.RecentMap;
import io.gavel.client.ShardDesk;
import io.gavel.events.EventSource;
import io.gavel.events.Listings;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.MergedFeed;
import io.gavel.events.ShardSources;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventFeed;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedCounters;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.projection.Projection;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.LogonSetDecoder;
import io.gavel.schema.ParticipantDisabledDecoder;
import io.gavel.schema.PassSetDecoder;
import io.gavel.schema.PasswordSetDecoder;
import io.gavel.schema.RoleSetDecoder;
import io.gavel.schema.ShardsChangedDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.venue.Epochs;
import io.gavel.venue.ShardMap;
import org.agrona.DirectBuffer;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Gives the records or the live streams their events, and notes on the way what records don't keep: the listings, the
 * restores, and which logons have ended. The thread that follows writes it, and any thread may read.
 */
final class WatchedVenue implements EventSource, ShardSources
{
    // Open logons are checked at each change, so only one that is under way needs older changes.
    private static final int CHANGES_MAX = 65_536;

    // About what an event takes in a recording.
    private static final int EVENT_BYTES = 48;

    final Listings listings = new Listings();
    /** Each is run after an event that may have ended a logon, and while the records stall. */
    final Set<Runnable> logonChecks = ConcurrentHashMap.newKeySet();

    // The id of the newest such event, by participant.
    private final Map<Integer, Long> changedIds = RecentMap.of(CHANGES_MAX);
    private final Map<Integer, Long> disabledIds = RecentMap.of(CHANGES_MAX);
    private final Supplier<EventFeed.Context> feeds;
    private final LongFunction<Checkpoint> firstPlace;
    private final TypedEvents notes = listings.listener()
        .on(new SnapshotEpochDecoder(), restore -> onEpoch(restore.epoch(), restore.afterSeq()))
        .on(new EpochBeganDecoder(), began -> onEpoch(began.epoch(), began.eventSeq() - 1))
        .on(new PasswordSetDecoder(), set -> onChange(changedIds, set.participantId(), set.eventSeq()))
        .on(new LogonSetDecoder(), set -> onChange(changedIds, set.participantId(), set.eventSeq()))
        .on(new PassSetDecoder(), this::onPass)
        .on(new RoleSetDecoder(), set -> onChange(changedIds, set.participantId(), set.eventSeq()))
        .on(new ParticipantDisabledDecoder(), set -> onChange(disabledIds, set.participantId(), set.eventSeq()));

    private final MergedFeed merged = new MergedFeed(this);
    private final PolledShards shards;
    private final Map<Integer, FeedCounters> furtherFeeds = new ConcurrentHashMap<>();
    // Null where the server has no session.
    private final ShardDesk desk;
    private final long replayedBytesMax;
    private Epochs noted = Epochs.NONE;
    private volatile Epochs epochs;
    private volatile long surveyedSeq;
    private volatile FeedCounters counters = new FeedCounters();

    /** The function gives the place at which blank records begin, for the venue's newest event. */
    WatchedVenue(
        final Supplier<EventFeed.Context> feeds, final LongFunction<Checkpoint> firstPlace, final PolledShards shards,
        final long replayedEventsMax, final ShardDesk desk)
    {
        this.desk = desk;
        this.shards = shards;
        replayedBytesMax = Math.min(replayedEventsMax, Long.MAX_VALUE / EVENT_BYTES) * EVENT_BYTES;
        notes.on(new SnapshotShardsDecoder(), record -> shards.begin())
            .on(new ShardsChangedDecoder(), event -> shards.begin());
        this.firstPlace = firstPlace;
        this.feeds = feeds;
    }

    /** Null while they are not known: at the start, and for a moment after a restore. */
    Epochs epochs()
    {
        final ShardMap map = shards.map();

        return null == epochs || null == map ? null : map.isSharded() ? map.merged() : epochs;
    }

    /** Whether events have their numbers in the one sequence of several shards. A logon has those of shard 0. */
    boolean hasShards()
    {
        return null == shards.map() || shards.map().isSharded();
    }

    @Override
    public ShardMap map()
    {
        return shards.map();
    }

    @Override
    public void onRead(final int shardId, final long eventSeq)
    {
        if (null != desk)
        {
            desk.onRead(shardId, eventSeq);
        }
    }

    /** The further shards of which no node can be followed. */
    List<Integer> missingShards()
    {
        return furtherFeeds.keySet().stream().filter(id -> FeedState.DISCONNECTED == furtherFeeds.get(id).state())
            .toList();
    }

    /** Of the feed that is followed. */
    FeedCounters counters()
    {
        return counters;
    }

    boolean isLive()
    {
        return FeedState.LIVE == counters.state();
    }

    /** The newest event that was seen. The records may be far behind it. */
    long eventSeq()
    {
        return hasShards() ? merged.deliveredSeq() : Math.max(surveyedSeq, counters.eventSeq());
    }

    boolean hasEnded(final Reader logon)
    {
        final long logonId = Epochs.id(logon.epoch(), logon.eventSeq());
        return changedIds.getOrDefault(logon.participantId(), 0L) > logonId ||
            disabledIds.getOrDefault(logon.participantId(), 0L) > logonId ||
            disabledIds.getOrDefault(logon.ofParticipantId(), 0L) > logonId;
    }

    // Which pass a reader has shown is not known here. One with another pass logs on again.
    private void onPass(final PassSetDecoder set)
    {
        if (0 == set.expireTimeNs())
        {
            onChange(changedIds, set.participantId(), set.eventSeq());
        }
    }

    private void onChange(final Map<Integer, Long> newestIds, final int participantId, final long eventSeq)
    {
        newestIds.merge(participantId, noted.id(eventSeq), Math::max);
        logonChecks.forEach(Runnable::run);
    }

    private void onEpoch(final int epoch, final long afterSeq)
    {
        if (epoch > noted.current())
        {
            noted = noted.then(epoch, afterSeq);
            epochs = null == epochs ? null : noted;
        }
    }

    @Override
    public Projection.Stream apply(final Checkpoint from, final EventListener records)
    {
        if (null != from.merged())
        {
            shards.begin();
        }

        return merged.apply(from, records);
    }

    @Override
    public Projection.Stream open(
        final int shardId, final Checkpoint from, final EventListener records, final boolean wantsSnapshot)
    {
        final long bytesMax = wantsSnapshot ? 0 : replayedBytesMax;
        if (shardId > 0)
        {
            final EventFeed feed = new EventFeed(feeds.get().members(shards.members(shardId)).from(from)
                .beginWithPrivateSnapshot(bytesMax).nodesMax(1).listener(records));
            furtherFeeds.put(shardId, feed.counters());
            return Projection.Stream.of(feed);
        }
        noted = Epochs.NONE;

        return new WatchedStream(from, records, bytesMax);
    }

    /**
     * First surveys the venue from its newest snapshot on, as the records may begin behind what they depend on. The
     * survey must reach the records' place, or the listings and restores in between would stay unknown.
     */
    private final class WatchedStream implements Projection.Stream, EventListener
    {
        private final Checkpoint from;
        private final EventListener records;
        private EventFeed feed = new EventFeed(feeds.get().beginWithReferenceData().nodesMax(1).listener(notes));
        // Null unless the survey's node has fewer events than the records. It notices if the venue has lost them.
        private EventFeed lookout;

        private final long bytesMax;

        private WatchedStream(final Checkpoint from, final EventListener records, final long bytesMax)
        {
            this.bytesMax = bytesMax;
            this.from = from;
            this.records = records;
            feed.onStart();
        }

        @Override
        public int poll()
        {
            if (null == epochs && feed.isLive())
            {
                if (feed.checkpoint().eventSeq() >= from.eventSeq())
                {
                    endSurvey();
                }
                else if (null == lookout)
                {
                    lookout = new EventFeed(feeds.get().from(from).listener(new LossListener()));
                    lookout.onStart();
                }
            }
            return feed.doWork() + (null == lookout ? 0 : lookout.doWork());
        }

        private void endSurvey()
        {
            surveyedSeq = feed.checkpoint().eventSeq();
            final EventFeed.Context next = nextFeed();
            closeFeeds();
            feed = new EventFeed(next.listener(this));
            counters = feed.counters();
            epochs = noted;
            feed.onStart();
        }

        private void closeFeeds()
        {
            feed.onClose();
            if (null != lookout)
            {
                lookout.onClose();
                lookout = null;
            }
        }

        // Only a reader for the one sequence bridges a purge, as that can't skip events.
        private EventFeed.Context nextFeed()
        {
            if (records.bridgesPurge())
            {
                return feeds.get().from(from).beginWithPrivateSnapshot(bytesMax);
            }
            if (0 == from.eventSeq() && hasShards())
            {
                throw new LostEventsException(new LostEvents(0, 0, 0, Checkpoint.BEGINNING));
            }

            return feeds.get().from(0 == from.eventSeq() ? firstPlace.apply(surveyedSeq) : from).skipPurged();
        }

        @Override
        public void onSnapshot(final VenueSnapshot snapshot)
        {
            if (records.bridgesPurge())
            {
                records.onSnapshot(snapshot);
            }
        }

        @Override
        public Checkpoint reached()
        {
            final Checkpoint place = null == epochs ? from : feed.checkpoint();
            // Behind a purge, it may be long until an event names the epoch.
            return 0 != place.venueId() ? place : new Checkpoint(
                place.eventSeq(), place.position(), place.timeNs(), 0, noted.epochOf(place.eventSeq()));
        }

        @Override
        public void onEvent(
            final int templateId, final DirectBuffer buffer, final int offset, final int length, final long eventSeq)
        {
            notes.onMessage(buffer, offset);
            records.onEvent(templateId, buffer, offset, length, eventSeq);
        }

        @Override
        public void onBegin(final Checkpoint place)
        {
            records.onBegin(place);
        }

        @Override
        public void onLost(final LostEvents lost)
        {
            epochs = null;
            if (0 == lost.epoch())
            {
                // These are another venue's events, whose ids begin anew.
                changedIds.clear();
                disabledIds.clear();
            }
        }

        @Override
        public void close()
        {
            epochs = null;
            counters = new FeedCounters();
            closeFeeds();
        }

        private final class LossListener implements EventListener
        {
            @Override
            public void onEvent(
                final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
            {
                // The records get their events once the survey is over.
            }

            @Override
            public void onLost(final LostEvents lost)
            {
                WatchedStream.this.onLost(lost);
            }
        }
    }
}
