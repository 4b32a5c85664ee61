package io.gavel.cluster.throttle;

import io.aeron.cluster.client.AeronCluster;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.session.InboundMessage;
import io.gavel.engine.session.MessageGroup;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

import java.util.Iterator;
import java.util.function.LongSupplier;

/**
 * Keeps the messages of throttled participants out of the log. One small entry stands for many commands, so the engine
 * still decides what each clientSeq came to. Queries and resumes are dropped. For the consensus module's thread.
 */
public final class Throttle
{
    /** Appends to the log. */
    @FunctionalInterface
    public interface Log
    {
        /** The message lies behind room for Aeron's header. False where the log has no room now. */
        boolean append(long termId, long sessionId, MutableDirectBuffer buffer, int length);
    }

    private final Long2ObjectHashMap<HeldCommands> heldBySession = new Long2ObjectHashMap<>();
    private final InboundMessage message = new InboundMessage();
    private final MutableDirectBuffer entry = new ExpandableArrayBuffer();
    private final Budgets budgets;
    private final LongSupplier nanoClock;
    private final Log log;
    // Of the envelope that is being handled.
    private long termId;
    private long sessionId;
    private int senderId;
    private boolean isGateway;
    private long nowNs;

    public Throttle(final Budgets budgets, final LongSupplier nanoClock, final Log log)
    {
        this.budgets = budgets;
        this.nanoClock = nanoClock;
        this.log = log;
    }

    /** Whether nobody floods the venue, as is usual. Nothing else need be called then. */
    public boolean isIdle()
    {
        return 0 == budgets.throttledCount() && heldBySession.isEmpty();
    }

    /** Turns to a session's envelope. False where all its messages may go into the log as they are. */
    public boolean watches(
        final long ofTermId, final long ofSessionId, final int participantId, final boolean isOfGateway)
    {
        termId = ofTermId;
        sessionId = ofSessionId;
        senderId = participantId;
        isGateway = isOfGateway;
        nowNs = nanoClock.getAsLong();

        return isGateway || null != budgets.throttled(senderId) || heldBySession.containsKey(sessionId);
    }

    /** Whether the envelope's next message may go into the log. Otherwise call {@link #holdBack}, or ask again. */
    public boolean admits(final DirectBuffer buffer, final int offset, final int length)
    {
        message.wrap(buffer, offset, length);
        final MessageGroup group = MessageGroup.of(message);
        final Budget budget = isGateway && !group.isOfCommands() ? null : budgets.throttled(ownerId());

        return null == budget || budget.admits(group, nowNs, budgets.room());
    }

    private int ownerId()
    {
        return isGateway ? message.onBehalfOf(senderId) : senderId;
    }

    /** Takes the message that was not admitted. */
    public void holdBack()
    {
        if (!MessageGroup.of(message).isOfCommands() || !message.hasFirstField())
        {
            return;
        }
        HeldCommands held = heldBySession.get(sessionId);
        if (null == held || termId != held.termId)
        {
            // The first ones are answered at once.
            held = new HeldCommands(sessionId, termId, isGateway, nowNs - DiskRoom.RESERVE.holdNs);
            heldBySession.put(sessionId, held);
        }
        held.add(message.firstField(), ownerId());
    }

    /** Logs the commands that must come before the message that was admitted. False where the log has no room now. */
    public boolean logEarlierCommands()
    {
        final HeldCommands held = heldBySession.get(sessionId);
        final boolean isAnyHeld = null != held && held.count() > 0 && termId == held.termId;

        return !isAnyHeld || InboundMessage.Kind.QUERY == message.kind() || log(held);
    }

    /**
     * Logs the commands that have been held long enough. The leader must be taking messages in now.
     *
     * @return how many entries it has logged.
     */
    public int logDueCommands(final long ledTermId)
    {
        nowNs = nanoClock.getAsLong();
        int logged = 0;
        for (final Iterator<HeldCommands> all = heldBySession.values().iterator(); all.hasNext(); )
        {
            final HeldCommands held = all.next();
            if (ledTermId != held.termId || 0 == held.count() && isDue(held))
            {
                // Clients send their unanswered commands again to a new leader.
                all.remove();
            }
            else if (isDue(held) && log(held))
            {
                logged++;
            }
        }

        return logged;
    }

    // All traders share a gateway's window, and its reads wait for its commands.
    private boolean isDue(final HeldCommands held)
    {
        final long heldNs = nowNs - held.loggedNs;
        if (held.isOfGateway)
        {
            return heldNs >= DiskRoom.AMPLE.holdNs || held.count() > Limits.COMMAND_WINDOW * 3 / 4;
        }

        return heldNs >= budgets.room().holdNs;
    }

    private boolean log(final HeldCommands held)
    {
        final int length = held.encode(entry, AeronCluster.SESSION_HEADER_LENGTH);
        if (!log.append(held.termId, held.sessionId, entry, length))
        {
            return false;
        }
        held.onLogged(nowNs);

        return true;
    }
}
