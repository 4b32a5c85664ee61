package io.gavel.venue;

import io.gavel.names.HostNames;
import io.gavel.threads.Daemons;
import io.gavel.threads.VitalThreads;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.Proxy;
import java.net.URISyntaxException;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * A venue's members, kept up to date when {@code gavel members} changes them. It takes a new list only from a node of
 * the list that it has, and only if that node names this list as one that the venue had before. For any thread.
 */
public final class KnownMembers implements Supplier<Members>
{
    /** The page of a node's status port that has its members, as properties. */
    public static final String PATH = "/members";
    /** The page's key of the present list. */
    public static final String MEMBERS = "members";
    /** The page's key of the lists before, with spaces between them. */
    public static final String EARLIER = "earlier";
    /** The page's key of the position up to which a running node has recorded its events. */
    public static final String RECORDED_EVENTS = "eventRecordedPosition";

    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final int TIMEOUT_MS = 1_000;
    private static final int PAGE_BYTES_MAX = 64 * 1024;
    private static final ThreadFactory DAEMONS = Daemons.named("known-members");
    private static final Executor THREADS = Executors.newCachedThreadPool(DAEMONS);
    // Less than a replacement takes, so that no two pass unnoticed.
    private static final long WATCH_SECONDS = 5;
    private static final ScheduledExecutorService WATCHER = Executors.newScheduledThreadPool(1, DAEMONS);

    private final AtomicBoolean isAsking = new AtomicBoolean();
    private final BiConsumer<Members.Node, Properties> pages;
    private volatile Members members;
    private volatile long askedNs = System.nanoTime();
    private int turn;

    /** Begins with a list that may be out of date, as long as one of its nodes still answers. */
    public KnownMembers(final Members configured)
    {
        this(configured, (node, page) -> {});
    }

    /** The same for a holder who also reads the pages that the nodes give. It gets each on the thread that asks. */
    public KnownMembers(final Members configured, final BiConsumer<Members.Node, Properties> pages)
    {
        this.pages = pages;
        members = configured;
        members.expectHosts();
    }

    /** The newest list so far, at once. At most every two seconds, it has another thread ask one node. */
    @Override
    public Members get()
    {
        if (System.nanoTime() - askedNs > INTERVAL_NS && isAsking.compareAndSet(false, true))
        {
            THREADS.execute(this::ask);
        }
        return members;
    }

    /** Keeps the list up to date for a holder who seldom reads it, until the result is cancelled. */
    public Future<?> watch()
    {
        return VitalThreads.repeat(WATCHER, this::get, WATCH_SECONDS, WATCH_SECONDS, TimeUnit.SECONDS);
    }

    // In turn, because a node that is cut off knows of no change.
    private void ask()
    {
        final Members known = members;
        Optional<Properties> page = Optional.empty();
        for (int i = 0; i < known.nodes().size() && page.isEmpty(); i++)
        {
            final Members.Node node = known.nodes().get(Math.floorMod(turn++, known.nodes().size()));
            page = page(node);
            page.ifPresent((told) -> pages.accept(node, told));
        }
        page.flatMap((told) -> successor(known, told)).ifPresent((next) -> members = next);
        members.expectHosts();
        // A client is sent to a new leader by the nodes' own name for it, which may not be the configured one.
        page.ifPresent((told) -> Members.parse(told.getProperty(MEMBERS)).nodes()
            .forEach((node) -> HostNames.expect(node.ingressHost())));
        askedNs = System.nanoTime();
        isAsking.set(false);
    }

    /** A node's page. Nothing where the node does not answer within a second, or is of a release without the page. */
    public static Optional<Properties> page(final Members.Node node)
    {
        try (InputStream body = open(node, PATH))
        {
            final Properties page = new Properties();
            page.load(new StringReader(new String(body.readNBytes(PAGE_BYTES_MAX), StandardCharsets.UTF_8)));
            // What has no list, or a malformed one, is no node's page.
            Members.parse(page.getProperty(MEMBERS));
            earlier(page);
            return Optional.of(page);
        }
        catch (final IOException | URISyntaxException | IllegalArgumentException noPage)
        {
            return Optional.empty();
        }
    }

    /** The pages of several nodes, in their order. All are asked at once, each by a virtual thread. */
    public static List<Optional<Properties>> pages(final List<Members.Node> nodes)
    {
        return nodes.stream().gather(Gatherers.mapConcurrent(Integer.MAX_VALUE, KnownMembers::page)).toList();
    }

    /** Opens a page of a node's status port. */
    static InputStream open(final Members.Node node, final String path) throws IOException, URISyntaxException
    {
        final URLConnection connection = node.statusPage(path).openConnection(Proxy.NO_PROXY);
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        return connection.getInputStream();
    }

    /** The list of a page, if that has replaced the given one. */
    public static Optional<Members> successor(final Members known, final Properties page)
    {
        return earlier(page).stream().anyMatch(known::hasSameNodes) ?
            Optional.of(Members.parse(page.getProperty(MEMBERS))) : Optional.empty();
    }

    /** The lists before that of a page. */
    public static List<Members> earlier(final Properties page)
    {
        return Stream.of(page.getProperty(EARLIER, "").split(" ")).filter((list) -> !list.isEmpty())
            .map(Members::parse).toList();
    }
}
