package io.gavel.cluster.retention;

import io.gavel.cluster.config.Keep;
import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.format.SyncedFiles;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A directory of cold events: {@code FOLDER/POSITION.events.gz}, one file for each term, 1,024 to a folder. The nodes
 * of one venue may share it. One thread changes it; any may ask {@link #startBefore} and {@link #bytes}.
 */
public final class ColdDirectory
{
    private static final int FOLDER_FILES = 1024;
    private static final long FOLDER_BYTES = (long)FOLDER_FILES * ColdTerm.LENGTH;
    private static final int DELETIONS_MAX = 256;
    private static final int FAULTS_MAX = 100;
    private static final Pattern FOLDER = Pattern.compile("events-([0-9]{6})");
    private static final Pattern FILE = Pattern.compile("([0-9]{18})\\.events\\.gz");

    /**
     * What a check has found.
     *
     * @param from position of the first event; 0 without files.
     * @param to   position behind the last one.
     */
    public record Check(long files, long bytes, long from, long to, List<Fault> faults)
    {
    }

    private record Folder(FileTime changed, BitSet terms, long bytes)
    {
    }

    private final Path dir;
    private volatile NavigableMap<Long, Folder> folders = new TreeMap<>();

    ColdDirectory(final Path dir)
    {
        this.dir = dir;
    }

    /** Whether a directory has cold events, and is no node's. */
    public static boolean isOne(final Path dir)
    {
        final String[] names = dir.toFile().list((parent, name) -> FOLDER.matcher(name).matches());
        return null != names && names.length > 0 && !Files.exists(NodeFiles.ofLocked(dir).catalog());
    }

    /** Reads every file, and names those that are damaged or missing. The nodes may run meanwhile. */
    public static Check check(final Path dir, final ReadingProgress progress) throws IOException
    {
        final ColdDirectory cold = new ColdDirectory(dir);
        cold.scan();
        final long[] positions = cold.positions().toArray();
        final List<Fault> faults = new ArrayList<>();
        try (ColdTerm term = new ColdTerm())
        {
            for (int i = 0; i < positions.length && faults.size() < FAULTS_MAX; i++)
            {
                if (i > 0 && positions[i - 1] + ColdTerm.LENGTH < positions[i])
                {
                    final long missing = positions[i - 1] + ColdTerm.LENGTH;
                    faults.add(new Fault(cold.file(missing), 0,
                        "the events from position " + missing + " to " + positions[i], "no file"));
                }
                cold.check(term, positions[i], faults);
                progress.onProgress("reading cold events", i, positions.length);
            }
        }
        return 0 == positions.length ? new Check(0, 0, 0, 0, faults) : new Check(
            positions.length, cold.bytes(), positions[0], positions[positions.length - 1] + ColdTerm.LENGTH, faults);
    }

    private void check(final ColdTerm term, final long position, final List<Fault> faults) throws IOException
    {
        try
        {
            term.readCold(file(position), position);
        }
        catch (final FaultException e)
        {
            faults.add(e.fault());
        }
        catch (final NoSuchFileException e)
        {
            // Retention deletes the oldest first.
            if (Files.exists(file(Math.max(0, position - ColdTerm.LENGTH))))
            {
                faults.add(new Fault(file(position), 0, "the events from position " + position, "no file"));
            }
        }
    }

    Path file(final long position)
    {
        return dir.resolve(String.format(Locale.ROOT, "events-%06d", position / FOLDER_BYTES))
            .resolve(String.format(Locale.ROOT, "%018d.events.gz", position));
    }

    /** Learns which files there are. It lists only the folders that have changed, and the first and the last one. */
    void scan() throws IOException
    {
        final NavigableMap<Long, Path> paths = new TreeMap<>();
        for (final Path path : list(dir))
        {
            final Matcher name = FOLDER.matcher(path.getFileName().toString());
            if (name.matches())
            {
                paths.put(Long.parseLong(name.group(1)), path);
            }
        }
        final NavigableMap<Long, Folder> found = new TreeMap<>();
        for (final Map.Entry<Long, Path> each : paths.entrySet())
        {
            final Folder known = folders.get(each.getKey());
            final FileTime changed = FileTime.fromMillis(each.getValue().toFile().lastModified());
            final boolean isSame = null != known && known.changed.equals(changed) &&
                !each.getKey().equals(paths.firstKey()) && !each.getKey().equals(paths.lastKey());
            found.put(each.getKey(), isSame ? known : read(each.getValue(), changed));
        }
        folders = found;
    }

    private Folder read(final Path folder, final FileTime changed) throws IOException
    {
        final BitSet terms = new BitSet();
        long bytes = 0;
        // A node that shares the directory may have removed it.
        for (final Path file : Files.exists(folder) ? list(folder) : List.<Path>of())
        {
            final Matcher name = FILE.matcher(file.getFileName().toString());
            final long position = name.matches() ? Long.parseLong(name.group(1)) : -1;
            if (0 == position % ColdTerm.LENGTH && file.equals(file(position)))
            {
                terms.set((int)(position % FOLDER_BYTES / ColdTerm.LENGTH));
                bytes += file.toFile().length();
            }
        }
        return new Folder(changed, terms, bytes);
    }

    private static List<Path> list(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.list(folder))
        {
            return files.toList();
        }
    }

    private LongStream positions()
    {
        return folders.entrySet().stream().flatMapToLong((folder) -> folder.getValue().terms.stream()
            .mapToLong((term) -> folder.getKey() * FOLDER_BYTES + (long)term * ColdTerm.LENGTH));
    }

    /** Where the files begin that lead up to a position without a hole; that position where there are none. */
    long startBefore(final long position)
    {
        final Map<Long, Folder> known = folders;
        long start = position;
        while (start > 0 && 0 == start % ColdTerm.LENGTH)
        {
            final long number = (start - 1) / FOLDER_BYTES;
            final int last = (int)((start - 1) % FOLDER_BYTES / ColdTerm.LENGTH);
            final int hole = known.containsKey(number) ? known.get(number).terms.previousClearBit(last) : last;
            start = number * FOLDER_BYTES + (hole + 1L) * ColdTerm.LENGTH;
            if (hole >= 0)
            {
                break;
            }
        }
        return start;
    }

    /** Of all files. */
    long bytes()
    {
        return folders.values().stream().mapToLong(Folder::bytes).sum();
    }

    /**
     * Makes sure that a term is in its file, and on the disk. A file with other bytes is moved aside, as it may be the
     * only copy of what a restore has lost.
     *
     * @param recorded when its last event was, which is the file's age.
     * @param writer   tells this node's draft from those of the others.
     */
    void save(final ColdTerm term, final long position, final FileTime recorded, final int writer,
        final Consumer<String> warnings) throws IOException
    {
        final Path file = file(position);
        if (Files.exists(file) && term.isIn(file))
        {
            return;
        }
        if (!Files.isDirectory(dir))
        {
            throw new NoSuchFileException(dir.toString());
        }
        Files.createDirectories(file.getParent());
        final Path draft = dir.resolve("node-" + writer + ".tmp");
        term.writeCold(draft);
        if (!term.isIn(draft))
        {
            throw new IOException(draft + " does not read back as it was written");
        }
        Files.setLastModifiedTime(draft, recorded);
        if (Files.exists(file) && !term.isIn(file))
        {
            final Path aside = file.resolveSibling(file.getFileName() + ".replaced-" + System.currentTimeMillis());
            Files.move(file, aside);
            warnings.accept(file + " was damaged, or of another venue or epoch: it is " + aside.getFileName() + " now");
        }
        SyncedFiles.move(draft, file);
        SyncedFiles.sync(dir);
    }

    /** From which position the limits alone keep the files. It looks at those before a position only. */
    long wanted(final Keep keep, final long before, final long nowMs)
    {
        long bytes = bytes();
        long wanted = 0;
        for (final long first : folders.keySet())
        {
            for (final int term : folders.get(first).terms.stream().toArray())
            {
                final long position = first * FOLDER_BYTES + (long)term * ColdTerm.LENGTH;
                final File file = file(position).toFile();
                if (position >= before || bytes <= keep.bytes() && nowMs - file.lastModified() <= keep.ageMs())
                {
                    return wanted;
                }
                bytes -= file.length();
                wanted = position + ColdTerm.LENGTH;
            }
        }
        return wanted;
    }

    /** Deletes some of the files that end at or before a position, the oldest first. */
    void deleteBefore(final long position) throws IOException
    {
        for (final long old : positions().takeWhile((each) -> each + ColdTerm.LENGTH <= position)
            .limit(DELETIONS_MAX).toArray())
        {
            Files.deleteIfExists(file(old));
            if (0 == (old + ColdTerm.LENGTH) % FOLDER_BYTES)
            {
                // It stays where it holds files that were moved aside.
                file(old).getParent().toFile().delete();
            }
        }
    }
}
