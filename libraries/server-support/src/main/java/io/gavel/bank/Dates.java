package io.gavel.bank;

import java.text.ParsePosition;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Reads a statement's dates. It never guesses whether 03/04/2026 is in March or in April, but gives both. */
final class Dates
{
    private static final List<DateTimeFormatter> FORMS = Stream.of("uuuu-M-d", "uuuu/M/d", "uuuu.M.d", "uuuuMMdd",
        "d.M.uuuu", "d.M.uu", "d/M/uuuu", "d/M/uu", "M/d/uuuu", "M/d/uu", "d-M-uuuu", "M-d-uuuu", "d-MMM-uuuu",
        "d-MMM-uu", "d MMM uuuu", "d MMM uu", "d MMMM uuuu", "MMM d[,] uuuu", "MMMM d[,] uuuu")
        .map(form -> new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(form).toFormatter(Locale.US))
        .toList();

    private Dates()
    {
    }

    /** All dates that some cells can mean. A time may follow each. */
    static List<LocalDate> read(final List<String> texts)
    {
        final List<LocalDate> dates = new ArrayList<>();
        for (final String text : texts)
        {
            for (final DateTimeFormatter form : FORMS)
            {
                final ParsePosition end = new ParsePosition(0);
                final Object date = form.toFormat(LocalDate::from).parseObject(text, end);
                if (null != date && !Character.isDigit((text + " ").charAt(end.getIndex())))
                {
                    dates.add((LocalDate)date);
                }
            }
        }
        return dates;
    }

    /** Whether one row is older than another, however their dates are read. */
    static boolean isBefore(final List<String> one, final List<String> other)
    {
        final List<LocalDate> early = read(one);
        final List<LocalDate> late = read(other);
        return !early.isEmpty() && !late.isEmpty() && Collections.max(early).isBefore(Collections.min(late));
    }
}
