package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;

/**
 * Has a candidate among more than three members win two ballots in a row before it leads.
 *
 * <p>With five members, a ballot can outlast a voter's disk. B votes for a candidate that then stands still, and loses
 * its disk. Three other members {@linkplain Confirmations confirm} the old leader, and B helps that to commit. Then one
 * of the three gets the old request, and completes the candidate's majority. With two ballots, a majority has left the
 * old leader before B casts the vote that counts, so that leader is not confirmed. With three members the candidate
 * itself is asked to confirm, and one ballot is enough.
 */
public final class SecondBallot
{
    private static final int ONE_BALLOT_MEMBERS_MAX = 3;
    // The last term whose ballot the member of this thread has won as the first of two.
    private static final ThreadLocal<Long> WON_TERM_ID = ThreadLocal.withInitial(() -> Long.MIN_VALUE);

    private SecondBallot()
    {
    }

    static void addTo(final ClassPatch election)
    {
        election.atStart("candidateBallot", (code) -> code.load("this").call(SecondBallot.class, "beginIfDue"));
    }

    /** In each cycle of a candidate, before Aeron counts its votes. */
    public static void beginIfDue(final Object running)
    {
        final ElectionFields election = new ElectionFields(running);
        final ClusterMember[] members = election.members();
        final long termId = election.votedTermId();
        final boolean isFirstOfTwo = members.length > ONE_BALLOT_MEMBERS_MAX && WON_TERM_ID.get() != termId - 1;
        if (isFirstOfTwo && ClusterMember.isQuorumLeader(members, termId))
        {
            final ConsensusModule.Context module = election.module();
            WON_TERM_ID.set(termId);
            election.votedTermId(module.nodeStateFile().proposeMaxCandidateTermId(
                termId + 1, election.appendPosition(), module.epochClock().time()));
            ClusterMember.becomeCandidate(members, election.votedTermId(), module.clusterMemberId());
        }
    }
}
