package io.gavel.ops.venue;

import io.gavel.format.Directories;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.remote.VenueFile;
import io.gavel.ops.seal.SealKeys;
import io.gavel.ops.seal.SealedFile;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives each machine of a venue a backup among its processes, and the key to which that seals its secrets. */
final class BackupSetup
{
    static final String PRIVATE_KEY = "backup.key";
    static final String PUBLIC_KEY = "backup.pub";
    /** In a host's folder, so that its backup has the authority and the passwords, which no host may read. */
    static final String OPERATORS_FOLDER = "operator.sealed";

    private static final String HEAP = "512m";
    private static final int USUAL_METRICS_PORT = 9104;
    private static final long FOLDER_BYTES_MAX = 64L << 20;

    private BackupSetup()
    {
    }

    /** Refuses a place that can't take the backup of the venue in a directory. */
    static void check(final Path directory, final Path backup) throws IOException
    {
        if (Directories.real(backup).startsWith(Directories.real(directory)))
        {
            throw new CommandFailure(
                "--backup " + backup + " lies in " + directory + ", and would be lost with it: name another disk");
        }
        if (Files.exists(backup) && (!Files.isDirectory(backup) || !Directories.entries(backup).isEmpty()))
        {
            throw new CommandFailure("--backup " + backup + " is not an empty folder: name a new one");
        }
    }

    /** For the folder that {@code init} has written. Each of several hosts gets its own directory in the backup's. */
    static void add(final Path directory, final Path backup) throws IOException
    {
        final List<VenueFolder> machines = new VenueFolder(directory).machines();
        for (final VenueFolder machine : machines)
        {
            if (!backupsOf(machine).isEmpty() || Files.exists(directory.resolve(PRIVATE_KEY)))
            {
                throw new CommandFailure(machine.path() + " has a backup already: change its --dir in " +
                    VenueFolder.PROCESSES);
            }
        }

        final String publicKey = SealKeys.create(directory.resolve(PRIVATE_KEY));
        final Path root = backup.toAbsolutePath().normalize();
        for (final VenueFolder machine : machines)
        {
            Files.writeString(machine.path().resolve(PUBLIC_KEY), publicKey);
            addProcess(machine, machine.path().equals(directory) ? root : root.resolve(machine.path().getFileName()));
        }
        sealOperatorsFolder(directory);
    }

    /** Gives a new host a backup beside that of another. */
    static void follow(final Path directory, final VenueFolder added, final Path modelsBackup, final String publicKey)
        throws IOException
    {
        final Path root = new VenueFolder(directory).exists() ? modelsBackup : modelsBackup.getParent();
        Files.writeString(added.path().resolve(PUBLIC_KEY), publicKey);
        addProcess(added, root.resolve(added.path().getFileName()));
        sealOperatorsFolder(directory);
    }

    /** The directories of a machine's backups that seal its folder. */
    static List<Path> backupsOf(final VenueFolder machine) throws IOException
    {
        return Files.exists(machine.path().resolve(PUBLIC_KEY)) ?
            machine.directories(FolderProcess.BACKUP, "--dir") : List.of();
    }

    private static void addProcess(final VenueFolder machine, final Path dir) throws IOException
    {
        final List<Path> nodes = machine.nodeFiles();
        final List<String> command = new ArrayList<>(List.of(FolderProcess.BACKUP, "--dir", dir.toString()));
        command.addAll(nodes.isEmpty() ? List.of("--venue", VenueFile.NAME) :
            List.of("--config", machine.path().relativize(nodes.get(0)).toString()));
        command.addAll(List.of("--folder", ".", "--any-node", "--every", "5s"));
        command.addAll(metricsOptions(machine));
        machine.addProcess(new FolderProcess(FolderProcess.BACKUP, HEAP, command, List.of()).yaml());
    }

    // Without metrics, no alert would tell of a backup that has stopped. Their port lies beside the reporter's.
    private static List<String> metricsOptions(final VenueFolder machine) throws IOException
    {
        for (final FolderProcess process : machine.processes())
        {
            final String address = process.address("--metrics-port");
            if (process.is(FolderProcess.REPORTER) && address != null)
            {
                final URI ofReporter = URI.create("http://" + address);
                final int port = ofReporter.getPort() == NewVenue.Ports.USUAL.reporter() ?
                    USUAL_METRICS_PORT : ofReporter.getPort() + 1;

                return List.of("--metrics-host", ofReporter.getHost(), "--metrics-port", Integer.toString(port));
            }
        }
        return List.of();
    }

    private static void sealOperatorsFolder(final Path directory) throws IOException
    {
        final List<VenueFolder> hosts = new ArrayList<>();
        for (final VenueFolder machine : new VenueFolder(directory).machines())
        {
            if (!machine.path().equals(directory) && !backupsOf(machine).isEmpty())
            {
                hosts.add(machine);
            }
        }
        final List<Path> files = configurationOf(directory).stream().filter(file -> !file.endsWith(OPERATORS_FOLDER))
            .toList();
        for (final VenueFolder host : hosts)
        {
            SealedFile.write(host.path().resolve(OPERATORS_FOLDER),
                SealKeys.readPublic(host.path().resolve(PUBLIC_KEY)), directory, files);
        }
    }

    /** The files of a folder, but for data, logs and the key that is to be kept apart. */
    static List<Path> configurationOf(final Path directory) throws IOException
    {
        final List<Path> files = new ArrayList<>();
        collect(directory, files);
        long bytes = 0;
        for (final Path file : files)
        {
            bytes += Files.size(file);
        }
        if (bytes > FOLDER_BYTES_MAX)
        {
            throw new IOException(directory + " has " + (bytes >> 20) + " MiB outside of data and logs, expected at " +
                "most " + (FOLDER_BYTES_MAX >> 20) + ": move what is no configuration");
        }
        return files;
    }

    private static void collect(final Path dir, final List<Path> files) throws IOException
    {
        final VenueFolder folder = new VenueFolder(dir);
        for (final Path entry : Directories.entries(dir))
        {
            if (Files.isRegularFile(entry) && !entry.endsWith(PRIVATE_KEY) && !entry.toString().endsWith(".tmp"))
            {
                files.add(entry);
            }
            else if (Files.isDirectory(entry) && !entry.equals(folder.data()) && !entry.equals(folder.logs()))
            {
                collect(entry, files);
            }
        }
    }
}
