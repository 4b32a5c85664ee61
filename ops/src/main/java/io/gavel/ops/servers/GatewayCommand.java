package io.gavel.ops.servers;

import io.gavel.gateway.GatewayMain;
import io.gavel.ops.cli.GavelCommand;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Runs a gateway in the foreground, until it is asked to end. */
@Command(name = "gateway", description = "Run one market data gateway in the foreground, from a configuration file.")
public final class GatewayCommand extends GavelCommand
{
    @Option(names = "--config", required = true, paramLabel = "FILE",
        description = "The configuration: docs/reference/configuration.md lists its keys.")
    private Path config;

    @Override
    public Integer call() throws InterruptedException
    {
        output.checkReadable("--config " + config, config);
        GatewayMain.main(new String[]{ config.toString() });
        return 0;
    }
}
