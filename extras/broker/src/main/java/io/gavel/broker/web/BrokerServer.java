package io.gavel.broker.web;

import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Customer;
import io.gavel.broker.Router;
import io.gavel.broker.route.SmartRouter;
import io.gavel.monitoring.MonitorServer;
import io.gavel.notifier.Notifier;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** A broker with all around it: its router, REST, the page, the notifier and the daily reconciliation. */
public final class BrokerServer implements AutoCloseable
{
    private ServerSocketChannel port;
    private SmartRouter router;
    private Notifier notifier;
    private Broker broker;
    private NotificationRelay relay;
    private Logons logons;
    private Reconciler reconciler;
    private List<Route> routes;
    private WebServer web;
    private MonitorServer monitor;
    private boolean isClosed;

    private BrokerServer()
    {
    }

    /**
     * Begins to serve, also while the venues are away.
     *
     * @throws IOException where the port can't be had.
     */
    public static BrokerServer start(final ServerSettings settings) throws IOException
    {
        if (settings.staffSecret == null || settings.staffSecret.isBlank())
        {
            throw new IllegalArgumentException("the staff's secret is missing");
        }
        if (settings.isFactorRequired && settings.factors == null)
        {
            throw new IllegalArgumentException("second factors are required, but their settings are missing");
        }
        final BrokerServer server = new BrokerServer();
        try
        {
            server.open(settings);
            return server;
        }
        catch (final IOException | RuntimeException e)
        {
            server.close();
            throw e;
        }
    }

    private void open(final ServerSettings settings) throws IOException
    {
        // The port comes first: a start that fails must not take the venues' sessions from a broker that runs.
        port = Port.bind(settings);
        notifier = settings.notifier == null ? null : Notifier.open(settings.notifier);
        router = settings.marketData.isEmpty() ? null : new SmartRouter(settings.marketData, System::nanoTime);
        final BrokerSettings ofBooks = new BrokerSettings(
            settings.database, settings.venues, router == null ? Router.DIRECT : router, settings.clock);
        broker = Broker.start(ofBooks, settings.parties);
        if (notifier != null)
        {
            notifier.api().offer(NotificationRelay.topics());
            relay = new NotificationRelay(broker, notifier.outbox());
        }
        logons = new Logons(broker, settings);
        reconciler = new Reconciler(broker, settings);
        routes = Stream.of(
            new PublicRoutes(broker, settings).routes(),
            notifier == null ? List.<Route>of() : new NotifierRoutes(notifier.api(), settings).routes(),
            new CustomerRoutes(broker, logons).routes(),
            new FactorRoutes(broker, ofBooks, logons, settings).routes(),
            new StaffRoutes(broker, logons, reconciler).routes()).flatMap(List::stream).toList();
        web = new WebServer(settings, port, logons, routes);
        if (notifier != null)
        {
            // Only a mailbox does without one. Its links then lead to this instance.
            if (settings.notifier.publicUrl().isEmpty())
            {
                settings.notifier.publicUrl(web.url());
            }
            notifier.start();
        }
        if (settings.metricsPort != 0)
        {
            serveMetrics(new InetSocketAddress(settings.metricsHost, settings.metricsPort));
        }
    }

    private void serveMetrics(final InetSocketAddress address) throws IOException
    {
        try
        {
            monitor = new MonitorServer(address, "broker", new BrokerMetrics(broker, web, notifier), Map.of());
        }
        catch (final IOException e)
        {
            throw new IOException("cannot serve metrics on " + address.getHostString() + ":" + address.getPort() +
                " (" + e.getMessage() + "): choose another --metrics-port or --metrics-host", e);
        }
    }

    /** Where it listens, without a slash at the end. */
    public String url()
    {
        return web.url();
    }

    public Broker broker()
    {
        return broker;
    }

    /** Opens a customer who can log on, as the staff's route does. */
    public CompletableFuture<Customer> openCustomer(final String key, final String name, final String password)
    {
        return logons.hash(password).thenCompose(hash -> broker.openCustomer(key, name, hash));
    }

    /** A token for a customer whom the firm has identified in its own way. It stands for his password only. */
    public CompletableFuture<String> token(final Customer customer)
    {
        return logons.issue(customer).thenApply(Logons.Token::token);
    }

    List<Route> routes()
    {
        return routes;
    }

    Reconciler reconciler()
    {
        return reconciler;
    }

    @Override
    public synchronized void close()
    {
        if (!isClosed)
        {
            isClosed = true;
            CloseHelper.closeAll(monitor, web, port, reconciler, logons, relay, notifier, broker, router);
        }
    }
}
