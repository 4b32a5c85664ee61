package io.gavel.venue;

import io.gavel.schema.RejectReason;

/** What clients and shards tell each other about funds from behaviour 15 on. The order entry schema explains it. */
public final class FundsCodes
{
    /** The last byte of an order. {@code TRY_WITHOUT_SHARD} has the id of the missing shard added to it. */
    public static final int FIRST_TRY = 2;
    public static final int NEXT_TRY = 3;
    public static final int LAST_TRY = 4;
    public static final int TRY_WITHOUT_SHARD = 5;

    /** The field {@code automatic} of SendFunds. */
    public static final int SEND_ANY = 1;
    public static final int SEND_SPARE = 2;
    public static final int SEND_SPARE_IF_ENOUGH = 3;
    public static final int SEND_POSITIONS = 4;

    /** The high half of a total that is about a position. It lies below every real total, so it credits nothing. */
    public static final long POSITION = -1;
    /** The same for the news that a closed account has money on the sender. From behaviour 18. */
    public static final long LEFT_IN_CLOSED = -2;
    /** In place of a shard, a FundsQuery names this for the balances whose stops lack cash. */
    public static final int SHORT_STOPS = -1;
    /** The field {@code all} of a FundsQuery for the rows with a debt. Before behaviour 18, it gets every row. */
    public static final short DEBT_ROWS = 2;

    private FundsCodes()
    {
    }

    /** Whether a report with this raw reject reason has amounts in {@code lastPxTicks} and {@code stopPriceTicks}. */
    public static boolean namesAmounts(final long rejectReason, final long lastPxTicks)
    {
        return RejectReason.NEEDS_FUNDS.value() == rejectReason && lastPxTicks > 0;
    }
}
