package io.gavel.chaos.hostile;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.archive.codecs.BoundedReplayRequestEncoder;
import io.aeron.archive.codecs.ConnectRequestEncoder;
import io.aeron.archive.codecs.FindLastMatchingRecordingRequestEncoder;
import io.aeron.archive.codecs.ListRecordingsForUriRequestEncoder;
import io.aeron.archive.codecs.ListRecordingsRequestEncoder;
import io.aeron.archive.codecs.ReplayRequestEncoder;
import io.aeron.archive.codecs.StopReplayRequestEncoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BackupQueryEncoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.HeartbeatRequestEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.SessionCloseRequestEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.codecs.TerminationPositionEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.gavel.venue.ArchiveCredentials;
import io.gavel.venue.ConsumerCalls;
import io.gavel.venue.EventStream;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Valid messages of Aeron's cluster and archive protocols, to be mutated.
 *
 * @param channels each request that names a channel comes once with each of these.
 */
record NodeMessages(List<String> channels)
{
    private static final int BODY = MessageHeaderEncoder.ENCODED_LENGTH;
    private static final int STREAM_ID = 301;
    private static final byte[] FIRST = Wire.bytes(NodeVolleys.CLIENT_FIRST);
    private static final byte[] FINAL = Wire.bytes(NodeVolleys.CLIENT_FINAL);
    private static final Set<Integer> OF_BACKUPS = Set.of(
        BackupQueryEncoder.TEMPLATE_ID, HeartbeatRequestEncoder.TEMPLATE_ID, ChallengeResponseEncoder.TEMPLATE_ID);

    List<byte[]> ingress()
    {
        return withEachChannel(channel -> Stream.of(backupQuery(channel), challengeResponse(),
            encode(buffer -> new SessionConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, cluster())
                .responseStreamId(STREAM_ID).version(AeronCluster.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .responseChannel(channel).putEncodedCredentials(FIRST, 0, FIRST.length).clientInfo("drill").limit()),
            encode(buffer -> new AdminRequestEncoder().wrapAndApplyHeader(buffer, 0, cluster())
                .clusterSessionId(1).putPayload(FINAL, 0, FINAL.length).limit()),
            encode(buffer -> new SessionMessageHeaderEncoder().wrapAndApplyHeader(buffer, 0, cluster())
                .clusterSessionId(1).limit()),
            encode(buffer -> new SessionCloseRequestEncoder().wrapAndApplyHeader(buffer, 0, cluster())
                .clusterSessionId(1).limit())));
    }

    List<byte[]> ofBackups()
    {
        return withEachChannel(channel -> Stream.of(backupQuery(channel), challengeResponse(),
            encode(buffer -> new HeartbeatRequestEncoder().wrapAndApplyHeader(buffer, 0, cluster())
                .responseStreamId(STREAM_ID).responseChannel(channel)
                .putEncodedCredentials(FIRST, 0, FIRST.length).limit())));
    }

    /** What nodes send each other, with zeros in all fields, ending after the first field or one byte early. */
    static List<byte[]> ofPeersCutShort()
    {
        return Stream.of(
            encode(buffer -> new CanvassPositionEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new RequestVoteEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new VoteEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new NewLeadershipTermEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new AppendPositionEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new CommitPositionEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()),
            encode(buffer -> new TerminationPositionEncoder().wrapAndApplyHeader(buffer, 0, cluster()).limit()))
            .flatMap(all -> Stream.of(Arrays.copyOf(all, BODY + Long.BYTES), Arrays.copyOf(all, all.length - 1)))
            .toList();
    }

    /** Whether a mutation has made a message that only a node sends. Nodes believe those. */
    static boolean isOfPeer(final byte[] message)
    {
        final MessageHeaderDecoder header =
            new MessageHeaderDecoder().wrap(new UnsafeBuffer(Arrays.copyOf(message, BODY)), 0);
        return MessageHeaderDecoder.SCHEMA_ID == header.schemaId() && !OF_BACKUPS.contains(header.templateId());
    }

    List<byte[]> archiveLogons()
    {
        return withEachChannel(channel -> Stream.of(archiveConnect(channel, FIRST),
            archiveConnect(channel, Wire.bytes(ArchiveCredentials.FOLLOWER)), archiveChallengeResponse(1),
            encode(buffer -> new ConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .responseStreamId(STREAM_ID).version(AeronArchive.Configuration.PROTOCOL_SEMANTIC_VERSION)
                .responseChannel(channel).limit())));
    }

    List<byte[]> ofFollower(final long session, final long recordingId)
    {
        return withEachChannel(channel -> Stream.of(archiveChallengeResponse(session),
            search(session, EventStream.STREAM_ID, "ipc"),
            search(session, ConsumerCalls.STREAM_ID, ConsumerCalls.REPORT + " hostile 32 -1"),
            encode(buffer -> new ReplayRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .controlSessionId(session).recordingId(recordingId).length(1_024).replayStreamId(STREAM_ID)
                .fileIoMaxLength(-1).replayToken(-1).replayChannel(channel).limit()),
            encode(buffer -> new BoundedReplayRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .controlSessionId(session).recordingId(recordingId).replayToken(-1).replayChannel(channel).limit()),
            encode(buffer -> new StopReplayRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .controlSessionId(session).replaySessionId(1).limit()),
            encode(buffer -> new ListRecordingsRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .controlSessionId(session).recordCount(9).limit()),
            encode(buffer -> new FindLastMatchingRecordingRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
                .controlSessionId(session).streamId(EventStream.STREAM_ID).channel("ipc").limit())));
    }

    private static byte[] backupQuery(final String channel)
    {
        return encode(buffer -> new BackupQueryEncoder().wrapAndApplyHeader(buffer, 0, cluster())
            .responseStreamId(STREAM_ID).version(ConsensusModule.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(channel).putEncodedCredentials(FIRST, 0, FIRST.length).limit());
    }

    private static byte[] challengeResponse()
    {
        return encode(buffer -> new ChallengeResponseEncoder().wrapAndApplyHeader(buffer, 0, cluster())
            .clusterSessionId(1).putEncodedCredentials(FINAL, 0, FINAL.length).limit());
    }

    private static byte[] archiveConnect(final String channel, final byte[] credentials)
    {
        return encode(buffer -> new AuthConnectRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
            .responseStreamId(STREAM_ID).version(AeronArchive.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(channel).putEncodedCredentials(credentials, 0, credentials.length).clientInfo("").limit());
    }

    private static byte[] archiveChallengeResponse(final long session)
    {
        return encode(buffer -> new io.aeron.archive.codecs.ChallengeResponseEncoder()
            .wrapAndApplyHeader(buffer, 0, archive()).controlSessionId(session)
            .putEncodedCredentials(FINAL, 0, FINAL.length).limit());
    }

    private static byte[] search(final long session, final int streamId, final String text)
    {
        return encode(buffer -> new ListRecordingsForUriRequestEncoder().wrapAndApplyHeader(buffer, 0, archive())
            .controlSessionId(session).recordCount(1).streamId(streamId).channel(text).limit());
    }

    private List<byte[]> withEachChannel(final Function<String, Stream<byte[]>> requests)
    {
        return channels.stream().flatMap(requests).toList();
    }

    /** The encoder gives the message's length. */
    private static byte[] encode(final ToIntFunction<UnsafeBuffer> encoder)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
        return Arrays.copyOf(buffer.byteArray(), encoder.applyAsInt(buffer));
    }

    private static MessageHeaderEncoder cluster()
    {
        return new MessageHeaderEncoder();
    }

    private static io.aeron.archive.codecs.MessageHeaderEncoder archive()
    {
        return new io.aeron.archive.codecs.MessageHeaderEncoder();
    }
}
