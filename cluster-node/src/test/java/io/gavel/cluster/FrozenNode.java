package io.gavel.cluster;

import io.gavel.released.FrozenArchive;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;

/** A copy of the node that a release wrote, with its answers. The README beside the archive describes it. */
public final class FrozenNode
{
    private final Path parent;
    private final Properties answers = new Properties();

    /** Unpacks the node of release 113992e2, its backup and the answers into a directory. */
    public FrozenNode(final Path parent) throws IOException
    {
        this(parent, "113992e2");
        FrozenArchive.unpack("113992e2/backup.tar.gz", parent);
    }

    /** Unpacks a release's node and its answers into a directory. */
    public FrozenNode(final Path parent, final String release) throws IOException
    {
        this.parent = parent;
        FrozenArchive.unpack(release + "/node.tar.gz", parent);
        try (Reader reader = Files.newBufferedReader(parent.resolve("answers.properties")))
        {
            answers.load(reader);
        }
    }

    public Path dir()
    {
        return parent.resolve("node0");
    }

    public Path backupDir()
    {
        return parent.resolve("backup");
    }

    /** One line for each account, balance and open order at the end of the log. */
    public List<String> accounts() throws IOException
    {
        return Files.readAllLines(parent.resolve("accounts.txt"));
    }

    /** A count or a position of {@code answers.properties}. */
    public long number(final String name)
    {
        return Long.parseLong(answers.getProperty(name));
    }

    /** A hash of {@code answers.properties}. */
    public long hash(final String name)
    {
        return Long.parseUnsignedLong(answers.getProperty(name), 16);
    }
}
