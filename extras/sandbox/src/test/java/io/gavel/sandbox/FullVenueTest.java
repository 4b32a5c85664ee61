package io.gavel.sandbox;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.FundingDesk;
import io.gavel.client.GavelClient;
import io.gavel.client.OnboardingDesk;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.venue.Feature;
import io.gavel.venue.OrderParties;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static io.gavel.sandbox.ShardedVenue.accepted;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A venue that has no room for another customer still takes restrictions, and money for a debt. */
class FullVenueTest
{
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    @Test
    void shouldTakeWhatLowersItsRisk() throws GeneralSecurityException
    {
        try (Sandbox sandbox = Sandbox.start(Sandbox.START, 0, Feature.LAST_RELEASED))
        {
            sandbox.list(Market.of("AAPL"));
            final GavelClient staff = sandbox.operatorClient();
            final FundingDesk bank = sandbox.custodian("bank", "USD").funding();
            final Trader debtor = debtor(sandbox, bank);
            final Trader other = sandbox.trader("other");
            final long verifiedId = fill(staff);

            assertEquals(RejectReason.NONE,
                reason(staff.onboarding().reportIdentityCheck(verifiedId, AccountStatus.PENDING, "check-2")));
            assertEquals(RejectReason.NONE,
                reason(staff.operator().requireTerms(other.participantId(), OrderParties.Term.REQUIRABLE)));
            assertEquals(RejectReason.TOO_MANY,
                reason(bank.reportDeposit("wire-2", other.accountId(), "USD", HUNDRED, PaymentStatus.CREDITED)));
            assertEquals(RejectReason.NONE,
                reason(bank.reportDeposit("wire-3", debtor.accountId(), "USD", HUNDRED, PaymentStatus.CREDITED)));
            assertEquals(0, staff.account(debtor.accountId()).join().balance("USD").debt().longValue());
        }
    }

    private static Trader debtor(final Sandbox sandbox, final FundingDesk bank)
    {
        final Trader debtor = sandbox.trader("debtor", Map.of());
        done(bank.reportDeposit("wire-1", debtor.accountId(), "USD", HUNDRED, PaymentStatus.CREDITED));
        accepted(sandbox.trader("seller").sell("AAPL", 1, "100"));
        accepted(debtor.buy("AAPL", 1, "100"));
        done(bank.reportDeposit("wire-1", debtor.accountId(), "USD", HUNDRED, PaymentStatus.REVERSED));

        return debtor;
    }

    // Customers sign up until there is no room, and their identity checks take the rest. Gives a verified account.
    private static long fill(final GavelClient staff) throws GeneralSecurityException
    {
        final byte[] key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPublic().getEncoded();
        done(staff.operator().setCapacity(12 << 20));
        final List<Long> accountIds = new ArrayList<>();
        for (AdminReport added = signUp(staff, 0, key); !added.isRejected();
            added = signUp(staff, accountIds.size(), key))
        {
            accountIds.add(OnboardingDesk.accountId(added));
        }
        for (final long id : accountIds.subList(0, 100))
        {
            done(staff.onboarding().reportIdentityCheck(id, AccountStatus.VERIFIED, "check-1"));
        }

        return accountIds.get(0);
    }

    private static AdminReport signUp(final GavelClient staff, final int number, final byte[] key)
    {
        final String name = "customer-" + number;

        return staff.onboarding().onboard(name, new ApiKey(name, 0, KeyKind.ED25519, KeyRights.TRADE, 0, "", key, true))
            .join();
    }

    private static RejectReason reason(final CompletableFuture<AdminReport> answer)
    {
        return answer.join().rejectReason();
    }
}
