package io.gavel.factor;

import com.google.zxing.WriterException;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import com.google.zxing.qrcode.encoder.Encoder;
import java.math.BigInteger;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The codes of an authenticator app (RFC 6238), with the values that every app knows: SHA-1, 6 digits, 30 seconds. */
final class Totp
{
    private static final int SECRET_BYTES = 20;
    private static final long STEP_MS = 30_000;
    private static final String BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int BASE32_BITS = 5;

    private final byte[] secret;

    /** What an app is set up by. The QR code of the URI is rows of 0 and 1. */
    record Setup(String secret, String uri, List<String> qr)
    {
    }

    Totp(final byte[] seed)
    {
        secret = Arrays.copyOf(seed, SECRET_BYTES);
    }

    static boolean isCode(final String text)
    {
        return text.matches("[0-9]{6}");
    }

    /** The time step that has this code. The app's clock may be one step off. */
    OptionalLong stepOf(final String code, final long nowMs)
    {
        return LongStream.rangeClosed(nowMs / STEP_MS - 1, nowMs / STEP_MS + 1)
            .filter(step -> isCode(code) && code(step) == Integer.parseInt(code)).max();
    }

    private int code(final long step)
    {
        try
        {
            final Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            final byte[] hash = mac.doFinal(ByteBuffer.allocate(Long.BYTES).putLong(step).array());
            return (ByteBuffer.wrap(hash).getInt(hash[hash.length - 1] & 0xF) & Integer.MAX_VALUE) % 1_000_000;
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalStateException("this JDK has no HMAC-SHA1", e);
        }
    }

    String fingerprint()
    {
        return Enrolment.hash(base32(secret));
    }

    Setup setup(final String issuer, final String account)
    {
        final String uri = "otpauth://totp/" + encoded(issuer) + ":" + encoded(account) +
            "?secret=" + base32(secret) + "&issuer=" + encoded(issuer);
        try
        {
            final byte[][] rows = Encoder.encode(uri, ErrorCorrectionLevel.M).getMatrix().getArray();
            return new Setup(
                base32(secret), uri, Stream.of(rows).map(row -> Arrays.toString(row).replaceAll("\\D", "")).toList());
        }
        catch (final WriterException e)
        {
            throw new IllegalStateException("no QR code holds the name " + account, e);
        }
    }

    private static String encoded(final String text)
    {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Of a multiple of five bytes, which needs no padding (RFC 4648). */
    static String base32(final byte[] bytes)
    {
        final BigInteger bits = new BigInteger(1, bytes);
        final StringBuilder text = new StringBuilder();
        for (int shift = bytes.length * Byte.SIZE - BASE32_BITS; shift >= 0; shift -= BASE32_BITS)
        {
            text.append(BASE32.charAt(bits.shiftRight(shift).intValue() & (BASE32.length() - 1)));
        }
        return text.toString();
    }
}
