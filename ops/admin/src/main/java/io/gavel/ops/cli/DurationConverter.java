package io.gavel.ops.cli;

import io.gavel.settings.Units;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Reads durations such as 500ms, 60s, 5m, 1h and 30d. */
public final class DurationConverter implements ITypeConverter<Duration>
{
    @Override
    public Duration convert(final String text)
    {
        final long ms = Units.time(text, TimeUnit.MILLISECONDS, 9, "ms", "s", "m", "h", "d");
        if (ms == Units.MALFORMED)
        {
            throw new TypeConversionException("'" + text + "' is no duration: write it as 500ms, 60s, 5m or 1h");
        }
        if (ms == 0)
        {
            throw new TypeConversionException("'" + text + "': expected more than 0");
        }
        return Duration.ofMillis(ms);
    }
}
