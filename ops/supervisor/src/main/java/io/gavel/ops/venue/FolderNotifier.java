package io.gavel.ops.venue;

import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/** The notifier's settings in a machine's folder, which {@code up} gives to both gateways and to the console. */
final class FolderNotifier
{
    static final String FILE_NAME = "notifier.properties";

    private static final String MAIL_AND_PUSH = String.join("\n",
        "# For e-mail, name your mail server:",
        "#mail.host=smtp.example.com",
        "#mail.port=587",
        "#mail.user=gavel",
        "#mail.password.file=secrets/mail.password",
        "#mail.ca.file=mail-authority.pem",
        "#mail.from=gavel@example.com",
        "# For push messages, say how a push service can reach you:",
        "#push.contact=mailto:operations@example.com", "");

    private FolderNotifier()
    {
    }

    /** Machines that share a venue need a database that only the operator can name. */
    static void write(final VenueFolder folder, final URI clientGateway, final boolean isAlone) throws IOException
    {
        final String database = isAlone ? "database=data/notifier.db\n" :
            "# Notifications are off until all machines name one PostgreSQL database here.\n" +
            "# Give each gateway.properties the same one as gavel.gateway.alerts.url.\n" +
            "#database=jdbc:postgresql://database.example.com/gavel?user=gavel\n";
        Secrets.write(file(folder), "# How the venue notifies people. docs/operating/notifier.md lists all keys.\n" +
            database + "# Where people reach the client gateway. Links in e-mails begin with it.\n" +
            "public.url=" + clientGateway.getScheme() + "://" + clientGateway.getAuthority() + "\n" + MAIL_AND_PUSH);
    }

    /** Lets links lead to the client gateway's new address, unless the operator has named another than loopback. */
    static void leaveLoopback(final VenueFolder folder, final String host) throws IOException
    {
        if (Files.exists(file(folder)))
        {
            final String url = TextFile.properties(file(folder)).getProperty("public.url", "").strip();
            VenueFolder.rewrite(file(folder), Map.of("public.url", LoopbackExit.withTls(url, host)));
        }
    }

    /** Gives a new machine the file of another, if that has one. */
    static void copy(final VenueFolder model, final VenueFolder folder) throws IOException
    {
        if (Files.exists(file(model)))
        {
            Secrets.write(file(folder), Files.readString(file(model)));
        }
    }

    /**
     * The file, where the machine's processes can use it.
     *
     * @param advice is told why they can't. A folder without the file gets none.
     * @return null for no notifier.
     */
    static Path usable(final VenueFolder machine, final Consumer<String> advice) throws IOException
    {
        final Path file = file(machine).toAbsolutePath();
        if (!machine.exists() || !Files.exists(file))
        {
            return null;
        }
        final String database = TextFile.properties(file).getProperty("database", "").strip();
        final long hosts = Members.parse(VenueFile.read(machine.venueFile()).members()).nodes().stream()
            .map(Members.Node::host).distinct().count();
        if (database.isEmpty() || hosts > 1 && !database.startsWith("jdbc:"))
        {
            advice.accept("notifications and traders' alerts are off: to turn them on, set database in " + file +
                " to a PostgreSQL database that all the venue's machines share");
            return null;
        }
        return file;
    }

    private static Path file(final VenueFolder folder)
    {
        return folder.path().resolve(FILE_NAME);
    }
}
