package io.gavel.reporter.kafka;

import org.agrona.DirectBuffer;

import java.util.Map;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * A field of an event, as the SBE schema has it.
 *
 * @param offset  from the event's header, bytes.
 * @param isLater whether events of earlier versions lack it.
 */
record EventField(String name, Kind kind, Type type, int offset, boolean isLater, String description)
{
    /** What a field becomes in JSON. */
    enum Kind
    {
        INT(""), LONG(""), UNSIGNED_LONG(""), ENUM(""), TEXT(""), VARIABLE_TEXT(""), ASSET_ID("Id"), DECIMAL(""),
        TICK_SIZE(""), LOT_SIZE(""), PRICE("Ticks"), AVERAGE_PRICE("TenThousandths"), QUANTITY("Lots"), AMOUNT("Minor"),
        TERMS("");

        private final String suffix;

        Kind(final String suffix)
        {
            this.suffix = suffix;
        }

        /** The schemas name each number's unit, so a new field needs no code here. */
        static Kind of(final String name, final Type type)
        {
            return !type.values.isEmpty() ? ENUM : switch (type.primitive)
            {
                case "char" -> TEXT;
                case "uint64" -> UNSIGNED_LONG;
                case "int64" -> ofLong(name);
                case "uint8" -> "requiredTerms".equals(name) ? TERMS : INT;
                default -> "assetId".equals(name) || name.endsWith("AssetId") ? ASSET_ID : INT;
            };
        }

        private static Kind ofLong(final String name)
        {
            for (final Kind kind : new Kind[]{PRICE, AVERAGE_PRICE, QUANTITY, AMOUNT})
            {
                if (name.endsWith(kind.suffix))
                {
                    return kind;
                }
            }
            return switch (name)
            {
                case "tickSize" -> TICK_SIZE;
                case "lotSize" -> LOT_SIZE;
                case "cashAmount" -> DECIMAL;
                default -> LONG;
            };
        }
    }

    /**
     * A type of the schema.
     *
     * @param length bytes.
     * @param values the names of an enum's values; else empty.
     */
    record Type(String primitive, int length, boolean isSigned, Map<Integer, String> values)
    {
    }

    /** The name of the decimal that a number becomes, or of the symbol that an asset's id has. */
    String plainName()
    {
        return name.substring(0, name.length() - kind.suffix.length());
    }

    /** Whether it is a limit in which -1 means that there is none. A record then lacks the field. */
    boolean isOptionalLimit()
    {
        return Kind.AMOUNT == kind && description.contains("; -1 for ");
    }

    /** Reads a number of the event whose header is at an offset. */
    long number(final DirectBuffer buffer, final int eventOffset)
    {
        final int at = eventOffset + offset;
        final long signed = switch (type.length)
        {
            case Byte.BYTES -> buffer.getByte(at);
            case Short.BYTES -> buffer.getShort(at, LITTLE_ENDIAN);
            case Integer.BYTES -> buffer.getInt(at, LITTLE_ENDIAN);
            default -> buffer.getLong(at, LITTLE_ENDIAN);
        };
        return type.isSigned ? signed : signed & -1L >>> Long.SIZE - Byte.SIZE * type.length;
    }
}
