package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.DrillStage;
import io.gavel.cluster.backup.BackupStatus;
import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.backup.RestoreResult;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.ops.watch.StateHash;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Three nodes are killed under load and their directories taken away; a venue is restored from the backup. */
final class BackupRestore
{
    private BackupRestore()
    {
    }

    static void run(final DrillStage stage) throws Exception
    {
        try (FollowedVenue followed = new FollowedVenue(stage))
        {
            followed.awaitAnswers(200);
            followed.takeSnapshot();
            followed.awaitAnswers(200);
            stage.fault("kill -9 of all three nodes of the venue with the backup, and their directories taken away");
            for (int i = 0; i < 3; i++)
            {
                followed.venue().killNode(i);
                Files.move(followed.venue().nodeData(i), gone(followed, i));
            }
            final long lostNs = System.nanoTime();
            final BackupStatus backup = followed.endBackup();
            stage.check(backup.snapshotPositions().size() > 0, "the backup holds no snapshot");
            final RestoreResult result = Restore.run(followed.backupDir(),
                IntStream.range(0, 3).mapToObj(followed.venue()::nodeData).toList(), Long.MAX_VALUE, Long.MAX_VALUE,
                ReadingProgress.NONE);
            stage.progress("restored: log position " + result.logPosition() + ", event " + result.eventSeq() +
                ", state hash " + result.stateHash());
            stage.check(result.logPosition() >= backup.logPosition(), "restored up to log position " +
                result.logPosition() + ", the backup had " + backup.logPosition());
            for (int i = 0; i < 3; i++)
            {
                followed.venue().restartNode(i);
            }
            // Of the venue that trades along; what the restored one answers is checked behind it.
            stage.awaitNewAnswer();
            final StateHash after = followed.tradeAnew();
            stage.progress("recovery time: " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - lostNs) +
                " ms from the loss of the nodes until the restored venue had traded");
            stage.progress("trading goes on: " + after.line());
            stage.check(after.eventSeq() > result.eventSeq(), "events went on from " + result.eventSeq() + " to " +
                after.eventSeq());
            stage.count(followed.lostEvents());
            compareWithOriginals(stage, followed, result);
            final long lastEventSeq = lastEventSeq(followed);
            stage.progress("recovery point: the backup lacked " + (lastEventSeq - result.eventSeq()) + " of the " +
                lastEventSeq + " events that the longest log leads to");
            followed.discard();
        }
    }

    private static long lastEventSeq(final FollowedVenue followed) throws Exception
    {
        long last = 0;
        for (int i = 0; i < 3; i++)
        {
            last = Math.max(last, Restore.run(gone(followed, i),
                List.of(followed.venue().directory().resolve("whole" + i)), Long.MAX_VALUE, Long.MAX_VALUE,
                ReadingProgress.NONE).eventSeq());
        }
        return last;
    }

    private static Path gone(final FollowedVenue followed, final int nodeId)
    {
        return followed.venue().directory().resolve("gone" + nodeId);
    }

    // What the originals had at the backup's position: their own logs say so, up to there.
    private static void compareWithOriginals(
        final DrillStage stage, final FollowedVenue followed, final RestoreResult restored) throws Exception
    {
        for (int i = 0; i < 3; i++)
        {
            final RestoreResult original = Restore.run(gone(followed, i),
                List.of(followed.venue().directory().resolve("original" + i)), restored.logPosition(), Long.MAX_VALUE,
                ReadingProgress.NONE);
            if (original.logPosition() < restored.logPosition())
            {
                // A node that was behind when it was killed never was there.
                stage.progress("node " + i + " was at log position " + original.logPosition());
                continue;
            }
            stage.check(original.stateHash().equals(restored.stateHash()) &&
                original.eventSeq() == restored.eventSeq() && original.eventPosition() == restored.eventPosition(),
                "node " + i + " had state hash " + original.stateHash() + " and event " + original.eventSeq() +
                " at log position " + original.logPosition() + ", restored: " + restored.stateHash() + " and " +
                restored.eventSeq());
        }
    }
}
