package io.gavel.broker.web;

import io.gavel.venue.ScramSha256;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Proves that a browser or a program has known a customer's present password: a device cookie, as OWASP describes it.
 * It is signed with the password's salted hash, so every instance can check it, and a new password ends it. It logs
 * nobody on.
 *
 * @param value  that a request has brought; empty for none.
 * @param setter gives the device a new value.
 */
record DeviceCookie(String value, Consumer<String> setter)
{
    private static final String NAME = "gavel-device";
    private static final Duration LIFE = Duration.ofDays(365);

    static DeviceCookie of(final Context context)
    {
        // Without a Path, it also works behind a proxy that serves the broker under a prefix.
        final String attributes = "; Max-Age=" + LIFE.toSeconds() + "; HttpOnly; SameSite=Strict" +
            (context.req().isSecure() ? "; Secure" : "");
        return new DeviceCookie(Objects.requireNonNullElse(context.cookie(NAME), ""),
            value -> context.header("Set-Cookie", NAME + "=" + value + attributes));
    }

    boolean isFor(final String passwordHash)
    {
        return Secrets.areEqual(value, signed(value.split("\\.", -1)[0], passwordHash));
    }

    /** The device has just given the password of this hash. */
    void renew(final String passwordHash)
    {
        setter.accept(signed(Secrets.random(), passwordHash));
    }

    private static String signed(final String id, final String passwordHash)
    {
        return id + "." + Secrets.text(ScramSha256.hmac(Secrets.sha256(passwordHash), id));
    }
}
