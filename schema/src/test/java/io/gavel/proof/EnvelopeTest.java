package io.gavel.proof;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Random;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class EnvelopeTest
{
    @Test
    void shouldSealWithTheJdksHmacAndNoticeAnyChangedBit() throws GeneralSecurityException
    {
        seal(140);
    }

    @Test
    @Tag("long")
    void shouldSealWithTheJdksHmacAndNoticeAnyChangedBitAtLength() throws GeneralSecurityException
    {
        seal(300);
    }

    private void seal(final int lengthMax) throws GeneralSecurityException
    {
        final Random random = new Random(1);
        for (int length = Envelope.HEADER_LENGTH; length < lengthMax; length++)
        {
            final byte[] key = new byte[32];
            final byte[] frame = new byte[length + Envelope.MAC_LENGTH];
            random.nextBytes(key);
            random.nextBytes(frame);
            final Mac jdk = Mac.getInstance("HmacSHA256");
            jdk.init(new SecretKeySpec(key, "HmacSHA256"));
            final Envelope envelope = new Envelope(key);

            assertTrue(envelope.isSealed(frame, envelope.seal(frame, length)));

            assertArrayEquals(Arrays.copyOf(jdk.doFinal(Arrays.copyOf(frame, length)), Envelope.MAC_LENGTH),
                Arrays.copyOfRange(frame, length, frame.length));
            for (int at = 0; at < frame.length; at++)
            {
                final byte[] changed = frame.clone();
                changed[at] ^= (byte)(1 << random.nextInt(Byte.SIZE));
                assertFalse(envelope.isSealed(changed, changed.length));
            }
        }
    }
}
