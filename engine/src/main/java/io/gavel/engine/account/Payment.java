package io.gavel.engine.account;

import io.gavel.schema.PaymentKind;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.SnapshotPaymentDecoder;
import io.gavel.schema.SnapshotPaymentEncoder;
import org.agrona.MutableDirectBuffer;

/**
 * A deposit or a withdrawal as it stands. A change makes a new one, so a snapshot can read it on another thread.
 *
 * @param changeId    the id of the event that told its newest change; 0 where it is forgotten.
 * @param custodianId whose deposit it is, or who has taken the withdrawal.
 * @param reference   the custodian's; empty for none.
 */
public record Payment(
    long paymentId, long createdNs, Instruction instruction, PaymentStatus status, long changeId, long changedNs,
    int custodianId, String reference, Place place)
{
    /**
     * What was asked for, which changes only if it has named the wrong asset. A deposit has no fee, and empty texts.
     *
     * @param amountMinor without the fee.
     */
    public record Instruction(
        PaymentKind kind, int participantId, int accountId, int assetId, long amountMinor, long feeMinor,
        String clientId, String address, String tag)
    {
        public long withFeeMinor()
        {
            return amountMinor + feeMinor;
        }

        /** Whether it moves so much of an asset on an account. */
        public boolean moves(final long account, final int asset, final long minor)
        {
            return accountId == account && assetId == asset && amountMinor == minor;
        }
    }

    public static Payment of(final SnapshotPaymentDecoder from)
    {
        final Place place = from.afterSeq() <= 0 ? Place.NONE :
            new Place(from.afterSeq(), from.reversedSeq(), Place.Basis.values()[from.basis()]);

        return new Payment(from.paymentId(), from.createdNs(),
            new Instruction(from.kind(), from.participantId(), (int)from.accountId(), from.assetId(),
            from.amountMinor(), from.feeMinor(), from.clientId(), from.address(), from.tag()),
            from.status(), from.changeId(), from.changedNs(), from.custodianId(), from.reference(), place);
    }

    public Payment at(final Place next)
    {
        return new Payment(
            paymentId, createdNs, instruction, status, changeId, changedNs, custodianId, reference, next);
    }

    /** Writes the fields from {@code paymentId} to {@code tag}, which events, replies and snapshots have alike. */
    public void encode(final MutableDirectBuffer buffer, final int offset)
    {
        new SnapshotPaymentEncoder().wrap(buffer, offset).paymentId(paymentId).changeId(changeId).createdNs(createdNs)
            .changedNs(changedNs).accountId(instruction.accountId).amountMinor(instruction.amountMinor)
            .feeMinor(instruction.feeMinor).participantId(instruction.participantId).assetId(instruction.assetId)
            .custodianId(custodianId).kind(instruction.kind).status(status).reference(reference)
            .clientId(instruction.clientId).address(instruction.address).tag(instruction.tag);
    }

    /** Whether it was made from a trace. It then has only the terms that a command has just repeated, if any. */
    public boolean isForgotten()
    {
        return 0 == changeId;
    }

    public boolean hasTerms()
    {
        return 0 != instruction.amountMinor;
    }

    Payment with(final Instruction terms, final String newReference)
    {
        return new Payment(paymentId, createdNs, terms, status, changeId, changedNs, custodianId, newReference, place);
    }

    public boolean isDeposit()
    {
        return PaymentKind.DEPOSIT == instruction.kind;
    }

    /** Whether it is a withdrawal that can still be cancelled or declined. */
    public boolean isUntaken()
    {
        return PaymentStatus.AWAITING_APPROVAL == status || PaymentStatus.REQUESTED == status;
    }

    /** Whether it is a withdrawal whose amount and fee are held. */
    public boolean holdsFunds()
    {
        return isUntaken() || PaymentStatus.TAKEN == status;
    }

    public boolean isTakenOrPaid()
    {
        return PaymentStatus.TAKEN == status || PaymentStatus.COMPLETED == status;
    }

    public boolean isOpen()
    {
        return PaymentStatus.PENDING == status || holdsFunds();
    }
}
