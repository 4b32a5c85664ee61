package io.gavel.sandbox;

import io.gavel.client.Collar;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

import java.math.BigDecimal;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A buyer and a seller on three shards: AAA trades on shard 0, BBB on shard 1 and CCC on shard 2. */
abstract class TwoTradersOnShards
{
    final ShardedVenue venue = new ShardedVenue();
    final GavelOperator operator = venue.operator.operator();
    final List<ExecutionReport> reports = new CopyOnWriteArrayList<>();
    GavelClient buyer;
    GavelClient seller;
    long buyerAccount;
    long sellerAccount;

    @BeforeEach
    void start()
    {
        done(operator.addAsset("USD", 2));
        buyerAccount = addTrader("buyer");
        done(operator.deposit(buyerAccount, "USD", new BigDecimal(1_000)));
        list("AAA", 0);
        venue.addShard();
        venue.addShard();
        list("BBB", 1);
        list("CCC", 2);
        sellerAccount = addTrader("seller");
        List.of("AAA", "BBB", "CCC")
            .forEach((asset) -> done(operator.deposit(sellerAccount, asset, new BigDecimal(500))));
        buyer = GavelClient.connect(venue.context("buyer").allShards().executionListener(reports::add));
        seller = GavelClient.connect(venue.context("seller").allShards());
    }

    @AfterEach
    void end()
    {
        try
        {
            await(venue.operator.shards().settled());
            assertEquals(1, IntStream.range(0, 3).mapToObj((id) -> await(venue.operator.shards().copiedHash(id)))
                .distinct().count());
        }
        finally
        {
            CloseHelper.closeAll(buyer, seller, venue);
        }
    }

    long addTrader(final String name)
    {
        return done(operator.addAccount(
            (int)done(operator.addParticipant(name, Sandbox.PASSWORD.toCharArray(), Role.TRADER))));
    }

    void list(final String symbol, final int shardId)
    {
        done(operator.addAsset(symbol, 0));
        if (shardId > 0)
        {
            venue.move(symbol, shardId);
        }
        done(operator.addInstrument(symbol, symbol, "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
    }

    ExecutionReport buy(final String symbol, final long quantity)
    {
        return await(buyer.placeOrder(NewOrder.limit(symbol, Side.BUY, quantity, "10").account(buyerAccount)));
    }

    ExecutionReport sell(final String symbol, final long quantity)
    {
        return await(seller.placeOrder(NewOrder.limit(symbol, Side.SELL, quantity, "10").account(sellerAccount)));
    }

    int balance(final long accountId, final String asset)
    {
        return await(venue.operator.account(accountId)).balance(asset).balance().intValueExact();
    }
}
