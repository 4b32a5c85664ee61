package io.gavel.trading.v1;

import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import io.gavel.trading.http.Errors;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.FirstKey;
import io.gavel.trading.keys.NewKey;
import io.gavel.trading.service.TradingService;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.KeyRights.READ;
import static io.gavel.schema.KeyRights.TRADE;
import static io.gavel.trading.v1.Call.oneOf;
import static io.gavel.trading.v1.Call.required;
import static io.javalin.http.HandlerType.POST;

/** All that a key of the role ONBOARDING can do. */
record OnboardingRoutes(TradingService service, Requests requests)
{
    record SignUp(String customerId, String repeatToken, String publicKey, KeyRights rights, Boolean mayWithdraw,
        Instant expireTime, List<String> addresses)
    {
    }

    record IdentityCheck(Long accountId, AccountStatus status, String reference)
    {
    }

    void addTo(final Route.Table routes)
    {
        routes.add(POST, "/v1/onboarding/traders", TRADE, "", this::signUp);
        routes.add(POST, "/v1/onboarding/identity-checks", TRADE, "", this::reportIdentityCheck);
    }

    private CompletableFuture<?> signUp(final Call call)
    {
        final SignUp asked = call.body(SignUp.class);
        final String customerId = required("customerId", asked.customerId);
        final KeyRights rights = oneOf("rights", asked.rights, READ, TRADE);
        final List<String> addresses = asked.addresses == null ? List.of() : asked.addresses;
        final String sealingKey = service.keys().sealingKey();
        final NewKey terms = asked.publicKey == null ?
            NewKey.hmac("", sealingKey, FirstKey.NO_OWNER, rights, asked.expireTime, addresses, requests.clock()) :
            NewKey.ed25519(asked.publicKey, FirstKey.NO_OWNER, rights, asked.expireTime, addresses, requests.clock());
        final FirstKey first = new FirstKey(customerId, asked.repeatToken,
            Boolean.TRUE.equals(asked.mayWithdraw) ? terms.withdrawing() : terms, sealingKey);
        return service.onboarding().signUp(call.participantId(), first).thenApply(customer -> Documents.of(
            "participantId", customer.participantId(), "name", customer.name(), "accountId", customer.accountId(),
            "key", Documents.key(customer.first().key(), customer.first().secret())));
    }

    private CompletableFuture<?> reportIdentityCheck(final Call call)
    {
        final IdentityCheck told = call.body(IdentityCheck.class);
        final CompletableFuture<AccountStatus> reported = service.onboarding().reportIdentityCheck(
            call.participantId(), required("accountId", told.accountId),
            oneOf("status", told.status, AccountStatus.PENDING, AccountStatus.VERIFIED, AccountStatus.SUSPENDED),
            required("reference", told.reference));
        final CompletableFuture<AccountStatus> ofKnown = Errors.advising(
            reported, RejectReason.UNKNOWN_ACCOUNT, "no trader who came by a sign-up has this account");
        return Errors.advising(
            ofKnown, RejectReason.INVALID_STATUS, "the account is suspended, and only staff can end that")
            .thenApply(status -> Documents.of("accountId", told.accountId, "status", status.name()));
    }
}
