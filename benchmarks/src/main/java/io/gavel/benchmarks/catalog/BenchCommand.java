package io.gavel.benchmarks.catalog;

import io.gavel.benchmarks.alerts.AlertsCommand;
import io.gavel.benchmarks.all.AllCommand;
import io.gavel.benchmarks.broker.BrokerCommand;
import io.gavel.benchmarks.cluster.ClusterCommand;
import io.gavel.benchmarks.cluster.DayCommand;
import io.gavel.benchmarks.durability.DurabilityCommand;
import io.gavel.benchmarks.engine.EngineCommand;
import io.gavel.benchmarks.failover.FailoverCommand;
import io.gavel.benchmarks.fanout.FanoutCommand;
import io.gavel.benchmarks.feeds.FeedsCommand;
import io.gavel.benchmarks.fix.FixCommand;
import io.gavel.benchmarks.idle.IdleCommand;
import io.gavel.benchmarks.ipc.IpcCommand;
import io.gavel.benchmarks.itch.ItchCommand;
import io.gavel.benchmarks.maker.MakerBenchmark;
import io.gavel.benchmarks.recovery.RecoveryCommand;
import io.gavel.benchmarks.reports.ReportsCommand;
import io.gavel.benchmarks.rest.RestCommand;
import io.gavel.benchmarks.restart.GatewayRestartCommand;
import io.gavel.benchmarks.shards.ShardsCommand;
import io.gavel.benchmarks.venue.CustomersCommand;
import io.gavel.benchmarks.venue.WholeVenueCommand;
import io.gavel.ops.cli.CommandGroup;
import picocli.CommandLine.Command;

/** Holds the benchmarks. */
@Command(name = "bench",
    description = "Run a benchmark, which measures the exchange and checks that its answers are right.",
    subcommands = {AlertsCommand.class, AllCommand.class, BrokerCommand.class, ClusterCommand.class,
        CustomersCommand.class, DayCommand.class, DurabilityCommand.class, EngineCommand.class, FeedsCommand.class,
        FailoverCommand.class, FanoutCommand.class, FixCommand.class, GatewayRestartCommand.class, IdleCommand.class,
        IpcCommand.class, ItchCommand.class, MakerBenchmark.class, RecoveryCommand.class, ReportsCommand.class,
        RestCommand.class, ShardsCommand.class, WholeVenueCommand.class})
public final class BenchCommand extends CommandGroup
{
}
