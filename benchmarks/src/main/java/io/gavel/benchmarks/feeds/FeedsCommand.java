package io.gavel.benchmarks.feeds;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.ProcessorUse;
import io.gavel.benchmarks.ServerJvm;
import io.gavel.benchmarks.load.Schedule;
import io.gavel.benchmarks.load.Wires;
import io.gavel.gateway.GatewayContext;
import io.gavel.gateway.republish.StreamInterval;
import io.gavel.http.EventLoops;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.VenueChild;
import io.netty.channel.EventLoop;
import org.agrona.IoUtil;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

/** Measures how late the updates of another venue reach a client of the gateway. */
@Command(name = "feeds",
    description = "Measure how long another exchange's market data takes to pass through the gateway to a WebSocket " +
        "client.")
public final class FeedsCommand extends Benchmark
{
    private static final int SYMBOLS_MAX = 10_000;
    private static final int WARM_UP_SECONDS_MAX = 20;
    private static final int PATIENCE_SECONDS = 60;
    private static final int POLL_MS = 100;

    @Option(names = "--symbols", defaultValue = "5000", paramLabel = "COUNT",
        description = "Symbols of the other venue (default: ${DEFAULT-VALUE}).")
    private int symbols;

    @Option(names = "--rate", defaultValue = "100000", paramLabel = "COUNT",
        description = "Updates a second, of all symbols together (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--interval-ms", defaultValue = "100", paramLabel = "MS",
        description = "The interval that the client subscribes with (default: ${DEFAULT-VALUE}).")
    private int intervalMs;

    @Option(names = "--seconds", defaultValue = "20", paramLabel = "COUNT",
        description = "Seconds that are measured, after as many of warm-up, 20 at most (default: ${DEFAULT-VALUE}).")
    private int seconds;

    private EventLoop loop;
    private MadeVenue venue;

    @Override
    protected void check()
    {
        output.checkRange("--symbols", symbols, 1, SYMBOLS_MAX);
        output.checkRange("--rate", rate, symbols, Math.min(1_000_000, 10_000 * symbols));
        output.checkRange("--seconds", seconds, 1, 3_600);
        output.checkValue("--interval-ms", intervalMs, StreamInterval.ALL_MS.contains(intervalMs),
            "one of " + StreamInterval.ALL_MS);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        final Path directory = Files.createTempDirectory("gavel-feeds");
        loop = EventLoops.start(1, "made-venue").next();
        venue = new MadeVenue(loop, symbols);
        try (ServerJvm gateway =
            new ServerJvm(VenueChild.class, "1g", true, List.of(VenueChild.GATEWAY, configure(directory)));
            Wires wires = new Wires())
        {
            progress.onProgress("subscribing", 0, 3);
            final URI url = URI.create(gateway.readLine().replaceFirst(".* ", ""));
            awaitBooks(url);
            final QuoteClient client = new QuoteClient(wires, symbols, intervalMs);
            client.connect(url);
            progress.onProgress("warming up", 1, 3);
            run(client, Math.min(seconds, WARM_UP_SECONDS_MAX));
            progress.onProgress("measuring", 2, 3);
            final long processorBeforeNs = ProcessorUse.totalNs(gateway.pid());
            final QuoteClient.Count count = run(client, seconds);
            final long processorNs = ProcessorUse.totalNs(gateway.pid()) - processorBeforeNs;
            return report(count, client.wrongBooks(), processorNs, feed(url));
        }
        finally
        {
            loop.parent().shutdownGracefully(0, 0, TimeUnit.SECONDS);
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private Path configure(final Path directory) throws IOException
    {
        // A gateway that falls behind is to show it, not to drop its backlog.
        final Path feeds = Files.write(directory.resolve("feeds.properties"), List.of(MadeBooks.VENUE + ".kind=kraken",
            MadeBooks.VENUE + ".symbols=*", MadeBooks.VENUE + ".url=" + venue.listen(),
            MadeBooks.VENUE + ".silence.seconds=3600"));
        final Properties settings = new Properties();
        settings.putAll(Map.of(GatewayContext.FEEDS, feeds.toString(), GatewayContext.SUBSCRIPTIONS_MAX, "0",
            GatewayContext.DATA_DIR, directory.resolve("data").toString(), GatewayContext.HTTP_PORT, "0"));
        final Path file = directory.resolve("gateway.properties");
        try (OutputStream out = Files.newOutputStream(file))
        {
            settings.store(out, null);
        }
        return file;
    }

    private void awaitBooks(final URI url) throws InterruptedException
    {
        final JsonNode feed = new Patience(Duration.ofSeconds(PATIENCE_SECONDS), POLL_MS)
            .poll(() -> feed(url), this::isWhole);
        if (!isWhole(feed))
        {
            throw new CommandFailure("the gateway has not got all books in " + PATIENCE_SECONDS + " s: " + feed);
        }
    }

    private boolean isWhole(final JsonNode feed)
    {
        return symbols == feed.path("symbols").asInt() && 0 == feed.path("staleSymbols").asInt();
    }

    private static JsonNode feed(final URI url) throws InterruptedException
    {
        return NodeStatus.json(url.resolve("/v1/feeds")).orElse(MissingNode.getInstance()).at("/feeds/0");
    }

    /** Sends rounds for some time, and waits until the client has them. */
    private QuoteClient.Count run(final QuoteClient client, final int time) throws InterruptedException
    {
        final Schedule schedule = new Schedule((long)time * rate / symbols * symbols, rate);
        loop.execute(() -> venue.begin(schedule));
        return client.follow(schedule, Duration.ofSeconds(PATIENCE_SECONDS + 2L * time));
    }

    private Report report(
        final QuoteClient.Count count, final int wrongBooks, final long processorNs, final JsonNode feed)
    {
        final Schedule schedule = count.schedule();
        final double wallSeconds = (count.lastNs() - schedule.startNs()) / 1e9;
        final long updatesPerSecond = Math.round(schedule.messages() / wallSeconds);
        final double p50Ms = count.latencyUs().getValueAtPercentile(50) / 1e3;
        final double p99Ms = count.latencyUs().getValueAtPercentile(99) / 1e3;
        final double maxMs = count.latencyUs().getMaxValue() / 1e3;
        final double cores = processorNs / 1e9 / wallSeconds;
        final ObjectNode document = Output.object().put("symbols", symbols).put("rate", rate)
            .put("intervalMs", intervalMs).put("seconds", seconds).put("updates", schedule.messages())
            .put("updatesPerSecond", updatesPerSecond).put("quotes", count.quotes()).put("p50Ms", p50Ms)
            .put("p99Ms", p99Ms).put("maxMs", maxMs).put("cores", cores).put("wrongBooks", wrongBooks);
        final String text = String.format(Locale.ROOT, """
            %d updates in Kraken's dialect, %d a second, reached one client in %d quotes at an interval of %d ms
            from when each was due: p50 %.0f ms, p99 %.0f ms, max %.0f ms; the gateway took %.2f cores
            %d of %d books are right at the end
            feeds: %d updates/s on %d symbols, p99 %.0f ms""",
            schedule.messages(), rate, count.quotes(), intervalMs, p50Ms, p99Ms, maxMs, cores,
            symbols - wrongBooks, symbols, updatesPerSecond, symbols, p99Ms);
        return new Report(document, text, wrongBooks > 0 ? wrongBooks + " books are wrong" :
            isWhole(feed) && !feed.hasNonNull("problem") ? null : "the feed had a problem: " + feed);
    }
}
