package io.gavel.trading.relay;

import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.gavel.client.AdminReport;
import io.gavel.client.ConnectTimeoutException;
import io.gavel.client.Connected;
import io.gavel.client.ConnectionListener;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LogonRefusedException;
import io.gavel.client.StaffDesk;
import io.gavel.client.StaffLogon;
import io.gavel.client.transport.Gateways;
import io.gavel.cluster.TestCluster;
import io.gavel.mutation.MutationCheck;
import io.gavel.proof.Envelope;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.RelayFrame;
import io.gavel.schema.LogonKind;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.tls.Certificates;
import io.gavel.trading.dropcopy.DropCopyClient;
import io.gavel.trading.dropcopy.DropCopyContext;
import io.gavel.trading.dropcopy.DropCopyServer;
import io.gavel.trading.http.WebServer;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.DataInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The SDK and the drop copy over TLS, at a venue of three nodes on the loopback address. */
@Tag("slow")
@Timeout(120)
class SdkRelayTest
{
    private static final WebServer.Settings SETTINGS = new WebServer.Settings();
    private static TestCluster venue;
    private static SdkRelay relay;
    private static Path certificate;

    @BeforeAll
    static void launch() throws IOException
    {
        venue = TestCluster.launch();
        SETTINGS.tls = Certificates.forJdk(Certificates.selfSigned(venue.dir(), "127.0.0.1"));
        certificate = venue.dir().resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME);
        relay = new SdkRelay(SETTINGS, 0, venue.members());
    }

    @AfterAll
    static void close()
    {
        CloseHelper.closeAll(relay, venue);
    }

    @Test
    void shouldExecuteEachCommandOnceThroughTheEndOfALeaderAndOfAGateway() throws IOException
    {
        SdkRelay own = new SdkRelay(SETTINGS, 0, venue.members());
        final int port = own.port();
        try (GavelClient client = GavelClient.connect(context("127.0.0.1", port)))
        {
            client.operator().addAsset("USD", 2).join();
            final long account = client.operator().addAccount(0).join().resultId();
            final List<CompletableFuture<AdminReport>> deposits = new ArrayList<>();
            for (int i = 1; i <= 3_000; i++)
            {
                deposits.add(client.operator().deposit(account, "USD", BigDecimal.ONE));
                if (1_000 == i)
                {
                    final int leader = venue.awaitLeader();
                    venue.stop(leader);
                    venue.awaitLeader();
                    venue.start(leader);
                }
                else if (2_500 == i)
                {
                    own.close();
                    own = new SdkRelay(SETTINGS, port, venue.members());
                }
            }

            deposits.forEach((deposit) -> assertEquals(RejectReason.NONE, deposit.join().rejectReason()));
            assertEquals(new BigDecimal("3000.00"), client.account(account).join().balance("USD").balance());
        }
        finally
        {
            own.close();
        }
    }

    @Test
    void shouldEndItsThreadWithoutAnException()
    {
        final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
        try (GavelClient client = GavelClient.connect(context("127.0.0.1", relay.port()).connectionListener(
            new ConnectionListener()
            {
                @Override
                public void onConnected(final Connected connected)
                {
                    Thread.currentThread().setUncaughtExceptionHandler((thread, e) -> uncaught.add(e));
                }
            })))
        {
            assertEquals(0, client.participantId());
        }
        assertEquals(List.of(), uncaught);
    }

    @Test
    void shouldTakeOnlyAPassOfWhoHasASecondFactorAndOnlyWhileItLasts()
    {
        final String pass = "a pass of more than twenty letters";
        final Function<String, GavelClient.Context> as = name -> context("127.0.0.1", relay.port()).participant(name);
        try (GavelClient first = GavelClient.connect(as.apply("operator")))
        {
            final GavelOperator operator = first.operator();
            final int id =
                (int)operator.addParticipant("olga", venue.operatorPassword(), Role.OPERATOR).join().resultId();
            operator.addParticipant("console", venue.operatorPassword(), Role.MARKET_DATA_READER).join();
            try (GavelClient console = GavelClient.connect(as.apply("console")))
            {
                operator.staff().setKind(console.participantId(), LogonKind.CONSOLE).join();
                final StaffDesk desk = console.operator().staff();
                desk.setFactor(id, 0, 7).join();
                final StaffLogon logon = desk.find(id).join().orElseThrow();
                desk.grantPass(logon, pass.toCharArray(), Duration.ofMinutes(5)).join();
                assertThrows(LogonRefusedException.class, () -> GavelClient.connect(as.apply("olga")));

                try (GavelClient olga = GavelClient.connect(as.apply("olga").password(pass.toCharArray())))
                {
                    final int leader = venue.awaitLeader();
                    venue.stop(leader);
                    assertEquals(RejectReason.NONE, olga.operator().addAsset("EUR", 2).join().rejectReason());
                    venue.start(leader);

                    desk.grantPass(logon, pass.toCharArray(), Duration.ofMillis(100)).join();
                    Awaitility.await().atMost(Duration.ofSeconds(30))
                        .until(() -> operator.participants().join().get(id).connectionIds().isEmpty());
                }
            }
        }
        assertThrows(LogonRefusedException.class,
            () -> GavelClient.connect(as.apply("olga").password(pass.toCharArray())));
    }

    @Test
    void shouldRefuseAWrongPassword()
    {
        assertThrows(LogonRefusedException.class,
            () -> GavelClient.connect(context("127.0.0.1", relay.port()).participant("nobody")));
    }

    @Test
    void shouldNotLogOnAtAGatewayThatItDoesNotTrustOrThatHasAnotherName() throws IOException
    {
        awaitRefusal(() -> context("127.0.0.1", relay.port()).tls(null), "PKIX");
        final WebServer.Settings elsewhere = new WebServer.Settings();
        elsewhere.host = "127.0.0.2";
        elsewhere.tls = SETTINGS.tls;
        try (SdkRelay other = new SdkRelay(elsewhere, 0, venue.members()))
        {
            awaitRefusal(() -> context(elsewhere.host, other.port()), "No subject alternative names");
        }
    }

    @Test
    void shouldEndAConnectionThatSendsInAnotherSessionsName() throws IOException
    {
        try (Socket socket = socket())
        {
            final ByteBuffer opened = logOn(socket);
            final long sessionId = opened.getLong();

            send(socket, RelayFrame.INGRESS.ordinal(), ByteBuffer.allocate(48).order(ByteOrder.LITTLE_ENDIAN)
                .putShort((short)24).putShort((short)Envelope.MESSAGES).putInt(111).putLong(opened.getLong())
                .putLong(sessionId - 1).array());

            expect(socket, RelayFrame.CLOSED);
        }
    }

    @Test
    void shouldEndConnectionsThatSendGarbageAndServeTheNextClient() throws IOException
    {
        final Random random = new Random(1);
        for (int kind = RelayFrame.CHALLENGE.ordinal(); kind < 20; kind++)
        {
            try (Socket socket = socket())
            {
                final byte[] body = new byte[random.nextInt(100)];
                random.nextBytes(body);
                send(socket, kind, body);
                expect(socket, RelayFrame.CLOSED);
            }
        }
        try (GavelClient client = GavelClient.connect(context("127.0.0.1", relay.port())))
        {
            assertEquals(0, client.participantId());
        }
    }

    @Test
    void shouldCountSpoiledFramesOfASessionAndServeTheNextClient()
    {
        spoilFrames(25);
    }

    @Test
    @Tag("long")
    void shouldCountMoreSpoiledFrames()
    {
        spoilFrames(60);
    }

    private void spoilFrames(final int rounds)
    {
        final byte[] keepAlive = ByteBuffer.allocate(29).putInt(25).put((byte)RelayFrame.INGRESS.ordinal())
            .order(ByteOrder.LITTLE_ENDIAN).putShort((short)16).putShort((short)SessionKeepAliveDecoder.TEMPLATE_ID)
            .putInt(SessionKeepAliveDecoder.SCHEMA_ID).array();
        final long before = relay.badInput();

        // A logon for each frame would take too long, so only one in ten has a session.
        final AtomicInteger round = new AtomicInteger();
        new MutationCheck(rounds).inAllThreads().refusingWith(IOException.class).bytes(List.of(keepAlive), frame ->
        {
            try (Socket socket = socket())
            {
                if (round.getAndIncrement() % 10 == 0)
                {
                    logOn(socket);
                }
                socket.getOutputStream().write(frame);
                socket.shutdownOutput();
                socket.getInputStream().readAllBytes();
            }
        });

        assertTrue(relay.badInput() > before + 10);
        try (GavelClient client = GavelClient.connect(context("127.0.0.1", relay.port())))
        {
            assertEquals(0, client.participantId());
        }
    }

    @Test
    void shouldServeTheDropCopyOnlyOverTlsWhenItHasACertificate() throws Exception
    {
        try (DropCopyServer server =
            DropCopyServer.launch(
                new DropCopyContext().members(venue.members()).credentials(TestCluster.FOLLOWER).tls(SETTINGS.tls));
            DropCopyClient reader = DropCopyClient.connect(
                URI.create(server.url()), "operator", venue.operatorPassword(), Gateways.trusting(certificate)))
        {
            assertEquals("operator", reader.identity().path("name").asString());
            assertThrows(IOException.class, () -> DropCopyClient.connect(
                URI.create(server.url().replace("wss:", "ws:")), "operator", venue.operatorPassword()));
        }
    }

    /** The client tries until its timeout. A short one may end before a handshake has, so each is twice the last. */
    private static void awaitRefusal(final Supplier<GavelClient.Context> context, final String cause)
    {
        String message = "";
        for (long timeoutMs = 250; timeoutMs <= 8_000 && !message.contains(cause); timeoutMs *= 2)
        {
            final GavelClient.Context hasty = context.get().connectTimeout(Duration.ofMillis(timeoutMs));
            message = assertThrows(ConnectTimeoutException.class, () -> GavelClient.connect(hasty)).getMessage();
        }
        assertTrue(message.contains(cause), message);
    }

    private static GavelClient.Context context(final String host, final int port)
    {
        return new GavelClient.Context().members("tls://" + host + ":" + port).trust(certificate)
            .participant("operator").password(venue.operatorPassword()).connectTimeout(Duration.ofSeconds(30));
    }

    private static ByteBuffer logOn(final Socket socket) throws IOException
    {
        final PasswordLogon logon = new PasswordLogon("operator", venue.operatorPassword());
        send(socket, RelayFrame.LOGON.ordinal(), logon.encodedCredentials());
        send(socket, RelayFrame.ANSWER.ordinal(), logon.onChallenge(expect(socket, RelayFrame.CHALLENGE)));
        return ByteBuffer.wrap(expect(socket, RelayFrame.OPENED));
    }

    private static Socket socket() throws IOException
    {
        return Gateways.trusting(certificate).getSocketFactory().createSocket("127.0.0.1", relay.port());
    }

    private static void send(final Socket socket, final int kind, final byte[] body) throws IOException
    {
        socket.getOutputStream().write(
            ByteBuffer.allocate(5 + body.length).putInt(1 + body.length).put((byte)kind).put(body).array());
    }

    private static byte[] expect(final Socket socket, final RelayFrame expected) throws IOException
    {
        final DataInputStream in = new DataInputStream(socket.getInputStream());
        while (true)
        {
            final int length = in.readInt();
            final RelayFrame kind = RelayFrame.of(in.readByte());
            final byte[] body = in.readNBytes(length - 1);
            if (RelayFrame.HEARTBEAT != kind)
            {
                assertEquals(expected, kind);
                return body;
            }
        }
    }
}
