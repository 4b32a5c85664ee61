package io.gavel.ops.console;

import io.gavel.client.GavelClient;
import io.gavel.factor.FactorSettings;
import io.gavel.released.FrozenArchive;
import io.gavel.trading.TradedVenue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import static io.gavel.ops.console.ConsoleVenue.PASSWORD;
import static io.gavel.ops.console.Visitor.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Olga logs on with each factor that an earlier build has stored, but with nothing that she had used by then. */
@Tag("frozen")
@Tag("slow")
@Timeout(90)
class FrozenFactorsTest
{
    private static final String ORIGIN = "https://localhost";
    private static final String PROVE = "/api/factors/prove";
    private static final byte USER_PRESENT = 1;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"e9338dac, 3493840544333297366", "560c011bd, 7868916635475236154"})
    void shouldTakeTheAppThePasskeyAndARecoveryCode(final String release, final long factorId) throws Exception
    {
        FrozenArchive.unpack(release + "/factors.tar.gz", directory);
        try (FactorVenue venue = new FactorVenue(ConsoleVenue.onASandbox());
            GavelClient console =
                GavelClient.connect(venue.settings(9).logon(PASSWORD.toCharArray()).participant("console")))
        {
            final int olgaId = venue.staff.find("olga").join().orElseThrow().participantId();
            TradedVenue.done(console.operator().staff().setFactor(olgaId, 0, factorId));
            venue.now = Instant.parse("2027-01-02T08:00:00Z");
            venue.restart(settings ->
            {
                settings.directory = directory;
                settings.factors = new FactorSettings("the-key-of-the-frozen-second-factors", URI.create(ORIGIN));
            });

            final Visitor olga = logOn(venue);
            assertEquals(List.of(403, 403), Files.readAllLines(directory.resolve("used-codes")).stream()
                .map(code -> olga.post(PROVE, Map.of("code", code)).statusCode()).toList());
            assertEquals(403, usePasskey(olga, 5));
            assertEquals(200, usePasskey(olga, 6));
            assertEquals(List.of(200, 200), Files.readAllLines(directory.resolve("good-codes")).stream()
                .map(code -> logOn(venue).post(PROVE, Map.of("code", code)).statusCode()).toList());
        }
    }

    private static Visitor logOn(final FactorVenue venue)
    {
        return new Visitor(venue.console)
            .with("X-CSRF-Token", json(new Visitor(venue.console).tryLogOn("olga", PASSWORD)).get("token").asString());
    }

    private int usePasskey(final Visitor visitor, final int signCount) throws Exception
    {
        final String challenge = json(visitor.post("/api/factors/challenge", Map.of())).get("challenge").asString();
        final byte[] client = "{\"type\":\"webauthn.get\",\"origin\":\"%s\",\"challenge\":\"%s\"}"
            .formatted(ORIGIN, base64(challenge.getBytes(UTF_8))).getBytes(UTF_8);
        final MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
        final byte[] data = ByteBuffer.allocate(sha256.getDigestLength() + Byte.BYTES + Integer.BYTES)
            .put(sha256.digest("localhost".getBytes(UTF_8))).put(USER_PRESENT).putInt(signCount).array();
        final Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(Files.readAllBytes(directory.resolve("passkey.der")))));
        signature.update(data);
        signature.update(sha256.digest(client));
        final Map<String, String> passkey = Map.of("id", "AQID", "clientDataJSON", base64(client),
            "authenticatorData", base64(data), "signature", base64(signature.sign()));
        return visitor.post(PROVE, Map.of("challenge", challenge, "passkey", passkey)).statusCode();
    }

    private static String base64(final byte[] bytes)
    {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
