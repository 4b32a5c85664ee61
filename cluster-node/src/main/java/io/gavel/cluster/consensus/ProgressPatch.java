package io.gavel.cluster.consensus;

import org.objectweb.asm.Opcodes;

/** Has Aeron call {@link ProgressHooks}, {@link TakingOffice} and {@link LogJoin}, so that elections end. */
final class ProgressPatch
{
    private static final Class<?> HOOKS = ProgressHooks.class;

    private ProgressPatch()
    {
    }

    static void addTo(
        final ClassPatch agent, final ClassPatch election, final ClassPatch sessions, final ClassPatch service)
    {
        backOff(agent, election);
        watchOffice(agent, election);

        election.afterCall("state", "setRelease", (code) -> code.load("this").call(TakingOffice.class, "onState"));
        sessions.afterCall("prepareSessionsForNewTerm", "connect",
            (code) -> code.call(TakingOffice.class, "onSessionConnected"));

        agent.afterCall("newLogReplication", "leaderHeartbeatTimeoutNs",
            (code) -> code.call(LogJoin.class, "copyTimeoutNs"));
        agent.afterCall("tryJoinLogAsFollower", "subscription",
            (code) -> code.load("image").call(LogJoin.class, "onModuleJoins"));
        service.afterCall("awaitImage", "idle",
            (code) -> code.load("this", "sessionId").call(LogJoin.class, "onServiceWaits"));
    }

    private static void backOff(final ClassPatch agent, final ClassPatch election)
    {
        election.afterCall("state", "setRelease", (code) -> code.load("newState", "nowNs").call(HOOKS, "onState"));
        election.afterCall("candidateBallot", "electionTimeoutNs",
            (code) -> code.fields("clusterMembers", "candidateTermId").call(HOOKS, "ballotTimeoutNs"));
        // The agent has a copy of the configured timeout. It keeps using that to count who has acknowledged an entry.
        agent.afterRead("slowTickWork", "leaderHeartbeatTimeoutNs", ProgressPatch::readCurrentTimeout).times(2);
        agent.afterRead("catchupPoll", "leaderHeartbeatTimeoutNs", ProgressPatch::readCurrentTimeout);
    }

    private static void readCurrentTimeout(final PatchCode code)
    {
        code.instructions(Opcodes.POP2).fields("ctx").call(HOOKS, "heartbeatTimeoutNs");
    }

    private static void watchOffice(final ClassPatch agent, final ClassPatch election)
    {
        agent.atStart("onStart", (code) -> code.load("this").call(HOOKS, "onStart"));
        agent.atStart("slowTickWork", (code) -> code
            .fields("logPublisher").call("io/aeron/cluster/LogPublisher", "position", "()J")
            .load("nowNs").call(HOOKS, "onTick"));
        agent.beforeCall("updateFollowerPosition", "appendPosition",
            (code) -> code.fields("state").call(HOOKS, "reportFlags"));
        agent.afterCall("onAppendPosition", "updateMemberLogPosition",
            (code) -> code.load("followerMemberId", "flags").call(HOOKS, "onReport"));
        election.afterCall("canvass", "isUnanimousCandidate", (code) -> code.call(HOOKS, "mayStand"));
        election.afterCall("canvass", "isQuorumCandidate", (code) -> code.call(HOOKS, "mayStand"));
    }
}
