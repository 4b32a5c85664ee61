package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.ops.capacity.ReporterPlan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of a folder: its nodes, and then its services. Any thread may call. */
final class VenueChildren
{
    private final List<ChildProcess> nodes = new CopyOnWriteArrayList<>();
    private final List<ChildProcess> services = new CopyOnWriteArrayList<>();
    // Of the further shards.
    private final List<VenueChildren> shards = new CopyOnWriteArrayList<>();
    private boolean isEnding;

    void addNode(final ChildProcess node)
    {
        nodes.add(node);
    }

    void addService(final ChildProcess process)
    {
        services.add(process);
    }

    /** For one that has ended. */
    void remove(final ChildProcess child)
    {
        nodes.remove(child);
        services.remove(child);
    }

    /** Takes a further shard's processes in: they are kept and ended with these. */
    synchronized void addShard(final VenueChildren shard)
    {
        if (isEnding)
        {
            throw new IllegalStateException("the venue is closed");
        }
        shards.add(shard);
    }

    private synchronized void refuseStarts()
    {
        isEnding = true;
        shards.forEach(VenueChildren::refuseStarts);
    }

    List<ChildProcess> nodes()
    {
        return nodes;
    }

    /**
     * Starts a process, unless all are being ended.
     *
     * @throws IllegalStateException where it runs, or all are being ended.
     */
    synchronized void launch(final ChildProcess child) throws IOException
    {
        if (isEnding)
        {
            throw new IllegalStateException("the venue is closed");
        }
        child.start();
    }

    /** A line for each process that has ended. */
    List<String> obituaries()
    {
        return all().stream().filter(child -> child.starts() > 0 && !child.isAlive())
            .map(ChildProcess::obituary).toList();
    }

    /**
     * Ends all of them, and lets none start any more. Goes on to the end when the thread is interrupted: no process may
     * stay behind.
     */
    synchronized void end()
    {
        refuseStarts();
        final List<ChildProcess> children = all();
        children.forEach(ChildProcess::terminate);
        boolean wasInterrupted = false;
        for (final ChildProcess child : children)
        {
            while (child.isAlive())
            {
                try
                {
                    child.awaitEnd();
                }
                catch (final InterruptedException e)
                {
                    wasInterrupted = true;
                }
            }
        }
        if (wasInterrupted)
        {
            Thread.currentThread().interrupt();
        }
    }

    /** What a reporter has to leave free on a disk that it shares with the nodes. */
    long reporterSpaceMinBytes()
    {
        long bytes = 0;
        for (final ChildProcess node : nodes)
        {
            bytes = Math.max(bytes, ReporterPlan.spaceMinBytes(
                NodeContext.load(node.config()).concludeSettings().dataSpaceMinBytes(), node.heapBytes()));
        }
        return bytes;
    }

    List<ChildProcess> all()
    {
        final List<ChildProcess> children = new ArrayList<>(nodes);
        children.addAll(services);
        shards.forEach(shard -> children.addAll(shard.all()));
        return children;
    }
}
