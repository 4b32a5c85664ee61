package io.gavel.trading.fix;

import io.gavel.crypto.Crypto;
import io.gavel.trading.keys.Networks;
import io.gavel.venue.FixWire;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.Certificate;
import java.time.LocalTime;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** A session as an operator has agreed it with a broker. */
public final class SessionDefinition
{
    static final Pattern COMP_ID = Pattern.compile("\\w[\\w.-]{0,31}");

    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
    private static final int HASH_ITERATIONS = 100_000;
    private static final int SECONDS_MAX = 3_600;

    /** The broker's SenderCompID, which names the session. */
    public String compId;
    public String venueCompId = "GAVEL";
    public int participantId;
    /** Whether it reports all orders of the participant, and takes none. */
    public boolean isDropCopy;
    /** A logon in another version than the last begins with sequence number 1. */
    public Set<FixVersion> versions = EnumSet.allOf(FixVersion.class);
    /** What the Logon must say; 0 for the broker's choice. */
    public int heartbeatSeconds;
    /** When sequence numbers begin at 1 each day, as HH:mm[:ss] in UTC; null for never. */
    public String resetTime;
    public boolean isResetOnDisconnect;
    /** The participant's dead man's timer, which is renewed while the session is logged on; 0 for none. */
    public int cancelOnDisconnectSeconds;
    /** Whether it gets the {@link UserTags}, which a stock engine rejects. */
    public boolean sendsVenueTags;
    /** {@link Networks} that may log on; none for all. */
    public List<String> addresses = List.of();
    /** The {@link #fingerprint} of the certificate that the broker must show; null for none. */
    public String certificateSha256;
    /** Null where only API keys log on. */
    public String passwordHash;

    /**
     * Reads what {@link #toBytes()} has written.
     *
     * @throws IllegalArgumentException where the bytes are no definition that this release can follow in full.
     */
    public static SessionDefinition of(final byte[] bytes)
    {
        try
        {
            final SessionDefinition session = read(bytes);
            expect(session.compId != null, "the definition of a FIX session is empty");
            session.check();
            return session;
        }
        catch (final JacksonException e)
        {
            // Its message may quote the password's hash.
            throw new IllegalArgumentException("the definition of a FIX session is damaged, or of a newer release", e);
        }
    }

    /** Without a check. A definition of a release that knew no choice of tags keeps the venue's. */
    static SessionDefinition read(final byte[] json)
    {
        return JSON.readerForUpdating(new SessionDefinition().withVenueTags()).readValue(json);
    }

    public SessionDefinition withVenueTags()
    {
        sendsVenueTags = true;
        return this;
    }

    /**
     * Checks it, and gives it as the venue keeps it. Equal definitions have equal bytes.
     *
     * @throws IllegalArgumentException that says what is wrong.
     */
    public byte[] toBytes()
    {
        check();
        final SessionDefinition ordered = JSON.convertValue(this, SessionDefinition.class);
        ordered.versions = EnumSet.copyOf(versions);
        final byte[] bytes = JSON.writeValueAsBytes(ordered);
        expect(bytes.length <= FixWire.DEFINITION_BYTES_MAX, "too many addresses: name networks, as 192.0.2.0/24");
        return bytes;
    }

    /** Keeps a salted hash of the password. */
    public SessionDefinition password(final String clear)
    {
        expect(clear.matches("[ -~]+"), "password: expected printable ASCII characters");
        passwordHash = hash(clear, UUID.randomUUID().toString());
        return this;
    }

    boolean hasPassword(final String clear)
    {
        return passwordHash != null && MessageDigest.isEqual(
            passwordHash.getBytes(ISO_8859_1), hash(clear, passwordHash.split(":")[0]).getBytes(ISO_8859_1));
    }

    private static String hash(final String clear, final String salt)
    {
        return salt + ":" +
            HexFormat.of().formatHex(Crypto.pbkdf2(clear.toCharArray(), salt.getBytes(ISO_8859_1), HASH_ITERATIONS));
    }

    /** SHA-256 in hex. */
    public static String fingerprint(final Certificate certificate)
    {
        try
        {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        }
        catch (final GeneralSecurityException e)
        {
            throw new IllegalArgumentException("the certificate can't be encoded", e);
        }
    }

    /** The last time that the reset was due, in milliseconds since 1970; 0 for never. */
    long lastResetMs(final long nowMs)
    {
        return resetTime == null ? 0 :
            nowMs - (nowMs - LocalTime.parse(resetTime).toSecondOfDay() * 1_000L) % TimeUnit.DAYS.toMillis(1);
    }

    /** An {@link IllegalArgumentException} says what is wrong. */
    public void check()
    {
        Stream.of(compId, venueCompId).forEach(id -> expect(id != null && COMP_ID.matcher(id).matches(),
            "CompID '" + id + "': expected 1 to 32 letters, digits or '_', and '.' or '-' after the first"));
        expect(versions != null && !versions.isEmpty(), "expected at least one version");
        expect(heartbeatSeconds >= 0 && heartbeatSeconds <= SECONDS_MAX, "heartbeat: expected at most an hour");
        expect(cancelOnDisconnectSeconds >= 0 && cancelOnDisconnectSeconds <= SECONDS_MAX,
            "cancel on disconnect: expected at most an hour");
        expect(!isDropCopy || cancelOnDisconnectSeconds == 0, "a drop copy can't cancel on disconnect");
        expect(resetTime == null || resetTime.matches("([01]\\d|2[0-3])(:[0-5]\\d){1,2}"),
            "reset time '" + resetTime + "': expected one as 22:00, in UTC");
        expect(certificateSha256 == null || certificateSha256.matches("\\p{XDigit}{64}"),
            "certificate: expected a SHA-256 fingerprint of 64 hex digits");
        new Networks(addresses);
    }

    static void expect(final boolean isSo, final String otherwise)
    {
        if (!isSo)
        {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
