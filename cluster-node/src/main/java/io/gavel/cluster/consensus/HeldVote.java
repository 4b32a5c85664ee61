package io.gavel.cluster.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.client.ClusterEvent;
import io.aeron.cluster.service.Cluster;

/**
 * Two rules of Raft for Aeron's elections: a member that has voted in a term follows no leader of an older one, and a
 * leader that hears of a newer term steps down.
 *
 * <p>Aeron lets go of a vote after the election timeout. The member may then follow an older term's leader and commit
 * with it, while the candidate that it voted for stands still. When that one goes on, it leads by the old votes, and
 * has cut off what was committed.
 */
public final class HeldVote
{
    private HeldVote()
    {
    }

    static void addTo(final ClassPatch election)
    {
        election.atStart("onRequestVote",
            (code) -> code.load("this", "candidateTermId", "logPosition").call(HeldVote.class, "stepDown"));
        election.atStart("onNewLeadershipTerm",
            (code) -> code.load("this", "leadershipTermId").call(HeldVote.class, "mayFollow").returnIfFalse());
    }

    /**
     * Has a leader that is not in office yet give up where a member asks for votes in a newer term.
     *
     * @throws ClusterEvent which begins the election anew.
     */
    public static void stepDown(final Object running, final long candidateTermId, final long logPosition)
    {
        final ElectionFields election = new ElectionFields(running);
        if (Cluster.Role.LEADER == election.role() && candidateTermId > election.votedTermId())
        {
            final ConsensusModule.Context module = election.module();
            module.nodeStateFile().proposeMaxCandidateTermId(candidateTermId, logPosition, module.epochClock().time());
            throw new ClusterEvent("gave up to lead, as votes are asked for in term " + candidateTermId);
        }
    }

    /**
     * Whether the member may follow the leader of a term. If it has voted in a newer one, it stands for election
     * instead, and by that the leader hears of the newer term.
     */
    public static boolean mayFollow(final Object running, final long termId)
    {
        final ElectionFields election = new ElectionFields(running);
        if (ElectionState.CANVASS == election.state() && termId < election.votedTermId())
        {
            if (ProgressHooks.mayStand(true))
            {
                election.enter(ElectionState.NOMINATE, "voted in a newer term");
            }
            return false;
        }
        return true;
    }
}
