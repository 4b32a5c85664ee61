package io.gavel.ops.console;

import io.gavel.factor.FactorSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Secrets;
import io.gavel.settings.Settings;
import picocli.CommandLine.Option;

import java.net.URI;
import java.nio.file.Path;

/** The console's options for second factors. */
final class FactorOptions
{
    @Option(names = "--factor-key-file", paramLabel = "FILE",
        description = "A key of 32 or more characters. It turns second factors on, and needs --own-password-file.")
    private Path keyFile;

    @Option(names = "--factor-origin", paramLabel = "URL",
        description = "The console's address in people's browsers. Without it, there are no passkeys.")
    private URI origin;

    @Option(names = "--factor-database", paramLabel = "JDBC-URL",
        description = "PostgreSQL, where several consoles share the second factors (default: a file in --data).")
    private String database;

    @Option(names = "--factor-peers", paramLabel = "FILE",
        description = "The other consoles' https addresses, one on a line. They need the same key, and keep copies " +
        "of each other's second factors.")
    private Path peers;

    void applyTo(final Console.Settings settings)
    {
        if (keyFile == null && origin == null && database == null && peers == null)
        {
            return;
        }
        if (keyFile == null || settings.ownPassword == null)
        {
            throw wrong("they need --factor-key-file and --own-password-file");
        }
        if (database != null && !database.startsWith("jdbc:postgresql:"))
        {
            throw wrong("--factor-database must begin with jdbc:postgresql:");
        }
        final String key = new String(Secrets.fromFile(keyFile)).strip();
        settings.factors = Settings.parsed(() -> new FactorSettings(key, origin), e -> wrong(e.getMessage()));
        settings.factorDatabase = database;
        settings.factorPeers = peers;
    }

    private static CommandFailure wrong(final String why)
    {
        return new CommandFailure("second factors: " + why, Errors.WRONG_ARGUMENT, null);
    }
}
