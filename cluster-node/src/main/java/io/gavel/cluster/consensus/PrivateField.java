package io.gavel.cluster.consensus;

import java.lang.reflect.Field;

/** The private fields of Aeron Cluster that Gavel reads or sets. A node finds them all before it starts. */
enum PrivateField
{
    ELECTION_CONTEXT("Election", "ctx"),
    ELECTION_AGENT("Election", "consensusModuleAgent"),
    ELECTION_STATE("Election", "state"),
    ELECTION_STATE_SINCE("Election", "timeOfLastStateChangeNs"),
    ELECTION_MEMBERS("Election", "clusterMembers"),
    ELECTION_SELF("Election", "thisMember"),
    ELECTION_LEADER("Election", "leaderMember"),
    ELECTION_TERM("Election", "leadershipTermId"),
    ELECTION_VOTED_TERM("Election", "candidateTermId"),
    ELECTION_COPIED_TERM("Election", "replicationLeadershipTermId"),
    ELECTION_LOG_TERM("Election", "logLeadershipTermId"),
    ELECTION_APPEND_POSITION("Election", "appendPosition"),
    ELECTION_EXECUTED_POSITION("Election", "logPosition"),
    ELECTION_COMMIT_POSITION("Election", "notifiedCommitPosition"),
    ELECTION_REPLAY("Election", "logReplay"),
    AGENT_MEMBERS("ConsensusModuleAgent", "activeMembers"),
    AGENT_STATE("ConsensusModuleAgent", "state"),
    AGENT_ROLE("ConsensusModuleAgent", "role"),
    AGENT_ELECTION("ConsensusModuleAgent", "election"),
    AGENT_TERM("ConsensusModuleAgent", "leadershipTermId"),
    AGENT_COMMIT_POSITION("ConsensusModuleAgent", "notifiedCommitPosition"),
    AGENT_LOG_RECORDING("ConsensusModuleAgent", "logRecordingId"),
    AGENT_IDLE_STRATEGY("ConsensusModuleAgent", "idleStrategy"),
    AGENT_MEMBER_ADAPTER("ConsensusModuleAgent", "consensusAdapter"),
    AGENT_SERVICE_ADAPTER("ConsensusModuleAgent", "consensusModuleAdapter"),
    SERVICE_ACK_ID("service.ClusteredServiceAgent", "ackId"),
    SERVICE_MODULE_PROXY("service.ClusteredServiceAgent", "consensusModuleProxy"),
    SERVICE_LOG_ADAPTER("service.ClusteredServiceAgent", "logAdapter"),
    SERVICE_TIME("service.ClusteredServiceAgent", "clusterTime"),
    SERVICE_ID("service.ClusteredServiceAgent", "serviceId");

    private final String owner;
    private final String name;
    // Looked up only when needed, as that loads a class which must be changed first.
    private volatile Field field;

    PrivateField(final String owner, final String name)
    {
        this.owner = owner;
        this.name = name;
    }

    /** Throws an {@link IllegalStateException} if Aeron lacks the field. */
    Field find()
    {
        if (null == field)
        {
            try
            {
                final Field found = Class.forName("io.aeron.cluster." + owner).getDeclaredField(name);
                found.setAccessible(true);
                field = found;
            }
            catch (final ReflectiveOperationException e)
            {
                throw missing(e);
            }
        }
        return field;
    }

    Object get(final Object instance)
    {
        try
        {
            return find().get(instance);
        }
        catch (final IllegalAccessException e)
        {
            throw missing(e);
        }
    }

    long getLong(final Object instance)
    {
        try
        {
            return find().getLong(instance);
        }
        catch (final IllegalAccessException e)
        {
            throw missing(e);
        }
    }

    void set(final Object instance, final Object value)
    {
        try
        {
            find().set(instance, value);
        }
        catch (final IllegalAccessException e)
        {
            throw missing(e);
        }
    }

    private IllegalStateException missing(final Throwable cause)
    {
        return new IllegalStateException("expected Aeron " + ClassPatch.AERON_VERSION +
            ", found one without the field " + owner + "." + name, cause);
    }
}
