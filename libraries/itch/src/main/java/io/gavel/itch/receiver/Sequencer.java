package io.gavel.itch.receiver;

import io.gavel.itch.ItchDecoder;
import io.gavel.itch.ItchField;
import io.gavel.itch.ItchType;
import io.gavel.itch.MoldUdp64;
import io.gavel.itch.SoupBinTcp;
import io.gavel.itch.receiver.ItchReceiver.State;
import org.agrona.DirectBuffer;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;

import static io.gavel.itch.receiver.ItchCounters.Counter.*;

/**
 * Gives the books each message of one session once and in order, from whichever packet has it first. It knows what is
 * missing, and has neither socket nor clock.
 */
final class Sequencer
{
    /** The line of a packet that answers a request. */
    static final int ANSWER = -1;
    /** A gap that is filled within this time leaves the state live. */
    static final long GRACE_NS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Retransmission has failed if it brings nothing for this time. */
    static final long STALL_NS = TimeUnit.SECONDS.toNanos(1);

    // A receiver that joins behind so many messages is quicker with a snapshot.
    private static final int LATE_JOIN_MESSAGES = 1_000;

    private final ItchDecoder decoder = new ItchDecoder();
    private final EarlyMessages early = new EarlyMessages();
    private final ItchBooks books;
    private final ItchListener listener;
    private final ItchCounters counters;
    private final long silenceNs;
    // By line: the sequence behind the last that it has announced, and when it last spoke of the session.
    private final long[] lineEnds;
    private final long[] lineHeardNs;
    // By line: at which sequence of another session it has left ours, or 0, and when.
    private final long[] lineLeftAt;
    private final long[] lineLeftNs;
    private State state = State.STALE;
    private String session;
    private long next = 1;
    private long joinSequence;
    // The sequence behind the last message; 0 until the session ends.
    private long sessionEnd;
    private long heardNs;
    private long advancedNs;
    private long behindSinceNs;
    private boolean isBehind;
    // Between the start of messages and the next system event, the books are not whole yet.
    private boolean isOpening;
    private boolean hasSnapshotInGap;
    // A message did not fit, so the books take no more until a snapshot or another session replaces them.
    private boolean isDamaged;

    Sequencer(
        final int lines,
        final long silenceNs,
        final ItchBooks books,
        final ItchListener listener,
        final ItchCounters counters)
    {
        this.silenceNs = silenceNs;
        this.books = books;
        this.listener = listener;
        this.counters = counters;
        lineEnds = new long[lines];
        lineHeardNs = new long[lines];
        lineLeftAt = new long[lines];
        lineLeftNs = new long[lines];
    }

    /** Takes any bytes, of a line or as an {@link #ANSWER}. */
    void onPacket(final int line, final DirectBuffer packet, final int length, final long nowNs)
    {
        if (!MoldUdp64.isWellFormed(packet, length))
        {
            counters.add(MALFORMED_PACKETS, 1);
            return;
        }
        counters.add(PACKETS, 1);
        final boolean isEnd = MoldUdp64.END_OF_SESSION == MoldUdp64.count(packet);
        final boolean isOurs = null != session && MoldUdp64.isOfSession(packet, session);
        if (!isOurs && (ANSWER == line || isEnd || !follow(line, packet, nowNs)))
        {
            counters.add(OTHER_SESSION_PACKETS, 1);
            return;
        }
        final long first = MoldUdp64.sequence(packet);
        final int count = isEnd ? 0 : MoldUdp64.count(packet);
        if (ANSWER != line)
        {
            announce(line, first + count, 0 == count, nowNs);
            // Messages behind the end prove it wrong.
            sessionEnd = isEnd ? first : first + count > sessionEnd ? 0 : sessionEnd;
        }
        final long before = next;
        take(packet, first, count);
        takeEarly();
        advancedNs = next == before ? advancedNs : nowNs;
    }

    private boolean hasEnded()
    {
        return 0 != sessionEnd;
    }

    private boolean isOver(final long nowNs)
    {
        return !isSpokenOf(nowNs) || hasEnded() && (next >= sessionEnd || isStalled(nowNs));
    }

    // A line that has turned to another session counts as silent, as the end of ours may have been lost.
    private boolean isSpokenOf(final long nowNs)
    {
        for (int line = 0; line < lineEnds.length; line++)
        {
            final boolean hasLeft = 0 != lineLeftAt[line] && nowNs - lineLeftNs[line] > GRACE_NS;
            if (0 != lineEnds[line] && nowNs - lineHeardNs[line] <= silenceNs && !hasLeft)
            {
                return true;
            }
        }
        return false;
    }

    /** Turns to a packet's session, if ours is over and the name is text. */
    private boolean follow(final int line, final DirectBuffer packet, final long nowNs)
    {
        if (0 == lineLeftAt[line])
        {
            lineLeftAt[line] = MoldUdp64.sequence(packet);
            lineLeftNs[line] = nowNs;
        }
        if (!isOver(nowNs))
        {
            return false;
        }
        final String name = MoldUdp64.session(packet);
        if (!MoldUdp64.isOfSession(packet, name))
        {
            return false;
        }
        session = name;
        next = 1;
        joinSequence = nowNs - lineLeftNs[line] > STALL_NS ? MoldUdp64.sequence(packet) :
            Math.min(lineLeftAt[line], MoldUdp64.sequence(packet));
        advancedNs = nowNs;
        isBehind = false;
        sessionEnd = 0;
        isDamaged = false;
        isOpening = false;
        hasSnapshotInGap = false;
        Arrays.fill(lineEnds, 0);
        Arrays.fill(lineLeftAt, 0);
        early.clear();
        counters.add(SESSIONS, 1);
        enter(State.RECOVERING);
        books.reset(session);
        return true;
    }

    // A late packet does not lower a line's end. A heartbeat or a far lower number does, so that one wrong number
    // leaves no gap for good.
    private void announce(final int line, final long end, final boolean isHeartbeat, final long nowNs)
    {
        if (isHeartbeat || end > lineEnds[line] || lineEnds[line] - end > EarlyMessages.CAPACITY)
        {
            lineEnds[line] = end;
        }
        lineHeardNs[line] = nowNs;
        lineLeftAt[line] = 0;
        heardNs = nowNs;
    }

    private void take(final DirectBuffer packet, final long first, final int count)
    {
        if (first + count <= next)
        {
            counters.add(DUPLICATE_MESSAGES, count);
            return;
        }
        int offset = MoldUdp64.HEADER_LENGTH;
        for (long sequence = first; sequence < first + count; sequence++)
        {
            final int length = MoldUdp64.messageLength(packet, offset);
            offset += MoldUdp64.PREFIX_LENGTH;
            if (sequence == next && !isDamaged)
            {
                deliver(packet, offset, length);
            }
            else if (sequence < next || early.has(sequence))
            {
                counters.add(DUPLICATE_MESSAGES, 1);
            }
            else
            {
                early.put(sequence, packet, offset, length);
            }
            offset += length;
        }
    }

    private void takeEarly()
    {
        while (!isDamaged && early.has(next))
        {
            deliver(early.buffer(), early.offset(next), early.length(next));
        }
    }

    private void deliver(final DirectBuffer buffer, final int offset, final int length)
    {
        counters.add(MESSAGES, 1);
        apply(next, buffer, offset, length);
        next++;
    }

    private void apply(final long sequence, final DirectBuffer buffer, final int offset, final int length)
    {
        final ItchType type = decoder.wrap(buffer, offset, length);
        if (null == type && length > 0 && null == ItchType.of(buffer.getByte(offset)))
        {
            counters.add(UNKNOWN_MESSAGES, 1);
        }
        else if (null == type || !books.apply(sequence, decoder))
        {
            isDamaged = true;
            counters.add(REFUSED_MESSAGES, 1);
            counters.problem((0 == sequence ? "a message of the snapshot" : "message " + sequence) +
                " is malformed, contradicts the books, or is an order too many");
            enter(State.RECOVERING);
        }
        else if (ItchType.SYSTEM_EVENT == type)
        {
            isOpening = 0 != sequence && 'O' == decoder.letter(ItchField.EVENT_CODE);
        }
    }

    /**
     * Replaces the books by a snapshot of the session, unless they are further.
     *
     * @param packets      SoupBinTCP packets, all whole. Those that are no sequenced data are passed over.
     * @param nextSequence at which the live feed goes on.
     */
    void onSnapshot(final DirectBuffer packets, final int length, final long nextSequence, final long nowNs)
    {
        if (nextSequence < (isDamaged ? next : next + 1))
        {
            return;
        }
        counters.add(SNAPSHOTS, 1);
        hasSnapshotInGap = true;
        isOpening = false;
        isDamaged = false;
        enter(State.RECOVERING);
        books.reset(session);
        for (int index = 0; index < length && !isDamaged; index += SoupBinTcp.packetLength(packets, index))
        {
            if (SoupBinTcp.SEQUENCED_DATA == SoupBinTcp.type(packets, index))
            {
                apply(0, packets, index + SoupBinTcp.HEADER_LENGTH,
                    SoupBinTcp.packetLength(packets, index) - SoupBinTcp.HEADER_LENGTH);
            }
        }
        next = nextSequence;
        advancedNs = nowNs;
        takeEarly();
    }

    /** Finds out what is missing, and the state. */
    void update(final long nowNs)
    {
        final boolean isHeard = null != session && nowNs - heardNs <= silenceNs;
        final boolean wasBehind = isBehind;
        isBehind = isHeard && (isDamaged || next < end(nowNs));
        hasSnapshotInGap &= isBehind;
        if (isBehind && !wasBehind)
        {
            counters.add(GAPS, 1);
            behindSinceNs = nowNs;
            advancedNs = nowNs;
        }
        if (!isHeard || hasEnded() && !isBehind)
        {
            enter(State.STALE);
        }
        else if (!isBehind && !isOpening)
        {
            counters.problem(null);
            enter(State.LIVE);
        }
        else if (isOpening || State.LIVE != state || nowNs - behindSinceNs > GRACE_NS)
        {
            enter(State.RECOVERING);
        }
    }

    private void enter(final State newState)
    {
        if (newState != state)
        {
            state = newState;
            listener.onState(state);
        }
    }

    /** The sequence behind the last that a line has announced, without lines that are silent. */
    private long end(final long nowNs)
    {
        long end = 0;
        for (int line = 0; line < lineEnds.length; line++)
        {
            end = nowNs - lineHeardNs[line] > silenceNs ? end : Math.max(end, lineEnds[line]);
        }
        return end;
    }

    /** How many messages from {@link #next()} on are worth a request, up to a limit. */
    int missing(final int limit, final long nowNs)
    {
        final long most = isDamaged ? 0 : Math.min(limit, end(nowNs) - next);
        int count = 0;
        while (count < most && !early.has(next + count))
        {
            count++;
        }
        return count;
    }

    /** As of the last {@link #update}. */
    boolean isBehind()
    {
        return isBehind;
    }

    /** Whether a gap has not shrunk for {@link #STALL_NS}. */
    boolean isStalled(final long nowNs)
    {
        return isBehind && nowNs - advancedNs > STALL_NS;
    }

    /** Whether retransmission cannot help, or would take much longer than a snapshot. After one, it gets its turn. */
    boolean prefersSnapshot(final long nowNs)
    {
        final long gapMax = 1 == next ? LATE_JOIN_MESSAGES : EarlyMessages.CAPACITY;
        return isBehind && (isDamaged || !hasSnapshotInGap && end(nowNs) - next > gapMax);
    }

    State state()
    {
        return state;
    }

    String session()
    {
        return session;
    }

    long next()
    {
        return next;
    }

    long joinSequence()
    {
        return joinSequence;
    }
}
