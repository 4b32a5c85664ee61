package io.gavel.cluster.storage;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.RecordingLog;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.StoppedVenue;
import io.gavel.cluster.TestCluster;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/**
 * A byte that is changed in what a node would load is refused, or changes nothing of what it loads: never is another
 * state loaded. Run again with another seed by {@code -Dgavel.test.seed=N}.
 */
@Tag("slow")
@Timeout(180)
class StartCheckTest
{
    private static final Map<Integer, Path> RESTARTED = new HashMap<>();
    private static final long SEED = Long.getLong("gavel.test.seed", 15_485_863L);

    @TempDir
    private static Path dir;

    private static Path killed;
    private static Path stopped;
    private static State expected;

    private final Random random = new Random(SEED);
    private int flips = 30;
    private int refused;
    private int harmless;

    /** What a node would have in memory once it has loaded its files. */
    private record State(long hash, long eventSeq, long position)
    {
    }

    @BeforeAll
    static void runVenues() throws IOException
    {
        System.out.println("seed " + SEED);
        killed = StoppedVenue.kill(dir, SEED);
        expected = load(killed);
        StoppedVenue.run(dir.resolve("stopped"), 1, SEED);
        stopped = dir.resolve("stopped/node0");
    }

    // As a node loads: the newest snapshot by its recording log, and the log behind it, unchecked where it can be.
    private static State load(final Path node)
    {
        final NodeStorage storage = NodeStorage.read(NodeFiles.ofLocked(node));
        final RecordingLogFile.Snapshot snapshot = storage.newestSnapshot();
        final Replay replay = new Replay((first, last, position, buffer, offset, length) ->
        {
        }, NodeBuild.newestBehaviour());
        long from = 0;
        if (null != snapshot)
        {
            storage.snapshots().read(snapshot, replay);
            from = snapshot.logPosition();
            replay.begin(from);
        }
        try (RaftLog log = storage.openLog(from, Long.MAX_VALUE, (fault) ->
        {
            throw new FaultException(fault);
        }))
        {
            int entries = 0;
            while (log.next(replay))
            {
                entries++;
            }
            assertTrue(entries > 0);
        }
        return new State(replay.exchange().stateHash(), replay.eventSeq(), replay.position());
    }

    private void flip(final Path node, final Path file, final long offset, final int mask) throws IOException
    {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw"))
        {
            bytes.seek(offset);
            final int before = bytes.read();
            bytes.seek(offset);
            bytes.write(before ^ mask);
            try
            {
                check(node, file, offset, mask);
            }
            finally
            {
                bytes.seek(offset);
                bytes.write(before);
            }
        }
    }

    private void check(final Path node, final Path file, final long offset, final int mask)
    {
        try
        {
            StartCheck.run(NodeFiles.ofLocked(node));
        }
        catch (final FaultException e)
        {
            refused++;
            return;
        }
        harmless++;
        assertEquals(expected, load(node), () -> "a state that is wrong, after " + file + " was changed at offset " +
            offset + " by " + mask + "; seed " + SEED);
    }

    private void checkCounts(final int refusedMin)
    {
        System.out.println("refused " + refused + ", harmless " + harmless);
        assertTrue(refused >= refusedMin, "refused only " + refused + " of " + (refused + harmless));
        refused = 0;
        harmless = 0;
    }

    private int mask()
    {
        return 0 == random.nextInt(2) ? 1 << random.nextInt(8) : 1 + random.nextInt(255);
    }

    @Test
    void shouldNameTheFileOfARecordingThatIsEmpty()
    {
        final NodeFiles files = NodeFiles.ofLocked(stopped);
        final NodeStorage storage = NodeStorage.read(files);
        final Recording recording = storage.catalog().find(storage.newestSnapshot().service().recordingId());
        final long start = recording.startPosition();

        try (MessageReader nothing =
            new MessageReader(files, recording, start, start, (fault) -> fail(fault::toString)))
        {
            assertFalse(nothing.next());
            assertEquals(nothing.file(), nothing.faultHere("the begin of a snapshot", "nothing").file());
        }
    }

    @Test
    void shouldAcceptWhatANodeHasWritten()
    {
        for (final Path node : new Path[]{ killed, stopped })
        {
            final StartCheck.Result result = StartCheck.run(NodeFiles.ofLocked(node));
            assertTrue(result.snapshotPosition() > 0 && result.logTo() > result.logFrom(), result::toString);
        }
        assertEquals(new StartCheck.Result(-1, 0, 0, 0, false),
            StartCheck.run(NodeFiles.ofLocked(dir.resolve("blank"))));
    }

    @Test
    void shouldRefuseEveryByteOfTheRecordingLogOrLoadTheSame() throws IOException
    {
        flipTheRecordingLog(5);
    }

    @Test
    @Tag("long")
    void shouldRefuseEveryByteOfTheRecordingLogOrLoadTheSameAtLength() throws IOException
    {
        flipTheRecordingLog(1);
    }

    private void flipTheRecordingLog(final int stride) throws IOException
    {
        final Path file = NodeFiles.ofLocked(killed).recordingLog();
        final long size = Files.size(file);
        for (long offset = 0; offset < size; offset += stride)
        {
            flip(killed, file, offset, mask());
        }
        checkCounts((int)size / 3 / stride);
    }

    @Test
    void shouldRefuseBytesOfTheCatalogOrLoadTheSame() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(killed);
        int end = 0;
        for (final Recording recording : ArchiveCatalog.read(files).recordings())
        {
            end = Math.max(end, recording.descriptorOffset() + 256);
        }
        for (int i = 0; i < flips; i++)
        {
            flip(killed, files.catalog(), random.nextInt(end), mask());
        }
        checkCounts(flips / 2);
    }

    @Test
    void shouldRefuseBytesOfTheSnapshotThatWouldBeLoaded() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(killed);
        final NodeStorage storage = NodeStorage.read(files);
        for (final RecordingLogFile.Entry entry : new RecordingLogFile.Entry[]{
            storage.newestSnapshot().service(), storage.newestSnapshot().consensusModule() })
        {
            final Recording recording = storage.catalog().find(entry.recordingId());
            final Path file = files.archive().resolve(recording.segmentFile(0));
            for (int i = 0; i < flips; i++)
            {
                flip(killed, file, random.nextInt((int)recording.stopPosition()), mask());
            }
        }
        checkCounts(flips);
    }

    @Test
    void shouldRefuseBytesOfTheLogBehindTheSnapshotOrLoadTheSame() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(killed);
        final NodeStorage storage = NodeStorage.read(files);
        final long from = storage.newestSnapshot().logPosition();
        final Path file = files.archive().resolve(storage.log().segmentFile(0));
        for (int i = 0; i < flips; i++)
        {
            flip(killed, file, from + random.nextInt((int)(expected.position() - from)), mask());
        }
        // The bytes of a frame's length, on which all else depends, and which no checksum covers.
        try (FrameReader frames = new FrameReader(files.archive(), storage.log(), from, Long.MAX_VALUE, (fault) ->
        {
            throw new FaultException(fault);
        }))
        {
            for (int i = 0; i < flips / 2 && frames.next(); i++)
            {
                flip(killed, file, frames.framePosition(), 1 << i % 5);
                flip(killed, file, frames.framePosition() + 1, mask());
            }
        }
        checkCounts(flips / 2);
    }

    @Test
    @Tag("long")
    void shouldRefuseManyMoreBytesOrLoadTheSame() throws IOException
    {
        flips = 120;
        shouldRefuseBytesOfTheCatalogOrLoadTheSame();
        shouldRefuseBytesOfTheSnapshotThatWouldBeLoaded();
        shouldRefuseBytesOfTheLogBehindTheSnapshotOrLoadTheSame();
    }

    @Test
    void shouldAllowTheTornEndOfAKilledProcess() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(killed);
        final Recording log = NodeStorage.read(files).log();
        assertEquals(AeronArchive.NULL_POSITION, log.stopPosition());
        final Path file = files.archive().resolve(log.segmentFile(0));
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw"))
        {
            // A frame of which the first page came to the disk.
            final byte[] frame = new byte[256];
            bytes.seek(expected.position() - 32 - 128);
            bytes.readFully(frame, 0, 128);
            final ByteBuffer header = ByteBuffer.wrap(frame).order(ByteOrder.LITTLE_ENDIAN);
            header.clear();
            header.putInt(0, 1_400).put(4, (byte)0).put(5, (byte)0xC0).putShort(6, (short)1)
                .putInt(8, (int)expected.position()).putInt(12, 77).putInt(16, log.streamId())
                .putInt(20, log.initialTermId()).putLong(24, 0);
            bytes.seek(expected.position());
            bytes.write(frame);
            assertEquals(expected.position(), StartCheck.run(files).logTo());
            // Something behind it: it was not torn.
            bytes.seek(expected.position() + 8_192);
            bytes.write(1);
            assertThrows(FaultException.class, () -> StartCheck.run(files));
            bytes.seek(expected.position() + 8_192);
            bytes.write(0);
            bytes.seek(expected.position());
            bytes.write(new byte[256]);
        }
        assertEquals(expected, load(killed));
    }

    @Test
    void shouldAllowTheTermsThatAKilledProcessHadNotWrittenDownYet() throws IOException
    {
        // A node that catches up records the log before it writes into its recording log which terms are there.
        final NodeFiles files = NodeFiles.ofLocked(restarted("terms", 3));
        final StartCheck.Result whole = StartCheck.run(files);
        invalidateTerm(files, 2);
        assertEquals(whole, StartCheck.run(files));
        invalidateTerm(files, 1);
        assertEquals(whole, StartCheck.run(files));
    }

    @Test
    void shouldRefuseALogOfWhichATermBeforeOthersIsMissing() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(restarted("lost", 2));
        StartCheck.run(files);
        invalidateTerm(files, 0);
        assertThrows(FaultException.class, () -> StartCheck.run(files));
    }

    private static void invalidateTerm(final NodeFiles files, final long leadershipTermId) throws IOException
    {
        final RecordingLogFile.Entry term = RecordingLogFile.read(files).term(leadershipTermId);
        try (RandomAccessFile bytes = new RandomAccessFile(files.recordingLog().toFile(), "rw"))
        {
            // The highest bit of the type, as Aeron's RecordingLog sets it.
            final long typeEnd = term.offset() + RecordingLog.ENTRY_TYPE_OFFSET + Integer.BYTES - 1;
            bytes.seek(typeEnd);
            final int before = bytes.read();
            bytes.seek(typeEnd);
            bytes.write(before | 0x80);
        }
    }

    @Test
    void shouldAllowTheTermsOfElectionsThatCameToNothing() throws IOException
    {
        final Path node = dir.resolve("nothing");
        StoppedVenue.copy(killed, node);
        final NodeFiles files = NodeFiles.ofLocked(node);
        final StartCheck.Result whole = StartCheck.run(files);
        final long end = whole.logTo();
        try (RecordingLog log = new RecordingLog(files.cluster().toFile(), false))
        {
            final RecordingLog.Entry last = log.findLastTerm();
            final long termId = last.leadershipTermId;
            // Elected with a command that the next leader has not: it is cut off, and the term ends before it began.
            log.appendTerm(last.recordingId, termId + 1, end + 160, last.timestamp);
            log.commitLogPosition(termId + 1, end);
            log.appendTerm(last.recordingId, termId + 2, end, last.timestamp);
            // A leader of an older term has more of the log than this node had when it voted.
            log.appendTerm(last.recordingId, termId + 3, end - 320, last.timestamp);
        }
        assertEquals(whole, StartCheck.run(files));
        assertEquals(expected, load(node));
        assertEquals(List.of(), LogAudit.runOn(List.of(node, killed), ReadingProgress.NONE).faults());
    }

    @Test
    void shouldAllowATermThatTheLogHasElsewhere() throws IOException
    {
        final Path node = restarted("elsewhere", 3);
        final NodeFiles files = NodeFiles.ofLocked(node);
        final StartCheck.Result whole = StartCheck.run(files);
        final List<RecordingLogFile.Entry> terms = RecordingLogFile.read(files).terms();
        for (final int moved : new int[]{ -64, 224 })
        {
            final long base = terms.get(2).termBaseLogPosition() + moved;
            write(files, terms.get(2), RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, base);
            write(files, terms.get(1), RecordingLog.LOG_POSITION_OFFSET, base);
            assertEquals(whole, StartCheck.run(files));
            assertEquals(List.of(), LogAudit.runOn(List.of(node), ReadingProgress.NONE).faults());
        }
    }

    @Test
    void shouldRefuseATermThatNoElectionLedTo() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(restarted("forged", 3));
        final List<RecordingLogFile.Entry> terms = RecordingLogFile.read(files).terms();
        for (int term = 0; term < terms.size(); term++)
        {
            for (final long forged : new long[]{ 3, 4, 1L << 40 })
            {
                write(files, terms.get(term), RecordingLog.LEADERSHIP_TERM_ID_OFFSET, forged);
                assertThrows(FaultException.class, () -> StartCheck.run(files), "term " + term + " as " + forged);
                write(files, terms.get(term), RecordingLog.LEADERSHIP_TERM_ID_OFFSET, term);
            }
        }
        StartCheck.run(files);
    }

    /** A copy for one test. */
    private static Path restarted(final String name, final int terms) throws IOException
    {
        if (!RESTARTED.containsKey(terms))
        {
            RESTARTED.put(terms, restart(terms));
        }
        StoppedVenue.copy(RESTARTED.get(terms), dir.resolve(name));
        return dir.resolve(name);
    }

    private static Path restart(final int terms) throws IOException
    {
        try (TestCluster cluster = TestCluster.stopped(1))
        {
            for (int term = 0; term < terms; term++)
            {
                cluster.start(0);
                cluster.awaitLeader();
                cluster.stopAsIfKilled(0);
            }
            StoppedVenue.copy(cluster.dataDir(0), dir.resolve("restarted" + terms));
            return dir.resolve("restarted" + terms);
        }
    }

    private static void write(
        final NodeFiles files, final RecordingLogFile.Entry entry, final int field, final long value) throws IOException
    {
        try (RandomAccessFile bytes = new RandomAccessFile(files.recordingLog().toFile(), "rw"))
        {
            bytes.seek(entry.offset() + field);
            bytes.writeLong(Long.reverseBytes(value));
        }
    }

    @Test
    void shouldSayWhichFileAndByteAndWhatItExpected() throws IOException
    {
        final NodeFiles files = NodeFiles.ofLocked(stopped);
        final NodeStorage storage = NodeStorage.read(files);
        final Recording recording = storage.catalog().find(storage.newestSnapshot().service().recordingId());
        final Path file = files.archive().resolve(recording.segmentFile(0));
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw"))
        {
            bytes.seek(40);
            final int before = bytes.read();
            bytes.seek(40);
            bytes.write(before ^ 1);
            final FaultException refused = assertThrows(FaultException.class, () -> StartCheck.run(files));
            bytes.seek(40);
            bytes.write(before);
            assertTrue(refused.getMessage().matches(Pattern.quote(file.toString()) +
                " at offset 0: expected a frame with CRC-32C [0-9a-f]{8} \\(position 0 of recording [0-9]+\\), " +
                "found [0-9a-f]{8}"), refused.getMessage());
        }
    }
}
