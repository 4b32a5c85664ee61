package io.gavel.sandbox;

import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SetCalendarDecoder;
import io.gavel.schema.SetDayRollDecoder;
import io.gavel.schema.SetDayRollEncoder.TransitionsEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;

/**
 * A calendar or a roll comes with its zone's offsets from the client's today on. A sandbox's clock may show any year,
 * so it puts in the offsets from its own time on.
 */
final class ZoneOffsets
{
    // The engine's bound: 63 years of summer times.
    private static final int ROWS_MAX = 128;
    private static final int ROW_LENGTH = TransitionsEncoder.sbeBlockLength();
    // The day that is under way may have begun under another offset.
    private static final Duration LOOK_BACK = Duration.ofDays(7);

    private ZoneOffsets()
    {
    }

    /** The message with other offsets; itself unless it is a whole calendar or roll of a zone that has a name. */
    static DirectBuffer from(final long nowNs, final InboundMessage frame, final DirectBuffer message)
    {
        if (InboundMessage.Kind.ADMIN != frame.kind() || RejectReason.NONE != frame.reason())
        {
            return message;
        }
        if (SetCalendarDecoder.TEMPLATE_ID == frame.templateId())
        {
            final SetCalendarDecoder command = frame.decode(new SetCalendarDecoder());
            return replace(message, command.limit(), command.zone(), nowNs);
        }
        if (SetDayRollDecoder.TEMPLATE_ID == frame.templateId())
        {
            final SetDayRollDecoder command = frame.decode(new SetDayRollDecoder());
            return replace(message, command.limit(), command.zone(), nowNs);
        }
        return message;
    }

    // Both commands have the offsets as their first group, with the same rows.
    private static DirectBuffer replace(
        final DirectBuffer message, final int groupAt, final String zone, final long nowNs)
    {
        if (!ZoneId.getAvailableZoneIds().contains(zone))
        {
            return message;
        }
        final int rowsAt = groupAt + GroupSizeEncodingDecoder.ENCODED_LENGTH;
        final int restAt = rowsAt + ROW_LENGTH * new GroupSizeEncodingDecoder().wrap(message, groupAt).numInGroup();
        final ByteBuffer bytes =
            ByteBuffer.allocate(message.capacity() + ROWS_MAX * ROW_LENGTH).order(ByteOrder.LITTLE_ENDIAN);
        message.getBytes(0, bytes, rowsAt);
        final int rows = putRows(bytes, ZoneId.of(zone).getRules(), Instant.EPOCH.plusNanos(nowNs).minus(LOOK_BACK));
        bytes.putShort(groupAt + GroupSizeEncodingDecoder.numInGroupEncodingOffset(), (short)rows);
        message.getBytes(restAt, bytes, message.capacity() - restAt);
        return new UnsafeBuffer(bytes, 0, bytes.position());
    }

    private static int putRows(final ByteBuffer bytes, final ZoneRules rules, final Instant from)
    {
        bytes.putLong(0).putInt(rules.getOffset(from).getTotalSeconds());
        int rows = 1;
        for (ZoneOffsetTransition next = rules.nextTransition(from); null != next && rows < ROWS_MAX;
            next = rules.nextTransition(next.getInstant()))
        {
            bytes.putLong(next.toEpochSecond()).putInt(next.getOffsetAfter().getTotalSeconds());
            rows++;
        }
        return rows;
    }
}
