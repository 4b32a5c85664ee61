package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import java.util.function.LongFunction;

/**
 * Whom a leader counts towards a majority: only a follower that reports a position in the leader's own term, which it
 * does once it has stored that term. Until a majority has, a shorter log of a newer term could still win an election,
 * and cut off what they have copied. That is figure 8 of the Raft paper.
 */
final class LeaderRules
{
    private final LongFunction<LaterEpoch> epochAfter;
    // Null unless this member leads. A member's id is its index.
    private ClusterMember[] members;
    private long termId;
    private long askedTermId;
    private LaterEpoch laterEpoch = LaterEpoch.NOT_ASKED;

    LeaderRules(final LongFunction<LaterEpoch> epochAfter)
    {
        this.epochAfter = epochAfter;
    }

    void onWon(final ElectionFields election)
    {
        members = election.members();
        termId = election.termId();
        laterEpoch = LaterEpoch.NOT_ASKED;
        for (final ClusterMember member : members)
        {
            if (member != election.self())
            {
                leaveOut(member.id());
            }
        }
    }

    void onNewElection()
    {
        members = null;
    }

    /**
     * After Aeron has noted a member's canvass. Even one that names this leader's term does not count: the member may
     * have that term from a later leader, as one without entries.
     */
    void onCanvass(final long logTermId, final int memberId, final int flags)
    {
        if (null == members)
        {
            return;
        }
        leaveOut(memberId);
        if (MemberMessages.has(flags, MemberMessages.LOST_VOTES))
        {
            // It may never follow. Its canvass must not keep a leader in office, which the others then can't replace.
            members[memberId].timeOfLastAppendPositionNs(0);
        }
        if (MemberMessages.has(flags, MemberMessages.ASKS_FOR_EPOCH) && LaterEpoch.NOT_ASKED == epochAfter(logTermId))
        {
            laterEpoch = epochAfter.apply(logTermId);
            askedTermId = logTermId;
        }
    }

    /** After Aeron has noted a member's append position. It is on the path of each order, and allocates nothing. */
    void onReport(final long reportedTermId, final int memberId)
    {
        if (reportedTermId != termId && null != members)
        {
            leaveOut(memberId);
        }
    }

    /**
     * The same before this leader is in office. Aeron takes a member of its own term for one that has joined its log,
     * and would take office too early. As of the term before, the member counts up to where this term begins.
     */
    void onReportInElection(final long reportedTermId, final int memberId, final int flags)
    {
        if (null != members && MemberMessages.has(flags, MemberMessages.NOT_JOINED))
        {
            members[memberId].leadershipTermId(termId - 1);
        }
        onReport(reportedTermId, memberId);
    }

    LaterEpoch epochAfter(final long logTermId)
    {
        return logTermId == askedTermId ? laterEpoch : LaterEpoch.NOT_ASKED;
    }

    private void leaveOut(final int memberId)
    {
        members[memberId].leadershipTermId(termId - 1).logPosition(0);
    }
}
