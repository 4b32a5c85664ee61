package io.gavel.client;

import io.gavel.schema.AccountStatus;
import io.gavel.schema.OnboardTraderEncoder;
import io.gavel.schema.ReportIdentityCheckEncoder;

import java.security.SecureRandom;
import java.util.Optional;

import static io.gavel.client.transport.Message.flag;
import static io.gavel.client.transport.Message.message;

/**
 * What the operator's sign-up service does, as a participant of the role ONBOARDING. Nothing can be erased from the
 * venue's log, so give these calls no personal data. They fail as those of {@link GavelOperator} do.
 */
public final class OnboardingDesk
{
    private static final SecureRandom RANDOM = new SecureRandom();

    private final GavelClient client;

    OnboardingDesk(final GavelClient client)
    {
        this.client = client;
    }

    /**
     * Adds a trader who has no password, an account of the status PENDING, and an API key. A repeat with the same name
     * and key gets the first answer, and changes nothing.
     *
     * @param key its participantId is not used, as the venue gives that.
     * @return the report, for {@link #participantId} and {@link #accountId}.
     */
    public CommandFuture<AdminReport> onboard(final String name, final ApiKey key)
    {
        return client.submit(command(name, key).why("sign-up"), null);
    }

    /** Without its reason. */
    static OnboardTraderEncoder command(final String name, final ApiKey key)
    {
        final byte[] salt = new byte[OnboardTraderEncoder.saltLength()];
        final byte[] serverKey = new byte[OnboardTraderEncoder.serverKeyLength()];
        RANDOM.nextBytes(salt);
        RANDOM.nextBytes(serverKey);

        return message(new OnboardTraderEncoder()).name(AdminChecks.name("name", name))
            .putSalt(salt, 0, salt.length).putServerKey(serverKey, 0, serverKey.length)
            .keyId(AdminChecks.name("keyId", key.keyId())).kind(key.kind()).rights(key.rights())
            .expireTimeNs(key.expireTimeNs()).addresses(key.addresses())
            .putCredential(AdminChecks.credential(key), 0, ApiKey.CREDENTIAL_LENGTH)
            .mayWithdraw(flag(key.mayWithdraw()));
    }

    /** The trader whom an accepted {@link #onboard} names. */
    public static int participantId(final AdminReport onboarded)
    {
        return (int)(onboarded.resultId() >>> Integer.SIZE);
    }

    /** That trader's first account. */
    public static long accountId(final AdminReport onboarded)
    {
        return (int)onboarded.resultId();
    }

    /** The status that an account has kept, if the answered check was a repeat from before a later decision. */
    public static Optional<AccountStatus> keptStatus(final AdminReport checked)
    {
        return checked.resultId() == 0 ? Optional.empty() : Optional.of(AccountStatus.get((short)checked.resultId()));
    }

    /**
     * Sets the status of an onboarded trader's account. Only staff can end a suspension. A repeat
     * does not undo a later decision: see {@link #keptStatus}.
     *
     * @param status    PENDING, VERIFIED or SUSPENDED.
     * @param reference of the check: 1 to 96 printable ASCII characters, without spaces or an {@code @}.
     */
    public CommandFuture<AdminReport> reportIdentityCheck(
        final long accountId, final AccountStatus status, final String reference)
    {
        AdminChecks.account(accountId);
        AdminChecks.check(status != null, "the status is missing");
        AdminChecks.text("reference", reference, 1, ReportIdentityCheckEncoder.referenceLength());
        AdminChecks.check(reference.indexOf('@') < 0,
            "the reference has an @. Give the check's id, as an e-mail address could never be erased from the log");

        return client.submit(message(new ReportIdentityCheckEncoder()).accountId(accountId).status(status)
            .reference(reference).why("identity check"), null);
    }
}
