package io.gavel.ops.remote;

import io.gavel.format.UnknownFormatException;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.settings.Settings;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;
import io.gavel.venue.ShardMap;

import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The file that tells a command where a venue is and who may use it: addresses and passwords, readable by its owner
 * only.
 *
 * @param members            of the venue, as {@link io.gavel.venue.Members} reads them.
 * @param gateway            address of the gateway, or null where there is none.
 * @param clientGateway      address of the client gateway, or null where there is none.
 * @param passwords          by participant; the operator's is named {@link #OPERATOR}.
 * @param defaultParticipant who trades where a command names nobody, or null.
 * @param reports            the reporter's directory or JDBC URL, or null. A relative directory starts beside the file.
 * @param otherGroups        addresses of the client gateways of further groups, one of each.
 * @param shardReports       the same as {@code reports} for each shard from 1 on, by its id.
 * @param shards             the shards from 1 on, by their ids. Shard 0 has the map: these serve while it is down.
 * @param certificates       by which the venue's client gateways are trusted, or null. It is not written.
 */
public record VenueFile(
    String members, URI gateway, URI clientGateway, Map<String, String> passwords, String defaultParticipant,
    String reports, List<URI> otherGroups, Map<Integer, String> shardReports, Map<Integer, Shard> shards,
    Path certificates)
{
    /** The members of a further shard, and its market data gateway or null. */
    public record Shard(String members, URI gateway)
    {
    }

    /** The name of the participant that is there from the start. */
    public static final String OPERATOR = "operator";

    /** The file's name in a venue's directory and in a project's {@code .gavel}. */
    public static final String NAME = "venue.properties";

    /** What {@code init} calls the certificates beside the file. */
    public static final String CERTIFICATES_NAME = "certificates.pem";

    private static final int VERSION = 1;
    private static final String TRUST = VenueOptions.TRUST;
    private static final String FORMAT_VERSION = "gavel.format.version";
    private static final String MEMBERS = "gavel.members";
    private static final String GATEWAY = "gavel.gateway.url";
    public static final String CLIENT_GATEWAY = "gavel.client.gateway.url";
    public static final String OTHER_GROUPS = "gavel.client.gateway.other.urls";
    private static final String REPORTS = "gavel.reports";
    private static final String OPERATOR_PASSWORD = "gavel.operator.password";
    private static final String PARTICIPANT = "gavel.participant";
    private static final String PASSWORD = ".password";
    private static final String COMMENT = "A venue's addresses and passwords. Keep it to yourself.";

    /**
     * Copies the passwords.
     *
     * @param gateway            address of the gateway, or null.
     * @param defaultParticipant who trades where a command names nobody, or null.
     */
    public VenueFile
    {
        passwords = Map.copyOf(passwords);
        otherGroups = List.copyOf(otherGroups);
        shardReports = Map.copyOf(shardReports);
        shards = Map.copyOf(shards);
    }

    /** Without certificates. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public VenueFile(
        final String members, final URI gateway, final URI clientGateway, final Map<String, String> passwords,
        final String defaultParticipant, final String reports, final List<URI> otherGroups,
        final Map<Integer, String> shardReports, final Map<Integer, Shard> shards)
    {
        this(members, gateway, clientGateway, passwords, defaultParticipant, reports, otherGroups,
            shardReports, shards, null);
    }

    /** Without the reporters of further shards. */
    public VenueFile(
        final String members, final URI gateway, final URI clientGateway, final Map<String, String> passwords,
        final String defaultParticipant, final String reports, final List<URI> otherGroups)
    {
        this(members, gateway, clientGateway, passwords, defaultParticipant, reports, otherGroups, Map.of(), Map.of());
    }

    /** The same with the reporters of the shards from 1 on. */
    public VenueFile withShardReports(final Map<Integer, String> places)
    {
        return new VenueFile(members, gateway, clientGateway, passwords, defaultParticipant, reports,
            otherGroups, places, shards, certificates);
    }

    /** The same with the shards from 1 on, as {@code gavel.members.ID} and {@code gavel.gateway.url.ID}. */
    public VenueFile withShards(final Map<Integer, Shard> further)
    {
        return new VenueFile(members, gateway, clientGateway, passwords, defaultParticipant, reports,
            otherGroups, shardReports, further, certificates);
    }

    /** The file of one of the venue's clusters by itself. The gateway may be null. */
    public VenueFile ofCluster(final String nodes, final URI itsGateway)
    {
        return new VenueFile(nodes, itsGateway, null, passwords, defaultParticipant);
    }

    /** Notes a shard's members in a file, and leaves its other lines as they are. */
    public static void addShard(final Path file, final int shardId, final String nodes) throws IOException
    {
        final String key = MEMBERS + "." + shardId;
        final String others =
            Files.readString(file).replaceAll("(?m)^\\s*" + Pattern.quote(key) + "\\s*[=:].*\\R?", "");
        Secrets.write(file.toRealPath(), others + (others.endsWith("\n") ? "" : "\n") + key + "=" + nodes + "\n");
    }

    /** Adds a password to a file. With {@code isDefault}, commands that name nobody are this participant's. */
    public static void putPassword(final Path file, final String name, final char[] password, final boolean isDefault)
        throws IOException
    {
        final Properties properties = TextFile.properties(file);
        properties.setProperty(passwordKey(name), new String(password));
        if (isDefault)
        {
            properties.setProperty(PARTICIPANT, name);
        }
        store(properties, file, COMMENT);
    }

    private static String passwordKey(final String name)
    {
        return OPERATOR.equals(name) ? OPERATOR_PASSWORD : PARTICIPANT + "." + name + PASSWORD;
    }

    /** With one group of client gateways, or none. */
    public VenueFile(
        final String members, final URI gateway, final URI clientGateway, final Map<String, String> passwords,
        final String defaultParticipant, final String reports)
    {
        this(members, gateway, clientGateway, passwords, defaultParticipant, reports, List.of());
    }

    /** Without a reporter. */
    public VenueFile(
        final String members, final URI gateway, final URI clientGateway, final Map<String, String> passwords,
        final String defaultParticipant)
    {
        this(members, gateway, clientGateway, passwords, defaultParticipant, null);
    }

    /**
     * Reads a file.
     *
     * @param file of the form that {@link #write(Path)} makes.
     * @throws IllegalArgumentException where the members are missing, or an address is malformed.
     * @throws UnknownFormatException   where it names another format version. One that names none has version 1.
     */
    public static VenueFile read(final Path file) throws IOException
    {
        final Properties properties = TextFile.properties(file);
        final String version = properties.getProperty(FORMAT_VERSION, "1").strip();
        if (!Integer.toString(VERSION).equals(version))
        {
            throw new UnknownFormatException("venue file", file, version, VERSION);
        }
        final String members = stripped(properties, MEMBERS);
        if (members == null)
        {
            throw new IllegalArgumentException(MEMBERS + " is missing: is this a venue's file?");
        }
        final Map<String, String> passwords = new TreeMap<>();
        for (final String key : properties.stringPropertyNames())
        {
            if (key.startsWith(PARTICIPANT + ".") && key.endsWith(PASSWORD))
            {
                passwords.put(key.substring(PARTICIPANT.length() + 1, key.length() - PASSWORD.length()),
                    properties.getProperty(key));
            }
        }
        Optional.ofNullable(properties.getProperty(OPERATOR_PASSWORD))
            .ifPresent(password -> passwords.put(OPERATOR, password));
        final Map<Integer, String> shardReports = properties.stringPropertyNames().stream()
            .filter(key -> key.matches(Pattern.quote(REPORTS) + "\\.(0|[1-9][0-9]?)")).collect(Collectors.toMap(
            key -> Integer.valueOf(key.substring(REPORTS.length() + 1)),
            key -> place(file, stripped(properties, key))));
        return new VenueFile(members, uri(properties, GATEWAY), uri(properties, CLIENT_GATEWAY), passwords,
            stripped(properties, PARTICIPANT), place(file, stripped(properties, REPORTS)),
            Stream.of(properties.getProperty(OTHER_GROUPS, "").split("[,\\s]+")).filter(text -> !text.isEmpty())
                .map(text -> uri(OTHER_GROUPS, text)).toList(), shardReports, shards(properties),
            certificates(file, properties));
    }

    private static Path certificates(final Path file, final Properties properties)
    {
        final Path named =
            file.resolveSibling(Objects.requireNonNullElse(stripped(properties, TRUST), CERTIFICATES_NAME));

        return Files.exists(named) ? named : null;
    }

    private static Map<Integer, Shard> shards(final Properties properties)
    {
        return IntStream.range(1, ShardMap.SHARDS_MAX).filter(id -> properties.containsKey(MEMBERS + "." + id)).boxed()
            .collect(Collectors.toMap(id -> id, id -> new Shard(
            Members.parse(stripped(properties, MEMBERS + "." + id)).toString(), uri(properties, GATEWAY + "." + id))));
    }

    private static String place(final Path file, final String text)
    {
        return null == text || text.startsWith("jdbc:") ? text : file.toAbsolutePath().resolveSibling(text).toString();
    }

    private static String stripped(final Properties properties, final String key)
    {
        return properties.containsKey(key) ? TextFile.strip(properties.getProperty(key)) : null;
    }

    private static URI uri(final Properties properties, final String key)
    {
        return uri(key, stripped(properties, key));
    }

    private static URI uri(final String key, final String text)
    {
        return Settings.parsed(() -> text == null ? null : URI.create(text),
            e -> new IllegalArgumentException(key + "=" + text + ": expected http://host:port/", e));
    }

    /**
     * Writes the file in one step, with permissions 600.
     *
     * @param file to make or to replace.
     */
    public void write(final Path file) throws IOException
    {
        final Properties properties = new Properties();
        final BiConsumer<String, Object> setIfKnown = (key, value) ->
            Optional.ofNullable(value).ifPresent(given -> properties.setProperty(key, given.toString()));
        properties.setProperty(FORMAT_VERSION, Integer.toString(VERSION));
        properties.setProperty(MEMBERS, members);
        setIfKnown.accept(GATEWAY, gateway);
        setIfKnown.accept(CLIENT_GATEWAY, clientGateway);
        setIfKnown.accept(OTHER_GROUPS,
            otherGroups.isEmpty() ? null : otherGroups.stream().map(URI::toString).collect(Collectors.joining(",")));
        setIfKnown.accept(REPORTS, reports);
        shardReports.forEach((shardId, place) -> properties.setProperty(REPORTS + "." + shardId, place));
        shards.forEach((shardId, shard) -> properties.setProperty(MEMBERS + "." + shardId, shard.members));
        shards.forEach((shardId, shard) -> setIfKnown.accept(GATEWAY + "." + shardId, shard.gateway));
        setIfKnown.accept(PARTICIPANT, defaultParticipant);
        passwords.forEach((name, password) -> properties.setProperty(passwordKey(name), password));
        store(properties, file, COMMENT);
    }

    /**
     * Writes properties in one step, readable by their owner only.
     *
     * @param file    to make or to replace.
     * @param comment the first line.
     */
    public static void store(final Properties properties, final Path file, final String comment) throws IOException
    {
        final StringWriter text = new StringWriter();
        properties.store(text, comment);
        Secrets.write(file, text.toString());
    }
}
