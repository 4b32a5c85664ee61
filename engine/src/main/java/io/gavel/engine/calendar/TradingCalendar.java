package io.gavel.engine.calendar;

import io.gavel.engine.id.SymbolTable;
import io.gavel.engine.rule.InvariantViolation;
import io.gavel.engine.session.InboundMessage;
import io.gavel.schema.*;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * When a group of instruments is in which phase, as an operator set it. It is never changed: another one takes its
 * place. It needs no time zone data: the command that set it has the zone's offsets.
 *
 * <p>Each change of a trading day comes once, and in order, whatever clocks do. One whose local time is shown twice
 * comes the first time; one whose local time is skipped comes when the clocks are moved, and where several are skipped
 * together, or one comes right then, they follow at one second's distance.
 */
public final class TradingCalendar
{
    static final int OFFSET_SECONDS_MAX = 64_800;
    static final int TRANSITIONS_MAX = 128;

    private static final int DAY_SECONDS = 86_400;
    private static final int DAYS_MAX = 512;
    private static final int GROUPS_MAX = 256;
    private static final int WEEKDAYS_ALL = 127;
    private static final long NS_PER_SECOND = 1_000_000_000L;
    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int LOOK_AHEAD_DAYS = 400;
    // Clocks are moved by 36 hours at most, so no change of an earlier day can have been put off until now.
    private static final int LOOK_BACK_DAYS = 4;
    private static final int CLOSING_AUCTION_AT = 3;
    // 1970-01-01 was a Thursday.
    private static final int WEEKDAY_OF_DAY_ZERO = 3;
    private static final TradingPhase[] PHASES = {
        TradingPhase.PRE_OPEN, TradingPhase.OPENING_AUCTION, TradingPhase.CONTINUOUS,
        TradingPhase.CLOSING_AUCTION, TradingPhase.POST_CLOSE, TradingPhase.CLOSED };

    private final byte[] bytes;
    private final int groupId;
    private final String zone;
    private final int weekdays;
    // Of the local day, when each of PHASES begins.
    private final int[] seconds;
    private final UtcOffsets offsets;
    private final int[] dates;
    // By date: when the closing auction of a half day begins, 0 for a holiday.
    private final int[] closings;

    /** A change of phase: a second of UTC, and the phase until then. */
    private record Change(long second, TradingPhase before)
    {
    }

    /**
     * The calendar that a command sets; it keeps nothing of the command's buffer.
     *
     * @param command that is valid, behind its header in its buffer.
     */
    public TradingCalendar(final SetCalendarDecoder command)
    {
        command.sbeRewind();
        bytes = new byte[HEADER + command.sbeDecodedLength()];
        command.buffer().getBytes(command.offset() - HEADER, bytes);
        groupId = command.groupId();
        zone = command.zone();
        weekdays = command.weekdays();
        seconds = seconds(command);

        final SetCalendarDecoder.TransitionsDecoder transitions = command.transitions();
        final long[] atUtcSeconds = new long[transitions.count()];
        final int[] offsetSeconds = new int[transitions.count()];
        for (int i = 0; i < atUtcSeconds.length; i++)
        {
            transitions.next();
            atUtcSeconds[i] = transitions.atUtcSecond();
            offsetSeconds[i] = transitions.offsetSecond();
        }
        offsets = new UtcOffsets(atUtcSeconds, offsetSeconds);

        final SetCalendarDecoder.DaysDecoder days = command.days();
        dates = new int[days.count()];
        closings = new int[days.count()];
        for (int i = 0; i < dates.length; i++)
        {
            days.next();
            dates[i] = days.date();
            closings[i] = DayKind.HALF_DAY.value() == days.kindRaw() ? days.closingAuctionSecond() : 0;
        }
        command.sbeRewind();
    }

    /** Writes what anybody may know of it. */
    public void encode(final CalendarReplyEncoder reply)
    {
        final CalendarReplyEncoder.DaysEncoder rows = reply.preOpenSecond(seconds[0]).openingAuctionSecond(seconds[1])
            .continuousSecond(seconds[2]).closingAuctionSecond(seconds[3]).postCloseSecond(seconds[4])
            .closedSecond(seconds[5]).weekdays((short)weekdays).zone(zone).daysCount(dates.length);
        for (int i = 0; i < dates.length; i++)
        {
            rows.next().date(dates[i]).closingAuctionSecond(closings[i]);
        }
    }

    private static int[] seconds(final SetCalendarDecoder command)
    {
        return new int[]{
            command.preOpenSecond(), command.openingAuctionSecond(), command.continuousSecond(),
            command.closingAuctionSecond(), command.postCloseSecond(), command.closedSecond() };
    }

    /**
     * The calendar that a snapshot has as {@link #bytes()}.
     *
     * @throws InvariantViolation where they are none.
     */
    public static TradingCalendar fromBytes(final byte[] bytes)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        final SetCalendarDecoder command = new SetCalendarDecoder();
        final RejectReason reason = isWhole(buffer, 0, bytes.length) ?
            validate(command.wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())) :
            RejectReason.MALFORMED_COMMAND;
        if (RejectReason.NONE != reason)
        {
            throw new InvariantViolation(
                "snapshot: expected a valid SetCalendar, actual " + bytes.length + " bytes: " + reason);
        }
        return new TradingCalendar(command);
    }

    /** Whether a message is a SetCalendar and as long as it says, so that a decoder may go through it. */
    static boolean isWhole(final DirectBuffer buffer, final int offset, final int length)
    {
        final InboundMessage message = new InboundMessage();
        message.wrap(buffer, offset, length);
        return RejectReason.NONE == message.reason() && InboundMessage.Kind.ADMIN == message.kind() &&
            SetCalendarDecoder.TEMPLATE_ID == message.templateId() && 0 == message.onBehalfOf(0);
    }

    /**
     * Whether a calendar is what it must be. Leaves the decoder as if nothing had been read.
     *
     * @param command that is whole.
     * @return NONE, INVALID_CALENDAR or INVALID_GROUP.
     */
    public static RejectReason validate(final SetCalendarDecoder command)
    {
        command.sbeRewind();
        final boolean isValid = hasTimes(command) && hasTransitions(command.transitions()) && hasDays(command);
        command.sbeRewind();
        return !isValid ? RejectReason.INVALID_CALENDAR :
            command.groupId() < 0 || command.groupId() >= GROUPS_MAX ? RejectReason.INVALID_GROUP : RejectReason.NONE;
    }

    private static boolean hasTimes(final SetCalendarDecoder command)
    {
        boolean isValid = command.weekdays() > 0 && command.weekdays() <= WEEKDAYS_ALL;
        int before = -1;
        for (final int second : seconds(command))
        {
            isValid &= second > before && second < DAY_SECONDS;
            before = second;
        }
        return isValid && SymbolTable.isText(SymbolTable.PRINTABLE, command.buffer(),
            command.offset() + SetCalendarDecoder.zoneEncodingOffset(), SetCalendarDecoder.zoneLength());
    }

    private static boolean hasTransitions(final SetCalendarDecoder.TransitionsDecoder transitions)
    {
        boolean isValid = transitions.count() >= 1 && transitions.count() <= TRANSITIONS_MAX;
        long before = 0;
        for (int i = 0; isValid && i < transitions.count(); i++)
        {
            transitions.next();
            isValid = (0 == i || transitions.atUtcSecond() > before) &&
                Math.abs((long)transitions.offsetSecond()) <= OFFSET_SECONDS_MAX;
            before = transitions.atUtcSecond();
        }
        return isValid;
    }

    private static boolean hasDays(final SetCalendarDecoder command)
    {
        final SetCalendarDecoder.DaysDecoder days = command.days();
        boolean isValid = days.count() <= DAYS_MAX;
        long before = Long.MIN_VALUE;
        while (isValid && days.hasNext())
        {
            days.next();
            final int closing = days.closingAuctionSecond();
            isValid = days.date() > before && (DayKind.HOLIDAY.value() == days.kindRaw() ? 0 == closing :
                DayKind.HALF_DAY.value() == days.kindRaw() && closing > command.continuousSecond() &&
                (long)closing + command.closedSecond() - command.closingAuctionSecond() < DAY_SECONDS);
            before = days.date();
        }
        return isValid;
    }

    /** The command that set it, for the snapshot: a copy, its header in front. */
    public byte[] bytes()
    {
        return bytes.clone();
    }

    /** The time zone that the operator's tool worked the offsets out of: IANA name, for people. */
    public String zone()
    {
        return zone;
    }

    public int groupId()
    {
        return groupId;
    }

    /** The phase at a time, since 1970-01-01T00:00Z: any but HALTED and VOLATILITY_AUCTION. */
    public TradingPhase phaseAt(final long nowNs)
    {
        return nextChange(nowNs).before;
    }

    /** When the phase changes after a time: a whole second; Long.MAX_VALUE where it does not within 400 days. */
    public long nextChangeNs(final long afterNs)
    {
        final long second = nextChange(afterNs).second;
        return second > Long.MAX_VALUE / NS_PER_SECOND ? Long.MAX_VALUE : second * NS_PER_SECOND;
    }

    /** The local date, days since 1970-01-01. Where clocks are moved back over midnight it stays the later one. */
    public int tradingDateAt(final long nowNs)
    {
        return (int)Math.floorDiv(offsets.latestLocal(Math.floorDiv(nowNs, NS_PER_SECOND)), DAY_SECONDS);
    }

    private Change nextChange(final long afterNs)
    {
        final long afterSecond = Math.floorDiv(afterNs, NS_PER_SECOND);
        final int today = tradingDateAt(afterNs);
        long second = Long.MIN_VALUE;
        for (int date = today - LOOK_BACK_DAYS; date <= today + LOOK_AHEAD_DAYS; date++)
        {
            final int closing = closingAuctionSecond(date);
            for (int i = 0; i < PHASES.length && 0 != closing; i++)
            {
                final int moved = i < CLOSING_AUCTION_AT ? 0 : closing - seconds[CLOSING_AUCTION_AT];
                final long local = (long)date * DAY_SECONDS + seconds[i] + moved;
                second = Math.max(offsets.firstInstant(local), second + 1);
                if (second > afterSecond)
                {
                    return new Change(second, PHASES[(i + PHASES.length - 1) % PHASES.length]);
                }
            }
        }
        return new Change(Long.MAX_VALUE, TradingPhase.CLOSED);
    }

    // 0 where the date is no trading day: a half day that is on none of the weekdays of trading is none either.
    int closingAuctionSecond(final int date)
    {
        final int at = Arrays.binarySearch(dates, date);
        return (weekdays >> Math.floorMod(date + WEEKDAY_OF_DAY_ZERO, 7) & 1) == 0 ? 0 :
            at < 0 ? seconds[CLOSING_AUCTION_AT] : closings[at];
    }
}
