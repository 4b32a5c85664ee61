package io.gavel.ops.capacity;

import io.gavel.cluster.config.NodeHeap;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.engine.account.Payments;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.funding.Forgetting;
import io.gavel.engine.participant.IdTable;
import io.gavel.engine.participant.UsedIds;
import io.gavel.engine.trade.TradeHistory;

import java.util.EnumMap;
import java.util.Map;

/** The memory and disk that a node needs for a demand. {@code ./gavel bench day} holds these costs against a run. */
public record NodePlan(Demand demand)
{
    /** Bytes that an order adds to the log, and to the events. */
    public static final int LOG_BYTES = 118;
    public static final int EVENT_BYTES = 144;

    private static final long MIB = 1 << 20;
    // What a row takes on average. The capacity counts its worst case.
    private static final long IDLE_HEAP_BYTES = 20 * MIB;
    private static final int ORDER_BYTES = 215;
    private static final int POSITION_BYTES = 280;
    private static final int TRADE_BYTES = 176;
    private static final int USER_BYTES = 1_100;
    private static final int SYMBOL_BYTES = 1_500;
    private static final int CONNECTION_BYTES = 230_000;
    // A usual book counts as much as so many levels that lie far apart.
    private static final int LEVELS_PER_SYMBOL = 4;
    // In a snapshot.
    private static final int SNAPSHOT_ROW_BYTES = 100;
    private static final int SNAPSHOT_CONNECTION_BYTES = 170_000;
    private static final int SNAPSHOT_CUSTOMER_BYTES = 400;
    // Counted: a destination with its text.
    private static final int DESTINATION_BYTES = 96;
    // Balances of a customer beside his cash and what he trades today.
    private static final int IDLE_HOLDINGS = 2;
    private static final int DAYS_PER_YEAR = 365;

    private static final double COUNTING_ID_BYTES = 0.5;
    private static final int FULL_PERCENT = 70;
    private static final long HEAP_MIN_BYTES = 512 * MIB;
    private static final long KEEP_MIN_BYTES = 64 * MIB;
    private static final long SNAPSHOT_LOG_MAX_BYTES = 4_096 * MIB;
    private static final long COLD_MIN_BYTES = 4_096 * MIB;
    private static final long SEGMENT_BYTES = 16 * MIB;
    private static final int LOG_DAYS = 1;
    private static final int HOT_DAYS = 2;
    // Uniform events shrank to a fifth. Mixed ones are taken to shrink less.
    private static final double COLD_SHARE = 0.35;

    /** The heap that is in use at the end of a day, without garbage: the state, and its copy for snapshots. */
    public long usedHeapBytes()
    {
        return stateHeapBytes() + largeTableBytes() + (long)demand.connections() * SNAPSHOT_CONNECTION_BYTES;
    }

    /** The same without the copy. */
    public long stateHeapBytes()
    {
        return IDLE_HEAP_BYTES + largeTableBytes() + (long)demand.users() * USER_BYTES +
            (long)demand.symbols() * SYMBOL_BYTES + (long)demand.connections() * CONNECTION_BYTES +
            yearlyPaymentBytes();
    }

    /** What the payments of a year leave in the state for good. The plan has room for one year. */
    public long yearlyPaymentBytes()
    {
        return demand.paymentsPerDay() * DAYS_PER_YEAR * Payments.ROW_BYTES;
    }

    private long largeTableBytes()
    {
        return demand.openOrders() * ORDER_BYTES + demand.positions() * POSITION_BYTES + keptTrades() * TRADE_BYTES +
            demand.randomIds() * (UsedIds.ID_BYTES_MAX - 1);
    }

    private long keptTrades()
    {
        return (long)Math.min(TradeHistory.TRADES_MAX, demand.tradesPerDay() * Math.max(1, demand.keepDays()));
    }

    /** A capacity that the demand fills to 70%, so that nothing warns. Ids that count up may have gaps. */
    public long capacityBytes()
    {
        long needed = countedBytes();
        for (final Map.Entry<Table, Long> table : tableBytes().entrySet())
        {
            needed = Math.max(needed, table.getKey().capacityFor(table.getValue()));
        }
        return needed / FULL_PERCENT * 100;
    }

    private long countedBytes()
    {
        return tableBytes().values().stream().mapToLong(Long::longValue).sum();
    }

    private Map<Table, Long> tableBytes()
    {
        final Map<Table, Long> bytes = new EnumMap<>(Table.class);
        bytes.put(Table.ORDERS, demand.openOrders() * Table.ORDER_BYTES);
        bytes.put(Table.PRICE_LEVELS,
            Math.min(demand.openOrders(), (long)LEVELS_PER_SYMBOL * demand.symbols()) * OrderPool.LEVEL_BYTES_MAX);
        bytes.put(Table.EXPOSURES, 2 * demand.positions() * Table.EXPOSURE_BYTES);
        bytes.put(Table.BALANCES,
            (demand.positions() + demand.users() + IDLE_HOLDINGS * demand.customers()) * Table.BALANCE_BYTES);
        bytes.put(Table.CL_ORD_IDS, demand.randomIds() * UsedIds.ID_BYTES_MAX +
            Math.min(demand.users(), demand.ordersPerDay()) * IdTable.BUCKET_BYTES +
            (long)(demand.ordersPerDay() * Demand.IDS_PER_ORDER * COUNTING_ID_BYTES));
        bytes.put(Table.CONNECTIONS, (long)demand.connections() * Table.CONNECTION_BYTES);
        bytes.put(Table.REFERENCE_DATA, (long)demand.symbols() * (Table.ASSET_BYTES + Table.INSTRUMENT_BYTES) +
            userBytes() + paymentBytes());
        return bytes;
    }

    private long userBytes()
    {
        final long members = demand.users() - demand.customers();
        final long each = Table.ACCOUNT_BYTES + Table.KEY_ROW_BYTES + Table.IDENTITY_CHECK_BYTES + DESTINATION_BYTES;
        return members * Table.PARTICIPANT_BYTES + demand.customers() * Table.CUSTOMER_BYTES + demand.users() * each;
    }

    // A day's payments may be open, and the newest finished ones stay whole.
    private long paymentBytes()
    {
        final long whole = Math.min(Forgetting.KEPT_MAX, demand.paymentsPerDay() * DAYS_PER_YEAR);
        return yearlyPaymentBytes() + whole * Table.DEPOSIT_BYTES +
            demand.paymentsPerDay() * (Table.WITHDRAWAL_BYTES + Table.FUNDING_DAY_BYTES);
    }

    /** For -Xmx. It has room for the copy, so that snapshots do not stop trading. */
    public long heapBytes()
    {
        final long withCopy = 2 * countedBytes() + keptTrades() * TRADE_BYTES;
        return Math.max(HEAP_MIN_BYTES, NodeHeap.heapBytesFor(Math.max(capacityBytes(), withCopy)));
    }

    public long snapshotBytes()
    {
        return (demand.openOrders() + demand.positions() + demand.users() + keptTrades()) * SNAPSHOT_ROW_BYTES +
            (long)demand.connections() * SNAPSHOT_CONNECTION_BYTES + demand.randomIds() * Long.BYTES +
            demand.customers() * SNAPSHOT_CUSTOMER_BYTES + yearlyPaymentBytes();
    }

    /** Log between two snapshots: a quarter of what is kept, and enough that snapshots add at most a quarter. */
    private long snapshotLogBytes()
    {
        return Math.max(4 * snapshotBytes(), Math.min(SNAPSHOT_LOG_MAX_BYTES, keptBytes(LOG_BYTES, LOG_DAYS) / 4));
    }

    /** The newest two snapshots stay in any case, with the log and the events behind them. */
    public long logBytes()
    {
        return Math.max(2 * snapshotLogBytes(), keptBytes(LOG_BYTES, LOG_DAYS));
    }

    public long eventBytes()
    {
        return Math.max(2 * snapshotLogBytes() / LOG_BYTES * EVENT_BYTES, keptBytes(EVENT_BYTES, HOT_DAYS));
    }

    public long snapshotsBytes()
    {
        return (logBytes() / snapshotLogBytes() + 1) * snapshotBytes();
    }

    private long keptBytes(final int bytesPerOrder, final int daysMax)
    {
        return Math.max(KEEP_MIN_BYTES,
            (long)(demand.ordersPerDay() * Math.min(daysMax, demand.keepDays()) * bytesPerOrder));
    }

    /** What a node's directory, or a backup's, takes at its fullest. */
    public long diskBytes()
    {
        return logBytes() + eventBytes() + snapshotsBytes() + 2 * SEGMENT_BYTES;
    }

    /** What a dead node or a consumer may hold back beyond that, of the log and of the events each. */
    public long holdBytes()
    {
        return Math.max(KEEP_MIN_BYTES, demand.ordersPerDay() * EVENT_BYTES / 2);
    }

    /** Events that are older than a node keeps, compressed. */
    public long coldBytes()
    {
        return (long)(Math.max(0, demand.keepDays() - HOT_DAYS) * demand.ordersPerDay() * EVENT_BYTES * COLD_SHARE);
    }

    /** The retention that goes with these figures. It counts on a directory for events older than two days. */
    public Map<NodeSetting, String> settings()
    {
        final Map<NodeSetting, String> settings = new EnumMap<>(NodeSetting.class);
        settings.put(NodeSetting.SNAPSHOT_LOG_SIZE, setting(snapshotLogBytes()));
        settings.put(NodeSetting.LOG_KEEP_SIZE, setting(logBytes()));
        settings.put(NodeSetting.SNAPSHOT_KEEP_SIZE, setting(2 * snapshotsBytes()));
        settings.put(NodeSetting.EVENTS_KEEP_SIZE, setting(eventBytes()));
        settings.put(NodeSetting.HOLD_SIZE, setting(holdBytes()));
        final long hours = demand.keep().toHours();
        final String age = 0 == hours % 24 ? hours / 24 + "d" : hours + "h";
        settings.put(NodeSetting.EVENTS_KEEP_AGE, age);
        settings.put(NodeSetting.COLD_KEEP_AGE, age);
        settings.put(NodeSetting.COLD_KEEP_SIZE, setting(Math.max(COLD_MIN_BYTES, 2 * coldBytes())));
        return settings;
    }

    /** Bytes as a setting or -Xmx takes them, rounded up. */
    public static String setting(final long bytes)
    {
        final long mebibytes = (bytes + MIB - 1) / MIB;
        return mebibytes >= 10_240 || 0 == mebibytes % 1_024 ? (mebibytes + 1_023) / 1_024 + "g" : mebibytes + "m";
    }
}
