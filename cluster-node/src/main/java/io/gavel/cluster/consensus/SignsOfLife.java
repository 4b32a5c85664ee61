package io.gavel.cluster.consensus;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;

/**
 * Keeps a leader's heartbeats and a follower's reports going while the consensus module waits for its archive, as it
 * does several times in a snapshot. Aeron sends nothing then, so a slow sync would cause an election. A leader falls
 * silent if the wait lasts longer than {@link StalledLog} allows, and the others elect another.
 */
final class SignsOfLife
{
    private final ConsensusModule.Context module;
    private final AgentFields agent;
    private final StalledLog stall;
    private final Consumer<String> warn;
    private long tickNs;
    private long sentNs;
    private boolean hasWaited;
    private boolean hasFallenSilent;

    SignsOfLife(final ConsensusModule.Context module, final AgentFields agent, final StalledLog stall,
        final Consumer<String> warn)
    {
        this.module = module;
        this.agent = agent;
        this.stall = stall;
        this.warn = warn;
    }

    /** Takes the strategy by which the module waits within a cycle. */
    IdleStrategy sentBy(final IdleStrategy strategy)
    {
        return new IdleStrategy()
        {
            @Override
            public void idle(final int workCount)
            {
                sendIfDue();
                strategy.idle(workCount);
            }

            @Override
            public void idle()
            {
                sendIfDue();
                strategy.idle();
            }

            @Override
            public void reset()
            {
                strategy.reset();
            }
        };
    }

    /** Before Aeron looks for silent members. After a wait, it must first read what they have sent meanwhile. */
    void onTick(final long nowNs)
    {
        tickNs = nowNs;
        if (hasWaited)
        {
            hasWaited = false;
            hasFallenSilent = false;
            // A leader counts itself towards its majority only by this time.
            agent.members()[module.clusterMemberId()].timeOfLastAppendPositionNs(nowNs);
            agent.readMembers();
        }
    }

    private void sendIfDue()
    {
        final long nowNs = module.clusterClock().timeNanos();
        final boolean isDue = nowNs - Math.max(tickNs, sentNs) >= module.leaderHeartbeatIntervalNs() / 2;
        if (!isDue || !agent.isInOffice())
        {
            return;
        }
        hasWaited = true;
        sentNs = nowNs;
        if (Cluster.Role.LEADER != agent.role())
        {
            agent.sendPosition(nowNs);
        }
        else if (nowNs - tickNs <= stall.allowedAfter(tickNs))
        {
            agent.sendHeartbeat();
        }
        else if (!hasFallenSilent && agent.members().length > 1)
        {
            hasFallenSilent = true;
            warn.accept("hands the lead over, because it has waited too long for its disk");
        }
    }
}
