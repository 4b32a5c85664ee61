package io.gavel.client.query;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.completedFuture;

/** A question that many want answered: one is under way at a time, and all who ask meanwhile share the next. */
public final class SharedQuestion<T>
{
    private final Supplier<CompletableFuture<T>> question;
    private CompletableFuture<T> next;
    private boolean isAsking;

    public SharedQuestion(final Supplier<CompletableFuture<T>> question)
    {
        this.question = question;
    }

    /** Gives the answer to a question that is asked after this call. For any thread. */
    public CompletableFuture<T> ask()
    {
        final CompletableFuture<T> answer;
        synchronized (this)
        {
            next = next != null ? next : new CompletableFuture<>();
            answer = next;
            if (isAsking)
            {
                return answer;
            }
            isAsking = true;
        }
        Futures.repeat(this::askNext);

        return answer;
    }

    private CompletableFuture<Boolean> askNext()
    {
        final CompletableFuture<T> answer;
        synchronized (this)
        {
            answer = next;
            next = null;
            isAsking = answer != null;
        }

        return answer == null ? completedFuture(false) : Futures.attempt(question).handle((value, failure) ->
        {
            if (failure == null)
            {
                answer.complete(value);
            }
            else
            {
                answer.completeExceptionally(failure);
            }

            return true;
        });
    }
}
