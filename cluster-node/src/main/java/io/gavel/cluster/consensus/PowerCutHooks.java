package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.RecordingLog;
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
 * <p>Members say that they are in doubt, and candidates what they promise, by the flags of {@link MemberMessages}.
 */
public final class PowerCutHooks
{
    private static final int VERSION = ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION;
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
        SnapshotListing.of(module).syncBy(sync::inBackground, sync::recordingLogInBackground);
        module.threadFactory(HookThreads.with(module.threadFactory(), OF_THREAD, hooks));
    }

    private static Optional<DoubtedLogs> doubts()
    {
        return Optional.ofNullable(OF_THREAD.get()).map((hooks) -> hooks.doubts);
    }

    /** In place of the publisher's method of this name. */
    public static void canvassPosition(final Object publisher, final ExclusivePublication publication,
        final long logTermId, final long logPosition, final long termId, final int memberId)
    {
        final UnsafeBuffer message = MemberMessages.newMessage(CanvassPositionEncoder.BLOCK_LENGTH);
        new CanvassPositionEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).logPosition(logPosition)
            .leadershipTermId(ConfirmationHooks.questionOr(termId)).followerMemberId(memberId)
            .protocolVersion(VERSION | MemberMessages.KEEPS_ALL_RULES | StoredTermHooks.canvassFlags() |
            flagIf(DoubtedLogs::isInDoubt, MemberMessages.IN_DOUBT) |
            flagIf(DoubtedLogs::hasLostVotes, MemberMessages.LOST_VOTES));
        MemberMessages.send(publication, message);
    }

    /** In place of the publisher's method of this name. */
    public static boolean requestVote(final Object publisher, final ExclusivePublication publication,
        final long logTermId, final long logPosition, final long candidateTermId, final int candidateId)
    {
        final UnsafeBuffer message = MemberMessages.newMessage(RequestVoteEncoder.BLOCK_LENGTH);
        new RequestVoteEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).logPosition(logPosition).candidateTermId(candidateTermId)
            .candidateMemberId(candidateId).protocolVersion(VERSION |
            flagIf(DoubtedLogs::isPromising, MemberMessages.PROMISES_EPOCH) |
            flagIf(DoubtedLogs::needsAllVotes, MemberMessages.BALLOT_OF_ALL));
        return MemberMessages.send(publication, message);
    }

    private static int flagIf(final Predicate<DoubtedLogs> isSet, final int flag)
    {
        return doubts().filter(isSet).isPresent() ? flag : 0;
    }

    /** On hearing how long another member's log is. By that a blank node learns that the venue began without it. */
    public static void onOtherLog(final long logPosition)
    {
        final PowerCutHooks hooks = OF_THREAD.get();
        if (null != hooks && logPosition > 0 && null == hooks.module.recordingLog().findLastTerm() &&
            Aeron.NULL_VALUE == hooks.module.nodeStateFile().candidateTerm().candidateTermId())
        {
            hooks.doubts.onBlankInBegunVenue();
        }
    }

    /** Before a member's canvass is taken. */
    public static void onCanvass(final int memberId, final int protocolVersion)
    {
        doubts().ifPresent((doubts) ->
        {
            doubts.onCanvass(memberId, MemberMessages.has(protocolVersion, MemberMessages.IN_DOUBT));
            doubts.onVotesOf(memberId, MemberMessages.has(protocolVersion, MemberMessages.LOST_VOTES));
        });
    }

    /** Whether a request for a vote is answered at all. A vote against would stop the sure members' ballot. */
    public static boolean mayVote(final int protocolVersion)
    {
        return doubts().map((doubts) ->
            doubts.mayTakePart(MemberMessages.has(protocolVersion, MemberMessages.BALLOT_OF_ALL)) &&
            doubts.mayVote(MemberMessages.has(protocolVersion, MemberMessages.PROMISES_EPOCH))).orElse(true);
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
        return hasWon && doubts().map(DoubtedLogs::mayLead).orElse(true) && StoredTermHooks.mayStoreTerm();
    }

    /** What a new leader writes into the first entry of its term. */
    public static int termAppVersion(final int appVersion)
    {
        return doubts().filter(DoubtedLogs::isInDoubt).isPresent() ? NodeBuild.beginningEpoch(appVersion) : appVersion;
    }

    /** Before the log's tail is cut. A node that has executed some of it ends instead. */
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
