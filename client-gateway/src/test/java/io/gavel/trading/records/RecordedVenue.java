package io.gavel.trading.records;

import io.gavel.client.Collar;
import io.gavel.client.FeeRates;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.database.Database;
import io.gavel.gateway.feed.FeedDriver;
import io.gavel.gateway.projection.Projection;
import io.gavel.gateway.projection.Retention;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.DriverDirectory;
import io.gavel.venue.Listing;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.CloseHelper;

/** A real venue of one node. A trader has three accounts, of which the first gets the fees. */
final class RecordedVenue implements AutoCloseable
{
    static final String SYMBOL = "BTC/USD";

    final GavelClient trader;
    final GavelOperator operator;
    final List<Long> accounts = new ArrayList<>();
    private final TestCluster cluster = TestCluster.launch(1);
    private final GavelClient admin = connect("operator");
    private final FeedDriver driver = new FeedDriver(DriverDirectory.create(), "records");

    RecordedVenue()
    {
        operator = admin.operator();
        operator.addAsset("USD", 4).join();
        operator.addAsset("BTC", 8).join();
        operator.addInstrument(
            SYMBOL, "BTC", "USD", new BigDecimal("0.1"), new BigDecimal("0.001"), Collar.NONE).join();
        final long id = operator.addParticipant("trader", cluster.operatorPassword(), Role.TRADER).join().resultId();
        for (int i = 0; i < 3; i++)
        {
            accounts.add(operator.addAccount((int)id).join().resultId());
            operator.deposit(accounts.get(i), "USD", BigDecimal.valueOf(100_000)).join();
        }
        operator.deposit(accounts.get(2), "BTC", BigDecimal.valueOf(100)).join();
        operator.ledger().setFeeAccount(accounts.get(0)).join();
        operator.ledger().setFees(new FeeRates(GavelOperator.NO_PARTICIPANT, 0, 1_013, 2_027, 0)).join();
        trader = connect("trader");
    }

    private GavelClient connect(final String name)
    {
        return GavelClient.connect(new GavelClient.Context().members(cluster.membersText()).participant(name)
            .password(cluster.operatorPassword()).connectTimeout(Duration.ofSeconds(60)));
    }

    /** Two accounts, given by their places in the list, trade with each other. */
    void trade(final int buyer, final int seller, final long quantity, final String price)
    {
        trader.placeOrder(NewOrder.limit(SYMBOL, Side.SELL, quantity, price).account(accounts.get(seller))).join();
        trader.placeOrder(NewOrder.limit(SYMBOL, Side.BUY, quantity, price).account(accounts.get(buyer))).join();
    }

    /** Starts records that know only the database and the events, and asks them behind the newest event. */
    <T> T read(final Database database, final Function<RecordsReader, T> question)
    {
        final Listing listing = trader.instrument(SYMBOL);
        try (Records records = Records.launch(database, Retention.DEFAULT, id -> listing,
            id -> 1 == id ? listing.quote() : listing.base(),
            Projection.Stream.of(driver.aeron(), cluster.members(), TestCluster.FOLLOWER)))
        {
            return records.askBehind(trader.self().join().eventSeq(), TimeUnit.MINUTES.toNanos(2), question).join();
        }
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(trader, admin, driver, cluster);
    }
}
