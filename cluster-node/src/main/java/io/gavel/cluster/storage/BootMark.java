package io.gavel.cluster.storage;

import io.gavel.format.Boot;
import io.gavel.format.SyncedFiles;
import io.gavel.format.UncheckedIo;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file {@code boot}, by which a node learns that its machine has lost power. The node syncs the id of the machine's
 * boot to it before it writes anything, and removes the file after a clean stop has synced all its files. A killed
 * process leaves its writes in the page cache, so only the id of another boot means that writes may be missing.
 *
 * <p>The file also says whether the log is <i>in doubt</i>: whether it may lack entries that the node has acknowledged.
 * For any thread of the process that holds the directory's lock.
 */
public final class BootMark
{
    /** The file's name in a data directory. */
    public static final String FILE_NAME = "boot";

    private static final String NO_BOOT = "none";
    private static final String LOST_VOTES = "lostVotes=true\n";
    private static final long NOTHING_LOST = -1;
    private static final Pattern CONTENT = Pattern.compile(
        "boot=(\\S+)\nsyncsEachWrite=(true|false)\ninDoubt=(true|false)\nlostFromLogPosition=(-1|\\d{1,18})\n" +
        "(" + LOST_VOTES + ")?");

    private final Path file;
    private String boot = NO_BOOT;
    private boolean syncsEachWrite;
    private volatile boolean isInDoubt;
    private boolean hasLostVotes;
    private long lostFrom = NOTHING_LOST;

    private BootMark(final Path file)
    {
        this.file = file;
    }

    /** Reads the mark of a directory. One that can't be understood counts as a power cut, which is the safe side. */
    public static BootMark read(final Path dataDir)
    {
        final BootMark mark = new BootMark(dataDir.resolve(FILE_NAME));
        if (Files.exists(mark.file))
        {
            final Matcher content = CONTENT.matcher(text(mark.file));
            mark.boot = "unknown";
            if (content.matches())
            {
                mark.boot = content.group(1);
                mark.syncsEachWrite = Boolean.parseBoolean(content.group(2));
                mark.isInDoubt = Boolean.parseBoolean(content.group(3));
                mark.lostFrom = Long.parseLong(content.group(4));
                mark.hasLostVotes = null != content.group(5);
            }
        }
        return mark;
    }

    /** Puts the log of a directory in doubt, such as one that was made from an older copy. No node may run on it. */
    public static void doubt(final Path dataDir)
    {
        read(dataDir).setLostVotes();
    }

    private static String text(final Path file)
    {
        return UncheckedIo.call(() -> Files.readString(file, StandardCharsets.ISO_8859_1),
            e -> new StorageException(file + " cannot be read: " + e.getMessage(), e));
    }

    /** Whether the machine has booted since a process wrote to the directory, which did not stop cleanly. */
    public synchronized boolean isAfterPowerCut()
    {
        return !NO_BOOT.equals(boot) && !Boot.ID.equals(boot);
    }

    /** Whether that process synced each write before it acknowledged it. */
    public synchronized boolean syncedEachWrite()
    {
        return syncsEachWrite;
    }

    /** Whether the log may lack entries that the node has acknowledged. */
    public boolean isInDoubt()
    {
        return isInDoubt;
    }

    /** Returns when the disk has the change. A log that has {@linkplain #lostFrom lost entries} stays in doubt. */
    public synchronized void setInDoubt(final boolean inDoubt)
    {
        if (inDoubt != isInDoubt && NOTHING_LOST == lostFrom)
        {
            write(inDoubt);
        }
    }

    /** Whether the node may have voted, or followed a leader, in terms that its files don't name. */
    public synchronized boolean hasLostVotes()
    {
        return hasLostVotes;
    }

    /** Notes that, and puts the log in doubt. Both end together. */
    public synchronized void setLostVotes()
    {
        if (!hasLostVotes)
        {
            hasLostVotes = true;
            write(true);
        }
    }

    /** The log position from which on the node has executed entries that the venue has given up, if there is one. */
    public synchronized OptionalLong lostFrom()
    {
        return NOTHING_LOST == lostFrom ? OptionalLong.empty() : OptionalLong.of(lostFrom);
    }

    /** Notes such a position, for the node's next start. */
    public synchronized void setLostFrom(final long logPosition)
    {
        lostFrom = logPosition;
        write(true);
    }

    /** The files are sound, and a process is about to write to them. */
    public synchronized void begin(final boolean willSyncEachWrite)
    {
        boot = Boot.ID;
        syncsEachWrite = willSyncEachWrite;
        lostFrom = NOTHING_LOST;
        write(isInDoubt);
    }

    /** The process writes no more, and all its files are synced. */
    public synchronized void end()
    {
        boot = NO_BOOT;
        write(isInDoubt);
    }

    private void write(final boolean inDoubt)
    {
        hasLostVotes &= inDoubt;
        try
        {
            if (NO_BOOT.equals(boot) && !inDoubt)
            {
                Files.deleteIfExists(file);
                SyncedFiles.sync(file.toAbsolutePath().getParent());
            }
            else
            {
                SyncedFiles.replace(file, ("boot=" + boot + "\nsyncsEachWrite=" + syncsEachWrite + "\ninDoubt=" +
                    inDoubt + "\nlostFromLogPosition=" + lostFrom + "\n" + (hasLostVotes ? LOST_VOTES : ""))
                    .getBytes(StandardCharsets.ISO_8859_1));
            }
            isInDoubt = inDoubt;
        }
        catch (final IOException e)
        {
            throw new StorageException(file + " cannot be written: " + e.getMessage(), e);
        }
    }
}
