package io.gavel.reporter.serve;

import io.gavel.http.ApiException;
import io.gavel.process.Threads;
import io.gavel.reporter.report.ReportException;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Makes reports on threads of its own: two at once, one for each asker, and none for long. For any thread. */
public final class ReportWorkers implements AutoCloseable
{
    /** Waiting included. It is less than a web server gives a connection for its next answer. */
    public static final Duration TIMEOUT = Duration.ofSeconds(20);
    static final int THREADS = 2;
    static final int WAITING_MAX = 8;

    private final Duration timeout;
    private final Set<Object> askers = ConcurrentHashMap.newKeySet();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
        THREADS, THREADS, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), Threads.daemons("reports"));

    public ReportWorkers(final Duration timeout)
    {
        this.timeout = timeout;
    }

    /**
     * Has some work done, and interrupts it when its time is over. A refusal for a bound, and a
     * {@link ReportException} of the work, become an {@link ApiException}.
     */
    public <T> CompletableFuture<T> submit(final Object asker, final Callable<T> work)
    {
        if (!askers.add(asker))
        {
            return CompletableFuture.failedFuture(
                later(429, "TOO_MANY_REQUESTS", "your last report is not done yet: ask for one at a time"));
        }
        final CompletableFuture<T> answer = new CompletableFuture<>();
        try
        {
            final Future<?> task = threads.submit(() -> complete(answer, work));
            return answer.orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS).whenComplete((value, failure) ->
            {
                askers.remove(asker);
                task.cancel(failure instanceof TimeoutException);
            }).exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusal(failure.getCause())));
        }
        catch (final RejectedExecutionException full)
        {
            askers.remove(asker);
            return CompletableFuture.failedFuture(later(503, "OVERLOADED", "too many reports are waiting: ask again"));
        }
    }

    private static <T> void complete(final CompletableFuture<T> answer, final Callable<T> work)
    {
        try
        {
            answer.complete(work.call());
        }
        catch (final Exception e)
        {
            answer.completeExceptionally(e);
        }
    }

    private Throwable refusal(final Throwable failure)
    {
        if (failure instanceof ReportException e)
        {
            return e.isOfQuery() ?
                ApiException.invalidParameter(e.getMessage()) : new ApiException(404, "NOT_IN_LEDGER", e.getMessage());
        }
        return !(failure instanceof TimeoutException) ? failure : new ApiException(422, "REPORT_TOO_LARGE",
            "the report was not done in " + timeout.toSeconds() + " s: ask for fewer days or one account");
    }

    static ApiException later(final int httpStatus, final String code, final String message)
    {
        return new ApiException(httpStatus, code, message).withHeader("Retry-After", 1);
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}
