package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.ops.ledger.ReporterPlugin;
import io.gavel.trading.records.GivenIds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A directory of a machine with what no event can bring back.
 *
 * @param name the same on every machine of a venue, wherever the directory lies.
 */
record FolderStore(Kind kind, String name, Path directory)
{
    enum Kind
    {
        /** The audit trail, the second factors, and the people who may log on while the venue is away. */
        CONSOLE(FolderProcess.CONSOLE, "--data", "console", "[^/]+\\.(db|json)"),
        /** The sessions of earlier releases, until the venue has them. A store's journal is left out. */
        FIX(FolderProcess.CLIENT_GATEWAY, "--fix-dir", "fix", "sessions/[^/]+(?<!\\.tmp)|stores/[^/]+/[^/]+\\.db"),
        /** The ids that clients gave their orders, and that no event has. */
        GIVEN_IDS(FolderProcess.CLIENT_GATEWAY, "--data", "given-ids", GivenIds.FILE_NAME),
        LEDGER(FolderProcess.REPORTER, "--data", "ledger", ReporterPlugin.LEDGER_FILE);

        private final String command;
        private final String option;
        private final String word;
        private final String files;

        Kind(final String command, final String option, final String word, final String files)
        {
            this.command = command;
            this.option = option;
            this.word = word;
            this.files = files;
        }
    }

    private static final int DEPTH_MAX = 3;

    /** Those that the processes of a machine name, also of its further shards. */
    static List<FolderStore> of(final VenueFolder folder) throws IOException
    {
        final List<FolderStore> stores = new ArrayList<>();
        add(folder, "", stores);
        for (final Map.Entry<Integer, VenueFolder> shard : folder.shards().entrySet())
        {
            add(shard.getValue(), "-of-shard" + shard.getKey(), stores);
        }
        return stores;
    }

    private static void add(final VenueFolder folder, final String suffix, final List<FolderStore> stores)
        throws IOException
    {
        for (final Kind kind : Kind.values())
        {
            final List<Path> directories = folder.directories(kind.command, kind.option);
            for (int i = 0; i < directories.size(); i++)
            {
                stores.add(new FolderStore(kind, NewVenue.ofGroup(kind.word, i) + suffix, directories.get(i)));
            }
        }
    }

    /** Those that a backup holds. */
    List<Path> files() throws IOException
    {
        final List<Path> files = new ArrayList<>();
        collect(directory, DEPTH_MAX, files);
        return files;
    }

    // Unlike Files.walk, it does not fail on a journal that goes meanwhile.
    private void collect(final Path dir, final int depth, final List<Path> files) throws IOException
    {
        for (final Path entry : Files.isDirectory(dir) ? Directories.entries(dir) : List.<Path>of())
        {
            if (Files.isRegularFile(entry) && directory.relativize(entry).toString().matches(kind.files))
            {
                files.add(entry);
            }
            else if (kind == Kind.FIX && depth > 1)
            {
                collect(entry, depth - 1, files);
            }
        }
    }
}
