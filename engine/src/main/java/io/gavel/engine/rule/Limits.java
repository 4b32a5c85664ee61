package io.gavel.engine.rule;

/**
 * Bounds that are part of the rules: the same on every node and at every replay, so constants and not settings.
 */
public final class Limits
{
    /** Largest price, ticks. */
    public static final long PRICE_TICKS_MAX = (1L << 40) - 1;

    /** Largest quantity of an order, lots. */
    public static final int ORDER_LOTS_MAX = 1_000_000_000;

    /** Open orders of the whole venue. */
    public static final int ORDERS_MAX = 1 << 24;

    /** Open orders of one participant: none alone may fill the memory of the nodes. */
    public static final int OPEN_ORDERS_PER_PARTICIPANT_MAX = 1 << 18;

    /** Client order ids that a participant may use in a day: 64 MiB of them. */
    public static final int CL_ORD_IDS_PER_DAY_MAX = 1 << 22;

    /** Peaks in which an iceberg may come, so that no order alone trades in more steps than this. */
    public static final int PEAKS_MAX = 1_000;

    /** Orders and peaks that fill-or-kill, or a minimum quantity, looks at: what needs more is not filled at once. */
    public static final int DRY_RUN_MAX = 1 << 20;

    /** Before behaviour 13: the watched orders of an instrument, and those of one participant in it. */
    public static final int WATCHED_MAX = 1_024;
    public static final int WATCHED_PER_PARTICIPANT_MAX = 64;

    public static final int ASSETS_MAX = 65_536;
    public static final int INSTRUMENTS_MAX = 65_536;
    public static final int ACCOUNTS_MAX = 1 << 22;

    /** Corporate actions in the log: 80 years of 50,000 each. */
    public static final int CORPORATE_ACTIONS_MAX = 1 << 22;

    /** Balances, account by asset. */
    public static final int BALANCES_MAX = 1 << 24;

    /** The first operator included. */
    public static final int PARTICIPANTS_MAX = 65_536;

    /** From behaviour 18: in place of the bounds on participants, on accounts, and on balances and limits. */
    public static final int CUSTOMERS_MAX = 32_000_000;
    public static final int CUSTOMER_ACCOUNTS_MAX = 1 << 25;
    public static final int CUSTOMER_ROWS_MAX = 1 << 27;

    /** From behaviour 18: the last participants, which traders can't take. */
    public static final int STAFF_RESERVE = 1_024;

    /** Connections of a participant, each with its own client sequence. */
    public static final int CONNECTIONS_PER_PARTICIPANT_MAX = 16;

    /** FIX sessions, removed ones included. */
    public static final int FIX_SESSIONS_MAX = 65_536;

    /** Payments that hold their traders back until they can be booked. */
    public static final int HOLDS_MAX = 65_536;

    /** Commands that a connection may have unanswered, and whose outcomes are kept. */
    public static final int COMMAND_WINDOW = 1_024;

    /** Reports of a connection that are kept for a resume. */
    public static final int REPORT_WINDOW = 1_024;

    /** The operator who is there from the start; its verifier is in the nodes' configuration. */
    public static final int FIRST_OPERATOR_ID = 0;
    public static final String FIRST_OPERATOR_NAME = "operator";

    private Limits()
    {
    }
}
