package io.gavel.trading.v1;

import io.gavel.http.ApiException;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.trading.http.Post;
import io.gavel.trading.http.Requests;
import io.gavel.trading.keys.Key;
import io.javalin.http.Context;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.UnaryOperator;

/**
 * Finds out whom a request is from. What is signed is method, path, query and time, each ended by a line feed, and the
 * body. A signature counts once, and for a few seconds. For any thread.
 */
public record SignedRequests(Requests requests)
{
    private static final long WINDOW_MS = 5_000;

    /**
     * What a sender proves himself by; null is what he left out.
     *
     * @param time microseconds since 1970.
     */
    record Proof(String keyId, String time, String signature)
    {
        static Proof of(final UnaryOperator<String> headers)
        {
            return new Proof(headers.apply("Gavel-Key"), headers.apply("Gavel-Time"), headers.apply("Gavel-Signature"));
        }
    }

    /** The trader's key of a request; an {@link ApiException} says why there is none. */
    public Key check(final Context context, final byte[] body, final KeyRights needed)
    {
        return check(context, body, needed, Role.TRADER);
    }

    /** The same for a route of any role. */
    public Key check(final Context context, final byte[] body, final KeyRights needed, final Role role)
    {
        return check(Proof.of(context::header),
            context.req().getMethod() + '\n' + context.req().getRequestURI() + '\n' +
            Objects.toString(context.req().getQueryString(), ""), body, requests.address(context), needed, role);
    }

    /** The same for a trader's POST without a query. */
    public Key check(final Post post, final KeyRights needed)
    {
        return check(Proof.of(post.headers()), "POST\n" + post.path() + '\n', post.body(), post.from(), needed);
    }

    Key check(final Proof proof, final String target, final byte[] body, final InetAddress from, final KeyRights needed)
    {
        return check(proof, target, body, from, needed, Role.TRADER);
    }

    private Key check(final Proof proof, final String target, final byte[] body, final InetAddress from,
        final KeyRights needed, final Role role)
    {
        if (proof.keyId == null || proof.time == null || proof.signature == null)
        {
            throw new ApiException(401, "NOT_SIGNED", "expected the headers Gavel-Key, Gavel-Time and Gavel-Signature");
        }
        final long timeMs = timeMs(proof.time);
        final byte[] head = (target + '\n' + proof.time + '\n').getBytes(StandardCharsets.UTF_8);
        final byte[] text = ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
        // A replay is refused before it counts against the key: who has overheard a request can't use up its limit.
        return requests.admit(proof.keyId, key ->
        {
            final boolean isSigned = key.isSigned(text, proof.signature);
            if (isSigned)
            {
                requests.once(key, text, timeMs, WINDOW_MS);
            }
            return isSigned;
        }, from, needed, role);
    }

    private long timeMs(final String timeUs)
    {
        final long nowMs = requests.clock().millis();
        final boolean isNumber = timeUs.length() == 16 && timeUs.chars().allMatch(Character::isDigit);
        final long timeMs = isNumber ? Long.parseLong(timeUs) / 1_000 : 0;
        if (Math.abs(nowMs - timeMs) > WINDOW_MS)
        {
            throw new ApiException(401, "TIME_OUTSIDE_WINDOW", "Gavel-Time: expected microseconds since 1970, at " +
                "most 5 s from the gateway's clock, which says " + nowMs * 1_000);
        }
        return timeMs;
    }
}
