package io.gavel.engine.account;

import io.gavel.engine.table.SaltedHash;

import java.util.function.IntToLongFunction;

/** The hashes that stay of a forgotten payment. Snapshots have them, so they must never change. */
final class Fingerprints
{
    // Not every command names a withdrawal's tag or reference. So these have bits of their own in the terms' hash.
    private static final long REFERENCE_BITS = 0xFFFFL;
    private static final long TAG_BITS = 0xFFFF_0000L;
    private static final long MAIN_BITS = ~(REFERENCE_BITS | TAG_BITS);

    private final IntToLongFunction salts;

    /** The function gives a participant's secret salt, so that nobody can choose terms whose hashes meet. */
    Fingerprints(final IntToLongFunction salts)
    {
        this.salts = salts;
    }

    long ofReference(final int assetId, final String reference)
    {
        return hash(reference, assetId);
    }

    long ofClientId(final int participantId, final String clientId)
    {
        return hash(clientId, SaltedHash.mix(participantId, salts.applyAsLong(participantId)));
    }

    long ofName(final Payment payment)
    {
        final Payment.Instruction terms = payment.instruction();

        return payment.isDeposit() ? ofReference(terms.assetId(), payment.reference()) :
            ofClientId(terms.participantId(), terms.clientId());
    }

    long ofTerms(final Payment payment)
    {
        final Payment.Instruction terms = payment.instruction();
        final long owner = ofClientId(terms.participantId(), terms.clientId());
        final long money = SaltedHash.mix(terms.amountMinor(), SaltedHash.mix(terms.accountId(), owner));

        return payment.isDeposit() ? hash(payment.reference(), money) : hash(terms.address(), money) & MAIN_BITS |
            hash(terms.tag(), money) & TAG_BITS | hash(payment.reference(), payment.paymentId()) & REFERENCE_BITS;
    }

    /** Whether a hash is that of a payment's terms, apart from a withdrawal's reference. */
    boolean hasTerms(final long termsHash, final Payment payment, final boolean comparesTag)
    {
        final long compared = payment.isDeposit() ? ~0L : comparesTag ? MAIN_BITS | TAG_BITS : MAIN_BITS;

        return 0 == ((termsHash ^ ofTerms(payment)) & compared);
    }

    boolean hasReference(final long termsHash, final Payment withdrawal, final String reference)
    {
        return 0 == ((termsHash ^ hash(reference, withdrawal.paymentId())) & REFERENCE_BITS);
    }

    private static long hash(final String text, final long salt)
    {
        long hash = SaltedHash.mix(text.length(), salt);
        for (int i = 0; i < text.length(); i++)
        {
            hash = SaltedHash.mix(text.charAt(i), hash);
        }

        return hash;
    }
}
