package io.gavel.trading.v1;

import io.gavel.client.Destination;
import io.gavel.client.FundedAsset;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelOperator;
import io.gavel.client.Payment;
import io.gavel.client.PaymentListing;
import io.gavel.client.PaymentPage;
import io.gavel.schema.PaymentKind;
import io.gavel.trading.records.PaymentUpdate;

import java.util.List;
import java.util.Map;

import static io.gavel.trading.v1.Documents.of;
import static io.gavel.trading.v1.Documents.text;

/** The JSON objects of deposits and withdrawals, by the rules of {@link Documents}. */
public final class FundingDocuments
{
    private FundingDocuments()
    {
    }

    /** The private stream's message about a payment. */
    public static Map<String, Object> message(final PaymentUpdate update)
    {
        return of("type", "payment", "seq", update.eventId(), "payment", payment(update.payment()));
    }

    public static Map<String, Object> payment(final Payment payment)
    {
        return of("paymentId", text(payment.paymentId()), "kind", payment.kind(), "status", payment.status(),
            "accountId", payment.accountId(), "asset", payment.asset().symbol(), "amount", payment.amount(),
            "fee", payment.kind() == PaymentKind.WITHDRAWAL ? payment.fee() : null,
            "clientId", unlessEmpty(payment.clientId()), "address", unlessEmpty(payment.address()),
            "tag", unlessEmpty(payment.tag()), "reference", unlessEmpty(payment.reference()),
            "createdNs", text(payment.createdNs()), "changedNs", text(payment.changedNs()),
            "forgotten", payment.isForgotten() ? true : null);
    }

    static Map<String, Object> page(final String name, final PaymentPage page, final String gap)
    {
        return of(name, payments(page), "next", page.hasMore() ? Long.toString(page.nextCursor()) : null,
            "incomplete", gap);
    }

    /** Its cursor is also for later, so it always has one. */
    static Map<String, Object> changes(final PaymentListing listing)
    {
        final PaymentPage page = listing.page();
        return of("payments", payments(page), "next", Long.toString(page.nextCursor()), "more", page.hasMore(),
            "incomplete", listing.gap());
    }

    private static List<Map<String, Object>> payments(final PaymentPage page)
    {
        return page.payments().stream().map(FundingDocuments::payment).toList();
    }

    static Map<String, Object> destination(final Destination destination)
    {
        return of("asset", destination.asset().symbol(), "address", destination.address(),
            "tag", unlessEmpty(destination.tag()), "registeredNs", text(destination.registeredNs()),
            "usableNs", text(destination.usableNs()));
    }

    static Map<String, Object> tradersTerms(final FundedAsset funded)
    {
        final FundingTerms terms = funded.terms();
        return of("asset", funded.asset().symbol(), "withdrawals",
            terms.custodianId() == GavelOperator.NO_PARTICIPANT ? "CLOSED" :
            funded.isUnreconciled() ? "RECONCILING" : "OPEN",
            "minimum", terms.minimum(), "fee", terms.fee(), "dayLimit", terms.dayLimit(),
            "approvalAbove", terms.approvalAbove(), "destinationWaitMs", terms.destinationWait().toMillis(),
            "withdrawnToday", funded.withdrawnToday());
    }

    static Map<String, Object> custodiansTerms(final FundedAsset funded)
    {
        return of("asset", funded.asset().symbol(), "decimals", funded.asset().decimals(),
            "dayLimit", funded.terms().custodianDayLimit(), "creditedToday", funded.creditedToday(),
            "paidToday", funded.withdrawnToday(),
            "assetVersion", funded.assetVersion() == 0 ? null : funded.assetVersion(),
            "unreconciledEpoch", funded.isUnreconciled() ? funded.unreconciledEpoch() : null);
    }

    private static String unlessEmpty(final String text)
    {
        return text.isEmpty() ? null : text;
    }
}
