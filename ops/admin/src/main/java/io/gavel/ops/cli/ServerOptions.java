package io.gavel.ops.cli;

import io.gavel.format.Directories;
import io.gavel.gateway.GatewayContext;
import io.gavel.settings.GatewayConfigurationException;
import io.gavel.tls.Certificates;
import io.gavel.trading.fix.FixAcceptor;
import io.gavel.trading.http.WebServer;
import io.gavel.trading.keys.Networks;
import picocli.CommandLine.Option;

import javax.net.ssl.SSLContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.List;

/** Where a web server listens, and what it lets a client take. A mixin. */
public final class ServerOptions
{
    @Option(names = "--host", defaultValue = "127.0.0.1", paramLabel = "ADDRESS",
        description = "Address to serve on. Any but loopback needs TLS, --trusted-proxies or --plain-networks " +
        "(default: ${DEFAULT-VALUE}).")
    private String host;

    @Option(names = "--port", defaultValue = "0", paramLabel = "PORT",
        description = "Port to serve on; 0 for any that is free (default: ${DEFAULT-VALUE}).")
    private int port;

    @Option(names = "--tls-certificate", paramLabel = "FILE", description = "Serve https with this PEM chain.")
    private Path certificate;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "Its key: PEM, without a password.")
    private Path key;

    @Option(names = "--plain-too", description = "With a certificate, take HTTP and FIX without TLS as well.")
    private boolean isPlainToo;

    @Option(names = "--tls-self-signed",
        description = "Serve https with a self-signed certificate. On loopback, serve http beside it.")
    private boolean isSelfSigned;

    @Option(names = "--tls-dir", paramLabel = "DIR",
        description = "The directory that keeps the self-signed certificate (default: --data).")
    private Path tlsDirectory;

    @Option(names = "--requests", defaultValue = "100", paramLabel = "N",
        description = "Requests a second of one client; 0 for any number (default: ${DEFAULT-VALUE}).")
    private int requests;

    @Option(names = "--connections", defaultValue = "1000", paramLabel = "N",
        description = "Connections of one address; 0 for any number (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(names = "--trusted-proxies", split = ",", paramLabel = "NETWORK",
        description = "Load balancers whose X-Forwarded-For and X-Forwarded-Proto are believed.")
    private List<String> trustedProxies = List.of();

    @Option(names = "--plain-networks", split = ",", paramLabel = "NETWORK",
        description = "Networks that nobody overhears. Like this machine, they may send Alpaca's secret without TLS.")
    private List<String> plainNetworks = List.of();

    /**
     * Checks the options, and sets them.
     *
     * @param directory that keeps a self-signed certificate.
     */
    public void applyTo(final WebServer.Settings settings, final Path directory, final Output output) throws IOException
    {
        output.checkRange("--port", port, 0, 65_535);
        output.checkRange("--requests", requests, 0, 1_000_000);
        output.checkRange("--connections", connections, 0, 1_000_000);
        if (certificate == null != (key == null) || isSelfSigned && key != null)
        {
            throw output.wrongArgument("expected --tls-certificate together with --tls-key, or --tls-self-signed");
        }
        output.refuseIf(tlsDirectory != null && !isSelfSigned, "expected --tls-dir together with --tls-self-signed");
        if (isPlainToo && key == null && !isSelfSigned)
        {
            throw output.wrongArgument("expected --plain-too together with --tls-certificate");
        }
        final boolean isLoopback = isLoopback(host, output);
        final boolean isPlainChosen = !trustedProxies.isEmpty() || !plainNetworks.isEmpty();
        output.refuseIf(!isLoopback && key == null && !isSelfSigned && !isPlainChosen, needsTls(host) +
            ". If a proxy ends TLS, name it by --trusted-proxies");
        settings.host = host;
        settings.port = port;
        settings.requestsPerSecond = requests;
        settings.connections = connections;
        settings.isPlainToo = isPlainToo || isSelfSigned && isLoopback;
        try
        {
            settings.trustedProxies = new Networks(trustedProxies);
            settings.plainNetworks = new Networks(plainNetworks);
            settings.tls = !isSelfSigned ? tls(certificate, key, output) :
                Certificates.forJdk(Certificates.selfSigned(
                    Directories.create(tlsDirectory == null ? directory : tlsDirectory), host));
        }
        catch (final IllegalArgumentException | GatewayConfigurationException e)
        {
            throw output.wrongArgument(e.getMessage());
        }
    }

    /** Whether only this machine reaches the address of --host. */
    public static boolean isLoopback(final String host, final Output output)
    {
        try
        {
            return InetAddress.getByName(host).isLoopbackAddress();
        }
        catch (final UnknownHostException e)
        {
            throw output.wrongArgument("--host " + host + ": expected a name or an address of this machine");
        }
    }

    /** Why a server refuses to serve this address without TLS. */
    public static String needsTls(final String host)
    {
        return "--host " + host + " would let passwords cross the network unencrypted: give --tls-certificate and " +
            "--tls-key";
    }

    /** Reads the files of --tls-certificate and --tls-key; null where neither is given. */
    public static SSLContext tls(final Path certificate, final Path key, final Output output)
    {
        output.refuseIf(certificate == null != (key == null), "expected --tls-certificate together with --tls-key");
        try
        {
            return key == null ? null : Certificates.forJdk(Certificates.ofFiles(certificate, key));
        }
        catch (final GatewayConfigurationException e)
        {
            throw output.wrongArgument(e.getMessage().replace(GatewayContext.TLS_CERTIFICATE, "--tls-certificate")
                .replace(GatewayContext.TLS_KEY, "--tls-key"));
        }
    }

    /** FIX on the same address, with the same certificate, as the settings that {@link #applyTo} has made. */
    public FixAcceptor.Settings fix(final WebServer.Settings web)
    {
        final FixAcceptor.Settings fix = new FixAcceptor.Settings();
        fix.host = host;
        fix.isPlainToo = web.isPlainToo;
        fix.tls = web.tls;
        return fix;
    }
}
