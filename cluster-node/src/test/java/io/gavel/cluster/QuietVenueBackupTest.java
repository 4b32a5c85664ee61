package io.gavel.cluster;

import io.gavel.cluster.backup.Backup;
import io.gavel.cluster.backup.BackupContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A backup shows that it has caught up, although no later command moves the log. */
@Tag("slow")
@Timeout(240)
class QuietVenueBackupTest
{
    // A short log often arrives whole before Aeron's backup first looks at it, but not always.
    private static final int ROUNDS = 8;

    private final TestCluster cluster = TestCluster.launch(1);

    @TempDir
    private Path dir;

    @AfterEach
    void close()
    {
        cluster.close();
    }

    @Test
    void shouldCatchUpWhenItBeginsAndWhenItResumes()
    {
        beginAndResume(2);
    }

    @Test
    @Tag("long")
    void shouldCatchUpWhenItBeginsAndWhenItResumesAtLength()
    {
        beginAndResume(ROUNDS);
    }

    @Test
    void shouldTellHowFarItGotAfterASignalHasClosedIt()
    {
        final Backup backup = launch(dir);
        try (backup)
        {
            awaitCaughtUp(backup);
        }

        assertEquals(cluster.statusLong(0, "eventPosition"), backup.status().eventPosition());
    }

    @Test
    void shouldLetOnlyItsOwnerReadTheLog() throws IOException
    {
        try (Backup backup = launch(dir.resolve("private")))
        {
            awaitCaughtUp(backup);
        }

        for (final String folder : List.of("private/archive", "private/cluster"))
        {
            final Set<PosixFilePermission> rights = Files.getPosixFilePermissions(dir.resolve(folder));
            assertEquals("rwx------", PosixFilePermissions.toString(rights), folder);
        }
    }

    private void beginAndResume(final int rounds)
    {
        for (int round = 0; round < rounds; round++)
        {
            addInstrument("S" + round);
            try (Backup backup = launch(dir.resolve("backup" + round / 2)))
            {
                awaitCaughtUp(backup);
            }
            assertTrue(Files.exists(dir.resolve("backup" + round / 2).resolve("new-venue")),
                "a venue that is restored from it must go on deleting");
        }
    }

    @Test
    void shouldCatchUpWithANodeThatRestartsUnderIt()
    {
        addInstrument("BEFORE");
        try (Backup backup = launch(dir))
        {
            awaitCaughtUp(backup);
            cluster.stop(0);
            cluster.start(0);
            cluster.awaitLeader();
            addInstrument("AFTER");
            awaitCaughtUp(backup);
        }
    }

    private void addInstrument(final String symbol)
    {
        try (VenueClient operator = new VenueClient(cluster.members(), "operator", TestCluster.OPERATOR_PASSWORD))
        {
            operator.addInstrument(symbol);
        }
    }

    private Backup launch(final Path target)
    {
        return Backup.launch(new BackupContext()
            .members(cluster.members())
            .dir(target.toFile())
            .operatorPassword(cluster.operatorPassword()));
    }

    private void awaitCaughtUp(final Backup backup)
    {
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(backup::status, status ->
            status.logPosition() == cluster.statusLong(0, "commitPosition") &&
            status.eventPosition() == cluster.statusLong(0, "eventPosition"));
    }
}
