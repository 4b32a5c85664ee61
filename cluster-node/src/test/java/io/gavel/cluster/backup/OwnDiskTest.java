package io.gavel.cluster.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.cluster.FrozenNode;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.DirectorySync;
import io.gavel.cluster.storage.LogAudit;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.suite.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores and rebuilds onto directories that are a disk of their own, or have one. */
@Tag("slow")
class OwnDiskTest
{
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    // The small disk has no room for an archive. Without its capabilities, root can't read lost+found either.
    private static final String MOUNTS = """
        set -e
        mkdir -p mounted 'bound here' parts read-only/node backup/set-aside
        mount -t tmpfs disk mounted
        mount --bind disk 'bound here'
        mount -t tmpfs -o size=64k small parts
        mkdir parts/archive parts/cluster
        mount -t tmpfs disk parts/archive
        mount -t tmpfs disk parts/cluster
        mount -t tmpfs disk backup/set-aside
        mkdir -m 0 parts/archive/lost+found backup/set-aside/lost+found
        chmod a-w read-only
        exec setpriv --bounding-set=-all --inh-caps=-all "$@"
        """;

    private static Path source;

    @TempDir
    private Path dir;
    private Path disk;
    private Path link;

    @BeforeAll
    static void unpack(@TempDir final Path shared) throws IOException
    {
        source = new FrozenNode(shared, "96832047").dir();
    }

    @BeforeEach
    void linkToADisk() throws IOException
    {
        disk = Files.createDirectory(dir.resolve("disk"));
        link = Files.createSymbolicLink(dir.resolve("link"), disk);
    }

    @Test
    void shouldRestoreAndRebuildBehindALink() throws IOException
    {
        Files.createDirectory(disk.resolve("lost+found"));

        restoreAndRebuild(link);

        assertTrue(Files.isSymbolicLink(link) && Files.exists(disk.resolve("lost+found")));
        assertEquals(Set.of("disk", "link"), Set.of(dir.toFile().list()));
    }

    @Test
    void shouldWorkOnMountPointsAndBelowAReadOnlyParent() throws Exception
    {
        Prerequisites.requireProgram("setpriv", "util-linux");
        Prerequisites.requireRight(0 == new Subprocess("unshare", "-rm", "true").call(TIMEOUT).status(),
            "mounts of its own take Linux's user namespaces");

        final Subprocess.Result result = new Jvm(OnMounts.class, Jvm.SHORT_LIVED).process(source).directory(dir)
            .behind(List.of("unshare", "-rm", "sh", "-c", MOUNTS, "sh")).call(TIMEOUT);

        assertEquals(0, result.status(), result.output());
    }

    @Test
    void shouldFinishARestoreThatTheReleaseLeftAfterItMovedTheLinkAway() throws IOException
    {
        Files.createDirectories(dir.resolve("link.restoring/archive"));
        Files.move(link, dir.resolve("link.restoring-replaces"));

        assertWhole(restore(link), disk);

        assertEquals(Set.of("disk", "link"), Set.of(dir.toFile().list()));
    }

    @Test
    void shouldGoOnWithTheCopyThatTheReleaseBeganBesideALink() throws IOException
    {
        final Path begun = Files.createDirectory(dir.resolve("link.copying"));
        try (RebuiltDirectory directory = RebuiltDirectory.open(link))
        {
            assertEquals(begun, directory.copy());
            assertTrue(directory.publish().isEmpty());
        }
        assertFalse(Files.exists(begun));
    }

    @Test
    void shouldRefuseALinkWhoseDiskIsAway() throws IOException
    {
        Files.delete(disk);

        assertTrue(assertThrows(IOException.class, () -> restore(link)).getMessage().contains("mount its disk"));
        assertThrows(IOException.class, () -> RebuiltDirectory.open(link));

        assertEquals(Set.of("link"), Set.of(dir.toFile().list()));
    }

    @Test
    void shouldLeaveTheWorkOfAnotherRestoreAlone() throws IOException
    {
        final Path work = Files.createDirectory(disk.resolve("gavel.restoring"));
        final NodeLock other = NodeLock.exclusive(disk);
        try (other)
        {
            assertTrue(assertThrows(BackupException.class, () -> restore(link)).getMessage().contains("is in use"));
        }
        assertTrue(Files.exists(work));
    }

    private static RestoreResult restore(final Path... to) throws IOException
    {
        return Restore.run(source, List.of(to), Long.MAX_VALUE, Long.MAX_VALUE, ReadingProgress.NONE);
    }

    private static void restoreAndRebuild(final Path data) throws IOException
    {
        final RestoreResult restored = restore(data);
        try (RebuiltDirectory directory = RebuiltDirectory.open(data))
        {
            assertEquals(data, directory.copy().getParent());
            Restore.rebuild(source, directory.rebuilt(), ReadingProgress.NONE);
            final Path kept = directory.publish().orElseThrow();
            assertEquals(data, kept.getParent());
            assertWhole(restored, kept);
        }
        assertWhole(restored, data);
        assertTrue(BootMark.read(data).isInDoubt());
    }

    private static void assertWhole(final RestoreResult expected, final Path data) throws IOException
    {
        final LogAudit.Result audit = LogAudit.runOn(List.of(data), ReadingProgress.NONE);
        assertEquals(List.of(), audit.faults());
        assertEquals(expected.stateHash(), String.format("%016x", audit.stateHash()));
    }

    /** Runs in a namespace that has the mounts. */
    static final class OnMounts
    {
        public static void main(final String[] args) throws IOException
        {
            source = Path.of(args[0]);
            final RestoreResult restored =
                restore(Path.of("mounted"), Path.of("bound here"), Path.of("read-only/node"), Path.of("backup"));
            for (final Path data : restored.directories())
            {
                assertWhole(restored, data);
            }
            final Path parts = Path.of("parts").toAbsolutePath();
            restoreAndRebuild(parts);
            new DirectorySync(parts, Assertions::fail).now();
            for (final Path backup : List.of(parts, Path.of("backup")))
            {
                final SetAsideCopies copies = new SetAsideCopies(backup);
                assertWhole(restored, copies.add());
                assertEquals(1, copies.list().size());
                assertFalse(Files.exists(backup.resolve("archive/archive.catalog")));
            }
        }
    }
}
