package io.gavel.benchmarks.cluster;

import io.gavel.benchmarks.engine.CommandTape;
import io.gavel.benchmarks.engine.VenueCommands;
import io.gavel.cluster.config.NodeHeap;
import io.gavel.engine.EngineOutput;
import io.gavel.engine.Exchange;
import io.gavel.ops.capacity.Demand;
import io.gavel.ops.capacity.NodePlan;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Progress;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;

/** One trading day through the state machine alone, under the capacity that the plan gives for it. */
final class EngineDay implements EngineOutput
{
    private static final int LANES = 100;
    // Every tenth broker has random ids, and a window of them.
    private static final int RANDOM_EVERY = 10;
    private static final int WINDOWS_PER_DAY = 20;
    private static final int CYCLE = 20;
    private static final int IDS_PER_CYCLE = 9;
    private static final int CYCLES_PER_PROGRESS = 1_024;
    private static final long OPENING_NS = Duration.ofHours(9).toNanos();
    private static final Duration TRADING_DAY = Duration.ofMinutes(390);
    private static final long FUNDS = 1L << 50;

    private final long cyclesPerTenth;
    private final long commands;
    private final long window;
    private final NodePlan plan;
    private final Exchange exchange = VenueCommands.withSessions(this, LANES);
    private final EngineLane[] lanes = new EngineLane[LANES];
    private long accepted;

    EngineDay(final long wantedCommands)
    {
        cyclesPerTenth = wantedCommands / (DayFigures.TENTHS * LANES * CYCLE);
        commands = cyclesPerTenth * DayFigures.TENTHS * LANES * CYCLE;
        window = Math.max(MixedFlow.DEPTH, cyclesPerTenth * DayFigures.TENTHS * IDS_PER_CYCLE / WINDOWS_PER_DAY);
        plan = new NodePlan(new Demand(commands, TRADING_DAY, LANES, LANES, Duration.ofDays(1),
            LANES * MixedFlow.DEPTH, 2 * LANES, 2 * window * LANES / RANDOM_EVERY, LANES));
    }

    @Override
    public void onEventBatch(
        final long firstSeq, final long lastSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        // They are encoded, and go nowhere.
    }

    @Override
    public void onCommandResult(final boolean isAdmin, final int templateId, final RejectReason reason)
    {
        if (RejectReason.NONE != reason)
        {
            throw new CommandFailure("the state machine rejected a command after " + accepted + ": " + reason);
        }
        accepted++;
    }

    DayFigures measure(final Progress progress) throws IOException, InterruptedException
    {
        setUp();
        final DayFigures figures = new DayFigures(commands);
        final DayFigures.Size heap = figures.size("heap", plan.stateHeapBytes());
        final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        final long cycleNs = TRADING_DAY.toNanos() / (cyclesPerTenth * DayFigures.TENTHS);
        for (int tenth = 0; tenth < DayFigures.TENTHS; tenth++)
        {
            final long startNs = threads.getCurrentThreadCpuTime();
            for (long cycle = tenth * cyclesPerTenth; cycle < (tenth + 1) * cyclesPerTenth; cycle++)
            {
                for (final EngineLane lane : lanes)
                {
                    lane.send(exchange, CYCLE, OPENING_NS + cycle * cycleNs);
                }
                if (0 == cycle % CYCLES_PER_PROGRESS)
                {
                    progress.onProgress("the state machine alone", cycle * LANES * CYCLE, commands);
                }
            }
            figures.rate(tenth, commands / DayFigures.TENTHS, threads.getCurrentThreadCpuTime() - startNs);
            heap.see(tenth, LiveSizes.heapBytes(ProcessHandle.current().pid()));
        }
        // Each cycle ends with two trades.
        check("accepted commands", commands, accepted);
        check("trades", commands / CYCLE * 2, exchange.venue().matchId());
        check("open orders", LANES * MixedFlow.DEPTH, exchange.venue().orders().openCount());
        check("days", 1, exchange.venue().day());
        return figures;
    }

    private void setUp()
    {
        exchange.venue().capacity().bytes(NodeHeap.firstCapacityBytes(plan.heapBytes()));
        final CommandTape tape = new CommandTape();
        final VenueCommands operator = new VenueCommands(tape);
        operator.resume(VenueCommands.OPERATOR_SESSION);
        for (int i = 0; i < LANES; i++)
        {
            operator.addShare("S" + i, 100);
            operator.addTrader("broker" + i);
            operator.resume(VenueCommands.session(i));
            for (int account = 2 * i + 1; account <= 2 * i + 2; account++)
            {
                operator.addAccount(i + 1);
                operator.depositMoney(account, FUNDS);
                operator.depositShares(account, i + 1, FUNDS);
            }
            lanes[i] = new EngineLane(i, 0 == i % RANDOM_EVERY);
            if (0 == i % RANDOM_EVERY)
            {
                operator.limit(i + 1, LimitType.CL_ORD_ID_WINDOW, window, 0);
            }
        }
        tape.replay(exchange);
        for (final EngineLane lane : lanes)
        {
            lane.fill(exchange, OPENING_NS);
        }
        accepted = 0;
    }

    private static void check(final String what, final long expected, final long actual)
    {
        if (expected != actual)
        {
            throw new CommandFailure(what + " of the day: expected " + expected + ", actual " + actual);
        }
    }
}
