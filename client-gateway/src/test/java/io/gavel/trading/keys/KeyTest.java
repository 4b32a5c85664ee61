package io.gavel.trading.keys;

import io.gavel.client.ApiKey;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.HexFormat;
import java.util.List;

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

    @ParameterizedTest
    @ValueSource(strings = { "", "localhost", "cafe", "192.0.2.1/33", "192.0.2.1,192.0.2.2", "1.2.3" })
    void shouldNameAnAddressThatIsNone(final String text)
    {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> new Networks(List.of(text))).getMessage()
            .startsWith("address '" + text + "'"));
    }
}
