package io.gavel.notifier;

import io.gavel.http.ApiException;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.Base64;

/**
 * Bearer tokens by which one server tells another who calls, if both have the same notifier's database. The first has
 * checked the caller's API key. Nothing here blocks.
 */
public final class Passes
{
    private static final String PREFIX = "pass.";
    private static final long LIFE_MS = 30_000;

    private final Keys keys;
    private final Clock clock;

    /** What a pass is good for. */
    public enum Scope
    {
        /** Requests for alerts. Only servers see such a pass. */
        REQUEST,
        /** A subscription to triggers, and nothing else. */
        STREAM
    }

    /**
     * What a pass says.
     *
     * @param keyId     of the API key that its holder has shown.
     * @param keyLeftMs until that key expires, from when the pass was made; {@link Long#MAX_VALUE} for never.
     */
    public record Pass(String person, Scope scope, String keyId, long keyLeftMs)
    {
    }

    Passes(final Keys keys, final Clock clock)
    {
        this.keys = keys;
        this.clock = clock;
    }

    /** Whether a token has the form of a pass. */
    public static boolean isPass(final String token)
    {
        return token.startsWith(PREFIX);
    }

    /**
     * A token that is good for 30 seconds.
     *
     * @throws ApiException where the database has not answered since this process began.
     */
    public String issue(final Pass pass)
    {
        final String claims = PREFIX + Texts.base64Url(String.join("\n", Long.toString(clock.millis() + LIFE_MS),
            pass.scope().name(), pass.keyId(), Long.toString(pass.keyLeftMs()), pass.person())
            .getBytes(StandardCharsets.UTF_8));
        return claims + "." + Texts.base64Url(keys.derive(claims));
    }

    /**
     * What a token says.
     *
     * @throws ApiException where it is not this notifier's, is too old, or has another scope.
     */
    public Pass check(final String token, final Scope scope)
    {
        final int dot = token.lastIndexOf('.');
        if (!isPass(token) || dot < PREFIX.length() ||
            !MessageDigest.isEqual(token.substring(dot + 1).getBytes(StandardCharsets.UTF_8),
            Texts.base64Url(keys.derive(token.substring(0, dot))).getBytes(StandardCharsets.UTF_8)))
        {
            throw refused("this gateway does not know the token. If a client gateway made it, the operator has to " +
                "give both the same notifier");
        }
        final String[] claims = new String(Base64.getUrlDecoder().decode(token.substring(PREFIX.length(), dot)),
            StandardCharsets.UTF_8).split("\n", 5);
        if (Long.parseLong(claims[0]) < clock.millis())
        {
            throw refused("the token is older than 30 seconds: get a new one");
        }
        if (Scope.valueOf(claims[1]) != scope)
        {
            throw refused("the token is only for the stream: sign requests with your API key");
        }
        return new Pass(claims[4], scope, claims[2], Long.parseLong(claims[3]));
    }

    private static ApiException refused(final String reason)
    {
        return new ApiException(401, "UNAUTHORIZED", reason);
    }
}
