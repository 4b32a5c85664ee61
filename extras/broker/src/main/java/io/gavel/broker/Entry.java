package io.gavel.broker;

import java.math.BigDecimal;
import java.time.Instant;

/**
 * A line of the ledger, with both its sides: the amount is credited to one account and debited to the other.
 *
 * @param account a customer's id, {@link Balance#HOUSE} or {@link Balance#SUSPENSE}.
 * @param contra  {@link Balance#HOUSE}, or an omnibus account.
 * @param amount  below zero where the account gives.
 * @param balance the account's, afterwards.
 * @param orderId 0 for none.
 * @param execId  of the venue's event that caused it; 0 for none.
 */
public record Entry(
    long entryId, Instant time, Kind kind, long account, long contra, String asset, BigDecimal amount,
    BigDecimal balance, long orderId, long execId)
{
    /** Why the amount moved. */
    public enum Kind
    {
        DEPOSIT, WITHDRAWAL, TRADE, FEE, BUST, CORRECTION, SPLIT, DIVIDEND, RENAME,
        /** The house advanced what a customer owed and did not have. Below zero, the customer paid it back. */
        SHORTFALL,
        /** The house took over what the suspense account had. */
        RELEASE,
        /** The house gave up what a customer owed. */
        WRITE_OFF
    }
}
