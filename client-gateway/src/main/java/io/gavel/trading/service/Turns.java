package io.gavel.trading.service;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Keeps a participant's reads behind his earlier requests. It is for requests that look an order up before they send a
 * command: the trading service does not know of that command until then. For any thread.
 */
public final class Turns
{
    // Each completes when all of a participant's requests so far have ended.
    private final Map<Integer, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();
    // Null for as long as it takes.
    private final Duration turnMax;

    /** A command holds reads up for this long at most. */
    public Turns(final Duration turnMax)
    {
        this.turnMax = turnMax;
    }

    /** Runs a command at once, and a read once the earlier commands have ended. */
    public CompletableFuture<?> take(
        final int participantId, final boolean isCommand, final Supplier<CompletableFuture<?>> request)
    {
        if (!isCommand)
        {
            final CompletableFuture<?> before = underWay.get(participantId);
            return before == null ? request.get() : before.thenCompose(all -> request.get());
        }
        final CompletableFuture<?> answer = request.get();
        // Whoever sent the request is told of its failure.
        final CompletableFuture<?> ended = answer.handle((value, failure) -> null);
        if (turnMax != null)
        {
            ended.completeOnTimeout(null, turnMax.toNanos(), TimeUnit.NANOSECONDS);
        }
        final CompletableFuture<?> all = underWay.merge(participantId, ended, CompletableFuture::allOf);
        all.thenRun(() -> underWay.remove(participantId, all));
        return answer;
    }
}
