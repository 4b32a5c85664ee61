package io.gavel.cluster.logon;

import io.aeron.FragmentAssembler;
import io.aeron.archive.RecordingSummary;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.LangUtil;
import org.agrona.concurrent.Agent;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Reaches into Aeron's archive. Its authorisation service is told only the type of a request, not the recording, the
 * channel or the sender. If a version of Aeron lacks one of these members, the node does not start.
 */
public final class ArchiveInternals
{
    private static final String CONDUCTOR = "ArchiveConductor";

    private final RecordingSummary summary = new RecordingSummary();
    private final Field assembler = field("ControlSessionAdapter", "fragmentAssembler");
    private final Field sessionOfReplay = field("ReplaySession", "controlSession");
    private final Field sessionOfNewReplay = field("CreateReplayPublicationSession", "controlSession");
    private final Field sessionOfInfo = field("ControlSessionAdapter$SessionInfo", "controlSession");
    private final Field idOfSession = field("ControlSession", "controlSessionId");
    private final Field streamIdOfSummary = field("RecordingSummary", "streamId");
    private final Field startOfSummary = field("RecordingSummary", "startPosition");
    private final Method sendOk = method("ControlSession", "sendOkResponse", long.class, long.class);
    private final Method abort = method("ReplaySession", "abort", String.class);
    private final Method sendError =
        method("ControlSession", "sendErrorResponse", long.class, long.class, String.class);
    private final Method hasRecording = method("Catalog", "hasRecording", long.class);
    private final Method summarise = method("Catalog", "recordingSummary", long.class, RecordingSummary.class);
    private final FragmentHandler adapter;
    private final Object catalog;
    private final Map<?, ?> replays;
    private final Map<?, ?> controlSessions;
    private final List<?> tasks;

    private interface Reflection<T>
    {
        T get() throws ReflectiveOperationException;
    }

    /** Takes a conductor whose thread has not started. From then on, only that thread may call. */
    ArchiveInternals(final Agent conductor, final FragmentAssembler requests)
    {
        adapter = (FragmentHandler)reflect(() -> field(CONDUCTOR, "controlSessionAdapter").get(conductor));
        catalog = reflect(() -> field(CONDUCTOR, "catalog").get(conductor));
        replays = (Map<?, ?>)reflect(() -> field(CONDUCTOR, "replaySessionByIdMap").get(conductor));
        controlSessions =
            (Map<?, ?>)reflect(() -> field("ControlSessionAdapter", "controlSessionByIdMap").get(adapter));
        tasks = (List<?>)reflect(() -> field("SessionWorker", "sessions").get(conductor));
        reflect(() ->
        {
            assembler.set(adapter, requests);
            return null;
        });
    }

    /** Executes a request. */
    FragmentHandler adapter()
    {
        return adapter;
    }

    /** The stream that a recording was made of; 0 where there is no such recording. */
    int streamId(final long recordingId)
    {
        return reflect(() -> (Boolean)hasRecording.invoke(catalog, recordingId) ?
            streamIdOfSummary.getInt(summarise.invoke(catalog, recordingId, summary)) : 0);
    }

    /** Where a recording begins, which exists. */
    long startPosition(final long recordingId)
    {
        return reflect(() -> startOfSummary.getLong(summarise.invoke(catalog, recordingId, summary)));
    }

    /** Answers a request with a number, in place of the archive. */
    void answer(final long sessionId, final long correlationId, final long value)
    {
        final Object info = controlSessions.get(sessionId);
        if (null != info)
        {
            reflect(() -> sendOk.invoke(sessionOfInfo.get(info), correlationId, value));
        }
    }

    /** Whether a replay runs that another control session began. */
    boolean isReplayOfAnother(final long replayId, final long sessionId)
    {
        final Object replay = replays.get(replayId);
        return null != replay && sessionId != sessionId(replay);
    }

    /** Counts the replays of some control sessions, with those that still wait for their publication. */
    long countReplays(final LongPredicate isCounted)
    {
        return Stream.concat(replays.values().stream(),
            tasks.stream().filter(sessionOfNewReplay.getDeclaringClass()::isInstance))
            .mapToLong(this::sessionId).filter(isCounted).count();
    }

    /** Answers a request with an error, in place of the archive. */
    void refuse(final long sessionId, final long correlationId, final long errorCode, final String why)
    {
        final Object info = controlSessions.get(sessionId);
        if (null != info)
        {
            reflect(() -> sendError.invoke(sessionOfInfo.get(info), correlationId, errorCode, why));
        }
    }

    /** Ends the replays of the control sessions that may not read. Returns the sessions that have replays. */
    Set<Long> keepReplays(final LongPredicate mayRead)
    {
        final Set<Long> sessionIds = new HashSet<>();
        for (final Object replay : replays.values())
        {
            final long sessionId = sessionId(replay);
            sessionIds.add(sessionId);
            if (!mayRead.test(sessionId))
            {
                reflect(() -> abort.invoke(replay, "its caller may read no more"));
            }
        }
        return sessionIds;
    }

    private long sessionId(final Object replay)
    {
        final Field session =
            sessionOfReplay.getDeclaringClass().isInstance(replay) ? sessionOfReplay : sessionOfNewReplay;
        return reflect(() -> idOfSession.getLong(session.get(replay)));
    }

    /** A field of a class of the archive, which may then be read and set. */
    public static Field field(final String type, final String name)
    {
        final Field field = reflect(() -> Class.forName("io.aeron.archive." + type).getDeclaredField(name));
        field.setAccessible(true);
        return field;
    }

    private static Method method(final String type, final String name, final Class<?>... parameters)
    {
        final Method method =
            reflect(() -> Class.forName("io.aeron.archive." + type).getDeclaredMethod(name, parameters));
        method.setAccessible(true);
        return method;
    }

    private static <T> T reflect(final Reflection<T> reflection)
    {
        try
        {
            return reflection.get();
        }
        catch (final InvocationTargetException e)
        {
            // The archive's own failure, such as that a caller has gone before it is answered.
            LangUtil.rethrowUnchecked(e.getCause());
            throw new IllegalStateException(e);
        }
        catch (final ReflectiveOperationException e)
        {
            throw new IllegalStateException("expected the archive of Aeron 1.51.0, found one that can't be guarded", e);
        }
    }
}
