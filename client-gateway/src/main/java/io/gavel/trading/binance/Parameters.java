package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The parameters of a request, by REST or WebSocket, and the text that its signature is over. */
final class Parameters
{
    static final int LIMIT_MAX = 1_000;

    private static final String SIGNATURE = "signature";
    // Nanoseconds of a later time overflow.
    private static final long TIME_MS_MAX = Long.MAX_VALUE / 1_000_000 - 1;
    // A time from here on counts microseconds.
    private static final long MICROSECONDS_MIN = 1_000_000_000_000_000L;
    private static final Pattern ZONE = Pattern.compile("[+-]?(0?[0-9]|1[0-4])(:[0-5][0-9])?");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,19}");
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,20}(\\.[0-9]{1,20})?");
    private static final Pattern CLIENT_ID = Pattern.compile("[.A-Z:/a-z0-9_-]{1,36}");

    /** After which the venue does not execute the request. It is known once the signature is checked. */
    Instant deadline;

    private final Map<String, String> values = new TreeMap<>();
    private final Set<String> unread = new TreeSet<>();
    private String signedText;

    private Parameters()
    {
    }

    /** Query and body are signed as they were sent, with nothing between them. */
    static Parameters ofForm(final String query, final String body)
    {
        final Parameters parameters = new Parameters();
        parameters.signedText = parameters.addForm(query) + parameters.addForm(body);
        return parameters;
    }

    /** Parameters of the WebSocket API are signed in the order of their names, and not encoded. */
    static Parameters ofJson(final JsonNode params)
    {
        final Parameters parameters = new Parameters();
        params.properties().forEach(field -> parameters.add(field.getKey(),
            field.getValue().isString() ? field.getValue().asString() : field.getValue().toString()));
        parameters.signedText = parameters.values.entrySet().stream().filter(each -> !SIGNATURE.equals(each.getKey()))
            .map(each -> each.getKey() + "=" + each.getValue()).collect(Collectors.joining("&"));
        return parameters;
    }

    private String addForm(final String form)
    {
        final StringJoiner signed = new StringJoiner("&");
        for (final String pair : null == form || form.isEmpty() ? new String[0] : form.split("&"))
        {
            final int at = pair.indexOf('=');
            if (at <= 0)
            {
                throw Refusal.error(-1100, "Illegal characters found in a parameter: expected name=value.");
            }
            add(pair.substring(0, at), URLDecoder.decode(pair.substring(at + 1), StandardCharsets.UTF_8));
            if (!pair.startsWith(SIGNATURE + "="))
            {
                signed.add(pair);
            }
        }
        return signed.toString();
    }

    private void add(final String name, final String value)
    {
        // One parameter could otherwise swallow the next, under the same signature.
        if (name.contains("&") || value.contains("&"))
        {
            throw illegal(name, "a text without &");
        }
        if (null != values.put(name, value))
        {
            throw Refusal.error(-1101, "Duplicate values for parameter '" + name + "'.");
        }
        unread.add(name);
    }

    byte[] signedText()
    {
        return signedText.getBytes(StandardCharsets.UTF_8);
    }

    /** As it was sent, or null. It does not count as read. */
    String sent(final String name)
    {
        return values.get(name);
    }

    boolean has(final String name)
    {
        return values.containsKey(name);
    }

    String text(final String name)
    {
        unread.remove(name);
        final String value = values.getOrDefault(name, "");
        if (value.isEmpty())
        {
            throw Refusal.error(
                -1102, "Mandatory parameter '" + name + "' was not sent, was empty/null, or malformed.");
        }
        return value;
    }

    /** One of some words; any other is refused with the code. */
    String choice(final String name, final int code, final String... words)
    {
        final String value = text(name);
        if (!List.of(words).contains(value))
        {
            throw Refusal.error(code, "Invalid " + name + ": expected one of " + String.join(", ", words) + ".");
        }
        return value;
    }

    /** One of some words; the first where it is left out. */
    String option(final String name, final String... words)
    {
        return has(name) ? choice(name, -1130, words) : words[0];
    }

    /** In any case of letters, as Python's clients write True. */
    boolean flag(final String name, final boolean absent)
    {
        values.computeIfPresent(name, (same, value) -> value.toLowerCase(Locale.ROOT));
        return has(name) ? "true".equals(option(name, "true", "false")) : absent;
    }

    /** How far a time zone is from UTC, east or west. */
    int secondsFromUtc(final String name)
    {
        final String[] parts = ((has(name) ? matching(name, ZONE) : "0") + ":0").split(":");
        return 3_600 * Math.abs(Integer.parseInt(parts[0])) + 60 * Integer.parseInt(parts[1]);
    }

    /** A time that is given in milliseconds or in microseconds. */
    long timeMs(final String name)
    {
        final long time = number(name, 0, Long.MAX_VALUE);
        return time < MICROSECONDS_MIN ? time : time / 1_000;
    }

    BigDecimal decimal(final String name)
    {
        return new BigDecimal(matching(name, DECIMAL));
    }

    String clientId(final String name)
    {
        return matching(name, CLIENT_ID);
    }

    /** An id for a command that has none. The very same request gets the same one. */
    String derivedId(final String keyId)
    {
        return UUID.nameUUIDFromBytes((keyId + " " + signedText).getBytes(StandardCharsets.UTF_8)).toString();
    }

    long number(final String name, final long min, final long max)
    {
        final long value = Long.parseUnsignedLong(matching(name, NUMBER));
        if (value < min || value > max)
        {
            throw illegal(name, min + " to " + max);
        }
        return value;
    }

    /** Rows to answer with. More than 1,000 are cut to that, as Binance does. */
    int limit(final int absent)
    {
        return limit(absent, LIMIT_MAX);
    }

    int limit(final int absent, final int max)
    {
        return has("limit") ? (int)Math.min(max, number("limit", 1, Long.MAX_VALUE)) : absent;
    }

    /** Whether the client pages by time, and so will go on with the millisecond behind the last row. */
    boolean isTimed()
    {
        return has("startTime") || has("endTime");
    }

    long startTimeMs()
    {
        final long startMs = has("startTime") ? timeMs("startTime") : 0;
        if (startMs > endTimeMs())
        {
            throw illegal("startTime", "0 to " + endTimeMs());
        }
        return startMs;
    }

    /** Inclusive. */
    long endTimeMs()
    {
        return Math.min(TIME_MS_MAX, has("endTime") ? timeMs("endTime") : Long.MAX_VALUE);
    }

    /** Takes parameters that change nothing. */
    void passOver(final String... names)
    {
        List.of(names).forEach(unread::remove);
    }

    /** Refuses a request with a term that would have no effect. */
    void requireAllRead()
    {
        if (!unread.isEmpty())
        {
            throw Refusal.error(-1104, "Not all sent parameters were read: leave out " + unread + ".");
        }
    }

    private String matching(final String name, final Pattern pattern)
    {
        final String value = text(name);
        if (!pattern.matcher(value).matches())
        {
            throw illegal(name, pattern.pattern());
        }
        return value;
    }

    static ApiException illegal(final String name, final String range)
    {
        return Refusal.error(
            -1100, "Illegal characters found in parameter '" + name + "'; legal range is '" + range + "'.");
    }
}
