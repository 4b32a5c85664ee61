package io.gavel.ops.cli;

import io.gavel.format.UncheckedIo;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.Monitored;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Where a server shows its metrics and its health. A mixin. */
public final class MetricsOptions
{
    @Option(names = "--metrics-port", defaultValue = "0", paramLabel = "PORT",
        description = "Port for /metrics, /health, /health/live and /health/ready (default: none).")
    private int port;

    @Option(names = "--metrics-host", defaultValue = "127.0.0.1", paramLabel = "ADDRESS",
        description = "Address of that port, which asks for no logon (default: ${DEFAULT-VALUE}).")
    private String host;

    private final Map<String, Supplier<MonitorServer.Page>> pages = new HashMap<>();

    /** What a command does for as long as its server runs. */
    public interface Work
    {
        void run() throws IOException, InterruptedException;
    }

    /** Has the port serve a JSON document as {@code /status}, too. */
    public void addStatus(final Supplier<String> json)
    {
        pages.put("/status", () -> MonitorServer.Page.json(200, json.get()));
    }

    /** Does the work, and serves the metrics meanwhile where a port is given. */
    public void serveDuring(final String process, final Monitored server, final Output output, final Work work)
        throws IOException, InterruptedException
    {
        output.checkRange("--metrics-port", port, 0, 65_535);
        final MonitorServer monitor = port == 0 ? null : open(process, server);
        try (monitor)
        {
            work.run();
        }
    }

    private MonitorServer open(final String process, final Monitored server)
    {
        return UncheckedIo.call(() -> new MonitorServer(new InetSocketAddress(host, port), process, server, pages),
            e -> new CommandFailure("cannot serve metrics on " + host + ":" + port + " (" + e.getMessage() +
                "): choose another --metrics-port or --metrics-host", e));
    }
}
