package io.gavel.trading.fix;

import org.agrona.collections.Int2ObjectHashMap;
import quickfix.DataDictionary;
import quickfix.FieldConvertError;
import quickfix.SessionID;
import quickfix.field.BeginString;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import static io.gavel.trading.fix.Fields.SOH;

/**
 * Reads an order, a cancel or a replace in one pass, if the engine is sure to accept it: it is valid, has no groups, is
 * no repeat, and has the expected number. It refuses nothing. Any other message is left to the engine. For the
 * link's cycles.
 */
final class PlainOrders
{
    // Half of what the engine allows.
    private static final long LATENCY_MS_MAX = TimeUnit.SECONDS.toMillis(60);
    private static final int TRAILER_LENGTH = "10=000\001".length();
    private static final int CHECKSUM_DIGITS = 3;
    private static final int VALUE_LENGTH_MAX = 100;
    private static final int NUMBER_LENGTH_MAX = 18;
    // The session's own fields, and those of a route.
    private static final int[] HEADER_TAGS = {34, 49, 52, 56, 50, 57, 115, 116, 142, 143, 144};
    private static final List<String> TYPES =
        List.of(MsgType.NEW_ORDER_SINGLE, MsgType.ORDER_CANCEL_REQUEST, MsgType.ORDER_CANCEL_REPLACE_REQUEST);
    private static final Map<FixVersion, List<Kind>> KINDS = new ConcurrentHashMap<>();

    private final SessionID id;
    private final String begin;
    private final List<Kind> kinds;
    // By tag. Most values are those of the order before, and need no copy and no check.
    private final Int2ObjectHashMap<String> lastValues = new Int2ObjectHashMap<>();

    private record Rule(boolean isOfHeader, boolean isRequired, Predicate<String> allows)
    {
    }

    /** @param rules by tag; null for one that is left to the engine. */
    private record Kind(String type, String typeField, Rule[] rules, long requiredCount)
    {
    }

    PlainOrders(final SessionID id, final FixVersion version)
    {
        this.id = id;
        begin = "8=" + id.getBeginString() + SOH + "9=";
        kinds = KINDS.computeIfAbsent(
            version, _ -> TYPES.stream().map(type -> kind(version.dictionary(), type)).toList());
    }

    private static Kind kind(final DataDictionary dictionary, final String type)
    {
        final int[] tags =
            IntStream.of(dictionary.getOrderedFields()).filter(tag -> dictionary.isMsgField(type, tag)).toArray();
        final Rule[] rules = new Rule[IntStream.of(tags).max().orElseThrow() + 1];
        for (final int tag : tags)
        {
            rules[tag] = dictionary.isGroup(type, tag) ?
                null : new Rule(false, dictionary.isRequiredField(type, tag), values(dictionary, tag));
        }
        for (final int tag : HEADER_TAGS)
        {
            rules[tag] = new Rule(true, false, _ -> true);
        }
        return new Kind(type, SOH + "35=" + type + SOH, rules,
            IntStream.of(tags).filter(tag -> dictionary.isRequiredField(type, tag)).count());
    }

    private static Predicate<String> values(final DataDictionary dictionary, final int tag)
    {
        final Predicate<String> format = switch (dictionary.getFieldType(tag))
        {
            case STRING, CURRENCY, EXCHANGE, MULTIPLEVALUESTRING, MULTIPLESTRINGVALUE -> _ -> true;
            case CHAR, MULTIPLECHARVALUE -> value -> value.length() == 1 && Character.isLetterOrDigit(value.charAt(0));
            case BOOLEAN -> value -> "Y".equals(value) || "N".equals(value);
            case INT -> value -> value.length() < 10 && isDigits(value, 0, value.length());
            case PRICE, QTY, AMT -> PlainOrders::isDecimal;
            case UTCTIMESTAMP -> value -> epochMs(value) >= 0;
            default -> _ -> false;
        };
        return dictionary.hasFieldValue(tag) ? format.and(value -> dictionary.isFieldValue(tag, value)) : format;
    }

    private static boolean isDecimal(final String value)
    {
        final int point = value.indexOf('.');
        final int end = value.length();
        return end <= NUMBER_LENGTH_MAX &&
            (point < 0 ? isDigits(value, 0, end) : isDigits(value, 0, point) && isDigits(value, point + 1, end));
    }

    /** Whether there are digits, and nothing else. */
    static boolean isDigits(final String text, final int from, final int to)
    {
        for (int i = from; i < to; i++)
        {
            if (text.charAt(i) < '0' || text.charAt(i) > '9')
            {
                return false;
            }
        }
        return from < to;
    }

    /** Below 0 for what is no time. */
    private static long epochMs(final String time)
    {
        try
        {
            return FixTime.parse(time).toEpochMilli();
        }
        catch (final FieldConvertError e)
        {
            return -1;
        }
    }

    /** Takes a message as the {@link Transport} has cut it out. Gives null where it is one for the engine. */
    Incoming read(final String text, final int expectedSeqNum, final long nowMs)
    {
        final int typeAt = text.indexOf(SOH, begin.length());
        for (final Kind kind : kinds)
        {
            if (text.startsWith(kind.typeField, typeAt) && text.startsWith(begin) && hasRightChecksum(text))
            {
                final Incoming order = split(text, typeAt + kind.typeField.length(), kind);
                return order != null && isNext(order.header(), expectedSeqNum, nowMs) ? order : null;
            }
        }
        return null;
    }

    private static boolean hasRightChecksum(final String text)
    {
        int sum = 0;
        for (int i = 0; i < text.length() - TRAILER_LENGTH; i++)
        {
            sum += text.charAt(i);
        }
        final int end = text.length() - 1;
        return isDigits(text, end - CHECKSUM_DIGITS, end) &&
            Integer.parseInt(text, end - CHECKSUM_DIGITS, end, 10) == (sum & 0xFF);
    }

    private Incoming split(final String text, final int from, final Kind kind)
    {
        final Fields header = new Fields();
        final Fields body = new Fields();
        header.add(BeginString.FIELD, id.getBeginString());
        int required = 0;
        int at = from;
        while (at < text.length() - TRAILER_LENGTH)
        {
            int tag = 0;
            for (; isDigits(text, at, at + 1) && tag < kind.rules.length; at++)
            {
                tag = 10 * tag + text.charAt(at) - '0';
            }
            final boolean isTag = tag < kind.rules.length && text.charAt(at) == '=';
            final Rule rule = isTag ? kind.rules[tag] : null;
            if (rule == null || rule.isOfHeader && body.size() > 0)
            {
                return null;
            }
            final Fields section = rule.isOfHeader ? header : body;
            final String value = value(text, at + 1, tag, rule);
            if (value == null || section.has(tag))
            {
                return null;
            }
            section.add(tag, value);
            required += rule.isRequired ? 1 : 0;
            at += "=".length() + value.length() + 1;
        }
        return required == kind.requiredCount ? new Incoming(text, kind.type, header, body) : null;
    }

    /** Null for one that the rule does not allow. */
    private String value(final String text, final int at, final int tag, final Rule rule)
    {
        final int end = text.indexOf(SOH, at);
        final String last = lastValues.get(tag);
        if (last != null && last.length() == end - at && text.startsWith(last, at))
        {
            return last;
        }
        final String value = text.substring(at, end);
        if (value.isEmpty() || value.length() > VALUE_LENGTH_MAX || !rule.allows.test(value))
        {
            return null;
        }
        lastValues.put(tag, value);
        return value;
    }

    private boolean isNext(final Fields header, final int expectedSeqNum, final long nowMs)
    {
        return Integer.toString(expectedSeqNum).equals(header.text(MsgSeqNum.FIELD)) &&
            id.getTargetCompID().equals(header.text(SenderCompID.FIELD)) &&
            id.getSenderCompID().equals(header.text(TargetCompID.FIELD)) &&
            Math.abs(epochMs(header.text(SendingTime.FIELD, "")) - nowMs) <= LATENCY_MS_MAX;
    }
}
