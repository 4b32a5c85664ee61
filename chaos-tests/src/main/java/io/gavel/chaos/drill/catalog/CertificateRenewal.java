package io.gavel.chaos.drill.catalog;

import io.gavel.chaos.drill.Drill;
import io.gavel.chaos.drill.DrillStage;
import io.gavel.chaos.fault.Perimeter;
import io.gavel.chaos.load.Clients;
import io.gavel.chaos.load.GatewayTrader;
import io.gavel.chaos.upgrade.Build;
import io.gavel.client.transport.Gateways;
import io.gavel.format.UncheckedIo;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.VenueContext;
import io.gavel.tls.Authority;
import io.gavel.tls.CertifiedKey;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.net.ssl.SSLSocket;

/** The client gateway's certificate is renewed while clients trade over TLS on each of its three ports. */
final class CertificateRenewal
{
    private static final int TRADERS = 2;
    // An HTTP trader has one for its requests and one for its stream, and one broker is outside.
    private static final int CONNECTIONS = 2 * TRADERS + TRADERS + 1;
    private static final int ANSWERS = 50;
    private static final long POLL_MS = 100;
    private static final String ESTABLISHED = "01";

    private CertificateRenewal()
    {
    }

    static Drill drill()
    {
        return new Drill("certificate-renewal",
            "Installs a half-copied certificate and then a renewed one, while SDK, HTTPS and FIX clients use TLS. No " +
            "client is cut off.",
            3, CertificateRenewal::run)
            .ownVenue(() ->
                new VenueContext().withGateway(false).withClientGateway("--requests=0").withFix().withAuthority())
            .clients(new Clients(TRADERS, TRADERS, Integer.MAX_VALUE, Build.own(), Perimeter.outside()))
            .behindFirewall().unavailable(Perimeter::unavailable);
    }

    private static void run(final DrillStage stage) throws Exception
    {
        final LocalClientGateway gateway = stage.venue().clientGateway();
        final Path folder = stage.venue().directory();
        final Path file = folder.resolve("secrets").resolve(Authority.SERVER_CERTIFICATE_FILE_NAME);
        final Certificate old = CertifiedKey.certificates(file).get(0);
        stage.load().awaitAnswersOfEach(ANSWERS);
        // The drill's own questions leave idle connections behind, which end by themselves.
        final Set<String> before = new Patience(GatewayTrader.PATIENCE, POLL_MS)
            .poll(() -> connections(gateway), open -> open.size() == CONNECTIONS);
        stage.check(before.size() == CONNECTIONS, "expected " + CONNECTIONS + " connections, actual " + before);

        final String whole = Files.readString(file);
        stage.fault("cut the certificate's file off");
        Files.writeString(file, whole.substring(0, whole.length() / 4));
        stage.awaitNewAnswer();
        new Patience(GatewayTrader.PATIENCE, POLL_MS).await(
            () -> NodeStatus.json(URI.create(gateway.url() + "/v1/health"))
                .filter(health -> !health.path("certificateWarning").asString().isEmpty()).isPresent(),
            () -> new IllegalStateException("the gateway does not warn of its certificate's file"));
        stage.check(serves(gateway, old), "expected the old certificate on all ports while the file is cut off");
        Files.writeString(file, whole);

        final boolean hasNewKeys = stage.random().nextBoolean();
        stage.fault("renewal " + (hasNewKeys ? "with a new key" : "with the same key"));
        OperatorCommand.run(stage, "certificate", "renew", folder.toString(), "--new-keys=" + hasNewKeys);
        final Certificate renewed = CertifiedKey.certificates(file).get(0);
        stage.check(!renewed.equals(old), "expected a new certificate in " + file);
        new Patience(GatewayTrader.PATIENCE, POLL_MS).await(() -> serves(gateway, renewed),
            () -> new IllegalStateException("new connections do not get the new certificate"));
        stage.awaitNewAnswer();
        stage.load().awaitAnswersOfEach(ANSWERS);

        final Set<String> lost = new TreeSet<>(before);
        lost.removeAll(connections(gateway));
        stage.check(lost.isEmpty(), "expected all connections to stay, actual lost " + lost);
        stage.result(lost.size() + " of " + before.size() + " TLS connections lost; new ones get the new certificate");
    }

    private static List<Integer> ports(final LocalClientGateway gateway)
    {
        return List.of(URI.create(gateway.url()).getPort(), gateway.fixPort(), gateway.sdkPort());
    }

    private static boolean serves(final LocalClientGateway gateway, final Certificate expected)
    {
        return ports(gateway).stream().allMatch(port ->
        {
            // A client of its own each time, which has no session to resume.
            try (Socket socket = Gateways.trusting(gateway.certificate()).getSocketFactory()
                .createSocket(URI.create(gateway.url()).getHost(), port))
            {
                socket.setSoTimeout((int)GatewayTrader.PATIENCE.toMillis());
                return expected.equals(((SSLSocket)socket).getSession().getPeerCertificates()[0]);
            }
            catch (final IOException e)
            {
                throw new UncheckedIOException("no TLS on port " + port, e);
            }
        });
    }

    /** Both ends of each client's connection, as the kernel lists them. A client that connects again has another. */
    private static Set<String> connections(final LocalClientGateway gateway)
    {
        final Set<String> open = new TreeSet<>();
        for (final String table : List.of("tcp", "tcp6"))
        {
            final Path file = Path.of("/proc", Long.toString(gateway.pid()), "net", table);
            (Files.exists(file) ? UncheckedIo.call(() -> Files.readAllLines(file)) : List.<String>of()).stream()
                .map(line -> line.strip().split(" +"))
                .filter(row -> ESTABLISHED.equals(row[3]) &&
                    ports(gateway).contains(Integer.parseInt(row[1].split(":")[1], 16)))
                .forEach(row -> open.add(row[1] + "-" + row[2]));
        }
        return open;
    }
}
