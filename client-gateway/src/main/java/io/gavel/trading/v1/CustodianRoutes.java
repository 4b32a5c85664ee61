package io.gavel.trading.v1;

import io.gavel.client.Payment;
import io.gavel.http.ApiException;
import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Requests;
import io.gavel.trading.service.Custody;
import io.gavel.trading.service.TradingService;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import static io.gavel.schema.KeyRights.READ;
import static io.gavel.schema.KeyRights.TRADE;
import static io.gavel.trading.v1.Call.oneOf;
import static io.gavel.trading.v1.Call.required;
import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.POST;

/** All that a key of the role CUSTODIAN can do. */
record CustodianRoutes(TradingService service)
{
    private static final String ROOT = "/v1/custodian";
    private static final String WITHDRAWAL = ROOT + "/withdrawals/{paymentId}";
    private static final String FILTERS = "kind asset cursor";

    record WithdrawalOutcome(String reference, Integer assetVersion)
    {
    }

    record Reconciliation(String asset, Integer epoch)
    {
    }

    void addTo(final Route.Table routes)
    {
        routes.add(GET, ROOT + "/assets", READ, "", call ->
            Documents.list("assets", FundingDocuments::custodiansTerms, custody().assets(call.participantId())));
        routes.add(GET, ROOT + "/payments", READ, FILTERS, call ->
            custody().listChanges(call.participantId(), kind(call), call.text("asset"), call.number("cursor", 0))
                .thenApply(FundingDocuments::changes));
        routes.add(GET, ROOT + "/open-payments", READ, FILTERS,
            call -> custody().open(call.participantId(), kind(call), call.text("asset"), call.number("cursor", 0))
                .thenApply(page -> FundingDocuments.page("payments", page, null)));
        routes.add(GET, ROOT + "/payments/{paymentId}", READ, "",
            payment(call -> service.funding().payment(call.participantId(), call.paymentId())));
        routes.add(POST, ROOT + "/deposits", TRADE, "", payment(this::reportDeposit));
        routes.add(POST, WITHDRAWAL + "/take", TRADE, "", payment(this::take));
        routes.add(POST, WITHDRAWAL + "/complete", TRADE, "", payment(this::complete));
        routes.add(POST, WITHDRAWAL + "/fail", TRADE, "", payment(this::fail));
        routes.add(POST, WITHDRAWAL + "/restate", TRADE, "", payment(this::restate));
        routes.add(POST, ROOT + "/reconciliations", TRADE, "", this::endReconciliation);
    }

    private Custody custody()
    {
        return service.custody();
    }

    private static Function<Call, CompletableFuture<?>> payment(
        final Function<Call, CompletableFuture<Payment>> handler)
    {
        return call -> Errors.advising(handler.apply(call), RejectReason.UNKNOWN_ACCOUNT,
            "no such account: give the accountId that the customer got at the sign-up")
            .thenApply(FundingDocuments::payment);
    }

    private static PaymentKind kind(final Call call)
    {
        final String kind = call.text("kind");
        return kind == null ? null : PaymentKind.valueOf(oneOf("kind", kind, "DEPOSIT", "WITHDRAWAL"));
    }

    private static WithdrawalOutcome outcome(final Call call)
    {
        return Requests.isBlank(call.body()) ? new WithdrawalOutcome(null, null) : call.body(WithdrawalOutcome.class);
    }

    private CompletableFuture<Payment> complete(final Call call)
    {
        final WithdrawalOutcome told = outcome(call);
        return explainingVersion(custody().complete(call.participantId(), call.paymentId(),
            required("reference", told.reference), told.assetVersion == null ? 0 : told.assetVersion));
    }

    private CompletableFuture<Payment> fail(final Call call)
    {
        final WithdrawalOutcome told = outcome(call);
        ApiException.check(told.assetVersion == null, "assetVersion: leave it out, as a failure moves no money");
        return custody().fail(call.participantId(), call.paymentId(), told.reference);
    }

    private CompletableFuture<Payment> reportDeposit(final Call call)
    {
        final Custody.DepositReport told = call.body(Custody.DepositReport.class);
        required("reference", told.reference());
        required("accountId", told.accountId());
        required("asset", told.asset());
        required("amount", told.amount());
        oneOf("status", told.status(), PaymentStatus.PENDING, PaymentStatus.CREDITED, PaymentStatus.REVERSED);
        return explainingVersion(custody().reportDeposit(call.participantId(), told));
    }

    private static CompletableFuture<Payment> explainingVersion(final CompletableFuture<Payment> booking)
    {
        final CompletableFuture<Payment> explained = Errors.advising(booking, RejectReason.NOT_RECONCILED,
            "this assetVersion follows a corporate action that the venue lacks: after a restore, end your " +
            "reconciliation all the same, and send it again until staff has repeated the action");
        return Errors.advising(explained, RejectReason.CORPORATE_ACTION_MISSED,
            "the asset has had a corporate action since this payment: check assetVersion, or ask staff to book it");
    }

    private CompletableFuture<Payment> take(final Call call)
    {
        if (!Requests.isBlank(call.body()))
        {
            throw ApiException.invalidParameter("this request has no body");
        }
        return Errors.advising(custody().take(call.participantId(), call.paymentId()),
            RejectReason.ACCOUNT_NOT_VERIFIED,
            "the account is not verified, or its trader has a debt: don't pay, and try the take later");
    }

    private CompletableFuture<Payment> restate(final Call call)
    {
        final Custody.Restatement told = call.body(Custody.Restatement.class);
        required("accountId", told.accountId());
        required("asset", told.asset());
        required("amount", told.amount());
        required("fee", told.fee());
        required("address", told.address());
        required("clientId", told.clientId());
        oneOf("status", told.status(), PaymentStatus.TAKEN, PaymentStatus.COMPLETED, PaymentStatus.FAILED);
        return explainingVersion(custody().restate(call.participantId(), call.paymentId(), told));
    }

    private CompletableFuture<?> endReconciliation(final Call call)
    {
        final Reconciliation told = call.body(Reconciliation.class);
        return Errors.advising(custody().endReconciliation(call.participantId(), required("asset", told.asset),
            required("epoch", told.epoch)), RejectReason.NOT_RECONCILED, "the venue is in another epoch: if " +
            "GET /v1/custodian/assets shows an unreconciledEpoch, reconcile anew for that one")
            .thenApply(ended -> Map.of());
    }
}
