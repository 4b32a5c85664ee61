package io.gavel.cluster.config;

import io.gavel.format.SyncedFiles;
import io.gavel.format.UncheckedIo;
import io.gavel.text.TextFile;
import io.gavel.venue.KnownMembers;
import io.gavel.venue.Members;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's place in its venue, as {@code gavel members} or {@code gavel promote} has set it. The file {@code seat} in
 * the data directory keeps it, and wins over a configuration that still has an earlier list.
 *
 * @param nodeId   {@link #RETIRED} for a node that is no member any more.
 * @param earlier  the lists before this one, the newest last.
 * @param standby  the nodes of the standby region, if there is one.
 * @param logFloor the node does not stand for election while its log is shorter, in bytes.
 * @param heldFor  the list that the node has stopped for, until the change is finished or taken back; else no nodes.
 * @param changedMs when the list was set, since the epoch; 0 for a configured one. It grows with each change.
 */
public record Seat(
    int nodeId, Members members, List<Members> earlier, Members standby, long logFloor, Members heldFor,
    long changedMs)
{
    public static final int RETIRED = -1;
    public static final String FILE_NAME = "seat";
    private static final int EARLIER_MAX = 32;

    /** Leaves the present list out of the earlier ones, and keeps the newest 32 of them. */
    public Seat
    {
        if (nodeId < RETIRED || nodeId >= members.nodes().size())
        {
            throw new IllegalArgumentException("node " + nodeId + " is not among " + members);
        }
        final List<Members> others = earlier.stream().filter((list) -> !list.hasSameNodes(members)).distinct().toList();
        earlier = others.subList(Math.max(0, others.size() - EARLIER_MAX), others.size());
    }

    /** As a node is configured. */
    public static Seat of(final NodeContext context)
    {
        return new Seat(context.node().nodeId(), context.members(), List.of(), context.standby(), 0, Members.NONE, 0);
    }

    /** @throws IllegalArgumentException where a value is missing or malformed. */
    public static Seat of(final Properties keys)
    {
        return new Seat(Integer.parseInt(keys.getProperty("nodeId")),
            Members.parse(keys.getProperty(KnownMembers.MEMBERS)), KnownMembers.earlier(keys), list(keys, "standby"),
            Long.parseLong(keys.getProperty("logFloor")), list(keys, "heldFor"),
            Long.parseLong(keys.getProperty("changedMs")));
    }

    private static Members list(final Properties keys, final String key)
    {
        return keys.getProperty(key, "").isEmpty() ? Members.NONE : Members.parse(keys.getProperty(key));
    }

    /**
     * The stored seat, if it counts for a node that is configured with this list. It does not where an operator has
     * since configured a list that it has never had. A retired node stays retired under any list.
     */
    public static Optional<Seat> stored(final Path dataDir, final Members configured)
    {
        final Path file = dataDir.resolve(FILE_NAME);
        try
        {
            return !Files.exists(file) ? Optional.empty() : Optional.of(of(TextFile.properties(file)))
                .filter((seat) -> seat.isRetired() || seat.lists().anyMatch(configured::hasSameNodes));
        }
        catch (final IOException | IllegalArgumentException e)
        {
            throw new ConfigurationException(
                file + " cannot be read (" + e.getMessage() + "): rebuild the node by ./gavel rebuild-node", e);
        }
    }

    /** Returns when the disk has it. */
    public void store(final Path dataDir)
    {
        UncheckedIo.run(() -> SyncedFiles.replace(dataDir.resolve(FILE_NAME), text().getBytes(StandardCharsets.UTF_8)),
            e -> new UncheckedIOException(dataDir.resolve(FILE_NAME) + " cannot be written: " + e, e));
    }

    /** As properties. */
    public String text()
    {
        return "nodeId=" + nodeId + "\n" + KnownMembers.MEMBERS + "=" + members + "\n" + KnownMembers.EARLIER + "=" +
            earlier.stream().map(Members::toString).collect(Collectors.joining(" ")) + "\nstandby=" + standby +
            "\nlogFloor=" + logFloor + "\nheldFor=" + heldFor + "\nchangedMs=" + changedMs + "\n";
    }

    /** The earlier lists and the present one. */
    public Stream<Members> lists()
    {
        return Stream.concat(earlier.stream(), Stream.of(members));
    }

    public boolean isRetired()
    {
        return RETIRED == nodeId;
    }

    public boolean isHeld()
    {
        return !heldFor.nodes().isEmpty();
    }

    /** Whether a node may take the other seat while it runs: majorities of two sizes need not overlap. */
    public boolean fits(final Seat other)
    {
        return nodeId == other.nodeId && members.nodes().size() == other.members.nodes().size();
    }

    /** The seat of this id in a list that follows the present one. */
    public Seat next(final int newId, final Members newMembers, final long newLogFloor)
    {
        return new Seat(newId, newMembers, lists().toList(), standby, newLogFloor, Members.NONE,
            Math.max(changedMs + 1, System.currentTimeMillis()));
    }

    public Seat withId(final int id)
    {
        return new Seat(id, members, earlier, standby, logFloor, heldFor, changedMs);
    }

    public Seat withLogFloor(final long logPosition)
    {
        return new Seat(nodeId, members, earlier, standby, logPosition, heldFor, changedMs);
    }

    public Seat withStandby(final Members nodes)
    {
        return new Seat(nodeId, members, earlier, nodes, logFloor, heldFor, changedMs);
    }

    public Seat heldFor(final Members list)
    {
        return new Seat(nodeId, members, earlier, standby, logFloor, list, changedMs);
    }
}
