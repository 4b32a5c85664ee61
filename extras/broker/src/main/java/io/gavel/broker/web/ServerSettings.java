package io.gavel.broker.web;

import io.gavel.broker.BrokerSettings;
import io.gavel.factor.FactorSettings;
import io.gavel.notifier.NotifierSettings;
import io.gavel.venue.OrderParties;

import javax.net.ssl.SSLContext;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How a {@link BrokerServer} runs. Database, venues and the staff's secret have no default. */
public final class ServerSettings
{
    /** A JDBC URL, as {@link BrokerSettings} takes it. */
    public String database;
    /** The first is the home. */
    public List<BrokerSettings.Venue> venues = new ArrayList<>();
    /** The market data API of each venue by its name, for router and prices. Empty to use only the home. */
    public Map<String, URI> marketData = new LinkedHashMap<>();
    /** The parties of the orders at each venue that gets any, by its name. The broker adds the client. */
    public Map<String, OrderParties> parties = new LinkedHashMap<>();
    /** What the staff's routes ask for. */
    public String staffSecret;

    /** Tells customers by e-mail, push and webhooks; null for none. It needs a database of its own. */
    public NotifierSettings notifier;
    /** Lets customers add second factors; null for none. Those who have one then can't log on here. */
    public FactorSettings factors;
    /** Whether a customer without a second factor can do nothing but add one. */
    public boolean isFactorRequired;
    public String host = "127.0.0.1";
    /** 0 for any that is free. */
    public int port;
    /** For /metrics, /health/live and /health/ready, which ask for no logon; 0 for none. */
    public int metricsPort;
    public String metricsHost = "127.0.0.1";
    /** Null for none. */
    public SSLContext tls;
    /** The addresses of load balancers, whose X-Forwarded-For is believed. */
    public Set<String> proxies = Set.of();
    /** Of each address that is no proxy. */
    public int connectionsPerAddress = 1_024;
    /** Of each customer; ten times as many after a quiet time. */
    public int requestsPerSecond = 100;
    /** Of the hash of a new password. */
    public int passwordIterations = Secrets.ITERATIONS;
    /** How long the books and a statement may differ before that is a break. */
    public Duration reconciliationPatience = Duration.ofSeconds(10);
    public Clock clock = Clock.systemUTC();
}
