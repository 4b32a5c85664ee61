package io.gavel.gateway.outside;

import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys {@code NAME.*} of one venue in the feeds file. A kind of feed reads those that it knows, and all others are
 * then refused. Each mistake is a {@link GatewayConfigurationException} that names file and key.
 */
final class FeedSettings
{
    private static final int SHOWN_MAX = 200;

    private final Path file;
    private final String name;
    private final Map<String, String> values;
    private final Set<String> known = new TreeSet<>();
    private final Settings settings = new Settings(
        key -> text(key).isEmpty() ? null : text(key), (key, value, fault, expected) -> wrong(key, expected));

    /** The keys of the values are without the venue's name. */
    FeedSettings(final Path file, final String name, final Map<String, String> values)
    {
        this.file = file;
        this.name = name;
        this.values = values;
    }

    /** Text of a person or a venue as one short line, without control characters. */
    static String shown(final String text)
    {
        final String start = text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "..." : text;
        return start.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    }

    String name()
    {
        return name;
    }

    /** A value, or an empty text where there is none. */
    String text(final String key)
    {
        known.add(key);
        return values.getOrDefault(key, "");
    }

    /** A whole number from min to max, or the default where there is none. */
    int number(final String key, final int missing, final int min, final int max)
    {
        return settings.number(key, missing, min, max);
    }

    /** A URL that must be there, with one of these schemes. */
    URI url(final String key, final String... schemes)
    {
        final String expected = "an address that begins with " + String.join(":// or ", schemes) + "://";
        if (text(key).matches("[^/]*//[^/]*@.*"))
        {
            throw problem(key, "has a user or a password, which would not be sent: remove all up to the @");
        }
        try
        {
            final URI url = new URI(text(key));
            if (null == url.getScheme() || !List.of(schemes).contains(url.getScheme()) || null == url.getHost() ||
                null != url.getFragment() || url.getPort() > 65_535)
            {
                throw wrong(key, expected);
            }
            return url;
        }
        catch (final URISyntaxException e)
        {
            throw wrong(key, expected);
        }
    }

    /** A path, which counts from the folder of the feeds file. */
    Path path(final String key)
    {
        return file.resolveSibling(settings.path(key, ""));
    }

    /** Says that a value is missing or not what was expected, and shows it. */
    GatewayConfigurationException wrong(final String key, final String expected)
    {
        return problem(key, "is " + (text(key).isEmpty() ? "missing" : "'" + shown(text(key)) + "'") +
            ": expected " + expected);
    }

    /** Says what is wrong with a key, without its value. */
    GatewayConfigurationException problem(final String key, final String problem)
    {
        return new GatewayConfigurationException("feeds file " + file + ": " + name + "." + shown(key) + " " + problem);
    }

    void refuseUnknownKeys()
    {
        for (final String key : values.keySet())
        {
            if (!known.contains(key))
            {
                throw problem(key, "is not known: expected one of " + String.join(", ", known));
            }
        }
    }
}
