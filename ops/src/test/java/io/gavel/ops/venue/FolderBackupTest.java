package io.gavel.ops.venue;

import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.format.DiskPace;
import io.gavel.ops.Run;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.seal.SealKeys;
import io.gavel.ops.seal.SealedFile;
import io.gavel.syncs.UnsyncedBytes;
import io.gavel.venue.Members;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** What {@code init --backup} writes, what the backup seals of a folder, and what {@code recover} makes of that. */
@Tag("slow")
class FolderBackupTest
{
    @TempDir
    private Path dir;

    @Test
    void shouldMakeTheFolderAgainWithoutItsKeyOrWhatWasRemoved() throws Exception
    {
        assertTrue(ok("init ~/venue --nodes 1 --shards 2 --backup ~/backup").contains("backup.key to a safe place"));
        final Path venue = dir.resolve("venue");
        write(venue.resolve("data/reporter/ledger.db"), 7);
        write(venue.resolve("shards/1/data/reporter/ledger.db"), 8);
        Files.createDirectories(venue.resolve("data/fix/sessions"));
        Files.writeString(venue.resolve("data/fix/sessions/KEPT.json"), "{}");
        final Path removed = Files.writeString(venue.resolve("data/fix/sessions/REMOVED.json"), "{}");
        final FolderBackup backup = backup(venue, dir.resolve("backup"));
        assertEquals(List.of(), backup.round());
        Files.delete(removed);
        Files.writeString(venue.resolve("secrets/factor.key"), "added later");
        assertEquals(List.of(), backup.round());

        final String recover = "recover --from ~/backup --key ~/venue/backup.key --to ~/new";
        assertTrue(run(recover).err().contains("--no-nodes"));
        assertFalse(Files.exists(dir.resolve("new")));
        assertTrue(ok(recover + " --no-nodes").contains("with fix, ledger, ledger-of-shard1"));

        for (final Path file : BackupSetup.configurationOf(venue))
        {
            assertEquals(-1, Files.mismatch(file, dir.resolve("new").resolve(venue.relativize(file))), file::toString);
        }
        assertTrue(Files.exists(dir.resolve("new/secrets/master.key")) && Files.exists(dir.resolve("new/authority")));
        assertFalse(Files.exists(dir.resolve("new/backup.key")));
        assertEquals(List.of("KEPT.json"), List.of(dir.resolve("new/data/fix/sessions").toFile().list()));
        assertEquals(8, read(dir.resolve("new/shards/1/data/reporter/ledger.db")));
        assertTrue(run(recover).err().contains("is not blank"));
    }

    @Test
    void shouldPauseAfterACopyThatFailedAndGoOnTellingOfIt() throws Exception
    {
        ok("init ~/venue --nodes 1 --backup ~/backup");
        write(dir.resolve("venue/data/reporter/ledger.db"), 7);
        final Path inTheWay = Files.createDirectories(dir.resolve("backup/sealed/ledger/ledger.db.sealed"));
        final AtomicLong nowNs = new AtomicLong();
        final FolderBackup backup =
            new FolderBackup(dir.resolve("venue"), dir.resolve("backup"), nowNs::incrementAndGet, Runnable::run);
        final List<String> problems = backup.round();
        assertEquals(1, problems.size(), problems::toString);

        Files.delete(inTheWay);
        assertEquals(problems, backup.round());
        nowNs.addAndGet(1_000);
        assertEquals(List.of(), backup.round());
        assertTrue(Files.isRegularFile(inTheWay));
    }

    @Test
    void shouldSealSmallFilesWhileALargeOneIsCopied() throws Exception
    {
        ok("init ~/venue --nodes 1 --backup ~/backup");
        Files.write(Files.createDirectories(dir.resolve("venue/data/console")).resolve("audit.db"), new byte[17 << 20]);
        write(dir.resolve("venue/data/client-gateway/given-ids.db"), 5);
        write(dir.resolve("venue/data/client-gateway/records.db"), 6);
        final List<Runnable> large = new ArrayList<>();
        final FolderBackup backup = new FolderBackup(dir.resolve("venue"), dir.resolve("backup"), () -> 0, large::add);

        assertTrue(backup.round().toString().contains("audit.db is still being made"));
        write(dir.resolve("venue/data/console/factors.db"), 7);
        assertEquals(1, backup.round().size());
        assertTrue(Files.exists(dir.resolve("backup/sealed/console/factors.db.sealed")));

        assertEquals(1, large.size());
        large.getFirst().run();
        assertEquals(List.of(), backup.round());
        ok("recover --from ~/backup --key ~/venue/backup.key --to ~/new --no-nodes");
        assertEquals(17 << 20, Files.size(dir.resolve("new/data/console/audit.db")));
        assertEquals(5, read(dir.resolve("new/data/client-gateway/given-ids.db")));
        assertFalse(Files.exists(dir.resolve("new/data/client-gateway/records.db")));
    }

    @Test
    void shouldTellOfACopyThatHangs() throws Exception
    {
        ok("init ~/venue --nodes 1 --backup ~/backup");
        final Path audit = Files.createDirectories(dir.resolve("venue/data/console")).resolve("audit.db");
        write(audit, 7);
        final AtomicLong nowNs = new AtomicLong();
        final FolderBackup backup = new FolderBackup(dir.resolve("venue"), dir.resolve("backup"), nowNs::get, _ -> {});
        assertEquals(List.of(), backup.round());

        Files.write(audit, new byte[17 << 20]);
        assertEquals(List.of(), backup.round());
        nowNs.set(TimeUnit.MINUTES.toNanos(61));

        assertTrue(backup.round().toString().contains("under way for over an hour"));
    }

    @Test
    void shouldNotTakeAMountPointWithoutItsDiskForANewBackup() throws Exception
    {
        ok("init ~/venue --nodes 1 --backup ~/backup");
        final FolderBackup running = backup(dir.resolve("venue"), dir.resolve("backup"));
        assertEquals(List.of(), running.round());
        Files.move(dir.resolve("backup"), dir.resolve("unmounted"));

        assertTrue(running.round().toString().contains("mount its disk"));
        final String refusal =
            assertThrows(CommandFailure.class, () -> backup(dir.resolve("venue"), dir.resolve("backup"))).getMessage();
        assertTrue(refusal.contains("mount its disk"));
        assertFalse(Files.exists(dir.resolve("backup")));

        Files.delete(Path.of(refusal.replaceFirst(".* delete ", "")));
        assertEquals(List.of(), backup(dir.resolve("venue"), dir.resolve("backup")).round());
    }

    @Test
    void shouldBeginASecondBackupOfAFolderBesideTheFirst() throws Exception
    {
        ok("init ~/venue --nodes 1 --backup ~/backup");
        final FolderBackup first = backup(dir.resolve("venue"), dir.resolve("backup"));
        assertEquals(List.of(), first.round());

        assertEquals(List.of(), backup(dir.resolve("venue"), dir.resolve("second")).round());
        assertEquals(List.of(), first.round());
    }

    @Test
    void shouldGiveTheDiskALargeFileInSteps() throws IOException
    {
        final PublicKey key =
            SealKeys.readPublic(Files.writeString(dir.resolve("pub"), SealKeys.create(dir.resolve("key"))));
        final Path ledger = Files.write(dir.resolve("ledger"), new byte[4 * DiskPace.STEP_BYTES]);
        try (UnsyncedBytes unsynced = new UnsyncedBytes())
        {
            SealedFile.write(dir.resolve("sealed"), key, dir, List.of(ledger));

            assertEquals(DiskPace.STEP_BYTES, unsynced.atFirstSyncOf(dir.resolve("sealed")));
        }
    }

    @Test
    void shouldGiveAReplacingHostTheOldOnesStoresAndNeverOverwriteThem() throws Exception
    {
        ok("init ~/venue --hosts a,b,c --backup ~/backup");
        final Path old = dir.resolve("venue/c");
        write(old.resolve("data/reporter/ledger.db"), 7);
        write(old.resolve("data/console/audit.db"), 9);
        assertTrue(new VenueFolder(dir.resolve("venue")).witnessDirectories().contains(dir.resolve("backup/c")));
        assertEquals(List.of(dir.resolve("backup/c")), BackupSetup.backupsOf(new VenueFolder(old)));
        assertEquals(List.of(), backup(old, dir.resolve("backup/c")).round());

        final Members next = Members.parse("a:9000,b:9000,d:9000");
        final Path host = new VenueHosts(dir.resolve("venue"))
            .add("d", next.nodes().get(2), next, Members.parse("a:9000,b:9000,c:9000"));
        assertEquals(List.of(dir.resolve("backup/d")), BackupSetup.backupsOf(new VenueFolder(host)));
        final FolderBackup inOldPlace = backup(host, dir.resolve("backup/c"));
        assertTrue(inOldPlace.round().toString().contains("is of another machine"));

        final String recover = "recover --from ~/backup/c --key ~/venue/backup.key --to ";
        ok(recover + host);
        assertEquals(7, read(host.resolve("data/reporter/ledger.db")));
        assertEquals(9, read(host.resolve("data/console/audit.db")));
        assertEquals(List.of(), inOldPlace.round());

        assertTrue(ok(recover + "~/host").contains("its nodes have no data yet"));
        assertFalse(Files.exists(dir.resolve("host/authority")));
        ok(recover + "~/operator --operator");
        assertEquals(-1,
            Files.mismatch(dir.resolve("venue/venue.properties"), dir.resolve("operator/venue.properties")));
        assertTrue(Files.exists(dir.resolve("operator/authority")) && Files.exists(dir.resolve("operator/d")));
    }

    @Test
    void shouldAddABackupOnceAndRefuseWhatCannotWork() throws IOException
    {
        assertTrue(run("init ~/venue --backup ~/venue/backup").err().contains("would be lost with it"));
        assertFalse(Files.exists(dir.resolve("venue")));
        ok("init ~/venue --nodes 1");
        ok("init ~/venue --backup ~/backup");
        assertTrue(run("init ~/venue --backup ~/second").err().contains("has a backup already"));
        assertTrue(run("recover --from ~/backup --key ~/venue/backup.key --to ~/new").err().contains("no sealed"));

        assertEquals(List.of(), backup(dir.resolve("venue"), dir.resolve("backup")).round());
        assertTrue(run("init ~/other --backup ~/backup").err().contains("not an empty folder"));
        ok("init ~/other --nodes 1 --backup ~/second");
        assertTrue(run("recover --from ~/backup --key ~/other/backup.key --to ~/new").err().contains("another key"));
        assertFalse(Files.exists(dir.resolve("new")));
    }

    private static FolderBackup backup(final Path folder, final Path backup) throws IOException
    {
        return new FolderBackup(folder, backup, () -> 0, Runnable::run);
    }

    private static void write(final Path database, final long value) throws IOException, SQLException
    {
        Files.createDirectories(database.getParent());
        try (Connection connection = new SqliteDatabase(database).connect())
        {
            Sql.execute(connection, "CREATE TABLE marks AS SELECT " + value + " AS mark");
            connection.commit();
        }
    }

    private static long read(final Path database) throws SQLException
    {
        try (Connection connection = new SqliteDatabase(database).connect())
        {
            return Sql.numbers(connection, "SELECT mark FROM marks").get(0);
        }
    }

    private Run run(final String line)
    {
        return Run.of(Run.words(line.replace("~", dir.toString())));
    }

    private String ok(final String line)
    {
        final Run run = run(line);
        assertEquals(0, run.status(), run::toString);
        return run.out();
    }
}
