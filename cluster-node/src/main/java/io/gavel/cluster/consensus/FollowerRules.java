package io.gavel.cluster.consensus;

import io.aeron.Aeron;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.agrona.concurrent.UnsafeBuffer;

/** What a member checks before it follows a leader, and what it waits for before it executes its log. */
final class FollowerRules
{
    // A deposed leader finds out within one heartbeat timeout that it has no majority.
    private static final int OLDER_LEADER_TIMEOUTS_MAX = 10;

    private final ConsensusModule.Context module;
    private final FirstEntries firstEntries;
    private final LongPredicate hasPublishedFrom;
    private final Function<String, RuntimeException> endForGood;
    private LaterEpoch laterEpoch = LaterEpoch.UNKNOWN;
    private boolean isAskingForEpoch;
    private long reportedNs;
    private long olderLeaderSinceNs;
    private long olderLeaderHeardNs;

    /** The predicate says whether an earlier process of this node has executed an entry from a log position on. */
    FollowerRules(final ConsensusModule.Context module, final FirstEntries firstEntries,
        final LongPredicate hasPublishedFrom, final Function<String, RuntimeException> endForGood)
    {
        this.module = module;
        this.firstEntries = firstEntries;
        this.hasPublishedFrom = hasPublishedFrom;
        this.endForGood = endForGood;
    }

    int canvassFlags()
    {
        return isAskingForEpoch ? MemberMessages.ASKS_FOR_EPOCH : 0;
    }

    LaterEpoch laterEpoch()
    {
        return laterEpoch;
    }

    /**
     * Holds this member's last term against the leader's term of the same number. Aeron takes the two for the same, but
     * either may be a term without entries that stands elsewhere in the log.
     *
     * @param termEnd where that term ends in the leader's log; -1 if it is the leader's own.
     * @return false if the leader has to be asked first whether an epoch has taken entries that this member executed.
     * @throws ClusterEvent after it has dropped a term that does not match, which begins the election anew.
     */
    boolean matchLastTerm(final ElectionFields election, final long termEnd, final LeaderNote note)
    {
        final TermTable terms = new TermTable(module.recordingLog());
        final long termId = election.logTermId();
        final long logEnd = election.appendPosition();
        if (note.hasOtherFirstEntry(firstEntries.timeOf(termId, terms, logEnd)))
        {
            throw endForGood.apply("it and its leader have different entries of term " + termId +
                ", so the venue has gone on from older copies of its nodes' directories");
        }
        // Only one leader writes entries of a term.
        final boolean shareEntries = note.hasEntries() && terms.hasEntries(termId, logEnd);
        final boolean isMatch = shareEntries || !note.beginsElsewhere(terms.beginningOf(termId));
        final long keptEnd = isMatch ? termEnd : terms.baseOf(termId);
        laterEpoch = note.laterEpoch();
        isAskingForEpoch = Aeron.NULL_VALUE != keptEnd &&
            (keptEnd < module.commitPositionCounter().get() || keptEnd < logEnd && hasPublishedFrom.test(keptEnd));
        if (isAskingForEpoch && LaterEpoch.NOT_ASKED == laterEpoch)
        {
            return false;
        }
        if (isAskingForEpoch && LaterEpoch.NONE == laterEpoch)
        {
            throw endForGood.apply("its leader lacks the entries from log position " + keptEnd +
                " on, which this node has executed, and no epoch has begun");
        }
        if (isMatch)
        {
            // An epoch may have taken back what an earlier leader had committed.
            election.forgetCommitPosition();
            return true;
        }
        if (keptEnd < logEnd)
        {
            election.cutLog(keptEnd);
        }
        module.nodeStateFile().proposeMaxCandidateTermId(termId, keptEnd, module.epochClock().time());
        terms.dropLast();
        election.logTermId(terms.lastTermId());
        throw new ClusterEvent("dropped term " + termId + ", which begins elsewhere in the leader's log");
    }

    /**
     * A majority has voted in each term that this member has stored. If a leader of an older term keeps a majority, the
     * others have forgotten that. This member could never follow them, and would win their next election.
     */
    void onCommitOfOlderTerm(final long termId, final long storedTermId)
    {
        final long nowNs = module.clusterClock().timeNanos();
        if (nowNs - olderLeaderHeardNs > module.leaderHeartbeatTimeoutNs())
        {
            olderLeaderSinceNs = nowNs;
        }
        olderLeaderHeardNs = nowNs;
        if (nowNs - olderLeaderSinceNs > OLDER_LEADER_TIMEOUTS_MAX * module.leaderHeartbeatTimeoutNs())
        {
            throw endForGood.apply("it has been in term " + storedTermId + ", but the other nodes go on in term " +
                termId + ", so their files are from an earlier time");
        }
    }

    /** Tells the leader that this member has stored its term. */
    void report(final ElectionFields election)
    {
        final UnsafeBuffer message = MemberMessages.newMessage(AppendPositionEncoder.BLOCK_LENGTH);
        new AppendPositionEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .leadershipTermId(election.termId()).logPosition(election.appendPosition())
            .followerMemberId(module.clusterMemberId()).flags(MemberMessages.NOT_JOINED);
        MemberMessages.send(election.leader().publication(), message);
        reportedNs = module.clusterClock().timeNanos();
    }

    /**
     * Whether the member may go on to execute its log. Aeron would wait for ever if the leader died now.
     *
     * @throws ClusterEvent if the leader has committed nothing in time, which begins the election anew.
     */
    boolean mayReplay(final ElectionFields election, final long nowNs)
    {
        if (!election.lacksCommit())
        {
            return true;
        }
        if (nowNs - election.stateSinceNs() >= module.leaderHeartbeatTimeoutNs())
        {
            throw new ClusterEvent("the leader of term " + election.termId() + " has committed nothing in time");
        }
        if (nowNs - reportedNs >= module.leaderHeartbeatIntervalNs())
        {
            report(election);
        }
        return false;
    }
}
