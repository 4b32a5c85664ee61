package io.gavel.broker;

import io.gavel.client.AdminReport;
import io.gavel.client.ApiKey;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.Withdrawal;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;

import java.math.BigDecimal;
import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Pays USD into and out of a firm's account. A withdrawal is at least 10, and costs 1.50. An operator stands in. */
final class FirmsBank
{
    private static final String KEY = "treasury";

    private final FundingDesk custodian;
    private final FundingDesk firm;
    private final long accountId;
    private int requests;

    FirmsBank(final GavelClient operator, final GavelClient firmsClient, final long accountId)
    {
        this.accountId = accountId;
        custodian = operator.funding();
        firm = firmsClient.funding();
        final int bankId =
            (int)operator.operator().addParticipant("bank", "bank-secret".toCharArray(), Role.CUSTODIAN).join()
            .resultId();
        Firm.accepted(custodian.setTermsAlone(
            new FundingTerms("USD", bankId, BigDecimal.TEN, Firm.number("1.50"), null, null, Duration.ZERO, null)));
        Firm.accepted(operator.addApiKey(new ApiKey(KEY, firmsClient.participantId(), KeyKind.ED25519,
            KeyRights.TRADE, 0, "", new byte[ApiKey.CREDENTIAL_LENGTH], true)));
        Firm.accepted(firm.addDestination("USD", "home", "", KEY));
    }

    void deposit(final String reference, final String amount, final PaymentStatus status)
    {
        Firm.accepted(custodian.reportDeposit(reference, accountId, "USD", Firm.number(amount), status));
    }

    AdminReport request(final String amount)
    {
        return firm.withdraw(new Withdrawal("w" + ++requests, accountId, "USD", Firm.number(amount), "home", ""), KEY)
            .join();
    }

    /** Pays what a request holds. */
    void pay(final AdminReport request)
    {
        assertEquals(RejectReason.NONE, request.rejectReason());
        Firm.accepted(custodian.take(request.resultId()));
        Firm.accepted(custodian.complete(request.resultId(), "out-" + request.resultId()));
    }
}
