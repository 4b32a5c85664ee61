package io.gavel.cluster.backup;

import io.gavel.cluster.VenueCopy;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.Seat;
import io.gavel.cluster.storage.ReadingProgress;
import io.gavel.venue.ConsumerPlace;
import org.agrona.CloseHelper;

import io.gavel.venue.Members;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** A {@link Backup} on a node's disk, from which the node's data directory is made when the node gets its seat. */
public final class NodeCopy implements VenueCopy
{
    private RebuiltDirectory directory;
    private Members source;
    private volatile Backup backup;
    private volatile Figures last = new Figures(0, 0, -1, -1, "it is starting");

    /** The name under which the nodes keep what the copy of a node at this address lacks. */
    public static String consumerName(final String address)
    {
        final String name = "copy-" + address.replace(':', '-');
        return name.substring(0, Math.min(name.length(), ConsumerPlace.NAME_LENGTH_MAX));
    }

    @Override
    public void start(final NodeContext node, final PrintStream out) throws IOException
    {
        source = node.copiesFrom();
        directory = RebuiltDirectory.open(node.dataDir().toPath());
        backup = Backup.launch(new BackupContext().members(node.copiesFrom()).dir(directory.copy().toFile())
            .nodeKey(node.nodeKeys()).host(node.node().host()).followsAnyNode(true)
            .queryInterval(Duration.ofSeconds(1)).retention(node.retention().limits())
            .consumer(consumerName(node.node().address())).out(out));
    }

    @Override
    public synchronized Figures figures()
    {
        if (null != backup)
        {
            final BackupStatus status = backup.status();
            final List<Long> snapshots = status.snapshotPositions();
            last = new Figures(status.logPosition(), status.eventPosition(),
                snapshots.isEmpty() ? -1 : snapshots.get(snapshots.size() - 1), -1, status.followedNode() >= 0 ? "" :
                "it is looking for a node" + (status.lastFailure().isEmpty() ? "" : ": " + status.lastFailure()));
        }
        return last;
    }

    @Override
    public Throwable failure()
    {
        final Backup running = backup;
        return null == running ? null : running.failure();
    }

    @Override
    public void prepare(final boolean beginsEpoch) throws IOException
    {
        stopCopying();
        onMade(beginsEpoch ? restore(false) :
            Restore.rebuild(directory.copy(), directory.rebuilt(), ReadingProgress.NONE));
    }

    @Override
    public void prepareClosed() throws IOException
    {
        stopCopying();
        onMade(restore(true));
    }

    private RestoreResult restore(final boolean closes) throws IOException
    {
        return Restore.run(directory.copy(), List.of(directory.rebuilt()), Restore.Terms.whole(closes),
            ReadingProgress.NONE, (result) -> {}, List.of(directory.copy()));
    }

    private void onMade(final RestoreResult made)
    {
        last = new Figures(made.logPosition(), made.eventPosition(), made.snapshotPosition(), made.eventSeq(), "");
    }

    @Override
    public void publish(final Seat seat, final boolean isInDoubt) throws IOException
    {
        final boolean isOfFormerRegion = source.nodes().stream().allMatch((node) -> seat.members().idOf(node) < 0);
        if (isOfFormerRegion && seat.logFloor() > 0 && last.logPosition() > seat.logFloor())
        {
            // It has missed the promotion. The others have gone on from the floor, with the same numbers of terms.
            Restore.rebuild(directory.copy(), directory.rebuilt(), seat.logFloor(), ReadingProgress.NONE);
        }
        seat.store(directory.rebuilt());
        directory.publish(isInDoubt);
    }

    private void stopCopying()
    {
        final Backup running;
        synchronized (this)
        {
            running = backup;
            backup = null;
        }
        CloseHelper.close(running);
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(this::stopCopying, directory);
    }
}
