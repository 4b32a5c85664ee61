package io.gavel.cluster.logon;

import io.gavel.engine.ParticipantCredential;
import io.gavel.schema.Role;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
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

    private static ParticipantCredential customer(final byte[] storedKey)
    {
        return new ParticipantCredential(70_000, "customer", 4_096, new byte[16], storedKey, new byte[32]);
    }
}
