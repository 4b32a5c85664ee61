package io.gavel.tls;

import io.gavel.format.SyncedFiles;
import io.gavel.process.Jvm;
import io.gavel.process.Subprocess;
import io.gavel.settings.GatewayConfigurationException;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/** What the gateway proves by who it is: the operator's certificate, or one that it makes for itself. */
public final class Certificates
{
    /** Name of the file in the data directory that has the self-signed certificate and its key. */
    public static final String SELF_SIGNED_FILE_NAME = "self-signed.p12";

    /** Name of the file beside it that has the certificate alone, as PEM, for clients to trust. */
    public static final String SELF_SIGNED_PEM_FILE_NAME = "self-signed.pem";

    public static final String CERTIFICATE_SETTING = "gavel.gateway.tls.certificate";
    public static final String KEY_SETTING = "gavel.gateway.tls.key";

    private static final int KEYTOOL_TIMEOUT_SECONDS = 120;

    private Certificates()
    {
    }

    /**
     * Reads a certificate and its key, and follows their files as a {@link ServedCertificate}.
     *
     * @param chain PEM: the certificate, and those that vouch for it.
     * @param key   PEM (PKCS #8, PKCS #1 or SEC 1), without a password.
     * @throws GatewayConfigurationException where they cannot be used.
     */
    public static SslContext ofFiles(final Path chain, final Path key)
    {
        try
        {
            return follow(List.of(chain, key), () -> CertifiedKey.read(chain, key).store());
        }
        catch (final IOException | GeneralSecurityException e)
        {
            throw new GatewayConfigurationException(CERTIFICATE_SETTING + "='" + chain + "' and " +
                KEY_SETTING + "='" + key + "' cannot be used (" +
                (e instanceof NoSuchFileException ? "no such file: " : "") + e.getMessage() +
                "): expected PEM files, the key without a password", e);
        }
    }

    /**
     * Makes a certificate for this machine, or takes the one that was made before. Follows its file, too.
     *
     * @throws GatewayConfigurationException where it cannot be made.
     */
    public static SslContext selfSigned(final Path directory, final String host)
    {
        final Path file = directory.resolve(SELF_SIGNED_FILE_NAME);
        try
        {
            if (!Files.exists(file))
            {
                final Path draft = directory.resolve(SELF_SIGNED_FILE_NAME + ".tmp");
                Files.deleteIfExists(draft);
                make(draft, host);
                Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-------"));
                SyncedFiles.move(draft, file);
            }
            Files.writeString(
                directory.resolve(SELF_SIGNED_PEM_FILE_NAME), CertifiedKey.pem(CertifiedKey.readStore(file).chain()));
            return follow(List.of(file), () -> CertifiedKey.readStore(file).store());
        }
        catch (final IOException | GeneralSecurityException e)
        {
            throw new GatewayConfigurationException("the self-signed certificate " + file + " cannot be used (" +
                e.getMessage() + "): delete it, and a new one is made", e);
        }
        catch (final InterruptedException e)
        {
            Thread.currentThread().interrupt();
            throw new GatewayConfigurationException("interrupted while a certificate was made", e);
        }
    }

    // Only FIX asks clients for a certificate. It takes any, and the Logon holds it against the session's.
    private static SslContext follow(final List<Path> files, final ServedCertificate.Reader reader)
        throws IOException, GeneralSecurityException
    {
        final SSLContext served = ServedCertificate.follow(files, reader, CertifiedKey.STORE_PASSWORD.toCharArray(),
            InsecureTrustManagerFactory.INSTANCE.getTrustManagers());
        return new JdkSslContext(
            served, false, null, IdentityCipherSuiteFilter.INSTANCE, null, ClientAuth.NONE, null, false);
    }

    /** The same certificate for a server that is not Netty's. */
    public static SSLContext forJdk(final SslContext context)
    {
        return ((JdkSslContext)context).context();
    }

    /** The server's side of TLS for one of Netty's connections. */
    public static SslHandler serverHandler(final SSLContext certificate)
    {
        final SSLEngine engine = certificate.createSSLEngine();
        engine.setUseClientMode(false);
        return new SslHandler(engine);
    }

    private static void make(final Path file, final String host) throws IOException, InterruptedException
    {
        final boolean isAddress = host.matches("[0-9.]+|.*:.*");
        final Subprocess.Result keytool = new Subprocess(Jvm.tool("keytool"), "-genkeypair", "-alias", "gateway",
            "-keyalg", "EC", "-groupname", "secp256r1", "-validity", "825", "-dname", "CN=" + host + ",O=Gavel",
            "-ext", "san=dns:localhost,ip:127.0.0.1," + (isAddress ? "ip:" : "dns:") + host,
            // Apple's systems refuse a server's certificate without this.
            "-ext", "eku=serverAuth",
            "-storetype", "PKCS12", "-keystore", file.toString(), "-storepass", CertifiedKey.STORE_PASSWORD,
            // The password is no secret, so stretching it would only slow down this and each start of a server.
            "-J-Dkeystore.pkcs12.keyPbeIterationCount=1", "-J-Dkeystore.pkcs12.certPbeIterationCount=1",
            "-J-Dkeystore.pkcs12.macIterationCount=1", "-J-XX:TieredStopAtLevel=1")
            .call(Duration.ofSeconds(KEYTOOL_TIMEOUT_SECONDS));
        if (0 != keytool.status())
        {
            throw new IOException("keytool: " + keytool.output());
        }
    }
}
