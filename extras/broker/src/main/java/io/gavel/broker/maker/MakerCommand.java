package io.gavel.broker.maker;

import io.gavel.client.GavelClient;
import io.gavel.itch.receiver.ItchReceiver;
import io.gavel.process.ShutdownHook;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Runs a maker with {@link AvellanedaStoikov}. A subclass says how to log on, and shows the result. */
@Command(name = "maker",
    description = "Run a market maker that bids and offers in one instrument (Avellaneda-Stoikov model).")
public abstract class MakerCommand implements Callable<Integer>
{
    private static final long IDLE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long CLOSE_SECONDS = 30;

    @Mixin
    private MakerSettings settings;

    @Mixin
    private FeedOptions feed;

    @Option(names = "--lots", paramLabel = "LOTS", description = "The size of a quote (default: ${DEFAULT-VALUE}).")
    private long lots = 10;

    @Option(names = "--gamma", paramLabel = "NUMBER",
        description = "The aversion to risk, per tick (default: ${DEFAULT-VALUE}).")
    private double gamma = 0.005;

    @Option(names = "--sigma", paramLabel = "TICKS",
        description = "The deviation of the mid within a second (default: ${DEFAULT-VALUE}).")
    private double sigma = 2;

    @Option(names = "--k", paramLabel = "NUMBER",
        description = "How fast fills become rarer with the distance, per tick (default: ${DEFAULT-VALUE}).")
    private double k = 1.5;

    @Option(names = "--horizon", paramLabel = "DURATION", description = "The model's horizon, which repeats " +
        "(default: 60s).")
    private Duration horizon = Duration.ofMinutes(1);

    @Option(names = "--spin", description = "Never sleep: the lowest latency, for a whole core.")
    private boolean isSpinning;

    @Option(names = "--for", paramLabel = "DURATION", description = "End after this time.")
    private Duration duration;

    private volatile boolean isEnding;

    protected abstract GavelClient.Context logon() throws IOException;

    /** The id of a trader's only account. Empty where this command can't look names up. */
    protected OptionalLong accountOf(final String trader) throws IOException, InterruptedException
    {
        return OptionalLong.empty();
    }

    /** The venue's market data gateway. */
    protected abstract URI gateway() throws IOException;

    /** The one that sends a symbol's feed. On a venue with shards, each has its own. */
    protected URI gateway(final String symbol) throws IOException, InterruptedException
    {
        return gateway();
    }

    /** Shows the result of a maker that is closed. */
    protected abstract void print(Maker maker);

    @Override
    public final Integer call() throws Exception
    {
        final Strategy strategy = new AvellanedaStoikov(gamma, sigma, k, horizon, lots);
        if (settings.trader != null)
        {
            accountOf(settings.trader).ifPresent(id ->
            {
                settings.accountId = id;
                settings.trader = null;
            });
        }
        settings.check();
        MakerSettings.checkRange("--lots", lots, 1, Math.min(settings.sizeMaxLots, settings.positionMaxLots));
        final ItchReceiver.Context lines = feed.context(() -> gateway(settings.symbol));
        final Maker maker = new Maker(settings, strategy, logon(), lines, Maker.systemClock());
        final CompletableFuture<Void> end = new CompletableFuture<>();
        ShutdownHook.add("maker", () ->
        {
            isEnding = true;
            end.completeOnTimeout(null, CLOSE_SECONDS, TimeUnit.SECONDS).join();
        });
        if (duration != null)
        {
            CompletableFuture.delayedExecutor(duration.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> isEnding = true);
        }
        try (maker)
        {
            final IdleStrategy idle = isSpinning ? BusySpinIdleStrategy.INSTANCE : new SleepingIdleStrategy(IDLE_NS);
            while (!isEnding)
            {
                idle.idle(maker.doWork());
            }
        }
        finally
        {
            print(maker);
            end.complete(null);
        }
        return 0;
    }
}
