package io.gavel.gateway.feed;

import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.Header;
import io.gavel.events.TypedEvents;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.MessageHeaderEncoder;
import io.gavel.schema.SnapshotAccountsDecoder;
import io.gavel.schema.SnapshotAssetDecoder;
import io.gavel.schema.SnapshotBalancesDecoder;
import io.gavel.schema.SnapshotBracketsDecoder;
import io.gavel.schema.SnapshotDayRollDecoder;
import io.gavel.schema.SnapshotEndDecoder;
import io.gavel.schema.SnapshotEpochDecoder;
import io.gavel.schema.SnapshotEventPositionDecoder;
import io.gavel.schema.SnapshotFundsDecoder;
import io.gavel.schema.SnapshotGroupDecoder;
import io.gavel.schema.SnapshotInstrumentDecoder;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.schema.SnapshotMarketDecoder;
import io.gavel.schema.SnapshotOrderPartiesDecoder;
import io.gavel.schema.SnapshotOrdersDecoder;
import io.gavel.schema.SnapshotParticipantDecoder;
import io.gavel.schema.SnapshotParticipantEncoder;
import io.gavel.schema.SnapshotParticipantTermsDecoder;
import io.gavel.schema.SnapshotShardDecoder;
import io.gavel.schema.SnapshotShardsDecoder;
import io.gavel.schema.SnapshotStatisticsDecoder;
import io.gavel.schema.SnapshotTradingDecoder;
import io.gavel.schema.SnapshotVenueDecoder;
import io.gavel.venue.SchemaVersion;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Keeps of a node's snapshot what the public may know, and on request what is in the accounts. The node's archive has
 * checked the bytes; here it is seen whether all records came, as a node that died while it wrote leaves fewer.
 */
final class SnapshotRecords implements FragmentHandler
{
    private static final System.Logger LOGGER = System.getLogger(SnapshotRecords.class.getName());
    private static final Set<Integer> PUBLIC = Set.of(SnapshotVenueDecoder.TEMPLATE_ID,
        SnapshotAssetDecoder.TEMPLATE_ID, SnapshotInstrumentDecoder.TEMPLATE_ID, SnapshotOrdersDecoder.TEMPLATE_ID,
        SnapshotTradingDecoder.TEMPLATE_ID, SnapshotStatisticsDecoder.TEMPLATE_ID,
        SnapshotLoggedActionDecoder.TEMPLATE_ID);
    private static final Set<Integer> PRIVATE = Set.of(SnapshotEpochDecoder.TEMPLATE_ID,
        SnapshotOrderPartiesDecoder.TEMPLATE_ID, SnapshotParticipantTermsDecoder.TEMPLATE_ID,
        SnapshotAccountsDecoder.TEMPLATE_ID, SnapshotBalancesDecoder.TEMPLATE_ID, SnapshotMarketDecoder.TEMPLATE_ID,
        SnapshotBracketsDecoder.TEMPLATE_ID, SnapshotDayRollDecoder.TEMPLATE_ID, SnapshotGroupDecoder.TEMPLATE_ID,
        SnapshotShardsDecoder.TEMPLATE_ID, SnapshotShardDecoder.TEMPLATE_ID, SnapshotFundsDecoder.TEMPLATE_ID);
    private static final Set<Integer> OF_OWNERS = Set.of(SnapshotParticipantDecoder.TEMPLATE_ID,
        SnapshotOrderPartiesDecoder.TEMPLATE_ID, SnapshotParticipantTermsDecoder.TEMPLATE_ID,
        SnapshotAccountsDecoder.TEMPLATE_ID, SnapshotBalancesDecoder.TEMPLATE_ID, SnapshotFundsDecoder.TEMPLATE_ID,
        SnapshotOrdersDecoder.TEMPLATE_ID, SnapshotBracketsDecoder.TEMPLATE_ID);

    private final boolean isPrivate;
    private final Set<Integer> skipped;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final List<DirectBuffer> records;
    private Checkpoint place;
    private long venueId;
    private int epoch;
    private long timeNs;
    private final TypedEvents origin = new TypedEvents()
        .on(new SnapshotVenueDecoder(), venue -> venueId = Math.max(0, venue.venueId()))
        .on(new SnapshotVenueDecoder(), venue -> timeNs = venue.timeNs())
        .on(new SnapshotEpochDecoder(), restore -> epoch = restore.epoch());
    private long count;
    private boolean isComplete;
    private boolean isDamaged;

    enum Kept
    {
        PUBLIC, PRIVATE, REFERENCE_DATA
    }

    SnapshotRecords(final Kept kept)
    {
        isPrivate = Kept.PUBLIC != kept;
        skipped = Kept.REFERENCE_DATA == kept ? OF_OWNERS : Set.of();
        records = isPrivate ? new PackedRecords() : new ArrayList<>();
    }

    @Override
    public void onFragment(final DirectBuffer buffer, final int offset, final int length, final Header frame)
    {
        try
        {
            onRecord(new UnsafeBuffer(buffer, offset, length));
        }
        catch (final IndexOutOfBoundsException e)
        {
            // The snapshot never becomes complete, so an older one is tried.
            LOGGER.log(Level.WARNING, "event feed: a record of a snapshot is cut short: " + e.getMessage());
            isDamaged = true;
        }
    }

    private void onRecord(final DirectBuffer buffer)
    {
        header.wrap(buffer, 0);
        buffer.checkLimit(MessageHeaderDecoder.ENCODED_LENGTH + header.blockLength());
        if (SnapshotEndDecoder.SCHEMA_ID != header.schemaId())
        {
            // The cluster's own records, which come first.
            return;
        }
        if (SnapshotEventPositionDecoder.TEMPLATE_ID == header.templateId())
        {
            final SnapshotEventPositionDecoder position =
                new SnapshotEventPositionDecoder().wrapAndApplyHeader(buffer, 0, header);
            place = new Checkpoint(position.eventSeq(), position.eventPosition());
        }
        else if (SnapshotEndDecoder.TEMPLATE_ID == header.templateId())
        {
            isComplete = null != place && SchemaVersion.RETIRED != header.version() &&
                count == new SnapshotEndDecoder().wrapAndApplyHeader(buffer, 0, header).records();
        }
        else if (skipped.contains(header.templateId()))
        {
            count++;
        }
        else
        {
            count++;
            origin.onMessage(buffer, 0);
            if (PUBLIC.contains(header.templateId()) || isPrivate && PRIVATE.contains(header.templateId()))
            {
                final byte[] record = new byte[buffer.capacity()];
                buffer.getBytes(0, record);
                records.add(new UnsafeBuffer(record));
            }
            else if (isPrivate && SnapshotParticipantDecoder.TEMPLATE_ID == header.templateId())
            {
                records.add(nameOf(new SnapshotParticipantDecoder().wrapAndApplyHeader(buffer, 0, header)));
            }
        }
    }

    /** A record with a participant's id and name, and none of its credentials. */
    private static DirectBuffer nameOf(final SnapshotParticipantDecoder participant)
    {
        final UnsafeBuffer record =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + SnapshotParticipantEncoder.BLOCK_LENGTH]);
        new SnapshotParticipantEncoder().wrapAndApplyHeader(record, 0, new MessageHeaderEncoder())
            .participantId(participant.participantId()).name(participant.name());
        return record;
    }

    /** Whether its last record has come, and all that it counts. */
    boolean isComplete()
    {
        return isComplete && !isDamaged;
    }

    /** Where the event stream stood. */
    Checkpoint place()
    {
        return new Checkpoint(place.eventSeq(), place.position(), 0 == venueId ? 0 : -timeNs, venueId, epoch);
    }

    /** Those that are kept, in order. */
    List<DirectBuffer> records()
    {
        return records;
    }
}
