package io.gavel.sandbox;

import io.gavel.cluster.logon.CredentialDirectory;
import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.engine.participant.Participants;
import io.gavel.venue.ScramSha256;

import java.security.MessageDigest;
import java.util.Arrays;

/** Checks passwords. All have the same salt, because verifiers are part of the business hash. */
final class Logons
{
    // That of Sandbox.PASSWORD. To compute it would take longer than all the rest of a start.
    private static final ScramSha256.Verifier USUAL = ScramSha256.Verifier.parse(
        "SCRAM-SHA-256$4096:Z2F2ZWwgc2FuZGJveCAxNg==$" +
        "Rbo+Na96ciZDIL8IiIuLbILYyV4f6WTUeBM+RjPMA6o=:gy7wPXfccNZ/Atc6uQMXc/0hC6KP5vrtuWaD8jQhu+A=");

    private final CredentialDirectory directory = new CredentialDirectory(USUAL);

    record Logon(int participantId, long passId)
    {
    }

    static ScramSha256.Verifier verifier(final char[] password)
    {
        return Arrays.equals(password, Sandbox.PASSWORD.toCharArray()) ? USUAL :
            ScramSha256.verifier(password, USUAL.salt(), USUAL.iterations());
    }

    void learn(final ParticipantCredential credential, final Participants participants)
    {
        directory.learn(credential, participants);
    }

    /** Null where name or password is wrong. */
    Logon check(final String name, final char[] password)
    {
        final ParticipantCredential credential = directory.find(name);
        final byte[] given = verifier(password).storedKey();
        final CredentialDirectory.Secret secret = credential == null ? null :
            directory.secret(credential.participantId(), (key) -> MessageDigest.isEqual(key, given));
        return secret == null ? null : new Logon(credential.participantId(), secret.passId());
    }
}
