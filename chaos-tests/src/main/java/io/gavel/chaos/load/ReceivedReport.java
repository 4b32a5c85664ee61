package io.gavel.chaos.load;

import io.gavel.client.ExecutionReport;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.RejectReason;

/**
 * An execution report that a broker got, or that an event says it is to get.
 *
 * @param fingerprint of all its fields: equal reports have equal ones.
 */
public record ReceivedReport(long reportSeq, long eventSeq, long fingerprint)
{
    private static final long PRIME = 0x9E3779B97F4A7C15L;

    /** Of a report that the SDK delivered. */
    public static ReceivedReport of(final ExecutionReport report)
    {
        return new ReceivedReport(report.reportSeq(), report.eventSeq(), fingerprint(
            report.timeNs(), report.clientSeq(), report.accountId(), report.orderId(),
            report.clOrdId().hashCode(), report.origClOrdId().hashCode(), report.matchId(), report.priceTicks(),
            report.orderQtyLots(), report.lastPxTicks(),
            report.lastQtyLots(), report.cumQtyLots(), report.leavesQtyLots(), report.feeMinor(),
            report.execType().value(), code(report.rejectReason())));
    }

    /** Of an event. */
    public static ReceivedReport of(final ExecutionReportDecoder event)
    {
        final String clOrdId = clOrdId(event);
        final String origClOrdId = event.origClOrdId();
        return new ReceivedReport(event.reportSeq(), event.eventSeq(), fingerprint(
            event.timeNs(), event.clientSeq(), event.accountId(), event.orderId(), clOrdId.hashCode(),
            origClOrdId.hashCode(), event.matchId(), event.priceTicks(), event.orderQtyLots(), event.lastPxTicks(),
            event.lastQtyLots(), event.cumQtyLots(), event.leavesQtyLots(), event.feeMinor(),
            event.execType().value(), code(event.rejectReason())));
    }

    /** The client's id of the order; texts of variable length are read from the first on. */
    public static String clOrdId(final ExecutionReportDecoder event)
    {
        return event.sbeRewind().clOrdId();
    }

    // An SDK from before shards has no such constant, and gives NULL_VAL. This class also runs on that SDK.
    private static int code(final RejectReason reason)
    {
        return ("WRONG_SHARD".equals(reason.name()) ? RejectReason.NULL_VAL : reason).value();
    }

    private static long fingerprint(final long... fields)
    {
        long hash = fields.length;
        for (final long field : fields)
        {
            hash = (hash ^ field) * PRIME;
            hash ^= hash >>> 29;
        }
        return hash;
    }
}
