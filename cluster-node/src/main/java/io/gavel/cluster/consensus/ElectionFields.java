package io.gavel.cluster.consensus;

import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.agrona.LangUtil;

/**
 * What Gavel's rules read and change of a running election. Aeron keeps all of it private, so this uses reflection,
 * which is too slow for anything but elections.
 */
final class ElectionFields
{
    private final Object election;

    ElectionFields(final Object election)
    {
        this.election = election;
    }

    ConsensusModule.Context module()
    {
        return (ConsensusModule.Context)get(election, "ctx");
    }

    ElectionState state()
    {
        return (ElectionState)get(election, "state");
    }

    long stateSinceNs()
    {
        return (long)get(election, "timeOfLastStateChangeNs");
    }

    ClusterMember[] members()
    {
        return (ClusterMember[])get(election, "clusterMembers");
    }

    ClusterMember self()
    {
        return (ClusterMember)get(election, "thisMember");
    }

    /** Null while there is none. */
    ClusterMember leader()
    {
        return (ClusterMember)get(election, "leaderMember");
    }

    /** The term that this member leads or follows. */
    long termId()
    {
        return (long)get(election, "leadershipTermId");
    }

    long votedTermId()
    {
        return (long)get(election, "candidateTermId");
    }

    /** The term whose entries this member is about to copy. */
    long copiedTermId()
    {
        return (long)get(election, "replicationLeadershipTermId");
    }

    /** The term that this member names as its log's last, when it canvasses, stands and votes. */
    long logTermId()
    {
        return (long)get(election, "logLeadershipTermId");
    }

    void logTermId(final long termId)
    {
        set(election, "logLeadershipTermId", termId);
    }

    /** The end of the log. */
    long appendPosition()
    {
        return (long)get(election, "appendPosition");
    }

    /** Whether the log has entries left to execute, of which the leader has committed none. */
    boolean lacksCommit()
    {
        final long executed = (long)get(election, "logPosition");
        return null == get(election, "logReplay") && executed < appendPosition() &&
            executed >= (long)get(election, "notifiedCommitPosition");
    }

    void forgetCommitPosition()
    {
        set(election, "notifiedCommitPosition", 0);
        set(agent(), "notifiedCommitPosition", 0);
    }

    /** -1 on a node that has not begun to record a log. */
    long logRecordingId()
    {
        return (long)get(agent(), "logRecordingId");
    }

    /** Sets the term that this member names when it reports its position from now on. */
    void reportedTermId(final long termId)
    {
        call(agent(), "leadershipTermId", termId);
    }

    /** To all members, which take it as a heartbeat too. */
    void sendCommitPosition(final long logPosition)
    {
        call(agent(), "publishCommitPosition", logPosition, termId());
    }

    void cutLog(final long logPosition)
    {
        call(agent(), "truncateLogEntry", logTermId(), logPosition);
    }

    private Object agent()
    {
        return get(election, "consensusModuleAgent");
    }

    static Object get(final Object owner, final String name)
    {
        try
        {
            return field(owner, name).get(owner);
        }
        catch (final ReflectiveOperationException e)
        {
            throw missing(name, e);
        }
    }

    static void set(final Object owner, final String name, final long value)
    {
        try
        {
            field(owner, name).setLong(owner, value);
        }
        catch (final ReflectiveOperationException e)
        {
            throw missing(name, e);
        }
    }

    private static Field field(final Object owner, final String name) throws NoSuchFieldException
    {
        final Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Calls a method of Aeron whose parameters are each a long or an int, and throws what that throws. */
    static Object call(final Object owner, final String name, final Object... arguments)
    {
        try
        {
            final Method method = owner.getClass().getDeclaredMethod(name, Arrays.stream(arguments)
                .map((argument) -> argument instanceof Long ? long.class : int.class).toArray(Class<?>[]::new));
            method.setAccessible(true);
            return method.invoke(owner, arguments);
        }
        catch (final InvocationTargetException e)
        {
            LangUtil.rethrowUnchecked(e.getCause());
            throw new IllegalStateException(e);
        }
        catch (final ReflectiveOperationException e)
        {
            throw missing(name, e);
        }
    }

    private static IllegalStateException missing(final String name, final Throwable cause)
    {
        return new IllegalStateException("expected the election of Aeron 1.51.0, found one without " + name, cause);
    }
}
