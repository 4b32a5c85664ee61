package io.gavel.cluster;

import io.aeron.cluster.ConsensusModule;
import io.gavel.cluster.config.Durability;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.consensus.ConfirmationHooks;
import io.gavel.cluster.consensus.DoubtedLogs;
import io.gavel.cluster.consensus.LaterEpoch;
import io.gavel.cluster.consensus.PowerCutHooks;
import io.gavel.cluster.consensus.StoredTermHooks;
import io.gavel.cluster.storage.BootMark;
import io.gavel.cluster.storage.DirectorySync;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.LostHistoryMark;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.StorageException;
import io.gavel.cluster.storage.TailRepair;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.AgentTerminationException;

/** What a node does about power cuts, from its start to its stop. It needs the directory's lock. */
final class PowerCutRecovery implements AutoCloseable
{
    private final NodeContext context;
    private final NodeErrors errors;
    private final NodeFiles files;
    private final BootMark mark;
    private final DirectorySync sync;
    private boolean isBlank;
    private boolean hasBegun;
    private volatile long lastEventTimeNs;

    PowerCutRecovery(final NodeContext context, final NodeErrors errors)
    {
        this.context = context;
        this.errors = errors;
        files = NodeFiles.ofLocked(context.dataDir().toPath());
        mark = BootMark.read(files.dir());
        sync = new DirectorySync(files.dir(), errors::onError);
    }

    /** Before the files are checked: cuts off what a power cut has left incomplete, or what the venue has given up. */
    void repair()
    {
        try
        {
            final Optional<String> finding = LostHistoryMark.read(files.dir());
            if (finding.isPresent())
            {
                throw new LostHistoryException(finding.get());
            }
            if (mark.isAfterPowerCut())
            {
                repairAfterPowerCut();
            }
            if (mark.lostFrom().isPresent())
            {
                errors.warn("gives up entries that the venue's log does not have, and goes back to log " +
                    "position " + TailRepair.goBack(files, mark.lostFrom().getAsLong()).logPosition());
            }
        }
        catch (final FaultException e)
        {
            throw new CorruptFilesException(e.fault(), e);
        }
        catch (final StorageException | IOException e)
        {
            throw new NodeException("its files cannot be repaired: " + e.getMessage(), e);
        }
    }

    private void repairAfterPowerCut() throws IOException
    {
        // In doubt first, as a repair that is repeated does not find the hole again.
        final boolean wasSure = mark.syncedEachWrite() && !mark.isInDoubt();
        mark.setInDoubt(true);
        final TailRepair.Result result = TailRepair.afterPowerCut(files);
        mark.setInDoubt(!wasSure || result.hadHole());
        errors.warn("its machine has booted since the node last ran, which did not stop cleanly; its log is whole " +
            "up to position " + result.logPosition() + (mark.isInDoubt() ? ", and may have been longer" : ""));
    }

    /** Before anything is launched that writes. */
    void begin()
    {
        if (syncsEachWrite())
        {
            // The process before may have had another setting.
            sync.now();
        }
        isBlank = !Files.exists(files.catalog());
        mark.begin(syncsEachWrite());
        hasBegun = true;
    }

    /** Before the consensus module is launched. */
    void install(final ConsensusModule.Context module, final long logFloor)
    {
        final DoubtedLogs.Timeouts timeouts = new DoubtedLogs.Timeouts(
            context.timeouts().leaderHeartbeatNs() + 2 * context.timeouts().electionNs(),
            context.timeouts().powerCutWaitNs());
        final DoubtedLogs doubts = new DoubtedLogs(
            mark, context.node().nodeId(), context.members().nodes().size(), timeouts, System::nanoTime, errors::tell);
        PowerCutHooks.install(module, doubts.logFloor(logFloor), sync, this::endBeforeCut);
        ConfirmationHooks.install(module, doubts, context.members().nodes().size(), errors::tell);
        StoredTermHooks.install(module, doubts, files,
            syncsEachWrite() ? (recordingId) -> CompletableFuture.completedFuture(true) : sync::recordingInBackground,
            () -> lastEventTimeNs, (finding) -> end(new LostHistoryException(finding)));
    }

    private boolean syncsEachWrite()
    {
        return Durability.SYNC == context.sizes().durability();
    }

    /** Before the first election: the time of the last event that earlier processes of this node have recorded. */
    void onRecordedEvents(final long timeNs)
    {
        lastEventTimeNs = timeNs;
    }

    /** Before the node takes part in an election: puts the names of the files that Aeron has made on the disk. */
    void onLaunched()
    {
        if (isBlank)
        {
            sync.now();
        }
    }

    /** Whether the log may lack entries that the node has acknowledged. */
    boolean isInDoubt()
    {
        return mark.isInDoubt();
    }

    /**
     * Ends a node that has executed entries which the venue has given up. Its next start goes back to before them.
     *
     * @return the exception to throw.
     */
    RuntimeException goBack(final long logPosition)
    {
        return goBack(logPosition, "the venue has begun an epoch without this node");
    }

    // The leader wants entries cut off that this node has executed.
    private RuntimeException endBeforeCut(final long logPosition)
    {
        return LaterEpoch.BEGUN == StoredTermHooks.laterEpoch() ? goBack(logPosition) :
            goBack(logPosition, "the venue does not say whether it has begun an epoch");
    }

    private RuntimeException goBack(final long logPosition, final String cause)
    {
        mark.setLostFrom(logPosition);
        return end(new NodeException(cause + ", and has given up its entries from log position " + logPosition +
            " on: start it again, and it catches up"));
    }

    private RuntimeException end(final NodeException reason)
    {
        errors.fail(reason);
        return new AgentTerminationException(reason);
    }

    /** After all that writes is closed. */
    @Override
    public void close()
    {
        if (hasBegun)
        {
            LostHistoryException.findingOf(errors.failure()).ifPresent(this::markLostHistory);
            sync.now();
            mark.end();
        }
    }

    private void markLostHistory(final String finding)
    {
        try
        {
            LostHistoryMark.write(files.dir(), finding);
        }
        catch (final IOException e)
        {
            errors.warn("must not be started again, and can't note that in its directory: " + e.getMessage());
        }
    }
}
