package io.gavel.broker.maker;

import io.gavel.client.AccountSummary;
import io.gavel.client.CommandReport;
import io.gavel.client.GavelClient;
import io.gavel.client.MassCancel;
import io.gavel.client.RawOrders;
import io.gavel.client.ShardDesk;
import io.gavel.client.TradingState;
import io.gavel.schema.PostOnly;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.venue.Listing;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The maker's account at the venue, for one instrument. All its orders are post-only, and under the timer. */
final class TradingAccount implements AutoCloseable
{
    private static final long ANSWER_SECONDS = 10;
    private static final long IDS_PER_RUN = 1_000_000_000;

    private static final int ORDERS_PER_FETCH = 10;
    private static final System.Logger LOGGER = System.getLogger(Maker.class.getName());

    private final GavelClient client;
    private final GavelClient shard;
    private final RawOrders orders;
    private final Listing listing;
    private final long accountId;
    private final Duration timer;
    private final long renewalIntervalNs;
    private final long targetLots;
    private final Position position;
    private long renewalNs;
    private long nextClOrdId;
    private CompletableFuture<?> fetching = CompletableFuture.completedFuture(null);

    /** Cancels what an earlier run has left: the renewed timer would keep it open. Then it reads the holding. */
    TradingAccount(
        final GavelClient client, final GavelClient shard, final Listing listing, final MakerSettings settings)
    {
        this.client = client;
        this.listing = listing;
        this.shard = shard;
        orders = shard.rawOrders().parties(settings.parties());
        accountId = settings.accountId != null ? settings.accountId : onlyAccount();
        timer = settings.timer;
        renewalIntervalNs = timer.toNanos() / 3;
        // No other run begins at this event, so the ids are unique without a clock or a file.
        nextClOrdId = cancelAll().eventSeq() % IDS_PER_RUN * IDS_PER_RUN + 1;
        final long lots = heldLots();
        targetLots = settings.targetLots == null ? lots : settings.targetLots;
        position = new Position(listing, lots - targetLots);
    }

    private long heldLots()
    {
        return answer(client.account(accountId)).balance(listing.base().symbol()).balance()
            .divideToIntegralValue(listing.lot()).longValueExact();
    }

    /** Asks the venue, and throws an {@link IllegalStateException} where the inventory is wrong. */
    void checkHolding()
    {
        final long heldLots = heldLots();
        final long countedLots = targetLots + position.inventoryLots();
        if (heldLots != countedLots)
        {
            throw new IllegalStateException("the account holds " + listing.quantity(heldLots).toPlainString() + " " +
                listing.base().symbol() + ", and the maker counts " + listing.quantity(countedLots).toPlainString() +
                ": a split or somebody else has changed it. Check the limits, and start the maker again");
        }
    }

    /** Asks what share of its worth a fill of a quote costs. A rebate is below zero. */
    double feeRate()
    {
        final int feeClass = answer(client.tradingStates()).instruments().stream()
            .filter(state -> state.instrument().instrumentId() == listing.instrumentId())
            .mapToInt(TradingState::feeClass).sum();
        // A rebate is at most the taker's fee, whose rate nobody tells. The maker's own is the best guess.
        return answer(client.fees()).stream().filter(rates -> rates.feeClass() == feeClass)
            .mapToInt(rates -> rates.makerRate() - Math.min(rates.makerRebateRate(), rates.takerRate())).sum() / 1e6;
    }

    private long onlyAccount()
    {
        final List<Long> ids = answer(client.accounts()).stream().map(AccountSummary::accountId).toList();
        if (ids.size() != 1)
        {
            throw new IllegalArgumentException("the participant has " + ids.size() + " accounts: give --account");
        }
        return ids.get(0);
    }

    Position position()
    {
        return position;
    }

    /** To be called from the loop that trades, before its orders: a timer that another thread renews guards nothing. */
    void renewTimer(final long nowNs)
    {
        if (nowNs >= renewalNs)
        {
            orders.deadMansTimer(timer);
            renewalNs = nowNs + renewalIntervalNs;
        }
    }

    /** Gives the order's id. */
    long place(final Side side, final long priceTicks, final long lots)
    {
        orders.place(nextClOrdId, accountId, listing, side, priceTicks, lots, TimeInForce.DAY, PostOnly.REJECT);
        return nextClOrdId++;
    }

    void replace(final long clOrdId, final long priceTicks, final long lots)
    {
        orders.replace(clOrdId, listing, priceTicks, lots);
    }

    /** Begins to bring the funds for some orders like this one from the other shards, unless that is under way. */
    void fetchFunds(final Side side, final long priceTicks, final long lots)
    {
        if (!fetching.isDone())
        {
            return;
        }
        final ShardDesk shards = client.shards();
        final int homeId = shards.placement().shardOf(listing);
        final String asset = (side == Side.BUY ? listing.quote() : listing.base()).symbol();
        final BigDecimal quantity = listing.quantity(ORDERS_PER_FETCH * lots);
        CompletableFuture<BigDecimal> lacking = CompletableFuture.completedFuture(
            side == Side.BUY ? quantity.multiply(listing.price(priceTicks)) : quantity);
        for (final int id : IntStream.range(0, shards.placement().map().count()).toArray())
        {
            lacking = lacking.thenCompose(left -> id == homeId || left.signum() == 0 || !shards.isConnected(id) ?
                CompletableFuture.completedFuture(left) :
                shards.moveFunds(accountId, asset, left, id, homeId).thenApply(left::subtract));
        }
        fetching = lacking.exceptionally(failure ->
        {
            LOGGER.log(System.Logger.Level.WARNING,
                "can't fetch " + asset + " from another shard: " + failure.getMessage());
            return null;
        });
    }

    void cancel(final long clOrdId)
    {
        orders.cancel(clOrdId);
    }

    /** Cancels the quotes. The timer is stopped only once they are gone. */
    @Override
    public void close()
    {
        if (cancelAll().resultId() == 0)
        {
            answer(shard.deadMansTimer(Duration.ZERO));
        }
    }

    private CommandReport cancelAll()
    {
        final CommandReport report =
            answer(shard.massCancel(MassCancel.all().account(accountId).symbol(listing.symbol())));
        if (report.isRejected())
        {
            throw new IllegalStateException(
                "the venue refuses to cancel the orders of account " + accountId + ": " + report.rejectReason());
        }
        return report;
    }

    private static <T> T answer(final CompletableFuture<T> future)
    {
        try
        {
            return future.copy().orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS).join();
        }
        catch (final CompletionException e)
        {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(
                "the venue has not answered in " + ANSWER_SECONDS + " s; the timer cancels any quote", e);
        }
    }
}
