package io.gavel.trading.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import quickfix.FieldConvertError;
import quickfix.UtcTimestampPrecision;
import quickfix.field.converter.UtcTimestampConverter;

class FixTimeTest
{
    @Test
    void shouldReadAndWriteAsTheLibraryDoes() throws Exception
    {
        final Random random = new Random(1);
        Instant time = Instant.parse("2026-12-31T23:50:00Z");
        for (int i = 0; i < 20_000; i++)
        {
            time = time.plusNanos(random.nextInt(300_000_000) - 100_000_000);
            final String text = UtcTimestampConverter.convert(
                LocalDateTime.ofInstant(time, ZoneOffset.UTC), UtcTimestampPrecision.MILLIS);
            assertEquals(text, FixTime.text(time));

            final StringBuilder sent = new StringBuilder(text);
            switch (random.nextInt(6))
            {
                case 0 -> sent.setCharAt(random.nextInt(text.length()), "059+-.: x\u0663".charAt(random.nextInt(10)));
                case 1 -> sent.setLength(15 + random.nextInt(6));
                case 2 -> sent.append(random.nextInt(10_000));
                default -> sent.trimToSize();
            }
            assertEquals(
                outcome(() -> UtcTimestampConverter.convertToLocalDateTime(sent.toString()).toInstant(ZoneOffset.UTC)),
                outcome(() -> FixTime.parse(sent.toString())), sent::toString);
        }
    }

    private static Object outcome(final Callable<Instant> reading) throws Exception
    {
        try
        {
            return reading.call();
        }
        catch (final FieldConvertError e)
        {
            return e.getMessage();
        }
    }
}
