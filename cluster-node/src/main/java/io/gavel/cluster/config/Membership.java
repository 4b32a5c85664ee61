package io.gavel.cluster.config;

import io.gavel.cluster.NodeException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.format.SyncedFiles;
import io.gavel.venue.Members;

import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A node's id and its list of members. Aeron takes both from the configuration at each start, so nodes with different
 * lists could form two majorities. The file {@code members} in the data directory keeps them, and a node does not start
 * with others.
 *
 * @param members without the addresses for ingress, which have no part in a majority.
 */
public record Membership(int nodeId, Members members)
{
    private static final String FILE_NAME = "members";
    private static final Pattern STORED = Pattern.compile("node ([0-9]{1,9}) of (\\S+)\n");
    private static final Pattern IN_STATUS = Pattern.compile("\"members\":\"([^\"]+)\"");
    private static final int STATUS_BYTES_MAX = 64 * 1024;
    private static final int STATUS_TIMEOUT_MS = 1_000;

    /** Leaves the addresses for ingress out. */
    public Membership
    {
        members = new Members(members.nodes().stream()
            .map((node) -> new Members.Node(node.nodeId(), node.host(), node.basePort())).toList());
    }

    /** As a node is configured. */
    public static Membership of(final NodeContext context)
    {
        return new Membership(context.node().nodeId(), context.members());
    }

    /**
     * Checks a starting node, which has locked its directory, and stores its membership.
     *
     * @throws ConfigurationException as {@link #check} does.
     */
    public static void admit(final NodeContext context)
    {
        check(context);
        final Path file = context.dataDir().toPath().resolve(FILE_NAME);
        final Optional<Seat> seat = Seat.stored(context.dataDir().toPath(), context.members());
        if (seat.isPresent() && (seat.get().isHeld() || seat.get().nodeId() != context.node().nodeId() ||
            !seat.get().members().hasSameNodes(context.members())))
        {
            throw new ConfigurationException(
                "./gavel members has changed the members of " + context.dataDir() + ": start it by ./gavel node");
        }
        try
        {
            if (seat.isEmpty())
            {
                Files.deleteIfExists(file.resolveSibling(Seat.FILE_NAME));
            }
            SyncedFiles.replace(file, (of(context) + "\n").getBytes(StandardCharsets.UTF_8));
        }
        catch (final IOException e)
        {
            throw new NodeException(file + " cannot be written: " + e, e);
        }
    }

    /**
     * Changes nothing. A directory that a restore, a rebuild or an older release has made takes any list.
     *
     * @throws ConfigurationException where the node must not start with its id and its list.
     */
    public static void check(final NodeContext context)
    {
        check(context, Path.of(""));
    }

    /** The same for a node that another process runs, in this working directory. */
    public static void check(final NodeContext context, final Path workingDir)
    {
        final Path dir = workingDir.resolve(context.text(NodeSetting.DATA_DIR).text()).toAbsolutePath();
        final Path file = dir.resolve(FILE_NAME);
        final boolean hasLog = NodeFiles.ofLocked(dir).recordingLog().toFile().length() > 0;
        final Optional<Seat> seat = Seat.stored(dir, context.members());
        if (seat.isPresent() || !hasLog && !context.copiesFrom().nodes().isEmpty())
        {
            // A command has given it its list, or is going to.
            return;
        }
        if (!hasLog)
        {
            // It has agreed to nothing yet, so a slip in its first list can still be corrected.
            of(context).checkPeers();
        }
        else if (Files.exists(file))
        {
            of(context).checkChange(read(file), context.text(NodeSetting.MEMBERS_PREVIOUS).text(), dir);
        }
    }

    private static Membership read(final Path file)
    {
        try
        {
            final Matcher line = STORED.matcher(Files.readString(file));
            if (!line.matches())
            {
                throw new IllegalArgumentException("expected one line, 'node ID of MEMBERS'");
            }
            return new Membership(Integer.parseInt(line.group(1)), Members.parse(line.group(2)));
        }
        catch (final IOException | IllegalArgumentException e)
        {
            throw new ConfigurationException(file + " cannot be read (" + e.getMessage() + "): make sure that " +
                NodeSetting.MEMBERS.key() + " is the list of the other nodes, and then delete the file", e);
        }
    }

    private void checkChange(final Membership stored, final String previous, final Path dir)
    {
        final String both = dir + " belongs to " + stored + ", but the configuration names " + this + ": ";
        final int size = members.nodes().size();
        if (size != stored.members.nodes().size())
        {
            throw new ConfigurationException(both + "put the stored list back into " + NodeSetting.MEMBERS.key() +
                ". For another number of nodes, run ./gavel members set");
        }
        if (nodeId != stored.nodeId)
        {
            throw new ConfigurationException(both + "correct " + NodeSetting.NODE_ID.key() + " or " +
                NodeSetting.DATA_DIR.key() + ". To make one node from a copy of another, run ./gavel rebuild-node");
        }
        // A single node is its own majority at any address.
        if (size > 1 && !equals(stored) && !previous.equals(stored.members.toString()))
        {
            throw new ConfigurationException(both + "put the stored list back into " + NodeSetting.MEMBERS.key() +
                ". If nodes have moved, and none can run at an old address again, confirm that by " +
                NodeSetting.MEMBERS_PREVIOUS.key() + "=" + stored.members);
        }
    }

    /**
     * Asks the other members for their lists, each for about a second at most. One that does not answer is passed over.
     *
     * @throws ConfigurationException where one runs with another list.
     */
    public void checkPeers()
    {
        for (final Members.Node peer : members.nodes())
        {
            final Optional<String> list = peer.nodeId() == nodeId ? Optional.empty() : listOf(peer);
            if (list.isPresent() && !list.get().equals(members.toString()))
            {
                throw new ConfigurationException("the node at " + peer.host() + ":" + peer.basePort() +
                    " runs with the members " + list.get() + ", but the configuration names " + this +
                    ": give all nodes the same " + NodeSetting.MEMBERS.key() + ", those that run first");
            }
        }
    }

    /** Nothing where the node is down, or of a release that does not tell its list. */
    private static Optional<String> listOf(final Members.Node peer)
    {
        try
        {
            final URLConnection status = new URI("http://" + peer.host() + ":" + peer.statusPort() + "/status")
                .toURL().openConnection(Proxy.NO_PROXY);
            status.setConnectTimeout(STATUS_TIMEOUT_MS);
            status.setReadTimeout(STATUS_TIMEOUT_MS);
            try (InputStream body = status.getInputStream())
            {
                return IN_STATUS.matcher(new String(body.readNBytes(STATUS_BYTES_MAX), StandardCharsets.UTF_8))
                    .results().findFirst().map((found) -> found.group(1));
            }
        }
        catch (final IOException | URISyntaxException isOutOfReach)
        {
            return Optional.empty();
        }
    }

    /** As in the file, and in messages. */
    @Override
    public String toString()
    {
        return "node " + nodeId + " of " + members;
    }
}
