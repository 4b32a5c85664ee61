package io.gavel.ops.carry;

import java.util.List;

/** An open order as a snapshot of release b0dbf227 has it. Its flags mean the same today. */
record OldOrder(
    long orderId, long clOrdId, long priceTicks, long entryTimeNs, long entrySeq,
    int orderLots, int filledLots, int accountId, byte connectionId, byte timeInForce,
    long stopTicks, long expireTimeNs, int displayLots, int hiddenLots, int minLots, int feeRate, int flags)
{
    private static final int POST_ONLY_SHIFT = 15;
    private static final int POST_ONLY_MASK = 3;

    /** The orders of a record, in priority. */
    static List<OldOrder> of(final OldMessage record)
    {
        return record.rows().stream().map(row -> new OldOrder(
            row.getLong(), row.getLong(), row.getLong(), row.getLong(), row.getLong(),
            row.getInt(), row.getInt(), row.getInt(), row.get(), row.get(),
            row.getLong(), row.getLong(), row.getInt(), row.getInt(), row.getInt(), row.getInt(), row.getInt()))
            .toList();
    }

    int postOnly()
    {
        return flags >> POST_ONLY_SHIFT & POST_ONLY_MASK;
    }

    /** Whether it has terms that an execution report has no field for. */
    boolean hasTerms()
    {
        return 0 != displayLots || 0 != minLots || 0 != expireTimeNs || 0 != postOnly();
    }
}
