package io.gavel.chaos.drill.catalog;

import io.aeron.cluster.RecordingLog;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.Recording;
import io.gavel.cluster.storage.RecordingLogFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;

/** Files that are not as a node wrote them: refused, and never loaded. */
final class FlippedByte
{
    private static final Duration REFUSAL_PATIENCE = Duration.ofSeconds(60);
    private static final int FRAME_HEADER = 32;
    private static final int[] FIELDS = {
        RecordingLog.RECORDING_ID_OFFSET, RecordingLog.LEADERSHIP_TERM_ID_OFFSET,
        RecordingLog.TERM_BASE_LOG_POSITION_OFFSET, RecordingLog.LOG_POSITION_OFFSET
    };

    private FlippedByte()
    {
    }

    /** One byte of one file. */
    record Target(Path file, long offset)
    {
    }

    /**
     * Chooses a byte of a message. Of a frame's header some bytes mean nothing, and the last frame may be one that a
     * dying process left unfinished, which is cut off and not refused.
     */
    static Target target(final List<NodeStorage.Place> places, final SplittableRandom random)
    {
        final NodeStorage.Place place = places.get(random.nextInt(Math.max(1, places.size() - 1)));
        return new Target(place.file(), place.offset() + FRAME_HEADER + random.nextInt(place.length() - FRAME_HEADER));
    }

    /**
     * A node is ended under load, one byte of what it would load is changed, and it is started: it refuses, says which
     * byte of which file, and loads nothing. The byte is put back, and the node comes back. The others trade all the
     * while.
     */
    static void run(final DrillStage stage, final BiFunction<NodeStorage, SplittableRandom, Target> choice)
        throws Exception
    {
        Snapshots.ask(stage).awaitOnEveryNode(stage);
        stage.awaitAnswers(200);
        final int node = stage.anyFollower();
        stage.fault("SIGTERM of node " + node + ", a follower");
        stage.endNode(node);
        stage.awaitNewAnswer();
        final Target target;
        try (NodeFiles files = NodeFiles.open(stage.venue().nodeData(node)))
        {
            target = choice.apply(NodeStorage.read(files), stage.random());
        }
        final int mask = 1 + stage.random().nextInt(255);
        flip(target, mask);
        stage.fault("byte " + target.offset + " of " + target.file + " xor " + mask);
        stage.startNode(node);
        stage.expectEndOf(node);
        awaitRefusal(stage, node, target);
        stage.awaitNewAnswer();
        flip(target, mask);
        stage.progress("put the byte back");
        stage.bringBack(node);
        stage.awaitAnswers(100);
    }

    private static void awaitRefusal(final DrillStage stage, final int node, final Target target)
        throws InterruptedException
    {
        if (!stage.hasEndedWithin(node, REFUSAL_PATIENCE))
        {
            throw new IllegalStateException("node " + node + " runs though byte " + target.offset + " of " +
                target.file + " was changed");
        }
        final String obituary = String.join("; ", stage.venue().obituaries());
        stage.progress(obituary);
        stage.check(obituary.contains("status 3") && obituary.contains("its files are corrupt, and none was loaded: " +
            target.file), "expected node " + node + " to refuse " + target.file + " with status 3, found: " + obituary);
    }

    private static void flip(final Target target, final int mask) throws IOException
    {
        try (RandomAccessFile bytes = new RandomAccessFile(target.file.toFile(), "rw"))
        {
            bytes.seek(target.offset);
            final int value = bytes.read();
            bytes.seek(target.offset);
            bytes.write(value ^ mask);
        }
    }

    /** A byte of the newest snapshot. */
    static Target inSnapshot(final NodeStorage storage, final SplittableRandom random)
    {
        final Recording recording = storage.catalog().find(storage.newestSnapshot().service().recordingId());
        return target(storage.places(recording, recording.startPosition()), random);
    }

    /** A byte of the log behind the newest snapshot. */
    static Target inLog(final NodeStorage storage, final SplittableRandom random)
    {
        return target(storage.places(storage.log(), storage.newestSnapshot().logPosition()), random);
    }

    /** A byte of the recording log. */
    static Target inRecordingLog(final NodeStorage storage, final SplittableRandom random)
    {
        // Of the entry by which the node finds its snapshot; each byte of these numbers counts.
        final RecordingLogFile.Entry entry = storage.newestSnapshot().consensusModule();
        return new Target(storage.recordingLog().file(),
            entry.offset() + FIELDS[random.nextInt(FIELDS.length)] + random.nextInt(Long.BYTES));
    }
}
