package io.gavel.ops.sizing;

import io.gavel.ops.capacity.Demand;
import io.gavel.ops.capacity.DemandOptions;
import io.gavel.ops.capacity.GatewayPlan;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.capacity.ReporterPlan;
import io.gavel.ops.cli.GavelCommand;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Table;
import io.gavel.venue.ShardMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.util.Locale;
import java.util.stream.Collectors;

import static io.gavel.ops.capacity.NodeCapacity.text;

/** Tells what a venue of some size needs. */
@Command(name = "plan",
    description = "Estimate the memory, disk, bandwidth and gateways that a venue of a given size needs.")
public final class PlanCommand extends GavelCommand
{
    private static final int FOLLOWERS = 2;
    // Aeron's frames, and the proof of a session.
    private static final double WIRE_FACTOR = 1.15;
    private static final int REPORT_BYTES = 170;

    @Option(names = "--shards", paramLabel = "N", defaultValue = "1",
        description = "Clusters that divide the instruments among them, 1 to 16 (default: ${DEFAULT-VALUE}).")
    private int shards;

    @Mixin
    private DemandOptions options;

    private final ObjectNode document = Output.object();
    private final Table table = new Table("WHAT", ">NEEDED", "NOTE");

    @Override
    public Integer call()
    {
        final Demand demand = options.demand(output);
        output.checkRange("--shards", shards, 1, Math.min(ShardMap.SHARDS_MAX, demand.symbols()));
        final Demand ofShard = demand.ofShard(shards);
        final NodePlan node = new NodePlan(ofShard);
        final GatewayPlan gateways = new GatewayPlan(demand);
        count("ordersPerSecond", "orders a second", demand.ordersPerSecond(), "on average while the market is open");
        count("peakOrdersPerSecond", "  at the peak", demand.peakOrdersPerSecond(), "five times that");
        document.put("shards", shards).put("shardsNeeded", gateways.shards());
        if (shards > 1)
        {
            count("shards", "shards", shards, "each has its own nodes, backup, market data gateways and reporter");
            count("shardPeakOrdersPerSecond", "  peak of each", ofShard.peakOrdersPerSecond(),
                "if the instruments divide the orders evenly");
            count("couriers", "couriers", 2, "one of them spare");
        }
        addNode(node);
        addBandwidth(ofShard);
        addMarketData(new GatewayPlan(ofShard));
        addClientGateways(gateways);
        addReporter(new ReporterPlan(ofShard));
        heap("reporterHeapBytes", "heap of reporter or console", gateways.reportsHeapBytes());

        document.putObject("assumed").put("tradingDayMinutes", demand.tradingDay().toMinutes())
            .put("openOrders", demand.openOrders()).put("positions", demand.positions())
            .put("randomIds", demand.randomIds()).put("connections", demand.connections())
            .put("paymentsPerDay", demand.paymentsPerDay());
        final ObjectNode settings = document.putObject("nodeSettings");
        node.settings().forEach((setting, value) -> settings.put(setting.key(), value));
        gateways.warnings(shards).forEach(document.putArray("warnings")::add);
        output.print(document, table + String.format(Locale.ROOT, "%n%nIt assumes a trading day of %d minutes, %,d " +
            "open orders, %,d positions, %,d random ids and %,d payments a day, %d connections, and a trade for " +
            "every tenth order." +
            "%n%nThe nodes' settings for it, which ./gavel init writes if it gets the same flags:%n",
            demand.tradingDay().toMinutes(), demand.openOrders(), demand.positions(), demand.randomIds(),
            demand.paymentsPerDay(), demand.connections()) +
            settings.properties().stream().map(each -> "  " + each.getKey() + "=" + each.getValue().asString())
            .collect(Collectors.joining("\n")) +
            gateways.warnings(shards).stream().map(warning -> "\n\n" + warning).collect(Collectors.joining()));
        return 0;
    }

    private void addNode(final NodePlan node)
    {
        heap("nodeHeapBytes", "heap of a node", node.heapBytes());
        bytes("nodeUsedHeapBytes", "  in use", node.usedHeapBytes(), "the capacity counts each row's worst case");
        bytes("nodeYearlyBytes", "  and more each year", node.yearlyPaymentBytes(), "of payments; one year is counted");
        bytes("nodeDiskBytes", "disk of a node, or a backup", node.diskBytes(), "log " + text(node.logBytes()) +
            ", events " + text(node.eventBytes()) + ", snapshots " + text(node.snapshotsBytes()));
        bytes("nodeHoldBytes", "  and free beside that", 2 * node.holdBytes(), "for a dead node or a slow consumer");
        bytes("coldBytes", "directory for old events", node.coldBytes(), "compressed; its limit is twice that");
    }

    private void addBandwidth(final Demand demand)
    {
        final double megabits = demand.peakOrdersPerSecond() * WIRE_FACTOR * Byte.SIZE / 1e6;
        count("leaderMegabitsPerSecond", "Mbit/s out of the leader",
            megabits * (FOLLOWERS * NodePlan.LOG_BYTES + REPORT_BYTES * (1 + 2 * Demand.TRADES_PER_ORDER)),
            "at the peak: the log for two nodes, and reports");
        count("feedMegabitsPerSecond", "Mbit/s for each feed", megabits * NodePlan.EVENT_BYTES,
            "at the peak, from each node that a gateway or backup follows");
    }

    private void addMarketData(final GatewayPlan gateways)
    {
        count("marketDataGateways", "market data gateways", gateways.marketData(),
            (shards > 1 ? "for each shard, " : "") + "with a stream for each user who is online");
        heap("gatewayHeapBytes", "  heap of each", gateways.heapBytes());
        bytes("historyBytes", "  disk of each", gateways.historyBytes(), "trades and candles");
        }

    private void addClientGateways(final GatewayPlan gateways)
    {
        count("gatewayGroups", "groups of client gateways", gateways.groups(), "each records some participants");
        count("restGateways", "client gateways", gateways.rest(), "if the whole peak comes by REST, with spares");
        count("fixGateways", "  or", gateways.fix(), "if it comes by FIX; the SDK needs none");
        heap("clientGatewayHeapBytes", "  heap of each", gateways.clientHeapBytes());
        bytes("recordsBytes", "  disk of each", gateways.recordsBytes(gateways.groups()), "orders and executions");
    }

    private void addReporter(final ReporterPlan reporter)
    {
        bytes("reporterBytes", "disk of a reporter", reporter.diskBytes(),
            "after the days that are kept; " + text(reporter.eventBytes()) + " of it are events");
        bytes("reporterDailyBytes", "  and more each day", reporter.dailyBytes(), "ledger and days' files stay");
    }

    private void count(final String field, final String what, final double value, final String note)
    {
        document.put(field, (long)Math.ceil(value));
        table.row(what, String.format(Locale.ROOT, "%,d", (long)Math.ceil(value)), note);
    }

    private void heap(final String field, final String what, final long bytes)
    {
        bytes(field, what, bytes, "-Xmx" + NodePlan.setting(bytes));
    }

    private void bytes(final String field, final String what, final long bytes, final String note)
    {
        document.put(field, bytes);
        table.row(what, text(bytes), note);
    }
}
