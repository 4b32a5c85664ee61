package io.gavel.trading.binance;

import io.gavel.http.ApiException;
import io.gavel.http.ClientLimits;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.gavel.trading.binance.Wire.object;
import static io.gavel.trading.binance.Wire.with;

/** What the requests of each client weigh in the current minute. A client is an IPv4 address or an IPv6 network. */
final class Weights
{
    private final long limit;
    private final Map<Object, Long> used = new HashMap<>();
    private long minute;

    /** 100 requests a second make Binance's 6,000 a minute; 0 is no limit. */
    Weights(final int requestsPerSecond)
    {
        limit = 60L * requestsPerSecond;
    }

    /** Counts a request, and returns what the client has used with it. */
    synchronized long add(final InetAddress from, final int weight, final long nowMs)
    {
        if (nowMs / 60_000 != minute)
        {
            minute = nowMs / 60_000;
            used.clear();
        }
        return used.merge(ClientLimits.client(from), (long)weight, Long::sum);
    }

    void requireWithinLimit(final long usedWeight, final long nowMs)
    {
        if (0 != limit && usedWeight > limit)
        {
            throw new ApiException(429, "TOO_MANY_REQUESTS", "Too much request weight used; current limit is " +
                limit + " request weight per 1 MINUTE.").withHeader("Retry-After", 60 - nowMs / 1_000 % 60);
        }
    }

    /** The {@code rateLimits} of an answer, with further names and values. */
    List<Object> json(final Object... more)
    {
        return 0 == limit ? List.of() : List.of(with(
            object("rateLimitType", "REQUEST_WEIGHT", "interval", "MINUTE", "intervalNum", 1, "limit", limit), more));
    }
}
