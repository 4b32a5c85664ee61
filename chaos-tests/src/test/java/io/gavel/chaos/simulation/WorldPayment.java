package io.gavel.chaos.simulation;

import io.gavel.client.Payment;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;

import static io.gavel.schema.PaymentStatus.PENDING;
import static io.gavel.schema.PaymentStatus.REVERSED;
import static io.gavel.schema.PaymentStatus.TAKEN;

/** A row in the list of a bank or of staff. */
final class WorldPayment
{
    final int payerId;
    final WorldAccount account;
    final WorldAsset asset;
    final long amount;
    /** A deposit gets another if the venue takes it for the other bank's. */
    String reference;
    /** As the venue gave it; null for a deposit. */
    Payment withdrawal;
    PaymentStatus status;
    /** Of its asset, when the money moved. */
    WorldAsset.Era era;
    boolean hasVersion;
    /** Whether its payer means to tell the venue of it. */
    boolean isDue;
    /** Whether that is because of a restore. */
    boolean isToRestate;
    RejectReason lastAnswer;
    /** Whether the venue has it as it stands. Its payer does not look at this. */
    boolean isBooked;
    boolean isCreditBooked;

    WorldPayment(final int payerId, final String reference, final WorldAccount account, final WorldAsset asset,
        final long amount)
    {
        this.payerId = payerId;
        this.reference = reference;
        this.account = account;
        this.asset = asset;
        this.amount = amount;
    }

    boolean isDeposit()
    {
        return null == withdrawal;
    }

    boolean isVersionVoid()
    {
        return asset.voidEras.contains(era);
    }

    boolean isOpen()
    {
        return PENDING == status || TAKEN == status;
    }

    void change(final PaymentStatus next)
    {
        status = next;
        // A bank notes no version during a wait. Here it does, as long as that version is right.
        hasVersion = REVERSED == next ? hasVersion : !asset.voidEras.contains(asset.newestEra());
        era = REVERSED == next ? era : asset.newestEra();
        isDue = true;
        isBooked = false;
        lastAnswer = null;
    }

    void onRestore()
    {
        isDue = true;
        isToRestate = true;
        lastAnswer = null;
    }

    @Override
    public String toString()
    {
        return reference + " of payer " + payerId + " (" + (isDeposit() ? "deposit" : withdrawal.clientId()) + ", " +
            status + ", " + amount + " " + asset + ", " + era + ", " + account + ")";
    }
}
