package io.gavel.broker.web;

import io.gavel.broker.Balance;
import io.gavel.broker.Broker;
import io.gavel.broker.RefusedException;
import io.gavel.monitoring.Meters;
import io.gavel.monitoring.Monitored;
import io.gavel.notifier.Notifier;

import java.util.function.DoubleSupplier;

/** The broker's figures. Most are read from its database, so they are the same at every instance. */
final class BrokerMetrics implements Monitored
{
    private final Broker broker;
    private final WebServer web;
    private final Notifier notifier;

    /** The notifier is null where there is none. */
    BrokerMetrics(final Broker broker, final WebServer web, final Notifier notifier)
    {
        this.broker = broker;
        this.web = web;
        this.notifier = notifier;
    }

    @Override
    public boolean isReady()
    {
        return broker.isReady();
    }

    @Override
    public void register(final Meters meters)
    {
        web.register(meters);
        if (notifier != null)
        {
            notifier.register(meters);
        }
        meters.flag("gavel_broker_leader", "1 while this instance deals with the venues.", broker::isLeader);
        broker.venueStates().keySet().forEach(venue -> meters.flag("gavel_broker_venue_trading",
            "1 while this instance sends orders to a venue.", () -> "trading".equals(broker.venueStates().get(venue)),
            "at", venue));
        meters.counter("gavel_broker_orders_total", "Customers' orders.", read("SELECT MAX(order_id) FROM orders"));
        meters.counter("gavel_broker_child_orders_total", "Orders for the venues.",
            read("SELECT MAX(child_id) FROM children"));
        meters.counter("gavel_broker_entries_total", "Entries of the ledger.",
            read("SELECT MAX(entry_id) FROM entries"));
        meters.counter("gavel_broker_corporate_actions_total", "Splits and dividends that were passed on.",
            read("SELECT MAX(action_id) FROM actions"));
        meters.counter("gavel_broker_incidents_total", "Incidents, which staff must look at.",
            read("SELECT MAX(incident_id) FROM incidents"));
        meters.gauge("gavel_broker_awaited_actions", "Splits and dividends that a venue has yet to make.",
            read("SELECT SUM(awaited) FROM lags"));
        meters.gauge("gavel_broker_suspense_assets", "Assets in which the suspense account is not zero.",
            orUnknown(() -> broker.balances(Balance.SUSPENSE).stream()
            .filter(each -> each.balance().signum() != 0).count()));
    }

    private DoubleSupplier read(final String query)
    {
        return orUnknown(() -> broker.database().read(tables -> tables.list(Long.class, query).get(0)));
    }

    private static DoubleSupplier orUnknown(final DoubleSupplier figure)
    {
        return () ->
        {
            try
            {
                return figure.getAsDouble();
            }
            catch (final RefusedException databaseIsAway)
            {
                return Double.NaN;
            }
        };
    }
}
