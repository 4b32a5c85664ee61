package io.gavel.cluster;

import io.gavel.cluster.config.NodeSetting;
import io.gavel.process.Jvm;
import io.gavel.venue.Members;
import io.gavel.venue.ScramSha256;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/**
 * Three nodes, each a process of its own that can be killed; their directories are deleted in the end, their output is
 * kept until then.
 */
public final class ProcessCluster implements AutoCloseable
{
    private final Path dir;
    private final Members members;
    private final StatusClient statusClient;
    private final Process[] processes;
    private String configuredMembers;
    private List<String> flags = List.of();
    private Map<String, String> environment = Map.of();
    private IntFunction<String> settings = (nodeId) -> "";

    /**
     * A cluster that is not started.
     *
     * @param dir  for data, configuration and output.
     * @param size number of nodes.
     */
    public ProcessCluster(final Path dir, final int size)
    {
        this.dir = dir;
        members = TestCluster.freeMembers(size);
        configuredMembers = members.toString();
        statusClient = new StatusClient(members);
        processes = new Process[size];
    }

    /**
     * The nodes' addresses.
     *
     * @return members.
     */
    public Members members()
    {
        return members;
    }

    /**
     * Asks the nodes how they are.
     *
     * @return a client of their status.
     */
    public StatusClient status()
    {
        return statusClient;
    }

    /**
     * Where a node's archive, cluster and events are.
     *
     * @param nodeId of the node.
     * @return a directory.
     */
    public Path dataDir(final int nodeId)
    {
        return dir.resolve("node" + nodeId);
    }

    /**
     * Starts a node.
     *
     * @param nodeId of the node.
     */
    public void start(final int nodeId)
    {
        final Path file = dir.resolve("node" + nodeId + ".properties");
        try
        {
            Files.writeString(file, configuration(nodeId));
            // It lives for seconds, so a warm-up would not pay.
            processes[nodeId] = new Jvm(NodeMain.class, "-Xmx1g", "-D" + NodeSetting.WARM_UP.key() + "=0ms").cached()
                .flags(flags.toArray(String[]::new)).process(file).environment(environment)
                .log(output(nodeId)).start().process();
        }
        catch (final IOException e)
        {
            throw new IllegalStateException("node " + nodeId + " cannot be started", e);
        }
    }

    private String configuration(final int nodeId)
    {
        return NodeSetting.NODE_ID.key() + "=" + nodeId + "\n" +
            NodeSetting.MEMBERS.key() + "=" + configuredMembers + "\n" +
            NodeSetting.DATA_DIR.key() + "=" + dataDir(nodeId) + "\n" +
            (settings.apply(nodeId).contains(NodeSetting.DURABILITY.key()) ? "" : "gavel.durability=page-cache\n") +
            NodeSetting.OPERATOR_VERIFIER.key() + "=" + ScramSha256.verifier(
                TestCluster.OPERATOR_PASSWORD.toCharArray(), new byte[ScramSha256.SALT_LENGTH],
                ScramSha256.ITERATIONS).format() + "\n" + settings.apply(nodeId);
    }

    /** Adds lines to the configuration of each node that starts from now on. */
    public ProcessCluster settings(final IntFunction<String> linesOfNode)
    {
        settings = linesOfNode;
        return this;
    }

    /** Has the nodes know each other by other names for the same ports. */
    public ProcessCluster members(final String named)
    {
        configuredMembers = named;
        return this;
    }

    /** For the JVMs that start from now on. */
    public ProcessCluster flags(final String... jvmFlags)
    {
        flags = List.of(jvmFlags);
        return this;
    }

    /** For the processes that start from now on. */
    public ProcessCluster environment(final Map<String, String> variables)
    {
        environment = variables;
        return this;
    }

    private Path output(final int nodeId)
    {
        return dir.resolve("node" + nodeId + ".out");
    }

    /** Starts the nodes that do not run. */
    public void startAll()
    {
        for (int i = 0; i < processes.length; i++)
        {
            if (null == processes[i] || !processes[i].isAlive())
            {
                start(i);
            }
        }
    }

    /**
     * Kills a node as kill -9 does, and waits until it is gone.
     *
     * @param nodeId of the node.
     */
    public void kill(final int nodeId)
    {
        processes[nodeId].destroyForcibly();
        awaitExit(nodeId);
    }

    /** Kills all nodes at one moment. */
    public void killAll()
    {
        for (final Process process : processes)
        {
            process.destroyForcibly();
        }
        for (int i = 0; i < processes.length; i++)
        {
            awaitExit(i);
        }
    }

    /**
     * Asks a node to stop as SIGTERM does.
     *
     * @param nodeId of the node.
     * @return its exit status.
     */
    public int terminate(final int nodeId)
    {
        processes[nodeId].destroy();
        return awaitExit(nodeId);
    }

    /** Returns its exit status. */
    public int awaitExit(final int nodeId)
    {
        try
        {
            if (!processes[nodeId].waitFor(20, TimeUnit.SECONDS))
            {
                throw new IllegalStateException("node " + nodeId + " does not end");
            }
            return processes[nodeId].exitValue();
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /**
     * What the nodes have said.
     *
     * @return for people.
     */
    public String outputs()
    {
        final StringBuilder text = new StringBuilder();
        for (int i = 0; i < processes.length; i++)
        {
            try
            {
                text.append("--- node ").append(i).append('\n')
                    .append(Files.exists(output(i)) ? Files.readString(output(i)) : "");
            }
            catch (final IOException e)
            {
                text.append(e);
            }
        }
        return text.toString();
    }

    /** Kills the nodes. */
    @Override
    public void close()
    {
        for (final Process process : processes)
        {
            if (null != process)
            {
                process.destroyForcibly();
            }
        }
        for (int i = 0; i < processes.length; i++)
        {
            if (null != processes[i])
            {
                awaitExit(i);
            }
        }
    }
}
