package io.gavel.cluster.consensus;

import io.aeron.Aeron;

/** Has Aeron's consensus module call {@link StoredTermHooks}. */
final class StoredTermPatch
{
    private static final Class<?> HOOKS = StoredTermHooks.class;

    private StoredTermPatch()
    {
    }

    static void addTo(final ClassPatch agent, final ClassPatch election)
    {
        election.afterCall("state", "setRelease", (code) -> code.load("this").call(HOOKS, "onState"));
        addToLeader(agent, election);
        addToFollower(election);
    }

    private static void addToLeader(final ClassPatch agent, final ClassPatch election)
    {
        election.afterCall("leaderLogReplication", "publishNewLeadershipTermOnInterval",
            (code) -> code.load("this").call(HOOKS, "onAnnounced"));
        election.insteadOfCall("publishNewLeadershipTerm", "newLeadershipTerm",
            (code) -> code.call(HOOKS, "newLeadershipTerm"));
        agent.insteadOfCall("onCanvassPosition", "newLeadershipTerm", (code) -> code.call(HOOKS, "newLeadershipTerm"));

        election.afterCall("onCanvassPosition", "updateMemberLogPosition", StoredTermPatch::noteCanvass);
        agent.afterCall("onCanvassPosition", "updateMemberLogPosition", StoredTermPatch::noteCanvass);
        election.afterCall("onAppendPosition", "updateMemberLogPosition",
            (code) -> code.load("leadershipTermId", "followerMemberId", "flags").call(HOOKS, "onReportInElection"));
        agent.afterCall("onAppendPosition", "updateMemberLogPosition",
            (code) -> code.load("leadershipTermId", "followerMemberId").call(HOOKS, "onReport"));
    }

    private static void noteCanvass(final PatchCode code)
    {
        code.load("logLeadershipTermId", "followerMemberId", "protocolVersion").call(HOOKS, "onCanvass");
    }

    private static void addToFollower(final ClassPatch election)
    {
        election.atStart("onNewLeadershipTerm", (code) -> code
            .load("this", "logLeadershipTermId", "nextTermBaseLogPosition", "leadershipTermId", "termBaseLogPosition",
                "logPosition", "timestamp", "leaderMemberId")
            .call(HOOKS, "mayTakeAnnouncement").returnIfFalse());
        election.atStart("onCommitPosition", (code) -> code
            .load("this", "leadershipTermId", "logPosition", "leaderMemberId")
            .call(HOOKS, "mayTakeCommit").returnIfFalse());
        election.atStart("followerReplay",
            (code) -> code.load("this", "nowNs").call(HOOKS, "mayReplay").returnIfFalse());

        // A follower that copies older terms has not stored its leader's. So it reports its position in no term, and
        // does not wait for a commit that it can't help to bring about.
        election.afterRead("publishFollowerReplicationPosition", "leadershipTermId",
            (code) -> code.replaceLong(Aeron.NULL_VALUE));
        election.afterRead("followerLogReplication", "notifiedCommitPosition",
            (code) -> code.replaceLong(Long.MAX_VALUE));
    }
}
