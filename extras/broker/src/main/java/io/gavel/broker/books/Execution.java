package io.gavel.broker.books;

import io.gavel.schema.ExecType;

import java.math.BigDecimal;

/**
 * A venue's report of a child, from the session or from the gateway's records.
 *
 * @param execId   0 for the rejection of a child that the venue never executed.
 * @param quantity of a trade, as it now stands.
 * @param reason   why the child was rejected or ended.
 */
public record Execution(
    long execId, ExecType type, long childId, long matchId, BigDecimal quantity, BigDecimal price, BigDecimal fee,
    String reason)
{
    /** The same with another id. */
    public Execution at(final long newExecId)
    {
        return new Execution(newExecId, type, childId, matchId, quantity, price, fee, reason);
    }
}
