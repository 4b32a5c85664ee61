package io.gavel.trading.fix;

import io.gavel.format.UnknownFormatException;
import io.gavel.schema.RejectReason;
import io.gavel.trading.fix.SessionStore.Mark;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the venue's log has of a session: enough for any gateway to go on with it. For one thread. */
final class LoggedSession
{
    /** The store's numbers that it has a copy of, in the order of its bytes. */
    static final List<Mark> COPIED = List.of(Mark.RESET_MS, Mark.SESSION_ID_HASH, Mark.SIGNED_MS, Mark.REPLAYED_SEQ,
        Mark.UNNAMED_NS, Mark.VENUE_ID, Mark.EPOCH, Mark.EPOCH_AFTER_SEQ);

    private static final int VERSION = 1;
    private static final int PLACES_MAX = 12;
    private static final int VERDICTS_MAX = 16;

    final Map<Mark, Long> marks = new EnumMap<>(Mark.class);
    /** Names the store that was written last. */
    long cacheId;
    /** No message was sent under a higher number, unless a restore has lost a later lease. */
    int leasedSeqNum;
    /** In which that lease was taken. */
    int leaseEpoch;

    private final int participantId;
    private final boolean isDropCopy;
    // Both oldest first.
    private final List<Place> places = new ArrayList<>();
    private final List<Verdict> verdicts = new ArrayList<>();
    private int forgottenSeqNum;

    /**
     * Where the session once stood. A broker that has the messages up to {@code sentSeqNum} has the answers to his own
     * up to {@code answeredSeqNum}, and the reports up to the event {@code reportedSeq} of an epoch.
     */
    record Place(int sentSeqNum, int answeredSeqNum, int epoch, long reportedSeq)
    {
    }

    /** The answer to a request that no event tells. The reason is NONE for a mass cancel that was done. */
    record Verdict(int seqNum, RejectReason reason, long eventSeq)
    {
    }

    /** Blank where there are no bytes, or the CompID was another participant's, or of the other kind, then. */
    LoggedSession(final SessionDefinition session, final byte[] bytes)
    {
        participantId = session.participantId;
        isDropCopy = session.isDropCopy;
        final ByteBuf from = Unpooled.wrappedBuffer(bytes);
        if (from.isReadable() && from.getByte(0) != VERSION)
        {
            throw new UnknownFormatException("journal of a FIX session", session.compId, from.getByte(0), VERSION);
        }
        if (from.isReadable() && from.skipBytes(1).readInt() == participantId && from.readBoolean() == isDropCopy)
        {
            read(from);
        }
    }

    private void read(final ByteBuf from)
    {
        cacheId = from.readLong();
        leasedSeqNum = from.readInt();
        leaseEpoch = from.readInt();
        forgottenSeqNum = from.readInt();
        COPIED.forEach(mark -> marks.put(mark, from.readLong()));
        for (int count = from.readByte(); count > 0; count--)
        {
            places.add(new Place(from.readInt(), from.readInt(), from.readInt(), from.readLong()));
        }
        for (int count = from.readByte(); count > 0; count--)
        {
            verdicts.add(new Verdict(from.readInt(), RejectReason.get(from.readUnsignedShort()), from.readLong()));
        }
    }

    byte[] bytes()
    {
        final ByteBuf to = Unpooled.buffer().writeByte(VERSION).writeInt(participantId).writeBoolean(isDropCopy)
            .writeLong(cacheId).writeInt(leasedSeqNum).writeInt(leaseEpoch).writeInt(forgottenSeqNum);
        COPIED.forEach(mark -> to.writeLong(get(mark)));
        to.writeByte(places.size());
        places.forEach(each -> to.writeInt(each.sentSeqNum).writeInt(each.answeredSeqNum).writeInt(each.epoch)
            .writeLong(each.reportedSeq));
        to.writeByte(verdicts.size());
        verdicts.forEach(each -> to.writeInt(each.seqNum).writeShort(each.reason.value()).writeLong(each.eventSeq));
        return ByteBufUtil.getBytes(to);
    }

    long get(final Mark mark)
    {
        return marks.getOrDefault(mark, 0L);
    }

    boolean isBlank()
    {
        return places.isEmpty();
    }

    Place newest()
    {
        return places.getLast();
    }

    /** Beyond its bound it thins the places out, the older ones more. The first always stays. */
    void add(final Place place)
    {
        places.add(place);
        if (places.size() > PLACES_MAX)
        {
            int closest = 1;
            for (int i = 2; i < places.size() - 1; i++)
            {
                closest = gapWithout(i) < gapWithout(closest) ? i : closest;
            }
            places.remove(closest);
        }
    }

    /** The messages between a place's neighbours, in relation to those that were sent since. */
    private double gapWithout(final int index)
    {
        final double nextSeqNum = places.get(index + 1).sentSeqNum;
        return (nextSeqNum - places.get(index - 1).sentSeqNum) / (newest().sentSeqNum - nextSeqNum + 1);
    }

    /** Drops the places that a broker has not reached, who lacks the messages from a number on. */
    void goBackBefore(final int missedSeqNum)
    {
        while (places.size() > 1 && newest().sentSeqNum >= missedSeqNum)
        {
            places.removeLast();
        }
    }

    void add(final Verdict verdict)
    {
        verdicts.add(verdict);
        if (verdicts.size() > VERDICTS_MAX)
        {
            forgottenSeqNum = Math.max(forgottenSeqNum, verdicts.removeFirst().seqNum);
        }
    }

    Optional<Verdict> verdict(final int seqNum)
    {
        return verdicts.stream().filter(each -> each.seqNum == seqNum).findAny();
    }

    /** Whether a request may have had a verdict that is not kept. */
    boolean mayHaveForgotten(final int seqNum)
    {
        return seqNum <= forgottenSeqNum;
    }

    /** The sequence numbers begin anew. */
    void reset()
    {
        places.clear();
        verdicts.clear();
        forgottenSeqNum = 0;
    }
}
