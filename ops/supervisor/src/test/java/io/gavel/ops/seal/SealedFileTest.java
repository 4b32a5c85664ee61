package io.gavel.ops.seal;

import io.gavel.database.Sql;
import io.gavel.database.SqliteDatabase;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Secrets;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.sql.Connection;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("slow")
class SealedFileTest
{
    private static PublicKey publicKey;
    private static PrivateKey privateKey;

    private final Random random = new Random(1);

    @TempDir
    private Path dir;

    @BeforeAll
    static void makeKey(@TempDir final Path keys) throws IOException
    {
        publicKey = SealKeys.readPublic(Files.writeString(keys.resolve("pub"), SealKeys.create(keys.resolve("key"))));
        privateKey = SealKeys.readPrivate(keys.resolve("key"));
        assertThrows(CommandFailure.class, () -> SealKeys.readPrivate(keys.resolve("pub")));
    }

    @Test
    void shouldGiveFilesBackToTheirKeyAlone() throws IOException
    {
        final byte[] large = new byte[200_000];
        random.nextBytes(large);
        final Path sealed = dir.resolve("sealed");
        SealedFile.write(sealed, publicKey, dir, List.of(Files.write(dir.resolve("large"), large),
            Files.createFile(dir.resolve("empty")),
            Files.writeString(Files.createDirectory(dir.resolve("secrets")).resolve("master"), "open sesame")));

        SealedFile.open(sealed, privateKey, dir.resolve("out"));

        assertArrayEquals(large, Files.readAllBytes(dir.resolve("out/large")));
        assertEquals(0, Files.size(dir.resolve("out/empty")));
        assertEquals("open sesame", Files.readString(dir.resolve("out/secrets/master")));
        assertTrue(Secrets.isPrivate(dir.resolve("out/secrets/master")));
        assertFalse(Files.readString(sealed, StandardCharsets.ISO_8859_1).matches("(?s).*(sesame|master).*"));
        SealKeys.create(dir.resolve("other"));
        assertThrows(CommandFailure.class,
            () -> SealedFile.open(sealed, SealKeys.readPrivate(dir.resolve("other")), dir.resolve("theirs")));
    }

    @Test
    void shouldNoticeAnyChangedByteAndAnyCut() throws IOException
    {
        final Path sealed = dir.resolve("sealed");
        SealedFile.write(sealed, publicKey, dir, List.of(Files.writeString(dir.resolve("file"), "text")));
        final byte[] whole = Files.readAllBytes(sealed);

        for (int at = whole.length - 1; at >= 0; at -= 1 + random.nextInt(20))
        {
            final byte[] changed = whole.clone();
            changed[at] ^= 1;
            assertRefused(changed, "changed" + at);
            assertRefused(Arrays.copyOf(whole, at), "cut" + at);
        }
    }

    private void assertRefused(final byte[] bytes, final String name) throws IOException
    {
        final Path sealed = Files.write(dir.resolve("damaged"), bytes);
        assertThrows(CommandFailure.class, () -> SealedFile.open(sealed, privateKey, dir.resolve(name)), name);
    }

    @Test
    void shouldWriteNothingOutsideOfItsDirectory() throws IOException
    {
        final Path inner = Files.createDirectory(dir.resolve("inner"));
        final Path outside = Files.writeString(dir.resolve("outside"), "text");
        SealedFile.write(dir.resolve("sealed"), publicKey, inner, List.of(outside));
        Files.delete(outside);

        assertThrows(CommandFailure.class, () -> SealedFile.open(dir.resolve("sealed"), privateKey, inner));
        assertFalse(Files.exists(outside));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldCopyNoMoreThanAFileHadWhenItWasOpened() throws IOException
    {
        // Its size is 0, and it never ends.
        final Path growing = Files.createSymbolicLink(dir.resolve("growing"), Path.of("/dev/zero"));

        assertTimeoutPreemptively(
            Duration.ofSeconds(10), () -> SealedFile.write(dir.resolve("sealed"), publicKey, dir, List.of(growing)));

        SealedFile.open(dir.resolve("sealed"), privateKey, dir.resolve("out"));
        assertEquals(0, Files.size(dir.resolve("out/growing")));
    }

    @Test
    void shouldSealADatabaseWhoseEveryCommitEndsInACheckpoint() throws Exception
    {
        final Path file = dir.resolve("busy.db");
        final AtomicBoolean isSealed = new AtomicBoolean();
        final Semaphore commits = new Semaphore(0);
        try (Connection writer = new SqliteDatabase(file).connect())
        {
            Sql.execute(writer, "PRAGMA wal_autocheckpoint = 1", "CREATE TABLE rows (amount, filler)",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 5000) " +
                "INSERT INTO rows SELECT 0, zeroblob(3000) FROM n");
            writer.commit();
            final FutureTask<Void> transfers = new FutureTask<>(() ->
            {
                while (!isSealed.get())
                {
                    Sql.update(writer, "UPDATE rows SET amount = amount + 1 WHERE rowid = ?", 1 + random.nextInt(5000));
                    Sql.update(writer, "UPDATE rows SET amount = amount - 1 WHERE rowid = ?", 1 + random.nextInt(5000));
                    writer.commit();
                    commits.release();
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
                }
                return null;
            });
            Thread.ofPlatform().daemon().start(transfers);
            commits.acquire(2);
            try
            {
                new LiveDatabase(file).seal(dir.resolve("sealed"), publicKey, dir);
            }
            finally
            {
                isSealed.set(true);
                transfers.get();
            }
        }

        SealedFile.open(dir.resolve("sealed"), privateKey, dir.resolve("copy"));
        try (Connection copy = new SqliteDatabase(dir.resolve("copy/busy.db")).connect())
        {
            assertEquals(List.of(5000L, 0L),
                Sql.numbers(copy, "SELECT COUNT(*) FROM rows UNION ALL SELECT SUM(amount) FROM rows"));
        }
    }

    @Test
    void shouldSealAWholeDatabaseWhileItIsWritten() throws Exception
    {
        final int copies = 10;
        final int commitsPerCopy = 100;
        final Path file = dir.resolve("live.db");
        final Semaphore commits = new Semaphore(0);
        try (Connection writer = new SqliteDatabase(file).connect())
        {
            Sql.execute(writer, "PRAGMA wal_autocheckpoint = 20", "CREATE TABLE rows (amount, filler)",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 500) " +
                "INSERT INTO rows SELECT 0, zeroblob(3000) FROM n");
            writer.commit();
            final FutureTask<Void> transfers = new FutureTask<>(() ->
            {
                for (int i = 0; i < copies * commitsPerCopy; i++)
                {
                    commits.acquire();
                    Sql.update(writer, "UPDATE rows SET amount = amount + 1 WHERE rowid = ?", 1 + random.nextInt(500));
                    Sql.update(writer, "UPDATE rows SET amount = amount - 1 WHERE rowid = ?", 1 + random.nextInt(500));
                    writer.commit();
                }
                return null;
            });
            final Thread thread = new Thread(transfers);
            thread.setDaemon(true);
            thread.start();

            for (int i = 0; i < copies; i++)
            {
                commits.release(commitsPerCopy);
                new LiveDatabase(file).seal(dir.resolve("sealed" + i), publicKey, dir);
            }
            transfers.get();
        }

        for (int i = 0; i < copies; i++)
        {
            SealedFile.open(dir.resolve("sealed" + i), privateKey, dir.resolve("copy" + i));
            try (Connection copy = new SqliteDatabase(dir.resolve("copy" + i + "/live.db")).connect())
            {
                assertEquals(List.of(500L, 0L),
                    Sql.numbers(copy, "SELECT COUNT(*) FROM rows UNION ALL SELECT SUM(amount) FROM rows"));
            }
        }
    }
}
