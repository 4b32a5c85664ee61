package io.gavel.cluster.consensus;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.gavel.priority.ThreadPriorities;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.agrona.concurrent.BackoffIdleStrategy;

/**
 * Sees to it that a venue whose majority works has a leader that works, also in snapshots and on slow disks. It
 * connects one consensus module to {@link Backoff}, {@link StalledLog} and {@link SignsOfLife}.
 *
 * <p>The static methods are for the classes that {@link ProgressPatch} changes, and find their module by its thread.
 * Without one they change nothing. Those that run between elections allocate nothing.
 */
public final class ProgressHooks
{
    private static final ThreadLocal<ProgressHooks> OF_THREAD = new ThreadLocal<>();

    private final ConsensusModule.Context module;
    private final Consumer<String> warn;
    private final Backoff backoff;
    private final StalledLog stall;
    // Both are null until the module's thread has begun.
    private AgentFields agent;
    private SignsOfLife signsOfLife;

    private ProgressHooks(final ConsensusModule.Context module, final Consumer<String> warn)
    {
        this.module = module;
        this.warn = warn;
        backoff = new Backoff(module);
        stall = new StalledLog(module.leaderHeartbeatTimeoutNs());
    }

    /** Sets a module up that has its timeouts, and is not launched yet. */
    public static void install(final ConsensusModule.Context module, final Consumer<String> warn)
    {
        module.threadFactory(HookThreads.with(module.threadFactory(), OF_THREAD, new ProgressHooks(module, warn)));
    }

    /** Before the module connects to its archive. */
    public static void onStart(final Object running)
    {
        final ProgressHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.start(new AgentFields(running));
        }
    }

    private void start(final AgentFields started)
    {
        agent = started;
        signsOfLife = new SignsOfLife(module, agent, stall, warn);
        agent.wrapIdleStrategy(signsOfLife::sentBy);
        final AeronArchive.Context archive = module.archiveContext();
        archive.idleStrategy(
            signsOfLife.sentBy(Objects.requireNonNullElseGet(archive.idleStrategy(), BackoffIdleStrategy::new)));
    }

    /** When the election has entered a state, at the time from which Aeron counts that state's timeout. */
    public static void onState(final ElectionState state, final long nowNs)
    {
        ThreadPriorities.suspend(ElectionState.CLOSED != state);
        final ProgressHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.backoff.onState(state, nowNs);
            hooks.stall.onElection();
        }
    }

    /** How long a candidate waits for votes. Only a ballot that is still open lasts longer than configured. */
    public static long ballotTimeoutNs(final long timeoutNs, final ClusterMember[] members, final long termId)
    {
        final ProgressHooks hooks = OF_THREAD.get();
        if (null == hooks || hooks.backoff.configuredBallotNs() == timeoutNs)
        {
            return timeoutNs;
        }
        final boolean isLost = Arrays.stream(members).anyMatch((member) -> Boolean.FALSE.equals(member.vote()));
        final boolean isWon = PowerCutHooks.mayLead(ClusterMember.isQuorumLeader(members, termId));
        return isLost || isWon ? hooks.backoff.configuredBallotNs() : timeoutNs;
    }

    /** The timeout as {@link Backoff} has set it. */
    public static long heartbeatTimeoutNs(final ConsensusModule.Context module)
    {
        return module.leaderHeartbeatTimeoutNs();
    }

    /**
     * Narrows Aeron's verdict on whether this member can be a candidate. A member that is in a snapshot finishes that
     * first. As the next leader it would take the snapshot under its new term, and keep the venue waiting for it.
     */
    public static boolean mayStand(final boolean isCandidate)
    {
        final ProgressHooks hooks = OF_THREAD.get();
        if (null == hooks || ConsensusModule.State.SNAPSHOT != hooks.agent.state())
        {
            return isCandidate;
        }
        hooks.agent.readService();
        return false;
    }

    /** Adds to the flags of a follower's report. */
    public static short reportFlags(final short flags, final ConsensusModule.State state)
    {
        return ConsensusModule.State.SNAPSHOT == state ? (short)(flags | MemberMessages.IN_SNAPSHOT) : flags;
    }

    /** After a leader has noted a follower's report. */
    public static void onReport(final int memberId, final short flags)
    {
        final ProgressHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.stall.setInSnapshot(memberId, MemberMessages.has(flags, MemberMessages.IN_SNAPSHOT));
        }
    }

    /** Before each of the module's slow ticks, with the end of the log that it sends if it leads. */
    public static void onTick(final long logEnd, final long nowNs)
    {
        final ProgressHooks hooks = OF_THREAD.get();
        if (null != hooks)
        {
            hooks.tick(logEnd, nowNs);
        }
    }

    private void tick(final long logEnd, final long nowNs)
    {
        signsOfLife.onTick(nowNs);
        if (!agent.isInOffice())
        {
            return;
        }
        if (!backoff.isAtRest() && hasCommitInTerm())
        {
            backoff.onCommitted(nowNs);
        }
        if (Cluster.Role.LEADER == agent.role() && agent.members().length > 1)
        {
            checkOffice(logEnd, nowNs);
        }
    }

    private boolean hasCommitInTerm()
    {
        return module.commitPositionCounter().get() > module.recordingLog().findLastTerm().termBaseLogPosition;
    }

    private void checkOffice(final long logEnd, final long nowNs)
    {
        final ClusterMember[] members = agent.members();
        final ClusterMember self = members[module.clusterMemberId()];
        final ConsensusModule.State state = agent.state();
        stall.setInSnapshot(self.id(), ConsensusModule.State.SNAPSHOT == state);
        // Aeron looks for its majority only in the state ACTIVE.
        if (ConsensusModule.State.ACTIVE != state &&
            !ClusterMember.hasActiveQuorum(members, nowNs, module.leaderHeartbeatTimeoutNs()))
        {
            agent.enterElection("inactive follower quorum in the state " + state);
        }
        else if (stall.hasStalled(members, self, logEnd, nowNs))
        {
            warn.accept("hands the lead over, because its disk is much slower than those of the other nodes");
            agent.enterElection("its own log has stalled");
        }
    }
}
