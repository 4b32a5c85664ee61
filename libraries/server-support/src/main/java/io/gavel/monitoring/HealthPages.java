package io.gavel.monitoring;

import io.gavel.process.Threads;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Fetches other processes' pages {@link MonitorServer#HEALTH}, all at once. A node does, so it parses no JSON. */
public final class HealthPages
{
    private static final int BYTES_MAX = 64 * 1024;
    private static final Executor THREADS = Executors.newCachedThreadPool(Threads.daemons("monitor-health"));

    private HealthPages()
    {
    }

    /**
     * Asks each process.
     *
     * @param addresses host:port of each metrics port, by the process's name.
     * @return each page in the same order; an empty text where none came in time.
     */
    public static Map<String, String> fetch(final Map<String, String> addresses, final Duration timeout)
    {
        final Map<String, CompletableFuture<String>> asked = new LinkedHashMap<>();
        addresses.forEach((name, address) -> asked.put(name,
            CompletableFuture.supplyAsync(() -> fetch(address, (int)timeout.toMillis()), THREADS)
            .completeOnTimeout("", timeout.toMillis(), TimeUnit.MILLISECONDS)));
        final Map<String, String> pages = new LinkedHashMap<>();
        asked.forEach((name, page) -> pages.put(name, page.join()));

        return pages;
    }

    private static String fetch(final String address, final int timeoutMs)
    {
        try
        {
            final HttpURLConnection http = (HttpURLConnection)URI.create("http://" + address + MonitorServer.HEALTH)
                .toURL().openConnection(Proxy.NO_PROXY);
            http.setInstanceFollowRedirects(false);
            http.setConnectTimeout(timeoutMs);
            http.setReadTimeout(timeoutMs);
            try (InputStream page = http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream())
            {
                return null == page ? "" : new String(page.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
            }
        }
        catch (final IOException | IllegalArgumentException e)
        {
            // The caller reports the process as down.
            return "";
        }
    }
}
