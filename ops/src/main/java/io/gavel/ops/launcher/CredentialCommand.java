package io.gavel.ops.launcher;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.cluster.logon.FollowerKeys;
import io.gavel.cluster.logon.NodeKeys;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.text.TextFile;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ScramSha256;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Properties;

/** Makes the verifier of a password, which a node's configuration may hold. */
@Command(
    name = "credential",
    description = "Print the salted hash of a password, for a node's setting gavel.operator.verifier.")
public final class CredentialCommand extends GavelCommand
{
    @Parameters(index = "0", paramLabel = "NAME",
        description = "Whose password it is, for the prompt. With the NAME fill, the printed setting is a new " +
        "shard's gavel.fill.verifier.")
    private String name;

    @Option(names = "--new-password-file", paramLabel = "FILE",
        description = "A file whose first line is the password (default: asked for, or standard input).")
    private Path newPasswordFile;

    @Option(names = "--config", paramLabel = "FILE",
        description = "With the NAME follower or node: print that key of the venue that has this node's configuration.")
    private Path config;

    @Option(names = "--new",
        description = "With the NAME follower or node: print a new random key for the nodes' configuration.")
    private boolean isNew;

    @Override
    public Integer call() throws IOException
    {
        if ("node".equals(name) && (isNew || config != null))
        {
            return printNodeKey();
        }
        if (isNew)
        {
            return printNewFollowerKey();
        }
        if (config != null)
        {
            return printFollowerKey();
        }
        final char[] password = Secrets.newPassword(newPasswordFile, name, output);
        final String verifier = Secrets.verifier(password).format();
        Arrays.fill(password, '\0');
        final NodeSetting setting = "fill".equals(name) ? NodeSetting.FILL_VERIFIER : NodeSetting.OPERATOR_VERIFIER;
        output.print(Output.object().put("name", name).put("verifier", verifier), setting.key() + "=" + verifier);
        return 0;
    }

    private int printNodeKey()
    {
        output.refuseIf(isNew && config != null || newPasswordFile != null,
            "the NAME node goes with either --new or --config, and nothing else");
        final String key = isNew ? ArchiveCredentials.newNodeKey() : configuredNodeKey();
        output.print(Output.object().put("nodeKey", key), NodeSetting.NODE_KEY.key() + "=" + key);
        return 0;
    }

    private String configuredNodeKey()
    {
        final Properties properties = load();
        final ScramSha256.Verifier verifier = verifier(properties);
        final String key = properties.getProperty(NodeSetting.NODE_KEY.key(), "");
        return key.isBlank() ? HexFormat.of().formatHex(new NodeKeys(verifier, "", "").current()) : key.strip();
    }

    private int printNewFollowerKey()
    {
        if (!"follower".equals(name) || newPasswordFile != null || config != null)
        {
            throw output.wrongArgument("--new goes with one NAME and nothing else: ./gavel credential follower --new");
        }
        final String key = ArchiveCredentials.newFollowerKey();
        output.print(Output.object().put("followerKey", key), NodeSetting.FOLLOWER_KEY.key() + "=" + key);
        return 0;
    }

    private int printFollowerKey()
    {
        output.refuseIf(!"follower".equals(name) || newPasswordFile != null,
            "--config goes with one NAME: ./gavel credential follower --config FILE");
        final Properties properties = load();
        final ScramSha256.Verifier verifier = verifier(properties);
        try
        {
            final String key =
                new FollowerKeys(verifier, properties.getProperty(NodeSetting.FOLLOWER_KEY.key(), ""), "").current();
            output.print(Output.object().put("followerKey", key), ArchiveCredentials.FOLLOWER_KEY_VARIABLE + "=" + key);
            return 0;
        }
        catch (final IllegalArgumentException e)
        {
            throw wrongConfig(NodeSetting.FOLLOWER_KEY.key() + ": expected 64 hexadecimal digits in lower case, as " +
                "'./gavel credential follower --new' prints them");
        }
    }

    private Properties load()
    {
        if (!Files.isRegularFile(config) || !Files.isReadable(config))
        {
            throw wrongConfig("no such file, or no permission to read it");
        }
        try
        {
            return TextFile.properties(config);
        }
        catch (final IOException | IllegalArgumentException e)
        {
            throw wrongConfig(Errors.describe(e));
        }
    }

    private ScramSha256.Verifier verifier(final Properties properties)
    {
        final String text = properties.getProperty(NodeSetting.OPERATOR_VERIFIER.key(), "");
        try
        {
            return ScramSha256.Verifier.parse(text);
        }
        catch (final IllegalArgumentException e)
        {
            final String key = NodeSetting.OPERATOR_VERIFIER.key();
            throw wrongConfig(text.isBlank() ? "it has no " + key + ", so it is no node's configuration" :
                key + ": " + e.getMessage());
        }
    }

    private RuntimeException wrongConfig(final String fault)
    {
        return output.wrongArgument("--config " + config + ": " + fault);
    }
}
