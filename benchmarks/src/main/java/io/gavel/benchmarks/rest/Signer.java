package io.gavel.benchmarks.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gavel.ops.cli.Output;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests of {@code /v1} with one API key. For one thread. */
final class Signer
{
    private final String keyId;
    private final Mac mac;

    Signer(final String keyId, final String secret) throws GeneralSecurityException
    {
        this.keyId = keyId;
        mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(secret.getBytes(UTF_8), mac.getAlgorithm()));
    }

    /** A whole HTTP request. */
    String request(final String method, final String path, final String body)
    {
        final long timeUs = nowUs();
        return method + " " + path + " HTTP/1.1\r\nHost: localhost\r\nGavel-Key: " + keyId + "\r\nGavel-Time: " +
            timeUs + "\r\nGavel-Signature: " + signature(method, path, timeUs, body) +
            "\r\nContent-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    }

    /** The first message of a private stream. */
    String logon(final boolean wantsBalances)
    {
        final long timeUs = nowUs();
        return Output.object().put("op", "logon").put("key", keyId).put("time", Long.toString(timeUs))
            .put("signature", signature("GET", "/v1/private", timeUs, "")).put("balances", wantsBalances).toString();
    }

    private static long nowUs()
    {
        return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
    }

    private String signature(final String method, final String path, final long timeUs, final String body)
    {
        return HexFormat.of().formatHex(
            mac.doFinal((method + "\n" + path + "\n\n" + timeUs + "\n" + body).getBytes(UTF_8)));
    }
}
