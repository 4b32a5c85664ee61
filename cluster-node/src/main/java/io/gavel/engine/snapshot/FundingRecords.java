package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payers;
import io.gavel.schema.SnapshotDestinationDecoder;
import io.gavel.schema.SnapshotDestinationEncoder;
import io.gavel.schema.SnapshotFundingDaysDecoder;
import io.gavel.schema.SnapshotFundingDaysEncoder;
import io.gavel.schema.SnapshotFundingTermsDecoder;
import io.gavel.schema.SnapshotFundingTermsEncoder;
import io.gavel.schema.SnapshotPayerDecoder;
import io.gavel.schema.SnapshotPayerEncoder;

/** Writes and loads funding terms, destinations and the sums of the day. {@link TableWriter} writes the payments. */
final class FundingRecords
{
    private final Venue venue;
    private final Custody custody;

    FundingRecords(final Venue venue)
    {
        this.venue = venue;
        custody = venue.custody();
    }

    void write(final RecordWriter writer)
    {
        for (final int assetId : venue.assets().ids().all((id) -> null != custody.asset(id)))
        {
            final Custody.FundedAsset asset = custody.asset(assetId);
            final SnapshotFundingTermsEncoder record = writer.begin(new SnapshotFundingTermsEncoder())
                .reconciledEpoch(asset.reconciledEpoch).splitChangeId(asset.splitChangeId);
            asset.terms.encode(record.buffer(), record.offset());
            writer.send(record);
            asset.payers.rows().forEach((payer) -> writer.send(writer.begin(new SnapshotPayerEncoder()).assetId(assetId)
                .custodianId(payer.id()).reconciledEpoch(payer.reconciledEpoch())
                .ownsFromId(payer.ownsFromId()).listState((short)payer.list().ordinal())
                .awaited((short)(payer.isAwaited() ? 1 : 0))));
        }
        for (final int id : venue.participants().ids().all())
        {
            for (final Destinations.Destination each : custody.destinations().of(id))
            {
                writer.send(writer.begin(new SnapshotDestinationEncoder()).registeredNs(each.registeredNs())
                    .participantId(id).assetId(each.assetId()).address(each.address()).tag(each.tag()));
            }
        }
        final FundingDays days = custody.days();
        writer.writeRows(new SnapshotFundingDaysEncoder(), SnapshotFundingDaysEncoder::rowsCount, days.rowCount(),
            (rows, row) -> rows.next().inMinor(days.day(row).inMinor()).outMinor(days.day(row).outMinor())
            .participantId(days.owner(row)).assetId(days.item(row)).date(days.date(row))
            .requests(days.day(row).requests()));
    }

    void load(final SnapshotFundingTermsDecoder from)
    {
        custody.set(FundingTerms.of(from.buffer(), from.offset()), from.reconciledEpoch()).splitChangeId =
            from.splitChangeId();
    }

    void load(final SnapshotPayerDecoder from)
    {
        final boolean hasState = from.actingVersion() >= SnapshotPayerDecoder.listStateSinceVersion();
        custody.asset(from.assetId()).payers.put(
            new Payers.Payer(from.custodianId(), from.reconciledEpoch(), 1 == from.awaited(),
            hasState ? from.ownsFromId() : 0, Payers.ListState.values()[hasState ? from.listState() : 0]));
    }

    void load(final SnapshotDestinationDecoder from)
    {
        custody.destinations().add(from.participantId(),
            new Destinations.Destination(from.assetId(), from.address(), from.tag(), from.registeredNs()));
    }

    void load(final SnapshotFundingDaysDecoder from)
    {
        from.rows().forEach((row) -> custody.days().put(row.participantId(), row.assetId(), row.date(),
            new FundingDays.Day(row.inMinor(), row.outMinor(), row.requests())));
    }
}
