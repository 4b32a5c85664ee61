package io.gavel.engine;

import io.gavel.schema.AddApiKeyEncoder;
import io.gavel.schema.AddDestinationEncoder;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.PlacePaymentEncoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.ReportDepositEncoder;
import io.gavel.schema.ReportWithdrawalEncoder;
import io.gavel.schema.RequestWithdrawalEncoder;
import io.gavel.schema.Role;
import io.gavel.schema.SetFeesEncoder;
import io.gavel.schema.SetFundingTermsEncoder;
import org.agrona.sbe.MessageEncoderFlyweight;

import java.util.HashSet;
import java.util.Set;

import static io.gavel.client.transport.Message.message;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A custodian of a {@link ReportedVenue}, and what traders ask of it. Amounts are in minor units. */
public final class ReportedBank
{
    private static final String WHY = "a test";

    private final ReportedVenue venue;
    private final int custodianId;
    private final Set<Integer> keyOwners = new HashSet<>();
    private int requests;

    public ReportedBank(final ReportedVenue venue)
    {
        this(venue, "bank");
    }

    public ReportedBank(final ReportedVenue venue, final String name)
    {
        this.venue = venue;
        assertEquals(RejectReason.NONE,
            venue.send(0, venue.encoder.addParticipant(venue.seq(0), name, Role.CUSTODIAN, 4_096)));
        custodianId = venue.venue().participants().count() - 1;
        venue.connect(custodianId);
    }

    private void must(final int participantId, final MessageEncoderFlyweight command)
    {
        assertEquals(RejectReason.NONE, venue.command(participantId, command));
    }

    /** Without limits or a waiting time. */
    public ReportedBank keep(final int assetId, final long feeMinor)
    {
        must(0, message(new SetFundingTermsEncoder()).assetId(assetId).custodianId(custodianId).feeMinor(feeMinor)
            .dayLimitMinor(-1).approvalAboveMinor(-1).custodianDayLimitMinor(-1).why(WHY));
        return this;
    }

    /** For everybody. The rates are millionths. */
    public void setRebate(final int rebateRate, final int takerRate)
    {
        must(0, message(new SetFeesEncoder()).participantId(-1).takerRate(takerRate).makerRebateRate(rebateRate)
            .why(WHY));
    }

    /** Gives the payment's id. */
    public long deposit(
        final String reference, final int accountId, final int assetId, final long minor, final PaymentStatus status)
    {
        must(custodianId, message(new ReportDepositEncoder()).reference(reference).accountId(accountId).assetId(assetId)
            .amountMinor(minor).status(status).why(WHY));
        return venue.venue().custody().payments().deposits(assetId, reference).get(0).paymentId();
    }

    /** Credits a deposit that was made at an earlier version of the asset's symbol. */
    public void depositLate(
        final String reference, final int accountId, final int assetId, final long minor, final int version)
    {
        must(custodianId, message(new ReportDepositEncoder()).reference(reference).accountId(accountId).assetId(assetId)
            .amountMinor(minor).status(PaymentStatus.CREDITED).assetVersion(version).why(WHY));
    }

    public void place(final long paymentId, final int assetId, final long beforeActionId)
    {
        must(0, message(new PlacePaymentEncoder()).paymentId(paymentId).assetId(assetId).beforeActionId(beforeActionId)
            .why(WHY));
    }

    /** The account's owner asks, and the custodian takes it. Gives the payment's id. */
    public long take(final int accountId, final int assetId, final long minor)
    {
        return take(accountId, assetId, minor, "");
    }

    public long take(final int accountId, final int assetId, final long minor, final String tag)
    {
        final int ownerId = venue.venue().accounts().participantId(accountId);
        final String keyId = "key" + ownerId;
        if (keyOwners.add(ownerId))
        {
            must(0, message(new AddApiKeyEncoder()).participantId(ownerId).keyId(keyId).kind(KeyKind.HMAC_SHA256)
                .rights(KeyRights.TRADE).mayWithdraw((short)1).why(WHY));
        }
        final String clientId = "w" + ++requests;
        must(ownerId, message(new AddDestinationEncoder()).assetId(assetId).address("home").tag(tag).keyId(keyId)
            .why(WHY));
        must(ownerId, message(new RequestWithdrawalEncoder()).accountId(accountId).assetId(assetId).amountMinor(minor)
            .address("home").tag(tag).clientId(clientId).keyId(keyId).why(WHY));
        final long paymentId = venue.venue().custody().payments().withdrawal(ownerId, clientId).paymentId();
        report(paymentId, PaymentStatus.TAKEN, "");
        return paymentId;
    }

    public void report(final long paymentId, final PaymentStatus status, final String reference)
    {
        must(custodianId,
            message(new ReportWithdrawalEncoder()).paymentId(paymentId).status(status).reference(reference).why(WHY));
    }

    /** The same as {@link #take}, and the custodian pays it. */
    public long withdraw(final String reference, final int accountId, final int assetId, final long minor)
    {
        final long paymentId = take(accountId, assetId, minor);
        report(paymentId, PaymentStatus.COMPLETED, reference);
        return paymentId;
    }
}
