package io.gavel.cluster.consensus;

/** Has Aeron call {@link TakingOffice} and {@link LogJoin}, which see to it that elections end. */
final class ProgressPatch
{
    private ProgressPatch()
    {
    }

    static void addTo(
        final ClassPatch agent, final ClassPatch election, final ClassPatch sessions, final ClassPatch service)
    {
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
}
