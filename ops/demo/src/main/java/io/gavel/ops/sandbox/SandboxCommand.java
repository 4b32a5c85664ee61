package io.gavel.ops.sandbox;

import io.gavel.format.Resources;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.apply.MarketFile;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.demo.AccessFiles;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.replay.Recording;
import io.gavel.ops.yaml.YamlFile;
import io.gavel.process.ShutdownHook;
import io.gavel.sandbox.VenueClock;
import io.gavel.sandbox.crowd.Crowd;
import io.gavel.threads.Daemons;
import io.gavel.trading.http.WebServer;
import org.agrona.CloseHelper;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Serves a sandbox to programs in any language, until Ctrl-C or for a time. */
@Command(
    name = "sandbox",
    description = "Run a test exchange in one process. You control its clock and what happens to orders.",
    footer = {"",
        "The sandbox serves REST, WebSockets and FIX on the loopback address, and saves no data. Scripts find its",
        "address and an API key in .gavel/demo.json, below the folder in which you start it.",
        "docs/trading/sandbox-command.md lists the HTTP routes that control it."})
public final class SandboxCommand extends GavelCommand
{
    private static final String MARKET_RESOURCE = "market.yaml";
    private static final int RATE = 20;
    private static final int PORT_MAX = 65_535;
    private static final long POLL_MS = 100;

    @Parameters(arity = "0..1", paramLabel = "FILE",
        description = "A market file, as apply reads it (default: AAPL, MSFT and BTC/USD, or what is replayed).")
    private Path file;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "End after this much real time (default: run until Ctrl-C).")
    private Duration duration;

    @Option(names = "--at", paramLabel = "TIME", defaultValue = "2026-01-05T14:30:00Z",
        description = "The venue's time at the start (default: ${DEFAULT-VALUE}, a Monday's opening in New York).")
    private Instant time;

    @Option(names = "--speed", paramLabel = "N", defaultValue = "1",
        description = "The speed of the venue's clock, as a multiple of real time; 0 stops the clock (default: " +
        "${DEFAULT-VALUE}).")
    private BigDecimal speed;

    @Option(names = "--seed", paramLabel = "N", defaultValue = "0",
        description = "The seed of all random choices, to repeat a run (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--rate", paramLabel = "N",
        description = "How many commands the simulated traders send in a second of the venue's time; 0 for none " +
        "(default: " + RATE + ").")
    private Integer rate;

    @Option(names = "--replay", paramLabel = "FILE",
        description = "Play an ITCH file or an order flow file in place of the simulated traders.")
    private Path replay;

    @Option(names = "--stock", paramLabel = "SYMBOL", description = "What to replay of an ITCH file that has several.")
    private String stock;

    @Option(names = "--trader", paramLabel = "NAME", defaultValue = "alice",
        description = "The trader whose API key is printed. The sandbox adds and funds that trader unless FILE has " +
        "him (default: ${DEFAULT-VALUE}).")
    private String trader;

    @Option(names = "--port", paramLabel = "N", description = "The port for HTTP (default: any that is free).")
    private int port;

    @Option(names = "--fix-port", paramLabel = "N", description = "The port for FIX (default: any that is free).")
    private int fixPort;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        checkOptions();
        Daemons.named("preload").newThread(this::preload).start();
        final Scenario scenario = new Scenario(
            market(), recording(), time, seed, Objects.requireNonNullElse(rate, RATE), speed.doubleValue(), trader);
        final SandboxServer server = new SandboxServer(scenario, port, fixPort);
        final AccessFiles accessFiles = new AccessFiles(server.current().access());
        final ShutdownHook hook = ShutdownHook.add("sandbox", () -> CloseHelper.closeAll(accessFiles, server));
        try (hook; server; accessFiles)
        {
            introduce(server.current(), accessFiles.write(output::progress));
            run(server);
            final ObjectNode status = server.current().status();
            output.print(status, "ended at " + status.get("time").asString() + " after " + status.get("eventSeq") +
                " events, with the business hash " + status.get("businessHash").asString() + "; " +
                server.current().market());
            return 0;
        }
    }

    private void checkOptions()
    {
        output.checkRange("--port", port, 0, PORT_MAX);
        output.checkRange("--fix-port", fixPort, 0, PORT_MAX);
        output.checkRange("--rate", Objects.requireNonNullElse(rate, RATE), 0, Crowd.RATE_MAX);
        output.checkValue("--speed", speed, speed.signum() >= 0 && speed.doubleValue() <= VenueClock.SPEED_MAX,
            "0 to " + VenueClock.SPEED_MAX);
        if (replay == null ? stock != null : rate != null)
        {
            throw output.wrongArgument(
                replay == null ? "--stock needs --replay" : "a replay has no crowd, and no --rate");
        }
    }

    /** Loads the gateways' largest libraries on another core, while this thread sets the venue up. */
    private void preload()
    {
        try
        {
            DriverManager.getConnection("jdbc:sqlite::memory:").close();
            new WebServer(new WebServer.Settings(), keyId -> null, requests -> List.of()).close();
        }
        catch (final SQLException | IOException e)
        {
            output.progress("the start may be slow: " + Errors.describe(e));
        }
    }

    private MarketFile market() throws IOException
    {
        if (file != null)
        {
            output.refuseIf(!Files.isReadable(file) || Files.isDirectory(file),
                file + ": no such file, or no permission to read it");
            return MarketFile.read(file);
        }
        final String yaml = replay != null ? "{}" : Resources.text(SandboxCommand.class, MARKET_RESOURCE);
        return MarketFile.of(YamlFile.parse(MARKET_RESOURCE, yaml), Path.of(MARKET_RESOURCE));
    }

    private Recording recording()
    {
        return UncheckedIo.call(() -> replay == null ? null : Recording.read(replay, stock),
            e -> new CommandFailure(replay + ": " + e.getMessage(), Errors.WRONG_ARGUMENT, e));
    }

    private void introduce(final ServedSandbox served, final Path accessFile)
    {
        final DemoAccess access = served.access();
        final String text = "The sandbox is open. Market page: " + access.url() + "/#apiKey=" + access.apiKey() +
            "&secret=" + access.secret() + "\n" +
            "  address    " + access.url() + "\n" +
            "  API key    " + access.apiKey() + "\n" +
            "  secret     " + access.secret() + "\n" +
            "  FIX        " + access.fixAddress() + ", SenderCompID " + access.fixCompId() + "\n" +
            "  clock      " + time + (speed.signum() == 0 ? ", held" : ", at speed " + speed) + "\n" +
            "  market     " + served.market() + "\n" +
            "Scripts find address and key in " + accessFile + "\n" +
            "Try, in another terminal:\n" +
            "  curl " + access.url() + "/sandbox/clock -d '{\"advance\":\"1h\"}'\n" +
            (duration == null ? "Ctrl-C ends it." : "It ends by itself in " + duration.toSeconds() + " s.");
        (output.json() ? output.err() : output.out()).println(text);
    }

    private void run(final SandboxServer server) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        do
        {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            server.checkFailure();
        }
        while (duration == null || Duration.ofNanos(System.nanoTime() - startNs).compareTo(duration) < 0);
    }
}
