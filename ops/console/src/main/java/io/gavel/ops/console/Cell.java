package io.gavel.ops.console;

import com.fasterxml.jackson.annotation.JsonInclude;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A value on a page: text, a badge, a link to a view or a file, or a button for an action. Never markup. */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Cell(String text, Tone tone, String view, String action, String download, Map<String, String> arguments)
{
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS").withZone(ZoneOffset.UTC);

    /** A colour. The text always says the same. */
    enum Tone
    {
        GOOD, WARN, BAD, PLAIN
    }

    static Cell badge(final Object text, final Tone tone)
    {
        return new Cell(words(text), tone, null, null, null, null);
    }

    /** The parameters are names and values by turns. */
    static Cell link(final Object text, final String view, final Object... parameters)
    {
        return new Cell(words(text), null, view, null, null, pairs(parameters));
    }

    /** The arguments are names and values by turns. */
    static Cell button(final String text, final String action, final Object... arguments)
    {
        return new Cell(text, null, null, action, null, pairs(arguments));
    }

    /** A link to what a view {@linkplain View#download makes} of these parameters. */
    static Cell download(final String text, final String view, final Map<String, String> parameters)
    {
        return new Cell(text, null, null, null, view, parameters);
    }

    /** A cell, a list of them, or any value as its words. */
    static List<Cell> of(final Object value)
    {
        return value instanceof List<?> list ? list.stream().flatMap(each -> of(each).stream()).toList() :
            List.of(value instanceof Cell cell ? cell : new Cell(words(value), null, null, null, null, null));
    }

    /** Decimals are grouped and times are in UTC. Whole numbers stay as they are, since most are ids. */
    static String words(final Object value)
    {
        if (value instanceof BigDecimal decimal)
        {
            return String.format(Locale.ROOT, "%,." + Math.max(0, decimal.scale()) + "f", decimal);
        }
        if (value instanceof Enum<?> constant)
        {
            return constant.name().charAt(0) + constant.name().substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
        }
        return value == null ? "–" : value instanceof Instant time ? TIME.format(time) : value.toString();
    }

    private static Map<String, String> pairs(final Object... namesAndValues)
    {
        final Map<String, String> pairs = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            if (namesAndValues[i + 1] != null)
            {
                pairs.put(namesAndValues[i].toString(), namesAndValues[i + 1].toString());
            }
        }
        return pairs;
    }
}
