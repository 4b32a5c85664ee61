package io.gavel.cluster.retention;

import io.aeron.protocol.DataHeaderFlyweight;
import io.gavel.cluster.config.Keep;
import io.gavel.cluster.storage.Fault;
import io.gavel.cluster.storage.FaultException;
import io.gavel.format.DiskPace;
import io.gavel.syncs.UnsyncedBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ColdDirectoryTest
{
    private static final long TERM = ColdTerm.LENGTH;

    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path dir;

    @Test
    void shouldServeOnlyWhatLeadsUpToTheRecordingWithoutAHole() throws IOException
    {
        final ColdDirectory cold = withFiles(1_000, 1_022, 1_023, 1_024, 1_025, 1_027);

        assertEquals(1_022 * TERM, cold.startBefore(1_026 * TERM));
        assertEquals(1_022 * TERM, cold.startBefore(1_024 * TERM));
        assertEquals(1_027 * TERM, cold.startBefore(1_027 * TERM));
        assertEquals(5_000 * TERM, cold.startBefore(5_000 * TERM));
    }

    @Test
    void shouldDeleteTheOldestByAgeAndBySize() throws IOException
    {
        final ColdDirectory cold = withFiles(1_022, 1_023, 1_024, 1_025);

        assertEquals(0, cold.wanted(new Keep(Keep.UNLIMITED, 40), Long.MAX_VALUE, 0));
        assertEquals(1_023 * TERM, cold.wanted(new Keep(Keep.UNLIMITED, 39), Long.MAX_VALUE, 0));
        assertEquals(1_024 * TERM, cold.wanted(new Keep(1_000, Keep.UNLIMITED), Long.MAX_VALUE, 1_025_000));
        assertEquals(1_025 * TERM, cold.wanted(new Keep(0, 0), 1_025 * TERM, 0));
        cold.deleteBefore(1_025 * TERM);
        cold.scan();

        assertEquals(10, cold.bytes());
        assertFalse(Files.exists(cold.file(0).getParent()));
    }

    @Test
    void shouldNameEachDamagedOrMissingFile() throws IOException
    {
        final ColdDirectory cold = new ColdDirectory(dir);
        for (final int term : new int[]{0, 1, 3})
        {
            save(cold, term, 0);
        }
        final byte[] bytes = Files.readAllBytes(cold.file(0));
        Files.copy(cold.file(0), cold.file(4 * TERM));
        Files.write(cold.file(5 * TERM), Arrays.copyOf(bytes, bytes.length - 1));
        bytes[bytes.length / 2] ^= 1;
        Files.write(cold.file(0), bytes);

        assertEquals(LongStream.of(0, 2, 4, 5).mapToObj((term) -> cold.file(term * TERM)).toList(),
            ColdDirectory.check(dir, (step, done, total) -> {}).faults().stream().map(Fault::file).toList());
    }

    @Test
    void shouldShareAFileWithAnotherNodeAndKeepOneThatDiffers() throws IOException
    {
        final ColdDirectory cold = new ColdDirectory(dir);
        save(cold, 0, 0);
        save(cold, 0, 0);
        assertEquals(List.of(), warnings);

        save(cold, 0, 1);

        assertEquals(1, warnings.size());
        assertEquals(2, cold.file(0).getParent().toFile().list().length);
    }

    @Test
    void shouldNotCopyADamagedRecording() throws IOException
    {
        try (ColdTerm term = new ColdTerm())
        {
            final Path segment = segment(7, 0);

            assertEquals(segment,
                assertThrows(FaultException.class, () -> term.readRecorded(segment, 0, 8 * TERM)).fault().file());
        }
    }

    @Test
    void shouldSyncALargeFileInSteps() throws IOException
    {
        final Path file = dir.resolve("draft");
        final byte[] noise = new byte[2 * DiskPace.STEP_BYTES];
        new Random(1).nextBytes(noise);
        try (ColdTerm term = new ColdTerm(); UnsyncedBytes unsynced = new UnsyncedBytes())
        {
            term.frames().putBytes(0, noise);
            term.writeCold(file);

            assertEquals(DiskPace.STEP_BYTES, unsynced.atFirstSyncOf(file));
            assertTrue(term.isIn(file));
        }
    }

    private void save(final ColdDirectory cold, final int number, final long content) throws IOException
    {
        try (ColdTerm term = new ColdTerm())
        {
            term.readRecorded(segment(number, content), 0, number * TERM);
            cold.save(term, number * TERM, FileTime.fromMillis(0), 0, warnings::add);
        }
    }

    // One message, and padding whose session is another one each time.
    private Path segment(final int number, final long content) throws IOException
    {
        final byte[] bytes = new byte[ColdTerm.LENGTH];
        final DataHeaderFlyweight frame = new DataHeaderFlyweight();
        frame.wrap(bytes);
        frame.putLong(32, content);
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes, 32, 32);
        frame.termId(number).sessionId((int)checksum.getValue()).frameLength(64)
            .headerType(DataHeaderFlyweight.HDR_TYPE_DATA).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS);
        frame.wrap(bytes, 64, 32);
        frame.termId(number).termOffset(64).sessionId((int)System.nanoTime()).frameLength(ColdTerm.LENGTH - 64);
        return Files.write(dir.resolve("segment"), bytes);
    }

    // Each has ten bytes, and its number is its second.
    private ColdDirectory withFiles(final long... terms) throws IOException
    {
        final ColdDirectory cold = new ColdDirectory(dir);
        for (final long term : terms)
        {
            Files.createDirectories(cold.file(term * TERM).getParent());
            Files.setLastModifiedTime(
                Files.write(cold.file(term * TERM), new byte[10]), FileTime.fromMillis(term * 1_000));
        }
        cold.scan();
        return cold;
    }
}
