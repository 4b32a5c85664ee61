package io.gavel.engine.snapshot;

import io.gavel.engine.table.StateHash;
import io.gavel.schema.*;
import io.gavel.schema.SnapshotCapacityDecoder;
import io.gavel.schema.SnapshotRunsDecoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import org.agrona.DirectBuffer;

/**
 * Hashes what a venue holds for its participants, from the records of a snapshot: instruments, members, balances,
 * orders, trades, phases, calendars, limits, fees. What each logon, command or election changes is left out, a question
 * after this very hash included: clock and counters, sessions, connections with what was answered over them, and which
 * rules the leader's build knows. So it stays the same while nothing is traded, and over a restart or a restore.
 */
public final class BusinessHash implements SnapshotOutput
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private long value;

    /** No record yet. */
    public BusinessHash()
    {
    }

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        switch (header.wrap(buffer, offset).templateId())
        {
            case SnapshotHeaderDecoder.TEMPLATE_ID, SnapshotEpochDecoder.TEMPLATE_ID,
                SnapshotVenueDecoder.TEMPLATE_ID, SnapshotConnectionDecoder.TEMPLATE_ID,
                SnapshotOutcomesDecoder.TEMPLATE_ID, SnapshotReportsDecoder.TEMPLATE_ID,
                SnapshotSessionDecoder.TEMPLATE_ID, SnapshotTraderTimerDecoder.TEMPLATE_ID,
                SnapshotCapacityDecoder.TEMPLATE_ID, SnapshotShardsDecoder.TEMPLATE_ID,
                SnapshotShardDecoder.TEMPLATE_ID, SnapshotPeerDebtsDecoder.TEMPLATE_ID,
                SnapshotRunsDecoder.TEMPLATE_ID, SnapshotTradeEpochsDecoder.TEMPLATE_ID,
                SnapshotPassDecoder.TEMPLATE_ID, SnapshotEmergencyDecoder.TEMPLATE_ID,
                SnapshotLooseningDecoder.TEMPLATE_ID, SnapshotProposalDecoder.TEMPLATE_ID,
                SnapshotAfterRestoreDecoder.TEMPLATE_ID, SnapshotFixOwnerDecoder.TEMPLATE_ID,
                SnapshotEndDecoder.TEMPLATE_ID ->
            {
            }
            default -> value = StateHash.hash(buffer, offset, length, value);
        }
    }

    public long value()
    {
        return value;
    }
}
