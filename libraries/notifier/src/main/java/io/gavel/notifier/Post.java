package io.gavel.notifier;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Makes an HTTP POST to an address that a user has named. */
@FunctionalInterface
public interface Post extends AutoCloseable
{
    /**
     * What a server has answered.
     *
     * @param retryAfter the header {@code Retry-After}; empty for none.
     * @param body       empty where it was not read.
     */
    record Reply(int status, String retryAfter, String body)
    {
    }

    /** Doesn't block. Completes with the answer's status, and exceptionally where there is none. */
    CompletableFuture<Integer> post(String url, Map<String, String> headers, byte[] body);

    /** As {@link #post}, with more of the answer. */
    default CompletableFuture<Reply> call(final String url, final Map<String, String> headers, final byte[] body)
    {
        return post(url, headers, body).thenApply(status -> new Reply(status, "", ""));
    }

    /** Ends what is under way. */
    @Override
    default void close()
    {
    }
}
