package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.Secrets;
import io.gavel.text.TextFile;
import io.gavel.tls.Authority;
import io.gavel.tls.CertifiedKey;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The settings in the folder of a host that leaves, for the host that takes its place. They are read at once, as the
 * new host's folder may be the same one, written anew.
 */
final class ReplacedHost
{
    private static final String GATEWAY_FILE = "gateway.properties";
    private static final List<NodeSetting> PLACE = List.of(NodeSetting.NODE_ID, NodeSetting.MEMBERS,
        NodeSetting.MEMBERS_PREVIOUS, NodeSetting.COPIES_FROM, NodeSetting.STANDBY);
    private static final List<String> OWN_HOST_KEYS = List.of(GatewayContext.HTTP_HOST, GatewayContext.METRICS_HOST);
    private static final List<String> OWN_HOST_OPTIONS = List.of("--host", "--metrics-host");
    private static final String ON_ANY_MACHINE = "localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|::1?";
    private static final List<String> USUAL_COMMANDS = List.of(FolderProcess.NODE, FolderProcess.GATEWAY,
        FolderProcess.CLIENT_GATEWAY, FolderProcess.CONSOLE, FolderProcess.REPORTER, FolderProcess.BACKUP);
    // What stands between an option and its value, in a line of words or in a list.
    private static final String BEFORE_VALUE = "['\"]?[\\s=,]+['\"]?";
    private static final String END_OF_WORD = "(?![\\w.-])";

    private final VenueFolder folder;
    private final Members.Node node;
    private final String name;
    private final boolean isOperatorsFolder;
    private final Path nodeFile;
    private final List<FolderProcess> processes;
    private final List<Path> backups;
    private final String certificateIssuer;
    private final Map<String, String> texts = new HashMap<>();

    /** The folder has this one node. It may be the operator's folder itself. */
    ReplacedHost(final Path operators, final VenueFolder folder, final Members.Node node) throws IOException
    {
        this.folder = folder;
        this.node = node;
        isOperatorsFolder = folder.path().equals(operators);
        name = isOperatorsFolder ? node.host() : folder.path().getFileName().toString();
        nodeFile = folder.nodeFiles().get(0);
        processes = folder.processes();
        backups = BackupSetup.backupsOf(folder);
        certificateIssuer = certificateIssuer(folder);
        for (final String file : List.of(VenueFolder.PROCESSES, GATEWAY_FILE, FolderNotifier.FILE_NAME, nodeName()))
        {
            if (Files.exists(folder.path().resolve(file)))
            {
                texts.put(file, Files.readString(folder.path().resolve(file)));
            }
        }
    }

    /**
     * Writes the settings over those of a folder that was just written for the new host.
     *
     * @param connection that the new host's client gateways take.
     * @param notes      is told what was not carried over, or may not suit the new host.
     */
    void carryTo(final VenueFolder added, final Members.Node successor, final int connection,
        final Consumer<String> notes) throws IOException
    {
        final String host = added.path().getFileName().toString();
        final Map<String, String> hosts = new HashMap<>(Map.of(node.host(), successor.host()));
        hosts.put(name, host);
        final Path addedNodeFile = added.nodeFiles().get(0);
        final Path gatewayFile = added.path().resolve(GATEWAY_FILE);
        final Path notifierFile = added.path().resolve(FolderNotifier.FILE_NAME);
        carry(nodeName(), addedNodeFile, PLACE);
        carry(GATEWAY_FILE, gatewayFile, List.of(NodeSetting.MEMBERS));
        carry(FolderNotifier.FILE_NAME, notifierFile, List.of());
        for (final String key : OWN_HOST_KEYS)
        {
            final String value = TextFile.properties(gatewayFile).getProperty(key, "").strip();
            VenueFolder.rewrite(gatewayFile, Map.of(key, hosts.getOrDefault(value, value)));
        }
        Files.writeString(added.path().resolve(VenueFolder.PROCESSES),
            processesFor(host, hosts, connection).replace(nodeName(), addedNodeFile.getFileName().toString()));

        notes.accept(host + " gets the settings in " + folder.path() + ". If you changed files only on the old " +
            "host itself, repeat those changes in " + added.path() + ".");
        final Review review = new Review(added, hosts, notes);
        review.copyFile(BackupSetup.PUBLIC_KEY);
        for (final FolderProcess process : added.processes())
        {
            review.process(process);
        }
        for (final Path file : Stream.of(addedNodeFile, gatewayFile, notifierFile).filter(Files::exists).toList())
        {
            review.properties(file);
        }
        if (certificateIssuer != null && !certificateIssuer.equals(certificateIssuer(added)))
        {
            notes.accept("Not carried over: the old host's certificate from " + certificateIssuer + ". " + host +
                " has one from the venue's own authority.");
        }
        if (!folder.shards().isEmpty())
        {
            notes.accept("Not carried over: any changes that you made in " + folder.path().resolve(VenueFolder.SHARDS));
        }
    }

    private String nodeName()
    {
        return folder.path().relativize(nodeFile).toString();
    }

    /** Gives a properties file the old host's text, but for some keys. */
    private void carry(final String from, final Path to, final List<NodeSetting> own) throws IOException
    {
        if (texts.containsKey(from))
        {
            final Properties written = Files.exists(to) ? TextFile.properties(to) : new Properties();
            final Map<String, String> keys = new HashMap<>();
            own.forEach(each -> keys.put(each.key(), written.getProperty(each.key(), "")));
            Secrets.write(to, texts.get(from));
            VenueFolder.rewrite(to, keys);
        }
    }

    // The text is edited, so that the operator's comments stay.
    private String processesFor(final String host, final Map<String, String> hosts, final int connection)
    {
        String text = texts.get(VenueFolder.PROCESSES);
        for (final Map.Entry<String, String> each : hosts.entrySet())
        {
            for (final String option : OWN_HOST_OPTIONS)
            {
                text = withValue(text, option, each.getKey(), each.getValue());
            }
            text = withValue(text, "--market-data", "http://" + each.getKey(), "http://" + each.getValue());
        }
        final String taken = processes.stream().filter(each -> each.is(FolderProcess.CLIENT_GATEWAY))
            .map(each -> each.option("--connection")).filter(Objects::nonNull).findFirst().orElse(null);
        if (taken != null)
        {
            text = withValue(text, "--connection", taken, Integer.toString(connection));
        }
        for (final Path backup : backups)
        {
            if (isOperatorsFolder || backup.endsWith(name))
            {
                final Path own = isOperatorsFolder ? backup.resolve(host) : backup.resolveSibling(host);
                text = withValue(text, "--dir", backup.toString(), own.toString());
            }
        }
        return text;
    }

    private static String withValue(final String text, final String option, final String old, final String value)
    {
        return text.replaceAll("(" + option + BEFORE_VALUE + ")" + Pattern.quote(old) + END_OF_WORD,
            "$1" + Matcher.quoteReplacement(value));
    }

    /** Null where the folder has no certificate. */
    private static String certificateIssuer(final VenueFolder machine) throws IOException
    {
        final Path file = machine.secrets().resolve(Authority.SERVER_CERTIFICATE_FILE_NAME);
        return Files.exists(file) ? CertifiedKey.certificates(file).get(0).getIssuerX500Principal().getName() : null;
    }

    /** Goes through the new host's settings: copies the files that they name, and tells of those that may not suit. */
    private final class Review
    {
        private final VenueFolder added;
        private final Map<String, String> hosts;
        private final Consumer<String> notes;

        Review(final VenueFolder added, final Map<String, String> hosts, final Consumer<String> notes)
        {
            this.added = added;
            this.hosts = hosts;
            this.notes = notes;
        }

        void process(final FolderProcess process) throws IOException
        {
            final String where = "The process " + process.name() + " in " + VenueFolder.PROCESSES;
            if (USUAL_COMMANDS.stream().noneMatch(process::is))
            {
                notes.accept(where + " was carried over too. If only one may run, stop it on the old host first.");
            }
            final List<String> words = new ArrayList<>(process.command());
            words.addAll(process.javaOptions());
            String option = "";
            for (final String word : words)
            {
                final String[] parts = word.startsWith("-") ? word.split("=", 2) : new String[]{option, word};
                option = parts[0];
                final boolean isOwnBackup = process.is(FolderProcess.BACKUP) && "--dir".equals(option) &&
                    word.endsWith("/" + added.path().getFileName());
                if (parts.length == 2 && !isOwnBackup)
                {
                    value(where, option, parts[1]);
                }
            }
        }

        void properties(final Path file) throws IOException
        {
            final Properties keys = TextFile.properties(file);
            for (final String key : new TreeSet<>(keys.stringPropertyNames()))
            {
                if (PLACE.stream().noneMatch(each -> each.key().equals(key)))
                {
                    value("The file " + file.getFileName(), key, keys.getProperty(key).strip());
                }
            }
        }

        private void value(final String where, final String key, final String value) throws IOException
        {
            // An address may have a password in it.
            final String shown = value.replaceFirst("//[^/]*@", "//").replaceFirst("\\?.*", "");
            final String setting = where + " has " + key + " " + shown;
            if (OWN_HOST_KEYS.contains(key) || OWN_HOST_OPTIONS.contains(key))
            {
                if (!value.matches(ON_ANY_MACHINE) && !hosts.containsValue(value))
                {
                    notes.accept(setting + ": change it, unless the new host has that address.");
                }
            }
            else if (namesOldHost(value))
            {
                notes.accept(setting + ", which names the old host: change it, if that host goes away.");
            }
            else if (value.startsWith("/") || value.startsWith("../"))
            {
                notes.accept(setting + ", which is outside the folder: see that the new host has it.");
            }
            else if (value.matches("[\\w./-]+"))
            {
                copyFile(value);
                if ("--tls-certificate".equals(key) && !"secrets/tls.pem".equals(value))
                {
                    notes.accept(setting + ", the old host's certificate: see that it is valid for the new host.");
                }
            }
        }

        private boolean namesOldHost(final String value)
        {
            return hosts.keySet().stream().filter(old -> !hosts.containsValue(old)).anyMatch(
                old -> Pattern.compile("(^|//|[@,])" + Pattern.quote(old) + END_OF_WORD).matcher(value).find());
        }

        void copyFile(final String file) throws IOException
        {
            final Path from = folder.path().resolve(file).normalize();
            final Path to = added.path().resolve(file).normalize();
            final boolean isSetting =
                to.startsWith(added.path().normalize()) && !to.startsWith(added.data().normalize());
            if (isSetting && Files.isRegularFile(from) && !Files.exists(to))
            {
                Files.createDirectories(to.getParent());
                Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
    }
}
