package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import java.util.Arrays;

/**
 * Has a candidate among more than three members win several ballots in a row before it leads.
 *
 * <p>With five members, a ballot can outlast a voter's disk. B votes for a candidate that then stands still, and loses
 * its disk. Three other members {@linkplain Confirmations confirm} the old leader, and B helps that to commit. Then one
 * of the three gets the old request, and completes the candidate's majority. Each lost disk can spoil one ballot in
 * that way. So there is one ballot more than the venue may lose disks, and after an unspoilt one no majority confirms
 * the old leader. With three members the candidate itself is asked to confirm, and one ballot is enough.
 */
public final class RepeatedBallots
{
    private static final int ONE_BALLOT_MEMBERS_MAX = 3;
    private static final ThreadLocal<RepeatedBallots> OF_THREAD = ThreadLocal.withInitial(RepeatedBallots::new);

    // The member has won this many ballots right before the one of that term.
    private int wins;
    private long nextTermId;

    private RepeatedBallots()
    {
    }

    static void addTo(final ClassPatch election)
    {
        election.atStart("candidateBallot", (code) -> code.load("this").call(RepeatedBallots.class, "beginNextIfDue"));
    }

    /** In each cycle of a candidate, before Aeron counts its votes. */
    public static void beginNextIfDue(final Object running)
    {
        final ElectionFields election = new ElectionFields(running);
        if (election.members().length > ONE_BALLOT_MEMBERS_MAX && hasMajority(election.members()))
        {
            OF_THREAD.get().onWin(election);
        }
    }

    private static boolean hasMajority(final ClusterMember[] members)
    {
        final long votes = Arrays.stream(members).filter((member) -> Boolean.TRUE.equals(member.vote())).count();
        return votes >= ClusterMember.quorumThreshold(members.length);
    }

    private void onWin(final ElectionFields election)
    {
        final ClusterMember[] members = election.members();
        final int earlierWins = nextTermId == election.votedTermId() ? wins : 0;
        final int lostDisksMax = members.length - ClusterMember.quorumThreshold(members.length);
        if (earlierWins < lostDisksMax)
        {
            final ConsensusModule.Context module = election.module();
            wins = earlierWins + 1;
            nextTermId = election.votedTermId() + 1;
            election.restartTimeout();
            election.votedTermId(module.nodeStateFile().proposeMaxCandidateTermId(
                nextTermId, election.appendPosition(), module.epochClock().time()));
            ClusterMember.becomeCandidate(members, election.votedTermId(), module.clusterMemberId());
        }
    }
}
