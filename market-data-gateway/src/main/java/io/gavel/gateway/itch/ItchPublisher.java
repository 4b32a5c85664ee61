package io.gavel.gateway.itch;

import io.gavel.events.LostEvents;
import io.gavel.gateway.feed.Checkpoint;
import io.gavel.gateway.feed.EventListener;
import io.gavel.gateway.feed.FeedState;
import io.gavel.gateway.feed.VenueSnapshot;
import io.gavel.gateway.republish.Json;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.venue.Sleeper;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.ManyToOneConcurrentLinkedQueue;
import org.agrona.concurrent.NanoClock;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Publishes events as ITCH 5.0 over MoldUDP64, and serves retransmissions and snapshots. One thread hands it the events
 * while it is not {@linkplain #isBackPressured() back pressured}, and calls {@link #doWork()}.
 *
 * <p>It sends nothing until it is told that the events are {@link FeedState#LIVE}. Messages of before are old: they
 * are only stored, for those who ask. The same holds after an outage of some seconds, if receivers can ask.
 * Heartbeats stop while the events are not live.
 */
public final class ItchPublisher implements EventListener, Agent, AutoCloseable
{
    private static final int UNSENT_BYTES_MAX = 128 * 1024;
    private static final long OUTAGE_NS = TimeUnit.SECONDS.toNanos(3);

    private final Queue<Runnable> questions = new ManyToOneConcurrentLinkedQueue<>();
    private final Sleeper sleeper = new Sleeper();
    private final ItchSettings settings;
    private final ItchCounters counters;
    private final NanoClock clock;
    private final MessageStore store;
    private final PacketSender sender;
    // Each is null where it is off.
    private RequestServer requests;
    private SnapshotServer snapshots;
    private EventTranslator translator;
    private FeedState feedState = FeedState.CATCHING_UP;
    private BooleanSupplier isLeaderless = () -> false;
    private boolean hasCaughtUp;
    // Whether receivers may know its session. An outage does not change that.
    private boolean hasBeenLive;
    // When the events last stopped being live.
    private long liveNs;
    private long eventSeq;

    /**
     * Opens the sockets. The venue's first event comes next.
     *
     * @throws GatewayConfigurationException where a socket cannot be had.
     */
    public ItchPublisher(final ItchSettings settings, final NanoClock clock)
    {
        this(settings, clock, new ItchCheckpoint(Checkpoint.BEGINNING, new SessionState()), new ItchCounters());
    }

    ItchPublisher(
        final ItchSettings settings, final NanoClock clock, final ItchCheckpoint from, final ItchCounters counters)
    {
        this.settings = settings;
        this.clock = clock;
        this.counters = counters;
        store = new MessageStore(settings.storeBytes);
        begin(from.state(), from.place().eventSeq());
        sender = new PacketSender(settings, store, counters, clock.nanoTime());
        try
        {
            if (null != settings.requestAddress)
            {
                requests = new RequestServer(settings, store, counters, clock.nanoTime());
                sleeper.watching(requests::selector);
            }
            if (null != settings.snapshotAddress)
            {
                snapshots = new SnapshotServer(settings, (session) -> ask(() -> copyOf(session)), counters, clock);
            }
        }
        catch (final RuntimeException e)
        {
            close();
            throw e;
        }
    }

    private void begin(final SessionState state, final long lastEventSeq)
    {
        translator = new EventTranslator(state, store, counters);
        eventSeq = lastEventSeq;
        hasCaughtUp = false;
        hasBeenLive = false;
        feedState = FeedState.CATCHING_UP;
    }

    /** While this holds it sends no heartbeats, so that receivers take the books for stale. */
    void leaderless(final BooleanSupplier condition)
    {
        isLeaderless = condition;
    }

    private boolean isLive()
    {
        return FeedState.LIVE == feedState && !isLeaderless.getAsBoolean();
    }

    /** Whether so much waits to be sent that the next events should wait too. */
    public boolean isBackPressured()
    {
        return store.unsentBytes() > UNSENT_BYTES_MAX;
    }

    /** Whether some messages wait to be sent. */
    public boolean hasUnsent()
    {
        return store.unsentBytes() > 0;
    }

    /** The UDP port for retransmission requests; 0 where there is none. */
    public int requestPort()
    {
        return null == requests ? 0 : requests.port();
    }

    /** The TCP port for snapshots; 0 where there is none. */
    public int snapshotPort()
    {
        return null == snapshots ? 0 : snapshots.port();
    }

    @Override
    public void onEvent(
        final int templateId, final DirectBuffer buffer, final int offset, final int length, final long newEventSeq)
    {
        eventSeq = newEventSeq;
        translator.onEvent(templateId, buffer, offset);
        if (!hasCaughtUp)
        {
            store.skipUnsent();
        }
    }

    /** The session's last messages have not happened, so it ends. The events must begin anew. */
    @Override
    public void onLost(final LostEvents lost)
    {
        if (hasBeenLive)
        {
            sender.sendEndOfSession(clock.nanoTime());
        }
        begin(new SessionState(), 0);
    }

    /** Begins a session of its own. The one before gets no end, as another publisher may go on with it. */
    @Override
    public void onSnapshot(final VenueSnapshot snapshot)
    {
        begin(new SessionState(), snapshot.place().eventSeq());
        translator.onSnapshot(snapshot);
        store.skipUnsent();
    }

    @Override
    public void onStateChange(final FeedState state, final int node)
    {
        liveNs = FeedState.LIVE == feedState ? clock.nanoTime() : liveNs;
        feedState = state;
        hasCaughtUp |= FeedState.LIVE == state;
        hasBeenLive |= hasCaughtUp;
    }

    /** Sends what the rate allows, and answers what has been asked. It never waits. */
    @Override
    public int doWork()
    {
        final long nowNs = clock.nanoTime();
        if (hasCaughtUp && FeedState.LIVE != feedState && nowNs - liveNs > OUTAGE_NS && settings.hasRecovery())
        {
            hasCaughtUp = false;
            store.skipUnsent();
        }
        final int work = sender.sendMessages(nowNs) + answerRequests(nowNs) + answerQuestion();
        if (isLive())
        {
            sender.sendHeartbeatIfDue(nowNs);
        }
        if (counters.isLive != isLive())
        {
            counters.isLive = isLive();
        }
        counters.eventSeq.lazySet(eventSeq);
        counters.nextSequence.lazySet(state().nextSequence);
        counters.unsentBytes.lazySet(store.unsentBytes());
        counters.copyBytes.lazySet(state().orders.copyBytes());
        return work;
    }

    private int answerRequests(final long nowNs)
    {
        try
        {
            return null == requests ? 0 : requests.poll(nowNs);
        }
        catch (final IOException e)
        {
            throw new UncheckedIOException("cannot read requests for retransmission", e);
        }
    }

    private int answerQuestion()
    {
        final Runnable question = questions.poll();
        if (null == question)
        {
            return 0;
        }
        question.run();
        return 1;
    }

    // For any thread. The publisher's thread answers between two events.
    private <T> CompletableFuture<T> ask(final Supplier<T> question)
    {
        final CompletableFuture<T> answer = CompletableFuture.supplyAsync(question, questions::add);
        sleeper.wake();
        return answer;
    }

    // Null unless the session is current. An empty name means any.
    private SessionState copyOf(final String session)
    {
        final boolean isCurrent = hasCaughtUp && FeedState.DISCONNECTED != feedState && null != state().name;
        return isCurrent && (session.isEmpty() || session.equals(state().name)) ? new SessionState(state()) : null;
    }

    SessionState state()
    {
        return translator.state();
    }

    /** It wakes the publisher's thread for requests and questions. */
    Sleeper sleeper()
    {
        return sleeper;
    }

    /** For any thread: the fields of the directory. They are written by the caller, not by the publisher's thread. */
    CompletableFuture<Json.Fields> directory()
    {
        return ask(() -> new DirectoryJson(settings, requestPort(), snapshotPort(), isLive(),
            state().name, state().nextSequence, eventSeq, state().directory()));
    }

    @Override
    public String roleName()
    {
        return "itch-publisher";
    }

    @Override
    public void onClose()
    {
        close();
    }

    /** Closes the sockets. The session does not end, as this or another publisher may go on with it. */
    @Override
    public void close()
    {
        counters.isLive = false;
        CloseHelper.quietCloseAll(snapshots, requests, sender);
    }
}
