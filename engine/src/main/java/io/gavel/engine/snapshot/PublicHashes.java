package io.gavel.engine.snapshot;

import io.gavel.engine.table.StateHash;
import io.gavel.schema.AdminReportDecoder;
import io.gavel.schema.GroupSizeEncodingDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.SnapshotApiKeyDecoder;
import io.gavel.schema.SnapshotCapacityDecoder;
import io.gavel.schema.SnapshotClOrdIdsDecoder;
import io.gavel.schema.SnapshotCopyDecoder;
import io.gavel.schema.SnapshotEarlierIdsDecoder;
import io.gavel.schema.SnapshotEndDecoder;
import io.gavel.schema.SnapshotFixSessionDecoder;
import io.gavel.schema.SnapshotIdTableDecoder;
import io.gavel.schema.SnapshotKeptItemDecoder;
import io.gavel.schema.SnapshotOutcomesDecoder;
import io.gavel.schema.SnapshotParticipantDecoder;
import io.gavel.schema.SnapshotPassDecoder;
import io.gavel.schema.SnapshotPaymentTracesDecoder;
import io.gavel.schema.SnapshotProposalDecoder;
import io.gavel.schema.SnapshotReportsDecoder;
import io.gavel.schema.SnapshotSessionDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.venue.EventStream;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The state hash and the {@link BusinessHash} as a node shows them to anybody, from the records of a snapshot. From
 * behaviour 8 on they leave out all by which a guessed password could be tested: verifiers, sealed keys, the tables
 * that are salted from verifiers, and the results that connections keep, among which may be hashes of older rules.
 * Before that, the state hash is the hash in the snapshot's end record.
 */
public final class PublicHashes implements SnapshotOutput
{
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ExpandableArrayBuffer copy = new ExpandableArrayBuffer();
    private final BusinessHash business = new BusinessHash();
    private long state;
    private boolean coverSecrets;

    @Override
    public void onRecord(final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        coverSecrets = header.version() < SchemaVersion.ACTION_LOG;
        if (SnapshotEndDecoder.TEMPLATE_ID == templateId)
        {
            return;
        }
        if (coverSecrets)
        {
            add(buffer, offset, length);
        }
        else if (!isSecretAsAWhole(templateId))
        {
            copy.putBytes(0, buffer, offset, length);
            blankSecrets(templateId, length);
            add(copy, 0, length);
        }
    }

    private static boolean isSecretAsAWhole(final int templateId)
    {
        return switch (templateId)
        {
            case SnapshotIdTableDecoder.TEMPLATE_ID, SnapshotClOrdIdsDecoder.TEMPLATE_ID,
                SnapshotEarlierIdsDecoder.TEMPLATE_ID, SnapshotCopyDecoder.TEMPLATE_ID,
                SnapshotKeptItemDecoder.TEMPLATE_ID, SnapshotProposalDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    private void add(final DirectBuffer buffer, final int offset, final int length)
    {
        state = StateHash.hash(buffer, offset, length, state);
        business.onRecord(buffer, offset, length);
    }

    // A record may be damaged, which only its snapshot's end tells. So nothing here throws.
    private void blankSecrets(final int templateId, final int length)
    {
        switch (templateId)
        {
            case SnapshotParticipantDecoder.TEMPLATE_ID ->
            {
                blank(BODY + SnapshotParticipantDecoder.storedKeyEncodingOffset(),
                    SnapshotParticipantDecoder.storedKeyEncodingLength());
                blank(BODY + SnapshotParticipantDecoder.serverKeyEncodingOffset(),
                    SnapshotParticipantDecoder.serverKeyEncodingLength());
                blank(BODY + SnapshotParticipantDecoder.hashSaltEncodingOffset(), Long.BYTES);
            }
            case SnapshotApiKeyDecoder.TEMPLATE_ID -> blank(BODY + SnapshotApiKeyDecoder.credentialEncodingOffset(),
                SnapshotApiKeyDecoder.credentialEncodingLength());
            case SnapshotPassDecoder.TEMPLATE_ID -> blank(
                BODY + SnapshotPassDecoder.storedKeyEncodingOffset(), SnapshotPassDecoder.storedKeyEncodingLength());
            case SnapshotSessionDecoder.TEMPLATE_ID ->
                blank(BODY + SnapshotSessionDecoder.passIdEncodingOffset(), Long.BYTES);
            case SnapshotCapacityDecoder.TEMPLATE_ID ->
                blank(BODY + SnapshotCapacityDecoder.clOrdIdPeakBytesEncodingOffset(), Long.BYTES);
            case SnapshotShardsDecoder.TEMPLATE_ID ->
                blank(BODY + SnapshotShardsDecoder.copyDigestEncodingOffset(), Long.BYTES);
            case SnapshotOutcomesDecoder.TEMPLATE_ID ->
                blankRows(length, SnapshotOutcomesDecoder.OutcomesDecoder.resultIdEncodingOffset(), Long.BYTES);
            case SnapshotPaymentTracesDecoder.TEMPLATE_ID ->
                blankRows(length, SnapshotPaymentTracesDecoder.RowsDecoder.nameHashEncodingOffset(), 2 * Long.BYTES);
            case SnapshotFixSessionDecoder.TEMPLATE_ID -> blankDefinition(length);
            case SnapshotReportsDecoder.TEMPLATE_ID -> blankReports(length);
            default ->
            {
            }
        }
    }

    private void blankRows(final int length, final int fieldOffset, final int bytes)
    {
        final GroupSizeEncodingDecoder rows = new GroupSizeEncodingDecoder().wrap(copy, BODY + header.blockLength());
        for (int at = rows.offset() + rows.encodedLength(); at < length; at += Math.max(1, rows.blockLength()))
        {
            blank(at + fieldOffset, bytes);
        }
    }

    private void blankDefinition(final int length)
    {
        final int at = BODY + header.blockLength() + SnapshotFixSessionDecoder.definitionHeaderLength();
        blank(at, Math.max(0, length - at));
    }

    private void blankReports(final int length)
    {
        int at = BODY + header.blockLength() + SnapshotReportsDecoder.reportsHeaderLength();
        while (at + BODY <= length)
        {
            if (AdminReportDecoder.TEMPLATE_ID == header.wrap(copy, at).templateId())
            {
                blank(at + BODY + AdminReportDecoder.resultIdEncodingOffset(), Long.BYTES);
            }
            at += EventStream.eventLength(copy, at, length - at);
        }
    }

    private void blank(final int at, final int bytes)
    {
        copy.setMemory(at, bytes, (byte)0);
    }

    public long state()
    {
        return state;
    }

    public long business()
    {
        return business.value();
    }

    /** Whether the records are from before behaviour 8. */
    public boolean coverSecrets()
    {
        return coverSecrets;
    }
}
