package io.gavel.broker.web;

import io.gavel.broker.BrokerSettings;
import io.gavel.client.GavelClient;
import io.gavel.factor.FactorSettings;
import io.gavel.notifier.NotifierSettings;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;
import io.gavel.text.TextFile;
import io.gavel.tls.ServedCertificate;
import io.gavel.venue.OrderParties;
import io.gavel.venue.OrderParties.Capacity;
import io.gavel.venue.OrderParties.Kind;
import io.gavel.venue.OrderParties.Party;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Reads a broker's settings. Paths count from the file's folder, and secrets are in files of their own. */
public final class SettingsFile
{
    private static final int PORT_DEFAULT = 8060;
    private static final int PORT_MAX = 65_535;
    private static final int STAFF_SECRET_LENGTH_MIN = 32;

    private final Path file;
    private final Properties values;
    private final Settings reader;
    private final Set<String> known = new TreeSet<>(List.of("database", "host", "port", "proxies",
        "password.iterations", "requests.per.second", "staff.secret.file", "tls.keystore", "tls.password.file",
        "connections.per.address", "factor.key.file", "factor.origin", "factor.required", "notifier", "venues"));

    private SettingsFile(final Path file) throws IOException
    {
        this.file = file;
        values = TextFile.properties(file);
        reader = new Settings(key -> has(key) ? text(key) : null, (key, value, fault, expected) ->
            wrong(key, value.isEmpty() ? "a value is missing" : "expected " + expected + ", not '" + value + "'"));
    }

    /**
     * Reads the file, and those that it names.
     *
     * @throws IllegalArgumentException where a key is unknown, missing or wrong.
     */
    public static ServerSettings read(final Path file) throws IOException
    {
        return new SettingsFile(file).settings();
    }

    private ServerSettings settings() throws IOException
    {
        final List<String> venues = List.of(text("venues").split("[\\s,]+"));
        refuseUnknownKeys(venues);

        final ServerSettings settings = new ServerSettings();
        final String database = has("database") ? text("database") : "broker.db";
        settings.database = database.startsWith("jdbc:") ? database : "jdbc:sqlite:" + file.resolveSibling(database);
        settings.notifier = has("notifier") ? notifier(settings.database) : null;
        settings.isFactorRequired = reader.bool("factor.required", "false");
        settings.factors =
            settings.isFactorRequired || has("factor.key.file") || has("factor.origin") ? factors() : null;
        settings.host = has("host") ? text("host") : settings.host;
        settings.port = reader.number("port", PORT_DEFAULT, 0, PORT_MAX);
        settings.proxies = has("proxies") ? addresses("proxies") : Set.of();
        settings.tls = has("tls.keystore") || has("tls.password.file") ? tls() : null;
        if (settings.tls == null && settings.proxies.isEmpty() && !isLoopback(settings.host))
        {
            throw wrong("host", settings.host + " would let passwords cross the network unencrypted: set " +
                "tls.keystore and tls.password.file. If a proxy ends TLS, name it in proxies");
        }
        settings.connectionsPerAddress =
            reader.number("connections.per.address", settings.connectionsPerAddress, 1, Port.CONNECTIONS_MAX);
        settings.requestsPerSecond = reader.number("requests.per.second", settings.requestsPerSecond, 1, 1_000_000);
        settings.passwordIterations = reader.number("password.iterations", settings.passwordIterations, 1, 10_000_000);
        settings.staffSecret = secret("staff.secret.file");
        if (settings.staffSecret.length() < STAFF_SECRET_LENGTH_MIN || !settings.staffSecret.matches("[!-~]+"))
        {
            throw wrong("staff.secret.file", "expected a file with " + STAFF_SECRET_LENGTH_MIN +
                " or more ASCII characters without spaces, as from openssl rand -hex 32");
        }
        for (final String name : venues)
        {
            settings.venues.add(venue(name));
            settings.marketData.put(name, marketData(name));
            if (has(name + ".short.code"))
            {
                settings.parties.put(name, parties(name + ".short.code"));
            }
        }
        return settings;
    }

    private void refuseUnknownKeys(final List<String> venues)
    {
        venues.forEach(venue -> Stream.of("members", "trust", "participant", "password.file", "account", "gateway",
            "api.key", "api.secret.file", "market.data", "short.code").forEach(key -> known.add(venue + "." + key)));
        for (final String key : values.stringPropertyNames())
        {
            if (!known.contains(key))
            {
                throw wrong(key, "unknown key: expected one of " + String.join(", ", known));
            }
        }
    }

    private BrokerSettings.Venue venue(final String name) throws IOException
    {
        final String members = text(name + ".members");
        if (!Stream.of(members.split(",")).allMatch(member -> member.strip().matches("\\S+:[0-9]{1,5}")))
        {
            throw wrong(name + ".members", "expected HOST:PORT or tls://HOST:PORT, with commas between them");
        }
        final String participant = text(name + ".participant");
        final String password = secret(name + ".password.file");
        final Path trust = has(name + ".trust") ? path(name + ".trust") : null;
        final Supplier<GavelClient.Context> logon = () ->
        {
            final GavelClient.Context context =
                new GavelClient.Context().members(members).participant(participant).password(password.toCharArray());
            return trust == null ? context : context.trust(trust);
        };
        // What the SDK refuses is refused now, and not at each connect.
        logon.get();

        final boolean hasGateway = has(name + ".gateway") || has(name + ".api.key") || has(name + ".api.secret.file");
        final BrokerSettings.Gateway gateway = !hasGateway ? null : new BrokerSettings.Gateway(
            url(name + ".gateway"), text(name + ".api.key"), secret(name + ".api.secret.file"), marketData(name));
        return new BrokerSettings.Venue(name, logon,
            reader.number(name + ".account", 1, Long.MAX_VALUE, "a whole number from 1"), gateway);
    }

    // The customer decides to invest, and the router how to execute.
    private OrderParties parties(final String key)
    {
        final Party router = new Party(reader.number(key, 0, 4, BrokerSettings.CLIENT_CODE_BASE - 1), Kind.ALGORITHM);
        return OrderParties.NONE.withCapacity(Capacity.AGENCY).withDecisionMaker(Party.NONE).withExecutor(router)
            .withAlgorithmic(true);
    }

    private URI marketData(final String name)
    {
        final boolean isOfGateway = has(name + ".gateway") && !has(name + ".market.data");
        return url(name + (isOfGateway ? ".gateway" : ".market.data"));
    }

    private NotifierSettings notifier(final String ownDatabase)
    {
        final NotifierSettings notifier;
        try
        {
            notifier = NotifierSettings.read(path("notifier"));
        }
        catch (final GatewayConfigurationException e)
        {
            throw wrong("notifier", e.getMessage());
        }
        final String own = ownDatabase.replaceFirst("^jdbc:sqlite:", "");
        if (notifier.isPostgres() ? own.equals(notifier.database()) :
            Path.of(own).toAbsolutePath().normalize().equals(Path.of(notifier.database()).normalize()))
        {
            throw wrong("notifier", "its database is the broker's: expected a file or a schema of its own");
        }
        return notifier;
    }

    private FactorSettings factors() throws IOException
    {
        final String key = TextFile.strip(secret("factor.key.file"));
        final URI origin = has("factor.origin") ? url("factor.origin") : null;
        final String atFault = key.length() < FactorSettings.KEY_LENGTH_MIN ? "factor.key.file" : "factor.origin";
        return Settings.parsed(() -> new FactorSettings(key, origin), e -> wrong(atFault, e.getMessage()));
    }

    private boolean isLoopback(final String host)
    {
        try
        {
            return InetAddress.getByName(host).isLoopbackAddress();
        }
        catch (final UnknownHostException e)
        {
            throw wrong("host", "expected a name or an address of this machine");
        }
    }

    private SSLContext tls() throws IOException
    {
        final Path keyStore = path("tls.keystore");
        final char[] password = secret("tls.password.file").toCharArray();
        try
        {
            return ServedCertificate.follow(
                List.of(keyStore), () -> KeyStore.getInstance(keyStore.toFile(), password), password, null);
        }
        catch (final GeneralSecurityException | IOException e)
        {
            throw wrong("tls.keystore", "expected a PKCS #12 file that opens by tls.password.file: " + e.getMessage());
        }
    }

    private boolean has(final String key)
    {
        return values.containsKey(key);
    }

    private String text(final String key)
    {
        final String text = TextFile.strip(values.getProperty(key, ""));
        if (text.isEmpty())
        {
            throw wrong(key, "a value is missing");
        }
        if (text.startsWith("\"") || text.startsWith("'"))
        {
            throw wrong(key, "write the value without quotes");
        }
        return text;
    }

    private URI url(final String key)
    {
        final String text = text(key);
        if (!text.matches("https?://([A-Za-z0-9.-]+|\\[[0-9A-Fa-f:]+])(:[0-9]{1,5})?/?") ||
            URI.create(text).getPort() > PORT_MAX)
        {
            throw wrong(key, "expected http://HOST:PORT or https://HOST:PORT");
        }
        return URI.create(text.replaceFirst("/$", ""));
    }

    private Set<String> addresses(final String key)
    {
        final Set<String> addresses = new HashSet<>();
        for (final String host : text(key).split("[\\s,]+"))
        {
            try
            {
                addresses.add(InetAddress.getByName(host).getHostAddress());
            }
            catch (final UnknownHostException e)
            {
                throw wrong(key, "expected addresses or known hosts, with commas between them: " + e.getMessage());
            }
        }
        return addresses;
    }

    private Path path(final String key)
    {
        final Path path = file.resolveSibling(text(key));
        if (!Files.isReadable(path))
        {
            throw wrong(key, "can't read " + path);
        }
        return path;
    }

    private String secret(final String key) throws IOException
    {
        return Optional.of(TextFile.password(path(key))).filter(line -> !line.isBlank())
            .orElseThrow(() -> wrong(key, "the first line of that file is empty"));
    }

    private IllegalArgumentException wrong(final String key, final String why)
    {
        return new IllegalArgumentException(file + ": " + key + ": " + why);
    }
}
