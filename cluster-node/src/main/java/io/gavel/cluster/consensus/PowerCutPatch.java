package io.gavel.cluster.consensus;

/** Has Aeron's consensus module call {@link PowerCutHooks}. */
final class PowerCutPatch
{
    private static final Class<?> HOOKS = PowerCutHooks.class;

    private PowerCutPatch()
    {
    }

    static void addTo(final ClassPatch agent, final ClassPatch election)
    {
        addToCanvass(election);
        addToBallot(election);
        agent.afterCall("appendNewLeadershipTermEvent", "appVersion", (code) -> code.call(HOOKS, "termAppVersion"));
        agent.atStart("truncateLogEntry", (code) -> code.load("logPosition").call(HOOKS, "beforeTruncation"));
        agent.afterCall("truncateLogEntry", "disconnect", (code) -> code.call(HOOKS, "afterTruncation"));
        agent.atStart("slowTickWork", (code) -> code.call(HOOKS, "onTick"));
    }

    private static void addToCanvass(final ClassPatch election)
    {
        election.insteadOfCall("publishCanvassPosition", "canvassPosition",
            (code) -> code.call(HOOKS, "canvassPosition"));
        election.atStart("onCanvassPosition", (code) -> code
            .load("logPosition").call(HOOKS, "onOtherLog")
            .load("followerMemberId", "protocolVersion").call(HOOKS, "onCanvass"));
        election.afterCall("canvass", "isUnanimousCandidate", PowerCutPatch::narrowCandidacy);
        election.afterCall("canvass", "isQuorumCandidate", PowerCutPatch::narrowCandidacy);
    }

    private static void narrowCandidacy(final PatchCode code)
    {
        code.fields("clusterMembers").call(HOOKS, "mayStand");
    }

    private static void addToBallot(final ClassPatch election)
    {
        // Before the vote is synced, as the other members would seem absent after a slow sync.
        election.beforeCall("nominate", "proposeMaxCandidateTermId",
            (code) -> code.fields("clusterMembers").call(HOOKS, "onOwnBallot"));
        election.insteadOfCall("candidateBallot", "requestVote", (code) -> code.call(HOOKS, "requestVote"));
        election.atStart("onRequestVote", (code) -> code
            .load("logPosition").call(HOOKS, "onOtherLog")
            .load("protocolVersion").call(HOOKS, "mayVote").returnIfFalse());
        election.afterCall("candidateBallot", "isUnanimousLeader", (code) -> code.call(HOOKS, "mayLead"));
        election.afterCall("candidateBallot", "isQuorumLeader", (code) -> code.call(HOOKS, "mayLead"));
    }
}
