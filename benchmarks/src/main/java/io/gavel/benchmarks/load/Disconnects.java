package io.gavel.benchmarks.load;

import io.gavel.client.ConnectionListener;
import io.gavel.client.Disconnection;

import java.util.concurrent.atomic.AtomicLong;

/** Counts how often a connection of the SDK was lost. For any thread. */
public final class Disconnects implements ConnectionListener
{
    private final AtomicLong count = new AtomicLong();

    @Override
    public void onDisconnected(final Disconnection disconnection)
    {
        count.incrementAndGet();
    }

    public long count()
    {
        return count.get();
    }

    public void reset()
    {
        count.set(0);
    }
}
