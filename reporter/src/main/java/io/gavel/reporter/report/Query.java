package io.gavel.reporter.report;

import java.time.DateTimeException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What is asked, in the same words on the command line, in the console and over REST.
 *
 * @param values   by name, such as {@code day} or {@code washSales}. None is blank.
 * @param traderId the participant who asks for its own, and must not learn of others; {@link #VENUE} for an operator.
 */
public record Query(Map<String, String> values, int traderId)
{
    /** Who may see everything. */
    public static final int VENUE = -1;

    private static final int VALUE_LENGTH_MAX = 4_096;
    private static final int SHOWN_LENGTH_MAX = 40;

    /** Refuses a blank value. */
    public Query
    {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        values.forEach((name, value) ->
        {
            if (value.isBlank() || value.length() > VALUE_LENGTH_MAX)
            {
                throw ReportException.wrong(name + ": expected 1 to " + VALUE_LENGTH_MAX + " characters");
            }
        });
    }

    /** An operator's query of name, value, name, value. */
    public static Query of(final String... namesAndValues)
    {
        final Map<String, String> values = new TreeMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2)
        {
            values.put(namesAndValues[i], namesAndValues[i + 1]);
        }
        return new Query(values, VENUE);
    }

    public Optional<String> text(final String name)
    {
        return Optional.ofNullable(values.get(name)).map(String::strip);
    }

    /** A value as a function reads it. That gives null, or throws, for a value that is not as expected. */
    public <T> Optional<T> read(final String name, final String expected, final Function<String, T> reader)
    {
        try
        {
            return text(name).map(reader.andThen(value -> Optional.ofNullable(value)
                .orElseThrow(() -> wrong(name, expected))));
        }
        catch (final IllegalArgumentException | DateTimeException | ArithmeticException e)
        {
            throw wrong(name, expected);
        }
    }

    /** Says that a value is not as expected. */
    public ReportException wrong(final String name, final String expected)
    {
        final String value = values.get(name).replaceAll("\\p{Cc}", "?");
        return ReportException.wrong(name + " is \"" + (value.length() > SHOWN_LENGTH_MAX ?
            value.substring(0, SHOWN_LENGTH_MAX) + "..." : value) + "\", expected " + expected);
    }

    /** Refuses a query that has a name which a report does not take. */
    public void checkNames(final String report, final List<String> names)
    {
        values.keySet().stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name ->
        {
            throw ReportException.wrong(
                report + " takes no " + name.replaceAll("[^\\w-]", "?") + ", only " + String.join(", ", names));
        });
    }

    /** Refuses a query that has more than one of some names. */
    void checkAtMostOne(final String... names)
    {
        final List<String> given = Stream.of(names).filter(values::containsKey).toList();
        if (given.size() > 1)
        {
            throw ReportException.wrong("give only one of " + String.join(" and ", given));
        }
    }
}
