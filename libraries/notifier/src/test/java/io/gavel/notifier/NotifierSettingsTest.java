package io.gavel.notifier;

import io.gavel.settings.GatewayConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NotifierSettingsTest
{
    private static final String MAIL =
        "database=n.db;mail.host=mail;mail.from=a@example.com;public.url=https://example.com;";

    @TempDir
    private Path directory;

    private NotifierSettings read(final String lines) throws IOException
    {
        return NotifierSettings.read(
            Files.writeString(directory.resolve("notifier.properties"), lines.replace(";", "\r\n")));
    }

    @Test
    void shouldReadAFileAsAnEditorSavesIt() throws IOException
    {
        final NotifierSettings settings =
            read("\ufeff# notices;database = data/n.db ;mailbox=email, push;public.url=http://demo:8091/;");

        assertEquals(directory.resolve("data/n.db").toString(), settings.database());
        assertEquals(EnumSet.allOf(Channel.class), settings.channels());
        assertEquals("http://demo:8091", settings.publicUrl());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "name=x | database=''",
        "database=postgres://host/db | expected jdbc:postgresql",
        "database=jdbc:postgresql://host/db?password=x | PGPASSFILE",
        "database=n.db  # checked | put the comment on a line of its own",
        "database=n.db;mail.hots=x | key 'mail.hots' is not known",
        "database=n.db;mail.from=a@example.com | mail.host=''",
        "database=n.db;webhooks.allowed=inside | expected networks",
        "database=n.db;push.contact=a@example.com | mailto:",
        "database=n.db;mail.host=mail;mail.from=a@example.com;public.url=http://example.com | https://api.example.com",
        MAIL + "mail.user=gavel | mail.password.file=''",
        MAIL + "mail.user=gavel;mail.password.file=none | a file that can be read",
        MAIL + "mail.user=gavel;mail.password.file=none;mail.tls=none | as a password is sent",
        MAIL + "mail.ca.file=notifier.properties | a PEM file",
        MAIL + "mail.ehlo=my host | this host's name",
        MAIL + "mail.oauth.client=id | the mailbox that sends",
        MAIL + "mail.user=a;mail.password.file=notifier.properties;mail.oauth.url=http://a.example/ | https://HOST",
        "database=n.db;proxy.url=http://a:secret@proxy:3128 | proxy.url='http://...@proxy:3128'",
        "database=n.db;proxy.url=http://proxy:3128;proxy.user=a | both proxy.user and",
        MAIL + "mailbox=EMAIL | as mail.host is set",
        MAIL + "mail.rate=0 | from 1 to"})
    void shouldNameTheMistake(final String lines, final String expected)
        {
        final String message = assertThrows(GatewayConfigurationException.class, () -> read(lines)).getMessage();
        assertTrue(message.contains("notifier.properties") && message.contains(expected), message);
    }
}
