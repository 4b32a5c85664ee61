package io.gavel.notifier;

import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Makes an HTTP POST to an address that a user has named. */
@FunctionalInterface
public interface Post extends AutoCloseable
{
    /** Doesn't block. Completes with the answer's status, and exceptionally where there is none. */
    CompletableFuture<Integer> post(String url, Map<String, String> headers, byte[] body);

    /** Ends what is under way. */
    @Override
    default void close()
    {
    }
}
