package io.gavel.trading.groups;

import io.gavel.names.JvmNames;
import io.gavel.text.TextFile;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A file that says where each group of gateways is. A line has a group's participants, and then the addresses of its
 * gateways. A changed file counts within a second; a wrong one is logged, and changes nothing. For any thread.
 */
public final class GroupsFile
{
    private static final System.Logger LOGGER = System.getLogger(GroupsFile.class.getName());
    private static final long LOOK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int GROUPS_MAX = 1_024;
    private static final int ADDRESSES_MAX = 16;
    private static final int PORT_MAX = 65_535;

    private final Path file;
    private final String scheme;
    private final Consumer<URI> check;
    private volatile List<Group> groups;
    private volatile long lookedNs = System.nanoTime();
    private List<String> lines;
    private volatile String toldFailure;

    /**
     * Reads it.
     *
     * @param scheme of its addresses without TLS: http or ws.
     * @param check  throws an IllegalArgumentException for an address that must not be used.
     * @throws IllegalArgumentException naming the line that is wrong.
     */
    public GroupsFile(final Path file, final String scheme, final Consumer<URI> check) throws IOException
    {
        this.file = file;
        this.scheme = scheme;
        this.check = check;
        read();
    }

    /** The first group that has a participant. */
    public Optional<Group> of(final int participantId)
    {
        lookWhereDue();
        return groups.stream().filter(group -> group.participants().has(participantId)).findFirst();
    }

    /** Whether the file is wrong now, so that the groups are those of an earlier one. */
    public boolean isWrong()
    {
        lookWhereDue();
        return null != toldFailure;
    }

    private void lookWhereDue()
    {
        if (System.nanoTime() - lookedNs > LOOK_INTERVAL_NS)
        {
            lookedNs = System.nanoTime();
            readAgain();
        }
    }

    private synchronized void readAgain()
    {
        try
        {
            if (read())
            {
                LOGGER.log(System.Logger.Level.INFO, file + " has changed, and its groups are now " +
                    groups.stream().map(Group::participants).toList());
            }
            toldFailure = null;
        }
        catch (final IOException | IllegalArgumentException e)
        {
            final String failure = e instanceof IOException ? file + " can't be read: " + e : e.getMessage();
            if (!Objects.equals(failure, toldFailure))
            {
                LOGGER.log(System.Logger.Level.ERROR, failure + ". The groups stay as they were");
            }
            toldFailure = failure;
        }
    }

    private boolean read() throws IOException
    {
        final List<String> now = TextFile.lines(file);
        if (now.equals(lines))
        {
            return false;
        }
        final List<Group> found = new ArrayList<>();
        for (int i = 0; i < now.size(); i++)
        {
            final String line = TextFile.strip(now.get(i).replaceFirst("#.*", ""));
            try
            {
                if (!line.isEmpty())
                {
                    expect(found.size() < GROUPS_MAX, "at most " + GROUPS_MAX + " groups");
                    found.add(group(line));
                }
            }
            catch (final IllegalArgumentException e)
            {
                throw new IllegalArgumentException(file + ", line " + (i + 1) + ": " + e.getMessage(), e);
            }
        }
        if (found.isEmpty())
        {
            throw new IllegalArgumentException(file + " names no group: expected lines such as " + example());
        }
        hiddenGroups(found).forEach(group -> LOGGER.log(System.Logger.Level.WARNING, file + ": nobody is sent to the " +
            "group " + group.participants() + ", as earlier lines have all of its participants: take them out there"));
        groups = found;
        lines = now;
        return true;
    }

    /** Those whose participants all belong to earlier groups. */
    static List<Group> hiddenGroups(final List<Group> all)
    {
        final List<ParticipantSet> earlier = new ArrayList<>();
        final List<Group> hidden = new ArrayList<>();
        for (final Group group : all)
        {
            if (group.participants().firstOutside(earlier) < 0)
            {
                hidden.add(group);
            }
            earlier.add(group.participants());
        }
        return hidden;
    }

    private Group group(final String line)
    {
        final List<String> words = List.of(line.replaceAll("\\h*,\\h*(?!" + scheme + ")", ",").split("\\h+"));
        expect(words.size() > 1 && words.size() <= 1 + ADDRESSES_MAX,
            "participants and then 1 to " + ADDRESSES_MAX + " addresses, such as " + example());
        return new Group(ParticipantSet.parse(words.get(0)), words.stream().skip(1).map(this::address).toList());
    }

    private URI address(final String text)
    {
        final String expected = "an address as " + scheme + "://host:port or " + scheme + "s://host:port, not '" +
            text.replaceAll("[^ -~]", "?") + "'";
        expect(text.matches(scheme + "s?://[^/?#@]+/?"), expected);
        try
        {
            final URI address = new URI(text.replaceFirst("/$", ""));
            expect(null != address.getHost() && address.getPort() > 0 && address.getPort() <= PORT_MAX, expected);
            check.accept(address);
            JvmNames.expect(text);
            return address;
        }
        catch (final URISyntaxException e)
        {
            throw new IllegalArgumentException("expected " + expected, e);
        }
    }

    private String example()
    {
        return "0/2 " + scheme + "s://gateway1:8091";
    }

    private static void expect(final boolean isSo, final String what)
    {
        if (!isSo)
        {
            throw new IllegalArgumentException("expected " + what);
        }
    }
}
