package io.gavel.notifier;

import io.gavel.database.Database;
import io.gavel.database.PostgresDatabase;
import io.gavel.database.SqliteDatabase;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.settings.Settings;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How a notifier runs. All processes that share its database are given the same settings. */
public final class NotifierSettings
{
    /** The keys of its file. */
    public static final List<String> KEYS =
        List.of("database", "name", "public.url", "mail.host", "mail.port", "mail.tls",
        "mail.user", "mail.password.file", "mail.ca.file", "mail.from", "mail.rate", "push.contact", "push.rate",
        "webhooks.allowed", "webhooks.rate", "mailbox", "digest.seconds", "retry.ms", "mail.ehlo", "mail.oauth.url",
        "mail.oauth.client", "mail.oauth.scope", "mail.oauth.refresh.file", "proxy.url", "proxy.user",
        "proxy.password.file");

    private static final String POSTGRES = "jdbc:postgresql:";
    private static final int RATE_MAX = 100_000;

    private final String database;
    private final String name;
    private final String pushContact;
    private final String allowedNetworks;
    private final MailServer mailServer;
    private final HttpProxy proxy;
    private final Set<Channel> mailbox = EnumSet.noneOf(Channel.class);
    private final Map<Channel, Integer> rates;
    private final long digestMs;
    private final long firstPauseMs;
    private volatile String publicUrl;

    private NotifierSettings(final Map<String, String> values, final Path directory, final String source)
    {
        for (final String key : values.keySet())
        {
            if (!KEYS.contains(key))
            {
                throw new GatewayConfigurationException(
                    source + ": key '" + key + "' is not known: expected one of " + String.join(", ", KEYS));
            }
        }
        final Settings settings = new Settings(values::get, (key, value, fault, expected) ->
            new GatewayConfigurationException(source + ": " + key + "='" +
            String.valueOf(value).replaceFirst("//.*@", "//...@") + "': expected " + expected));
        final String given = settings.text("database", "");
        settings.check(
            given.startsWith(POSTGRES) || !given.isEmpty() && !given.matches("(jdbc|postgres\\w*):.*"), "database",
            "jdbc:postgresql://host/database?user=name, or the name of a file");
        database = given.startsWith(POSTGRES) ? given :
            directory.resolve(settings.path("database", "")).toAbsolutePath().toString();
        name = settings.text("name", "Gavel");
        settings.check(!name.isEmpty() && name.equals(Texts.line(name, 40)), "name", "one line of 1 to 40 characters");
        for (final String channel : settings.text("mailbox", "").toUpperCase(Locale.ROOT).split("\\h*,\\h*"))
        {
            settings.check(channel.matches("EMAIL|PUSH|"), "mailbox", "EMAIL, PUSH, or both with a comma");
            Stream.of(channel).filter(each -> !each.isEmpty()).map(Channel::valueOf).forEach(mailbox::add);
        }
        mailServer = mailServer(settings, values.keySet(), directory);
        publicUrl = settings.text("public.url", "").replaceFirst("/+$", "");
        settings.check(publicUrl.isEmpty() ? null == mailServer :
            publicUrl.matches(
            "(https://[\\w.\\[\\]:-]+|http://(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?)(/[\\w./-]*)?") ||
            null == mailServer && publicUrl.matches("http://[\\w.\\[\\]:/-]+"), "public.url",
            "the address at which people reach the gateway, for the links in mails, such as https://api.example.com");
        pushContact = settings.text("push.contact", "");
        settings.check(pushContact.matches("(mailto:[\\w.+-]+@[\\w.-]+|https://[\\w./:-]+)?"), "push.contact",
            "how a push service reaches you, such as mailto:operations@example.com");
        allowedNetworks = settings.text("webhooks.allowed", "");
        settings.check(
            Poster.areNetworks(allowedNetworks), "webhooks.allowed", "networks such as 10.1.0.0/16,fd00::/8");
        rates = Map.of(Channel.EMAIL, settings.number("mail.rate", 20, 1, RATE_MAX), Channel.PUSH,
            settings.number("push.rate", 200, 1, RATE_MAX), Channel.WEBHOOK,
            settings.number("webhooks.rate", 5_000, 1, RATE_MAX));
        digestMs = 1_000L * settings.number("digest.seconds", 60, 0, 86_400);
        firstPauseMs = settings.number("retry.ms", 1_000, 0, 3_600_000);
        proxy = hasAny(settings, "proxy.") ? new HttpProxy(settings, directory) : null;
    }

    static boolean hasAny(final Settings settings, final String prefix)
    {
        return KEYS.stream().anyMatch(key -> key.startsWith(prefix) && !settings.text(key, "").isEmpty());
    }

    private MailServer mailServer(final Settings settings, final Set<String> keys, final Path directory)
    {
        if (settings.text("mail.host", "").isEmpty())
        {
            settings.check(keys.stream().noneMatch(key -> key.startsWith("mail.") && !"mail.rate".equals(key) &&
                !settings.text(key, "").isEmpty()), "mail.host", "the mail server, as other keys of mail are set");
            return null;
        }
        settings.check(!mailbox.contains(Channel.EMAIL), "mailbox", "no EMAIL, as mail.host is set");
        return MailServer.of(settings, directory);
    }

    /**
     * Reads a properties file. The files that it names are relative to it.
     *
     * @throws GatewayConfigurationException with one line that names the file, the key, and what is expected.
     */
    public static NotifierSettings read(final Path file)
    {
        final Properties properties = Settings.read("the notifier's file", file, GatewayConfigurationException::new);
        final Map<String, String> values =
            properties.stringPropertyNames().stream().collect(Collectors.toMap(key -> key, properties::getProperty));
        if (values.getOrDefault("database", "").toLowerCase(Locale.ROOT).contains("password="))
        {
            throw new GatewayConfigurationException(file + ": database has a password, which others could read: " +
                "put it into ~/.pgpass, or into the file that the environment's PGPASSFILE names");
        }
        return new NotifierSettings(values, file.toAbsolutePath().getParent(), file.toString());
    }

    /** The same from keys and values. Files are relative to the working directory. */
    public static NotifierSettings of(final Map<String, String> values)
    {
        return new NotifierSettings(values, Path.of(""), "the notifier");
    }

    /** Sets where people reach the routes, for a server that learns its port when it starts. */
    public void publicUrl(final String url)
    {
        publicUrl = url.replaceFirst("/+$", "");
    }

    /** Empty where it is not set. */
    public String publicUrl()
    {
        return publicUrl;
    }

    /** The URL of PostgreSQL, or the absolute path of a file. */
    public String database()
    {
        return database;
    }

    /** Whether processes on several hosts can share it. */
    public boolean isPostgres()
    {
        return database.startsWith(POSTGRES);
    }

    /** The channels that people can choose. */
    public Set<Channel> channels()
    {
        final Set<Channel> channels = EnumSet.of(Channel.WEBHOOK);
        channels.addAll(mailbox);
        channels.addAll(null == mailServer ? Set.of() : Set.of(Channel.EMAIL));
        channels.addAll(pushContact.isEmpty() ? Set.of() : Set.of(Channel.PUSH));
        return channels;
    }

    Database openDatabase()
    {
        return isPostgres() ? new PostgresDatabase(database) : new SqliteDatabase(Path.of(database));
    }

    String name()
    {
        return name;
    }

    String pushContact()
    {
        return pushContact;
    }

    String allowedNetworks()
    {
        return allowedNetworks;
    }

    /** Null for none. */
    HttpProxy proxy()
    {
        return proxy;
    }

    MailServer mailServer()
    {
        return mailServer;
    }

    Set<Channel> mailbox()
    {
        return mailbox;
    }

    int rate(final Channel channel)
    {
        return rates.get(channel);
    }

    long digestMs()
    {
        return digestMs;
    }

    long firstPauseMs()
    {
        return firstPauseMs;
    }
}
