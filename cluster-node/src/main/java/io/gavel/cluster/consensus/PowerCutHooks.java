package io.gavel.cluster.consensus;

import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.storage.DirectorySync;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Connects one consensus module to {@link DoubtedLogs}. The static methods are for the classes that
 * {@link PowerCutPatch} changes, and find their module by its thread. Without one they change nothing.
 *
 * <p>Members say that they are in doubt, and candidates that they promise an epoch, by one bit in the patch number of
 * Aeron's protocol version. Aeron does not read that number, so older builds take part as sure members.
 */
public final class PowerCutHooks
{
    private static final int FLAG = 0x80;
    private static final int SEND_ATTEMPTS = 3;
    private static final ThreadLocal<PowerCutHooks> OF_THREAD = new ThreadLocal<>();

    private final ConsensusModule.Context module;
    private final DoubtedLogs doubts;
    private final DirectorySync sync;
    private final LongFunction<RuntimeException> goBack;
    private long settledElections = -1;

    private PowerCutHooks(final ConsensusModule.Context module, final DoubtedLogs doubts, final DirectorySync sync,
        final LongFunction<RuntimeException> goBack)
    {
        this.module = module;
        this.doubts = doubts;
        this.sync = sync;
        this.goBack = goBack;
    }

    /**
     * Sets a module up that is not launched yet.
     *
     * @param goBack takes the log position from which on the node has executed entries that the leader does not have,
     *               and gives the exception that ends the module.
     */
    public static void install(final ConsensusModule.Context module, final DoubtedLogs doubts,
        final DirectorySync sync, final LongFunction<RuntimeException> goBack)
    {
        final PowerCutHooks hooks = new PowerCutHooks(module, doubts, sync, goBack);
        SnapshotListing.of(module).syncBy(sync::inBackground);
        module.threadFactory((agent) -> new Thread(() ->
        {
            OF_THREAD.set(hooks);
            agent.run();
        }));
    }

    private static Optional<DoubtedLogs> doubts()
    {
        return Optional.ofNullable(OF_THREAD.get()).map((hooks) -> hooks.doubts);
    }

    /** In place of the publisher's method of this name. */
    public static void canvassPosition(final Object publisher, final ExclusivePublication publication,
        final long logTermId, final long logPosition, final long termId, final int memberId)
    {
        final UnsafeBuffer message = newMessage(CanvassPositionEncoder.BLOCK_LENGTH);
        new CanvassPositionEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).logPosition(logPosition).leadershipTermId(termId).followerMemberId(memberId)
            .protocolVersion(protocolVersion(DoubtedLogs::isInDoubt));
        send(publication, message);
    }

    /** In place of the publisher's method of this name. */
    public static boolean requestVote(final Object publisher, final ExclusivePublication publication,
        final long logTermId, final long logPosition, final long candidateTermId, final int candidateId)
    {
        final UnsafeBuffer message = newMessage(RequestVoteEncoder.BLOCK_LENGTH);
        new RequestVoteEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).logPosition(logPosition).candidateTermId(candidateTermId)
            .candidateMemberId(candidateId).protocolVersion(protocolVersion(DoubtedLogs::isPromising));
        return send(publication, message);
    }

    private static UnsafeBuffer newMessage(final int blockLength)
    {
        return new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + blockLength]);
    }

    private static int protocolVersion(final Predicate<DoubtedLogs> isFlagged)
    {
        return ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION |
            (doubts().filter(isFlagged).isPresent() ? FLAG : 0);
    }

    private static boolean send(final ExclusivePublication publication, final UnsafeBuffer message)
    {
        for (int i = 0; i < SEND_ATTEMPTS && null != publication; i++)
        {
            final long result = publication.offer(message);
            if (result > 0)
            {
                return true;
            }
            if (Publication.CLOSED == result || Publication.MAX_POSITION_EXCEEDED == result)
            {
                throw new ClusterException("a member cannot be written to: " + Publication.errorString(result));
            }
        }
        return false;
    }

    /** Before a member's canvass is taken. */
    public static void onCanvass(final int memberId, final int protocolVersion)
    {
        doubts().ifPresent((doubts) -> doubts.onCanvass(memberId, isFlagged(protocolVersion)));
    }

    /** Whether a request for a vote is answered at all. A vote against would stop the sure members' ballot. */
    public static boolean mayVote(final int protocolVersion)
    {
        return doubts().map((doubts) -> doubts.mayVote(isFlagged(protocolVersion))).orElse(true);
    }

    private static boolean isFlagged(final int protocolVersion)
    {
        return 0 != (protocolVersion & FLAG);
    }

    /** Narrows Aeron's verdict on whether this member can be a candidate. Called in each cycle of a canvass. */
    public static boolean mayStand(final boolean isCandidate, final ClusterMember[] members)
    {
        final PowerCutHooks hooks = OF_THREAD.get();
        return (null == hooks || hooks.doubts.mayStand(members)) && isCandidate;
    }

    /** Before this member asks for votes. */
    public static void onOwnBallot(final ClusterMember[] members)
    {
        doubts().ifPresent((doubts) -> doubts.onOwnBallot(members));
    }

    /** Narrows Aeron's verdict on whether this member has won. */
    public static boolean mayLead(final boolean hasWon)
    {
        return hasWon && doubts().map(DoubtedLogs::mayLead).orElse(true);
    }

    /** What a new leader writes into the first entry of its term. */
    public static int termAppVersion(final int appVersion)
    {
        return doubts().filter(DoubtedLogs::isInDoubt).isPresent() ? NodeBuild.beginningEpoch(appVersion) : appVersion;
    }

    /** Before the log's tail is cut. Only an epoch can take entries that this node has executed. */
    public static void beforeTruncation(final long logPosition)
    {
        final PowerCutHooks hooks = OF_THREAD.get();
        if (null != hooks && logPosition < hooks.module.commitPositionCounter().get())
        {
            throw hooks.goBack.apply(logPosition);
        }
    }

    /** After the log's tail is cut. A power cut must not bring it back in the place of the leader's entries. */
    public static void afterTruncation()
    {
        Optional.ofNullable(OF_THREAD.get()).ifPresent((hooks) -> hooks.sync.now());
    }

    /** On each of the module's slow ticks. */
    public static void onTick()
    {
        final PowerCutHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.settle();
        }
    }

    private void settle()
    {
        final long elections = module.electionCounter().get();
        if (elections != settledElections && ElectionState.CLOSED.code() == module.electionStateCounter().get())
        {
            final RecordingLog.Entry term = module.recordingLog().findLastTerm();
            if (module.commitPositionCounter().get() > term.termBaseLogPosition)
            {
                doubts.onCaughtUp();
                // So that the next power cut does not take the term's beginning, which may be that of an epoch.
                sync.inBackground();
                settledElections = elections;
            }
        }
    }
}
