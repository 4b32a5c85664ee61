package io.gavel.ops.console;

import io.gavel.http.ApiException;

import java.time.Duration;
import java.time.Instant;

/** How the person at a browser has proved who he is, and when he last did. For any thread. */
final class Proof
{
    static final String PASSWORD = "password";
    static final String PROVIDER = "provider";
    static final String FACTOR = "factor";
    static final String EMERGENCY = "emergency";

    private static final Duration FRESH = Duration.ofMinutes(5);

    private final String method;
    private volatile long enrolment;
    private volatile Instant time;
    private volatile Instant end = Instant.MAX;

    Proof(final String method, final Instant time)
    {
        this(method, time, 0);
    }

    Proof(final String method, final Instant time, final long enrolment)
    {
        this.method = method;
        this.enrolment = enrolment;
        this.time = time;
    }

    String method()
    {
        return method;
    }

    /** Of the second factor that he showed; 0 for any other method. */
    long enrolment()
    {
        return enrolment;
    }

    /** The same factors have a new id. */
    void enrolment(final long id)
    {
        enrolment = id;
    }

    /** Whether the console has checked more than a password. */
    boolean isStrong()
    {
        return PROVIDER.equals(method) || FACTOR.equals(method);
    }

    void renew(final Instant now)
    {
        time = now;
    }

    /** Its session ends then, unless this is called again. */
    void holdUntil(final Instant limit)
    {
        end = limit;
    }

    boolean hasEnded(final Instant now)
    {
        return now.isAfter(end);
    }

    boolean isFresh(final Instant now)
    {
        return !now.isBefore(time) && !now.isAfter(time.plus(FRESH));
    }

    /** Throws where a strong proof is not of the last minutes. The page then asks for a new one. */
    void requireFresh(final Instant now)
    {
        if (isStrong() && !isFresh(now))
        {
            throw new ApiException(403, "PROVE_AGAIN", "this moves money or gives access: prove again who you are");
        }
    }
}
