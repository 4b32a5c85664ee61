package io.gavel.trading.service;

/** A rule of other venues that their clients rely on. An order that names it gets it. */
public enum Convention
{
    /** A buyer's amount leaves the fee out, and is rounded down to the quote asset's decimals. */
    AMOUNT_BEFORE_FEE,
    /** A market buy that the balance does not pay for is refused. */
    FUNDS_REQUIRED,
    /** A stop whose price is already reached is refused. */
    STOP_MUST_WAIT,
    /** The limit of a one-cancels-other order never takes. */
    PAIR_POSTS_ONLY,
    /** The client's id of a closed order is free again. */
    ID_FREE_WHEN_CLOSED
}
