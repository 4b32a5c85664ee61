package io.gavel.cluster;

import io.aeron.Publication;
import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.codecs.AuthConnectRequestEncoder;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.BackupQueryEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.gavel.mutation.MutationCheck;
import io.gavel.mutation.Mutator;
import io.gavel.venue.Members;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Malformed input at the ports of a running node is counted, and the node serves on without an error. */
@Tag("slow")
class MalformedInputTest
{
    private static final String DISCARD = "aeron:udp?endpoint=127.0.0.1:" + TestCluster.freeMembers(1).nodes().get(0)
        .basePort();
    private static final int ARCHIVE_STREAM_ID = AeronArchive.Configuration.CONTROL_STREAM_ID_DEFAULT;
    private static final int CONSENSUS_STREAM_ID = ConsensusModule.Configuration.CONSENSUS_STREAM_ID_DEFAULT;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ConditionFactory AWAIT =
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(10)).pollInSameThread();

    private static TestCluster cluster;
    private static Members.Node node;
    private static Stranger stranger;

    @BeforeAll
    static void start()
    {
        cluster = TestCluster.launch(1);
        node = cluster.members().nodes().get(0);
        stranger = new Stranger();
    }

    @AfterAll
    static void stop()
    {
        CloseHelper.closeAll(stranger, cluster);
    }

    @AfterEach
    void expectThatTheNodeServes()
    {
        assertNull(cluster.node(0).failure());
        assertFalse(cluster.node(0).isTerminated());
        stranger.callArchive(node, TestCluster.FOLLOWER, TIMEOUT).close();
        assertEquals(0, cluster.statusLong(0, "errors"));
    }

    @Test
    void shouldDropAConnectToTheArchiveWhoseCredentialsAreLongerThanItself()
    {
        final UnsafeBuffer connect = archiveConnect(DISCARD, "");
        connect.putInt(connect.capacity() - 2 * Integer.BYTES, Integer.MAX_VALUE);

        expectRefusal(node.archiveEndpoint(), ARCHIVE_STREAM_ID, connect);
    }

    @ParameterizedTest
    @ValueSource(strings = { "aeron:udp?endpoint=position not aligned to a data header", "aeron:udp?=" })
    void shouldDropAConnectToTheArchiveWithAChannelThatIsNone(final String channel)
    {
        expectRefusal(node.archiveEndpoint(), ARCHIVE_STREAM_ID, archiveConnect(channel, ""));
    }

    @Test
    void shouldDropAConnectToTheArchiveWhoseCallerHasANameTooLongForACounter()
    {
        expectRefusal(node.archiveEndpoint(), ARCHIVE_STREAM_ID, archiveConnect(DISCARD, "x".repeat(500)));
    }

    @Test
    void shouldDropABackupQueryWhoseCredentialsAreLongerThanItself()
    {
        final BackupQueryEncoder query = new BackupQueryEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[256]), 0, new MessageHeaderEncoder())
            .responseChannel(DISCARD).putEncodedCredentials(new byte[0], 0, 0);
        query.buffer().putInt(query.limit() - Integer.BYTES, Integer.MAX_VALUE);

        expectRefusal(
            node.consensusEndpoint(), CONSENSUS_STREAM_ID, new UnsafeBuffer(query.buffer(), 0, query.limit()));
    }

    @Test
    void shouldDropAFragmentThatIsLongerThanItsDatagram() throws IOException
    {
        sendLongFragment(node.ingressEndpoint(), AeronCluster.Configuration.INGRESS_STREAM_ID_DEFAULT);
        sendLongFragment(node.archiveEndpoint(), ARCHIVE_STREAM_ID);
        sendLongFragment(node.consensusEndpoint(), CONSENSUS_STREAM_ID);
    }

    @Test
    void shouldServeTheStatusAfterMutatedRequests() throws IOException
    {
        final Mutator mutator = new Mutator(MutationCheck.SEED);
        final List<String> requests = List.of("GET /status?a=1 HTTP/1.1\r\nHost: a\r\nContent-Length: 2\r\n\r\n{}",
            "POST /health HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n");
        for (int i = 0; i < 100; i++)
        {
            try (Socket socket = new Socket(node.host(), node.statusPort()))
            {
                socket.getOutputStream().write(mutator.text(requests).getBytes(StandardCharsets.UTF_8));
            }
            assertEquals("LEADER", cluster.statusText(0, "role"));
        }
    }

    private static UnsafeBuffer archiveConnect(final String channel, final String clientInfo)
    {
        final AuthConnectRequestEncoder connect = new AuthConnectRequestEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[1024]), 0, new io.aeron.archive.codecs.MessageHeaderEncoder())
            .responseStreamId(20).version(AeronArchive.Configuration.PROTOCOL_SEMANTIC_VERSION)
            .responseChannel(channel).putEncodedCredentials(new byte[0], 0, 0).clientInfo(clientInfo);
        return new UnsafeBuffer(connect.buffer(), 0, connect.limit());
    }

    private static void expectRefusal(final String endpoint, final int streamId, final UnsafeBuffer message)
    {
        final long before = refused();
        try (Publication publication = stranger.publication(endpoint, streamId))
        {
            AWAIT.until(() -> publication.offer(message) > 0);
            AWAIT.until(() -> refused() > before);
        }
    }

    private static void sendLongFragment(final String endpoint, final int streamId) throws IOException
    {
        final long before = refused();
        final byte[] bytes = new byte[128];
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress()))
        {
            socket.connect(new InetSocketAddress(node.host(), Integer.parseInt(endpoint.split(":")[1])));
            socket.setSoTimeout((int)TIMEOUT.toMillis());
            new SetupFlyweight(new UnsafeBuffer(bytes)).streamId(streamId).termLength(1 << 16).mtuLength(1408)
                .headerType(HeaderFlyweight.HDR_TYPE_SETUP).frameLength(SetupFlyweight.HEADER_LENGTH);
            socket.send(new DatagramPacket(bytes, SetupFlyweight.HEADER_LENGTH));
            // The first answer says that the stream is open.
            socket.receive(new DatagramPacket(bytes, bytes.length));

            Arrays.fill(bytes, (byte)0);
            new DataHeaderFlyweight(new UnsafeBuffer(bytes)).streamId(streamId).flags(DataHeaderFlyweight.BEGIN_FLAG)
                .headerType(HeaderFlyweight.HDR_TYPE_DATA).frameLength(Integer.MAX_VALUE - 64);
            socket.send(new DatagramPacket(bytes, bytes.length));
            AWAIT.until(() -> refused() > before);
        }
    }

    private static long refused()
    {
        return cluster.statusLong(0, "framesRefused");
    }
}
