package io.gavel.engine.capacity;

import io.gavel.engine.participant.IdTable;

/**
 * What counts against the capacity. The bytes of a row are the most that it can take, with the spare half of arrays
 * that double. They are behaviour: every build must count alike. No table may take more than its share. The shares add
 * up to more than the whole, as venues differ in what they have most of.
 */
public enum Table
{
    /** Slots of open orders. */
    ORDERS(50),
    /** Pages of price levels, and the trees that find them. */
    PRICE_LEVELS(20),
    /** What accounts and participants have open, or have traded today, in each instrument. */
    EXPOSURES(30),
    /** Balances, by account and asset. */
    BALANCES(40),
    /** Client order ids of today. */
    CL_ORD_IDS(75),
    /** Connections, with the outcomes and reports that they keep. */
    CONNECTIONS(30),
    /**
     * Assets, instruments, participants, accounts, limits, API keys, FIX sessions, request keys, corporate actions and
     * payments.
     */
    REFERENCE_DATA(50);

    public static final int ORDER_BYTES = 320;
    public static final int EXPOSURE_BYTES = 216;
    public static final int BALANCE_BYTES = 112;
    public static final int FUNDS_BYTES = 256;
    public static final int DEBT_BYTES = 384;
    public static final int CONNECTION_BYTES = 256 * 1024;
    public static final int NARROW_CONNECTION_BYTES = 2_048;
    public static final int ASSET_BYTES = 128;
    public static final int INSTRUMENT_BYTES = 2_048;
    public static final int PARTICIPANT_BYTES = 2_560;
    /** From behaviour 18: a participant without a password. */
    public static final int CUSTOMER_BYTES = 512;
    /** From behaviour 18, for each that a participant has: own fee rates, request keys, tables of client order ids. */
    public static final int CUSTOMER_EXTRA_BYTES = 800;
    public static final int PARTICIPANT_TERMS_BYTES = 160;
    public static final int ACCOUNT_BYTES = 48;
    public static final int IDENTITY_CHECK_BYTES = 112;
    public static final int CONTROL_BYTES = 320;
    public static final int LIMIT_BYTES = 320;
    public static final int API_KEY_BYTES = 512;
    public static final int KEY_ROW_BYTES = 176;
    /** Without its definition and its journal. */
    public static final int FIX_SESSION_BYTES = 256;
    public static final int REQUEST_KEY_BYTES = 112;
    public static final int ACTION_BYTES = 96;
    public static final int OLD_SYMBOL_BYTES = 112;
    public static final int OUTSIDE_ID_BYTES = 160;
    public static final int FUNDING_TERMS_BYTES = 160;
    public static final int PAYER_BYTES = 48;
    public static final int DEPOSIT_BYTES = 576;
    public static final int WITHDRAWAL_BYTES = 960;
    public static final int DESTINATION_BYTES = 384;
    public static final int FUNDING_DAY_BYTES = 96;
    /** Of each participant, where there are fee tiers. */
    public static final int VOLUMES_BYTES = 768;
    /** The same from behaviour 18 on. */
    public static final int PAGED_VOLUMES_BYTES = 400;
    /** With shards, a balance has one link to its stops, and an order's slot has two. */
    public static final int STOP_LINK_BYTES = 8;

    private static final int PERCENT = 100;

    private final int sharePercent;

    Table(final int sharePercent)
    {
        this.sharePercent = sharePercent;
    }

    /** The most that the table may take of a capacity. */
    public long shareBytes(final long capacityBytes)
    {
        final long share = capacityBytes / PERCENT * sharePercent;
        return CL_ORD_IDS == this ? Math.min(share, (long)IdTable.BUCKETS_MAX * IdTable.BUCKET_BYTES) : share;
    }

    /** The least capacity whose share is so many bytes. */
    public long capacityFor(final long tableBytes)
    {
        return (tableBytes + sharePercent - 1) / sharePercent * PERCENT;
    }
}
