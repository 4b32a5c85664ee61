package io.gavel.venue;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.client.ControlResponsePoller;
import io.aeron.archive.codecs.ControlResponseCode;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Calls about named consumers, over a session with a node's archive. Aeron's protocol has no room for new requests. So
 * a call is the search for recordings of a stream that does not exist, and its answer is an error with a code of its
 * own. A node of an earlier release finds no such recording, and takes no harm.
 */
public final class ConsumerCalls
{
    /** The stream that a call searches. */
    public static final int STREAM_ID = 399;

    /** The code of the error that is an answer. */
    public static final int ANSWER_CODE = 399;

    /** Followed by a name, an event position and a log position. */
    public static final String REPORT = "report";

    /** Followed by a name. */
    public static final String FORGET = "forget";

    /** Followed by the name of a consumer whose disk is nearly full. */
    public static final String LOW_DISK = "low-disk";

    /** Asks for the node's table of consumers. */
    public static final String LIST = "list";

    /** Asks for the node's {@link LogProgress}. */
    public static final String PROGRESS = "progress";

    /** The first line of an answer, where a release with retention began the venue. */
    public static final String NEW_VENUE = "new";

    /**
     * What a node has answered.
     *
     * @param isNewVenue whether the node knows that a release with retention began the venue.
     */
    public record Answer(boolean isNewVenue, List<String> lines)
    {
    }

    private ConsumerCalls()
    {
    }

    /** How to reach a node's archive from an address of this machine. */
    public static AeronArchive.Context context(final Aeron aeron, final Members.Node node, final String host,
        final ArchiveCredentials credentials, final long timeoutNs)
    {
        return new AeronArchive.Context()
            .aeron(aeron)
            .ownsAeronClient(false)
            .messageTimeoutNs(timeoutNs)
            .idleStrategy(new SleepingMillisIdleStrategy(1))
            .credentialsSupplier(credentials)
            .controlRequestChannel("aeron:udp?endpoint=" + node.archiveEndpoint())
            .controlResponseChannel("aeron:udp?endpoint=" + host + ":0");
    }

    /** Connects; null where the caller has ended meanwhile. */
    public static AeronArchive connect(final AeronArchive.Context context, final BooleanSupplier isRunning)
    {
        try (AeronArchive.AsyncConnect connect = AeronArchive.asyncConnect(context))
        {
            AeronArchive archive = null;
            while (isRunning.getAsBoolean() && null == (archive = connect.poll()))
            {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
            }
            return archive;
        }
    }

    /** Tells a node how far a consumer is. */
    public static Answer report(final AeronArchive archive, final ConsumerPlace place)
    {
        return call(archive, REPORT + " " + place.name() + " " + place.eventPosition() + " " + place.logPosition());
    }

    /** Tells a node, after each report, that the consumer's disk is nearly full. An earlier release refuses that. */
    static void reportLowDisk(final AeronArchive archive, final String name)
    {
        call(archive, LOW_DISK + " " + name);
    }

    /** Has a node forget a consumer. Only an operator may. */
    public static Answer forget(final AeronArchive archive, final String name)
    {
        return call(archive, FORGET + " " + ConsumerPlace.checkName(name));
    }

    /** Asks a node for its table. */
    public static Answer list(final AeronArchive archive)
    {
        return call(archive, LIST);
    }

    /**
     * Asks a node how far its events cover its log.
     *
     * @return empty where the node is in an election, is of an earlier release, or tells only those who log on.
     */
    public static Optional<LogProgress> progress(final AeronArchive archive)
    {
        try
        {
            return call(archive, PROGRESS).lines().stream().findFirst().map(LogProgress::parse);
        }
        catch (final ArchiveException e)
        {
            if (ArchiveException.UNAUTHORISED_ACTION == e.errorCode())
            {
                return Optional.empty();
            }
            throw e;
        }
    }

    // Aeron's own search hands an error to the client's error handler, and then waits for its timeout.
    private static Answer call(final AeronArchive archive, final String call)
    {
        final long id = archive.context().aeron().nextCorrelationId();
        final long deadlineNs = System.nanoTime() + archive.context().messageTimeoutNs();
        if (!archive.archiveProxy().listRecordingsForUri(0, 1, call, STREAM_ID, id, archive.controlSessionId()))
        {
            throw new ArchiveException("the call was not sent");
        }
        final ControlResponsePoller response = archive.controlResponsePoller();
        while (0 == response.poll() || !response.isPollComplete() || id != response.correlationId() ||
            archive.controlSessionId() != response.controlSessionId())
        {
            if (System.nanoTime() - deadlineNs > 0 || !response.subscription().isConnected())
            {
                throw new ArchiveException("the call was not answered");
            }
            archive.context().idleStrategy().idle();
        }
        if (ControlResponseCode.ERROR != response.code())
        {
            return new Answer(false, List.of());
        }
        if (ANSWER_CODE != response.relevantId())
        {
            throw new ArchiveException(response.errorMessage(), (int)response.relevantId());
        }
        final List<String> lines = response.errorMessage().lines().toList();
        if (lines.isEmpty())
        {
            throw new ArchiveException("the answer to the call is empty");
        }
        return new Answer(NEW_VENUE.equals(lines.get(0)), lines.subList(1, lines.size()));
    }
}
