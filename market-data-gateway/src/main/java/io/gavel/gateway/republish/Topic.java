package io.gavel.gateway.republish;

import io.gavel.gateway.book.Market;
import io.gavel.schema.MarketDataType;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * What all subscribers of a channel of a market are told: each change is written once, as a finished frame with the
 * next number, and the newest frames are kept for those who lost their connection. For the feed's thread, where nothing
 * else is said.
 */
public abstract class Topic
{
    /**
     * What a client asks for.
     *
     * @param depth      levels of each side; 0 for all, and where the channel has no depth.
     * @param intervalMs least time between two messages; 0 where each change is told at once.
     */
    public record Key(StreamFormat format, StreamChannel channel, String symbol, int depth, int intervalMs)
    {
    }

    final Market market;
    /** Which of the intervals it is told at. */
    final int pace;
    /** Set once, by its {@link Pace}, before any loop has the topic. */
    int part;
    private final Key key;
    private long epoch;
    final StreamMessages messages;
    private final RecentFrames recent = new RecentFrames();
    private final AtomicInteger subscriptions = new AtomicInteger();
    private byte[] snapshot;
    private long seq;
    private long eventSeq;
    private long timeNs;
    private long askedNs;
    // Whether it is among those that are looked at with the next tick.
    boolean isChanged;
    boolean hasMoved;

    Topic(final Market market, final Key key, final long epoch, final StreamMessages messages)
    {
        this.market = market;
        this.key = key;
        pace = StreamInterval.ALL_MS.indexOf(key.intervalMs());
        this.epoch = epoch;
        this.messages = messages;
        touch();
    }

    /** Any thread. */
    public final Key key()
    {
        return key;
    }

    /** Any thread: its place in a tick that is told in steps. See {@link StreamLoop#holdFrom}. */
    public int part()
    {
        return part;
    }

    /** For a loop that was told of its end: whether its symbol has moved to another shard. */
    public boolean hasMoved()
    {
        return hasMoved;
    }

    /** Any thread: counts a subscription in, by 1, or out, by -1. */
    public final void addSubscriptions(final int delta)
    {
        subscriptions.addAndGet(delta);
    }

    /** Takes what changed since the last time; false where nothing did. */
    abstract boolean advance();

    /** Writes a snapshot, as of the last {@link #advance()}. */
    abstract byte[] writeSnapshot(StreamMessages.Head head);

    /** Writes what the last {@link #advance()} took. */
    abstract byte[] writeChange(StreamMessages.Head head);

    /** Nobody asks for it any more. */
    void close()
    {
    }

    /** A change as a frame, or null where there is none. */
    final byte[] change(final MarketDataType type)
    {
        if (!advance())
        {
            return null;
        }
        touch();
        seq++;
        snapshot = null;
        final byte[] written = writeChange(head(type));
        recent.add(written);
        return written;
    }

    private void touch()
    {
        eventSeq = market.eventSeq();
        timeNs = market.timeNs();
    }

    private StreamMessages.Head head(final MarketDataType type)
    {
        return new StreamMessages.Head(key, type, epoch, seq, eventSeq, timeNs);
    }

    /** What a subscription begins with: all frames behind a number where they are kept, else a snapshot. */
    final List<byte[]> start(final long nowNs, final long fromEpoch, final long fromSeq)
    {
        askedNs = nowNs;
        if (epoch == fromEpoch && fromSeq <= seq && fromSeq >= seq - recent.size())
        {
            return recent.newest((int)(seq - fromSeq));
        }
        return List.of(snapshot());
    }

    private byte[] snapshot()
    {
        if (null == snapshot)
        {
            snapshot = writeSnapshot(head(MarketDataType.SNAPSHOT));
        }
        return snapshot;
    }

    /** What a client goes on with that has missed something: the newest state, or where each change counts a notice. */
    final List<byte[]> skip()
    {
        return key.channel().isConflated() ? List.of(snapshot()) : List.of(messages.gap(key), snapshot());
    }

    /** Something may have happened that was never told: a snapshot, from which all subscribers go on. */
    final byte[] beginAnew(final long newEpoch)
    {
        touch();
        epoch = newEpoch;
        seq = 0;
        recent.clear();
        snapshot = null;
        return snapshot();
    }

    /** Whether nobody is subscribed, and nobody has asked for it since. */
    final boolean isForgotten(final long sinceNs)
    {
        return 0 == subscriptions.get() && askedNs - sinceNs < 0;
    }
}
