package io.gavel.notifier;

import io.gavel.names.JvmNames;
import io.gavel.settings.Settings;
import jakarta.mail.internet.AddressException;
import jakarta.mail.internet.InternetAddress;

import java.io.UnsupportedEncodingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;

/**
 * The operator's mail server, and how to log on there.
 *
 * @param user       null for no logon.
 * @param oauth      null where the password itself logs on.
 * @param properties for Angus Mail.
 */
record MailServer(String host, int port, String user, String password, MailTokens.Grant oauth, InternetAddress from,
    Properties properties)
{
    private static final String PREFIX = "mail.smtp.";

    /** Reads the keys that begin with {@code mail.}. Files are relative to a directory. */
    static MailServer of(final Settings settings, final Path directory)
    {
        final String tls = settings.text("mail.tls", "starttls").toLowerCase(Locale.ROOT);
        settings.check(List.of("starttls", "implicit", "none").contains(tls), "mail.tls", "starttls, implicit or none");
        final String user = settings.text("mail.user", "");
        settings.check(
            user.isEmpty() || !"none".equals(tls), "mail.tls", "starttls or implicit, as a password is sent");
        settings.check(user.isEmpty() == settings.text("mail.password.file", "").isEmpty(), "mail.password.file",
            "both mail.user and a file with its password, or neither");

        final Properties properties = new Properties();
        properties.putAll(
            Map.of(PREFIX + "connectiontimeout", "10000", PREFIX + "timeout", "120000", PREFIX + "quitwait", "false",
            PREFIX + "auth", Boolean.toString(!user.isEmpty()), PREFIX + "ssl.checkserveridentity", "true",
            PREFIX + "starttls.enable", Boolean.toString("starttls".equals(tls)),
            PREFIX + "starttls.required", Boolean.toString("starttls".equals(tls)),
            PREFIX + "ssl.enable", Boolean.toString("implicit".equals(tls)), PREFIX + "socketFactory.fallback",
            "false"));
        if (!settings.text("mail.ca.file", "").isEmpty())
        {
            settings.check(!"none".equals(tls), "mail.ca.file", "no such file without TLS");
            properties.put(PREFIX + "ssl.socketFactory",
                settings.trusting("mail.ca.file", directory).getSocketFactory());
        }
        final String ownName = settings.text("mail.ehlo", "");
        settings.check(ownName.matches("[A-Za-z0-9.-]{0,253}|\\[(IPv6:)?[\\p{XDigit}.:]+]"), "mail.ehlo",
            "this host's name, such as gateway.example.com");
        // Where it is empty, the library asks the system.
        properties.put(PREFIX + "localhost", ownName);
        final String password =
            user.isEmpty() ? null : settings.secret("mail.password.file", directory);
        final boolean hasOauth = NotifierSettings.hasAny(settings, "mail.oauth.");
        if (hasOauth)
        {
            settings.check(!user.isEmpty(), "mail.user", "the mailbox that sends, as keys of mail.oauth are set");
            properties.put(PREFIX + "auth.mechanisms", "XOAUTH2");
        }
        JvmNames.expect("smtp://" + settings.text("mail.host", ""));
        return new MailServer(settings.text("mail.host", ""),
            settings.number("mail.port", "starttls".equals(tls) ? 587 : "implicit".equals(tls) ? 465 : 25, 1, 65_535),
            user.isEmpty() ? null : user, password,
            hasOauth ? MailTokens.Grant.of(settings, directory, password) : null, from(settings), properties);
    }

    private static InternetAddress from(final Settings settings)
    {
        try
        {
            final InternetAddress given = new InternetAddress(settings.text("mail.from", ""), true);
            // The name is encoded only where it is set apart.
            return new InternetAddress(given.getAddress(), given.getPersonal(), "UTF-8");
        }
        catch (final AddressException | UnsupportedEncodingException e)
        {
            throw settings.wrong("mail.from", "the sender, such as Gavel <notices@example.com>");
        }
    }

    /** Without the password. */
    @Override
    public String toString()
    {
        return host + ":" + port;
    }
}
