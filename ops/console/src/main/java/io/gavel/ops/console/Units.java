package io.gavel.ops.console;

import java.time.Duration;
import java.util.Locale;

/** Figures as a person reads them. */
final class Units
{
    private Units()
    {
    }

    static String count(final long count)
    {
        return String.format(Locale.ROOT, "%,d", count);
    }

    static String bytes(final long bytes)
    {
        final int power = (Long.SIZE - 1 - Long.numberOfLeadingZeros(bytes)) / 10;
        return bytes < 1024 ? bytes + " B" :
            String.format(Locale.ROOT, "%.1f %ciB", bytes / Math.pow(1024, power), "KMGTPE".charAt(power - 1));
    }

    static String span(final long ms)
    {
        final Duration span = Duration.ofMillis(ms);
        return span.toDays() > 1 ? count(span.toDays()) + " days" : span.toHours() > 1 ? span.toHours() + " h" :
            span.toMinutes() > 1 ? span.toMinutes() + " min" : span.toSeconds() + " s";
    }
}
