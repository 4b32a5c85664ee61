package io.gavel.trading;

import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OutOfReachException;
import io.gavel.schema.Side;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.math.BigDecimal;
import java.time.Duration;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * A venue for a class of tests, which a subclass launches. Each test has an empty book, a trader, and another who takes
 * the other side.
 */
@Tag("slow")
@Timeout(300)
public abstract class TwoTraders
{
    protected static TradedVenue venue;

    protected final Trader trader = venue.trader();
    protected final Trader other = venue.trader();
    protected final DialectClient client = new DialectClient(venue.url(), trader);

    @AfterAll
    static void closeVenue()
    {
        CloseHelper.close(venue);
    }

    @AfterEach
    void emptyTheBook()
    {
        // A test may just have started a shard again, which the clients have yet to reach.
        await().pollInSameThread().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO)
            .ignoreExceptionsMatching(failure -> failure.getCause() instanceof OutOfReachException).untilAsserted(() ->
            {
                trader.sdk().massCancel(MassCancel.all()).join();
                other.sdk().massCancel(MassCancel.all()).join();
            });
    }

    /** A limit order of the other trader for AAPL. */
    protected void otherSide(final Side side, final long quantity, final String price)
    {
        assertFalse(other.sdk().placeOrder(NewOrder.limit("AAPL", side, quantity, price).account(other.accountId()))
            .join().isRejected());
    }

    /** The other trader trades a share with himself. */
    protected void lastPrice(final String price)
    {
        otherSide(Side.SELL, 1, price);
        otherSide(Side.BUY, 1, price);
    }

    protected BigDecimal balance(final String asset)
    {
        return trader.sdk().account(trader.accountId()).join().balance(asset).balance();
    }

    /** Leaves the trader so much of his cash. */
    protected void leaveCash(final int dollars)
    {
        TradedVenue.done(venue.operator().withdraw(
            trader.accountId(), "USD", balance("USD").subtract(BigDecimal.valueOf(dollars))));
    }
}
