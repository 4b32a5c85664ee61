package io.gavel.ops.launcher;

import io.gavel.ops.cli.Output;
import io.gavel.trading.groups.GroupsFile;
import io.gavel.trading.groups.ParticipantSet;
import io.gavel.trading.records.Coverage;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Path;

/** Which participants a server records, and where the others are served. A mixin. */
public final class GroupOptions
{
    @Option(names = "--serves", defaultValue = "all", paramLabel = "SET",
        description = "The participants that it records, by id: all, a share such as 3/8, and single ones to add or " +
            "to leave out, as in 3/8,12,-11 (default: ${DEFAULT-VALUE}).")
    private String serves;

    @Option(names = "--forget-others",
        description = "Go on with records that have more participants than --serves, and delete their orders.")
    private boolean forgetsOthers;

    @Option(names = "--groups", paramLabel = "FILE",
        description = "Says where the other participants are served: a line has a set, and then its addresses.")
    private Path groups;

    /** Reads a file of groups as one kind of server needs it. */
    public interface Reading
    {
        GroupsFile of(Path file) throws IOException;
    }

    /** Null where no file is given. */
    public GroupsFile read(final Output output, final Reading reading) throws IOException
    {
        if (groups == null)
        {
            return null;
        }
        output.checkReadable("--groups " + groups, groups);
        try
        {
            return reading.of(groups);
        }
        catch (final IllegalArgumentException e)
        {
            throw output.wrongArgument("--groups " + e.getMessage());
        }
    }

    public Coverage coverage(final Output output)
    {
        return new Coverage(output.checked("--serves", () -> ParticipantSet.parse(serves)), forgetsOthers);
    }

    /** Null where none is given. */
    public Path file()
    {
        return groups;
    }
}
