package io.gavel.factor;

import io.gavel.crypto.Crypto;
import io.gavel.http.ApiException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** One person's factors, recovery codes and wrong guesses. Its fields are stored as JSON, so their names are fixed. */
final class Enrolment
{
    private static final int RECOVERY_CODES = 10;
    // Too many to guess, also for somebody who has the hashes.
    private static final int RECOVERY_CODE_BYTES = 10;
    private static final int FREE_GUESSES = 5;
    private static final int DOUBLINGS_MAX = 10;
    private static final SecureRandom RANDOM = new SecureRandom();

    // The salt of the recovery codes. Unlike the id in the row, it outlasts a removal.
    long id = newId();
    List<Factor> factors = new ArrayList<>();
    List<String> recoveryHashes = new ArrayList<>();
    int wrongCodes;
    long wrongCodeMs;

    enum Kind
    {
        PASSKEY, APP
    }

    /**
     * A passkey or an authenticator app.
     *
     * @param data    a passkey's public key, or the hash of an app's secret.
     * @param counter a passkey's count of signatures, or the time step of an app's last code.
     */
    record Factor(String id, Kind kind, String label, long addedMs, String data, long counter)
    {
        String describe()
        {
            return "the " + kind.name().toLowerCase(Locale.ROOT) + " '" + label + "'";
        }
    }

    List<Factor> all(final Kind kind)
    {
        return factors.stream().filter(each -> each.kind == kind).toList();
    }

    void use(final Factor factor, final long counter)
    {
        factors.set(factors.indexOf(factor),
            new Factor(factor.id, factor.kind, factor.label, factor.addedMs, factor.data, counter));
        wrongCodes = 0;
    }

    /** Counts an app's code as wrong until it is used. After five, the wait doubles from a minute up to 17 hours. */
    void countGuess(final long nowMs)
    {
        if (wrongCodes >= FREE_GUESSES)
        {
            final long minutes = (1L << Math.min(wrongCodes - FREE_GUESSES, DOUBLINGS_MAX)) -
                TimeUnit.MILLISECONDS.toMinutes(Math.abs(nowMs - wrongCodeMs));
            if (minutes > 0)
            {
                throw new ApiException(429, "TOO_MANY_REQUESTS",
                    "too many wrong codes: try again in " + minutes + " min, or use a passkey or a recovery code");
            }
        }
        wrongCodes++;
        wrongCodeMs = nowMs;
    }

    /** The earlier ones no longer work. */
    List<String> newRecoveryCodes()
    {
        final List<String> codes =
            Stream.generate(() -> Totp.base32(random(RECOVERY_CODE_BYTES))).limit(RECOVERY_CODES).toList();
        recoveryHashes = new ArrayList<>(codes.stream().map(code -> hash(id + code)).toList());
        return codes.stream().map(code -> code.replaceAll("(.{4})(?!$)", "$1-")).toList();
    }

    boolean useRecoveryCode(final String code)
    {
        final boolean isHis = recoveryHashes.remove(hash(id + code.toUpperCase(Locale.ROOT)));
        if (isHis)
        {
            wrongCodes = 0;
        }
        return isHis;
    }

    static long newId()
    {
        return RANDOM.nextLong(1, Long.MAX_VALUE);
    }

    static byte[] random(final int length)
    {
        final byte[] bytes = new byte[length];
        RANDOM.nextBytes(bytes);
        return bytes;
    }

    static String hash(final String text)
    {
        return HexFormat.of().formatHex(Crypto.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
    }
}
