package io.gavel.ops.carry;

import io.gavel.cluster.backup.Restore;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeLock;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.cluster.storage.Replay;
import io.gavel.cluster.storage.StartCheck;
import io.gavel.engine.Exchange;
import io.gavel.engine.rule.Behaviour;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Carries a directory over: checks that its snapshot is final, rewrites it, compares the result, and publishes it. */
final class Upgrade
{
    private final OldDirectory from;
    private final ReadingProgress progress;
    private final List<String> notes = new ArrayList<>();

    /** The state as it was read back from the new files, and what differs from the old venue. */
    record Result(Exchange exchange, long logPosition, long oldEventSeq, List<String> notes)
    {
    }

    Upgrade(final OldDirectory from, final ReadingProgress progress)
    {
        this.from = from;
        this.progress = progress;
    }

    Result run(final Path to) throws IOException
    {
        final List<NodeLock> locks = new ArrayList<>();
        try
        {
            from.nodes().forEach(dir -> locks.add(NodeLock.shared(dir)));
            return carry(from.nodes().stream().map(NodeFiles::ofLocked).map(OldNode::new).toList(), to);
        }
        finally
        {
            locks.forEach(NodeLock::close);
        }
    }

    private Result carry(final List<OldNode> nodes, final Path to) throws IOException
    {
        final OldNode old = withFinalSnapshot(nodes);
        final AssetMap assets = new AssetMap(old, notes::add);
        final EventHistory events = new EventHistory(old, assets);
        nodes.forEach(events::checkNothingFollows);
        try (Staging staging = new Staging(to))
        {
            try (NewNode seed = new NewNode(staging.seed(), old))
            {
                seed.writeEvents(output -> events.write(output, progress));
                seed.writeState(new StateTranslator(assets, events).translate(old, notes::add));
            }
            final List<Path> made = from.nodesIn(staging.result());
            Restore.run(staging.seed(), made, Long.MAX_VALUE, Long.MAX_VALUE, progress);
            final Exchange exchange = readBack(made.get(0));
            Comparison.check(old, assets, exchange.venue());
            from.copyConfigurations(staging.result(), to);
            staging.publish();
            return new Result(exchange, old.snapshotPosition(), events.snapshotSeq(), notes);
        }
    }

    private static OldNode withFinalSnapshot(final List<OldNode> nodes)
    {
        final OldNode newest = Collections.max(nodes, Comparator.comparingLong(OldNode::snapshotPosition));
        if (newest.snapshotPosition() < 0)
        {
            throw new NoFinalSnapshot("the old venue has no snapshot");
        }
        for (final OldNode node : nodes)
        {
            final long commands = node.commandsBehind(newest.snapshotPosition());
            if (commands > 0)
            {
                throw new NoFinalSnapshot("trading went on behind the newest snapshot: " + node.dir() + " has " +
                    commands + " command(s) after log position " + newest.snapshotPosition());
            }
        }
        return newest;
    }

    static Exchange readBack(final Path node)
    {
        try (NodeFiles files = NodeFiles.open(node))
        {
            final Replay state = new Replay((first, last, position, buffer, offset, length) -> {}, Behaviour.FIRST);
            StartCheck.run(files, state);
            return state.exchange();
        }
    }
}
