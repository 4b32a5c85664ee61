package io.gavel.venue;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * How far a named consumer has stored what it read. The nodes keep what follows.
 *
 * @param eventPosition from which it would go on; 0 where it has nothing yet.
 * @param logPosition   the same in the log, for a backup; {@link #NO_LOG} for a consumer of events alone.
 */
public record ConsumerPlace(String name, long eventPosition, long logPosition)
{
    /** The log position of a consumer that does not read the log. */
    public static final long NO_LOG = -1;

    /** Letters of a name, at most. */
    public static final int NAME_LENGTH_MAX = 48;

    /**
     * Checks all three.
     *
     * @throws IllegalArgumentException with a sentence for a person.
     */
    public ConsumerPlace
    {
        checkName(name);
        if (eventPosition < 0 || logPosition < NO_LOG)
        {
            throw new IllegalArgumentException(
                "consumer " + name + ": expected positions from 0, actual " + eventPosition + " and " + logPosition);
        }
    }

    /**
     * Returns a name that a consumer may have.
     *
     * @throws IllegalArgumentException with a sentence for a person.
     */
    public static String checkName(final String name)
    {
        if (null == name || !name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0," + (NAME_LENGTH_MAX - 1) + "}"))
        {
            throw new IllegalArgumentException("'" + name + "' is no consumer's name: expected up to " +
                NAME_LENGTH_MAX + " of a-z, A-Z, 0-9, '.', '_' and '-', beginning with a letter or a digit");
        }
        return name;
    }

    /**
     * The name of a process: the given one, or else one that it has whenever it runs here with this directory.
     *
     * @param given     null for the default.
     * @param directory null where it stores nothing, and so has no default.
     * @return null where it has none, which {@code none} asks for.
     */
    public static String nameOf(final String given, final String kind, final Path directory)
    {
        if (null != given || null == directory)
        {
            return null == given || "none".equals(given) ? null : checkName(given);
        }
        final String host = hostName();
        final String hash =
            String.format("%06x", (host + directory.toAbsolutePath().normalize()).hashCode() & 0xFF_FFFF);
        final String start = kind + "-" + host.replaceFirst("\\..*", "").replaceAll("[^A-Za-z0-9-]", "");
        return start.substring(0, Math.min(start.length(), NAME_LENGTH_MAX - hash.length() - 1)) + "-" + hash;
    }

    // The kernel's file is read first, because Java asks the name service, which can take seconds.
    private static String hostName()
    {
        final Path file = Path.of("/proc/sys/kernel/hostname");
        try
        {
            return Files.isReadable(file) ?
                Files.readAllLines(file).get(0).strip() : InetAddress.getLocalHost().getHostName();
        }
        catch (final IOException e)
        {
            return "localhost";
        }
    }
}
