package io.gavel.ops.watch;

import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out whether all nodes have taken a snapshot that an operator asked for. */
public final class NewSnapshot
{
    private static final long POLL_MS = 100;

    private NewSnapshot()
    {
    }

    /** What the nodes say once all have taken a snapshot that was asked for, or when the time is over. */
    public static VenueStatus await(final VenueStatus before, final Duration timeout)
        throws InterruptedException
    {
        return new Patience(timeout, POLL_MS)
            .poll(() -> VenueStatus.ask(before.members(), null), after -> isTaken(before.nodes(), after.nodes()));
    }

    /**
     * On every node: one more snapshot than before, and all of them at one position of the log. That is behind all that
     * was committed before, as an older snapshot may still have been written.
     */
    public static boolean isTaken(
        final List<Optional<NodeStatus>> before, final List<Optional<NodeStatus>> after)
    {
        final long committed =
            before.stream().flatMap(Optional::stream).mapToLong(NodeStatus::commitPosition).max().orElse(0);
        for (int i = 0; i < after.size(); i++)
        {
            if (after.get(i).isEmpty() || after.get(0).isEmpty() ||
                after.get(i).get().snapshotCount() <= before.get(i).orElseThrow().snapshotCount() ||
                after.get(i).get().snapshotLogPosition() <= committed ||
                after.get(i).get().snapshotLogPosition() != after.get(0).get().snapshotLogPosition())
            {
                return false;
            }
        }
        return true;
    }
}
