package io.gavel.trading.link;

import io.gavel.client.query.SharedQuestion;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets many callers share one question to the venue. Each gets the answer to one that was asked after its call, and
 * one is under way at a time. For any thread.
 */
public final class Coalesced<T>
{
    private final SharedQuestion<T> question;

    public Coalesced(final Supplier<CompletableFuture<T>> question)
    {
        this.question = new SharedQuestion<>(question);
    }

    /** Fails as the question does. */
    public CompletableFuture<T> ask()
    {
        // A copy, so that a caller who cancels or times out does not end the answer of the others.
        return question.ask().copy();
    }
}
