package io.gavel.gateway.feed;

import io.aeron.Aeron;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.gavel.events.LostEvents;
import io.gavel.events.LostEventsException;
import io.gavel.events.PurgedEventsException;
import io.gavel.events.RestorePolicy;
import io.gavel.events.TypedEvents;
import io.gavel.gateway.feed.SnapshotRecords.Kept;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.EventStream;
import io.gavel.venue.Members;
import io.gavel.venue.NamedConsumer;
import io.gavel.venue.PackedEvents;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Follows the venue's event stream: replays the recording of one node, and once that is live, follows as many nodes at
 * once as make one of them part of every majority. Each event is taken from the first node that brings it, so that
 * nothing falls silent where a node dies, stalls or leaves an event out. The listener sees each event once, in order,
 * without a hole; where no node has the next event, the feed stays behind it and is not live.
 *
 * <p>An {@link Agent}: events are delivered on the thread that calls {@link #doWork()}, which never blocks on a node.
 */
public final class EventFeed implements Agent
{
    private static final Logger LOGGER = System.getLogger(EventFeed.class.getName());
    private static final int FRAGMENT_LIMIT = 64;
    private static final long STALE_NS = TimeUnit.MILLISECONDS.toNanos(300);
    static final long STALLED_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long QUIET_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int SILENT_TIMEOUTS = 5;

    private Members members;
    private final int nodesMax;
    private final EventListener listener;
    private final FeedCounters counters = new FeedCounters();
    private final SourceSelector selector;
    private final PackedEvents batches = new PackedEvents();
    private final EventStream.EventConsumer eventConsumer = this::onEvent;
    // The one that is followed for longest comes first.
    private final List<ReplaySource> sources = new ArrayList<>();
    private ReplaySource delivering;
    private int sourcesMax = 1;
    private boolean hadSource;
    private long eventSeq;
    private long eventTimeNs;
    // Where the batch with the event begins: sources begin there too, and prove by it that they have the same events.
    private long batchPosition;
    // Where it ends; as batchPosition until a source has brought the checkpoint's last batch again.
    private long position;
    // Invariant: the batch that ends at position ends with this event. Behind eventSeq only where a batch broke off.
    private long positionSeq;
    private long venueId;
    private int epoch;
    private final TypedEvents origin = new TypedEvents()
        .on(new AdminReportDecoder(), report -> onOrigin(report.venueId(), report.epoch()))
        .on(new EpochBeganDecoder(), began -> onOrigin(began.venueId(), began.epoch()));
    private final RestorePolicy restorePolicy;
    private final boolean stopsWhenPurged;
    private final boolean resumesWhenPurged;
    private final NamedConsumer consumer;
    private boolean stopsOnFailure;
    // Why it has stopped; else null.
    private RuntimeException failure;
    private boolean wasLive;
    private final Missing missing;
    private int notifiedNode = -1;
    private long currentNs;
    private boolean hasWorked;
    private long quietSinceNs;
    private final long silentNs;

    /**
     * What a feed does that has not been live yet, where a node does not have the events that it needs.
     *
     * @param isSkipped whether it begins with the first event that is recorded; else with the newest snapshot.
     * @param replayMax with a snapshot also where there is nothing to go on from, and more than this to replay: bytes.
     * @param kept      of that snapshot.
     */
    record Missing(boolean isSkipped, long replayMax, Kept kept)
    {
    }

    /**
     * What a feed needs.
     */
    public static final class Context
    {
        private Aeron aeron;
        private Members members;
        private ArchiveCredentials credentials = ArchiveCredentials.NONE;
        private EventListener listener;
        private Checkpoint from = Checkpoint.BEGINNING;
        private long messageTimeoutNs = TimeUnit.SECONDS.toNanos(2);
        private int nodesMax = Integer.MAX_VALUE;
        private FeedPace pace = FeedPace.USUAL;
        private Missing missing;
        private RestorePolicy restorePolicy = RestorePolicy.BEGIN_ANEW;
        private boolean stopsOnFailure;
        private boolean stopsWhenPurged;
        private boolean resumesWhenPurged;
        private Supplier<ConsumerPlace> stored;

        /**
         * The client to replay with, owned by the caller. Its driver's image liveness timeout is how long a dead
         * node stays unnoticed.
         */
        public Context aeron(final Aeron client)
        {
            this.aeron = client;
            return this;
        }

        /** The venue. */
        public Context members(final Members nodes)
        {
            this.members = nodes;
            return this;
        }

        /** Who follows. The venue refuses a feed without credentials. */
        public Context credentials(final ArchiveCredentials follower)
        {
            this.credentials = follower;
            return this;
        }

        /**
         * Who gets the events.
         *
         * @param eventListener called on the feed's thread.
         */
        public Context listener(final EventListener eventListener)
        {
            this.listener = eventListener;
            return this;
        }

        /**
         * Where to begin; {@link Checkpoint#BEGINNING} by default.
         *
         * @param checkpoint behind the last event that is not wanted.
         */
        public Context from(final Checkpoint checkpoint)
        {
            this.from = checkpoint;
            return this;
        }

        /**
         * How long to wait for an answer of an archive before the next node is tried; 2 s by default.
         *
         * @param timeoutNs nanoseconds.
         */
        public Context messageTimeoutNs(final long timeoutNs)
        {
            this.messageTimeoutNs = timeoutNs;
            return this;
        }

        /**
         * Begins with a snapshot of the venue where the events since the checkpoint are not recorded any more, or where
         * there is no checkpoint and too much to replay. By default a feed waits for a node that has all events.
         *
         * @param replayMaxBytes events that are replayed in place of a snapshot.
         */
        public Context beginWithSnapshot(final long replayMaxBytes)
        {
            this.missing = new Missing(false, replayMaxBytes, Kept.PUBLIC);
            return this;
        }

        /** The same with a snapshot that also has accounts, balances, brackets and restores. It has no credentials. */
        public Context beginWithPrivateSnapshot(final long replayMaxBytes)
        {
            this.missing = new Missing(false, replayMaxBytes, Kept.PRIVATE);
            return this;
        }

        /** Begins with the newest private snapshot, but without participants, accounts, balances and orders. */
        public Context beginWithReferenceData()
        {
            this.missing = new Missing(false, 0, Kept.REFERENCE_DATA);
            return this;
        }

        /** Begins with the first event that is recorded where the next one is not any more. */
        public Context skipPurged()
        {
            this.missing = new Missing(true, Long.MAX_VALUE, Kept.PUBLIC);
            return this;
        }

        /** Takes a snapshot, or skips purged events, also after it has been live. By default only its start does. */
        public Context resumeWhenPurged()
        {
            this.resumesWhenPurged = true;
            return this;
        }

        /** Has {@link EventFeed#doWork()} throw a {@link PurgedEventsException} where it would wait for ever. */
        public Context stopWhenPurged()
        {
            this.stopsWhenPurged = true;
            return this;
        }

        /**
         * Has the nodes keep the events that this consumer has not stored, also while it is down.
         *
         * @param name   of this consumer alone, and the same at each start.
         * @param stored the checkpoint that it would begin with after a crash. Another thread asks for it.
         * @throws IllegalArgumentException where no consumer may have that name.
         */
        public Context consumer(final String name, final Supplier<Checkpoint> stored)
        {
            ConsumerPlace.checkName(name);
            Objects.requireNonNull(stored, "stored");
            this.stored = () -> new ConsumerPlace(name, stored.get().position(), ConsumerPlace.NO_LOG);
            return this;
        }

        /** What to do where the venue has lost events that were delivered; by default it begins anew. */
        public Context onRestore(final RestorePolicy policy)
        {
            this.restorePolicy = Objects.requireNonNull(policy, "policy");
            return this;
        }

        /** Stops before an event that the listener fails on, and has {@link EventFeed#doWork()} throw the failure. */
        public Context stopOnFailure()
        {
            this.stopsOnFailure = true;
            return this;
        }

        /**
         * How many nodes to follow at once; by default the smaller half of them and one more. A feed that follows fewer
         * needs some seconds to notice that its nodes are left behind.
         */
        public Context nodesMax(final int nodes)
        {
            this.nodesMax = nodes;
            return this;
        }

        /** {@link FeedPace#USUAL} by default. */
        public Context pace(final FeedPace wanted)
        {
            this.pace = Objects.requireNonNull(wanted, "pace");
            return this;
        }

        FeedPace pace()
        {
            return pace;
        }

        Aeron aeron()
        {
            return aeron;
        }

        ArchiveCredentials credentials()
        {
            return credentials;
        }

        Members members()
        {
            return members;
        }

        long messageTimeoutNs()
        {
            return messageTimeoutNs;
        }
    }

    /** Makes a feed; it looks for a node once its agent is started. */
    public EventFeed(final Context context)
    {
        Objects.requireNonNull(context.aeron, "aeron");
        this.members = Objects.requireNonNull(context.members, "members");
        this.nodesMax = context.nodesMax;
        this.listener = Objects.requireNonNull(context.listener, "listener");
        this.missing = context.missing;
        this.restorePolicy = context.restorePolicy;
        this.stopsOnFailure = context.stopsOnFailure;
        this.stopsWhenPurged = context.stopsWhenPurged;
        this.resumesWhenPurged = context.resumesWhenPurged;
        this.consumer = null == context.stored ? null :
            new NamedConsumer(context.aeron, members, context.credentials, context.stored);
        this.silentNs = SILENT_TIMEOUTS * context.messageTimeoutNs;
        begin(Objects.requireNonNull(context.from, "from"));
        this.selector = new SourceSelector(context, counters);
    }

    private void begin(final Checkpoint from)
    {
        eventSeq = from.eventSeq();
        eventTimeNs = from.timeNs();
        venueId = from.venueId();
        epoch = from.epoch();
        batchPosition = from.position();
        position = batchPosition;
        positionSeq = eventSeq;
        counters.isProven = eventTimeNs <= 0;
        counters.reached = from;
    }

    /** What the feed has been through: counters that any thread may read. */
    public FeedCounters counters()
    {
        return counters;
    }

    /** Feed's thread: where a feed can go on that has the events up to now. */
    public Checkpoint checkpoint()
    {
        return new Checkpoint(eventSeq, batchPosition, eventTimeNs, venueId, epoch);
    }

    /** As {@link Context#stopOnFailure()}, from now on. */
    public void stopOnFailure()
    {
        stopsOnFailure = true;
    }

    /** Whether all that a node had was delivered, and events come as they happen. */
    public boolean isLive()
    {
        return FeedState.LIVE == counters.state;
    }

    /** {@inheritDoc} */
    @Override
    public String roleName()
    {
        return "event-feed";
    }

    /** {@inheritDoc} */
    @Override
    public void onStart()
    {
        listener.onBegin(checkpoint());
        selector.start();
        if (null != consumer)
        {
            consumer.start();
        }
        wish(-1);
    }

    /** Delivers what has come in; changes nodes where that is due. */
    @Override
    public int doWork()
    {
        throwFailure();
        int work = add(selector.poll());
        final long seqBefore = eventSeq;
        for (int i = sources.size() - 1; i >= 0; i--)
        {
            work += sources.get(i).poll(FRAGMENT_LIMIT);
        }
        if (eventSeq > seqBefore)
        {
            counters.onDelivered(eventTimeNs);
        }
        if (0 == work)
        {
            check();
        }
        hasWorked = work > 0;
        throwFailure();
        return work;
    }

    private void throwFailure()
    {
        if (null != failure)
        {
            throw failure;
        }
    }

    /** Ends the following; the counters stay. */
    @Override
    public void onClose()
    {
        sources.forEach(selector::release);
        sources.clear();
        selector.close();
        CloseHelper.close(consumer);
    }

    private int add(final ReplaySource source)
    {
        if (null == source)
        {
            return 0;
        }
        if (null != source.snapshot() && sources.isEmpty())
        {
            try
            {
                begin(source.snapshot());
            }
            catch (final RuntimeException e)
            {
                selector.release(source);
                throw e;
            }
        }
        if (source.isOfBefore(eventSeq) || follows(source.nodeId()))
        {
            // Asked for before the feed began anew, or before another node was left.
            selector.release(source);
        }
        else
        {
            LOGGER.log(Level.INFO, "event feed: following node " + source.nodeId() + " behind eventSeq " + eventSeq);
            source.handler((buffer, offset, length, frame) -> onMessage(source, buffer, offset, length, frame));
            sources.add(source);
            if (1 == sources.size())
            {
                counters.switches.addAndGet(hadSource ? 1 : 0);
                hadSource = true;
                state(FeedState.CATCHING_UP);
            }
        }
        wish(-1);
        return 1;
    }

    private void begin(final VenueSnapshot snapshot)
    {
        LOGGER.log(Level.INFO, "event feed: beginning behind eventSeq " + snapshot.place().eventSeq() + " with " +
            (snapshot.records().isEmpty() ? "the first event that is recorded" : "a snapshot"));
        begin(snapshot.place());
        listener.onSnapshot(snapshot);
        listener.onBegin(snapshot.place());
    }

    private void wish(final int leftNode)
    {
        if (sources.size() < Math.min(sourcesMax, members.nodes().size()))
        {
            long followed = 0;
            for (final ReplaySource source : sources)
            {
                followed |= 1L << source.nodeId();
            }
            selector.wish(followed, leftNode, wasLive && !resumesWhenPurged || followed > 0 ? null : missing);
        }
    }

    private void followMembers(final Members now)
    {
        final Members before = members;
        members = now;
        for (final ReplaySource source : List.copyOf(sources))
        {
            final int id = source.nodeId();
            if (id < before.nodes().size() && now.idOf(before.nodes().get(id)) != id)
            {
                leave(source, "the members have changed");
            }
        }
        wish(-1);
    }

    /** Nothing came: is that as it should be? */
    private void check()
    {
        if (members != selector.members())
        {
            followMembers(selector.members());
        }
        final long nowNs = System.nanoTime();
        for (int i = sources.size() - 1; i >= 0; i--)
        {
            final ReplaySource source = sources.get(i);
            currentNs = source.isCurrent(position) ? nowNs : currentNs;
            if (source.isCurrent(source.duePosition))
            {
                source.currentNs = nowNs;
                source.duePosition = Math.max(source.duePosition, position);
            }
            if (source.isOther)
            {
                refuse(source, "it has other events than those up to eventSeq " + eventSeq);
            }
            else if (!source.isProven && nowNs - source.currentNs > silentNs)
            {
                refuse(source, "its events end before eventSeq " + eventSeq);
            }
            else if (source.isEnded())
            {
                leave(source, "its stream ended");
            }
            else if (source.isAhead && nowNs - source.currentNs > STALE_NS)
            {
                counters.gaps.incrementAndGet();
                leave(source, "it has no eventSeq " + (eventSeq + 1) + ", but later ones");
            }
            else if (FeedState.LIVE == counters.state && nowNs - source.currentNs > STALLED_NS &&
                sources.size() < members.nodes().size())
            {
                leave(source, "it is behind others");
            }
        }
        leaveIfAnotherIsAhead(nowNs);
        if (sources.isEmpty())
        {
            goBackWhereLost();
            tellPurged();
            state(selector.isExhausted() ? FeedState.DISCONNECTED : FeedState.CATCHING_UP);
        }
        else if (nowNs == currentNs)
        {
            if (sourcesMax != Math.min(nodesMax, members.majority()))
            {
                sourcesMax = Math.min(nodesMax, members.majority());
                wish(-1);
            }
            state(FeedState.LIVE);
        }
        else if (nowNs - currentNs > STALE_NS)
        {
            state(FeedState.CATCHING_UP);
        }
    }

    /** A node that is cut off from its peers, or whose disk stalls, looks to its readers like a quiet venue. */
    private void leaveIfAnotherIsAhead(final long nowNs)
    {
        if (hasWorked)
        {
            quietSinceNs = nowNs;
        }
        final NodeProgress other = selector.lastHeard();
        final boolean isQuiet = sources.size() == sourcesMax && nowNs - quietSinceNs > QUIET_NS;
        final boolean isBehind = other.eventPosition() > position && nowNs - other.heardNs() > STALE_NS;
        if (isQuiet && isBehind && !follows(other.nodeId()))
        {
            selector.prefer(other.nodeId());
            leave(sources.get(0), "node " + other.nodeId() + " has later events");
        }
    }

    private boolean follows(final int nodeId)
    {
        return sources.stream().anyMatch(source -> source.nodeId() == nodeId);
    }

    private void refuse(final ReplaySource source, final String reason)
    {
        selector.refuse(source.nodeId());
        leave(source, reason);
    }

    private void tellPurged()
    {
        final PurgedEventsException purged = selector.pollPurged();
        if (null != purged && purged.place().eventSeq() == eventSeq)
        {
            LOGGER.log(Level.ERROR, "event feed: " + purged.getMessage());
            failure = stopsWhenPurged ? purged : failure;
            listener.onPurged(purged);
        }
    }

    private void goBackWhereLost()
    {
        final LostEvents found = selector.pollLost();
        final LostEvents lost = null != found && found.lastSeq() == eventSeq ? found :
            selector.isContradicted() ? new LostEvents(0, eventSeq, 0, Checkpoint.BEGINNING) : null;
        if (null != lost)
        {
            LOGGER.log(Level.WARNING, "event feed: " + lost);
            listener.onLost(lost);
            if (RestorePolicy.STOP == restorePolicy)
            {
                failure = new LostEventsException(lost);
                return;
            }
            selector.goBack(() -> begin(RestorePolicy.GO_BACK == restorePolicy ? lost.kept() : Checkpoint.BEGINNING));
            wasLive = false;
            listener.onBegin(checkpoint());
        }
        if (null != lost || null != found)
        {
            wish(-1);
        }
    }

    private void leave(final ReplaySource source, final String reason)
    {
        LOGGER.log(Level.WARNING, "event feed: leaving node " + source.nodeId() + " behind eventSeq " + eventSeq +
            " at position " + position + ": " + reason);
        if (source == sources.get(0) && sources.size() > 1)
        {
            counters.switches.incrementAndGet();
        }
        selector.release(source);
        sources.remove(source);
        wish(source.nodeId());
    }

    private void state(final FeedState state)
    {
        final int node = sources.isEmpty() || !counters.isProven ? -1 : sources.get(0).nodeId();
        counters.node = node;
        counters.nodes = sources.size();
        wasLive |= FeedState.LIVE == state;
        final boolean isNewState = counters.state != state;
        if (isNewState || node != notifiedNode)
        {
            counters.onState(state);
            notifiedNode = node;
            if (isNewState)
            {
                LOGGER.log(Level.INFO, "event feed: " + state + " at eventSeq " + eventSeq);
            }
            notifyState(state, node);
        }
    }

    private void notifyState(final FeedState state, final int node)
    {
        try
        {
            listener.onStateChange(state, node);
        }
        catch (final RuntimeException e)
        {
            counters.listenerErrors.incrementAndGet();
            failure = stopsOnFailure ? e : null;
            LOGGER.log(Level.ERROR, "event feed: the listener failed on state " + state, e);
        }
    }

    private Action onMessage(
        final ReplaySource source, final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        final long seqBefore = eventSeq;
        final long end = frame.position();
        delivering = source;
        source.isAhead = false;
        try
        {
            batches.forEachEvent(buffer, offset, length, eventConsumer);
        }
        catch (final IllegalStateException e)
        {
            mismatch("malformed batch before position " + end + ": " + e.getMessage());
        }
        batchPosition = eventSeq > seqBefore ? source.position : batchPosition;
        if (source.isAhead)
        {
            // It comes again: once another node has brought what is missing, it fits.
            return Action.ABORT;
        }
        if (source.isProven && !counters.isProven)
        {
            counters.isProven = true;
        }
        source.position = end;
        if (eventSeq > seqBefore)
        {
            position = end;
            positionSeq = eventSeq;
            counters.reached = checkpoint();
        }
        else if (source.eventSeq == positionSeq && position == batchPosition)
        {
            position = end;
        }
        else if (source.eventSeq == positionSeq && end != position)
        {
            mismatch("expected eventSeq " + positionSeq + " before position " + position + ", actual " + end);
        }
        return Action.CONTINUE;
    }

    private void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
    {
        if (!delivering.isProven && !delivering.isOther)
        {
            delivering.prove(seq, EventSearch.timeNs(buffer, offset));
        }
        delivering.isOther |= delivering.isAgainstSnapshot(seq, EventSearch.timeNs(buffer, offset));
        if (delivering.isOther || null != failure)
        {
            return;
        }
        if (seq > eventSeq + 1)
        {
            delivering.isAhead = true;
            return;
        }
        if (seq <= delivering.eventSeq)
        {
            counters.duplicates.incrementAndGet();
            return;
        }
        delivering.eventSeq = seq;
        if (seq == eventSeq + 1)
        {
            deliver(templateId, buffer, offset, length, seq);
        }
    }

    // An event of older rules names no venue.
    private void onOrigin(final long toldVenueId, final int toldEpoch)
    {
        venueId = Math.max(0, toldVenueId);
        epoch = Math.max(0, toldEpoch);
    }

    private void deliver(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long seq)
    {
        final long timeBeforeNs = eventTimeNs;
        eventSeq = seq;
        eventTimeNs = EventSearch.timeNs(buffer, offset);
        try
        {
            listener.onEvent(templateId, buffer, offset, length, seq);
        }
        catch (final RuntimeException e)
        {
            counters.listenerErrors.incrementAndGet();
            if (stopsOnFailure)
            {
                failure = e;
                eventSeq = seq - 1;
                eventTimeNs = timeBeforeNs;
                return;
            }
            LOGGER.log(Level.ERROR, "event feed: the listener failed on eventSeq " + seq, e);
        }
        if (AdminReportDecoder.TEMPLATE_ID == templateId || EpochBeganDecoder.TEMPLATE_ID == templateId)
        {
            origin.onMessage(buffer, offset);
        }
    }

    private void mismatch(final String what)
    {
        if (!delivering.isDifferent)
        {
            delivering.isDifferent = true;
            counters.mismatches.incrementAndGet();
            LOGGER.log(Level.ERROR, "event feed: EVENT STREAMS DIFFER: node " + delivering.nodeId() + ": " + what);
        }
    }
}
