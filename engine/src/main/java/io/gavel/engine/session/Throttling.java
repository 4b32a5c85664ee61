package io.gavel.engine.session;

import io.gavel.engine.EngineOutput;
import io.gavel.engine.Venue;
import io.gavel.engine.event.EventEncoder;
import io.gavel.engine.participant.OutcomeWindow;
import io.gavel.engine.participant.Participant;
import io.gavel.engine.rule.Limits;
import io.gavel.schema.CommandsThrottledEncoder;
import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.OrderCancelReplaceRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.ThrottledCommandsDecoder;
import io.gavel.venue.Feature;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/**
 * The engine's part in keeping floods out of the log. It tells the node whose messages were of no use, and answers the
 * commands that the leader has then held back. It keeps nothing: see docs/internals/decisions/floods.md.
 */
public final class Throttling
{
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int IDS =
        ThrottledCommandsDecoder.SCHEMA_ID << Short.SIZE | ThrottledCommandsDecoder.TEMPLATE_ID;

    private final Venue venue;
    private final EngineOutput output;
    private final EventEncoder events;
    private final SessionReplies replies;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GroupSizeEncodingDecoder rows = new GroupSizeEncodingDecoder();
    private final ThrottledCommandsDecoder held = new ThrottledCommandsDecoder();
    private final CommandsThrottledEncoder event = new CommandsThrottledEncoder();

    public Throttling(
        final Venue venue, final EngineOutput output, final EventEncoder events, final SessionReplies replies)
    {
        this.venue = venue;
        this.output = output;
        this.events = events;
        this.replies = replies;
    }

    /** Whether a message is a ThrottledCommands. The leader drops each such message of a client. */
    public static boolean isThrottledCommands(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= HEADER &&
            IDS == buffer.getInt(offset + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
    }

    /** A command was executed, or found to repeat an earlier one by its key. */
    public void onAnswered(
        final Participant sender, final InboundMessage command, final RejectReason reason, final boolean isRepeat)
    {
        if (RejectReason.NONE == reason && !isRepeat && isUseful(command))
        {
            output.onUsefulCommand(command.onBehalfOf(sender.participantId()));
        }
        else if (RejectReason.SESSION_FENCED != reason)
        {
            // A member can't help it if a gateway has lost his FIX session to another.
            charge(sender, command);
        }
    }

    // The last of a disk is kept for cancels, of which there can't be more than there are open orders.
    private boolean isUseful(final InboundMessage command)
    {
        if (venue.capacity().isDiskFull())
        {
            return MessageGroup.CANCELS == MessageGroup.of(command);
        }
        return command.templateId() <= OrderCancelReplaceRequestDecoder.TEMPLATE_ID ||
            InboundMessage.Kind.ADMIN == command.kind();
    }

    /** A session's message is no command that could be executed. The session may be null. */
    public void onUseless(final Session session, final InboundMessage message)
    {
        final Participant sender = null == session ? null : venue.participants().get(session.participantId());
        if (null != sender)
        {
            charge(sender, message);
        }
    }

    private void charge(final Participant sender, final InboundMessage message)
    {
        final MessageGroup group = MessageGroup.of(message);
        // A gateway has few places for queries, which one trader's unanswered ones must not take.
        final boolean isForTrader = Role.GATEWAY == sender.role() && group.isOfCommands();
        final Participant owner =
            isForTrader ? venue.participants().get(message.onBehalfOf(sender.participantId())) : sender;
        if (null != owner && isMember(owner))
        {
            output.onUselessMessage(owner.participantId(), group, venue.timeNs());
        }
    }

    private boolean isMember(final Participant participant)
    {
        return switch (participant.role())
        {
            case TRADER, DROP_COPY_READER -> true;
            case MARKET_DATA_READER -> !venue.participants().staff().isConsole(participant);
            default -> false;
        };
    }

    /** Reads a ThrottledCommands. False for any other message, and for one that no leader would write. */
    public boolean reads(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isThrottledCommands(buffer, offset, length) || !venue.behaviour().has(Feature.THROTTLING))
        {
            return false;
        }
        final int rowsAt = HEADER + header.wrap(buffer, offset).blockLength() + rows.encodedLength();
        if (header.blockLength() < Long.BYTES || rowsAt > length)
        {
            return false;
        }
        rows.wrap(buffer, offset + rowsAt - rows.encodedLength());
        if (rows.blockLength() < 2 * Integer.BYTES || rowsAt + (long)rows.blockLength() * rows.numInGroup() != length)
        {
            return false;
        }
        held.wrapAndApplyHeader(buffer, offset, header);

        return count() > 0;
    }

    // 0 where a row or the sum is out of range.
    private int count()
    {
        int count = 0;
        for (final ThrottledCommandsDecoder.OwnersDecoder owner : held.sbeRewind().owners())
        {
            if (owner.commands() < 1 || owner.commands() > Limits.COMMAND_WINDOW - count)
            {
                return 0;
            }
            count += owner.commands();
        }

        return count;
    }

    /** Of the first command that the message stands for. */
    public long clientSeq()
    {
        return held.clientSeq();
    }

    /**
     * Refuses the commands that the message stands for, and emits CommandsThrottled. One that was executed before gets
     * its outcome instead.
     *
     * @param session owns its connection, whose window has the first command or expects it next.
     */
    public void refuse(final Session session)
    {
        final OutcomeWindow outcomes = session.connection().outcomes();
        final long endSeq = held.clientSeq() + count();
        final long eventSeq = venue.eventSeq() + 1;
        long newCount = endSeq - (outcomes.last() + 1);
        for (final ThrottledCommandsDecoder.OwnersDecoder owner : held.sbeRewind().owners())
        {
            if (newCount > 0)
            {
                events.flushIfHalfFull();
                events.begin(event).participantId(owner.participantId()).senderId(session.participantId())
                    .connectionId(session.connectionId()).count((int)Math.min(newCount, owner.commands()));
            }
            newCount -= owner.commands();
        }
        events.flush();
        for (long clientSeq = held.clientSeq(); clientSeq < endSeq; clientSeq++)
        {
            if (clientSeq > outcomes.last())
            {
                outcomes.add(0, eventSeq, RejectReason.THROTTLED.value());
            }
            replies.commandOutcome(session.sessionId(), clientSeq, outcomes);
        }
    }
}
