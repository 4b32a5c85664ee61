package io.gavel.venue;

import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.NewOrderSingleDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.util.stream.IntStream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * One version of the schemas of commands, events and snapshots. A version adds messages, and fields at the end of a
 * message or a row. The generated encoders write the newest version. This class rewrites their output as an older one,
 * for a venue that has not activated the newest rules. Instances are immutable, and their methods do not allocate.
 */
public final class SchemaVersion
{
    /** Release b0dbf227 gave this number to other schemas. No build reads it, and no version will have it. */
    public static final int RETIRED = 2;

    /** The version that brings deadlines, orders if touched, and conditions on orders, cancels and replaces. */
    public static final int CONDITIONS = 4;

    /** The version that brings the venue's id and its epochs. */
    public static final int EPOCHS = 5;

    /** The version that brings capacity, delisting, and days that roll. */
    public static final int UNATTENDED = 6;

    /** The version that brings splits, dividends and changes of symbol. */
    public static final int CORPORATE_ACTIONS = 7;

    /** The version that brings batches of commands. */
    public static final int BATCHES = 8;

    /** The version that brings the log of corporate actions, outside ids, and symbols with suffixes. */
    public static final int ACTION_LOG = 9;

    /** The version that brings shards. */
    public static final int SHARDS = 10;

    /** The version that brings funding, onboarding, rebates and fee tiers. */
    public static final int FUNDING = 11;

    /** The version by which a shard knows the copy of a halt or a kill switch that it has executed already. */
    public static final int STOP_KEYS = 12;

    /** The version by which a payment names its custodian and its asset's version, and staff can end a debt. */
    public static final int OWNED_PAYMENTS = 13;
    /** Staff can end the hold for a reversal. */
    public static final int HELD_REVERSALS = 16;

    /** The version by which staff places a payment among the corporate actions. */
    public static final int PLACED_PAYMENTS = 14;

    /** The version that brings the parties of orders, and the LEIs of participants. */
    public static final int ORDER_PARTIES = numberOf(Feature.ORDER_PARTIES.behaviour());

    /** The version that brings limits over all instruments of a quote asset. */
    public static final int WORTH_LIMITS = 21;

    /** The version that brings FIX sessions, and the origins of commands. */
    public static final int FIX_SESSIONS = numberOf(Feature.FIX_SESSIONS.behaviour());

    /** The version that brings the leases of shards. */
    public static final int LEASES = 19;

    private static final int NEWEST_NUMBER = NewOrderSingleDecoder.SCHEMA_VERSION;
    private static final SchemaVersion[] BY_NUMBER = IntStream.rangeClosed(0, NEWEST_NUMBER)
        .mapToObj((number) -> 0 == number || RETIRED == number ? null : new SchemaVersion(number))
        .toArray(SchemaVersion[]::new);

    /** The version with which every venue begins. */
    public static final SchemaVersion FIRST = BY_NUMBER[1];

    /** The version of the generated codecs. */
    public static final SchemaVersion NEWEST = BY_NUMBER[NEWEST_NUMBER];

    private static final int HEADER = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int GROUP_HEADER = GroupSizeEncodingDecoder.ENCODED_LENGTH;
    private static final int TEMPLATE_ID = MessageHeaderDecoder.templateIdEncodingOffset();
    private static final int SCHEMA_ID = MessageHeaderDecoder.schemaIdEncodingOffset();
    private static final int VERSION = MessageHeaderDecoder.versionEncodingOffset();
    private static final int LOSSY = -1;

    private final int number;
    // Null for the newest version, which the codecs describe.
    private final MessageLayouts layouts;

    private SchemaVersion(final int number)
    {
        this.number = number;
        layouts = NEWEST_NUMBER == number ? null : new MessageLayouts(number);
    }

    /** The version that a header names; null where this build does not know it. */
    public static SchemaVersion of(final int number)
    {
        return number >= 0 && number <= NEWEST_NUMBER ? BY_NUMBER[number] : null;
    }

    /** The version that a venue accepts and writes under a behaviour version. */
    public static SchemaVersion under(final int behaviour)
    {
        return BY_NUMBER[Math.min(numberOf(Math.max(1, behaviour)), NEWEST_NUMBER)];
    }

    /** The number that comes with a behaviour version: 1 with 1, 3 with 2, 4 with 3. */
    public static int numberOf(final int behaviour)
    {
        return behaviour < RETIRED ? behaviour : behaviour + 1;
    }

    /** The behaviour version that brings a number. */
    public static int behaviourOf(final int number)
    {
        return number > RETIRED ? number - 1 : number;
    }

    /** The number in a message's header. */
    public static int numberIn(final DirectBuffer message, final int offset)
    {
        return uint16(message, offset + VERSION);
    }

    /** The bytes of a message's fixed fields in the version that added the message. */
    public static int firstBlockLength(final int schemaId, final int templateId, final int newestLength)
    {
        for (final SchemaVersion version : BY_NUMBER)
        {
            if (null != version && version.has(schemaId, templateId))
            {
                return version.blockLength(schemaId, templateId, newestLength);
            }
        }
        return newestLength;
    }

    /**
     * Rewrites a message in place, as the oldest version that loses nothing of it. A field that is zero is not given.
     *
     * @param length of a message that an encoder wrote, header included, bytes.
     * @return its new length.
     */
    public static int rewriteAsOldest(final MutableDirectBuffer message, final int offset, final int length)
    {
        return rewriteAsOldest(message, offset, length, 0);
    }

    /** The same for a message that needs at least a version for more than its fields: a deadline, a new enum value. */
    public static int rewriteAsOldest(
        final MutableDirectBuffer message, final int offset, final int length, final int numberMin)
    {
        for (final SchemaVersion version : BY_NUMBER)
        {
            if (null != version && version.number >= numberMin && LOSSY != version.cut(message, offset, length, true))
            {
                return version.rewrite(message, offset, length);
            }
        }
        return length;
    }

    public int number()
    {
        return number;
    }

    /** Whether this version has a message that the newest has. */
    public boolean has(final int schemaId, final int templateId)
    {
        return null == layouts || null != layouts.get(schemaId, templateId);
    }

    /** The bytes of a message's fixed fields; the newest length where this version lacks the message. */
    public int blockLength(final int schemaId, final int templateId, final int newestLength)
    {
        final MessageLayouts.Layout layout = null == layouts ? null : layouts.get(schemaId, templateId);
        return null == layout ? newestLength : layout.blockLength();
    }

    /** The bytes of a row's fixed fields, in a message's group from 0. */
    public int rowLength(final int schemaId, final int templateId, final int group, final int newestLength)
    {
        final MessageLayouts.Layout layout = null == layouts ? null : layouts.get(schemaId, templateId);
        return null == layout ? newestLength : layout.rowLengths()[group];
    }

    /** Where the bracket of a NewOrderSingle begins in its block: behind the order's own fields. */
    public int bracketOffset()
    {
        return blockLength(
            NewOrderSingleDecoder.SCHEMA_ID, NewOrderSingleDecoder.TEMPLATE_ID, NewOrderSingleDecoder.BLOCK_LENGTH);
    }

    /**
     * Rewrites a message in place as this version, without its newer fields.
     *
     * @param length of a message that an encoder wrote, header included, bytes.
     * @return its new length.
     * @throws IllegalArgumentException where this version lacks the message.
     */
    public int rewrite(final MutableDirectBuffer message, final int offset, final int length)
    {
        final int newLength = cut(message, offset, length, false);
        if (LOSSY == newLength)
        {
            throw new IllegalArgumentException("version " + number + " has no message " +
                uint16(message, offset + TEMPLATE_ID) + " in schema " + uint16(message, offset + SCHEMA_ID));
        }
        return newLength;
    }

    // A trial changes nothing, and is LOSSY where a field that would be cut is given.
    private int cut(final MutableDirectBuffer message, final int offset, final int length, final boolean isTrial)
    {
        if (null == layouts || NEWEST_NUMBER != numberIn(message, offset))
        {
            return length;
        }
        final int schemaId = uint16(message, offset + SCHEMA_ID);
        final int templateId = uint16(message, offset + TEMPLATE_ID);
        final MessageLayouts.Layout layout = layouts.get(schemaId, templateId);
        if (null == layout)
        {
            return LOSSY;
        }
        final int block = uint16(message, offset);
        final boolean isOrder =
            NewOrderSingleDecoder.SCHEMA_ID == schemaId && NewOrderSingleDecoder.TEMPLATE_ID == templateId;
        final int fields = isOrder ? Math.min(block, NewOrderSingleDecoder.BLOCK_LENGTH) : block;
        final int kept = Math.min(fields, layout.blockLength());
        // What lies from "from" on has yet to move to "to".
        int to = offset + HEADER + kept;
        int from = offset + HEADER + fields;
        int at = offset + HEADER + block;
        boolean isLossy = isTrial && isGiven(message, to, from);
        for (int group = 0; group < layout.rowLengths().length; group++)
        {
            final int row = uint16(message, at);
            final int rows = uint16(message, at + Short.BYTES);
            final int keptOfRow = layout.rowLengths()[group];
            put(message, at, keptOfRow, isTrial);
            at += GROUP_HEADER;
            for (int i = 0; i < rows; i++)
            {
                isLossy |= isTrial && isGiven(message, at + keptOfRow, at + row);
                to = move(message, from, at + keptOfRow, to, isTrial);
                from = at + row;
                at = skipIds(message, from, layout.rowIds()[group]);
            }
        }
        put(message, offset, block - fields + kept, isTrial);
        put(message, offset + VERSION, number, isTrial);
        return isLossy ? LOSSY : move(message, from, offset + length, to, isTrial) - offset;
    }

    private static int skipIds(final DirectBuffer message, final int from, final int ids)
    {
        int at = from;
        for (int i = 0; i < ids; i++)
        {
            at += 1 + (message.getByte(at) & 0xFF);
        }
        return at;
    }

    private static boolean isGiven(final DirectBuffer message, final int from, final int end)
    {
        for (int at = from; at < end; at++)
        {
            if (0 != message.getByte(at))
            {
                return true;
            }
        }
        return false;
    }

    private static int move(
        final MutableDirectBuffer message, final int from, final int end, final int to, final boolean isTrial)
    {
        if (!isTrial && from != to)
        {
            message.putBytes(to, message, from, end - from);
        }
        return to + end - from;
    }

    private static void put(final MutableDirectBuffer message, final int at, final int value, final boolean isTrial)
    {
        if (!isTrial)
        {
            message.putShort(at, (short)value, LITTLE_ENDIAN);
        }
    }

    private static int uint16(final DirectBuffer message, final int at)
    {
        return message.getShort(at, LITTLE_ENDIAN) & 0xFFFF;
    }
}
