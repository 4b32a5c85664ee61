package io.gavel.notifier;

/** What a person can choose to be told of. Its name is stored. */
public enum Topic
{
    /** A price alert has triggered, or has ended without that. */
    ALERT,
    /** An order has traded, or such a trade was busted or corrected. */
    FILL,
    /** An order was cancelled, and its owner had not asked for that. */
    CANCEL,
    /** A deposit or a withdrawal. */
    FUNDS,
    /** A split, a dividend or a change of symbol. */
    CORPORATE_ACTION,
    /** There is a new API key, or a new destination for withdrawals. */
    API_KEY,
    /** A trader has used 80% of a worth limit. */
    LIMIT
}
