package io.gavel.cluster.logon;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestEncoder;
import io.aeron.cluster.codecs.AdminRequestType;
import io.aeron.cluster.codecs.ChallengeResponseEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionConnectRequestEncoder;
import io.aeron.cluster.codecs.SessionKeepAliveEncoder;
import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.session.CommandBatch;
import io.gavel.mutation.MutationCheck;
import io.gavel.proof.Envelope;
import io.gavel.proof.IngressPublisher;
import io.gavel.proof.SessionKeys;
import io.gavel.venue.Feature;
import io.gavel.venue.IpcStreams;
import io.gavel.venue.ScramSha256;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class IngressGuardTest
{
    private static final long TERM = 4;
    private static final long SESSION = 7;
    // The header of an OrderCancelRequest.
    private static final String CANCEL = "\35\0\2\0\1\0\1\0";

    private int behaviour;
    private int entries;
    private final Random random = new Random(1);
    private final CallerNotes notes = new CallerNotes(() -> 0);
    private final VenueAuthenticator logons = new VenueAuthenticator(
        new CredentialDirectory(ScramSha256.verifier("secret".toCharArray(), new byte[16], 4096)), new FailedLogons(),
        new OpenSessions(8, 8, 10_000), notes, 10_000);
    private final List<String> logged = new ArrayList<>();
    private final List<DirectBuffer> frames = new ArrayList<>();
    private final IngressPublisher publisher = new IngressPublisher((frame, offset, length) ->
    {
        final byte[] bytes = new byte[length];
        frame.getBytes(offset, bytes);
        return frames.add(new UnsafeBuffer(bytes));
    }, SESSION, TERM, new SessionKeys(new byte[32], null), 0);
    // The log has no room for every third message.
    private final IngressGuard guard = new IngressGuard((buffer, offset, length, header) ->
    {
        if (0 == random.nextInt(3))
        {
            return Action.ABORT;
        }
        assertEquals(SESSION, buffer.getLong(offset + Envelope.SESSION_OFFSET));
        log(buffer, offset + AeronCluster.SESSION_HEADER_LENGTH, length - AeronCluster.SESSION_HEADER_LENGTH);
        return Action.CONTINUE;
    }, logons, () -> TERM, () -> null, () -> behaviour);

    IngressGuardTest()
    {
        logons.senders().put(SESSION, new Senders.Sender(0, TERM, new byte[32], false));
    }

    @Test
    void shouldHandOnEachMessageOnceAndInOrderWhenTheLogIsFullAndEnvelopesComeAgain()
    {
        final List<String> sent = IntStream.range(0, 2_000).mapToObj((i) -> i + "x".repeat(i % 97 * (i % 7))).toList();
        sent.forEach(this::offer);
        publisher.flush();

        for (int i = 0; i < frames.size(); i++)
        {
            deliver(frames.get(i));
            deliver(frames.get(random.nextInt(i + 1)));
        }

        assertEquals(sent, logged);
        assertEquals(frames.size(), notes.refusedFrames());
    }

    @ParameterizedTest
    @ValueSource(ints = { Feature.LAST_RELEASED - 1, Feature.LAST_RELEASED })
    void shouldLogOrdersThatCameTogetherAsBatchesOnceTheRulesHaveThem(final int version)
    {
        behaviour = version;
        final List<String> sent = IntStream.range(0, 2_000)
            .mapToObj((i) -> (0 == i % 50 ? "query " : CANCEL) + i + "x".repeat(0 == i % 301 ? 300 : i % 60)).toList();
        sent.forEach(this::offer);
        publisher.flush();
        frames.forEach(this::deliver);

        assertEquals(sent, logged);
        assertTrue(Feature.mustActivate(version) ? 2_000 == entries : entries < 200, entries + " entries");
    }

    @Test
    void shouldHandOnNoBatchOfAClient()
    {
        behaviour = Feature.LAST_RELEASED;
        final CommandBatch.Builder batch = new CommandBatch.Builder(0);
        offer(CANCEL);
        assertTrue(publisher.offer(batch.buffer(), 0, batch.length()));
        publisher.flush();
        deliver(frames.get(0));

        assertEquals(List.of(CANCEL), logged);
        assertEquals(1, notes.refusedFrames());
    }

    @Test
    void shouldHandOnNoNoticeOfAClient()
    {
        final DirectBuffer notice = new NodeNotice(1, 1, true, NodeNotice.NO_RESTORE).encode();
        assertTrue(publisher.offer(notice, 0, notice.capacity()));
        publisher.flush();
        deliver(frames.get(0));
        assertEquals(List.of(), logged);
        assertEquals(1, notes.refusedFrames());
    }

    @Test
    void shouldHandOnNoEnvelopeThatWasChangedOrCut()
    {
        offer("deposit");
        publisher.flush();
        final byte[] frame = frames.get(0).byteArray();

        for (int at = 0; at < frame.length; at++)
        {
            final byte[] changed = frame.clone();
            changed[at] ^= (byte)(1 << random.nextInt(Byte.SIZE));
            deliver(new UnsafeBuffer(changed));
            deliver(new UnsafeBuffer(frame, 0, at));
        }

        assertEquals(List.of(), logged);
        deliver(frames.get(0));
        assertEquals(List.of("deposit"), logged);
    }

    @Test
    void shouldHandOnNothingButTheTrueMessageOfMutatedFramesOfASession()
    {
        offer("deposit");
        publisher.flush();
        final UnsafeBuffer proof = new UnsafeBuffer(new byte[72]);
        new AdminRequestEncoder().wrapAndApplyHeader(proof, 0, new MessageHeaderEncoder()).leadershipTermId(TERM)
            .clusterSessionId(SESSION).requestType(AdminRequestType.NULL_VAL).putPayload(new byte[32], 0, 32);
        final UnsafeBuffer keepAlive = new UnsafeBuffer(new byte[24]);
        new SessionKeepAliveEncoder().wrapAndApplyHeader(keepAlive, 0, new MessageHeaderEncoder())
            .leadershipTermId(TERM).clusterSessionId(SESSION);

        new MutationCheck(4_000).bytes(
            List.of(frames.get(0).byteArray(), proof.byteArray(), keepAlive.byteArray()), this::deliverOfSession);

        assertEquals(List.of("deposit"), logged);
    }

    // A logon needs a stream of a running driver.
    void deliverOfSession(final byte[] frame)
    {
        final int templateId = frame.length < 4 ? 0 : new UnsafeBuffer(frame).getShort(2);
        if (SessionConnectRequestEncoder.TEMPLATE_ID != templateId &&
            ChallengeResponseEncoder.TEMPLATE_ID != templateId)
        {
            deliver(new UnsafeBuffer(frame));
        }
    }

    @Test
    void shouldKeepOnlyTheEndpointOfAResponseChannelAndSurviveAnyRequest()
    {
        final DirectBuffer request = request("aeron:udp?endpoint=127.0.0.1:9|term-length=64m|sparse=false");
        final DirectBuffer cleaned = ConnectRequest.cleaned(request, 0, request.capacity());
        final String text = cleaned.getStringWithoutLengthAscii(0, cleaned.capacity());
        assertTrue(text.contains("aeron:udp?endpoint=127.0.0.1:9") && text.contains("n=ann"), text);
        assertFalse(text.contains("term-length"), text);
        for (final String channel : List.of("aeron:ipc", "aeron:udp?endpoint=224.0.1.1:9", "aeron:udp?endpoint=a", "x"))
        {
            assertNull(ConnectRequest.cleaned(request(channel), 0, request(channel).capacity()), channel);
        }
        for (int i = 0; i < 20_000; i++)
        {
            final byte[] bytes = new byte[request.capacity()];
            request.getBytes(0, bytes);
            bytes[random.nextInt(bytes.length)] = (byte)random.nextInt();
            final DirectBuffer result = ConnectRequest.cleaned(new UnsafeBuffer(bytes), 0, bytes.length - i % 3 * 9);
            assertTrue(null == result || result.capacity() <= bytes.length);
        }
    }

    @Test
    void shouldAnswerOverSharedMemoryInTheNodesBuffersAndOnNoStreamOfItsOwn()
    {
        final DirectBuffer request = request("aeron:ipc?term-length=1g|sparse=false", IpcStreams.newId());
        final DirectBuffer cleaned = overIpc(request, 1 << 20);
        final String text = cleaned.getStringWithoutLengthAscii(0, cleaned.capacity());
        assertTrue(text.contains("aeron:ipc?term-length=65536|sparse=true") && !text.contains("false"), text);

        assertNull(overIpc(request, 2 << 20));
        assertNull(overIpc(request("aeron:ipc", AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT), 1 << 20));
        assertNull(overIpc(request("aeron:udp?endpoint=127.0.0.1:9", IpcStreams.newId()), 1 << 20));
        assertNull(ConnectRequest.cleaned(request, 0, request.capacity()));
    }

    private static DirectBuffer overIpc(final DirectBuffer request, final int termLength)
    {
        return ConnectRequest.cleanedOfIpc(request, 0, request.capacity(), termLength, new IpcLimits(1 << 20, 1 << 16));
    }

    private static DirectBuffer request(final String channel)
    {
        return request(channel, 0);
    }

    private static DirectBuffer request(final String channel, final int streamId)
    {
        final SessionConnectRequestEncoder request = new SessionConnectRequestEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[256]), 0, new MessageHeaderEncoder())
            .responseStreamId(streamId).responseChannel(channel)
            .putEncodedCredentials("n=ann".getBytes(StandardCharsets.US_ASCII), 0, 5).clientInfo("");
        return new UnsafeBuffer(request.buffer(), 0, request.limit());
    }

    private void log(final DirectBuffer buffer, final int offset, final int length)
    {
        entries++;
        if (!CommandBatch.isBatch(buffer, offset, length))
        {
            logged.add(buffer.getStringWithoutLengthAscii(offset, length));
            return;
        }
        final CommandBatch batch = new CommandBatch();
        batch.wrap(buffer, offset, length);
        while (batch.next())
        {
            logged.add(buffer.getStringWithoutLengthAscii(batch.offset(), batch.length()));
        }
    }

    private void offer(final String text)
    {
        assertTrue(publisher.offer(new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII)), 0, text.length()));
    }

    private void deliver(final DirectBuffer frame)
    {
        while (Action.ABORT == guard.onFragment(frame, 0, frame.capacity(), null))
        {
            Thread.onSpinWait();
        }
    }
}
