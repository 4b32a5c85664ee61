package io.gavel.tls;

import io.gavel.monitoring.Meters;
import io.gavel.process.Threads;
import io.gavel.text.TextFile;

import java.io.IOException;
import java.io.InputStream;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyManagementException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/**
 * A server's TLS, which follows the files of its certificate. It reads them each second. New connections get what they
 * hold, and open ones go on. Files that can't be used leave the last certificate in use.
 */
public final class ServedCertificate extends SSLContext
{
    /** How long before its end a certificate is warned of. */
    public static final Duration NOTICE = Duration.ofDays(30);

    /** The same for an authority, which each client has to replace. */
    public static final Duration AUTHORITY_NOTICE = Duration.ofDays(180);

    private static final System.Logger LOGGER = System.getLogger(ServedCertificate.class.getName());
    private static final ScheduledExecutorService CHECKS =
        Executors.newSingleThreadScheduledExecutor(Threads.daemons("certificates"));

    private final Current current;
    private final List<Path> files;
    private final Reader reader;
    private final char[] password;
    private final TrustManager[] clients;
    private List<ByteBuffer> contentsInUse;
    private volatile List<X509Certificate> chain;
    // Null while the files hold what is served.
    private volatile String refusal;

    /** Reads the files into a store that has the key. */
    @FunctionalInterface
    public interface Reader
    {
        KeyStore read() throws IOException, GeneralSecurityException;
    }

    private ServedCertificate(final Current current, final List<Path> files, final Reader reader,
        final char[] password, final TrustManager[] clients)
    {
        super(current, null, "TLS");
        this.current = current;
        this.files = files;
        this.reader = reader;
        this.password = password;
        this.clients = clients;
    }

    /**
     * Reads the files, and follows them until nothing refers to the result. At this first reading, a certificate that
     * has ended is taken with a warning, as the server may have clients without TLS.
     *
     * @param password of the key in the reader's store.
     * @param clients  judge clients' certificates where a port asks for one; null for the JDK's.
     */
    public static ServedCertificate follow(final List<Path> files, final Reader reader, final char[] password,
        final TrustManager[] clients) throws IOException, GeneralSecurityException
    {
        final ServedCertificate served = new ServedCertificate(new Current(), files, reader, password, clients);
        served.load(served.contents());
        warning(served).ifPresent(warning -> LOGGER.log(Level.WARNING, files.get(0) + ": " + warning));
        checkLater(new WeakReference<>(served));
        return served;
    }

    private static void checkLater(final WeakReference<ServedCertificate> reference)
    {
        CHECKS.schedule(() ->
        {
            final ServedCertificate served = reference.get();
            if (served != null)
            {
                served.check();
                checkLater(reference);
            }
        }, 1, TimeUnit.SECONDS);
    }

    synchronized void check()
    {
        try
        {
            // Contents are compared, because a copy or a swapped link may keep a file's time.
            final List<ByteBuffer> contents = contents();
            if (!contents.equals(contentsInUse))
            {
                load(contents);
                LOGGER.log(Level.INFO, "serving the new certificate " + files.get(0) + ", which ends at " + end());
            }
            refusal = null;
        }
        catch (final IOException | GeneralSecurityException | RuntimeException e)
        {
            final String reason = (e instanceof FileSystemException ? "cannot read " : "") + e.getMessage();
            if (!reason.equals(refusal))
            {
                LOGGER.log(Level.WARNING, "keeping the last certificate, as the new one cannot be used: " + reason);
            }
            refusal = reason;
        }
    }

    private List<ByteBuffer> contents() throws IOException
    {
        final List<ByteBuffer> contents = new ArrayList<>();
        for (final Path file : files)
        {
            // A pipe can be read only once, which the reader does.
            try (InputStream in = Files.exists(file) && !Files.isRegularFile(file) ? InputStream.nullInputStream() :
                Files.newInputStream(file))
            {
                contents.add(ByteBuffer.wrap(in.readNBytes(TextFile.LENGTH_MAX)));
            }
        }
        return contents;
    }

    private synchronized void load(final List<ByteBuffer> contents) throws IOException, GeneralSecurityException
    {
        final KeyStore store = reader.read();
        final List<X509Certificate> read = chainOf(store);
        final Instant from = read.get(0).getNotBefore().toInstant();
        final Instant to = read.get(0).getNotAfter().toInstant();
        if (chain != null && (Instant.now().isBefore(from) || Instant.now().isAfter(to)))
        {
            throw new IOException(files.get(0) + " is valid only from " + from + " to " + to);
        }
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), clients, null);
        current.context = context;
        chain = read;
        contentsInUse = contents;
    }

    private List<X509Certificate> chainOf(final KeyStore store) throws IOException, GeneralSecurityException
    {
        for (final String alias : Collections.list(store.aliases()))
        {
            if (store.getCertificateChain(alias) != null)
            {
                return Stream.of(store.getCertificateChain(alias)).map(X509Certificate.class::cast).toList();
            }
        }
        throw new IOException(files.get(0) + " has no key with a certificate");
    }

    private Instant end()
    {
        return chain.get(0).getNotAfter().toInstant();
    }

    private Optional<Instant> authorityEnd()
    {
        return chain.stream().skip(1).map(each -> each.getNotAfter().toInstant()).min(Instant::compareTo);
    }

    private static Optional<ServedCertificate> of(final SSLContext tls)
    {
        return tls instanceof final ServedCertificate served ? Optional.of(served) : Optional.empty();
    }

    /** What a person has to see to, as a clause. It names no file. Empty for a server without TLS, which has null. */
    public static Optional<String> warning(final SSLContext tls)
    {
        return of(tls).flatMap(served -> Optional.ofNullable(served.refusal)
            .map(any -> "the new certificate files cannot be used")
            .or(() -> ending("certificate", served.end(), NOTICE))
            .or(() -> served.authorityEnd().flatMap(end -> ending("certificate's authority", end, AUTHORITY_NOTICE))));
    }

    private static Optional<String> ending(final String what, final Instant end, final Duration notice)
    {
        return Optional.of("the " + what + (end.isBefore(Instant.now()) ? " ended at " : " ends at ") + end)
            .filter(any -> Instant.now().plus(notice).isAfter(end));
    }

    /** Adds the metrics of a server's certificate. A server without TLS gives null, and its times are NaN. */
    public static void register(final Meters meters, final SSLContext tls)
    {
        meters.gauge("gavel_certificate_expiry_timestamp_seconds",
            "When the certificate that is served ends, since 1970; NaN without TLS.",
            () -> seconds(of(tls).map(ServedCertificate::end)));
        meters.gauge("gavel_certificate_authority_expiry_timestamp_seconds",
            "When the first of the authorities in its file ends; NaN where the file has none.",
            () -> seconds(of(tls).flatMap(ServedCertificate::authorityEnd)));
        meters.flag("gavel_certificate_refused", "1 while the certificate's files cannot be used, and the last " +
            "certificate is served.", () -> of(tls).map(served -> served.refusal).isPresent());
    }

    private static double seconds(final Optional<Instant> time)
    {
        return time.isPresent() ? time.get().getEpochSecond() : Double.NaN;
    }

    /** Hands each call to the context of the newest certificate. */
    private static final class Current extends SSLContextSpi
    {
        private volatile SSLContext context;

        @Override
        protected void engineInit(final KeyManager[] keys, final TrustManager[] trust, final SecureRandom random)
            throws KeyManagementException
        {
            throw new KeyManagementException("this context takes its keys from files");
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory()
        {
            return context.getSocketFactory();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory()
        {
            return context.getServerSocketFactory();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine()
        {
            return context.createSSLEngine();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(final String host, final int port)
        {
            return context.createSSLEngine(host, port);
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext()
        {
            return context.getServerSessionContext();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext()
        {
            return context.getClientSessionContext();
        }
    }
}
