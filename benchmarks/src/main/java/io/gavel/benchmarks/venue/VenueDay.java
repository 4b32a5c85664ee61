package io.gavel.benchmarks.venue;

import io.gavel.benchmarks.cluster.OrderLoad;
import io.gavel.benchmarks.light.LightMembers;
import io.gavel.benchmarks.load.LoadLoop;
import io.gavel.benchmarks.load.StepStats;
import io.gavel.benchmarks.load.Wires;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.remote.Patience;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Puts all kinds of clients on a venue at once, step by step. The calling thread drives the SDK's connections, also
 * while it waits. REST, FIX, the streams and the looks at the lags have a thread each, and the light members a
 * process.
 */
final class VenueDay implements AutoCloseable
{
    private static final int WINDOW = 4_096;
    private static final int WARM_UP_STEPS = 6;
    private static final long LOOK_INTERVAL_MS = 1_000;
    private static final long POLL_MS = 10;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final UpVenue venue;
    private final OrderLoad sdk;
    private final GatewayClients clients;
    private final LightMembers light;
    private final Listeners listeners;
    private final Progress progress;
    private final VenueParts parts;
    private final Lags lags = new Lags();
    private final Future<?> listening;
    private volatile boolean isListening = true;

    /**
     * What a step was like.
     *
     * @param load  the clients of the load, by their kind.
     * @param light the light members, by their kind; empty where they paused.
     * @param uses  of each process, those of the clients included.
     */
    record Step(Map<String, StepStats> load, Map<String, StepStats> light, Map<String, Lags.Lag> lags,
        Map<String, ProcessMeter.Use> uses)
    {
        /** Of all clients. */
        double perSecond()
        {
            return Stream.concat(load.values().stream(), light.values().stream())
                .mapToDouble(StepStats::achieved).sum();
        }

        boolean isSustained()
        {
            return load.values().stream().allMatch(StepStats::isSustained);
        }

        /** The processes whose lag grows. */
        List<String> growing()
        {
            return lags.entrySet().stream().filter(each -> each.getValue().grows()).map(Map.Entry::getKey).toList();
        }

        boolean isCarried()
        {
            return isSustained() && growing().isEmpty();
        }
    }

    VenueDay(final UpVenue venue, final OrderLoad sdk, final GatewayClients clients, final LightMembers light,
        final Listeners listeners, final Progress progress)
    {
        this.venue = venue;
        this.sdk = sdk;
        this.clients = clients;
        this.light = light;
        this.listeners = listeners;
        this.progress = progress;
        parts = new VenueParts(venue);
        listening = threads.submit(() ->
        {
            while (isListening)
            {
                listeners.poll();
            }
        });
    }

    /** The rates double from step to step, as a venue's compilers have had time before its market opens. */
    void warmUp(final Rates rates, final int seconds) throws IOException, InterruptedException
    {
        for (int step = 1; step <= WARM_UP_STEPS && seconds >= WARM_UP_STEPS; step++)
        {
            hold("warming up", rates.halved(WARM_UP_STEPS - step), seconds / WARM_UP_STEPS);
        }
    }

    Step hold(final String name, final Rates rates, final int seconds) throws IOException, InterruptedException
    {
        return run(name, loop -> loop.open(rates.sdkLoad(), seconds), rates.gatewayLoad(), seconds,
            threads.submit(() -> light.run(rates.light(), seconds)));
    }

    /** The light members pause, as they would only time the queue that the load keeps full. */
    Step flatOut(final int gatewayRate, final int seconds) throws IOException, InterruptedException
    {
        return run("flat out", loop -> loop.closed(WINDOW, Duration.ofSeconds(seconds)), gatewayRate, seconds,
            CompletableFuture.completedFuture(Map.of()));
    }

    private Step run(final String name, final Function<LoadLoop, StepStats> manner, final int gatewayRate,
        final int seconds, final Future<Map<String, StepStats>> lightStats) throws IOException, InterruptedException
    {
        if (listening.isDone())
        {
            // The streams have failed, and the load is not the intended one without them.
            await(listening);
        }
        final Map<String, Long> pids = new LinkedHashMap<>(venue.pids());
        pids.put("clients", ProcessHandle.current().pid());
        pids.put("light-members", light.pid());
        final ProcessMeter meter = new ProcessMeter(pids);
        final Future<StepStats> rest = threads.submit(() -> clients.rest.runAt(gatewayRate, seconds, name));
        final Future<StepStats> fix = threads.submit(() -> clients.fix.runAt(gatewayRate, seconds, name));
        final Future<Map<String, Lags.Lag>> looks = threads.submit(() -> look(seconds));

        final Map<String, StepStats> stats = new LinkedHashMap<>();
        stats.put("SDK", manner.apply(new LoadLoop(sdk, name, progress)));
        final Map<String, ProcessMeter.Use> uses = meter.read();
        stats.put("REST", await(rest));
        stats.put("FIX", await(fix));
        return new Step(stats, await(lightStats), await(looks), uses);
    }

    private Map<String, Lags.Lag> look(final int seconds) throws InterruptedException
    {
        lags.beginStep();
        new Patience(Duration.ofSeconds(seconds), LOOK_INTERVAL_MS).await(() ->
        {
            final long nowMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            parts.look();
            lags.onVenue(nowMs, parts.newestSeq());
            parts.reached().forEach(lags::onPart);
            return false;
        });
        return lags.ofStep();
    }

    /** Waits until every part has the events so far, and says how long each took. */
    Map<String, Duration> catchUp(final Duration bound) throws InterruptedException
    {
        progress.onProgress("waiting for all to catch up", 0, 1);
        final Callable<Map<String, Duration>> waiting = () ->
        {
            final long startNs = System.nanoTime();
            final Map<String, Duration> took = new LinkedHashMap<>();
            parts.look();
            final long eventSeq = parts.newestSeq();
            new Patience(bound, LOOK_INTERVAL_MS / 4).await(() ->
            {
                parts.look();
                parts.reached().entrySet().stream().filter(each -> each.getValue() >= eventSeq)
                    .forEach(each -> took.putIfAbsent(each.getKey(), Duration.ofNanos(System.nanoTime() - startNs)));
                return took.size() == parts.reached().size();
            }, () -> new CommandFailure("expected all to reach event " + eventSeq + " within " + bound.toSeconds() +
                " s, actual " + parts.reached()));
            return took;
        };
        return await(threads.submit(waiting));
    }

    private <T> T await(final Future<T> result) throws InterruptedException
    {
        final Patience pause = new Patience(Duration.ZERO, POLL_MS);
        while (!result.isDone())
        {
            sdk.poll();
            pause.pause();
        }
        try
        {
            return result.get();
        }
        catch (final ExecutionException e)
        {
            throw new CommandFailure(e.getCause().getMessage(), e.getCause());
        }
    }

    /** Ends the streams, and checks books, accounts and the nodes' state. */
    void check() throws InterruptedException
    {
        isListening = false;
        await(listening);
        listeners.check();
        Wires.expect(List.of().equals(venue.deaths()), "no process to end", venue.deaths());
        sdk.check(clients.rest.openOrders() + clients.fix.openOrders());
    }

    /** How often a part did not say where it was. */
    int silences()
    {
        return parts.silences();
    }

    @Override
    public void close()
    {
        isListening = false;
        threads.shutdownNow();
    }
}
