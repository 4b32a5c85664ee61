package io.gavel.monitoring;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.gavel.process.Threads;
import io.gavel.venue.DriverFiles;
import tools.jackson.databind.node.JsonNodeFactory;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Serves {@code /metrics}, {@code /health}, {@code /health/live} and {@code /health/ready} to anybody who reaches its
 * port. Micrometer is loaded at the first scrape, so that the start of a process does not wait for it.
 */
public final class MonitorServer implements AutoCloseable
{
    /** The path at which a server names its problems. */
    public static final String HEALTH = "/health";

    private static final int BACKLOG = 16;
    private static final int THREADS = 8;
    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final String REQUEST_SECONDS_MAX = "5";

    private final Map<String, Supplier<Page>> pages;
    private final Map<String, Function<String, Page>> postedPages;
    private final String process;
    private final Monitored monitored;
    private final HttpServer server;
    private final ExecutorService executor;
    private Meters meters;

    /** An answer with its HTTP status. */
    public record Page(int status, String contentType, String body)
    {
        public static Page json(final int status, final String body)
        {
            return new Page(status, "application/json", body);
        }

        /** The answer to a probe: 200 or 503. */
        public static Page health(final boolean isUp)
        {
            return isUp ? json(200, "{\"status\":\"UP\"}") : json(503, "{\"status\":\"DOWN\"}");
        }

        public static Page error(final int status, final String code, final String message)
        {
            return json(status,
                JsonNodeFactory.instance.objectNode().put("error", code).put("message", message).toString());
        }
    }

    /**
     * Begins to serve.
     *
     * @param process   the kind of process, which each metric has as a label.
     * @param morePages by their paths.
     * @throws IOException where the address cannot be bound.
     */
    public MonitorServer(
        final InetSocketAddress address, final String process, final Monitored monitored,
        final Map<String, Supplier<Page>> morePages) throws IOException
    {
        this(address, process, monitored, morePages, Map.of());
    }

    /** The same with pages that also answer POST, and are given up to 64 KiB of the body. They check who calls. */
    public MonitorServer(
        final InetSocketAddress address, final String process, final Monitored monitored,
        final Map<String, Supplier<Page>> morePages, final Map<String, Function<String, Page>> postedPages)
        throws IOException
    {
        this.postedPages = postedPages;
        this.process = process;
        this.monitored = monitored;
        pages = new TreeMap<>(morePages);
        pages.put("/metrics", this::scrape);
        pages.putIfAbsent(HEALTH, this::health);
        pages.put("/health/live", () -> Page.health(DriverFiles.mendAll() && monitored.isLive()));
        pages.put("/health/ready", () -> Page.health(DriverFiles.mendAll() && monitored.takesClients()));
        // A request that comes too slowly is cut off. The JDK reads this property once, as its server is loaded.
        System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", REQUEST_SECONDS_MAX);
        server = HttpServer.create(address, BACKLOG);
        executor = Executors.newFixedThreadPool(THREADS, Threads.daemons("monitor"));
        server.setExecutor(executor);
        server.createContext("/", this::handle);
        server.start();
    }

    private Page health()
    {
        final List<String> problems = DriverFiles.mendAll() ?
            monitored.problems() : List.of("its files in shared memory are lost, so it needs a restart");

        return Page.json(problems.isEmpty() ? 200 : 503, JsonNodeFactory.instance.objectNode()
            .put("status", problems.isEmpty() ? "UP" : "DOWN").putPOJO("problems", problems)
            .putPOJO("warnings", monitored.warnings()).toString());
    }

    private synchronized Page scrape()
    {
        if (null == meters)
        {
            meters = new Meters(process, monitored);
        }
        return new Page(200, "text/plain; version=0.0.4; charset=utf-8", meters.scrape());
    }

    private void handle(final HttpExchange exchange) throws IOException
    {
        try (exchange)
        {
            final String path = exchange.getRequestURI().getPath();
            final boolean isPosted = postedPages.containsKey(path);
            final String body = !isPosted ? "" :
                new String(exchange.getRequestBody().readNBytes(BODY_BYTES_MAX), StandardCharsets.UTF_8);
            final Page page = isPosted ? answer("GET", () -> postedPages.get(path).apply(body)) :
                answer(exchange.getRequestMethod(), pages.get(path));
            final byte[] bytes = page.body().getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", page.contentType());
            exchange.sendResponseHeaders(page.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private Page answer(final String method, final Supplier<Page> source)
    {
        if (null == source)
        {
            return Page.error(404, "NOT_FOUND", "there is " + String.join(", ", pages.keySet()));
        }
        try
        {
            return "GET".equals(method) ? source.get() : Page.error(405, "METHOD_NOT_ALLOWED", "only GET is answered");
        }
        catch (final RuntimeException e)
        {
            return Page.error(500, "INTERNAL", e.toString());
        }
    }

    public int port()
    {
        return server.getAddress().getPort();
    }

    @Override
    public void close()
    {
        server.stop(0);
        executor.shutdownNow();
    }
}
