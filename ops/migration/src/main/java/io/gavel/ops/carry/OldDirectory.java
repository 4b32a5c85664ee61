package io.gavel.ops.carry;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.format.Directories;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.remote.VenueFile;
import io.gavel.text.TextFile;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;

import java.io.File;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/** The directory to carry over: that of one node, or that of a venue with its nodes and their configuration files. */
final class OldDirectory
{
    private static final String NODE_DATA = NodeSetting.DATA_DIR.key();

    private final Path dir;
    private final List<Path> nodes = new ArrayList<>();
    private final Map<Path, Properties> configurations = new TreeMap<>();
    private final List<String> leftBehind = new ArrayList<>();

    OldDirectory(final Path dir) throws IOException
    {
        this.dir = dir;
        if (isNode(dir))
        {
            nodes.add(dir);
            return;
        }
        for (final Path entry : Directories.entries(dir))
        {
            classify(entry);
        }
        if (nodes.isEmpty())
        {
            throw new IllegalArgumentException("--from " + dir + " holds no node: give a node's " + NODE_DATA +
                ", or the directory that has those of all nodes");
        }
    }

    private static boolean isNode(final Path dir)
    {
        final NodeFiles files = NodeFiles.ofLocked(dir);
        return Files.exists(files.catalog()) || Files.exists(files.recordingLog());
    }

    private void classify(final Path entry) throws IOException
    {
        if (isNode(entry))
        {
            nodes.add(entry);
            return;
        }
        final Properties properties = new Properties();
        if (Files.isRegularFile(entry) && entry.toString().endsWith(".properties"))
        {
            try
            {
                properties.putAll(TextFile.properties(entry));
            }
            catch (final CharacterCodingException | IllegalArgumentException e)
            {
                throw new CommandFailure(entry + " cannot be read: " + Errors.describe(e), e);
            }
        }
        final boolean isOfAbsentNode = properties.containsKey(NODE_DATA) && !isNode(moved(properties, NODE_DATA, dir));
        if (properties.containsKey(NodeSetting.MEMBERS.key()) && !isOfAbsentNode)
        {
            configurations.put(entry, properties);
        }
        else
        {
            leftBehind.add(entry.getFileName().toString());
        }
    }

    /** The directory of a setting, under another parent. */
    private static Path moved(final Properties properties, final String key, final Path parent)
    {
        return parent.resolve(new File(properties.getProperty(key).strip()).getName());
    }

    List<Path> nodes()
    {
        return nodes;
    }

    /** The nodes' places in a new directory of the same shape. */
    List<Path> nodesIn(final Path other)
    {
        return nodes.stream().map(node -> other.resolve(dir.relativize(node))).toList();
    }

    List<String> leftBehind()
    {
        return leftBehind;
    }

    /** Writes the configuration files into a staged directory. They name data directories under its final name. */
    void copyConfigurations(final Path staged, final Path to) throws IOException
    {
        for (final Map.Entry<Path, Properties> file : configurations.entrySet())
        {
            final Properties properties = new Properties();
            properties.putAll(file.getValue());
            for (final String key : List.of(NODE_DATA, GatewayContext.DATA_DIR))
            {
                properties.computeIfPresent(key, (same, value) -> moved(file.getValue(), key, to).toString());
            }
            if (properties.containsKey(GatewayContext.DATA_DIR))
            {
                followerKey().ifPresent(key -> properties.setProperty(GatewayContext.FOLLOWER_KEY, key));
            }
            VenueFile.store(
                properties, staged.resolve(file.getKey().getFileName()), "Carried over from " + file.getKey());
        }
    }

    /** The old gateway needed none. Empty where no node's configuration is here. */
    private Optional<String> followerKey()
    {
        return configurations.values().stream().map(each -> each.getProperty(NodeSetting.OPERATOR_VERIFIER.key()))
            .filter(Objects::nonNull).findFirst()
            .map(verifier -> ArchiveCredentials.followerKey(ScramSha256.Verifier.parse(verifier.strip())));
    }

    /** Shell lines that start the new venue. */
    List<String> startCommands(final Path to)
    {
        final List<String> lines = new ArrayList<>();
        filesWith(NODE_DATA).forEach(file -> lines.add("./gavel node --config " + quoted(to.resolve(file)) + " &"));
        if (lines.isEmpty())
        {
            nodesIn(to).forEach(node -> lines.add(
                "./gavel node --config NODE.properties  # its old file, with " + NODE_DATA + "=" + node));
        }
        filesWith(GatewayContext.DATA_DIR).forEach(file ->
            lines.add("./gavel gateway --config " + quoted(to.resolve(file)) + " &"));
        if (hasVenueFile())
        {
            lines.add("export GAVEL_VENUE=" + quoted(to.resolve(VenueFile.NAME)));
        }
        return lines;
    }

    /** Shell lines with which the old release takes a final snapshot. */
    List<String> snapshotCommands()
    {
        if (filesWith(NODE_DATA).isEmpty() || !hasVenueFile())
        {
            return List.of("./gavel node --config NODE.properties  # for every node, and wait for a leader",
                "./gavel snapshot --members HOST:PORT,... --password-file OPERATOR_PASSWORD_FILE",
                "kill PID  # of every node");
        }
        final List<String> lines = new ArrayList<>(List.of("nodes=()"));
        for (final Path file : filesWith(NODE_DATA))
        {
            final Properties properties = configurations.get(dir.resolve(file));
            final Path data = moved(properties, NODE_DATA, dir);
            // The files of a venue that was moved or copied still name its first place.
            final String override = data.toString().equals(properties.getProperty(NODE_DATA)) ? "" :
                "JDK_JAVA_OPTIONS=" + quoted("\"-D" + NODE_DATA + "=" + data + "\"") + " ";
            lines.add(override + "./gavel node --config " + quoted(dir.resolve(file)) + " & nodes+=($!)");
        }
        lines.add("for try in {1..20}; do sleep 3; ./gavel snapshot --venue " + quoted(dir.resolve(VenueFile.NAME)) +
            " && break; done");
        lines.add("kill \"${nodes[@]}\"; wait \"${nodes[@]}\"");
        return lines;
    }

    private boolean hasVenueFile()
    {
        return configurations.containsKey(dir.resolve(VenueFile.NAME));
    }

    private List<Path> filesWith(final String key)
    {
        return configurations.keySet().stream().filter(file -> configurations.get(file).containsKey(key))
            .map(Path::getFileName).toList();
    }

    private static String quoted(final Object word)
    {
        final String text = word.toString();
        return text.matches("[\\w./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
