package io.gavel.trading.alpaca;

import io.gavel.http.ApiException;
import io.gavel.trading.http.TradingJson;
import io.javalin.http.Context;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.node.ObjectNode;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

import static io.gavel.http.ApiException.check;

/** The fields of a JSON body or a query. What is absent reads as null, what is wrong throws an ApiException. */
final class Parameters
{
    private static final ObjectReader READER = TradingJson.MAPPER.reader()
        .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).with(StreamReadFeature.STRICT_DUPLICATE_DETECTION);
    private static final Pattern OFFSET = Pattern.compile("[+-][0-9]{2}:[0-9]{2}$");
    private static final Instant TIME_MAX = Instant.parse("2200-01-01T00:00:00Z");

    private final ObjectNode fields;
    private final Set<String> asked = new HashSet<>();

    private Parameters(final ObjectNode fields)
    {
        this.fields = fields;
    }

    static Parameters ofJson(final byte[] json)
    {
        try
        {
            if (READER.readTree(json) instanceof ObjectNode fields)
            {
                return new Parameters(fields);
            }
            throw new ApiException(400, "MALFORMED_JSON", "expected a JSON object");
        }
        catch (final JacksonException | NumberFormatException ex)
        {
            throw new ApiException(400, "MALFORMED_JSON", "expected well-formed JSON with each field once");
        }
    }

    /** Refuses a query with other names than these. */
    static Parameters ofUrl(final Context context, final String... names)
    {
        final ObjectNode fields = AlpacaJson.object();
        context.queryParamMap().keySet().forEach(name ->
            check(List.of(names).contains(name), name + " is not supported in this URL: leave it out"));
        context.queryParamMap().forEach((name, values) -> fields.put(name, String.join(",", values)));
        context.pathParamMap().forEach(fields::put);
        return new Parameters(fields);
    }

    /** Refuses the fields that nobody has read: an instruction that is passed over silently could cost money. */
    void refuseOthers()
    {
        fields.propertyNames().forEach(name -> check(asked.contains(name) || asksNothing(fields.get(name)),
            name + " is not supported in this request: leave it out"));
    }

    private static boolean asksNothing(final JsonNode value)
    {
        return value.isArray() ? value.isEmpty() : value.isNull() || "".equals(value.stringValue(null));
    }

    boolean has(final String name)
    {
        asked.add(name);
        return fields.hasNonNull(name) && !"".equals(fields.get(name).stringValue(null));
    }

    Parameters require(final String... names)
    {
        for (final String name : names)
        {
            check(has(name), name + " is required");
        }
        return this;
    }

    Parameters object(final String name)
    {
        check(has(name) && fields.get(name).isObject(), name + ": expected an object");
        return new Parameters((ObjectNode)fields.get(name));
    }

    String text(final String name)
    {
        check(!fields.path(name).isContainer(), name + ": expected a text or a number");
        return has(name) ? fields.get(name).asString("") : null;
    }

    /** As it was sent, or null. It does not count as read. */
    String sent(final String name)
    {
        return fields.hasNonNull(name) ? fields.get(name).asString("") : null;
    }

    /** Gives a field that is absent a value. */
    String textOrElse(final String name, final String absent)
    {
        if (!has(name))
        {
            fields.put(name, absent);
        }
        return text(name);
    }

    /** An array, or a text with commas; empty where it is absent. */
    List<String> list(final String name)
    {
        return !has(name) ? List.of() : !fields.get(name).isArray() ? List.of(text(name).split(",")) :
            StreamSupport.stream(fields.get(name).spliterator(), false).map(node -> node.asString("")).toList();
    }

    /** One of the choices; the first where it is absent. */
    String choice(final String name, final String... choices)
    {
        final String choice = has(name) ? text(name).toLowerCase(Locale.ROOT) : choices[0];
        check(List.of(choices).contains(choice), name + ": expected one of " + String.join(", ", choices));
        return choice;
    }

    boolean flag(final String name)
    {
        return "true".equals(choice(name, "false", "true"));
    }

    BigDecimal positive(final String name)
    {
        final BigDecimal value = has(name) ? TradingJson.decimal(name, text(name)) : null;
        check(null == value || value.signum() > 0, name + " must be above 0");
        return value;
    }

    int count(final String name, final int absent, final int max)
    {
        check(!has(name) || text(name).matches("[1-9][0-9]{0,8}"), name + ": expected 1 to " + max);
        return has(name) ? Math.min(max, Integer.parseInt(text(name))) : absent;
    }

    /** A time of RFC 3339, or a date, which begins at midnight UTC. Held within what nanoseconds in a long count. */
    long timeNs(final String name, final long absent)
    {
        if (!has(name))
        {
            return absent;
        }
        try
        {
            final String text = text(name);
            final Instant time = Instant.parse(text.contains("T") ? text : text + "T00:00:00Z");
            return time.isBefore(Instant.EPOCH) ? 0 :
                ChronoUnit.NANOS.between(Instant.EPOCH, time.isAfter(TIME_MAX) ? TIME_MAX : time);
        }
        catch (final DateTimeException ex)
        {
            throw ApiException.invalidParameter(name + ": expected a time such as 2026-12-01T09:30:00Z, or a date");
        }
    }

    /** Of a time, it is the date that is written, whatever the offset is. */
    LocalDate date(final String name, final LocalDate absent)
    {
        if (!has(name))
        {
            return absent;
        }
        final Instant time = Instant.EPOCH.plusNanos(timeNs(name, 0));
        final Matcher offset = OFFSET.matcher(text(name));
        return LocalDate.ofInstant(time, offset.find() ? ZoneOffset.of(offset.group()) : ZoneOffset.UTC);
    }
}
