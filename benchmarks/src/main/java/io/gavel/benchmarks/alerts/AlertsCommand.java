package io.gavel.benchmarks.alerts;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.ServerJvm;
import io.gavel.benchmarks.load.Wires;
import io.gavel.client.Report;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.Table;
import io.gavel.venue.ProcessDirectory;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.FutureTask;

/** Measures what alerts cost, and how late users are told. */
@Command(name = "alerts", description = "Alerts of many users: their memory, and the time from a trade to the client.")
public final class AlertsCommand extends Benchmark
{
    private static final int ALERTS_MAX = 50_000_000;
    private static final int SYMBOLS_MAX = 65_535;
    private static final int USERS_MAX = 15_000;
    private static final int ALERTS_OF_USER_MAX = 10_000;
    private static final int RATE_MAX = 100_000;
    private static final int SECONDS_MAX = 3_600;
    private static final int WARM_UP_SECONDS = 10;

    @Option(names = "--alerts", defaultValue = "10000000", paramLabel = "COUNT",
        description = "Armed alerts (default: ${DEFAULT-VALUE}).")
    private int alerts;

    @Option(names = "--symbols", defaultValue = "5000", paramLabel = "COUNT",
        description = "Symbols that they are on (default: ${DEFAULT-VALUE}).")
    private int symbols;

    @Option(names = "--clients", defaultValue = "10000", paramLabel = "COUNT",
        description = "Users, each with a WebSocket client (default: ${DEFAULT-VALUE}).")
    private int clients;

    @Option(names = "--rate", defaultValue = "2000", paramLabel = "COUNT",
        description = "Trades a second (default: ${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", defaultValue = "20", paramLabel = "COUNT",
        description = "Seconds that are measured (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--dir", paramLabel = "DIR",
        description = "Directory of the alerts' files (default: that of temporary files).")
    private Path directory;

    @Override
    protected void check()
    {
        output.checkRange("--alerts", alerts, 1, ALERTS_MAX);
        output.checkRange("--symbols", symbols, 1, SYMBOLS_MAX);
        output.checkRange("--clients", clients, Math.max(1, alerts / ALERTS_OF_USER_MAX), USERS_MAX);
        output.checkRange("--rate", rate, 1, RATE_MAX);
        output.checkRange("--seconds", seconds, 1, SECONDS_MAX);
        directory = writable("--dir", directory);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        final AlertTape tape = new AlertTape(alerts, symbols, clients);
        try (ProcessDirectory files = ProcessDirectory.create(directory, "gavel-alerts-");
            ServerJvm server = new ServerJvm(AlertsServer.class, 1_024 + alerts / 8_000 + "m", false,
                List.of(files.path(), alerts, symbols, clients, rate)); Wires wires = new Wires())
        {
            final AlertClients all = new AlertClients(wires, tape);
            progress.onProgress("arming", 0, 3);
            final long startNs = System.nanoTime();
            final double bytesEach = Long.parseLong(server.readLine()) / (double)alerts;
            final double armingSeconds = (System.nanoTime() - startNs) / 1e9;
            final int port = Integer.parseInt(server.readLine());
            progress.onProgress("connecting", 1, 3);
            all.connect(port);
            progress.onProgress("trading", 2, 3);
            trade(server, wires, WARM_UP_SECONDS);
            all.endWarmUp();
            final long trades = trade(server, wires, seconds);
            return report(tape, trades, bytesEach, armingSeconds, all.awaitSilence());
        }
    }

    /** Has the server trade while the clients read, and gives the number of all its trades. */
    private long trade(final ServerJvm server, final Wires wires, final int time) throws Exception
    {
        final FutureTask<String> trades = new FutureTask<>(() -> server.ask((long)rate * time));
        new Thread(trades, "alerts-trades").start();
        wires.await("the trades", Wires.PATIENCE.plusSeconds(10L * time), trades::isDone);
        return Long.parseLong(trades.get());
    }

    private Report report(
        final AlertTape tape,
        final long trades,
        final double bytesEach,
        final double armingSeconds,
        final AlertClients.Count count)
    {
        final BitSet lost = new BitSet();
        final BitSet untimely = (BitSet)count.told().clone();
        for (int id = 1; id <= alerts; id++)
        {
            if (tape.isTriggered(id, trades))
            {
                lost.set(id, !count.told().get(id));
                untimely.clear(id);
            }
        }
        final long wrong = count.wrong() + untimely.cardinality();
        final Histogram latency = count.latencyNs();
        final ObjectNode document = Output.object().put("alerts", alerts).put("symbols", symbols)
            .put("clients", clients).put("tradesPerSecond", rate).put("seconds", seconds).put("bytesEach", bytesEach)
            .put("armingSeconds", armingSeconds).put("triggered", count.told().cardinality())
            .put("lost", lost.cardinality()).put("twice", count.twice()).put("wrong", wrong);
        final Table table = new Table(">P50 MS", ">P90 MS", ">P99 MS", ">P99.9 MS", ">MAX MS");
        table.row(ms(latency, 50), ms(latency, 90), ms(latency, 99), ms(latency, 99.9), ms(latency, 100));
        document.putObject("latencyMs").put("p50", latency.getValueAtPercentile(50) / 1e6)
            .put("p99", latency.getValueAtPercentile(99) / 1e6).put("max", latency.getMaxValue() / 1e6);
        final boolean isRight = lost.isEmpty() && 0 == count.twice() && 0 == wrong;
        return new Report(document, String.format(Locale.ROOT,
            "%d alerts of %d users on %d symbols, armed in %.0f s; %d trades triggered %d of them, in the seconds " +
            "that were measured %d%n%n%s%n%n" +
            "alerts: %d armed at %.0f bytes, p99 %s ms from trade to delivery, lost %d, twice %d",
            alerts, clients, symbols, armingSeconds, trades, count.told().cardinality(), latency.getTotalCount(), table,
            alerts, bytesEach, ms(latency, 99), lost.cardinality(), count.twice()),
            isRight ? null : lost.cardinality() + " alerts were lost, " + count.twice() + " came twice, and " + wrong +
            " came to the wrong user or without their condition");
    }

    private static String ms(final Histogram latencyNs, final double percentile)
    {
        return Long.toString(Math.round(latencyNs.getValueAtPercentile(percentile) / 1e6));
    }
}
