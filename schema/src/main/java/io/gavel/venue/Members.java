package io.gavel.venue;

import io.gavel.names.HostNames;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.util.ArrayList;
import java.util.List;

/**
 * The nodes of a venue, and the ports that each one uses. A venue is named by one string everywhere: {@code host:base}
 * for each node, separated by commas, in the order of the node ids from 0. A node takes the ten ports from its base on.
 * One whose ingress has an address of its own is {@code host:base/ingressHost}.
 */
public record Members(List<Node> nodes)
{
    /** Ports that a node reserves from its base on. */
    public static final int PORTS_PER_NODE = 10;
    /** No nodes. Its text is empty. */
    public static final Members NONE = new Members(List.of());

    /**
     * One node's address.
     *
     * @param nodeId      from 0, contiguous.
     * @param host        name or IPv4 address, as other processes reach it.
     * @param basePort    1024..65526; the first of {@link #PORTS_PER_NODE}.
     * @param ingressHost where it takes the commands of clients. All its other ports are on the host.
     */
    public record Node(int nodeId, String host, int basePort, String ingressHost)
    {
        /** A node with one address. */
        public Node(final int nodeId, final String host, final int basePort)
        {
            this(nodeId, host, basePort, host);
        }

        /**
         * Where clients send commands (UDP).
         *
         * @return {@code host:port}.
         */
        public String ingressEndpoint()
        {
            return ingressHost + ":" + basePort;
        }

        /**
         * Where nodes vote and agree (UDP).
         *
         * @return {@code host:port}.
         */
        public String consensusEndpoint()
        {
            return endpoint(1);
        }

        /**
         * Where a follower receives the log (UDP).
         *
         * @return {@code host:port}.
         */
        public String logEndpoint()
        {
            return endpoint(2);
        }

        /**
         * Where a follower that is behind receives what it missed (UDP).
         *
         * @return {@code host:port}.
         */
        public String catchupEndpoint()
        {
            return endpoint(3);
        }

        /**
         * Where the archive takes requests: event streams are replayed from here (UDP).
         *
         * @return {@code host:port}.
         */
        public String archiveEndpoint()
        {
            return endpoint(4);
        }

        /**
         * Where the archive receives recordings from its peers (UDP).
         *
         * @return {@code host:port}.
         */
        public String replicationEndpoint()
        {
            return endpoint(5);
        }

        /** Where the node tells how it is, over HTTP (TCP). */
        public int statusPort()
        {
            return basePort + 6;
        }

        /** A page of the status port, by the host's last good address. */
        URL statusPage(final String path) throws IOException, URISyntaxException
        {
            final String address = HostNames.resolve(host).getHostAddress();
            return new URI("http", null, address, statusPort(), path, null, null).toURL();
        }

        /** {@code host:base}, by which people name it. */
        public String address()
        {
            return endpoint(0);
        }

        private String endpoint(final int offset)
        {
            return host + ":" + (basePort + offset);
        }
    }

    /** Copies the list. */
    public Members
    {
        nodes = List.copyOf(nodes);
    }

    /**
     * Reads the one string that names a venue.
     *
     * @param text {@code host:base[,host:base...]}.
     * @throws IllegalArgumentException with a sentence for a person where the text is not of that form.
     */
    public static Members parse(final String text)
    {
        if (text == null || text.isBlank())
        {
            throw new IllegalArgumentException("members are empty: expected host:port[,host:port...]");
        }
        final List<Node> nodes = new ArrayList<>();
        for (final String part : text.split(",", -1))
        {
            nodes.add(parseNode(nodes.size(), part.trim()));
        }
        checkPorts(nodes);
        return new Members(nodes);
    }

    private static Node parseNode(final int nodeId, final String part)
    {
        final int colon = part.lastIndexOf(':');
        if (colon <= 0)
        {
            throw new IllegalArgumentException("member '" + part + "': expected host:port");
        }
        final String[] portAndIngress = part.substring(colon + 1).split("/", 2);
        final String host = part.substring(0, colon);
        final String ingressHost = 1 == portAndIngress.length ? host : portAndIngress[1];
        if (ingressHost.isEmpty() || part.lastIndexOf('/', colon) >= 0)
        {
            throw new IllegalArgumentException("member '" + part + "': expected host:port or host:port/ingressHost");
        }
        final int port;
        try
        {
            port = Integer.parseInt(portAndIngress[0]);
        }
        catch (final NumberFormatException e)
        {
            throw new IllegalArgumentException("member '" + part + "': the port is not a number", e);
        }
        if (port < 1024 || port > 65536 - PORTS_PER_NODE)
        {
            throw new IllegalArgumentException("member '" + part + "': expected a port from 1024 to " +
                (65536 - PORTS_PER_NODE) + ", as a node takes " + PORTS_PER_NODE + " from it on");
        }
        return new Node(nodeId, host, port, ingressHost);
    }

    private static void checkPorts(final List<Node> nodes)
    {
        for (final Node a : nodes)
        {
            for (final Node b : nodes)
            {
                if (a.nodeId() < b.nodeId() && a.host().equals(b.host()) &&
                    Math.abs(a.basePort() - b.basePort()) < PORTS_PER_NODE)
                {
                    throw new IllegalArgumentException("members " + a.host() + ":" + a.basePort() + " and " +
                        b.host() + ":" + b.basePort() + " share ports: keep their bases " + PORTS_PER_NODE + " apart");
                }
            }
        }
    }

    /** Whether both have the same nodes under the same ids. Their addresses for ingress may differ. */
    public boolean hasSameNodes(final Members other)
    {
        return nodes.size() == other.nodes.size() && nodes.stream().allMatch(node -> node.nodeId == other.idOf(node));
    }

    /** The id that a node's address has in this list; -1 where it is not in it. */
    public int idOf(final Node node)
    {
        return nodes.stream().filter(own -> own.address().equals(node.address())).mapToInt(Node::nodeId).findAny()
            .orElse(-1);
    }

    /** Looks the nodes' names up in the background, so that even one that was never called is found without DNS. */
    public void expectHosts()
    {
        for (final Node node : nodes)
        {
            HostNames.expect(node.host());
            HostNames.expect(node.ingressHost());
        }
    }

    /** How many of the nodes are more than half. */
    public int majority()
    {
        return nodes.size() / 2 + 1;
    }

    /**
     * The ingress endpoints in the form that Aeron Cluster's client takes.
     *
     * @return {@code 0=host:port,1=host:port,...}.
     */
    public String ingressEndpoints()
    {
        final StringBuilder text = new StringBuilder();
        for (final Node node : nodes)
        {
            text.append(text.length() == 0 ? "" : ",").append(node.nodeId()).append('=').append(node.ingressEndpoint());
        }
        return text.toString();
    }

    /**
     * This machine's address, as the nodes reach it. A node whose name does not resolve is passed over: its machine may
     * be gone.
     *
     * @throws IOException if no name resolves, or no route leads to any node.
     */
    public String localAddress() throws IOException
    {
        final IOException failure = new IOException("members '" + this + "': no such host is known or reachable here");
        for (final Node node : nodes)
        {
            try (DatagramSocket socket = new DatagramSocket())
            {
                final InetAddress address = HostNames.resolve(node.host());
                // Connecting a datagram socket sends nothing: it only asks the routing table.
                socket.connect(new InetSocketAddress(address, node.basePort()));
                return address.isLoopbackAddress() ? "127.0.0.1" : socket.getLocalAddress().getHostAddress();
            }
            catch (final IOException e)
            {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    /**
     * The string that {@link #parse(String)} reads.
     *
     * @return {@code host:base,...}.
     */
    @Override
    public String toString()
    {
        final StringBuilder text = new StringBuilder();
        for (final Node node : nodes)
        {
            text.append(text.length() == 0 ? "" : ",").append(node.host()).append(':').append(node.basePort());
            text.append(node.ingressHost().equals(node.host()) ? "" : "/" + node.ingressHost());
        }
        return text.toString();
    }
}
