package io.gavel.ops.shard;

import io.gavel.client.ClientClosedException;
import io.gavel.client.ConnectTimeoutException;
import io.gavel.client.Courier;
import io.gavel.client.FencedException;
import io.gavel.client.GavelClient;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.QueryRejectedException;
import io.gavel.engine.participant.StaffLogons;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.ServerCommand;
import io.gavel.ops.cli.ShardCalls;
import io.gavel.ops.watch.ForgottenShards;
import io.gavel.ops.watch.Verdict;
import io.gavel.schema.RejectReason;
import picocli.CommandLine.Command;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs a courier in the foreground, until it is asked to end. */
@Command(name = "courier",
    description = "Run the process that copies settings and moves funds between a venue's clusters (shards).",
    footer = {"",
        "The courier logs on as an operator, on that operator's connection number " + CourierCommand.CONNECTION_ID +
            ", and stores nothing.",
        "Several couriers may run at once, if each has its own --connection or --participant."})
public final class CourierCommand extends ServerCommand implements Monitored
    {
    static final int CONNECTION_ID = 11;

    private static final long LOOK_MS = 2_000;
    private static final System.Logger LOGGER = System.getLogger(CourierCommand.class.getName());

    private final BlockingQueue<String> stops = new ArrayBlockingQueue<>(1);
    private final AtomicLong failures = new AtomicLong();
    // Both are null until shard 0 has let it in.
    private volatile GavelClient client;
    private volatile Courier courier;
    private volatile List<Verdict> forgotten = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException
    {
        final GavelClient.Context logon = venue.operatorContext(output, CONNECTION_ID).allShards()
            .errorHandler((error) -> LOGGER.log(System.Logger.Level.WARNING, Errors.describe(error)))
            .restoreListener((restore) -> LOGGER.log(System.Logger.Level.WARNING, "a shard was restored"));
        metrics.serveDuring("courier", this, output, () -> serve(logon));
        return 0;
    }

    private void serve(final GavelClient.Context logon) throws IOException, InterruptedException
    {
        final long startNs = System.nanoTime();
        try (GavelClient connected = connect(logon, startNs); Courier running =
            connected.shards().courier(this::onTask))
        {
            client = connected;
            courier = running;
            final int count = connected.shards().placement().map().count();
            output.print(
                Output.object().put("shards", count), "courier serving " + count + " shard" + (count == 1 ? "" : "s"));
            final ForgottenShards known = new ForgottenShards(venue.venue(output));
            connected.shards().watch(known::remember);
            for (long leftMs = 0; leftMs >= 0; leftMs = lifeLeftMs(startNs))
            {
                final String stop = stops.poll(Math.min(leftMs, LOOK_MS), TimeUnit.MILLISECONDS);
                if (stop != null)
                {
                    throw new CommandFailure(stop);
                }
                tellOf(connected.isSharded() ? List.of() : known.find());
            }
        }
    }

    private long lifeLeftMs(final long startNs)
    {
        return lifeMs() - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    private void tellOf(final List<Verdict> findings)
    {
        final List<Verdict> now = findings.stream().filter((each) -> each.level() == Verdict.Level.CRITICAL).toList();
        now.stream().filter((each) -> !forgotten.contains(each))
            .forEach((each) -> LOGGER.log(System.Logger.Level.ERROR, each.sentence() + " " + each.nextStep()));
        forgotten = now;
    }

    // It may be started before the nodes.
    private GavelClient connect(final GavelClient.Context logon, final long startNs) throws IOException
    {
        while (true)
        {
            try
            {
                return venue.connect(output, venue.operatorName(output), logon);
            }
            catch (final ConnectTimeoutException e)
            {
                if (lifeLeftMs(startNs) <= 0 || Thread.currentThread().isInterrupted())
                {
                    throw e;
                }
                LOGGER.log(System.Logger.Level.WARNING, "waiting for shard 0: " + Errors.describe(e));
            }
        }
    }

    private void onTask(final String task, final Throwable failure)
    {
        if (failure == null)
        {
            LOGGER.log(System.Logger.Level.INFO, task + ": goes on");
            return;
        }
        failures.incrementAndGet();
        LOGGER.log(System.Logger.Level.WARNING, task + ": " + Errors.describe(failure));
        if (failure instanceof FencedException)
        {
            stops.offer("a newer session has taken this connection: give each courier its own --connection");
        }
        else if (failure instanceof LogonRefusedException || failure instanceof ClientClosedException ||
            failure instanceof QueryRejectedException rejected && rejected.reason() == RejectReason.NOT_PERMITTED)
        {
            stops.offer("a courier needs the logon of an operator, and under two-person control that of '" +
                StaffLogons.COURIER + "': " + Errors.describe(failure));
        }
    }

    /** Every shard has let it in, and no task fails. */
    @Override
    public boolean isReady()
    {
        return courier != null && ShardCalls.outOfReach(client).isEmpty() && courier.problems().isEmpty() &&
            forgotten.isEmpty();
    }

    @Override
    public void register(final Meters meters)
    {
        meters.gauges("gavel_courier_connected", "1 while the courier has a session with the shard.", "shard",
            () -> client == null ? Map.of("0", 0L) :
            IntStream.range(0, client.shards().placement().map().count()).boxed()
                .collect(Collectors.toMap(String::valueOf, (id) -> client.shards().isConnected(id) ? 1L : 0L)));
        meters.gauge("gavel_courier_failing_tasks", "Tasks that fail now; the log names them.",
            () -> courier == null ? 0 : courier.problems().size() + forgotten.size());
        meters.counter("gavel_courier_failures_total", "Times that a task began to fail.", failures::get);
    }
}
