package io.gavel.ops.servers;

import io.gavel.cluster.NodeMain;
import io.gavel.ops.cli.GavelCommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a node in the foreground, until it is asked to end. */
@Command(name = "node", description = "Run one node in the foreground, from a configuration file.")
public final class NodeCommand extends GavelCommand
{
    @Option(names = "--config", required = true, paramLabel = "FILE",
        description = "The configuration: docs/reference/configuration.md lists its keys.")
    private Path config;

    @Override
    public Integer call()
    {
        output.checkReadable("--config " + config, config);
        return NodeMain.run(config, System.err);
    }
}
