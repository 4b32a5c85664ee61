package io.gavel.cluster.backup;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.exceptions.AeronException;
import io.gavel.cluster.backup.CopyComparison.Verdict;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.NodeStorage;
import io.gavel.cluster.storage.StorageException;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.Members;
import io.gavel.venue.ShardPage;
import java.nio.file.Files;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Keeps a copy to one history. A venue goes back at a restore, or when all its machines lose power. Once it has passed
 * the copy's end again, Aeron would append the new history to the old one. For any thread.
 */
final class HistoryGuard
{
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private final BackupContext context;
    private final Aeron aeron;
    private final Consumer<String> onFailure;
    private final NodeFiles files;
    private final AtomicBoolean hasMetDifference = new AtomicBoolean();
    private volatile boolean hasUnprovenSnapshot;

    HistoryGuard(final BackupContext context, final Aeron aeron, final Consumer<String> onFailure)
    {
        this.context = context;
        this.aeron = aeron;
        this.onFailure = onFailure;
        files = NodeFiles.ofLocked(context.dir().toPath());
    }

    /**
     * Returns if a node has all that the copy has, so that the copy may go on from it.
     *
     * @param isForLog whether the log is to go on. It would then reach snapshots that were fetched before.
     * @throws AeronException if it has not, or if that can't be found out now.
     */
    void admit(final String archiveEndpoint, final boolean isForLog)
    {
        if (!Files.exists(files.recordingLog()))
        {
            return;
        }
        final Verdict verdict = ask(archiveEndpoint, (comparison) ->
        {
            final Verdict found = comparison.run();
            hasUnprovenSnapshot |= Verdict.SAME == found && isForLog && comparison.hasUnreachedSnapshot();
            return found;
        });
        if (Verdict.DIFFERENT == verdict || Verdict.BEFORE == verdict)
        {
            hasMetDifference.set(true);
        }
        if (Verdict.SAME != verdict)
        {
            throw new AeronException("the node at " + archiveEndpoint +
                (Verdict.DIFFERENT == verdict ? " has another history than the copy" : " is behind the copy"));
        }
        if (hasUnprovenSnapshot)
        {
            throw new AeronException("the copy has a snapshot that may be of another history");
        }
    }

    /** Whether the copy can't go on until it has dropped the snapshots that its log does not reach. */
    boolean hasUnprovenSnapshot()
    {
        return hasUnprovenSnapshot;
    }

    /**
     * Whether the venue has given up something that the copy has. The nodes are asked only after one was refused for
     * that. One node proves nothing: it may have entries that were never committed, or have missed the venue's new
     * epoch. But a majority had all that the copy has, so a majority that differs has gone back.
     */
    boolean hasVenueGoneBack()
    {
        return hasMetDifference.getAndSet(false) &&
            context.members().nodes().stream().filter(this::differs).count() > context.members().nodes().size() / 2;
    }

    private boolean differs(final Members.Node node)
    {
        try
        {
            // A node that has lost its files, or was away, is far behind too, until it has caught up.
            final boolean hasCaughtUp = ShardPage.isCurrent(node);
            final Verdict verdict = ask(node.archiveEndpoint(), CopyComparison::run);
            return Verdict.DIFFERENT == verdict || Verdict.BEFORE == verdict && hasCaughtUp;
        }
        catch (final AeronException e)
        {
            onFailure.accept(e.getMessage());
            return false;
        }
    }

    private Verdict ask(final String archiveEndpoint, final Function<CopyComparison, Verdict> question)
    {
        try (AeronArchive node = AeronArchive.connect(ConsumerCalls
            .context(aeron, context.members().nodes().get(0), context.host(), context.credentials(), TIMEOUT_NS)
            .controlRequestChannel("aeron:udp?endpoint=" + archiveEndpoint)))
        {
            return question.apply(new CopyComparison(NodeStorage.read(files), node, context.host()));
        }
        catch (final AeronException | StorageException e)
        {
            throw new AeronException(
                "the copy can't be compared with the node at " + archiveEndpoint + ": " + e.getMessage(), e);
        }
    }
}
