package io.gavel.ops.venue;

import io.gavel.monitoring.HealthPages;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.MonitorServer;
import io.gavel.monitoring.Monitored;
import io.gavel.ops.cli.Output;
import io.gavel.ops.watch.ProcessHealth;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Tells a folder's nodes, on a free port of the loopback address, how its other processes are. */
final class FolderHealth implements Monitored, AutoCloseable
{
    // Shorter than a node waits for this.
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Supplier<List<Service>> services;
    private final MonitorServer server;
    private List<ProcessHealth> newest = List.of();
    private long newestNs = System.nanoTime();

    /**
     * A process that is no node.
     *
     * @param address of its metrics; null if it has none, and then it counts as healthy while it runs.
     * @param absence why it does not run; null if it does.
     */
    record Service(String name, String address, String absence)
    {
    }

    FolderHealth(final Supplier<List<Service>> services) throws IOException
    {
        this.services = services;
        server = new MonitorServer(new InetSocketAddress(NewVenue.LOOPBACK, 0), "up", this, Map.of(MonitorServer.HEALTH,
            () -> MonitorServer.Page.json(200, Output.JSON.writeValueAsString(Map.of("processes", ask())))));
    }

    String address()
    {
        return NewVenue.LOOPBACK + ":" + server.port();
    }

    // All nodes of a machine ask at once, and share one round.
    private List<ProcessHealth> ask()
    {
        final long askedNs = System.nanoTime();
        synchronized (this)
        {
            if (newestNs - askedNs <= 0)
            {
                newest = askEach(services.get());
                newestNs = System.nanoTime();
            }

            return newest;
        }
    }

    private static List<ProcessHealth> askEach(final List<Service> all)
    {
        final Map<String, String> addresses = new LinkedHashMap<>();
        all.stream().filter(each -> each.absence == null && each.address != null)
            .forEach(each -> addresses.put(each.name, each.address));
        final Map<String, String> pages = HealthPages.fetch(addresses, TIMEOUT);

        return all.stream().flatMap(each -> health(each, pages.get(each.name)).stream()).toList();
    }

    private static List<ProcessHealth> health(final Service service, final String page)
    {
        if (service.absence != null)
        {
            return List.of(ProcessHealth.down(service.name, service.absence));
        }

        return page == null ?
            List.of(ProcessHealth.running(service.name)) : ProcessHealth.read(service.name, service.address, page);
    }

    /** Whether each process that runs does all of its work. */
    @Override
    public boolean isReady()
    {
        return askEach(services.get().stream().filter(each -> each.absence == null).toList()).stream()
            .allMatch(process -> process.state() == ProcessHealth.State.OK);
    }

    @Override
    public void register(final Meters meters)
    {
        // Each process has metrics of its own.
    }

    @Override
    public void close()
    {
        server.close();
    }
}
