package io.gavel.client;

import io.gavel.schema.RejectReason;

/**
 * What became of an operator's command.
 *
 * @param eventSeq          of the report; unique over the venue.
 * @param timeNs            log time, nanoseconds since 1970; 0 where made from the venue's short record of the outcome.
 * @param reportSeq         contiguous per connection from 1; 0 where made from the short record.
 * @param clientSeq         the command that this answers.
 * @param resultId          the id that was made, the balance after (1/10,000 of the currency, or lots), the hash, or 0.
 * @param commandTemplateId of the admin schema.
 * @param rejectReason      {@code NONE} where it was done.
 * @param why               the reason that the operator gave; empty where made from the short record.
 *                          If the command {@link #hasMissedShards() has missed shards}, it names those instead.
 *                          An operator's reason that reads like that comes in quotes.
 */
public record AdminReport(
    long eventSeq,
    long timeNs,
    long reportSeq,
    long clientSeq,
    long resultId,
    int commandTemplateId,
    RejectReason rejectReason,
    String why) implements Report
{
    /** Where the command waits for {@link ProposalDesk a second person}: the id of its proposal. Else 0. */
    public long proposalId()
    {
        return rejectReason == RejectReason.NOT_PERMITTED ? resultId : 0;
    }

    /** Whether a kill, a halt or another restriction has not reached some shard, which may be trading without it. */
    public boolean hasMissedShards()
    {
        return (!isRejected() || rejectReason == RejectReason.ALREADY_SO) && why.startsWith("shard ") &&
            why.matches("(shard \\d+ is out of reach(, )?)+");
    }
}
