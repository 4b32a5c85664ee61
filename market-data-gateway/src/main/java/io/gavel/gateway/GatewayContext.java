package io.gavel.gateway;

import io.aeron.CncFileDescriptor;
import io.gavel.events.EventSource;
import io.gavel.format.Directories;
import io.gavel.format.UncheckedIo;
import io.gavel.gateway.alerts.AlertAccess;
import io.gavel.gateway.alerts.AlertDesk;
import io.gavel.gateway.alerts.AlertMigration;
import io.gavel.gateway.alerts.SharedAlerts;
import io.gavel.gateway.alerts.Users;
import io.gavel.gateway.itch.ItchSettings;
import io.gavel.gateway.outside.FeedsFile;
import io.gavel.gateway.projection.Retention;
import io.gavel.gateway.republish.Republisher;
import io.gavel.http.HttpSettings;
import io.gavel.notifier.Notifier;
import io.gavel.notifier.NotifierSettings;
import io.gavel.notifier.Poster;
import io.gavel.notifier.Topic;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;
import io.gavel.settings.Units;
import io.gavel.tls.Certificates;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerPlace;
import io.gavel.venue.Members;
import io.netty.handler.ssl.SslContext;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/**
 * Configuration of a gateway: a properties file, and over it system properties of the same names. It is checked as a
 * whole in {@link #conclude()}; each mistake is one line that names the key, its value, and what to change.
 */
public final class GatewayContext
{
    /** The venue: {@code host:port,...} of its nodes. Required, unless it follows other venues alone. */
    public static final String MEMBERS = "gavel.members";

    /** The key by which it follows the events; by default {@code $GAVEL_FOLLOWER_KEY}. */
    public static final String FOLLOWER_KEY = "gavel.follower.key";

    /** Address to serve HTTP on. */
    public static final String HTTP_HOST = "gavel.gateway.http.host";

    /** Port to serve HTTP on; 0 for any that is free. It is written to {@code gateway.port} in the data directory. */
    public static final String HTTP_PORT = "gavel.gateway.http.port";

    /** Address to serve metrics and probes on. */
    public static final String METRICS_HOST = "gavel.gateway.metrics.host";

    /** Port to serve metrics and probes on; 0 for none. */
    public static final String METRICS_PORT = "gavel.gateway.metrics.port";

    /** Directory of the checkpoint, the history, the alerts and the file that tells the port. */
    public static final String DATA_DIR = "gavel.gateway.data.dir";

    /** Its name as a consumer that holds the nodes' retention back, or none. By default from host and directory. */
    public static final String CONSUMER = "gavel.gateway.consumer";

    /** Days that trades are kept for; 0 for ever. */
    public static final String HISTORY_DAYS = "gavel.gateway.history.days";

    /** What the history may take, such as 100g, or unlimited. 8g in a new history unless its days are set. */
    public static final String HISTORY_SIZE = "gavel.gateway.history.size";

    /** PostgreSQL database that the history is in, as a URL of JDBC; none for a file in the data directory. */
    public static final String HISTORY_URL = "gavel.gateway.history.url";

    /** Directory of the gateway's own media driver; it is deleted at start and end. By default a new one. */
    public static final String AERON_DIR = "gavel.gateway.aeron.dir";

    /** Connections that one address may have; 0 for any number. */
    public static final String CONNECTIONS_MAX = "gavel.gateway.limit.connections";

    /** Requests a second that one address may send, ten times as many at once; 0 for any number. */
    public static final String REQUESTS_PER_SECOND = "gavel.gateway.limit.requests";

    /** Requests a second that one user may send, from all addresses, ten times as many at once; 0 for any number. */
    public static final String USER_REQUESTS_PER_SECOND = "gavel.gateway.limit.user.requests";

    /** Subscriptions that one WebSocket may have; 0 for any number. */
    public static final String SUBSCRIPTIONS_MAX = "gavel.gateway.limit.subscriptions";

    /** Messages a second that are read of one WebSocket; 0 for any number. */
    public static final String MESSAGES_PER_SECOND = "gavel.gateway.limit.messages";

    /** Seconds for which the last books are served after the venue is lost. */
    public static final String STALE_SECONDS_MAX = "gavel.gateway.limit.stale";

    /** After SIGTERM, how long the requests that are under way may take, such as {@code 500ms} or {@code 20s}. */
    public static final String DRAIN = "gavel.gateway.drain";

    /** PEM file of the certificate, and of those that vouch for it. The gateway then serves only TLS. */
    public static final String TLS_CERTIFICATE = Certificates.CERTIFICATE_SETTING;

    /** PEM file of the certificate's key, without a password. */
    public static final String TLS_KEY = Certificates.KEY_SETTING;

    /** Whether to make {@code self-signed.p12} in the data directory, and serve with and without TLS on one port. */
    public static final String TLS_SELF_SIGNED = "gavel.gateway.tls.self.signed";

    /** Whether a proxy ends TLS, so that the users' tokens may come without it from another machine. */
    public static final String TLS_PROXY = "gavel.gateway.tls.proxy";

    /** File of the users who may have alerts; none for nobody. */
    public static final String USERS = "gavel.gateway.users";

    /** Alerts that there is room for. It stays as it was when the data directory was begun. */
    public static final String ALERTS_MAX = "gavel.gateway.alerts.max";

    /** PostgreSQL database of the alerts and the notifier, as a URL of JDBC; none for files in the data directory. */
    public static final String ALERTS_URL = "gavel.gateway.alerts.url";

    /** The notifier's file of settings, for e-mail, push and traders' API keys; none for webhooks alone. */
    public static final String NOTIFIER = "gavel.gateway.notifier";

    /** Private networks that webhooks may be in, such as {@code 10.1.0.0/16,fd00::/8}. */
    public static final String WEBHOOK_NETWORKS = "gavel.gateway.webhooks.allowed";
    /** File of the other venues to follow; none for no other venue. */
    public static final String FEEDS = "gavel.gateway.feeds";

    private static final String OWN_PREFIX = "gavel.gateway.";
    private static final Set<String> KEYS = ItchSettings.keysWith(Set.of(
        MEMBERS, HTTP_HOST, HTTP_PORT, DATA_DIR, HISTORY_DAYS, HISTORY_URL,
        AERON_DIR, CONNECTIONS_MAX, REQUESTS_PER_SECOND, USER_REQUESTS_PER_SECOND, SUBSCRIPTIONS_MAX,
        MESSAGES_PER_SECOND, STALE_SECONDS_MAX, TLS_CERTIFICATE, TLS_KEY, TLS_SELF_SIGNED, USERS, ALERTS_MAX, FEEDS,
        WEBHOOK_NETWORKS, METRICS_HOST, METRICS_PORT, HISTORY_SIZE, CONSUMER, FOLLOWER_KEY, DRAIN,
        ALERTS_URL, NOTIFIER, TLS_PROXY));

    private final Properties properties = new Properties();
    private final Settings settings = new Settings(properties::getProperty, GatewayContext::refusal);
    private Members members;
    private ArchiveCredentials credentials;
    private HttpSettings http;
    private ItchSettings itch;
    private InetSocketAddress metricsAddress;
    private int historyDays;
    private long historyBytes;
    private Users users;
    private NotifierSettings notifier;
    private FeedsFile feeds;
    private int alertsMax;
    private Path dataDir;
    private String consumer;
    private String aeronDir;
    private Clock clock = Clock.systemUTC();
    private Clock venueClock;
    private EventSource events;

    /**
     * Reads a file, and the system properties over it.
     *
     * @param file of {@code key=value} lines, or null for system properties alone.
     * @return not yet checked.
     * @throws GatewayConfigurationException where the file cannot be read, or has a key that is not known.
     */
    public static GatewayContext load(final Path file)
    {
        final GatewayContext context = new GatewayContext();
        if (null != file)
        {
            context.read(file);
        }
        for (final String key : System.getProperties().stringPropertyNames())
        {
            if (KEYS.contains(key))
            {
                context.properties.setProperty(key, System.getProperty(key));
            }
            else if (key.startsWith(OWN_PREFIX))
            {
                throw unknownKey("system property", key);
            }
        }
        return context;
    }

    private void read(final Path file)
    {
        if (!Files.isRegularFile(file))
        {
            throw new GatewayConfigurationException(
                "configuration file " + file + (Files.exists(file) ? " is not a file" : " does not exist"));
        }
        properties.putAll(Settings.read("configuration file", file, GatewayConfigurationException::new));
        for (final String key : properties.stringPropertyNames())
        {
            if (!KEYS.contains(key))
            {
                throw unknownKey("configuration file " + file + ": key", key);
            }
        }
    }

    private static RuntimeException refusal(
        final String key, final String value, final Settings.Fault fault, final String expected)
    {
        final String problem = switch (fault)
        {
            case NO_NUMBER -> " is not a number";
            case OUT_OF_RANGE -> " is out of range";
            case OTHER -> "";
        };
        return new GatewayConfigurationException(key + "='" + value + "'" + problem + ": expected " + expected);
    }

    private static GatewayConfigurationException unknownKey(final String where, final String key)
    {
        return new GatewayConfigurationException(
            where + " '" + key + "' is not known: expected one of " + String.join(", ", new TreeSet<>(KEYS)));
    }

    /**
     * Checks every setting, and makes the data directory where it is missing.
     *
     * @throws GatewayConfigurationException on the first mistake.
     */
    public GatewayContext conclude()
    {
        final String memberText = properties.getProperty(MEMBERS, "");
        final boolean hasNoNodes = null != events || memberText.isBlank() && !settings.text(FEEDS, "").isEmpty();
        members = Settings.parsed(() -> hasNoNodes ? null : Members.parse(memberText),
            e -> new GatewayConfigurationException(
                MEMBERS + "='" + memberText + "': " + e.getMessage() + "; name every node of the venue", e));
        settings.check(!httpHost().isEmpty(), HTTP_HOST, "an address of this machine");
        historyDays = settings.number(HISTORY_DAYS, 30, 0, 99_999, "0 (for ever) to 99999 days");
        historyBytes = historyBytes(settings.text(HISTORY_SIZE, ""));
        checkUrl(HISTORY_URL);
        checkUrl(ALERTS_URL);
        metricsAddress = new InetSocketAddress(
            settings.text(METRICS_HOST, "127.0.0.1"), settings.number(METRICS_PORT, 0, 0, 65_535, "0 (none) to 65535"));
        dataDir = path(DATA_DIR, "gateway-data");
        try
        {
            Directories.createForData(dataDir);
            Files.delete(Files.createTempFile(dataDir, "writable", ".tmp"));
        }
        catch (final IOException e)
        {
            throw new GatewayConfigurationException(DATA_DIR + "='" + dataDir +
                "' cannot be written to (" + reason(e) + "): name another directory, or change its owner", e);
        }
        final String given = settings.text(CONSUMER, "");
        consumer = Settings.parsed(
            () -> ConsumerPlace.nameOf(given.isEmpty() ? null : given, "market-data", dataDir),
            e -> new GatewayConfigurationException(CONSUMER + ": " + e.getMessage(), e));
        final String aeronText = settings.text(AERON_DIR, "");
        aeronDir = aeronText.isEmpty() ? "" : path(AERON_DIR, "").toString();
        final String[] names = aeronText.isEmpty() ? null : new File(aeronDir).list();
        if (null != names && names.length > 0 && !new File(aeronDir, CncFileDescriptor.CNC_FILE).exists())
        {
            throw new GatewayConfigurationException(AERON_DIR + "='" + aeronDir + "' holds " + names[0] +
                ", which is no media driver's, and is wiped at every start: give it a directory of its own");
        }
        http = httpSettings();
        drain();
        itch = ItchSettings.of(properties);
        for (final String key : List.of(ItchSettings.DESTINATIONS, AERON_DIR, CONSUMER, FOLLOWER_KEY))
        {
            if (null == members && !settings.text(key, "").isEmpty())
            {
                throw new GatewayConfigurationException(key + " has no effect without " + MEMBERS + ": remove it");
            }
        }
        alertsMax = settings.number(ALERTS_MAX, 1_000_000, 0, 100_000_000, "1 to 100000000");
        users = users();
        requireTlsForTokens();
        notifier = notifier();
        feeds = settings.text(FEEDS, "").isEmpty() ? FeedsFile.NONE : FeedsFile.read(path(FEEDS, ""));
        credentials = followerCredentials();
        return this;
    }

    private ArchiveCredentials followerCredentials()
    {
        return Settings.parsed(
            () -> ArchiveCredentials.ofFollower(
                properties.getProperty(FOLLOWER_KEY, System.getenv(ArchiveCredentials.FOLLOWER_KEY_VARIABLE))),
            e -> new GatewayConfigurationException(
                FOLLOWER_KEY + " or " + ArchiveCredentials.FOLLOWER_KEY_VARIABLE + ": " + e.getMessage(), e));
    }

    ArchiveCredentials credentials()
    {
        return credentials;
    }

    Duration drain()
    {
        final long ms = Units.time(settings.text(DRAIN, "2s"), TimeUnit.MILLISECONDS, 6, "ms", "s", "m");
        settings.check(Units.MALFORMED != ms, DRAIN, "a time such as 500ms or 20s");
        return Duration.ofMillis(ms);
    }

    private HttpSettings httpSettings()
    {
        final boolean isSelfSigned = settings.bool(TLS_SELF_SIGNED, "false");
        return new HttpSettings(httpHost(), settings.number(HTTP_PORT, 0, 0, 65_535, "0 (any free port) to 65535"),
            tls(isSelfSigned), isSelfSigned,
            TimeUnit.SECONDS.toMillis(
                settings.number(STALE_SECONDS_MAX, 60, 0, Integer.MAX_VALUE, "0 or more seconds")),
            new HttpSettings.Limits(limit(CONNECTIONS_MAX, 1_000), limit(REQUESTS_PER_SECOND, 100),
                limit(USER_REQUESTS_PER_SECOND, 100), limit(SUBSCRIPTIONS_MAX, 10_000),
                limit(MESSAGES_PER_SECOND, 100)));
    }

    private SslContext tls(final boolean isSelfSigned)
    {
        final boolean hasFiles = !settings.text(TLS_CERTIFICATE, "").isEmpty();
        if (hasFiles == settings.text(TLS_KEY, "").isEmpty() || hasFiles && isSelfSigned)
        {
            throw new GatewayConfigurationException(TLS_CERTIFICATE + "='" + settings.text(TLS_CERTIFICATE, "") +
                "' and " + TLS_KEY + "='" + settings.text(TLS_KEY, "") + "': expected both or none, and none with " +
                TLS_SELF_SIGNED + "=true");
        }
        return hasFiles ? Certificates.ofFiles(path(TLS_CERTIFICATE, ""), path(TLS_KEY, "")) :
            isSelfSigned ? Certificates.selfSigned(dataDir, httpHost()) : null;
    }

    private void requireTlsForTokens()
    {
        final boolean isBehindProxy = settings.bool(TLS_PROXY, "false");
        final boolean isExposed = null == http.tls() && !isBehindProxy && null != users &&
            !UncheckedIo.call(() -> InetAddress.getByName(httpHost())).isLoopbackAddress();
        if (isExposed)
        {
            throw new GatewayConfigurationException("the tokens of " + USERS + " would cross the network in clear: " +
                "set " + TLS_CERTIFICATE + ", or " + TLS_PROXY + "=true if a proxy ends TLS");
        }
    }

    private Users users()
    {
        if (settings.text(USERS, "").isEmpty())
        {
            return null;
        }
        return UncheckedIo.call(() -> Users.read(path(USERS, "")),
            e -> new GatewayConfigurationException(
                USERS + "='" + settings.text(USERS, "") + "' cannot be read: " + reason(e), e));
    }

    /** Null where nobody may have alerts. */
    private NotifierSettings notifier()
    {
        final String url = settings.text(ALERTS_URL, "");
        final String networks = settings.text(WEBHOOK_NETWORKS, "");
        if (!settings.text(NOTIFIER, "").isEmpty())
        {
            final NotifierSettings read = NotifierSettings.read(path(NOTIFIER, ""));
            settings.check(networks.isEmpty(), WEBHOOK_NETWORKS,
                "nothing, as there is a notifier's file: move the networks into its key webhooks.allowed");
            settings.check(url.isEmpty() || url.equals(read.database()), ALERTS_URL,
                "the same text as the key database of the notifier's file, as a trigger and its messages are stored " +
                "together");
            return read;
        }
        if (null == users)
        {
            settings.check(
                url.isEmpty(), ALERTS_URL, "nothing, as nobody may have alerts without " + USERS + " or " + NOTIFIER);
            return null;
        }
        settings.check(Poster.areNetworks(networks), WEBHOOK_NETWORKS, "networks such as 10.1.0.0/16,fd00::/8");
        return url.isEmpty() ? AlertDesk.ownNotifier(dataDir, Map.of("webhooks.allowed", networks)) :
            NotifierSettings.of(Map.of("database", url, "webhooks.allowed", networks));
    }

    /**
     * Opens the alerts and their notifier, once concluded.
     *
     * @return {@link AlertAccess#NONE} where nobody may have any.
     */
    AlertAccess openAlerts(final Republisher republisher, final SharedAlerts.Venue venue)
    {
        if (null == notifier)
        {
            return AlertAccess.NONE;
        }

        final boolean isShared = !settings.text(ALERTS_URL, "").isEmpty();
        if (isShared ? AlertMigration.isDue(dataDir) : AlertMigration.isDone(dataDir))
        {
            throw new GatewayConfigurationException(DATA_DIR + "='" + dataDir + (isShared ?
                "' has alerts, which " + ALERTS_URL +
                " would leave behind: run 'gavel alerts migrate', or delete alerts.dat there" :
                "' has had its alerts migrated, and they would trigger again: set " + ALERTS_URL +
                ", or delete alerts.migrated there"));
        }
        final Notifier opened = Notifier.open(notifier);
        try
        {
            opened.start().api().offer(Set.of(Topic.ALERT));
            return new AlertAccess(Objects.requireNonNullElse(users, Users.none()).and(opened.passes()),
                isShared ? new SharedAlerts(opened, alertsMax, republisher, venue) :
                new AlertDesk(dataDir, alertsMax, opened), opened);
        }
        catch (final IOException e)
        {
            opened.close();
            throw new GatewayConfigurationException(
                "the alerts in " + DATA_DIR + "='" + dataDir + "' cannot be opened: " + reason(e), e);
        }
        catch (final RuntimeException e)
        {
            opened.close();
            throw e;
        }
    }

    private int limit(final String key, final int missing)
    {
        return settings.number(key, missing, 0, 1_000_000, "0 (any number) to 1000000");
    }

    private static long historyBytes(final String text)
    {
        return Settings.parsed(() -> text.isEmpty() ? Retention.NOT_GIVEN : Retention.parseSize(text),
            e -> new GatewayConfigurationException(HISTORY_SIZE + "=" + e.getMessage(), e));
    }

    private void checkUrl(final String key)
    {
        final String url = settings.text(key, "");
        settings.check(url.isEmpty() || url.startsWith("jdbc:postgresql:"), key,
            "jdbc:postgresql://host/database?user=name");
        if (url.toLowerCase(Locale.ROOT).contains("password="))
        {
            throw new GatewayConfigurationException(key + " has a password, which others could read: put it " +
                "into ~/.pgpass, or into the file that the environment's PGPASSFILE names");
        }
    }

    private Path path(final String key, final String missing)
    {
        settings.check(!settings.text(key, missing).isEmpty(), key, "a directory");
        return settings.path(key, missing).toAbsolutePath();
    }

    /** What the exceptions of the file system leave out of their messages. */
    static String reason(final IOException e)
    {
        return e.getClass().getSimpleName().replace("Exception", "") + ": " + e.getMessage();
    }

    /**
     * Sets a value in place of the file's.
     *
     * @throws GatewayConfigurationException where the key is not known.
     */
    public GatewayContext set(final String key, final String value)
    {
        if (!KEYS.contains(key))
        {
            throw unknownKey("key", key);
        }
        properties.setProperty(key, value);
        return this;
    }

    /** The venue: its nodes, once concluded; null where it follows other venues alone. */
    public Members members()
    {
        return members;
    }

    /** Address to serve HTTP on: 127.0.0.1 by default. */
    public String httpHost()
    {
        return settings.text(HTTP_HOST, "127.0.0.1");
    }

    /** Port to serve HTTP on: 0 for any that is free, once concluded. */
    public int httpPort()
    {
        return http.port();
    }

    /** Where to serve metrics, once concluded: nowhere if the port is 0. */
    InetSocketAddress metricsAddress()
    {
        return metricsAddress;
    }

    /** The other venues, once concluded. */
    FeedsFile feeds()
    {
        return feeds;
    }

    /** How to serve, once concluded. */
    HttpSettings http()
    {
        return http;
    }

    /** The ITCH feed, once concluded. */
    ItchSettings itch()
    {
        return itch;
    }

    /** Days that trades are kept for, once concluded: 0 for ever. */
    public int historyDays()
    {
        return historyDays;
    }

    /** What the operator has set of the history's limits, once concluded. */
    Retention historyRetention()
    {
        return new Retention(properties.containsKey(HISTORY_DAYS) ? historyDays : Retention.NOT_GIVEN, historyBytes);
    }

    /** The history's database; empty for a file in the data directory. */
    public String historyUrl()
    {
        return settings.text(HISTORY_URL, "");
    }

    /** Directory of the checkpoint and the history: there and writable, once concluded. */
    public Path dataDir()
    {
        return dataDir;
    }

    /** Null where it has no name. */
    String consumer()
    {
        return consumer;
    }

    /** Directory of the media driver: an absolute path, once concluded; empty for a new one at each start. */
    public String aeronDir()
    {
        return aeronDir;
    }

    /** Sets the time of day; the system's by default. Timeouts do not use it, and events have the log's time. */
    public GatewayContext clock(final Clock timeOfDay)
    {
        clock = timeOfDay;
        return this;
    }

    public Clock clock()
    {
        return clock;
    }

    /**
     * Sets the clock that candles and averages follow while the venue has no events. For nodes it is the time of day by
     * default. A venue in this process has a time of its own, so without this call only its events move them on.
     */
    public GatewayContext venueClock(final Clock ofVenue)
    {
        venueClock = ofVenue;
        return this;
    }

    /** Null where there is none. */
    Clock venueClock()
    {
        return null == venueClock && null == events() ? clock : venueClock;
    }

    /** Follows a venue in this process from its first event, in place of nodes. It needs a blank data directory. */
    public GatewayContext events(final EventSource source)
    {
        events = source;
        return this;
    }

    /** Null where the events come from nodes. */
    EventSource events()
    {
        return events;
    }
}
