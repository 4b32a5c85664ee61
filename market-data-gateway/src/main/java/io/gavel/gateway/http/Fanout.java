package io.gavel.gateway.http;

import io.gavel.gateway.republish.StreamClient;
import io.gavel.gateway.republish.StreamFormat;
import io.gavel.gateway.republish.StreamInterval;
import io.gavel.gateway.republish.StreamLoop;
import io.gavel.gateway.republish.Topic;
import io.netty.channel.EventLoop;
import org.agrona.concurrent.NanoClock;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The clients of one event loop, and who of them is subscribed to what. What the feed's thread hands over at once is
 * given to all of them first, and then they are written to in turn. What comes before a client's turn joins its write,
 * so a loop that is behind needs fewer writes.
 */
final class Fanout implements StreamLoop
{
    static final int WRITES_AT_ONCE = 256;

    // A hand-over takes well below a millisecond, unless the machine is busy or the clients are many.
    private static final int REST_PER_HAND_OVER = 4;
    // A hand-over should take the first time, or the second for each client if that is more. One that takes a multiple
    // of this has waited for a core, and the multiple is added to the factor above.
    private static final long QUICK_HAND_OVER_NS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final long QUICK_WRITE_NS = TimeUnit.MICROSECONDS.toNanos(5);
    private static final long REST_NS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    // Steady changes are handed over this often on a machine with few cores, but for a burst after a quiet time.
    private static final long STEADY_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int BURST_HAND_OVERS = 8;
    private static final int FEW_CORES = 4;
    // Well within what a client may have unread.
    private static final int PATIENT_ITEMS_MAX = 1_024;

    private final EventLoop loop;
    private final NanoClock clock;
    private final long steadyNs;
    // Until then, the frames of channels that send every change gather. Other channels have their intervals.
    private volatile long restedNs;
    private final AtomicInteger batchesWaiting = new AtomicInteger();
    // Of the feed's thread.
    private List<Item> batch = new ArrayList<>();
    // Those of the batch that can wait.
    private int patientItems;
    // When the steady pace allows the next hand-over. Invariant: it is at most steadyNs ahead.
    private long dueNs;
    // Of the event loop.
    private final Set<Audience> audiences = new LinkedHashSet<>();
    private final Map<Topic, Set<Audience>> byTopic = new HashMap<>();
    // The shared audiences that have room for a client. Invariant: no set is empty.
    private final Map<Map.Entry<StreamFormat, Set<Topic>>, Set<Audience>> withRoom = new HashMap<>();
    // The audiences that have frames, and the tasks that wait for them. Each says how many clients it wrote to.
    private final Queue<IntSupplier> turns = new ArrayDeque<>();
    private final List<StreamHandler> written = new ArrayList<>();
    // The audiences whose frames wait for a later step of their tick.
    private final List<Audience> held = new ArrayList<>();
    private int heldFromPart = Integer.MAX_VALUE;
    private boolean isWriteScheduled;
    // Since the last hand-over was written.
    private long clientWrites;

    /** A frame of a topic, or for all clients of a format; or a task. */
    private record Item(Topic topic, StreamFormat format, byte[] frame, Runnable task)
    {
    }

    Fanout(final EventLoop loop, final NanoClock clock, final int cores)
    {
        this.loop = loop;
        this.clock = clock;
        steadyNs = cores <= FEW_CORES ? STEADY_NS : 0;
        restedNs = clock.nanoTime();
        dueNs = restedNs - BURST_HAND_OVERS * steadyNs;
    }

    @Override
    public void publish(final Topic topic, final byte[] frame)
    {
        batch.add(new Item(topic, null, frame, null));
        patientItems += topic.key().channel().isConflated() ? 0 : 1;
    }

    @Override
    public void tellAll(final StreamFormat format, final byte[] frame)
    {
        batch.add(new Item(null, format, frame, null));
    }

    @Override
    public void execute(final Runnable task)
    {
        batch.add(new Item(null, null, null, () ->
        {
            flushAudiences();
            task.run();
        }));
    }

    @Override
    public void whenWritten(final Runnable task)
    {
        batch.add(new Item(null, null, null, () -> addTurn(task)));
        patientItems++;
    }

    @Override
    public void holdFrom(final int part)
    {
        batch.add(new Item(null, null, null, () -> release(part)));
    }

    /** Gives those held audiences their turns that have no topic from a part on. */
    private void release(final int part)
    {
        heldFromPart = part;
        held.stream().filter(audience -> audience.lastPart < part).forEach(this::addTurn);
        held.removeIf(audience -> audience.lastPart < part);
    }

    private void addTurn(final Audience audience)
    {
        if (!audience.hasTurn)
        {
            audience.hasTurn = true;
            turns.add(() ->
            {
                audience.hasTurn = false;
                return audience.flush();
            });
        }
    }

    private void addTurn(final Runnable task)
    {
        turns.add(() ->
        {
            task.run();
            return 0;
        });
    }

    @Override
    public void disconnectAll()
    {
        endAll(StreamHandler::onRestore);
    }

    @Override
    public void closeAll()
    {
        endAll(StreamHandler::onShutdown);
    }

    private void endAll(final Consumer<StreamHandler> ending)
    {
        holdFrom(Integer.MAX_VALUE);
        execute(() -> audiences.stream().flatMap(audience -> audience.clients.stream()).toList().forEach(ending));
    }

    @Override
    public void replace(final Topic topic, final StreamClient.Start next)
    {
        holdFrom(Integer.MAX_VALUE);
        execute(() -> byTopic.getOrDefault(topic, Set.of()).stream().flatMap(audience -> audience.clients.stream())
            .toList().forEach(client -> client.replace(topic, next)));
    }

    @Override
    public void flush()
    {
        if (batch.isEmpty() || loop.isShuttingDown())
        {
            return;
        }
        final long nowNs = clock.nanoTime();
        final boolean isRested = nowNs - restedNs >= 0 && nowNs - dueNs >= 0;
        if (patientItems < batch.size() || patientItems >= PATIENT_ITEMS_MAX || isRested)
        {
            final long savedNs = Math.max(0, Math.min(BURST_HAND_OVERS * steadyNs, nowNs - dueNs));
            dueNs = nowNs - savedNs + steadyNs;
            final List<Item> handedOver = batch;
            batchesWaiting.incrementAndGet();
            loop.execute(() -> deliver(handedOver, nowNs));
            batch = new ArrayList<>();
            patientItems = 0;
        }
    }

    @Override
    public boolean isBusy()
    {
        return batchesWaiting.get() > 0;
    }

    private void deliver(final List<Item> items, final long handedOverNs)
    {
        try
        {
            for (final Item item : items)
            {
                if (null != item.task())
                {
                    item.task().run();
                }
                else if (null == item.topic())
                {
                    tellClients(item.format(), item.frame());
                }
                else
                {
                    byTopic.getOrDefault(item.topic(), Set.of())
                        .forEach(audience -> tell(audience, item.topic(), item.frame()));
                }
            }
        }
        finally
        {
            addTurn(() -> onWritten(handedOverNs));
            if (!isWriteScheduled)
            {
                writeSome();
            }
        }
    }

    private void onWritten(final long handedOverNs)
    {
        final long nowNs = clock.nanoTime();
        final long tookNs = Math.min(REST_NS_MAX, nowNs - handedOverNs);
        final long slowness = tookNs / Math.max(QUICK_HAND_OVER_NS, clientWrites * QUICK_WRITE_NS);
        restedNs = nowNs + Math.min(REST_NS_MAX, tookNs * (REST_PER_HAND_OVER + slowness));
        clientWrites = 0;
        batchesWaiting.decrementAndGet();
    }

    private void writeSome()
    {
        isWriteScheduled = false;
        for (int writes = 0; writes < WRITES_AT_ONCE && !turns.isEmpty(); )
        {
            final int clients = turns.remove().getAsInt();
            writes += clients;
            clientWrites += clients;
        }
        flushClients();
        if (!turns.isEmpty())
        {
            // Unlike execute(), this lets the loop serve its sockets first.
            loop.schedule(this::writeSome, 0, TimeUnit.NANOSECONDS);
            isWriteScheduled = true;
        }
    }

    private void tell(final Audience audience, final Topic topic, final byte[] frame)
    {
        final boolean isFirst = audience.tell(topic, frame);
        final boolean mayWait = null == topic || StreamInterval.DEFAULT_MS == topic.key().intervalMs();
        if (!mayWait || audience.lastPart < heldFromPart)
        {
            addTurn(audience);
        }
        else if (isFirst)
        {
            held.add(audience);
        }
    }

    private void tellClients(final StreamFormat format, final byte[] frame)
    {
        if (audiences.stream().anyMatch(audience -> !audience.isShared))
        {
            flushAudiences();
            // Two that become one must have no frames that are held.
            final List<Audience> alone = audiences.stream().filter(audience -> !audience.isShared).toList();
            Stream.concat(alone.stream(), alone.stream().map(Audience::interest).distinct()
                .flatMap(interest -> withRoom.getOrDefault(interest, Set.of()).stream())).toList()
                .forEach(Audience::flush);
            alone.forEach(this::share);
        }
        final List<Audience> ofFormat = audiences.stream().filter(audience -> format == audience.format).toList();
        ofFormat.forEach(audience -> audience.clients.forEach(StreamHandler::onHeartbeat));
        ofFormat.forEach(audience -> tell(audience, null, frame));
    }

    private void flushAudiences()
    {
        while (!turns.isEmpty())
        {
            turns.remove().getAsInt();
        }
    }

    private void flushClients()
    {
        // Writing may make a client add more.
        for (int i = 0; i < written.size(); i++)
        {
            written.get(i).flushFrames();
        }
        written.clear();
    }

    /** A client has its first frame since it was written to last. */
    void onFrames(final StreamHandler client)
    {
        written.add(client);
    }

    /** Closes the connections of all clients, as they expect it of a WebSocket. */
    void close()
    {
        release(Integer.MAX_VALUE);
        flushAudiences();
        flushClients();
        List.copyOf(audiences).forEach(audience -> audience.clients.forEach(StreamHandler::onShutdown));
    }

    /** Has a client, who is subscribed to nothing yet. */
    void add(final StreamHandler client)
    {
        begin(client, Set.of());
    }

    private void begin(final StreamHandler client, final Set<Topic> topics)
    {
        client.audience = new Audience(client.format(), topics);
        client.audience.clients.add(client);
        audiences.add(client.audience);
        topics.forEach(topic -> listen(client.audience, topic));
    }

    /** Takes a client out of its audience, which ends with the last one. */
    void remove(final StreamHandler client)
    {
        final Audience audience = client.audience;
        audience.clients.remove(client);
        noteRoom(audience);
        if (audience.clients.isEmpty())
        {
            audiences.remove(audience);
            audience.topics.forEach(topic -> forget(audience, topic));
        }
    }

    void subscribe(final StreamHandler client, final Topic topic)
    {
        separate(client);
        client.audience.topics.add(topic);
        listen(client.audience, topic);
    }

    void unsubscribe(final StreamHandler client, final Topic topic)
    {
        separate(client);
        client.audience.topics.remove(topic);
        forget(client.audience, topic);
    }

    /** A client whose subscriptions change is alone until the next heartbeat: others are not looked for each time. */
    private void separate(final StreamHandler client)
    {
        if (client.audience.isShared)
        {
            remove(client);
            begin(client, client.audience.topics);
        }
    }

    /** An audience is written to in one turn. Its size is bounded, as all other work waits for that. */
    private void share(final Audience audience)
    {
        final Set<Audience> others = withRoom.get(audience.interest());
        final Audience same = null == others ? audience : others.iterator().next();
        same.isShared = true;
        if (same != audience)
        {
            for (final StreamHandler client : audience.clients)
            {
                remove(client);
                client.audience = same;
                same.clients.add(client);
            }
        }
        noteRoom(same);
    }

    private void noteRoom(final Audience audience)
    {
        if (audience.isShared && !audience.clients.isEmpty() && audience.clients.size() < WRITES_AT_ONCE)
        {
            withRoom.computeIfAbsent(audience.interest(), interest -> new LinkedHashSet<>()).add(audience);
        }
        else if (audience.isShared)
        {
            withRoom.computeIfPresent(
                audience.interest(), (interest, all) -> all.remove(audience) && all.isEmpty() ? null : all);
        }
    }

    private void listen(final Audience audience, final Topic topic)
    {
        audience.lastPart = Math.max(audience.lastPart, topic.part());
        byTopic.computeIfAbsent(topic, of -> new LinkedHashSet<>()).add(audience);
    }

    private void forget(final Audience audience, final Topic topic)
    {
        final Set<Audience> ofTopic = byTopic.get(topic);
        ofTopic.remove(audience);
        if (ofTopic.isEmpty())
        {
            byTopic.remove(topic);
        }
    }
}
