package io.gavel.broker;

import java.math.BigDecimal;

/**
 * What an account has of one asset, be it money or shares.
 *
 * @param account a customer's id, {@link #HOUSE}, {@link #SUSPENSE}, or else below zero for an omnibus account.
 * @param balance includes what is held.
 * @param held    for open orders.
 */
public record Balance(long account, String asset, BigDecimal balance, BigDecimal held)
{
    /** The firm's own account: what the venues hold beyond the customers' balances. */
    public static final long HOUSE = 0;
    /** What the venues have moved and the broker could not book. It waits there for the staff. */
    public static final long SUSPENSE = Long.MIN_VALUE;

    public BigDecimal available()
    {
        return balance.subtract(held);
    }
}
