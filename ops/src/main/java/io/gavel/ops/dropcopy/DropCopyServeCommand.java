package io.gavel.ops.dropcopy;

import io.gavel.client.GavelClient;
import io.gavel.gateway.projection.Retention;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.ConsumerOption;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ServerOptions;
import io.gavel.ops.cli.StoreSizeConverter;
import io.gavel.ops.launcher.GroupOptions;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.venue.Members;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** Runs a drop copy server in the foreground, until it is asked to end. */
@Command(name = "serve", description = "Run the server that sends each participant a copy of its executions.")
public final class DropCopyServeCommand extends ServerCommand
{
    private static final int PORT_MAX = 65_535;
    private static final int READERS_MAX = 4_096;
    private static final int CONNECTION_ID_MAX = 15;

    @Mixin
    private GroupOptions groups;

    @Mixin
    private ConsumerOption consumer;

    @Option(names = "--host", defaultValue = "127.0.0.1", paramLabel = "ADDRESS",
        description = "Address to serve on. Any but loopback needs TLS, or --behind-proxy (default: ${DEFAULT-VALUE}).")
    private String host;

    @Option(names = "--port", defaultValue = "0", paramLabel = "PORT",
        description = "Port to serve on; 0 for any that is free (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "Serve wss with this PEM chain.")
    private Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its key: PEM, without a password.")
    private Path key;

    @Option(names = "--behind-proxy", description = "Serve without TLS, as a proxy in front of it ends TLS.")
    private boolean isBehindProxy;

    @Option(names = "--readers", defaultValue = "64", paramLabel = "N",
        description = "Connections at one time (default: ${DEFAULT-VALUE}).")
    private int readers;

    @Option(names = "--data", paramLabel = "DIR",
        description = "Directory that keeps the records over a restart (default: a temporary one).")
    private Path data;

    @Option(names = "--records-days", paramLabel = "N", description = "Days that an execution is kept; 0 for ever. " +
        "Without this and --records-size, new records keep 30 days and 16g, and older ones all.")
    private Integer recordsDays;

    @Option(names = "--records-size", paramLabel = "SIZE", converter = StoreSizeConverter.class,
        description = "What the records may take, such as 100g, or unlimited.")
    private Long recordsBytes;

    @Option(names = "--log-on", paramLabel = "CONNECTION", description = "Keep a session on this connection of " +
        "--participant, a gateway or an operator, so as to go on when a further shard dies.")
    private Integer connectionId;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.checkValue("--port", port, port >= 0 && port <= PORT_MAX, "0 (any free port) to " + PORT_MAX);
        output.checkRange("--readers", readers, 1, READERS_MAX);
        output.refuseIf(key == null && !isBehindProxy && !ServerOptions.isLoopback(host, output),
            ServerOptions.needsTls(host) + ". If a proxy ends TLS, give --behind-proxy");
        final Retention kept = StoreSizeConverter.retention("--records-days", recordsDays, recordsBytes, output);
        final Members members = venue.members(output);
        final DropCopyServer server = launch(members, kept);
        serve("drop-copy", server, server::close, () ->
        {
            output.print(Output.object().put("url", server.url()), "drop copy listening on " + server.url());
            Thread.sleep(lifeMs());
        });
        return 0;
    }

    private GavelClient.Context logon() throws IOException
    {
        output.checkRange("--log-on", connectionId, 0, CONNECTION_ID_MAX);
        return venue.operatorContext(output, connectionId)
            .password(venue.password(output, venue.operatorName(output)));
    }

    private DropCopyServer launch(final Members members, final Retention kept)
    {
        try
        {
            return DropCopyServer.launch(
                new DropCopyContext().members(members).host(host).port(port).readersMax(readers)
                    .directory(data).retention(kept).logon(connectionId == null ? null : logon())
                    .consumer(consumer.name()).coverage(groups.coverage(output))
                    .groups(groups.read(output, file -> new GroupsFile(file, "ws", any -> {})))
                    .tls(ServerOptions.tls(certificate, key, output)).credentials(venue.followerCredentials(output)));
        }
        catch (final IOException e)
        {
            throw new CommandFailure(Errors.describe(e), e);
        }
    }
}
