package io.gavel.ops.demo;

import io.gavel.broker.web.BrokerServer;
import io.gavel.broker.web.SettingsFile;
import io.gavel.client.GavelClient;
import io.gavel.ops.cli.Secrets;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.trading.keys.NewKey;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The demo's retail broker, with one customer. It starts from a settings file, which a firm may copy. */
final class DemoBroker implements AutoCloseable
{
    private static final String PARTICIPANT = "broker";
    private static final String CUSTOMER = "carol";
    private static final BigDecimal CASH = BigDecimal.valueOf(100_000);
    private static final long LOTS = 100;
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private final String password = Secrets.random();
    private final DemoMarket market;
    private final Path directory;
    private volatile BrokerServer server;

    DemoBroker(final DemoMarket market, final Path directory)
    {
        this.market = market;
        this.directory = directory;
    }

    /** Becomes a member of each venue, of which the first is its home. Where that fails, the caller closes this. */
    void start(final Map<String, LocalVenue> venues, final String... more) throws IOException, InterruptedException
    {
        Secrets.write(Secrets.directory(directory).resolve("staff.secret"), Secrets.random() + Secrets.random());
        Files.writeString(directory.resolve("notifier.properties"),
            "database=notifier.db\nname=Demo broker\nmailbox=EMAIL\npush.contact=mailto:demo@example.com\n");
        final StringBuilder settings = new StringBuilder("port=0\nstaff.secret.file=staff.secret\n")
            .append("notifier=notifier.properties\n")
            .append("venues=").append(String.join(",", venues.keySet())).append('\n');
        for (final Map.Entry<String, LocalVenue> venue : venues.entrySet())
        {
            settings.append(join(venue.getKey(), venue.getValue()));
        }
        settings.append(String.join("\n", more));
        server = BrokerServer.start(
            SettingsFile.read(Files.writeString(directory.resolve("broker.properties"), settings)));
        new Patience(START_TIMEOUT, 20).await(server.broker()::isReady,
            () -> new IllegalStateException("the broker was not ready in " + START_TIMEOUT.toSeconds() + " s"));

        final long customerId = server.openCustomer("demo", CUSTOMER, password).join().customerId();
        final DemoMarket.Listing first = market.listings().get(0);
        server.broker().deposit(customerId, "cash", DemoMarket.CURRENCY, CASH).join();
        server.broker().deposit(customerId, "shares", first.base(), first.quantity(LOTS)).join();
    }

    /** Opens and funds the omnibus account, and gives the venue's settings. */
    private String join(final String name, final LocalVenue venue) throws IOException, InterruptedException
    {
        try (GavelClient operator = venue.connectOperator())
        {
            final DemoAccounts.Funded member = new DemoAccounts(venue, market, operator).addPerson(PARTICIPANT);
            Secrets.write(directory.resolve(name + ".password"), new String(member.password()));
            final NewKey key = venue.clientGateway().addKey(operator, member.participantId());
            Secrets.write(directory.resolve(name + ".secret"), key.secret());
            // Only the client gateway has the books of all shards.
            final String marketData =
                venue.shardCount() > 1 ? venue.clientGateway().url() : venue.gatewayUri().toString();
            return """
                %1$s.members=%2$s
                %1$s.participant=%3$s
                %1$s.password.file=%1$s.password
                %1$s.account=%4$s
                %1$s.market.data=%5$s
                %1$s.gateway=%6$s
                %1$s.api.key=%7$s
                %1$s.api.secret.file=%1$s.secret
                """.formatted(name, venue.members(), PARTICIPANT, member.accountId(), marketData,
                venue.clientGateway().url(), key.key().keyId());
        }
    }

    String describe()
    {
        return "Retail broker: " + server.url() + "\n" +
            "  customer   " + CUSTOMER + "\n" +
            "  password   " + password + "\n" +
            "  settings   " + directory.resolve("broker.properties") + "\n";
    }

    @Override
    public void close()
    {
        CloseHelper.close(server);
    }
}
