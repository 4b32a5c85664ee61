package io.gavel.cluster;

import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.cluster.client.ClusterException;
import io.aeron.driver.exceptions.InvalidChannelException;
import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.gavel.cluster.backup.StagedNode;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeErrorsTest
{
    private static final String CUT_AMID_AN_ENTRY =
        "response for correlationId=7, error: 184000 position not aligned to a data header";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final NodeErrors errors = new NodeErrors(
        "node 0", new PrintStream(out, true, StandardCharsets.UTF_8), () ->
        {
        });

    @Test
    void shouldFailWhenAPauseHasTimedOutAClient()
    {
        final Exception timeout = new ConductorServiceTimeoutException("service interval exceeded");
        errors.onError(timeout);
        assertEquals(timeout, errors.failure());
    }

    @Test
    void shouldOnlyWarnOfAMemberWhoseNameDoesNotResolve()
    {
        errors.onError(new InvalidChannelException(new UnknownHostException("gavel-2.gavel")));
        assertEquals("gavel-2.gavel", lastPart());
        assertEquals(0, errors.count());
    }

    @Test
    void shouldOnlyWarnOfAFollowerThatAsksTooSoonAgainToCatchUp()
    {
        final String clash = "existing publication has clashing sessionId=322704468 for streamId=100 channel=" +
            "aeron:udp?endpoint=127.0.0.1:9013|session-id=322704468|linger=0ns|alias=";
        errors.onError(new InvalidChannelException(clash + "catchup-followerId-1|eos=false"));
        errors.onError(new ArchiveException("failed to create replay publication: " + clash + "catchup-followerId-1"));
        assertEquals(0, errors.count());
        errors.onError(new InvalidChannelException(clash + "log"));
        assertEquals(1, errors.count());
    }

    @Test
    void shouldOnlyWarnOfACopyOfTheLogThatIsWholeAndEndsLate()
    {
        errors.onError(new ClusterException("log replication failed to stop"));
        assertEquals(0, errors.count());
        errors.onError(new ClusterException("unexpected stop position for replication"));
        assertEquals(1, errors.count());
    }

    @Test
    void shouldOnlyWarnOfAReplayWhoseCallerHasGivenUp()
    {
        final String abandoned = "no connection established for replayChannel=aeron:udp?endpoint=127.0.0.1:39245";
        errors.onError(new ArchiveException(abandoned + ", replayStreamId=100, recordingId=1"));
        errors.onError(new ArchiveException("stream closed before replay complete, recordingId=1"));
        assertEquals(0, errors.count());
        errors.onError(new ArchiveException("recording segment not found, alias=" + abandoned));
        assertEquals(1, errors.count());
    }

    @Test
    void shouldSayThatTheDiskIsFullWhereTheErrorDoesNot()
    {
        final long[] usableBytes = { 1 << 20 };
        final NodeErrors watching = new NodeErrors(
            "node 0", new PrintStream(out, true, StandardCharsets.UTF_8), () ->
            {
            }, () -> usableBytes[0]);
        watching.onError(new IllegalStateException("the archive stopped recording"));
        assertEquals("the archive stopped recording", lastPart());
        usableBytes[0] = 0;
        watching.fail(new IllegalStateException("the archive stopped recording"));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());
    }

    @Test
    void shouldSayWhatToDoWhereTheDiskIsFull()
    {
        errors.fail(new AgentTerminationException(
            new ArchiveException("low storage", ArchiveException.STORAGE_SPACE)));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());

        out.reset();
        errors.onError(new RuntimeException(new IOException("No space left on device")));
        assertEquals("free space on the disk of gavel.data.dir, then start the node again", lastPart());
    }

    @Test
    @Tag("slow")
    void shouldEndANodeWhoseLogCannotBeCutToTheLeaders(@TempDir final Path dir)
    {
        try (StagedNode node = new StagedNode(dir, 1 << 16))
        {
            final AeronArchive archive = node.archive();
            try (Publication log = archive.addRecordedPublication("aeron:ipc?term-length=64k", 1))
            {
                await().until(() -> log.offer(new UnsafeBuffer(new byte[100])) > 0);
                await().ignoreException(ArchiveException.class).until(() -> archive.getRecordingPosition(0) > 0);
            }
            await().until(() -> archive.getStopPosition(0) > 0);

            errors.onError(whileCuttingTheLog(
                assertThrows(ArchiveException.class, () -> archive.truncateRecording(0, 64))));
        }
        assertTrue(errors.failure().getMessage().contains("./gavel rebuild-node"), errors.failure()::getMessage);
    }

    @Test
    void shouldEndNoNodeForWordsThatACallerChose()
    {
        errors.onError(new InvalidChannelException("endpoint=" + CUT_AMID_AN_ENTRY));
        errors.onError(new ArchiveException(CUT_AMID_AN_ENTRY));
        errors.onError(whileCuttingTheLog(
            new ArchiveException("response for correlationId=7, error: no channel " + CUT_AMID_AN_ENTRY)));
        assertNull(errors.failure());

        errors.onError(new InvalidChannelException("endpoint=No space left on device"));
        assertEquals("ERROR - endpoint=No space left on device", lastPart());
    }

    private static ArchiveException whileCuttingTheLog(final ArchiveException error)
    {
        error.setStackTrace(new StackTraceElement[]{
            new StackTraceElement("io.aeron.cluster.ConsensusModuleAgent", "truncateLogEntry", null, 0)});
        return error;
    }

    @Test
    void shouldTellAnErrorInOneLine()
    {
        errors.onError(new IllegalStateException("first line\nsecond line"));
        assertEquals("node 0 error: IllegalStateException: first line; second line", out.toString().trim());
        assertEquals(1, errors.count());
    }

    @Test
    void shouldTellAnErrorOnceAndThenHowOftenItCame()
    {
        for (int i = 0; i < 10_000; i++)
        {
            errors.onError(new IllegalStateException("no frame at position " + i));
        }
        assertEquals(10_000, errors.count());
        assertEquals(List.of("node 0 error: IllegalStateException: no frame at position 0"), lines());
        errors.tellRepeats();
        assertEquals("node 0 9999 times more: error: IllegalStateException: no frame at position #", lines().get(1));
        errors.onError(new IllegalStateException("no frame at position 7"));
        assertEquals("node 0 error: IllegalStateException: no frame at position 7", lines().get(2));
    }

    @Test
    void shouldTellNoMoreThanADiskCanBear()
    {
        for (int i = 0; i < 10_000; i++)
        {
            // In letters, as errors that differ only in their numbers count as one.
            errors.onError(new IllegalStateException(
                "hostile " + Integer.toBinaryString(i).replace('0', 'o').replace('1', 'l')));
        }
        assertEquals(NodeErrors.TOLD_MAX, lines().size());
        errors.tellRepeats();
        assertEquals("node 0 9900 times more: other errors and warnings", lines().get(NodeErrors.TOLD_MAX));
        errors.fail(new IllegalStateException("the end"));
        assertEquals("node 0 failed, stopping: IllegalStateException: the end", lines().get(NodeErrors.TOLD_MAX + 1));
    }

    private List<String> lines()
    {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private String lastPart()
    {
        final String line = out.toString(StandardCharsets.UTF_8).trim();
        return line.substring(line.lastIndexOf(": ") + 2);
    }
}
