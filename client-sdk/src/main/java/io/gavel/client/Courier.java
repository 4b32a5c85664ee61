package io.gavel.client;

import io.gavel.client.query.ShardLinks;
import io.gavel.client.query.Shards;
import io.gavel.client.session.ShardAssembly;

import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Copies reference data from shard 0 to the others, carries funds and the volumes for fee tiers between all, and takes
 * a move to its end. It stores nothing, and several may run at once. Each of its tasks goes on by itself, so a shard
 * that is down holds up only those that need it.
 */
public final class Courier implements AutoCloseable
{
    private final Shards.Tasks tasks;

    /**
     * Begins to work.
     *
     * @param listener is told the name of a task, and its failure once however often that repeats; null when it goes
     * on.
     */
    Courier(final ShardLinks links, final BiConsumer<String, Throwable> listener)
    {
        tasks = ShardAssembly.courier(links, listener);
    }

    /** What fails now, by the name of the task. */
    public Map<String, String> problems()
    {
        return tasks.problems();
    }

    /** Sends nothing more. */
    @Override
    public void close()
    {
        tasks.close();
    }
}
