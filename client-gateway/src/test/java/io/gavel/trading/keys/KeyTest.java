package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HexFormat;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class KeyTest
{
    private final MasterKey master = new MasterKey("m".repeat(32));
    private final NewKey made = NewKey.hmac(master.sealingKey(), 7, KeyRights.TRADE, null, List.of());

    @Test
    void shouldOpenASecretByTheMasterKeyAlone()
    {
        assertTrue(new Key(made.key(), new MasterKey("m".repeat(32))).hasSecret(made.secret()));
        assertFalse(new Key(made.key(), new MasterKey("n".repeat(32))).hasSecret(made.secret()));
        assertFalse(HexFormat.of().formatHex(made.key().credential()).contains(made.secret().substring(0, 12)));
    }

    @Test
    void shouldRefuseACredentialThatIsCopiedOrGarbage()
    {
        for (final byte[] credential : List.of(made.key().credential(), new byte[64]))
        {
            for (final KeyKind kind : List.of(KeyKind.HMAC_SHA256, KeyKind.ED25519))
            {
                final Key key =
                    new Key(new ApiKey(made.key().keyId(), 8, kind, KeyRights.READ, 0, "", credential), master);
                assertFalse(key.hasSecret(made.secret()));
                assertFalse(key.isSigned(new byte[1], ""));
            }
        }
    }

    @Test
    void shouldKeepTheSecretOfAKeyThatIsSealedAnew()
    {
        final MasterKey next = new MasterKey("n".repeat(32));
        final ApiKey resealed = withCredential(7, next.after(master).reseal(made.key()));
        assertTrue(new Key(resealed, next).hasSecret(made.secret()));
        assertTrue(new Key(resealed, master).isUnopened());
        assertTrue(new Key(withCredential(8, resealed.credential()), next).isUnopened());
        assertArrayEquals(resealed.credential(), next.reseal(resealed));
        assertFalse(HexFormat.of().formatHex(resealed.credential()).contains(made.secret().substring(0, 12)));

        final MasterKey third = new MasterKey("t".repeat(32));
        assertTrue(new Key(withCredential(7, third.after(next).reseal(resealed)), third).hasSecret(made.secret()));
        for (int i = 0; i < ApiKey.CREDENTIAL_LENGTH; i++)
        {
            final byte[] damaged = resealed.credential().clone();
            damaged[i] ^= 1;
            assertTrue(new Key(withCredential(7, damaged), next).isUnopened(), "byte " + i);
        }
    }

    @Test
    void shouldTellAKeyThatMayWithdrawFromOneThatMayNot()
    {
        final ApiKey paying = made.withdrawing().key();
        assertTrue(new Key(paying, master).isSame(paying));
        assertFalse(new Key(paying, master).isSame(made.key()));
        assertFalse(new Key(made.key(), master).isSame(paying));
        assertFalse(new Key(made.key(), master).isResealedAs(new Key(paying, master)));
    }

    @Test
    void shouldOpenAFirstKeyWhoeverOwnsItAndKeepItThroughARotation()
    {
        final FirstKey first = new FirstKey("abc", "t".repeat(32), made, master.sealingKey());
        // SHA-256 of "abc", as FIPS 180 gives it.
        assertEquals("c-ba7816bf8f01cfea414140de5dae22", first.traderName());
        final ApiKey added = new ApiKey(
            first.key().keyId(), 9, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "", first.key().credential(), true);
        final MasterKey next = new MasterKey("n".repeat(32));
        final ApiKey resealed = new ApiKey(
            added.keyId(), 9, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "", next.after(master).reseal(added), true);
        assertTrue(new Key(added, master).isResealedAs(new Key(resealed, next)));
        assertTrue(new Key(withCredential(9, added.credential()), master).isUnopened());
    }

    private ApiKey withCredential(final int owner, final byte[] credential)
    {
        return new ApiKey(made.key().keyId(), owner, KeyKind.HMAC_SHA256, KeyRights.TRADE, 0, "", credential);
    }

    @ParameterizedTest
    @ValueSource(strings = { "%s ", "%s\t", " %s", "\uFEFF%s", "\uFEFF%s  " })
    void shouldIgnoreWhatAnEditorAddsAndOpenWhatWasSealedWithIt(final String form)
    {
        final String line = form.formatted("m".repeat(32));
        final MasterKey read = MasterKey.ofLine(line);
        assertEquals(master.sealingKey(), read.sealingKey());
        assertTrue(new Key(made.key(), read).hasSecret(made.secret()));

        final NewKey asWritten = NewKey.hmac(new MasterKey(line).sealingKey(), 7, KeyRights.TRADE, null, List.of());
        assertTrue(new Key(asWritten.key(), read).hasSecret(asWritten.secret()));
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "localhost", "cafe", "192.0.2.1/33", "192.0.2.1,192.0.2.2", "1.2.3" })
    void shouldNameAnAddressThatIsNone(final String text)
    {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> new Networks(List.of(text))).getMessage()
            .startsWith("address '" + text + "'"));
    }
}
