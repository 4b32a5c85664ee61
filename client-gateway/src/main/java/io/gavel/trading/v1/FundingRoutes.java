package io.gavel.trading.v1;

import io.gavel.client.Payment;
import io.gavel.client.Withdrawal;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.RejectReason;
import io.gavel.trading.link.VenueLink;
import io.gavel.trading.service.Funding;
import io.gavel.trading.service.TradingService;

import java.math.BigDecimal;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.KeyRights.READ;
import static io.gavel.trading.v1.Call.required;
import static io.gavel.trading.v1.Documents.list;
import static io.javalin.http.HandlerType.DELETE;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;

/** Traders' deposits and withdrawals. The right to withdraw is apart from that to trade, so no route needs TRADE. */
record FundingRoutes(TradingService service)
{
    record DestinationRequest(String asset, String address, String tag)
    {
    }

    record WithdrawalRequest(
        String clientId, Long accountId, String asset, BigDecimal amount, String address, String tag)
    {
    }

    void addTo(final Route.Table routes)
    {
        routes.add(GET, "/v1/funding", READ, "",
            call -> list("assets", FundingDocuments::tradersTerms, service.funding().assets(call.participantId())));
        routes.add(GET, "/v1/destinations", READ, "", call ->
            list("destinations", FundingDocuments::destination, service.funding().destinations(call.participantId())));
        routes.add(POST, "/v1/destinations", READ, "", this::addDestination);
        routes.add(DELETE, "/v1/destinations", READ, "asset address tag", this::removeDestination);
        routes.add(POST, "/v1/withdrawals", READ, "", this::withdraw);
        routes.add(GET, "/v1/withdrawals", READ, "asset cursor",
            call -> history("withdrawals", PaymentKind.WITHDRAWAL, call));
        routes.add(GET, "/v1/withdrawals/{paymentId}", READ, "",
            call -> service.funding().payment(call.participantId(), call.paymentId()).thenApply(this::withdrawal));
        routes.add(DELETE, "/v1/withdrawals/{paymentId}", READ, "",
            call -> service.funding().cancel(call.key(), call.paymentId()).thenApply(FundingDocuments::payment));
        routes.add(GET, "/v1/deposits", READ, "asset cursor", call -> history("deposits", PaymentKind.DEPOSIT, call));
    }

    private CompletableFuture<?> addDestination(final Call call)
    {
        Funding.requireRightToWithdraw(call.key());
        final DestinationRequest asked = call.body(DestinationRequest.class);
        return service.funding().addDestination(call.key(), required("asset", asked.asset),
            required("address", asked.address), asked.tag).thenApply(FundingDocuments::destination);
    }

    private CompletableFuture<?> removeDestination(final Call call)
    {
        Funding.requireMoreThanReading(call.key());
        return service.funding().removeDestination(call.key(), required("asset", call.text("asset")),
            required("address", call.text("address")), call.text("tag")).thenApply(removed -> Map.of());
    }

    private CompletableFuture<?> withdraw(final Call call)
    {
        Funding.requireRightToWithdraw(call.key());
        final WithdrawalRequest asked = call.body(WithdrawalRequest.class);
        final Withdrawal wanted = new Withdrawal(required("clientId", asked.clientId),
            asked.accountId == null ? 0 : asked.accountId, required("asset", asked.asset),
            required("amount", asked.amount), required("address", asked.address), asked.tag);
        return service.funding().withdraw(call.key(), wanted).thenApply(FundingDocuments::payment);
    }

    private Map<String, Object> withdrawal(final Payment payment)
    {
        if (payment.kind() != PaymentKind.WITHDRAWAL)
        {
            throw VenueLink.rejected(RejectReason.UNKNOWN_PAYMENT);
        }
        return FundingDocuments.payment(payment);
    }

    private CompletableFuture<?> history(final String name, final PaymentKind kind, final Call call)
    {
        return service.funding().listHistory(call.participantId(), kind, call.text("asset"), call.number("cursor", 0))
            .thenApply(listing -> FundingDocuments.page(name, listing.page(), listing.gap()));
    }
}
