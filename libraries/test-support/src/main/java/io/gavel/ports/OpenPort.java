package io.gavel.ports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A listening TCP socket or a UDP socket of a process, as Linux tells it.
 *
 * @param isConnected whether it is a UDP socket that takes packets from one peer only.
 * @param descriptor  the link in {@code /proc} by which the process holds it.
 * @param socket      where that link points.
 */
public record OpenPort(boolean isUdp, int number, boolean isConnected, Path descriptor, String socket)
{
    private static final String LISTEN = "0A";
    private static final int LOCAL_ADDRESS = 1;
    private static final int REMOTE_ADDRESS = 2;
    private static final int STATE = 3;
    private static final int INODE = 9;

    /** Those of a running process, by their numbers. */
    public static List<OpenPort> of(final long pid) throws IOException
    {
        final Path process = Path.of("/proc", Long.toString(pid));
        final Map<String, Path> descriptors = new HashMap<>();
        try (Stream<Path> links = Files.list(process.resolve("fd")))
        {
            links.forEach(link -> descriptors.put(target(link), link));
        }
        final List<OpenPort> ports = new ArrayList<>();
        for (final String table : List.of("tcp", "tcp6", "udp", "udp6"))
        {
            final Path file = process.resolve("net").resolve(table);
            for (final String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of())
            {
                final String[] fields = line.strip().split("\\s+");
                final String socket = "socket:[" + fields[INODE] + "]";
                final boolean isUdp = table.startsWith("udp");
                if (descriptors.containsKey(socket) && (isUdp || LISTEN.equals(fields[STATE])))
                {
                    ports.add(new OpenPort(isUdp, port(fields[LOCAL_ADDRESS]), 0 != port(fields[REMOTE_ADDRESS]),
                        descriptors.get(socket), socket));
                }
            }
        }
        ports.sort(Comparator.comparingInt(OpenPort::number));
        return ports;
    }

    /** Whether the process still has this socket. If not, another process may have got its number. */
    public boolean isOpen()
    {
        return socket.equals(target(descriptor));
    }

    /** TCP or UDP. */
    public String protocol()
    {
        return isUdp ? "UDP" : "TCP";
    }

    private static int port(final String address)
    {
        return Integer.parseInt(address.split(":")[1], 16);
    }

    private static String target(final Path link)
    {
        try
        {
            return Files.readSymbolicLink(link).toString();
        }
        catch (final IOException closedMeanwhile)
        {
            return "";
        }
    }
}
