package io.gavel.trading.fix;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import quickfix.FieldConvertError;
import quickfix.UtcTimestampPrecision;
import quickfix.field.converter.UtcTimestampConverter;

/**
 * Reads times, and writes them to the millisecond. QuickFIX/J's converter is slow, and the times of one second begin
 * alike. So it is asked once for each second. For any thread.
 */
final class FixTime
{
    private static final int SECOND_LENGTH = "20260130-21:00:00.".length();
    private static final int MILLIS_DIGITS = 3;
    private static final int MICROS_DIGITS = 6;
    private static final int NANOS_DIGITS = 9;
    private static final int NANOS_PER_MILLI = 1_000_000;

    private static volatile Second read = Second.of(0);
    private static volatile Second written = Second.of(0);

    /** Its text ends with the point. */
    private record Second(long epochSecond, String text)
    {
        static Second of(final long epochSecond)
        {
            return new Second(epochSecond, UtcTimestampConverter.convert(
                LocalDateTime.ofEpochSecond(epochSecond, 0, ZoneOffset.UTC), UtcTimestampPrecision.SECONDS) + ".");
        }
    }

    private FixTime()
    {
    }

    static Instant parse(final String text) throws FieldConvertError
    {
        final Second known = read;
        final int digits = text.length() - SECOND_LENGTH;
        final boolean hasFraction = digits == MILLIS_DIGITS || digits == MICROS_DIGITS || digits == NANOS_DIGITS;
        if (hasFraction && text.startsWith(known.text) && PlainOrders.isDigits(text, SECOND_LENGTH, text.length()))
        {
            final long fraction = Long.parseLong(text, SECOND_LENGTH, text.length(), 10);
            return Instant.ofEpochSecond(known.epochSecond, fraction * Math.powExact(10L, NANOS_DIGITS - digits));
        }
        final Instant time = UtcTimestampConverter.convertToLocalDateTime(text).toInstant(ZoneOffset.UTC);
        read = known.epochSecond == time.getEpochSecond() ? known : Second.of(time.getEpochSecond());
        return time;
    }

    static String text(final Instant time)
    {
        return second(time) + Integer.toString(1_000 + time.getNano() / NANOS_PER_MILLI).substring(1);
    }

    /** The text up to its point. */
    static String second(final Instant time)
    {
        Second known = written;
        if (known.epochSecond != time.getEpochSecond())
        {
            known = Second.of(time.getEpochSecond());
            written = known;
        }
        return known.text;
    }
}
