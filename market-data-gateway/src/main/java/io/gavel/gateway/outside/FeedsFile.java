package io.gavel.gateway.outside;

import io.gavel.gateway.book.OutsideMarkets;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** The other venues that a gateway follows, from a properties file with the keys {@code NAME.kind} and so on. */
public final class FeedsFile
{
    /** No other venue. */
    public static final FeedsFile NONE = new FeedsFile(List.of());

    private static final int VENUES_MAX = 32;
    private static final Map<String, Kind> KINDS = new TreeMap<>(Map.ofEntries(
        Map.entry("binance", new Kind(false, BinanceHandler::configure)),
        Map.entry("itch", new Kind(true, ItchHandler::configure)),
        Map.entry("kraken", new Kind(true, KrakenHandler::configure))));

    /**
     * A protocol.
     *
     * @param isDescribed whether such a venue lists its symbols, with their decimals.
     * @param configure   reads the kind's own keys. It starts nothing.
     */
    private record Kind(boolean isDescribed, BiFunction<FeedSettings, FeedSymbols, FeedHandler.Connector> configure)
    {
    }

    private final List<Feed.Config> venues;

    private FeedsFile(final List<Feed.Config> venues)
    {
        this.venues = venues;
    }

    /**
     * Reads and checks a file, and those that it names.
     *
     * @throws GatewayConfigurationException on the first mistake, with file and key.
     */
    public static FeedsFile read(final Path file)
    {
        final Map<String, Map<String, String>> byName = byName(file);
        if (byName.isEmpty() || byName.size() > VENUES_MAX)
        {
            throw new GatewayConfigurationException("feeds file " + file + " has " + byName.size() +
                " venues: expected 1 to " + VENUES_MAX + ", each with a line NAME.kind=KIND");
        }
        final List<Feed.Config> venues = new ArrayList<>();
        byName.forEach((name, values) -> venues.add(venue(new FeedSettings(file, name, values))));
        if (venues.stream().mapToInt(venue -> venue.symbols().named().size()).sum() > OutsideMarkets.MARKETS_MAX)
        {
            throw new GatewayConfigurationException(
                "feeds file " + file + " has too many symbols: expected at most " + OutsideMarkets.MARKETS_MAX);
        }
        return new FeedsFile(List.copyOf(venues));
    }

    public boolean isEmpty()
    {
        return venues.isEmpty();
    }

    List<Feed.Config> venues()
    {
        return venues;
    }

    /** What the exceptions of the file system leave out of their messages. */
    static String reason(final IOException e)
    {
        return e.getClass().getSimpleName().replace("Exception", "") + ": " + FeedSettings.shown(e.getMessage());
    }

    private static Map<String, Map<String, String>> byName(final Path file)
    {
        final Properties properties = Settings.read("feeds file", file, GatewayConfigurationException::new);
        final Map<String, Map<String, String>> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (final String key : new TreeSet<>(properties.stringPropertyNames()))
        {
            final String where = "feeds file " + file + ": key '" + FeedSettings.shown(key) + "' ";
            final String[] parts = TextFile.strip(key).split("\\.", 2);
            if (parts.length < 2)
            {
                throw new GatewayConfigurationException(where + "names no venue: expected NAME.kind and so on");
            }
            try
            {
                OutsideMarkets.checkVenue(parts[0].toUpperCase(Locale.ROOT));
            }
            catch (final IllegalArgumentException e)
            {
                throw new GatewayConfigurationException(where + "is wrong: " + e.getMessage(), e);
            }
            final String value = TextFile.strip(properties.getProperty(key));
            if (null != byName.computeIfAbsent(parts[0], name -> new TreeMap<>()).put(parts[1], value))
            {
                throw new GatewayConfigurationException(where + "is there twice: remove one");
            }
        }
        return byName;
    }

    private static Feed.Config venue(final FeedSettings settings)
    {
        final String kindName = settings.text("kind").toLowerCase(Locale.ROOT);
        final Kind kind = KINDS.get(kindName);
        if (null == kind)
        {
            throw settings.wrong("kind", "one of " + String.join(", ", KINDS.keySet()));
        }
        final FeedSymbols symbols = new FeedSymbols(settings, kind.isDescribed());
        final long silenceNs = TimeUnit.SECONDS.toNanos(settings.number("silence.seconds", 5, 2, 3_600));
        final FeedHandler.Connector connector = kind.configure().apply(settings, symbols);
        settings.refuseUnknownKeys();
        return new Feed.Config(settings.name().toUpperCase(Locale.ROOT), kindName, symbols, silenceNs, connector);
    }
}
