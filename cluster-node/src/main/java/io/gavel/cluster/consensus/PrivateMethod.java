package io.gavel.cluster.consensus;

import io.aeron.Image;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import org.agrona.LangUtil;

/**
 * The private methods of Aeron Cluster that Gavel calls. A node finds them all before it starts. A call allocates, so
 * none may be on the path of an order.
 */
enum PrivateMethod
{
    ELECTION_ENTER_STATE("Election", "state", ElectionState.class, long.class, String.class),
    AGENT_SET_TERM("ConsensusModuleAgent", "leadershipTermId", long.class),
    AGENT_SEND_COMMIT_POSITION("ConsensusModuleAgent", "publishCommitPosition", long.class, long.class),
    AGENT_SEND_APPEND_POSITION("ConsensusModuleAgent", "updateFollowerPosition", long.class),
    AGENT_CUT_LOG("ConsensusModuleAgent", "truncateLogEntry", long.class, long.class),
    AGENT_ENTER_ELECTION("ConsensusModuleAgent", "enterElection", boolean.class, String.class),
    POLL_MEMBERS("ConsensusAdapter", "poll"),
    POLL_SERVICE("ConsensusModuleAdapter", "poll"),
    REMOVE_RECORDING_LOG_ENTRY("RecordingLog", "removeEntry", long.class, int.class),
    SERVICE_SET_LOG("service.BoundedLogAdapter", "image", Image.class),
    SERVICE_SET_LOG_END("service.BoundedLogAdapter", "maxLogPosition", long.class),
    SERVICE_ACK("service.ConsensusModuleProxy", "ack", long.class, long.class, long.class, long.class, int.class);

    private final String owner;
    private final String name;
    private final Class<?>[] parameters;
    // Looked up only when needed, as that loads a class which must be changed first.
    private volatile Method method;

    PrivateMethod(final String owner, final String name, final Class<?>... parameters)
    {
        this.owner = owner;
        this.name = name;
        this.parameters = parameters;
    }

    /** Throws an {@link IllegalStateException} if Aeron lacks the method. */
    Method find()
    {
        if (null == method)
        {
            try
            {
                final Method found = Class.forName("io.aeron.cluster." + owner).getDeclaredMethod(name, parameters);
                found.setAccessible(true);
                method = found;
            }
            catch (final ReflectiveOperationException e)
            {
                throw missing(e);
            }
        }
        return method;
    }

    /** Throws what the method throws. */
    Object call(final Object instance, final Object... arguments)
    {
        try
        {
            return find().invoke(instance, arguments);
        }
        catch (final InvocationTargetException e)
        {
            LangUtil.rethrowUnchecked(e.getCause());
            throw new IllegalStateException(e);
        }
        catch (final IllegalAccessException e)
        {
            throw missing(e);
        }
    }

    private IllegalStateException missing(final Throwable cause)
    {
        return new IllegalStateException("expected Aeron " + ClassPatch.AERON_VERSION +
            ", found one without the method " + owner + "." + name, cause);
    }
}
