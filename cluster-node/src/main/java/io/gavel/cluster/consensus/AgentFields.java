package io.gavel.cluster.consensus;

import static io.gavel.cluster.consensus.PrivateField.*;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.service.Cluster;
import java.util.function.UnaryOperator;
import org.agrona.concurrent.IdleStrategy;

/** What Gavel's rules read of the consensus module's agent, and have it do. Only the reads allocate nothing. */
final class AgentFields
{
    // Aeron reads ten messages at a time.
    private static final int POLLS_MAX = 100;

    private final Object agent;

    AgentFields(final Object agent)
    {
        this.agent = agent;
    }

    /** A member's id is its index. */
    ClusterMember[] members()
    {
        return (ClusterMember[])AGENT_MEMBERS.get(agent);
    }

    ConsensusModule.State state()
    {
        return (ConsensusModule.State)AGENT_STATE.get(agent);
    }

    Cluster.Role role()
    {
        return (Cluster.Role)AGENT_ROLE.get(agent);
    }

    /** Whether this member leads or follows: its first election has begun, and its last one has ended. */
    boolean isInOffice()
    {
        return ConsensusModule.State.INIT != state() && null == AGENT_ELECTION.get(agent);
    }

    /** In office: the term that this member leads or follows. */
    long termId()
    {
        return AGENT_TERM.getLong(agent);
    }

    void wrapIdleStrategy(final UnaryOperator<IdleStrategy> wrapper)
    {
        AGENT_IDLE_STRATEGY.set(agent, wrapper.apply((IdleStrategy)AGENT_IDLE_STRATEGY.get(agent)));
    }

    void enterElection(final String reason)
    {
        PrivateMethod.AGENT_ENTER_ELECTION.call(agent, false, reason);
    }

    /** To all members. It commits nothing. */
    void sendHeartbeat()
    {
        PrivateMethod.AGENT_SEND_COMMIT_POSITION.call(agent, 0L, termId());
    }

    /** To the leader, if that is due. */
    void sendPosition(final long nowNs)
    {
        PrivateMethod.AGENT_SEND_APPEND_POSITION.call(agent, nowNs);
    }

    /** Takes the messages of other members that are waiting. */
    void readMembers()
    {
        int read = 1;
        for (int polls = 0; polls < POLLS_MAX && read > 0; polls++)
        {
            read = (int)PrivateMethod.POLL_MEMBERS.call(AGENT_MEMBER_ADAPTER.get(agent));
        }
    }

    /** Takes some messages of the service, such as that it has done its part of a snapshot. */
    void readService()
    {
        PrivateMethod.POLL_SERVICE.call(AGENT_SERVICE_ADAPTER.get(agent));
    }
}
