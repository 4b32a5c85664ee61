package io.gavel.ops.members;

import io.gavel.ops.cli.Output;
import io.gavel.ops.venue.VenueHosts;
import io.gavel.venue.Members;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Machines as an operator names them: {@code HOST}, or {@code HOST:PORT} as in a list of members.
 *
 * @param names the machine of each node. With tunnels it is not the node's address.
 */
record HostList(List<String> names, Members members)
{
    /** A host without a port is the present member on it, or else gets the port of node 0. Hosts may be null. */
    static HostList parse(final List<String> given, final Members present, final VenueHosts hosts, final Output output)
    {
        final List<String> names = new ArrayList<>();
        final List<String> nodes = new ArrayList<>();
        for (final String text : given)
        {
            final String[] parts = text.strip().split(":", 2);
            output.refuseIf(!VenueHosts.isHostName(parts[0]), "'" + text + "': expected HOST or HOST:PORT");
            names.add(parts[0]);
            final String host = hosts == null ? parts[0] : hosts.addressOf(parts[0]);
            final List<Members.Node> there =
                present.nodes().stream().filter(node -> node.host().equalsIgnoreCase(host) &&
                (parts.length == 1 || parts[1].equals(Integer.toString(node.basePort())))).toList();
            output.refuseIf(there.size() > 1, text + " has several nodes: name one as HOST:PORT");
            nodes.add(there.isEmpty() ? host + ":" + (parts.length > 1 ? parts[1] : present.nodes().get(0).basePort()) :
                new Members(there).toString());
        }
        if (nodes.stream().distinct().count() < nodes.size())
        {
            throw output.wrongArgument(String.join(",", nodes) + " would have a node twice");
        }
        return new HostList(
            names, output.checked(String.join(",", given), () -> Members.parse(String.join(",", nodes))));
    }

    /** Writes the folders of some of its nodes, or says how they are to be configured, and what to do next. */
    void introduce(final List<Members.Node> added, final Members venue, final VenueHosts hosts, final Output output)
        throws IOException
    {
        introduce(added, venue, hosts, output, (name, node) -> hosts.add(name, node, members, venue));
    }

    /** The same for a node that takes the place of the venue's node with its id, and gets that host's settings. */
    void introduceSuccessor(final Members.Node added, final Members venue, final VenueHosts hosts, final Output output)
        throws IOException
    {
        introduce(List.of(added), venue, hosts, output,
            (name, node) -> hosts.replace(name, node, members, venue, output::progress));
    }

    private interface FolderWriter
    {
        Path write(String name, Members.Node node) throws IOException;
    }

    private void introduce(final List<Members.Node> added, final Members venue, final VenueHosts hosts,
        final Output output, final FolderWriter writer) throws IOException
    {
        for (final Members.Node node : added)
        {
            if (hosts != null && Stream.of(members, venue).flatMap(list -> list.nodes().stream())
                .anyMatch(other -> other.host().equalsIgnoreCase(node.host()) && other.basePort() != node.basePort()))
            {
                throw output.wrongArgument(
                    names.get(node.nodeId()) + " would have two nodes, and a host's folder has one");
            }
        }
        final List<String> steps = new ArrayList<>();
        for (final Members.Node node : added)
        {
            final String name = names.get(node.nodeId());
            if (new InetSocketAddress(name, 0).isUnresolved())
            {
                steps.add("This machine does not know the name " + name + " yet. If it is a slip, press Ctrl-C.");
            }
            final Path folder = hosts == null ? null : writer.write(name, node);
            if (NodePage.of(node).filter(page -> page.text("problem").isEmpty()).isEmpty())
            {
                steps.add(folder != null ?
                    "Copy " + folder + " to " + name + ", and run ./gavel up on it there, in place of any that runs." :
                    "Start a node on " + name + " with a blank data directory, and gavel.node.id=" + node.nodeId() +
                    " gavel.members=" + members + " gavel.copies.from=" + venue);
            }
        }
        if (hosts != null && hosts.hasTunnels() && !added.isEmpty())
        {
            hosts.connect();
            steps.add(0, "Each folder has a new gavel0.conf. Load it on every host and here, as the manual says.");
        }
        if (!steps.isEmpty())
        {
            output.progress(steps.stream().collect(Collectors.joining("\n", "", "\nThis command waits for that.")));
        }
    }
}
