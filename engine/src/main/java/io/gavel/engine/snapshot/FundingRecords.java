package io.gavel.engine.snapshot;

import io.gavel.engine.Venue;
import io.gavel.engine.account.Custody;
import io.gavel.engine.account.Destinations;
import io.gavel.engine.account.FundingDays;
import io.gavel.engine.account.FundingTerms;
import io.gavel.engine.account.Payers;
import io.gavel.engine.account.Payment;
import io.gavel.engine.account.PaymentGaps;
import io.gavel.engine.account.PaymentRows;
import io.gavel.engine.account.Place;
import io.gavel.engine.row.PagedRows;
import io.gavel.schema.SnapshotDestinationDecoder;
import io.gavel.schema.SnapshotDestinationEncoder;
import io.gavel.schema.SnapshotFundingDaysDecoder;
import io.gavel.schema.SnapshotFundingDaysEncoder;
import io.gavel.schema.SnapshotFundingTermsDecoder;
import io.gavel.schema.SnapshotFundingTermsEncoder;
import io.gavel.schema.SnapshotPayerDecoder;
import io.gavel.schema.SnapshotPayerEncoder;
import io.gavel.schema.SnapshotPaymentDecoder;
import io.gavel.schema.SnapshotPaymentGapsDecoder;
import io.gavel.schema.SnapshotPaymentProfileDecoder;
import io.gavel.schema.SnapshotPaymentTracesDecoder;

import java.util.function.Consumer;

/** Writes and loads funding terms, destinations, the sums of the day and payments. */
final class FundingRecords
{
    private final Venue venue;
    private final Custody custody;

    FundingRecords(final Venue venue)
    {
        this.venue = venue;
        custody = venue.custody();
    }

    /** Writes the terms at once. The rest is frozen, and handed on as sections for the later writer. */
    void write(final RecordWriter writer, final RecordWriter later, final Consumer<Runnable> sections)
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
        sections.accept(custody.destinations().freeze((each, ownerId) ->
            later.send(later.begin(new SnapshotDestinationEncoder()).registeredNs(each.registeredNs())
            .participantId(ownerId).assetId(each.assetId()).address(each.address()).tag(each.tag())
            .approved((short)(each.isApproved() ? 1 : 0)))));
        final PagedRows<FundingDays.Row> days = custody.days().freeze();
        sections.accept(() -> later.writeRows(new SnapshotFundingDaysEncoder(), SnapshotFundingDaysEncoder::rowsCount,
            days.size(), (rows, i) -> rows.next().inMinor(days.get(i).inMinor()).outMinor(days.get(i).outMinor())
            .participantId(days.get(i).participantId()).assetId(days.get(i).assetId()).date(days.get(i).date())
            .requests(days.get(i).requests())));
        sections.accept(new PaymentRecords(custody.payments(), later)::write);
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
        custody.destinations().add(from.participantId(), new Destinations.Destination(
            from.assetId(), from.address(), from.tag(), from.registeredNs(), 1 == from.approved()));
    }

    void load(final SnapshotFundingDaysDecoder from)
    {
        from.rows().forEach((row) -> custody.days().put(new FundingDays.Row(
            row.participantId(), row.assetId(), row.date(), row.inMinor(), row.outMinor(), row.requests())));
    }

    void load(final SnapshotPaymentProfileDecoder from)
    {
        final Place place = new Place(from.afterSeq(), from.reversedSeq(), Place.Basis.values()[from.basis()]);
        custody.payments().numberOf(new PaymentRows.Profile(
            from.kind(), from.assetId(), from.feeMinor(), from.status(), from.custodianId(), place));
    }

    void load(final SnapshotPaymentTracesDecoder from)
    {
        from.rows().forEach((row) ->
            custody.payments().addRow(row.paymentId(), from.hour(), row.nameHash(), row.termsHash(), row.profile()));
    }

    void load(final SnapshotPaymentGapsDecoder from)
    {
        final PaymentGaps gaps = custody.payments().gaps;
        gaps.changeId = from.changeId();
        gaps.changedNs = from.changedNs();
        from.rows().forEach((row) -> gaps.owners.set(gaps.owners.size(), row.owners()));
    }

    void load(final SnapshotPaymentDecoder from)
    {
        final Payment payment = Payment.of(from);
        if (payment.isForgotten())
        {
            custody.payments().repeated.add(payment);
        }
        else
        {
            custody.payments().restore(payment);
        }
    }
}
