package io.gavel.cluster.logon;

import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.archive.codecs.ControlResponseEncoder;
import io.aeron.archive.codecs.ReplayRequestEncoder;
import io.aeron.archive.codecs.ReplicateRequest2Encoder;
import io.aeron.cluster.codecs.BackupQueryEncoder;
import io.aeron.cluster.codecs.BackupResponseEncoder;
import io.aeron.cluster.codecs.CatchupPositionEncoder;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.gavel.mutation.MutationCheck;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Whatever a guard lets through, Aeron's own decoder reads within the message's bytes. */
class MutatedMessagesTest
{
    private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:9|session-id=-5|term-length=64m";
    private static final byte[] LOGON = "n=ann,r=nonce".getBytes(US_ASCII);
    private static final int ARCHIVE_SCHEMA = io.aeron.archive.codecs.MessageHeaderEncoder.SCHEMA_ID;
    private static final Map<Integer, String> ARCHIVE_NAMES = Map.of(1, "ControlResponse", 6, "ReplayRequest",
        58, "AuthConnectRequest", 66, "ReplicateRequest2");
    private static final Map<Integer, String> CLUSTER_NAMES = Map.of(3, "SessionConnectRequest", 8, "ChallengeResponse",
        55, "CommitPosition", 56, "CatchupPosition", 77, "BackupQuery", 78, "BackupResponse");

    private final MutationCheck check = new MutationCheck(4_000);
    private final MessageHeaderEncoder cluster = new MessageHeaderEncoder();
    private final io.aeron.archive.codecs.MessageHeaderEncoder archive =
        new io.aeron.archive.codecs.MessageHeaderEncoder();
    private int refused;
    private int passed;

    @Test
    void shouldHandOnlyWholeRequestsToTheArchive()
    {
        final AuthConnectRequestEncoder connect = new AuthConnectRequestEncoder().wrapAndApplyHeader(room(), 0, archive)
            .responseChannel(CHANNEL).putEncodedCredentials(LOGON, 0, LOGON.length).clientInfo("name=test");
        final ReplayRequestEncoder replay =
            new ReplayRequestEncoder().wrapAndApplyHeader(room(), 0, archive).replayChannel(CHANNEL);
        final ReplicateRequest2Encoder copy = new ReplicateRequest2Encoder().wrapAndApplyHeader(room(), 0, archive)
            .srcControlChannel(CHANNEL).liveDestination("").replicationChannel(CHANNEL)
            .putEncodedCredentials(LOGON, 0, LOGON.length).srcResponseChannel("");

        check.refusingWith(ArchiveGuard.Refusal.class).bytes(List.of(bytes(connect.buffer(), connect.limit()),
            bytes(replay.buffer(), replay.limit()), bytes(copy.buffer(), copy.limit())), this::archivePort);

        expectBothOutcomes();
    }

    void archivePort(final byte[] bytes)
    {
        new WholeMessages(AeronMessages.ARCHIVE_REQUESTS, (message, offset, length, header) ->
        {
            final boolean namesChannel = Set.of(2, 6, 18, 58).contains((int)message.getShort(2));
            decodeAsAeron(namesChannel ? expectHarmless(ArchiveGuard.harmless(message, false)) : message);
        }, () -> refused++).onFragment(new UnsafeBuffer(bytes), 0, bytes.length, frame(FrameDescriptor.UNFRAGMENTED));
    }

    @Test
    void shouldHandOnlyWholeMessagesToTheConsensusModule()
    {
        final BackupQueryEncoder query = new BackupQueryEncoder().wrapAndApplyHeader(room(), 0, cluster)
            .responseChannel(CHANNEL).putEncodedCredentials(LOGON, 0, LOGON.length);
        final ChallengeResponseEncoder proof = new ChallengeResponseEncoder().wrapAndApplyHeader(room(), 0, cluster)
            .putEncodedCredentials(LOGON, 0, LOGON.length);
        final CatchupPositionEncoder catchUp =
            new CatchupPositionEncoder().wrapAndApplyHeader(room(), 0, cluster).catchupEndpoint("127.0.0.1:9");
        final CommitPositionEncoder commit = new CommitPositionEncoder().wrapAndApplyHeader(room(), 0, cluster);

        check.bytes(List.of(bytes(query.buffer(), query.limit()), bytes(proof.buffer(), proof.limit()),
            bytes(catchUp.buffer(), catchUp.limit()), bytes(commit.buffer(), commit.limit())), this::consensusPort);

        expectBothOutcomes();
    }

    void consensusPort(final byte[] bytes)
    {
        ConsensusGuard.before((message, offset, length, header) ->
            decodeAsAeron(BackupQueryEncoder.TEMPLATE_ID == message.getShort(2) ? expectHarmless(message) : message),
            () -> refused++).onFragment(new UnsafeBuffer(bytes), 0, bytes.length, frame(FrameDescriptor.UNFRAGMENTED));
    }

    @Test
    void shouldHandOnlyWholeConnectsToTheIngress()
    {
        final SessionConnectRequestEncoder connect = new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(room(), 0, cluster).responseChannel(CHANNEL)
            .putEncodedCredentials(LOGON, 0, LOGON.length).clientInfo("test");

        check.bytes(List.of(bytes(connect.buffer(), connect.limit())), this::ingressConnect);

        expectBothOutcomes();
    }

    void ingressConnect(final byte[] bytes)
    {
        final DirectBuffer request = ConnectRequest.cleaned(new UnsafeBuffer(bytes), 0, bytes.length);
        if (null == request)
        {
            refused++;
            return;
        }
        decodeAsAeron(expectHarmless(request));
    }

    @Test
    void shouldTakeOnlyDatagramsWhoseFramesAndAnswersAreWhole()
    {
        final BackupResponseEncoder response = new BackupResponseEncoder().wrapAndApplyHeader(room(), 0, cluster);
        response.snapshotsCount(2).next().next();
        response.clusterMembers("0,a:1");
        final ControlResponseEncoder answer =
            new ControlResponseEncoder().wrapAndApplyHeader(room(), 0, archive).errorMessage("no");

        check.bytes(List.of(datagram(20, bytes(answer.buffer(), answer.limit())),
            datagram(108, bytes(response.buffer(), response.limit()))), this::anyPort);

        expectBothOutcomes();
    }

    void anyPort(final byte[] bytes)
    {
        // The driver's buffer is longer than the datagram.
        final UnsafeBuffer datagram = new UnsafeBuffer(Arrays.copyOf(bytes, bytes.length + 64));
        if (!Datagrams.OF_BACKUP.isData(datagram, bytes.length))
        {
            refused++;
            return;
        }
        final DataHeaderFlyweight first = new DataHeaderFlyweight(datagram);
        if (first.frameLength() > 0 && HeaderFlyweight.HDR_TYPE_PAD != first.headerType())
        {
            assertTrue(first.frameLength() <= bytes.length);
            if (Set.of(20, 108).contains(first.streamId()) && 0xC0 == (first.flags() & 0xC0))
            {
                decodeAsAeron(new UnsafeBuffer(bytes, HEADER_LENGTH, first.frameLength() - HEADER_LENGTH));
            }
        }
    }

    @Test
    void shouldOpenOnlyStreamsThatCanExist()
    {
        final SetupFlyweight sample = new SetupFlyweight(new UnsafeBuffer(new byte[SetupFlyweight.HEADER_LENGTH]))
            .termLength(1 << 16).mtuLength(1408);

        check.bytes(List.of(sample.byteArray()), (bytes) ->
        {
            final SetupFlyweight setup = new SetupFlyweight(new UnsafeBuffer(Arrays.copyOf(bytes, 512)));
            if (!Datagrams.isSetup(setup, bytes.length, 1 << 20))
            {
                refused++;
                return;
            }
            passed++;
            io.aeron.logbuffer.LogBufferDescriptor.checkTermLength(setup.termLength());
            io.aeron.driver.Configuration.validateMtuLength(setup.mtuLength());
            assertTrue(setup.termLength() <= 1 << 20);
        });

        expectBothOutcomes();
    }

    @Test
    void shouldJoinNoMoreFragmentsThanASenderMaySendAndBelieveNoLength()
    {
        final UnsafeBuffer term = new UnsafeBuffer(new byte[1 << 16]);
        final List<Integer> lengths = new ArrayList<>();
        final BoundedAssembler assembler = new BoundedAssembler(
            (buffer, offset, length, header) -> lengths.add(length) ? Action.CONTINUE : null, () -> refused++);
        for (final int fragments : List.of(8, 9, 2))
        {
            for (int i = 0; i < fragments; i++)
            {
                final Header header = frame((0 == i ? FrameDescriptor.BEGIN_FRAG_FLAG : 0) |
                    (fragments - 1 == i ? FrameDescriptor.END_FRAG_FLAG : 0));
                new DataHeaderFlyweight((UnsafeBuffer)header.buffer()).termOffset(i * (1024 + HEADER_LENGTH))
                    .frameLength(1024 + HEADER_LENGTH);
                assembler.onFragment(term, 0, 1024, header);
            }
        }
        assembler.onFragment(term, 0, Integer.MAX_VALUE - 64, frame(FrameDescriptor.BEGIN_FRAG_FLAG));
        ConsensusGuard.before(null, () -> refused++)
            .onFragment(term, 0, Integer.MAX_VALUE - 64, frame(FrameDescriptor.UNFRAGMENTED));

        assertEquals(List.of(8 * 1024, 2 * 1024), lengths);
        assertEquals(3, refused);
    }

    @ParameterizedTest
    @ValueSource(strings = { "a:0", "a:65536", "a", "a b:1", "224.0.1.1:9", "[ff02::1]:9", "a:1?x" })
    void shouldOpenNoChannelTo(final String endpoint)
    {
        assertNull(CallerChannels.ofArchive(CallerChannels.parse("aeron:udp?endpoint=" + endpoint)));
    }

    private void expectBothOutcomes()
    {
        assertTrue(refused > 100 && passed > 100, refused + " refused, " + passed + " passed");
    }

    private static DirectBuffer expectHarmless(final DirectBuffer request)
    {
        final String channel = CallerChannels.firstField(request);
        assertTrue(channel.startsWith("aeron:udp?"), channel);
        assertFalse(channel.contains("term-length=") || channel.contains(" "), channel);
        return request;
    }

    // Decodes the types that the samples have. A mutation seldom makes a whole message of another type.
    private void decodeAsAeron(final DirectBuffer message)
    {
        passed++;
        final boolean isOfArchive = ARCHIVE_SCHEMA == message.getShort(4);
        final String name = (isOfArchive ? ARCHIVE_NAMES : CLUSTER_NAMES).get((int)message.getShort(2));
        if (null == name)
        {
            return;
        }
        try
        {
            final Class<?> type =
                Class.forName("io.aeron." + (isOfArchive ? "archive" : "cluster") + ".codecs." + name + "Decoder");
            final Constructor<?> constructor = type.getConstructor();
            final Method wrap = type.getMethod("wrap", DirectBuffer.class, int.class, int.class, int.class);
            final Object decoder = wrap.invoke(
                constructor.newInstance(), message, 8, message.getShort(0) & 0xFFFF, message.getShort(6) & 0xFFFF);
            final int length = (Integer)type.getMethod("sbeDecodedLength").invoke(decoder);
            assertTrue(length >= 0 && 8 + length <= message.capacity(), name + " claims " + length + " bytes");
        }
        catch (final ReflectiveOperationException e)
        {
            throw new AssertionError(name + " can't be decoded", e);
        }
    }

    private static Header frame(final int flags)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[HEADER_LENGTH]);
        new DataHeaderFlyweight(bytes).flags((short)(flags & 0xFF));
        return new Header(0, 16).buffer(bytes).offset(0);
    }

    private static byte[] datagram(final int streamId, final byte[] message)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[BitUtil.align(HEADER_LENGTH + message.length, 32)]);
        new DataHeaderFlyweight(bytes).streamId(streamId).flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
            .headerType(HeaderFlyweight.HDR_TYPE_DATA).frameLength(HEADER_LENGTH + message.length);
        bytes.putBytes(HEADER_LENGTH, message);
        return bytes.byteArray();
    }

    private static UnsafeBuffer room()
    {
        return new UnsafeBuffer(new byte[512]);
    }

    private static byte[] bytes(final DirectBuffer buffer, final int length)
    {
        return Arrays.copyOf(buffer.byteArray(), length);
    }
}
