package io.gavel.trading.fix;

import io.gavel.http.ClientLimits;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.keys.Key;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.MsgSeqNum;
import quickfix.field.Password;
import quickfix.field.RawData;
import quickfix.field.SendingTime;
import quickfix.field.Username;

import java.net.InetAddress;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

import static io.gavel.trading.fix.SessionDefinition.expect;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Checks the credentials of Logons. After five wrong ones, an address has one try a second at that session. */
final class Logons
{
    private static final int FREE_GUESSES = 5;
    private static final long GUESS_MS = 1_000;
    private static final long SIGNATURE_AGE_MS_MAX = 120_000;

    private final Function<String, Key> keys;
    private final Clock clock;
    // The time at which the wrong guesses of an address at a session are paid for.
    private final Map<String, AtomicLong> paidMs = new ConcurrentHashMap<>();

    /**
     * What let a broker in.
     *
     * @param key      null for the session's password.
     * @param signedMs SendingTime of a signed Logon; else 0.
     */
    record Proof(Key key, long signedMs)
    {
    }

    Logons(final Function<String, Key> keys, final Clock clock)
    {
        this.clock = clock;
        this.keys = keys;
    }

    /** For any thread. An IllegalArgumentException says why the Logon is refused. */
    Proof check(final SessionDefinition session, final InetAddress address, final Message logon)
    {
        final long nowMs = clock.millis();
        // Forgets old debts, and those that lie far ahead because the clock was set back.
        paidMs.values().removeIf(each -> Math.abs(each.get() - nowMs) > 2 * FREE_GUESSES * GUESS_MS);
        final AtomicLong paid = paidMs.computeIfAbsent(
            session.compId + " " + ClientLimits.client(address), guesser -> new AtomicLong(nowMs));
        synchronized (paid)
        {
            expect(paid.get() - nowMs <= (FREE_GUESSES - 1) * GUESS_MS, "too many wrong credentials");
            paid.set(Math.max(paid.get(), nowMs) + GUESS_MS);
        }
        try
        {
            final Proof proof = prove(session, logon, address);
            paid.addAndGet(-GUESS_MS);
            return proof;
        }
        catch (final FieldNotFound e)
        {
            throw new IllegalArgumentException("the Logon lacks tag " + e.field, e);
        }
    }

    private Key find(final String keyId, final SessionDefinition session, final String password)
    {
        try
        {
            return keys.apply(keyId);
        }
        catch (final CompletionException e)
        {
            // The session's own password works with any Username, also while the venue is away.
            expect(session.hasPassword(password), e.getCause().getMessage());
            return null;
        }
    }

    private Proof prove(final SessionDefinition session, final Message logon, final InetAddress address)
        throws FieldNotFound
    {
        final boolean isRaw = !logon.isSetField(Password.FIELD) && logon.isSetField(RawData.FIELD);
        final String password = logon.getString(isRaw ? RawData.FIELD : Password.FIELD);
        final int colon = isRaw ? password.indexOf(':') : -1;
        final String keyId =
            colon >= 0 ? password.substring(0, colon) : logon.getOptionalString(Username.FIELD).orElse(null);
        final Key key = keyId == null ? null : find(keyId, session, password);
        if (key == null)
        {
            expect(session.hasPassword(password), "wrong password, or unknown API key");
            return new Proof(null, 0);
        }
        expect(key.participantId() == session.participantId, "the API key is another participant's");
        expect(key.role() == Role.TRADER, "the API key is not a trader's");
        expect(!key.isUnopened(), Key.UNOPENED);
        expect(!key.isExpired() && key.allows(address), "the API key has expired, or is not for this address");
        expect(session.isDropCopy || key.rights() == KeyRights.TRADE, "the API key may only read");
        final String secret = password.substring(colon + 1);
        if (key.hasSecret(secret))
        {
            return new Proof(key, 0);
        }
        final FieldMap header = logon.getHeader();
        expect(key.isSigned(String.join("|", header.getString(SendingTime.FIELD), header.getString(MsgSeqNum.FIELD),
            session.compId, session.venueCompId).getBytes(ISO_8859_1), secret), "wrong secret or signature");
        final long signedMs = header.getUtcTimeStamp(SendingTime.FIELD).toInstant(ZoneOffset.UTC).toEpochMilli();
        expect(Math.abs(clock.millis() - signedMs) < SIGNATURE_AGE_MS_MAX, "the signature is not fresh");
        return new Proof(key, signedMs);
    }
}
