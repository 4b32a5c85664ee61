package io.gavel.broker.web;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import io.gavel.process.ShutdownHook;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./gavel broker}: a group of one command. */
@Command(
    name = "broker",
    synopsisSubcommandLabel = "COMMAND",
    description = "Run a retail broker. It has one account at each venue, in which it trades for all of its customers.",
    subcommands = BrokerCommand.Serve.class)
public final class BrokerCommand
{
    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help and end.")
    private boolean isHelp;

    @Command(name = "serve",
        description = "Serve the retail broker's web page and REST API to its customers, until Ctrl-C.")
    static final class Serve implements Callable<Integer>
    {
        private static final int PORT_MAX = 65_535;

        @Spec
        private CommandSpec spec;

        @Option(names = "--config", required = true, paramLabel = "FILE",
            description = "The settings, as docs/member/broker.md lists them.")
        private Path config;

        @Option(names = "--metrics-port", defaultValue = "0", paramLabel = "PORT",
            description = "Port for /metrics, /health/live and /health/ready (default: none).")
        private int metricsPort;

        @Option(names = "--metrics-host", defaultValue = "127.0.0.1", paramLabel = "ADDRESS",
            description = "Address of that port, which asks for no logon (default: ${DEFAULT-VALUE}).")
        private String metricsHost;

        @Option(names = "--json", description = "Print the address as one JSON document.")
        private boolean isJson;

        @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this help and end.")
        private boolean isHelp;

        @Override
        public Integer call() throws IOException, InterruptedException
        {
            if (metricsPort < 0 || metricsPort > PORT_MAX)
            {
                throw new ParameterException(spec.commandLine(), "--metrics-port: expected 0 to " + PORT_MAX);
            }
            final ServerSettings settings = SettingsFile.read(config);
            settings.metricsPort = metricsPort;
            settings.metricsHost = metricsHost;
            try (BrokerServer server = BrokerServer.start(settings))
            {
                ShutdownHook.add("broker", server::close);
                spec.commandLine().getOut().println(isJson ?
                    Json.MAPPER.writeValueAsString(Map.of("url", server.url())) : "The broker serves " + server.url());
                spec.commandLine().getOut().flush();
                Thread.currentThread().join();
                return 0;
            }
        }
    }
}
