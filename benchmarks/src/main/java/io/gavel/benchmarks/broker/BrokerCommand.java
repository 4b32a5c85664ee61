package io.gavel.benchmarks.broker;

import io.gavel.benchmarks.Benchmark;
import io.gavel.benchmarks.Rounds;
import io.gavel.benchmarks.ServerRound;
import io.gavel.benchmarks.Venues;
import io.gavel.benchmarks.load.Wires;
import io.gavel.broker.Broker;
import io.gavel.broker.BrokerSettings;
import io.gavel.broker.Router;
import io.gavel.broker.web.ServerSettings;
import io.gavel.broker.web.SettingsFile;
import io.gavel.chaos.retail.Omnibus;
import io.gavel.chaos.retail.RetailProcess;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.cli.CommandFailure;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.Progress;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Side;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import static io.gavel.ops.cli.VenueOptions.done;

/** Measures how many orders the retail broker takes over REST, sends to the venue, and books as filled. */
@Command(name = "broker",
    description = "Measure how many customers' orders the retail broker can accept, send to the venue and book as " +
        "filled.")
public final class BrokerCommand extends Benchmark
{
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int OPENED_AT_ONCE = 2_000;
    private static final long OFFERED = 100_000_000;

    @Option(names = "--customers", defaultValue = "1000000", paramLabel = "COUNT",
        description = "Customers in the database, each with cash (default: ${DEFAULT-VALUE}).")
    private int customers;

    @Option(names = "--active", defaultValue = "20000", paramLabel = "COUNT",
        description = "How many of them trade, at most (default: ${DEFAULT-VALUE}).")
    private int active;

    @Option(names = "--connections", defaultValue = "256", paramLabel = "COUNT",
        description = "HTTP connections, each with one order under way (default: ${DEFAULT-VALUE}).")
    private int connections;

    @Option(names = "--warm-up", defaultValue = "60", paramLabel = "SECONDS",
        description = "Load before it is measured (default: ${DEFAULT-VALUE}).")
    private int warmUpSeconds;

    @Option(names = "--seconds", defaultValue = "10", paramLabel = "COUNT",
        description = "Seconds of a round (default: ${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--rounds", defaultValue = "3", paramLabel = "COUNT",
        description = "Rounds (default: ${DEFAULT-VALUE}).")
    private int rounds;

    @Override
    protected void check()
    {
        output.checkRange("--customers", customers, 1_000, 10_000_000);
        output.checkRange("--active", active, 1_000, 1_000_000);
        output.checkRange("--connections", connections, 1, 1_000);
        output.checkRange("--warm-up", warmUpSeconds, 0, 120);
        output.checkRange("--seconds", seconds, 1, 60);
        output.checkRange("--rounds", rounds, 1, 10);
    }

    @Override
    protected Report measure(final Progress progress) throws Exception
    {
        progress.onProgress("starting the venue", 0, 1);
        try (LocalVenue venue = LocalVenue.start(Venues.inPageCache().nodeHeap("1g").startTimeout(PATIENCE));
            GavelClient operator = venue.connectOperator())
        {
            offerShares(operator);
            final Omnibus omnibus = Omnibus.open(venue, operator,
                Map.of(Shares.CURRENCY, BrokerLoad.DEPOSIT.multiply(BigDecimal.valueOf(customers))), "broker.db");
            // With one venue the router needs no market data.
            venue.killGateway();
            openCustomers(omnibus, progress);
            try (RetailProcess broker = new RetailProcess(omnibus, "-Xmx1g", "-Xmn256m"); Wires wires = new Wires())
            {
                broker.awaitReady();
                final BrokerLoad load = new BrokerLoad(wires, broker.uri(), omnibus.staffSecret(), connections);
                load.logOn(customers, Math.min(active, customers), progress);
                load.run(warmUpSeconds, "warming up", progress);
                final List<ServerRound> all = new ArrayList<>();
                while (all.size() < rounds)
                {
                    final String step = "round " + (all.size() + 1) + " of " + rounds;
                    all.add(ServerRound.measure(broker.pid(), () -> load.run(seconds, step, progress)));
                }
                load.check(VenueOptions.await(operator.account(omnibus.accountId())), customers, progress);
                return report(ServerRound.Sum.of(new Rounds<>(all)));
            }
        }
    }

    /** Lists the share, sets the fee, and rests one offer that no run uses up. */
    private static void offerShares(final GavelClient operator) throws InterruptedException
    {
        final GavelOperator desk = operator.operator().because("benchmark");
        Shares.list(desk, BrokerLoad.SYMBOL, BigDecimal.valueOf(1, 2));
        final long accountId = done(desk.addAccount(operator.participantId()));
        done(desk.deposit(accountId, BrokerLoad.SYMBOL, BigDecimal.valueOf(OFFERED)));
        done(desk.ledger().setFeeAccount(accountId));
        done(desk.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 0, BrokerLoad.FEE_MILLIONTHS, 0)));
        if (VenueOptions.await(operator.placeOrder(
            NewOrder.limit(BrokerLoad.SYMBOL, Side.SELL, OFFERED, BrokerLoad.PRICE).account(accountId))).isRejected())
        {
            throw new CommandFailure("the venue rejected the offer");
        }
    }

    /** By the Java API, as that is quicker than REST. They have no password. */
    private void openCustomers(final Omnibus omnibus, final Progress progress) throws IOException, InterruptedException
    {
        final ServerSettings settings = SettingsFile.read(omnibus.settings());
        try (Broker broker =
            Broker.start(new BrokerSettings(settings.database, settings.venues, Router.DIRECT, settings.clock)))
        {
            new Patience(PATIENCE, 20).await(broker::isReady, () -> new CommandFailure("the broker did not start"));
            for (int first = 0; first < customers; first += OPENED_AT_ONCE)
            {
                progress.onProgress("opening accounts", first, customers);
                IntStream.range(first, Math.min(customers, first + OPENED_AT_ONCE))
                    .mapToObj(i -> broker.openCustomer(BrokerLoad.name(i), BrokerLoad.name(i), "")).toList().stream()
                    .map(opened ->
                        broker.deposit(opened.join().customerId(), "cash", Shares.CURRENCY, BrokerLoad.DEPOSIT))
                    .toList().forEach(CompletableFuture::join);
            }
        }
    }

    private Report report(final ServerRound.Sum sum)
    {
        final ObjectNode document = Output.object().put("customers", customers)
            .put("active", Math.min(active, customers)).put("connections", connections).put("seconds", seconds)
            .put("rounds", rounds);
        sum.addTo(document);
        return new Report(document, String.format(Locale.ROOT,
            "%d customers in SQLite, of whom %d trade, %d orders under way\n" +
            "rounds of %d to %d orders/s; the broker took %d us of a processor for each\n" +
            "each order was filled once, and each balance is right\n" +
            "broker: %d orders/s, answered in p50 %s, p99 %s",
            customers, Math.min(active, customers), connections, sum.slowest(), sum.fastest(),
            sum.processorUsPerOrder(), sum.median(), sum.text(50), sum.text(99)), null);
    }
}
