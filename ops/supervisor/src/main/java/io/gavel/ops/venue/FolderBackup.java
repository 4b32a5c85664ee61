package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Errors;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.seal.LiveDatabase;
import io.gavel.ops.seal.SealKeys;
import io.gavel.ops.seal.SealedFile;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.PublicKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps sealed copies of a machine's configuration and {@link FolderStore}s in a backup's directory. Each copy is
 * replaced in one step. One thread calls it.
 */
public final class FolderBackup
{
    /** In a backup's directory. */
    public static final String DIRECTORY = "sealed";
    /** In that: when the last round began, and what it could not copy. */
    public static final String STATE = "state.json";

    static final String SUFFIX = ".sealed";
    static final String CONFIGURATION = "folder" + SUFFIX;
    /** In {@link #DIRECTORY} and in the machine's data. A blank machine must not overwrite a lost one's copies. */
    static final String MACHINE_ID = "backup.id";

    // A large ledger must not keep the disks busy.
    private static final int PAUSE_PER_COPY_TIME = 20;
    private static final long LARGE_BYTES = 16 << 20;
    private static final long COPY_NS_MAX = TimeUnit.HOURS.toNanos(1);

    private final VenueFolder folder;
    private final Path sealed;
    // In the machine's data, once a copy in this directory has begun. A folder may have several backups.
    private final Path begun;
    private final PublicKey key;
    private final LongSupplier nanoClock;
    private final Executor largeFiles;
    private final Map<Path, Copy> copies = new ConcurrentHashMap<>();
    // When each was begun.
    private final Map<Path, Long> underWay = new ConcurrentHashMap<>();

    /**
     * The times and sizes of the files when they were copied, and when they may be copied again.
     *
     * @param failure null if the copy was made.
     */
    private record Copy(String stamp, long dueNs, IOException failure)
    {
    }

    private interface Sealing
    {
        void into(Path draft) throws IOException;
    }

    private interface Step
    {
        void run() throws IOException;
    }

    /**
     * Fails unless {@code init --backup} has prepared the folder.
     *
     * @param largeFiles copies those above 16 MiB, so that no small one waits behind them.
     */
    public FolderBackup(final Path folder, final Path backup, final LongSupplier nanoClock, final Executor largeFiles)
        throws IOException
    {
        this.largeFiles = largeFiles;
        this.folder = new VenueFolder(folder.toAbsolutePath().normalize());
        this.nanoClock = nanoClock;
        sealed = backup.resolve(DIRECTORY);
        begun = this.folder.data().resolve("backup-%08x.begun".formatted(pathOf(backup).hashCode()));
        if (!this.folder.exists() || !Files.exists(folder.resolve(BackupSetup.PUBLIC_KEY)))
        {
            throw new CommandFailure(
                folder + " has no " + BackupSetup.PUBLIC_KEY + ": expected a folder of ./gavel init --backup");
        }
        key = SealKeys.readPublic(folder.resolve(BackupSetup.PUBLIC_KEY));
        requireOwnDisk();
    }

    private static String pathOf(final Path directory)
    {
        return directory.toAbsolutePath().normalize().toString();
    }

    // A mount point without its disk looks like any blank directory, and a copy there would be lost with the machine.
    private void requireOwnDisk()
    {
        if (Files.exists(begun) && !Files.exists(sealed.resolve(MACHINE_ID)))
        {
            throw new CommandFailure(sealed.getParent() + " lacks the backup that this machine has begun: mount its " +
                "disk. To begin a new backup there, delete " + begun);
        }
    }

    /** Copies what has changed and is due. Gives a sentence on each thing that it could not copy. */
    public List<String> round()
    {
        final Instant began = Instant.now();
        final List<String> problems = new ArrayList<>();
        attempt(this::claim, problems);
        if (!problems.isEmpty())
        {
            return problems;
        }

        attempt(this::copyConfiguration, problems);
        attempt(() -> copyStores(problems), problems);
        final ObjectNode state = Output.object().put("time", began.toString());
        problems.forEach(state.putArray("problems")::add);
        attempt(() -> SyncedFiles.replace(sealed.resolve(STATE), Output.JSON.writeValueAsBytes(state)), problems);
        return problems;
    }

    // One file that fails must not keep the others from being copied.
    private static void attempt(final Step step, final List<String> problems)
    {
        try
        {
            step.run();
        }
        catch (final IOException | RuntimeException e)
        {
            problems.add(Errors.describe(e));
        }
    }

    private void claim() throws IOException
    {
        requireOwnDisk();
        final Path own = Secrets.directory(folder.data()).resolve(MACHINE_ID);
        final Path stored = Secrets.directory(sealed).resolve(MACHINE_ID);
        if (!Files.exists(own))
        {
            Secrets.write(own, Secrets.random());
        }
        if (!Files.exists(stored))
        {
            copies.clear();
            Secrets.write(stored, Files.readString(own));
        }
        if (Files.mismatch(own, stored) >= 0)
        {
            throw new CommandFailure(sealed + " is of another machine, so nothing is sealed: take it over by " +
                "./gavel recover, or move it away");
        }
        if (!Files.exists(begun))
        {
            Secrets.write(begun, pathOf(sealed.getParent()));
        }
    }

    private void copyConfiguration() throws IOException
    {
        final List<Path> files = BackupSetup.configurationOf(folder.path());
        copy(sealed.resolve(CONFIGURATION), files, draft -> SealedFile.write(draft, key, folder.path(), files));
    }

    private void copyStores(final List<String> problems) throws IOException
    {
        for (final FolderStore store : FolderStore.of(folder))
        {
            attempt(() -> copy(store, problems), problems);
        }
    }

    private void copy(final FolderStore store, final List<String> problems) throws IOException
    {
        final Path dir = store.directory();
        final Path place = sealed.resolve(store.name());
        final Set<Path> targets = new HashSet<>();
        for (final Path file : store.files())
        {
            final Path target = place.resolve(dir.relativize(file) + SUFFIX);
            final LiveDatabase database = new LiveDatabase(file);
            final Sealing sealing = file.toString().endsWith(".db") ?
                draft -> database.seal(draft, key, dir) : draft -> SealedFile.write(draft, key, dir, List.of(file));
            targets.add(target);
            attempt(() -> copy(target, List.of(file, database.log()), sealing), problems);
        }

        // A FIX session that was removed must not come back. A store without any file may be an unmounted disk.
        for (final Path old : targets.isEmpty() ? List.<Path>of() : copiesIn(place))
        {
            if (!targets.contains(old))
            {
                Files.delete(old);
                copies.remove(old);
            }
        }
    }

    /** The sealed files below a directory, which may not exist. */
    static List<Path> copiesIn(final Path place) throws IOException
    {
        if (!Files.isDirectory(place))
        {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(place))
        {
            return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(SUFFIX)).toList();
        }
    }

    private void copy(final Path target, final List<Path> sources, final Sealing sealing) throws IOException
    {
        if (isDue(copies.get(target), sources) && underWay.putIfAbsent(target, nanoClock.getAsLong()) == null)
        {
            final boolean isLarge = sources.stream().mapToLong(file -> file.toFile().length()).sum() > LARGE_BYTES;
            final Executor thread = isLarge ? largeFiles : Runnable::run;
            thread.execute(() -> copyNow(target, sources, sealing));
        }
        final Copy last = copies.get(target);
        if (last != null && last.failure != null)
        {
            throw last.failure;
        }
        final Long begunNs = underWay.get(target);
        if (begunNs != null && !Files.exists(target))
        {
            throw new IOException("the first copy of " + sources.getFirst() + " is still being made");
        }
        if (begunNs != null && nanoClock.getAsLong() - begunNs > COPY_NS_MAX)
        {
            throw new IOException("the copy of " + sources.getFirst() + " has been under way for over an hour");
        }
    }

    private boolean isDue(final Copy last, final List<Path> sources)
    {
        return last == null ||
            nanoClock.getAsLong() - last.dueNs >= 0 && (last.failure != null || !last.stamp.equals(stamp(sources)));
    }

    private static String stamp(final List<Path> sources)
    {
        return sources.stream().map(Path::toFile)
            .map(file -> file + " " + file.lastModified() + " " + file.length()).toList().toString();
    }

    private void copyNow(final Path target, final List<Path> sources, final Sealing sealing)
    {
        final long startNs = nanoClock.getAsLong();
        final String stamp = stamp(sources);
        try
        {
            replace(target, sealing);
            copies.put(target, new Copy(stamp, dueNs(startNs), null));
        }
        catch (final IOException | RuntimeException e)
        {
            copies.put(target, new Copy(stamp, dueNs(startNs), new IOException(Errors.describe(e), e)));
        }
        finally
        {
            underWay.remove(target);
        }
    }

    private long dueNs(final long startNs)
    {
        return startNs + PAUSE_PER_COPY_TIME * (nanoClock.getAsLong() - startNs);
    }

    private static void replace(final Path target, final Sealing sealing) throws IOException
    {
        final Path draft = Directories.create(target.getParent()).resolve(target.getFileName() + ".tmp");
        try
        {
            sealing.into(draft);
            Files.move(draft, target, StandardCopyOption.ATOMIC_MOVE);
            SyncedFiles.sync(target.getParent());
        }
        finally
        {
            Files.deleteIfExists(draft);
        }
    }
}
