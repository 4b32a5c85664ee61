package io.gavel.ops.venue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where and how one node of a {@link LocalVenue} runs, where that differs from the others: its address, its directory,
 * what its process is started by and with. Read at each start of the node's process, but for its address, its
 * directory and its configuration, which are read once when the venue is made. A gateway has a placement too, of which
 * only what is read at each start counts, and the client gateway's address.
 */
public final class NodePlacement
{
    final List<String> commandPrefix = new ArrayList<>();
    final List<String> jvmFlags = new ArrayList<>();
    final List<Path> classPath = new ArrayList<>();
    final Map<String, String> environment = new TreeMap<>();
    final List<Runnable> beforeStart = new ArrayList<>();
    final Map<String, String> properties = new TreeMap<>();
    // Empty for the build of this process.
    List<Path> build = List.of();
    String host = "127.0.0.1";
    private int basePort;
    String mainClass = VenueChild.class.getName();
    private String heap;
    private Path dataDir;
    // The working directory; null for that of the log.
    Path directory;
    // What messages call the process; null for its name in the folder.
    String label;

    NodePlacement()
    {
    }

    /**
     * The address by which the node, the clients and the gateway are reached.
     *
     * @param address name or IPv4 address that the node can bind; the default is 127.0.0.1.
     */
    public NodePlacement host(final String address)
    {
        host = address;
        return this;
    }

    /** The first of its ports; by default, free ones are found. */
    public NodePlacement basePort(final int port)
    {
        basePort = port;
        return this;
    }

    int basePortOr(final int free)
    {
        return basePort == 0 ? free : basePort;
    }

    /**
     * What the java command is an argument of. It has to become that command (exec), not start it, so that the process
     * that is killed is the node.
     *
     * @param words such as {@code ip netns exec NAME}; the default is none.
     */
    public NodePlacement commandPrefix(final String... words)
    {
        commandPrefix.clear();
        commandPrefix.addAll(List.of(words));
        return this;
    }

    /**
     * Adds a flag of the node's JVM, behind those that every node has.
     *
     * @param flag such as {@code -Daeron.debug.send.data.loss.rate=0.05}.
     */
    public NodePlacement jvmFlag(final String flag)
    {
        jvmFlags.add(flag);
        return this;
    }

    /**
     * What runs in place of the node: it gets the same arguments, the last of which is the configuration file, has to
     * answer the node's status, and to end when its standard input does ({@link VenueChild#watchParent()}).
     *
     * @param name of a class on the class path; the default is {@link VenueChild}.
     */
    public NodePlacement mainClass(final String name)
    {
        mainClass = name;
        return this;
    }

    /** Puts something on the node's class path, in front of what every node has: a jar or a directory of classes. */
    public NodePlacement classPath(final Path entry)
    {
        classPath.add(entry);
        return this;
    }

    /**
     * Starts the process from another build, and without the ahead-of-time cache.
     *
     * @param entries absolute paths, which take the place of this process's class path.
     */
    public NodePlacement build(final List<Path> entries)
    {
        build = List.copyOf(entries);
        return this;
    }

    /** Sets an environment variable of the node's process. */
    public NodePlacement environment(final String name, final String value)
    {
        environment.put(name, value);
        return this;
    }

    /**
     * Sets a configuration key of this node alone; it wins over that of every node.
     *
     * @param key as in a node's configuration file.
     */
    public NodePlacement property(final String key, final String value)
    {
        properties.put(key, value);
        return this;
    }

    /** The largest heap of this node: as {@code -Xmx} takes it; the default is that of every node. */
    public NodePlacement heap(final String size)
    {
        heap = size;
        return this;
    }

    /**
     * The heap of this node.
     *
     * @param ofEveryNode where none was set.
     * @return as {@code -Xmx} takes it.
     */
    String heapOr(final String ofEveryNode)
    {
        return heap == null ? ofEveryNode : heap;
    }

    /**
     * Where the node keeps its data. Whoever sets it also removes it.
     *
     * @param directory absolute path; the default is one in the venue's directory.
     */
    public NodePlacement dataDir(final Path directory)
    {
        dataDir = directory;
        return this;
    }

    /** The node's data directory: where none was set. */
    Path dataDirOr(final Path inVenue)
    {
        return dataDir == null ? inVenue : dataDir;
    }
}
