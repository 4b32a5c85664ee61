package io.gavel.ops.demo;

import io.gavel.gateway.itch.ItchSettings;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.remote.DemoAccess;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.remote.VenuePointer;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.StopRequest;
import io.gavel.ops.venue.VenueContext;
import io.gavel.process.ShutdownHook;
import io.gavel.sandbox.crowd.Crowd;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Runs a whole exchange on this machine, with simulated traders, until Ctrl-C or for a time. */
@Command(
    name = "demo",
    description = "Run a demo exchange on this machine: three nodes, all services and simulated traders.",
    footer = {
        "",
        "A node or gateway that dies (try kill -9) is started again after a moment, and trading goes on.",
        "Ctrl-C stops the demo, and so does ./gavel down from another terminal.",
        "With --for, the exit status is 0 only where every command was answered once, all nodes have the same state",
        "hash, and gateways and reporter have every event without a gap."
    })
public final class DemoCommand extends GavelCommand
{
    private static final long LINE_MS = 5_000;
    private static final long POLL_MS = 100;
    private static final int SHARDS_MAX = 4;

    @Option(names = "--for", paramLabel = "DURATION",
        description = "End after this time of trading, with a summary (default: run until Ctrl-C).")
    private Duration duration;

    @Option(names = "--symbols", paramLabel = "N", defaultValue = "10",
        description = "Instruments, 1 to 10 (default: ${DEFAULT-VALUE}).")
    private int symbols;

    @Option(names = "--rate", paramLabel = "N", defaultValue = "200",
        description = "Commands a second of all traders together, 1 to 20000 (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--venues", paramLabel = "N", defaultValue = "1",
        description = "How many venues, 1 to 5. Each further venue has one node, and the first venue follows its " +
        "prices by ITCH (default: ${DEFAULT-VALUE}).")
    private int venues;

    @Option(names = "--shards", paramLabel = "N", defaultValue = "1",
        description = "Clusters of three nodes that share the instruments, 1 to 4 (default: ${DEFAULT-VALUE}).")
    private int shards;

    @Option(names = "--seed", paramLabel = "N",
        description = "The seed of all random choices, to repeat a run (default: a new one, printed).")
    private Long seed;

    @Option(names = "--tls", description = "Serve page, APIs and SDK over TLS, too, with a self-signed certificate.")
    private boolean isTls;

    @Option(names = "--broker", description = "Run a retail broker too, and print its page and a customer's logon.")
    private boolean hasBroker;

    @Option(names = "--keep", description = "Leave data, configurations and logs on disk at the end.")
    private boolean isKept;

    @Option(names = "--leave-dead-nodes", description = "Leave a node that dies for you to start in the console.")
    private boolean leavesDeadNodes;

    private final DemoVenues others = new DemoVenues();
    private AccessFiles accessFiles;
    private FileChannel stopLock;
    private volatile boolean isInterrupted;

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        output.checkRange("--symbols", symbols, 1, DemoMarket.symbolsMax());
        output.checkRange("--rate", rate, 1, Crowd.RATE_MAX);
        output.checkRange("--venues", venues, 1, 1 + DemoVenues.NAMES.size());
        output.checkRange("--shards", shards, 1, SHARDS_MAX);
        try (others)
        {
            others.start(venues - 1, shards, isKept, hasBroker, this::progress);
            return runDemo();
        }
    }

    private int runDemo() throws IOException, InterruptedException
    {
        final long chosen = seed == null ? new SecureRandom().nextInt(Integer.MAX_VALUE) : seed;
        output.progress("seed " + chosen + "; starting " + (shards == 1 ? "three nodes, two gateways and the reporter" :
            shards + " shards, each with three nodes, a gateway and a reporter, then a courier and the client " +
            "gateway"));
        final VenueContext context = new VenueContext().shards(shards).keep(isKept).withItch()
            .withClientGateway(isTls ? new String[]{ "--tls-self-signed" } : new String[0]);
        try (Demo demo = Demo.start(chosen, symbols, rate, context, others, this::progress))
        {
            if (leavesDeadNodes)
            {
                demo.leaveDeadNodes();
            }
            if (hasBroker)
            {
                demo.startBroker();
            }
            final Path pointer = VenuePointer.ofProject();
            accessFiles = new AccessFiles(demo.access());
            final ShutdownHook hook = ShutdownHook.add("demo", () -> onSignal(demo, pointer));
            final Path accessFile = accessFiles.write(this::progress);
            stopLock = StopRequest.watchDemo(demo.venue().directory());
            VenuePointer.write(pointer, demo.venue().venueFile());
            try
            {
                introduce(demo, context, accessFile);
                run(demo);
                return summarize(demo);
            }
            finally
            {
                if (hook.withdraw())
                {
                    removeFiles(demo, pointer);
                    stopLock.close();
                }
            }
        }
    }

    private void removeFiles(final Demo demo, final Path pointer) throws IOException
    {
        VenuePointer.remove(pointer, demo.venue().venueFile());
        accessFiles.close();
    }

    private void progress(final String line)
    {
        if (!isInterrupted)
        {
            output.progress(line);
        }
    }

    private void onSignal(final Demo demo, final Path pointer)
    {
        isInterrupted = true;
        output.progress("cleaning up");
        try
        {
            removeFiles(demo, pointer);
        }
        catch (final IOException e)
        {
            output.progress("gavel demo: " + Errors.describe(e));
        }
        demo.close();
        if (isKept)
        {
            output.progress("kept " + demo.venue().directory());
        }
    }

    private void introduce(final Demo demo, final VenueContext context, final Path accessFile)
    {
        final String page = demo.page();
        final DemoAccess access = demo.access();
        final LocalClientGateway gateway = demo.venue().clientGateway();
        final String text = "The exchange is open. Market page: " +
            (isTls ? page.replaceFirst("http", "https") : page) + "\n" +
            "  address    " + access.url() + "\n" +
            "  API key    " + access.apiKey() + "\n" +
            "  secret     " + access.secret() + "\n" +
            "  nodes      " + demo.venue().members() + "\n" +
            "  directory  " + demo.venue().directory() + "\n" +
            "Admin console: " + demo.consoleUrl() + "\n" +
            "  name       " + VenueFile.OPERATOR + "\n" +
            "  password   " + new String(demo.venue().operatorPassword()) + "\n" +
            "FIX: " + access.fixAddress() + ", SenderCompID " + access.fixCompId() +
            ", TargetCompID GAVEL, the API key as Username, its secret as Password\n" +
            (isTls ? "SDK over TLS: " + gateway.sdkAddress() + "\n  trust      " + gateway.certificate() + "\n" : "") +
            "ITCH: UDP to " + context.gatewayProperty(ItchSettings.DESTINATIONS) + ", retransmission on port " +
            context.gatewayProperty(ItchSettings.REQUEST_PORT) + ", snapshots on port " +
            context.gatewayProperty(ItchSettings.SNAPSHOT_PORT) + "\n" +
            (venues > 1 ? "Other venues: " + access.url() + "/v1/consolidated/AAPL\n" + others.describe() : "") +
            demo.describeShards() + demo.describeBroker() +
            "Try, in another terminal:\n" +
            "  ./gavel status\n" +
            "  ./gavel book AAPL --live\n" +
            "  ./gavel order new AAPL buy 100 325.00\n" +
            "  ./gavel fix order AAPL buy 10\n" +
            "  ./gavel report statement --of alice\n" +
            "  echo wire-1 " + demo.person().accountId() + " " + DemoMarket.CURRENCY + " 500 CREDITED >> " +
            demo.deposits() + "\n" +
            "Or paste into node, after npm install ccxt (scripts find address and key in " + accessFile + "):\n" +
            access.ccxt().indent(2) +
            "Or the SDK's example in docs/trading/sdk.md, whose arguments are:\n" +
            "  " + demo.venue().members() + " " + demo.person().name() + " " + new String(demo.person().password()) +
            " " + demo.person().accountId() + "\n" +
            (duration == null ? "Ctrl-C ends it." : "It ends by itself in " + duration.toSeconds() + " s.");
        if (output.json())
        {
            output.progress(text);
        }
        else
        {
            output.out().println(text);
            output.out().flush();
        }
    }

    private void run(final Demo demo) throws InterruptedException
    {
        final long startNs = System.nanoTime();
        long lineNs = startNs;
        while (duration == null || System.nanoTime() - startNs < duration.toNanos())
        {
            if (demo.failure() != null && !isInterrupted)
            {
                throw new CommandFailure("the demo cannot go on: " + demo.failure());
            }
            if (System.nanoTime() - lineNs >= TimeUnit.MILLISECONDS.toNanos(LINE_MS))
            {
                lineNs = System.nanoTime();
                progress(demo.liveLine());
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
        }
    }

    private int summarize(final Demo demo) throws InterruptedException
    {
        progress("stopping the traders, and waiting until the venue is at rest");
        final DemoSummary summary = demo.finish();
        output.print(summary.document(), summary.text());
        if (isKept)
        {
            progress("kept " + demo.venue().directory());
        }
        if (!summary.isGood())
        {
            output.progress("gavel demo: " + String.join("; ", summary.problems()));
            return Errors.FAILED;
        }
        return 0;
    }
}
