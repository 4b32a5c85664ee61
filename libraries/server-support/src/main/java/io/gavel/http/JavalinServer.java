package io.gavel.http;

import io.gavel.monitoring.Meters;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.http.ExceptionHandler;
import io.javalin.http.HttpResponseException;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;

/** Javalin as every server sets it up: quiet, on a fixed number of threads, and with no error page of its own. */
public final class JavalinServer implements AutoCloseable
{
    // They tell of each start, and forget their level where nobody holds them.
    private static final List<Logger> TALKATIVE =
        List.of(Logger.getLogger("org.eclipse.jetty"), Logger.getLogger("io.javalin"));

    // By the first digit of the status.
    private final AtomicLongArray responses = new AtomicLongArray(10);
    private final QueuedThreadPool threads;
    private Javalin javalin;

    public JavalinServer(final String threadName, final int threadCount)
    {
        TALKATIVE.forEach(logger -> logger.setLevel(Level.WARNING));
        threads = new QueuedThreadPool(threadCount, threadCount);
        threads.setName(threadName);
        threads.setReservedThreads(0);
    }

    /**
     * Begins to serve.
     *
     * @param own          adds the connector, the handlers and the routes.
     * @param refusal      answers a request that has no route, or whose route throws.
     * @param earlyRefusal gives the problem document for a request that Jetty refuses. It may change the status.
     */
    public void start(final Consumer<JavalinConfig> own, final ExceptionHandler<Exception> refusal,
        final Function<Response, byte[]> earlyRefusal)
    {
        javalin = Javalin.create(config ->
        {
            config.startup.showJavalinBanner = false;
            config.startup.showOldJavalinVersionWarning = false;
            // Its thread would keep a server that has ended, and the JVM, for five seconds.
            config.startup.startupWatcherEnabled = false;
            config.http.prefer405over404 = true;
            config.http.asyncTimeout = 0;
            config.http.compressionStrategy = CompressionStrategy.NONE;
            config.jetty.threadPool = threads;
            config.jetty.modifyServer(jetty ->
            {
                jetty.setRequestLog((request, response) -> responses.incrementAndGet(response.getStatus() / 100));
                jetty.setErrorHandler((request, response, callback) ->
                {
                    // Jetty closes the connection. A client that is not told so sends its next request into it.
                    response.getHeaders().put("Content-Type", ApiException.PROBLEM_TYPE).put("Connection", "close");
                    response.write(true, ByteBuffer.wrap(earlyRefusal.apply(response)), callback);
                    return true;
                });
            });
            // Javalin handles its own unless there is a handler for them.
            config.routes.exception(HttpResponseException.class, refusal);
            config.routes.exception(Exception.class, refusal);
            own.accept(config);
        });
        javalin.start();
    }

    public Executor threads()
    {
        return threads;
    }

    public int port()
    {
        return javalin.port();
    }

    public void register(final Meters meters)
    {
        IntStream.rangeClosed(2, 5).forEach(digit -> meters.counter("gavel_http_responses_total",
            "Responses by class of status.", () -> responses.get(digit), "status", digit + "xx"));
    }

    @Override
    public void close()
    {
        javalin.stop();
    }
}
