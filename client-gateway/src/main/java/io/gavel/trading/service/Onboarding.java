package io.gavel.trading.service;

import io.gavel.client.OnboardingDesk;
import io.gavel.http.ApiException;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.RejectReason;
import io.gavel.trading.keys.FirstKey;
import io.gavel.trading.keys.Keys;

import java.util.concurrent.CompletableFuture;

import static io.gavel.trading.link.VenueLink.accepted;

/** What the operator's sign-up service does. No call blocks. */
public final class Onboarding
{
    private final Trading trading;
    private final Keys keys;

    /** A trader, his first account, and his first key with its secret. */
    public record Customer(int participantId, String name, long accountId, Keys.Shown first)
    {
    }

    Onboarding(final Trading trading, final Keys keys)
    {
        this.trading = trading;
        this.keys = keys;
    }

    /**
     * Adds a trader, an account and a key. A repeat gets the same answer from any gateway, for as long as that key is
     * not revoked. This gateway takes the key once the future is complete.
     */
    public CompletableFuture<Customer> signUp(final int serviceId, final FirstKey first)
    {
        return trading.link.send(serviceId, trading.deadline(),
            service -> service.onboarding().onboard(first.traderName(), first.key())).thenCompose(answer ->
            {
                if (answer.rejectReason() == RejectReason.REQUEST_KEY_REUSED)
                {
                    throw new ApiException(409, "CUSTOMER_EXISTS", "this customerId has signed up with another " +
                        "repeatToken, publicKey or terms, or the first key was revoked. A repeat never adds a key");
                }
                final int traderId = OnboardingDesk.participantId(accepted(answer));
                return keys.show(traderId, first).thenApply(
                    key -> new Customer(traderId, first.traderName(), OnboardingDesk.accountId(answer), key));
            });
    }

    /** Sets the status of an onboarded trader's account. The deadline keeps a late result from replacing a newer. */
    public CompletableFuture<AccountStatus> reportIdentityCheck(
        final int serviceId, final long accountId, final AccountStatus status, final String reference)
    {
        return trading.link.send(serviceId, trading.deadline(),
            service -> service.onboarding().reportIdentityCheck(accountId, status, reference))
            .thenApply(answer -> OnboardingDesk.keptStatus(accepted(answer)).orElse(status));
    }
}
