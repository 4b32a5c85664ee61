package io.gavel.client.query;

import io.gavel.client.VersionMismatchException;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import static java.util.concurrent.CompletableFuture.failedFuture;

/** Puts futures together. */
public final class Futures
{
    private Futures()
    {
    }

    /** The results in their order, or a failure of one. */
    public static <T> CompletableFuture<List<T>> all(final List<? extends CompletableFuture<T>> futures)
    {
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
            .thenApply((done) -> futures.stream().map(CompletableFuture::join).toList());
    }

    /**
     * Gives another answer where the venue is too old for the question. It is only for what a server must know to show
     * the data of an old release, which the operator checks before he activates.
     */
    public static <T> CompletableFuture<T> untilActivated(
        final CompletableFuture<T> answer, final Supplier<CompletableFuture<T>> other)
    {
        return answer.exceptionallyCompose(
            (failure) -> cause(failure) instanceof VersionMismatchException ? other.get() : failedFuture(failure));
    }

    /** Repeats a step while it gives true. Unlike a chain of futures, it keeps nothing of the earlier steps. */
    public static CompletableFuture<Void> repeat(final Supplier<CompletableFuture<Boolean>> step)
    {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        repeat(step, done);

        return done;
    }

    private static void repeat(final Supplier<CompletableFuture<Boolean>> step, final CompletableFuture<Void> done)
    {
        CompletableFuture<Boolean> next = attempt(step);
        while (next.isDone() && !next.isCompletedExceptionally() && next.join())
        {
            next = attempt(step);
        }
        next.whenComplete((goesOn, failure) ->
        {
            if (failure != null)
            {
                done.completeExceptionally(failure);
            }
            else if (goesOn)
            {
                repeat(step, done);
            }
            else
            {
                done.complete(null);
            }
        });
    }

    /** Makes what a call throws the failure of its future. */
    public static <T> CompletableFuture<T> attempt(final Supplier<CompletableFuture<T>> call)
    {
        try
        {
            return call.get();
        }
        catch (final RuntimeException e)
        {
            return failedFuture(e);
        }
    }

    /** What a future has failed with, without the wrapping that a chain adds. */
    public static Throwable cause(final Throwable failure)
    {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }
}
