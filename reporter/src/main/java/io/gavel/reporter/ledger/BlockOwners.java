package io.gavel.reporter.ledger;

import io.gavel.database.Migration;
import io.gavel.database.Sql;
import io.gavel.events.TypedEvents;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.CancelOrdersDecoder;
import io.gavel.schema.CommandReportDecoder;
import io.gavel.schema.EpochBeganDecoder;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.MassCancelRequestDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SnapshotOrderPartiesDecoder;
import io.gavel.schema.SnapshotOrdersDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;

import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;

/** Knows which {@link Blocks} have a participant's orders, so that its trail skips the others. For one thread. */
final class BlockOwners
{
    /** The range has the blocks that are listed. An older build lists none. */
    static final Migration STEP = Migration.additive(
        "CREATE TABLE report_owners (segment BIGINT, owner_id INTEGER, block_id BIGINT, " +
        "PRIMARY KEY (segment, owner_id, block_id))",
        "CREATE TABLE report_owners_range (first_block_id BIGINT NOT NULL, end_block_id BIGINT NOT NULL)",
        "INSERT INTO report_owners_range VALUES (1, 1)");

    private static final int SEGMENT_BLOCKS = 512;
    // More than lies between a report and the terms or the trade that it belongs to.
    private static final int LEAD_BYTES = 4_096;
    private static final int EVERYBODY = -1;
    private static final int MASS_CANCELS = -2;

    private final Sql sql;
    private final IntHashSet ownerIds = new IntHashSet();
    private final TypedEvents events = new TypedEvents()
        .on(new ExecutionReportDecoder(), report -> ownerIds.add(report.participantId()))
        .on(new EpochBeganDecoder(), began -> ownerIds.add(EVERYBODY))
        .on(new SnapshotOrderPartiesDecoder(), held -> ownerIds.add(EVERYBODY))
        .on(new SnapshotOrdersDecoder(), held -> ownerIds.add(EVERYBODY))
        .on(new AdminReportDecoder(), report ->
            onAnswer(CancelOrdersDecoder.TEMPLATE_ID == report.commandTemplateId(), report.rejectReasonRaw()))
        .on(new CommandReportDecoder(), report ->
            onAnswer(MassCancelRequestDecoder.TEMPLATE_ID == report.commandTemplateId(), report.rejectReasonRaw()));

    BlockOwners(final Sql sql)
    {
        this.sql = sql;
    }

    private void onAnswer(final boolean isMassCancel, final int rejectReason)
    {
        if (isMassCancel && RejectReason.NONE.value() == rejectReason)
        {
            ownerIds.add(MASS_CANCELS);
        }
    }

    /** Takes a message of the block that is being filled. */
    void onMessage(final DirectBuffer buffer, final int offset)
    {
        events.onMessage(buffer, offset);
    }

    void onWritten(final long blockId)
    {
        sql.updateEach("INSERT INTO report_owners VALUES (?, ?, ?)", ownerIds,
            ownerId -> new Object[]{blockId / SEGMENT_BLOCKS, ownerId, blockId});
        sql.update("UPDATE report_owners_range SET end_block_id = ?, " +
            "first_block_id = CASE end_block_id WHEN ? THEN first_block_id ELSE ? END", blockId + 1, blockId, blockId);
        ownerIds.clear();
    }

    void onDeleted(final long blockId)
    {
        sql.update("DELETE FROM report_owners WHERE segment < ?", blockId / SEGMENT_BLOCKS);
    }

    /** Of the blocks from one to before another: those with a participant's reports, and with what explains them. */
    NavigableSet<Long> needed(final int participantId, final long firstId, final long endId)
    {
        final NavigableSet<Long> own = listed(participantId, firstId, endId);
        final NavigableSet<Long> needed = listed(EVERYBODY, firstId, endId);
        final NavigableSet<Long> massCancels = listed(MASS_CANCELS, firstId, endId);
        final long firstListedId = sql.number("SELECT first_block_id FROM report_owners_range");
        final long endListedId = sql.number("SELECT end_block_id FROM report_owners_range");
        LongStream.range(firstId, Math.min(endId, firstListedId)).forEach(own::add);
        LongStream.range(Math.max(firstId, endListedId), endId).forEach(own::add);
        for (final long blockId : own)
        {
            long leadBytes = 0;
            for (long id = blockId - 1; id >= firstId && leadBytes < LEAD_BYTES && !own.contains(id); id--)
            {
                needed.add(id);
                leadBytes += Math.abs(sql.number("SELECT length FROM report_blocks WHERE id = ?", id));
            }
            Optional.ofNullable(massCancels.lower(blockId)).ifPresent(needed::add);
        }
        needed.addAll(own);
        return needed;
    }

    private NavigableSet<Long> listed(final int ownerId, final long firstId, final long endId)
    {
        final NavigableSet<Long> ids = new TreeSet<>();
        for (long segment = firstId / SEGMENT_BLOCKS; segment <= endId / SEGMENT_BLOCKS; segment++)
        {
            ids.addAll(sql.list(row -> row.getLong(1), "SELECT block_id FROM report_owners WHERE segment = ? AND " +
                "owner_id = ? AND block_id >= ? AND block_id < ?", segment, ownerId, firstId, endId));
        }
        return ids;
    }
}
