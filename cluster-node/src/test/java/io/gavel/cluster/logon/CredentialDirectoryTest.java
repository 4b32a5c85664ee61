package io.gavel.cluster.logon;

import io.gavel.engine.participant.ParticipantCredential;
import io.gavel.schema.Role;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;

import java.util.Arrays;
import java.util.function.Predicate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

class CredentialDirectoryTest
{
    @Test
    void shouldKeepACustomerOnlyOnceHeHasAPassword()
    {
        final ScramSha256.Verifier verifier = ScramSha256.verifier("secret".toCharArray(), new byte[16], 4_096);
        final CredentialDirectory directory = new CredentialDirectory(verifier);

        directory.put(customer(new byte[32]), Role.TRADER);
        assertNull(directory.find("customer"));

        directory.put(customer(verifier.storedKey()), Role.TRADER);
        assertEquals(70_000, directory.find("customer").participantId());
    }

    @Test
    void shouldLetNobodyButTheFillerInUntilTheClusterIsFilled()
    {
        final ScramSha256.Verifier staff = ScramSha256.verifier("secret".toCharArray(), new byte[16], 4_096);
        final ScramSha256.Verifier fill = ScramSha256.verifier("fill".toCharArray(), new byte[16], 4_096);
        final Predicate<byte[]> byStaff = (key) -> Arrays.equals(key, staff.storedKey());
        final Predicate<byte[]> byFiller = (key) -> Arrays.equals(key, fill.storedKey());
        final CredentialDirectory directory = new CredentialDirectory(staff);
        directory.awaitFilling(fill);
        directory.put(customer(staff.storedKey()), Role.OPERATOR);

        assertNotNull(directory.secret(0, byFiller));
        assertNull(directory.secret(0, byStaff));
        assertNull(directory.secret(70_000, byStaff));

        directory.onFilled();

        assertNull(directory.secret(0, byFiller));
        assertNotNull(directory.secret(0, byStaff));
        assertNotNull(directory.secret(70_000, byStaff));
    }

    private static ParticipantCredential customer(final byte[] storedKey)
    {
        return new ParticipantCredential(70_000, "customer", 4_096, new byte[16], storedKey, new byte[32]);
    }
}
