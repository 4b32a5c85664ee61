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
    private final String release;
    private final Properties answers = new Properties();

    /** Unpacks a release's node and its answers into a directory. */
    public FrozenNode(final Path parent, final String release) throws IOException
    {
        this.parent = parent;
        this.release = release;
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

    /** Unpacks the node's backup, which only a numbered release has. */
    public Path unpackBackup() throws IOException
    {
        FrozenArchive.unpack(release + "/backup.tar.gz", parent);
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
