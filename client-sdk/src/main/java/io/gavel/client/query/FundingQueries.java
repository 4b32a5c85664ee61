package io.gavel.client.query;

import io.gavel.client.Destination;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.Payment;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentPage;
import io.gavel.schema.DestinationQueryEncoder;
import io.gavel.schema.DestinationReplyDecoder;
import io.gavel.schema.FundingTermsQueryEncoder;
import io.gavel.schema.FundingTermsReplyDecoder;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentQueryEncoder;
import io.gavel.schema.PaymentReplyDecoder;
import io.gavel.schema.PaymentView;
import io.gavel.venue.Asset;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.client.transport.Message.message;

/** The questions on payments, funding terms and destinations. */
public final class FundingQueries
{
    private FundingQueries()
    {
    }

    /** The assets that have funding terms. */
    public static Query<?, ?, List<FundedAsset>> assets()
    {
        return new Query<FundingTermsReplyDecoder, FundedAsset, List<FundedAsset>>(
            "the query for the funding terms", 0,
            (id, after) -> message(new FundingTermsQueryEncoder()).correlationId(id).afterAssetId((int)after),
            new FundingTermsReplyDecoder(),
            (reply, instruments, rows) ->
            {
                for (final FundingTermsReplyDecoder.TermsDecoder row : reply.terms())
                {
                    final Asset asset = instruments.requireAsset(row.assetId());
                    final FundingTerms terms = new FundingTerms(asset.symbol(), row.custodianId(),
                        asset.toDecimal(row.minimumMinor()), asset.toDecimal(row.feeMinor()),
                        limit(asset, row.dayLimitMinor()), limit(asset, row.approvalAboveMinor()),
                        Duration.ofNanos(row.destinationWaitNs()), limit(asset, row.custodianDayLimitMinor()));
                    rows.add(new FundedAsset(asset, terms, row.unreconciledEpoch(),
                        asset.toDecimal(row.withdrawnTodayMinor()), asset.toDecimal(row.creditedTodayMinor()),
                        Math.max(0, row.assetVersion()), row.awaitsStaff() == 1,
                        row.assetVersion() > 0 ? row.awaitsCustodian() == 1 : row.unreconciledEpoch() != 0,
                        row.askerIsDue() == 1, Math.max(0, row.unheardCustodianId())));
                }
                return reply.nextAssetId();
            },
            List::copyOf);
    }

    private static BigDecimal limit(final Asset asset, final long minor)
    {
        return minor < 0 ? null : asset.toDecimal(minor);
    }

    /** Where a participant may withdraw to. */
    public static Query<?, ?, List<Destination>> destinations(final int participantId)
    {
        return new Query<DestinationReplyDecoder, Destination, List<Destination>>(
            "the query for the destinations of participant " + participantId, 0,
            (id, after) -> message(new DestinationQueryEncoder()).correlationId(id).participantId(participantId),
            new DestinationReplyDecoder(),
            (reply, instruments, rows) ->
            {
                reply.destinations().forEach((row) -> rows.add(new Destination(instruments.requireAsset(row.assetId()),
                    row.address(), row.tag(), row.registeredNs(), row.usableNs())));
                return 0;
            },
            List::copyOf);
    }

    /** One payment, by its id or by its asset and reference. */
    public static Query<?, ?, Payment> payment(
        final PaymentView view, final long paymentId, final int assetId, final String reference)
    {
        return new Query<PaymentReplyDecoder, Payment, Payment>(
            "the query for payment " + (view == PaymentView.BY_ID ? paymentId : reference), 0,
            (id, after) -> message(new PaymentQueryEncoder()).correlationId(id).view(view).cursor(paymentId)
                .assetId(assetId).kind(PaymentKind.NULL_VAL).reference(reference),
            new PaymentReplyDecoder(),
            (reply, instruments, rows) ->
            {
                rows.addAll(read(reply, instruments));
                return 0;
            },
            (rows) -> rows.get(0));
    }

    /** One page of payments, with what the list lacks. */
    public static Query<?, ?, PaymentListing> listing(
        final PaymentView view, final int participantId, final PaymentKind kind, final int assetId, final long cursor)
    {
        return new Query<PaymentReplyDecoder, PaymentListing, PaymentListing>(
            "the query for the payments", 0,
            (id, after) -> message(new PaymentQueryEncoder()).correlationId(id).view(view).cursor(cursor)
                .participantId(participantId).assetId(assetId).kind(kind),
            new PaymentReplyDecoder(),
            (reply, instruments, pages) ->
            {
                pages.add(new PaymentListing(
                    new PaymentPage(read(reply, instruments), reply.nextCursor(), reply.more() == 1),
                    Math.max(0, reply.forgottenChangeId()), Math.max(0, reply.forgottenNs())));
                return 0;
            },
            (pages) -> pages.get(0));
    }

    private static List<Payment> read(final PaymentReplyDecoder reply, final InstrumentCache instruments)
    {
        final List<Payment> payments = new ArrayList<>();
        for (final PaymentReplyDecoder.PaymentsDecoder row : reply.payments())
        {
            final Asset asset = instruments.requireAsset(row.assetId());
            payments.add(new Payment(row.paymentId(), row.changeId(), row.createdNs(), row.changedNs(),
                WireEnum.PAYMENT_KIND.get(row.kindRaw()), WireEnum.PAYMENT_STATUS.get(row.statusRaw()),
                row.participantId(), row.accountId(), asset, asset.toDecimal(row.amountMinor()),
                asset.toDecimal(row.feeMinor()), row.custodianId(), row.reference(), row.clientId(), row.address(),
                row.tag()));
        }

        return payments;
    }
}
