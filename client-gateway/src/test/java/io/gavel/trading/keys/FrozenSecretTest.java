package io.gavel.trading.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.client.ApiKey;
import io.gavel.released.FrozenArchive;
import io.gavel.schema.KeyKind;
import io.gavel.schema.KeyRights;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("frozen")
class FrozenSecretTest
{
    @ParameterizedTest
    @ValueSource(strings = {"113992e2", "96832047"})
    void shouldOpenASecretThatTheReleaseSealed(final String release, @TempDir final Path directory) throws IOException
    {
        FrozenArchive.unpack(release + "/client-gateway.tar.gz", directory);
        final List<String> lines = Files.readAllLines(directory.resolve("sealed-secret.txt"));
        assertEquals(lines.get(2),
            new MasterKey(lines.get(0)).open(key(KeyKind.HMAC_SHA256, HexFormat.of().parseHex(lines.get(1))))
                .secret());
    }

    @Test
    void shouldNotTakeAnUnknownKindForAPublicKey() throws GeneralSecurityException
    {
        final MasterKey master = new MasterKey("m".repeat(32));
        final KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        final Signature signer = Signature.getInstance("Ed25519");
        signer.initSign(pair.getPrivate());
        final byte[] text = MasterKey.bytes("text");
        signer.update(text);
        final String signature = HexFormat.of().formatHex(signer.sign());
        assertTrue(new Key(key(KeyKind.ED25519, pair.getPublic().getEncoded()), master).isSigned(text, signature));

        // The SDK gives this for a kind that it does not know.
        final ApiKey newer = key(KeyKind.NULL_VAL, pair.getPublic().getEncoded());
        assertFalse(new Key(newer, master).isSigned(text, signature));
        assertTrue(assertThrows(IllegalArgumentException.class, () -> master.open(newer)).getMessage()
            .contains("unknown format of sealed secrets"));
    }

    private static ApiKey key(final KeyKind kind, final byte[] credential)
    {
        return new ApiKey("frozen", 2, kind, KeyRights.TRADE, 0, "", credential);
    }
}
