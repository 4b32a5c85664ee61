package io.gavel.cluster.duty;

import io.aeron.Aeron;
import io.gavel.process.Threads;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;

import java.util.concurrent.CountDownLatch;

/**
 * An Aeron client whose memory stays mapped until its owner closes it. A client times out when its process stands still
 * for ten seconds. Its own thread would then unmap the counters and streams that other threads are still using. That
 * thread would also wait for a clustered service to end, while it holds a lock that the service needs for ending.
 *
 * <p>Here the thread stops before both. The client's streams are closed by then, and its calls fail.
 */
public final class MappedClient implements AutoCloseable
{
    private final CountDownLatch released = new CountDownLatch(1);
    private final Aeron aeron;

    /** Connects a client that has a thread of its own. The handler hears of its end as of any other error. */
    public MappedClient(final Aeron.Context context, final ErrorHandler errors)
    {
        aeron = Aeron.connect(context.errorHandler((error) ->
        {
            errors.onError(error);
            if (error instanceof AgentTerminationException)
            {
                Threads.await(released::await);
            }
        }));
    }

    /** Only {@link #close()} may close it. */
    public Aeron aeron()
    {
        return aeron;
    }

    /** After all other threads have stopped using the client. A second caller waits until it is closed. */
    @Override
    public synchronized void close()
    {
        released.countDown();
        aeron.close();
    }
}
