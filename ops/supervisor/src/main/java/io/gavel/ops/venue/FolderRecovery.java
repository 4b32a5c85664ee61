package io.gavel.ops.venue;

import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.format.Directories;
import io.gavel.format.SyncedFiles;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.seal.SealKeys;
import io.gavel.ops.seal.SealedFile;
import io.gavel.text.TextFile;
import io.gavel.trading.fix.OlderStores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Opens what a {@link FolderBackup} has sealed. All is made in a work folder, and takes its place at the end. */
public final class FolderRecovery
{
    private static final String WORK = ".recovering";

    private final Path sealed;
    private final PrivateKey key;
    private final List<String> made = new ArrayList<>();

    /** Makes the data directories of a machine's nodes. */
    public interface Nodes
    {
        /** They are by shard, and there are none unless the machine had all nodes of the venue. */
        void restore(Map<Integer, List<Path>> directories) throws IOException;
    }

    private interface Work
    {
        void in(Path dir) throws IOException;
    }

    public FolderRecovery(final Path backup, final Path keyFile) throws IOException
    {
        sealed = backup.resolve(FolderBackup.DIRECTORY);
        if (!Files.exists(sealed.resolve(FolderBackup.CONFIGURATION)))
        {
            throw new CommandFailure(backup + " has no sealed folder: expected the directory of ./gavel init " +
                "--backup, or that of one host in it. For any other backup, see ./gavel restore");
        }
        key = SealKeys.readPrivate(keyFile);
    }

    /** The names of the stores that it has put back. */
    public List<String> stores()
    {
        return made;
    }

    /** Makes a machine's folder, which must be empty or not there yet. */
    public void makeFolder(final Path directory, final Nodes nodes) throws IOException
    {
        make(directory, work ->
        {
            SealedFile.open(sealed.resolve(FolderBackup.CONFIGURATION), key, work);
            final VenueFolder folder = new VenueFolder(work);
            requireBlankStores(folder);
            nodes.restore(nodesOf(folder));
            addStores(folder);
            new FirstStart(folder).skip();
        });
    }

    /** Makes the folder that has those of all hosts, as it was when a host last got its folder. */
    public void makeOperatorsFolder(final Path directory) throws IOException
    {
        make(directory, work ->
        {
            final Path host = work.resolve(WORK);
            SealedFile.open(sealed.resolve(FolderBackup.CONFIGURATION), key, host);
            if (!Files.exists(host.resolve(BackupSetup.OPERATORS_FOLDER)))
            {
                throw new CommandFailure("this venue has only one folder: leave out --operator");
            }
            SealedFile.open(host.resolve(BackupSetup.OPERATORS_FOLDER), key, work);
            Directories.delete(host);
        });
    }

    private static void make(final Path directory, final Work work) throws IOException
    {
        final Path draft = directory.resolve(WORK);
        final boolean wasThere = Files.exists(directory);
        final boolean isEmpty = !wasThere ||
            Files.isDirectory(directory) && Directories.entries(directory).stream().allMatch(draft::equals);
        if (!isEmpty)
        {
            throw new CommandFailure(directory + " is not an empty folder: name a new one");
        }

        Directories.create(directory);
        Directories.delete(draft);
        try
        {
            work.in(Secrets.directory(draft));
            SyncedFiles.syncTree(draft);
        }
        catch (final IOException | RuntimeException e)
        {
            Directories.delete(wasThere ? draft : directory);
            throw e;
        }

        // Until it has its list of processes, nothing takes it for a venue.
        final Path processes = draft.resolve(VenueFolder.PROCESSES);
        final List<Path> entries = new ArrayList<>(Directories.entries(draft));
        if (entries.remove(processes))
        {
            entries.add(processes);
        }
        for (final Path entry : entries)
        {
            Directories.move(entry, directory.resolve(entry.getFileName()));
        }
        Files.delete(draft);
        SyncedFiles.sync(directory);
    }

    private static Map<Integer, List<Path>> nodesOf(final VenueFolder folder) throws IOException
    {
        final Map<Integer, VenueFolder> clusters = new TreeMap<>(folder.shards());
        clusters.put(0, folder);
        final Map<Integer, List<Path>> directories = new TreeMap<>();
        for (final Map.Entry<Integer, VenueFolder> cluster : clusters.entrySet())
        {
            final List<Path> files = cluster.getValue().nodeFiles();
            if (files.isEmpty() ||
                files.size() < NodeContext.load(files.get(0)).concludeSettings().members().nodes().size())
            {
                return Map.of();
            }
            for (final Path file : files)
            {
                directories.computeIfAbsent(cluster.getKey(), id -> new ArrayList<>()).add(cluster.getValue().path()
                    .resolve(TextFile.properties(file).getProperty(NodeSetting.DATA_DIR.key()).strip()));
            }
        }
        return directories;
    }

    /** Gives the folder of a new host, which does not run, the stores of the one that it replaces. */
    public void takeOver(final VenueFolder host) throws IOException
    {
        if (host.isUp())
        {
            throw new CommandFailure(host.path() + " is up: end it first");
        }
        requireBlankStores(host);
        addStores(host);
    }

    private static void requireBlankStores(final VenueFolder folder) throws IOException
    {
        for (final FolderStore store : FolderStore.of(folder))
        {
            if (Files.exists(store.directory()) && !Directories.entries(store.directory()).isEmpty())
            {
                throw new CommandFailure(store.directory() + " is not blank: move it away; nothing was changed");
            }
        }
    }

    private void addStores(final VenueFolder folder) throws IOException
    {
        final List<FolderStore> stores = FolderStore.of(folder);
        try
        {
            for (final FolderStore store : stores)
            {
                open(store, Secrets.directory(store.directory()).resolve(WORK));
            }
        }
        catch (final IOException | RuntimeException e)
        {
            for (final FolderStore store : stores)
            {
                Directories.delete(store.directory().resolve(WORK));
            }
            throw e;
        }

        for (final FolderStore store : stores)
        {
            final Path draft = store.directory().resolve(WORK);
            for (final Path entry : Directories.entries(draft))
            {
                SyncedFiles.move(entry, store.directory().resolve(entry.getFileName()));
            }
            Files.delete(draft);
        }
        Secrets.write(Secrets.directory(folder.data()).resolve(FolderBackup.MACHINE_ID),
            Files.readString(sealed.resolve(FolderBackup.MACHINE_ID)));
    }

    private void open(final FolderStore store, final Path draft) throws IOException
    {
        final List<Path> copies = FolderBackup.copiesIn(sealed.resolve(store.name()));
        Secrets.directory(draft);
        for (final Path copy : copies)
        {
            SealedFile.open(copy, key, draft);
        }
        if (store.kind() == FolderStore.Kind.FIX)
        {
            OlderStores.prepare(draft);
        }
        if (!copies.isEmpty())
        {
            made.add(store.name());
        }
    }
}
