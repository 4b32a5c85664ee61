package io.gavel.cluster.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.cluster.LostWrites;
import io.gavel.cluster.StoppedVenue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whatever pages a power cut drops, the repair keeps each entry before the first, and leaves sound files. */
@Tag("slow")
@Timeout(120)
class TailRepairTest
{
    @TempDir
    private static Path shared;
    private static Path killed;

    @TempDir
    private Path dir;

    @BeforeAll
    static void runNode() throws IOException
    {
        killed = StoppedVenue.kill(shared, 7);
    }

    static LongStream seeds()
    {
        return LongStream.range(0, Integer.getInteger("repair.seeds", 10));
    }

    private NodeFiles copy() throws IOException
    {
        StoppedVenue.copy(killed, dir.resolve("node"));
        return NodeFiles.ofLocked(dir.resolve("node"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void shouldKeepEachEntryBeforeTheFirstHole(final long seed) throws IOException
    {
        final NodeFiles files = copy();
        final StartCheck.Result whole = StartCheck.run(files);
        final long hole = new SplittableRandom(seed).nextLong(whole.logFrom(), whole.logTo() - 256) & -32;
        final long kept = endOfEntryBefore(files, whole.logFrom(), hole);
        LostWrites.drop(files.dir(), hole, seed);
        final boolean wasRefused = isRefused(files);

        final TailRepair.Result result = TailRepair.afterPowerCut(files);

        // The hole may begin in an entry's last bytes, and those may be zero anyway.
        assertTrue(result.logPosition() >= kept && result.logPosition() <= hole + 64, result + ", hole at " + hole);
        assertEquals(wasRefused, result.hadHole());
        assertSound(files, result.logPosition());
        assertEquals(new TailRepair.Result(result.logPosition(), false), TailRepair.afterPowerCut(files));
    }

    private static boolean isRefused(final NodeFiles files)
    {
        try
        {
            StartCheck.run(files);
            return false;
        }
        catch (final FaultException e)
        {
            return true;
        }
    }

    private static long endOfEntryBefore(final NodeFiles files, final long from, final long position)
    {
        long end = from;
        try (RaftLog log = NodeStorage.read(files).openLog(from, Long.MAX_VALUE, System.out::println))
        {
            while (log.next(NoConsumer.NONE) && log.position() <= position)
            {
                end = log.position();
            }
        }
        return end;
    }

    @Test
    void shouldRemoveASegmentThatHasLostAllItsBytes() throws IOException
    {
        final NodeFiles files = copy();
        final NodeStorage storage = NodeStorage.read(files);
        final long snapshot = storage.newestSnapshot().logPosition();
        final Path next = files.archive().resolve(
            storage.log().segmentFile(storage.log().segmentBase(snapshot) + storage.log().segmentFileLength()));
        Files.createFile(next);
        LostWrites.drop(files.dir(), snapshot, 1);

        assertEquals(snapshot, TailRepair.afterPowerCut(files).logPosition());

        assertFalse(Files.exists(next));
        assertSound(files, snapshot);
    }

    @Test
    void shouldDropEntriesOfTheRecordingLogWhoseBytesNeverReachedTheDisk() throws IOException
    {
        final NodeFiles files = copy();
        final StartCheck.Result whole = StartCheck.run(files);
        Files.write(files.recordingLog(), new byte[128], StandardOpenOption.APPEND);

        assertEquals(new TailRepair.Result(whole.logTo(), false), TailRepair.afterPowerCut(files));

        assertEquals(whole.snapshotPosition(), StartCheck.run(files).snapshotPosition());
    }

    @Test
    void shouldCallItAHoleIfAWrittenEntryFollowsThose() throws IOException
    {
        final NodeFiles files = copy();
        final long logEnd = StartCheck.run(files).logTo();
        final int servicePart = NodeStorage.read(files).newestSnapshot().service().offset();
        final byte[] entries = Files.readAllBytes(files.recordingLog());
        Arrays.fill(entries, servicePart, servicePart + 64, (byte)0);
        Files.write(files.recordingLog(), entries);

        assertEquals(new TailRepair.Result(logEnd, true), TailRepair.afterPowerCut(files));

        assertSound(files, logEnd);
    }

    @Test
    void shouldGoBackSnapshotBySnapshotToABlankNode() throws IOException
    {
        final NodeFiles files = copy();
        final List<RecordingLogFile.Snapshot> snapshots = NodeStorage.read(files).recordingLog().snapshots();
        for (int i = snapshots.size() - 1; i >= 0; i--)
        {
            final long position = snapshots.get(i).logPosition();
            assertEquals(position, TailRepair.goBack(files, position + 32).logPosition());
            assertSound(files, position);
        }

        assertEquals(0, TailRepair.goBack(files, 32).logPosition());
        assertEquals(0, StartCheck.run(files).logTo());
    }

    private static void assertSound(final NodeFiles files, final long logEnd)
    {
        assertEquals(logEnd, StartCheck.run(files).logTo());
        assertEquals(List.of(), LogAudit.runOn(List.of(files.dir()), ReadingProgress.NONE).faults());
    }
}
