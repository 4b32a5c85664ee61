package io.gavel.trading.link;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets many callers share one question to the venue. Each gets the answer to one that was asked after its call, and
 * one is under way at a time. For any thread.
 */
public class Coalesced<T>
{
    private final Supplier<CompletableFuture<T>> question;
    private CompletableFuture<T> next;
    private boolean isAsking;

    public Coalesced(final Supplier<CompletableFuture<T>> question)
    {
        this.question = question;
    }

    /** Fails as the question does. */
    public CompletableFuture<T> ask()
    {
        final CompletableFuture<T> answer;
        synchronized (this)
        {
            if (next == null)
            {
                next = new CompletableFuture<>();
            }
            answer = next.copy();
            if (isAsking)
            {
                return answer;
            }
            isAsking = true;
        }
        askNext();
        return answer;
    }

    private void askNext()
    {
        final CompletableFuture<T> waiting;
        synchronized (this)
        {
            waiting = next;
            next = null;
            isAsking = waiting != null;
        }
        if (waiting != null)
        {
            CompletableFuture.completedFuture(question).thenCompose(Supplier::get).whenComplete((answer, failure) ->
            {
                if (failure == null)
                {
                    waiting.complete(answer);
                }
                else
                {
                    waiting.completeExceptionally(failure);
                }
                askNext();
            });
        }
    }
}
