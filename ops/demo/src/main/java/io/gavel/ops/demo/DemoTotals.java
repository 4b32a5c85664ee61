package io.gavel.ops.demo;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.ExecType;
import io.gavel.schema.Side;
import io.gavel.venue.ShardMap;

import java.math.BigDecimal;
import java.util.stream.LongStream;

/** Counts what the venue reported to the simulated traders. Any thread may call. */
final class DemoTotals
{
    private long orders;
    private long rejects;
    // Each shard counts its own trades.
    private final long[] newestMatchIds = new long[ShardMap.SHARDS_MAX];
    private BigDecimal turnover = BigDecimal.ZERO;

    /** A report came from a shard. */
    synchronized void onReport(final ExecutionReport report, final int shardId)
    {
        if (report.execType() == ExecType.NEW)
        {
            orders++;
        }
        else if (report.execType() == ExecType.TRADE)
        {
            newestMatchIds[shardId] = Math.max(newestMatchIds[shardId], report.matchId());
            if (Side.BUY == report.side())
            {
                turnover = turnover.add(report.lastPx().multiply(report.lastQty()));
            }
        }
        else if (report.isRejected())
        {
            rejects++;
        }
    }

    /** The counts at one moment: a copy. */
    synchronized Counts counts(final long commands, final long answers)
    {
        return new Counts(commands, answers, orders, rejects, LongStream.of(newestMatchIds).sum(), turnover);
    }

    /**
     * The counts at one moment.
     *
     * @param commands      sent: new orders, replaces and cancels.
     * @param newestMatchId of a trade, which is how many there were; with shards, their sum.
     */
    record Counts(long commands, long answers, long orders, long rejects, long newestMatchId, BigDecimal turnover)
    {
    }
}
