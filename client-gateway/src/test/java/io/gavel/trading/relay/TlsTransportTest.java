package io.gavel.trading.relay;

import io.gavel.client.transport.Gateways;
import io.gavel.client.transport.TlsTransport;
import io.gavel.client.transport.TransportListener;
import io.gavel.mutation.MutationCheck;
import io.gavel.proof.PasswordLogon;
import io.gavel.proof.RelayFrame;
import io.gavel.proof.SessionKeys;
import io.gavel.tls.Certificates;
import io.gavel.venue.ScramSha256;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import javax.net.ssl.SSLContext;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static io.gavel.mutation.RawCaller.joined;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Timeout(120)
class TlsTransportTest
{
    private static final String SALT = ",s=AAAAAAAAAAAAAAAAAAAAAA==,i=4096";

    @Test
    @Tag("slow")
    void shouldGiveUpTheConnectionWhateverAGatewaySendsAfterTheLogon(@TempDir final Path directory) throws IOException
    {
        spoilSessions(directory, 15);
    }

    @Test
    @Tag("slow")
    @Tag("long")
    void shouldGiveUpTheConnectionAtMoreSpoiledSessions(@TempDir final Path directory) throws IOException
    {
        spoilSessions(directory, 60);
    }

    private void spoilSessions(final Path directory, final int rounds) throws IOException
    {
        final SSLContext tls = Certificates.forJdk(Certificates.selfSigned(directory, "127.0.0.1"));
        final SSLContext trust = Gateways.trusting(directory.resolve(Certificates.SELF_SIGNED_PEM_FILE_NAME));
        final byte[] session = joined(frame(RelayFrame.OPENED, new byte[20]), frame(RelayFrame.EGRESS, new byte[8]),
            frame(RelayFrame.NEW_LEADER, new byte[12]), frame(RelayFrame.PROOF_ANSWERED, new byte[9]),
            frame(RelayFrame.CLOSED, "bye".getBytes(UTF_8)));
        final List<String> calls = new ArrayList<>();
        final TransportListener listener = (TransportListener)Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[]{TransportListener.class}, (proxy, method, arguments) -> calls.add(method.getName()));

        try (ServerSocket server =
            tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            final Gateways gateways = Gateways.parse("tls://127.0.0.1:" + server.getLocalPort(), trust);
            new MutationCheck(rounds).inAllThreads().bytes(List.of(session), frames ->
            {
                calls.clear();
                try (TlsTransport transport = new TlsTransport(gateways, new PasswordLogon("ann", new char[]{'x'})))
                {
                    transport.poll(System.nanoTime(), listener);
                    try (Socket client = server.accept())
                    {
                        client.getOutputStream().write(joined(challenge(client), frames));
                        client.shutdownOutput();
                        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() ->
                        {
                            transport.poll(System.nanoTime(), listener);
                            return calls.stream().anyMatch(call -> call.matches("on.*(Lost|Failed|Refused)"));
                        });
                    }
                }
                assertTrue(frames != session || calls.equals(
                    List.of("onSessionOpened", "onMessage", "onNewLeader", "onSessionLost")), calls::toString);
            });
        }
    }

    @Test
    void shouldAnswerOrRefuseAnyChallenge()
    {
        final int refused = new MutationCheck(100).refusingWith(IllegalArgumentException.class).text(
            List.of("r=ab" + SALT), challenge -> ScramSha256.clientFinal(new char[]{'x'}, "n=ann,r=a", challenge));

        assertTrue(refused > 50);
    }

    private static byte[] challenge(final Socket client) throws IOException
    {
        final DataInputStream in = new DataInputStream(client.getInputStream());
        final String nonce = ScramSha256.attribute(new String(in.readNBytes(in.readInt()), UTF_8), 'r');
        return frame(RelayFrame.CHALLENGE, ("r=" + nonce + "b" + SessionKeys.LEADER_MARK + SALT).getBytes(UTF_8));
    }

    private static byte[] frame(final RelayFrame kind, final byte[] body)
    {
        return ByteBuffer.allocate(5 + body.length).putInt(1 + body.length).put((byte)kind.ordinal()).put(body).array();
    }
}
