package io.gavel.chaos.fault.election;

import io.aeron.cluster.ElectionState;
import io.gavel.ops.venue.NodePlacement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.agrona.IoUtil;

/** The traps of all nodes of a venue, and their files. */
public final class ElectionTraps implements AutoCloseable
{
    private final Path directory;
    private final List<ElectionTrap> traps = new ArrayList<>();

    /** Without a node so far. */
    public ElectionTraps() throws IOException
    {
        directory = Files.createTempDirectory("gavel-elections-");
    }

    /** Gives the next node the agent, and a trap that is not armed. */
    public void place(final NodePlacement placement) throws IOException
    {
        // The agent's classes are on the node's class path, so its jar only names it.
        final Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ElectionAgent.class.getName());
        final Path jar = directory.resolve("node" + traps.size() + ".jar");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();

        final Path file = Files.write(directory.resolve("node" + traps.size()), new byte[ElectionTrap.LENGTH]);
        traps.add(new ElectionTrap(file));
        placement.jvmFlag("-javaagent:" + jar + "=" + file);
    }

    /** The trap of one node. */
    public ElectionTrap of(final int nodeId)
    {
        return traps.get(nodeId);
    }

    /** How many elections have had a winner since the venue began. */
    public int elections()
    {
        return traps.stream().mapToInt(ElectionTrap::wins).sum();
    }

    /** How often a node was caught at a state since the venue began. */
    public int catches(final ElectionState state)
    {
        return traps.stream().mapToInt(trap -> trap.catches(state)).sum();
    }

    @Override
    public void close()
    {
        IoUtil.delete(directory.toFile(), false);
    }
}
