package io.gavel.ops.capacity;

import io.gavel.venue.ShardMap;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The gateways that a demand needs. The rates were measured on two cores that also ran the nodes and the clients. */
public record GatewayPlan(Demand demand)
{
    private static final long MIB = 1 << 20;
    private static final int REST_ORDERS_PER_SECOND = 2_500;
    private static final int FIX_ORDERS_PER_SECOND = 10_000;
    private static final int RECORDED_ORDERS_PER_SECOND = 43_000;
    private static final int NODE_ORDERS_PER_SECOND = 144_000;
    private static final int STREAMS = 10_000;

    private static final long IDLE_HEAP_BYTES = 12 * MIB;
    private static final int SYMBOL_BYTES = 130_000;
    private static final int ORDER_BYTES = 150;
    private static final int STREAM_BYTES = 16_000;
    private static final int SERVICE_USER_BYTES = 600;
    private static final long HEAP_STEP_BYTES = 256 * MIB;

    private static final int TRADE_ROW_BYTES = 37;
    private static final int CANDLE_ROW_BYTES = 70;
    private static final double MINUTES = 1_440;
    private static final int REPORT_ROW_BYTES = 120;
    // An order's answer, and both sides of each trade.
    private static final double REPORTS_PER_ORDER = 1 + 2 * Demand.TRADES_PER_ORDER;
    private static final long JOURNAL_BYTES = 66 * MIB;

    /** Market data gateways, one of them spare. */
    public long marketData()
    {
        return withSpare(demand.onlineUsers(), STREAMS);
    }

    /** Client gateways if the peak comes by REST alone, one in each group spare. */
    public long rest()
    {
        return Math.max(inGroups(REST_ORDERS_PER_SECOND), marketData());
    }

    /** The same by FIX alone. */
    public long fix()
    {
        return inGroups(FIX_ORDERS_PER_SECOND);
    }

    private long inGroups(final int ordersPerSecondEach)
    {
        return groups() * withSpare(demand.peakOrdersPerSecond() / groups(), ordersPerSecondEach);
    }

    /** Groups of client gateways that keep up at the peak, if each records an equal share of the orders. */
    public int groups()
    {
        return (int)Math.max(1, Math.ceil(demand.peakOrdersPerSecond() / RECORDED_ORDERS_PER_SECOND));
    }

    private static long withSpare(final double load, final int each)
    {
        return (long)Math.ceil(load / each) + 1;
    }

    /** A market data gateway's heap that is in use without clients. */
    public long usedHeapBytes()
    {
        return IDLE_HEAP_BYTES + (long)demand.symbols() * SYMBOL_BYTES + demand.openOrders() * ORDER_BYTES;
    }

    /** For -Xmx: three times what is in use, for the young generation, clients and garbage. */
    public long heapBytes()
    {
        final long bytes = 3 * (usedHeapBytes() + (long)Math.min(STREAMS, demand.users()) * STREAM_BYTES);
        return (bytes / HEAP_STEP_BYTES + 1) * HEAP_STEP_BYTES;
    }

    /** For a client gateway's -Xmx. */
    public long clientHeapBytes()
    {
        return serviceHeapBytes(1_024 * MIB);
    }

    /** For the -Xmx of a reporter, and of the console. */
    public long reportsHeapBytes()
    {
        return serviceHeapBytes(512 * MIB);
    }

    // A reconciliation holds all balances, and a start from a snapshot all owners and open orders.
    private long serviceHeapBytes(final long baseBytes)
    {
        final long bytes = (long)demand.users() * SERVICE_USER_BYTES + demand.openOrders() * ORDER_BYTES;
        return baseBytes + bytes / HEAP_STEP_BYTES * HEAP_STEP_BYTES;
    }

    /** The history of a market data gateway in SQLite, with its journal. */
    public long historyBytes()
    {
        return JOURNAL_BYTES + historyRowsBytes();
    }

    /** Its trades and candles alone, as its setting counts them. */
    public long historyRowsBytes()
    {
        final double candles = Math.min(demand.tradesPerDay(), demand.symbols() * MINUTES) * CANDLE_ROW_BYTES;
        return Math.max(
            16 * MIB, (long)((demand.tradesPerDay() * TRADE_ROW_BYTES + candles) * demand.keepDays()));
    }

    /** The records of a client gateway in one of some groups, in SQLite. */
    public long recordsBytes(final int groups)
    {
        return JOURNAL_BYTES +
            (long)(demand.ordersPerDay() * REPORTS_PER_ORDER * REPORT_ROW_BYTES * demand.keepDays() / groups);
    }

    /** Shards that keep each one's peak within what was measured, as far as the venue can have them. */
    public int shards()
    {
        return (int)Math.max(1, Math.min(Math.min(ShardMap.SHARDS_MAX, demand.symbols()),
            Math.ceil(demand.peakOrdersPerSecond() / NODE_ORDERS_PER_SECOND)));
    }

    /** Where the demand is beyond what was measured, and more gateways do not help. */
    public List<String> warnings()
    {
        return warnings(1);
    }

    /** The same for a venue of so many shards. */
    public List<String> warnings(final int shards)
    {
        final List<String> warnings = new ArrayList<>();
        if (demand.peakOrdersPerSecond() / shards > NODE_ORDERS_PER_SECOND)
        {
            warnings.add(String.format(Locale.ROOT, "%s peak is above the %,d orders a second that three nodes " +
                "took on two shared cores. Run ./gavel bench cluster on your machines.",
                shards == 1 ? "The" : "A shard's", NODE_ORDERS_PER_SECOND) + (shards() <= shards ? "" :
                " If they are no faster, divide the instruments among " + shards() + " shards: see --shards " +
                shards() + "."));
        }
        if (groups() > 1)
        {
            warnings.add(String.format(Locale.ROOT, "A client gateway records about %,d orders a second, so this " +
                "peak takes %d groups of them. Give a member that sends much of it a group of its own, or leave it " +
                "out of all groups if it uses only the SDK.", RECORDED_ORDERS_PER_SECOND, groups()));
        }
        return warnings;
    }
}
