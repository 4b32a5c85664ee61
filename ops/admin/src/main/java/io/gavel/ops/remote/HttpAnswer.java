package io.gavel.ops.remote;

import io.gavel.text.HttpBodies;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/**
 * The answer to a GET. It comes by {@link HttpURLConnection}, as a command that asks once would spend most of its time
 * on an {@code HttpClient}: that one sets up TLS though none is used, and the JVM waits 0.3 s for its thread to end.
 */
public record HttpAnswer(int status, String body)
{
    /** The same address with {@code http} or {@code https}. */
    public static URI withScheme(final String scheme, final URI uri)
    {
        return URI.create(scheme + ":" + uri.getRawSchemeSpecificPart());
    }

    /**
     * Asks a server.
     *
     * @param timeout for the connection, and for each read.
     */
    public static HttpAnswer get(final URI uri, final Duration timeout) throws IOException, InterruptedException
    {
        return get(uri, timeout, null);
    }

    /** The same, where {@code trust} judges an https server's certificate. Null leaves that to the JVM. */
    public static HttpAnswer get(final URI uri, final Duration timeout, final SSLContext trust)
        throws IOException, InterruptedException
    {
        if (Thread.interrupted())
        {
            throw new InterruptedException();
        }
        if (uri.getHost() == null || !(uri.toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection http))
        {
            throw new IllegalArgumentException(uri + ": expected http://host:port/");
        }
        if (trust != null && http instanceof final HttpsURLConnection https)
        {
            https.setSSLSocketFactory(trust.getSocketFactory());
        }
        http.setConnectTimeout((int)timeout.toMillis());
        http.setReadTimeout((int)timeout.toMillis());
        http.setRequestProperty("Accept", "application/json");
        final int status = http.getResponseCode();
        try (InputStream body = status < 400 ? http.getInputStream() : http.getErrorStream())
        {
            return new HttpAnswer(status, body == null ? "" : HttpBodies.read(body));
        }
    }
}
