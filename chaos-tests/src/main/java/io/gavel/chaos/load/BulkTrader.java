package io.gavel.chaos.load;

import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.schema.Role;
import io.gavel.schema.Side;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import static io.gavel.ops.cli.VenueOptions.done;

/** Fills log, events and history quickly, by trades between two accounts and by cancels that find no order. */
public final class BulkTrader implements AutoCloseable
{
    private static final String NAME = "bulk";
    private static final String SYMBOL = "BULK";
    private static final String PASSWORD = "bulk-secret";
    private static final BigDecimal FUNDS = BigDecimal.valueOf(100_000_000);
    // The venue allows two useless commands for each useful one.
    private static final int TRADES = 170;
    private static final int CANCELS = 660;

    private final SplittableRandom random;
    private final long buyerId;
    private final long sellerId;
    private final GavelClient client;

    /** Lists an instrument of its own, and logs on. */
    public BulkTrader(final LocalVenue venue, final TradingLoad load, final long seed) throws Exception
    {
        random = new SplittableRandom(seed);
        final GavelOperator admin = load.operator().operator().because("drill");
        Shares.list(admin, SYMBOL, new BigDecimal("0.01"));
        final int id = (int)done(admin.addParticipant(NAME, PASSWORD.toCharArray(), Role.TRADER));
        load.selfChecking().add(id);
        buyerId = done(admin.addAccount(id));
        sellerId = done(admin.addAccount(id));
        done(admin.deposit(buyerId, Shares.CURRENCY, FUNDS));
        done(admin.deposit(sellerId, SYMBOL, FUNDS));
        client = GavelClient.connect(new GavelClient.Context().members(venue.members().toString()).participant(NAME)
            .password(PASSWORD.toCharArray()).connectTimeout(GatewayTrader.PATIENCE)
            .backPressureTimeout(GatewayTrader.PATIENCE));
    }

    /** Sends a thousand commands, and waits for their answers. */
    public void burst() throws Exception
    {
        final List<CompletableFuture<?>> answers = new ArrayList<>();
        for (int i = 0; i < TRADES; i++)
        {
            answers.add(place(Side.SELL, sellerId));
            answers.add(place(Side.BUY, buyerId));
        }
        for (int i = 0; i < CANCELS; i++)
        {
            answers.add(client.cancelOrderByClOrdId(nextId()));
        }
        CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
            .get(GatewayTrader.PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    private CompletableFuture<?> place(final Side side, final long accountId)
    {
        return client.placeOrder(NewOrder.limit(SYMBOL, side, 1, "1.00").account(accountId).clOrdId(nextId()))
            .thenAccept(answer ->
            {
                if (answer.isRejected())
                {
                    throw new IllegalStateException("the venue refused an order of the bulk: " + answer);
                }
            });
    }

    private String nextId()
    {
        return new UUID(random.nextLong(), random.nextLong()).toString();
    }

    @Override
    public void close()
    {
        client.close();
    }
}
