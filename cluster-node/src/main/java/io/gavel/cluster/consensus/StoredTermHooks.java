package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.BooleanType;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.gavel.cluster.storage.FaultException;
import io.gavel.cluster.storage.NodeFiles;
import io.gavel.cluster.storage.PublishedEntries;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Has a node store each term before it takes an entry of it, or helps its leader to commit. Elections compare logs by
 * their last stored terms, and Aeron stores a term only afterwards. This also connects one consensus module to
 * {@link LeaderRules} and {@link FollowerRules}.
 *
 * <p>The static methods are for the classes that {@link StoredTermPatch} changes, and find their module by its thread.
 * Without one they change nothing.
 */
public final class StoredTermHooks
{
    private static final ThreadLocal<StoredTermHooks> OF_THREAD = new ThreadLocal<>();

    private final ConsensusModule.Context module;
    private final DoubtedLogs doubts;
    private final LeaderRules leader;
    private final FollowerRules follower;
    private final SyncedLog log;
    private final FirstEntries firstEntries;

    private StoredTermHooks(final ConsensusModule.Context module, final DoubtedLogs doubts, final NodeFiles files,
        final SyncedLog log, final FirstEntries firstEntries, final FollowerRules follower)
    {
        this.firstEntries = firstEntries;
        this.module = module;
        this.doubts = doubts;
        this.log = log;
        this.follower = follower;
        leader = new LeaderRules((termId) ->
            EpochSearch.after(termId, terms(), files, PowerCutHooks.termAppVersion(module.appVersion())));
    }

    /**
     * Sets a module up that is not launched yet.
     *
     * @param syncLog         syncs the log's recording by its id, on another thread, and gives false if that fails.
     * @param lastEventTimeNs gives the time of the last event that the node had recorded when it started.
     * @param endForGood      takes how the venue's history differs from this node's, and gives what ends the module.
     */
    public static void install(final ConsensusModule.Context module, final DoubtedLogs doubts, final NodeFiles files,
        final LongFunction<CompletableFuture<Boolean>> syncLog, final LongSupplier lastEventTimeNs,
        final Function<String, RuntimeException> endForGood)
    {
        final FirstEntries firstEntries =
            new FirstEntries(files, (fault) -> module.countedErrorHandler().onError(new FaultException(fault)));
        final FollowerRules follower = new FollowerRules(module, firstEntries,
            (logPosition) -> PublishedEntries.anyFrom(files, logPosition, lastEventTimeNs.getAsLong()), endForGood);
        final StoredTermHooks hooks =
            new StoredTermHooks(module, doubts, files, new SyncedLog(syncLog), firstEntries, follower);
        module.threadFactory(HookThreads.with(module.threadFactory(), OF_THREAD, hooks));
    }

    /** What the leader that has this node cut its log says of epochs. Only for the module's thread. */
    public static LaterEpoch laterEpoch()
    {
        return OF_THREAD.get().follower.laterEpoch();
    }

    static int canvassFlags()
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        return null == hooks ? 0 : hooks.follower.canvassFlags();
    }

    /** Whether the log is on the disk, as it must be before this member stores a new term. */
    static boolean mayStoreTerm()
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        return null == hooks || hooks.log.isOnDisk();
    }

    /** When the election has entered a state, before it does that state's work. */
    public static void onState(final Object election)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.enter(new ElectionFields(election));
        }
    }

    private void enter(final ElectionFields election)
    {
        switch (election.state())
        {
            case CANVASS ->
            {
                leader.onNewElection();
                log.onCanvass(election.logRecordingId());
                // While Aeron executes its log, it sets the term that it names back to each one that it passes.
                nameLastStoredTerm(election);
                election.self().leadershipTermId(election.logTermId());
            }
            case NOMINATE ->
            {
                if (doubts.hasMajorityLostVotes())
                {
                    module.nodeStateFile().proposeMaxCandidateTermId(election.logTermId() + DoubtedLogs.SKIPPED_TERMS,
                        election.appendPosition(), module.epochClock().time());
                }
            }
            case LEADER_LOG_REPLICATION ->
            {
                store(election, election.termId());
                leader.onWon(election);
            }
            case FOLLOWER_LOG_REPLICATION -> store(election, election.copiedTermId());
            case FOLLOWER_REPLAY ->
            {
                store(election, election.termId());
                follower.report(election);
            }
            case FOLLOWER_CATCHUP ->
            {
                // A blank node could not store it before.
                store(election, election.termId());
                election.reportedTermId(election.termId());
            }
            default ->
            {
                // No other state takes entries of a new term.
            }
        }
    }

    private void store(final ElectionFields election, final long termId)
    {
        if (Aeron.NULL_VALUE != election.logRecordingId())
        {
            terms().store(election.logRecordingId(), termId, election.appendPosition(), module.clusterClock().time());
        }
    }

    private void nameLastStoredTerm(final ElectionFields election)
    {
        election.logTermId(Math.max(election.logTermId(), terms().lastTermId()));
    }

    private TermTable terms()
    {
        return new TermTable(module.recordingLog());
    }

    /**
     * After a winner has announced its term to all. The first announcement is for its voters, whose logs end where its
     * own did. The next ones are for followers that have stored the term, as Aeron does not answer their canvass.
     */
    public static void onAnnounced(final Object election)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.nameLastStoredTerm(new ElectionFields(election));
        }
    }

    /** In place of the publisher's method of this name, whose parameters it has. */
    @SuppressWarnings("checkstyle:ParameterNumber")
    public static void newLeadershipTerm(final Object publisher, final ExclusivePublication publication,
        final long logTermId, final long nextTermId, final long nextTermBase, final long nextTermEnd, final long termId,
        final long termBase, final long logEnd, final long commitPosition, final long recordingId, final long timestamp,
        final int leaderId, final int logSessionId, final int appVersion, final boolean isStartup)
    {
        final UnsafeBuffer message = MemberMessages.newMessage(NewLeadershipTermEncoder.BLOCK_LENGTH);
        final NewLeadershipTermEncoder announcement = new NewLeadershipTermEncoder()
            .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .logLeadershipTermId(logTermId).nextLeadershipTermId(nextTermId).nextTermBaseLogPosition(nextTermBase)
            .nextLogPosition(nextTermEnd).leadershipTermId(termId).termBaseLogPosition(termBase).logPosition(logEnd)
            .commitPosition(commitPosition).leaderRecordingId(recordingId).timestamp(timestamp).leaderMemberId(leaderId)
            .logSessionId(logSessionId).appVersion(appVersion | MemberMessages.LEADER_CONFIRMS)
            .isStartup(isStartup ? BooleanType.TRUE : BooleanType.FALSE);
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            final TermTable terms = hooks.terms();
            if (terms.lacksTermAfter(logTermId) && terms.endOf(logTermId) > 0)
            {
                hooks.module.countedErrorHandler().onError(new ClusterEvent("a member's log ends in term " + logTermId +
                    ", which is older than this leader's files: rebuild it by ./gavel rebuild-node --config FILE"));
                return;
            }
            if (logTermId == termId)
            {
                // A follower cuts its log where the next term begins, even if the announcement comes late.
                announcement.nextTermBaseLogPosition(Aeron.NULL_VALUE);
            }
            else if (logTermId < terms.lastTermId())
            {
                // Aeron would name each term without entries too, and where it began before a later one cut it short.
                final long nextId = terms.nextWithEntries(logTermId);
                announcement.nextLeadershipTermId(nextId).nextTermBaseLogPosition(terms.baseOf(nextId))
                    .nextLogPosition(Math.min(termBase, terms.endOf(nextId)));
            }
            final long firstEntryNs = hooks.firstEntries.timeOf(logTermId, terms, Math.max(termBase, commitPosition));
            announcement.timestamp(new LeaderNote(terms.beginningOf(logTermId), LeaderNote.hashOf(firstEntryNs),
                terms.hasEntries(logTermId, logEnd), hooks.leader.epochAfter(logTermId)).encode());
        }
        MemberMessages.send(publication, message);
    }

    /** Whether Aeron may take a leader's announcement, which is meant for logs that end in {@code logTermId}. */
    public static boolean mayTakeAnnouncement(final Object running, final long logTermId, final long nextTermBase,
        final long termId, final long termBase, final long logEnd, final long timestamp, final int leaderId)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        final ElectionFields election = new ElectionFields(running);
        if (null == hooks || logTermId != election.logTermId() || !wouldFollow(election, termId))
        {
            return true;
        }
        PowerCutHooks.onOtherLog(logEnd);
        final boolean isConfirmed = logEnd > termBase && ConfirmationHooks.isConfirmed(leaderId, termId);
        return hooks.doubts.mayFollow(isConfirmed) && (termId == logTermId || mayStoreTerm()) &&
            hooks.follower.matchLastTerm(election, nextTermBase, LeaderNote.decode(timestamp));
    }

    private static boolean wouldFollow(final ElectionFields election, final long termId)
    {
        return switch (election.state())
        {
            case CANVASS -> termId >= election.votedTermId();
            case FOLLOWER_BALLOT, CANDIDATE_BALLOT -> termId == election.votedTermId();
            default -> false;
        };
    }

    /**
     * Whether Aeron may take a commit position. It would take one of any term from the member that it follows.
     *
     * @throws ClusterEvent if a winner that waits for followers hears of a newer leader, and so gives up.
     */
    public static boolean mayTakeCommit(
        final Object running, final long termId, final long logPosition, final int leaderId)
    {
        final ElectionFields election = new ElectionFields(running);
        if (ElectionState.LEADER_LOG_REPLICATION == election.state() && termId > election.termId())
        {
            throw new ClusterEvent("gave up to lead, as term " + termId + " has a leader");
        }
        final StoredTermHooks hooks = OF_THREAD.get();
        // A leader without a majority sends 0.
        if (null != hooks && termId < election.logTermId() && logPosition > 0)
        {
            hooks.follower.onCommitOfOlderTerm(termId, election.logTermId());
        }
        return termId == election.termId() || null == election.leader() || leaderId != election.leader().id();
    }

    /** In each cycle of a follower that is to execute its log. */
    public static boolean mayReplay(final Object election, final long nowNs)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        return null == hooks || hooks.follower.mayReplay(new ElectionFields(election), nowNs);
    }

    /** See {@link LeaderRules#onCanvass}. */
    public static void onCanvass(final long logTermId, final int memberId, final int protocolVersion)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.leader.onCanvass(logTermId, memberId, protocolVersion);
        }
    }

    /** See {@link LeaderRules#onReport}. */
    public static void onReport(final long termId, final int memberId)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.leader.onReport(termId, memberId);
        }
    }

    /** See {@link LeaderRules#onReportInElection}. */
    public static void onReportInElection(final long termId, final int memberId, final int flags)
    {
        final StoredTermHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.leader.onReportInElection(termId, memberId, flags);
        }
    }
}
