package io.gavel.trading.records;

import io.gavel.venue.Asset;
import java.math.BigDecimal;

/**
 * A change of a balance that is no trade. A transfer is two of them, one for each account.
 *
 * @param timeNs         log time, nanoseconds since 1970.
 * @param amount         below 0 where it left the account.
 * @param balance        afterwards.
 * @param otherAccountId of a transfer; else 0.
 */
public record Movement(long eventSeq, long timeNs, int participantId, long accountId, Kind kind, Asset asset,
    BigDecimal amount, BigDecimal balance, long otherAccountId) implements Update
{
    /** Why the balance changed. */
    public enum Kind
    {
        DEPOSIT, WITHDRAWAL, TRANSFER
    }
}
