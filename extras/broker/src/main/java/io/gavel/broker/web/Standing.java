package io.gavel.broker.web;

import io.gavel.factor.Factors;

import java.time.Duration;
import java.time.Instant;

/**
 * Whose a token is, and how far he has proved it.
 *
 * @param enrolment of the customer's second factors; 0 where he has none.
 * @param proved    the enrolment of which he has shown a factor with this token, or 0.
 */
record Standing(long customerId, long enrolment, long proved, Instant provedAt)
{
    private static final Duration FRESH = Duration.ofMinutes(5);

    boolean isFresh(final long ofEnrolment, final Instant now)
    {
        return proved == ofEnrolment && Duration.between(provedAt, now).abs().compareTo(FRESH) <= 0;
    }

    void requireFresh(final Instant now)
    {
        if (enrolment != 0 && !isFresh(enrolment, now))
        {
            throw Factors.proveAgain();
        }
    }

    void requireProved(final boolean isFactorRequired)
    {
        if (enrolment == 0 ? isFactorRequired : proved != enrolment)
        {
            throw new Problem(403, "FACTOR_NEEDED", enrolment == 0 ?
                "add a second factor first, by POST /v1/factors/offer and /v1/factors/add" :
                "show your second factor first, by POST /v1/factors/prove");
        }
    }
}
