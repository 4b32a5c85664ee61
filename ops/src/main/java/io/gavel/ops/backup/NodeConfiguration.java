package io.gavel.ops.backup;

import io.gavel.cluster.config.ConfigurationException;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.VenueFolder;
import io.gavel.text.TextFile;
import io.gavel.venue.Members;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Properties;

/** What a node's configuration says that a tool needs which works on its files. */
record NodeConfiguration(Path file, Path dataDir, Members members, int nodeId)
{
    /** Reads a configuration, and changes nothing. */
    static NodeConfiguration read(final Path file, final Output output)
    {
        try
        {
            final Properties properties = TextFile.properties(file);
            final Members members = Members.parse(value(properties, NodeSetting.MEMBERS));
            final int nodeId = Integer.parseInt(value(properties, NodeSetting.NODE_ID).strip());
            if (nodeId < 0 || nodeId >= members.nodes().size())
            {
                throw new ConfigurationException(NodeSetting.NODE_ID.key() + "=" + nodeId + " is not among the " +
                    members.nodes().size() + " members");
            }
            // The command up starts its nodes in their venue's folder.
            final Path folder = file.toAbsolutePath().getParent();
            final Path workingDir = new VenueFolder(folder).exists() ? folder : Path.of("").toAbsolutePath();
            return new NodeConfiguration(
                file, workingDir.resolve(value(properties, NodeSetting.DATA_DIR)), members, nodeId);
        }
        catch (final IOException e)
        {
            throw output.wrongArgument("--config " + file + " cannot be read: " + Errors.describe(e));
        }
        catch (final IllegalArgumentException | ConfigurationException e)
        {
            throw output.wrongArgument("--config " + file + ": " + e.getMessage());
        }
    }

    /** All of a configuration, checked as a node checks it. */
    static NodeContext settings(final Path file, final Output output)
    {
        try
        {
            return NodeContext.load(file).concludeSettings();
        }
        catch (final ConfigurationException e)
        {
            throw output.wrongArgument("--config " + file + ": " + e.getMessage());
        }
    }

    private static String value(final Properties properties, final NodeSetting setting)
    {
        final String value = properties.getProperty(setting.key());
        if (value == null || value.isBlank())
        {
            throw new IllegalArgumentException(setting.key() + " is missing: is this a node's configuration?");
        }
        return value;
    }
}
