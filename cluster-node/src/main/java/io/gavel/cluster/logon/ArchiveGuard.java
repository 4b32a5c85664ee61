package io.gavel.cluster.logon;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.archive.codecs.ArchiveIdRequestDecoder;
import io.aeron.archive.codecs.AuthConnectRequestDecoder;
import io.aeron.archive.codecs.BoundedReplayRequestDecoder;
import io.aeron.archive.codecs.CloseSessionRequestDecoder;
import io.aeron.archive.codecs.ConnectRequestDecoder;
import io.aeron.archive.codecs.KeepAliveRequestDecoder;
import io.aeron.archive.codecs.ListRecordingRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestDecoder;
import io.aeron.archive.codecs.ListRecordingsRequestDecoder;
import io.aeron.archive.codecs.MaxRecordedPositionRequestDecoder;
import io.aeron.archive.codecs.MessageHeaderDecoder;
import io.aeron.archive.codecs.RecordingPositionRequestDecoder;
import io.aeron.archive.codecs.ReplayRequestDecoder;
import io.aeron.archive.codecs.StartPositionRequestDecoder;
import io.aeron.archive.codecs.StopPositionRequestDecoder;
import io.aeron.archive.codecs.StopReplayRequestDecoder;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.exceptions.AeronEvent;
import io.aeron.logbuffer.Header;
import io.gavel.cluster.logon.ArchiveAuthenticator.Access;
import io.gavel.venue.EventStream;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.File;
import java.util.Set;
import java.util.function.LongPredicate;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

/**
 * Sees each request before a node's archive does. It ties a control session to the stream that opened it, keeps
 * followers to reading events and snapshots, and takes buffer sizes out of the channels that callers name. Feeds get
 * replays up to a bound of their own, so that Aeron's 20 are left for nodes and backups. It runs on the archive's
 * conductor.
 */
public final class ArchiveGuard
{
    /** The highest bound. Each feed has a control session, and half of those are left for others. */
    public static final int FEEDS_MAX = ArchiveAuthenticator.CALLERS_MAX / 2;

    // However little memory there is: as many as an archive without a guard serves.
    private static final int FEEDS_MIN = Archive.Configuration.MAX_CONCURRENT_REPLAYS_DEFAULT;
    // A replay has three terms of its recording's length.
    private static final long FEED_BYTES = 3L * EventStream.TERM_LENGTH;
    // Feeds of every release have their replays sent on these. That tells a feed from a backup or an old node.
    private static final Set<Integer> FEED_STREAMS = Set.of(301, 302);
    private static final long TEND_MS = 500;
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final Set<Integer> CONNECTS =
        Set.of(ConnectRequestDecoder.TEMPLATE_ID, AuthConnectRequestDecoder.TEMPLATE_ID);
    private static final Set<Integer> REPLAYS =
        Set.of(ReplayRequestDecoder.TEMPLATE_ID, BoundedReplayRequestDecoder.TEMPLATE_ID);
    private static final Set<Integer> QUESTIONS = Set.of(KeepAliveRequestDecoder.TEMPLATE_ID,
        ArchiveIdRequestDecoder.TEMPLATE_ID, ListRecordingRequestDecoder.TEMPLATE_ID,
        ListRecordingsRequestDecoder.TEMPLATE_ID, ListRecordingsForUriRequestDecoder.TEMPLATE_ID,
        RecordingPositionRequestDecoder.TEMPLATE_ID, MaxRecordedPositionRequestDecoder.TEMPLATE_ID,
        StartPositionRequestDecoder.TEMPLATE_ID, StopPositionRequestDecoder.TEMPLATE_ID);
    private static final Set<Integer> FOLLOWED_STREAMS =
        Set.of(EventStream.STREAM_ID, ClusteredServiceContainer.Configuration.SNAPSHOT_STREAM_ID_DEFAULT);
    // It goes into the label of a counter. Where that is too long, Aeron leaves a publication open for ever.
    private static final int CLIENT_INFO_MAX = 200;

    private final MessageHeaderDecoder message = new MessageHeaderDecoder();
    private final UnsafeBuffer request = new UnsafeBuffer(0, 0);
    private final ArchiveAuthenticator authenticator;
    private final CallerNotes notes;
    private final EpochClock clock;
    private final ErrorHandler errors;
    private final int feedsMax;
    private final File driverDirectory;
    private ArchiveInternals archive;
    private AddedRequests added;
    // Of the request that the archive is executing.
    private boolean isAuthorised;
    private long tendMs;

    private ArchiveGuard(final ArchiveAuthenticator authenticator, final CallerNotes notes,
        final Archive.Context context, final int feedsMax)
    {
        this.notes = notes;
        this.authenticator = authenticator;
        this.feedsMax = feedsMax;
        driverDirectory = new File(context.aeronDirectoryName());
        clock = context.epochClock();
        errors = context.errorHandler();
    }

    /**
     * Guards an archive that is about to be launched, and gives its replications the node's credentials.
     *
     * @param context   with its clock and error handler.
     * @param feedsMax  replays of feeds at one time, up to {@link #FEEDS_MAX}.
     * @param additions what the node answers in place of the archive; null for nothing.
     * @return what the conductor must run in each cycle.
     */
    public static Runnable install(final Archive.Context context, final CredentialDirectory directory,
        final CallerNotes notes, final int feedsMax, final ArchiveAdditions additions)
    {
        final ArchiveGuard guard =
            new ArchiveGuard(new ArchiveAuthenticator(directory, notes), notes, context, feedsMax);
        context.authenticatorSupplier(() -> guard.authenticator)
            .maxConcurrentReplays(context.maxConcurrentReplays() + feedsMax)
            .authorisationServiceSupplier(() -> (protocolId, actionId, type, principal) -> guard.isAuthorised)
            .archiveClientContext(new AeronArchive.Context().credentialsSupplier(directory.nodeKeys().credentials()))
            .recorderThreadFactory(Thread::new)
            .replayerThreadFactory(Thread::new)
            // Only here is the conductor at hand before it reads its first request.
            .threadFactory((runner) ->
            {
                guard.archive = new ArchiveInternals(((AgentRunner)runner).agent(),
                    new WholeMessages(AeronMessages.ARCHIVE_REQUESTS, guard::onRequest, notes::onRefusedFrame));
                guard.added = null == additions ? null : new AddedRequests(additions, guard.archive);
                return new Thread(runner);
            });
        return guard::tend;
    }

    private void tend()
    {
        final long nowMs = clock.time();
        if (nowMs >= tendMs)
        {
            tendMs = nowMs + TEND_MS;
            final LongPredicate mayRead =
                (sessionId) -> Access.NONE != authenticator.access(authenticator.caller(sessionId));
            final Set<Long> replaying = archive.keepReplays(mayRead);
            if (null != added)
            {
                added.keepReplays(mayRead, replaying);
            }
            authenticator.tend(replaying, nowMs);
        }
        if (null != added)
        {
            added.poll();
        }
    }

    private void onRequest(final DirectBuffer buffer, final int offset, final int length, final Header header)
    {
        final Image image = (Image)header.context();
        request.wrap(buffer, offset, length);
        try
        {
            if (!admit(image))
            {
                return;
            }
        }
        catch (final Refusal e)
        {
            notes.onRefusedFrame();
            errors.onError(new AeronEvent(
                "dropped a request to the archive from " + image.sourceIdentity() + ": " + e.getMessage()));
            return;
        }
        archive.adapter().onFragment(request, 0, request.capacity(), header);
    }

    /** Says why a request is dropped, in words that are not the caller's. */
    static final class Refusal extends IllegalArgumentException
    {
        private static final long serialVersionUID = 1L;

        Refusal(final String why)
        {
            super(why);
        }
    }

    /** Returns false where the request is answered already. */
    private boolean admit(final Image image)
    {
        final int templateId = message.wrap(request, 0).templateId();
        isAuthorised = false;
        if (!CONNECTS.contains(templateId))
        {
            authorise(image, templateId);
        }
        else if (!authenticator.expect(image, clientInfo(request)))
        {
            throw new Refusal("the archive has too many callers");
        }
        if (!isAuthorised && REPLAYS.contains(templateId))
        {
            // Aeron would parse the channel before it asks whether the request is allowed.
            archive.refuse(field(0), field(ReplayRequestDecoder.correlationIdEncodingOffset()),
                ArchiveException.UNAUTHORISED_ACTION, "unauthorised action");
            return false;
        }
        final boolean isFeed = ReplayRequestDecoder.TEMPLATE_ID == templateId && isFeed();
        if (!ArchiveAuthenticator.isLocal(image) && (CONNECTS.contains(templateId) || REPLAYS.contains(templateId)))
        {
            request.wrap(harmless(request, isFeed));
        }
        return (!isFeed || admitFeed()) && !isAdded(image);
    }

    private boolean isAdded(final Image image)
    {
        if (null == added || !isAuthorised || ArchiveAuthenticator.isLocal(image))
        {
            return false;
        }
        final ArchiveCaller caller = authenticator.caller(field(0));
        return added.take(request, caller, Access.ALL == authenticator.access(caller));
    }

    /** Of a replay request. An operator, or a caller without proof, may be a feed as well as a backup or a node. */
    private boolean isFeed()
    {
        final ArchiveCaller caller = authenticator.caller(field(0));
        final int streamId = request.getInt(BODY + ReplayRequestDecoder.replayStreamIdEncodingOffset(), LITTLE_ENDIAN);
        caller.isFeed |= Access.FOLLOW == authenticator.access(caller) ||
            ArchiveCaller.Kind.NODE != caller.kind && FEED_STREAMS.contains(streamId);
        return caller.isFeed;
    }

    /** What feeds may take of the file system of the driver's buffers. A node dies where that is full. */
    public static long feedsBytes(final long totalBytes, final int feedsMax)
    {
        return FEED_BYTES * Math.min(feedsMax, Math.max(FEEDS_MIN, totalBytes / 2 / FEED_BYTES));
    }

    private boolean admitFeed()
    {
        final long feeds = archive.countReplays(
            (sessionId) -> null != authenticator.caller(sessionId) && authenticator.caller(sessionId).isFeed);
        if (feeds < feedsBytes(driverDirectory.getTotalSpace(), feedsMax) / FEED_BYTES)
        {
            return true;
        }
        archive.refuse(field(0), field(ReplayRequestDecoder.correlationIdEncodingOffset()),
            ArchiveException.MAX_REPLAYS, "the node serves " + feeds + " feeds already: follow another one, or " +
            (feeds < feedsMax ? "enlarge the file system of its gavel.aeron.dir" : "raise its gavel.feeds.max"));
        return false;
    }

    private void authorise(final Image image, final int templateId)
    {
        // Every request but a connect begins with it.
        final long sessionId = field(0);
        final ArchiveCaller caller = authenticator.caller(sessionId);
        if (null == caller || caller.image != image)
        {
            throw new Refusal("its session is over, or another caller's");
        }
        caller.isClosed |= CloseSessionRequestDecoder.TEMPLATE_ID == templateId;
        final Access access = authenticator.access(caller);
        isAuthorised = Access.ALL == access || Access.FOLLOW == access && isFollowing(templateId, sessionId);
    }

    private boolean isFollowing(final int templateId, final long sessionId)
    {
        return switch (templateId)
        {
            case ReplayRequestDecoder.TEMPLATE_ID ->
                FOLLOWED_STREAMS.contains(archive.streamId(field(ReplayRequestDecoder.recordingIdEncodingOffset())));
            case StopReplayRequestDecoder.TEMPLATE_ID ->
                !archive.isReplayOfAnother(field(StopReplayRequestDecoder.replaySessionIdEncodingOffset()), sessionId);
            default -> QUESTIONS.contains(templateId);
        };
    }

    private long field(final int offset)
    {
        return request.getLong(BODY + offset, LITTLE_ENDIAN);
    }

    /** A copy of a whole connect or replay request, with only what is harmless in its channel. */
    static DirectBuffer harmless(final DirectBuffer request, final boolean isFeed)
    {
        final ChannelUri given = CallerChannels.parse(CallerChannels.firstField(request));
        final ChannelUri channel = CallerChannels.ofArchive(given);
        if (null == channel)
        {
            throw new Refusal("its channel has no UDP endpoint");
        }
        if (clientInfo(request).length() > CLIENT_INFO_MAX)
        {
            throw new Refusal("its caller's name is too long");
        }
        if (isFeed || "true".equals(given.get(CommonContext.SPARSE_PARAM_NAME)))
        {
            // Else the driver writes each feed's terms once over, and the streams of an election wait behind that.
            channel.put(CommonContext.SPARSE_PARAM_NAME, "true");
        }
        return CallerChannels.withChannel(request, channel);
    }

    private static String clientInfo(final DirectBuffer request)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(request, 0);
        if (AuthConnectRequestDecoder.TEMPLATE_ID != header.templateId())
        {
            return "";
        }
        final AuthConnectRequestDecoder connect =
            new AuthConnectRequestDecoder().wrapAndApplyHeader(request, 0, header);
        connect.skipResponseChannel();
        connect.skipEncodedCredentials();
        return connect.clientInfo();
    }
}
