package io.gavel.ops.status;

import io.gavel.ops.cli.Output;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.watch.NewSnapshot;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class SnapshotCommandTest
{
    @Test
    void shouldNotTakeASnapshotThatWasStillWrittenForItsOwn()
    {
        final List<Optional<NodeStatus>> before = node(1, 100, 900);

        assertFalse(NewSnapshot.isTaken(before, node(2, 800, 1_000)));
        assertTrue(NewSnapshot.isTaken(before, node(3, 1_000, 1_000)));
    }

    private static List<Optional<NodeStatus>> node(final int snapshots, final long newestAt, final long committed)
    {
        return List.of(Optional.of(new NodeStatus(Output.object().put("snapshotCount", snapshots)
            .put("snapshotLogPosition", newestAt).put("commitPosition", committed))));
    }
}
