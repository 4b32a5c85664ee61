package io.gavel.ops.console;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Carries an action out once, however often it is sent. A browser sends a request again by itself when its connection
 * breaks, and a node's restart takes longer than a connection may be silent.
 */
final class Submissions<T> implements AutoCloseable
{
    private static final int KEPT_MAX = 1024;
    private static final int WAIT_SECONDS = 2;

    private final ExecutorService threads = Executors.newCachedThreadPool(task -> new Thread(task, "console-action"));
    private final Map<String, Future<T>> byKey = new LinkedHashMap<>();

    /**
     * The result, or nothing while the work goes on: ask again with the same key. It throws what the work threw.
     *
     * @param begin called on this thread where the key is new; gives the work.
     */
    Optional<T> result(final String key, final Supplier<Callable<T>> begin) throws InterruptedException
    {
        try
        {
            return Optional.of(submitted(key, begin).get(WAIT_SECONDS, TimeUnit.SECONDS));
        }
        catch (final TimeoutException e)
        {
            return Optional.empty();
        }
        catch (final ExecutionException e)
        {
            throw new CompletionException(e.getCause());
        }
    }

    private synchronized Future<T> submitted(final String key, final Supplier<Callable<T>> begin)
    {
        return byKey.containsKey(key) ? byKey.get(key) : submit(key, begin.get());
    }

    private Future<T> submit(final String key, final Callable<T> work)
    {
        byKey.values().removeIf(old -> byKey.size() >= KEPT_MAX && old.isDone());
        byKey.put(key, threads.submit(work));
        return byKey.get(key);
    }

    @Override
    public void close()
    {
        threads.shutdownNow();
    }
}
