package io.gavel.ops.console;

import io.gavel.client.Collar;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.cluster.TestCluster;
import io.gavel.ops.remote.VenueFile;
import io.gavel.sandbox.Sandbox;
import io.gavel.sandbox.ShardedVenue;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.agrona.CloseHelper;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A console on two shards in this JVM: AAA trades on shard 0, and BBB on shard 1. No node has a status port. */
class ShardsConsoleTest
{
    @TempDir
    Path directory;
    private final ShardedVenue venue = new ShardedVenue();
    private final GavelOperator operator = venue.operator.operator();
    private Console console;
    private Visitor olga;
    private GavelClient ann;
    private long buying;
    private long selling;

    @BeforeEach
    void start() throws IOException
    {
        done(operator.addParticipant("olga", ConsoleVenue.PASSWORD.toCharArray(), Role.OPERATOR));
        done(operator.addAsset("USD", 2));
        final int annId = (int)done(operator.addParticipant("ann", Sandbox.PASSWORD.toCharArray(), Role.TRADER));
        buying = done(operator.addAccount(annId));
        selling = done(operator.addAccount(annId));
        done(operator.deposit(buying, "USD", new BigDecimal(1_000)));
        venue.addShard();
        for (final String symbol : List.of("AAA", "BBB"))
        {
            done(operator.addAsset(symbol, 0));
            if ("BBB".equals(symbol))
            {
                venue.move(symbol, 1);
            }
            done(operator.addInstrument(symbol, symbol, "USD", new BigDecimal("0.01"), BigDecimal.ONE, Collar.NONE));
            done(operator.deposit(selling, symbol, new BigDecimal(500)));
        }
        ann = GavelClient.connect(venue.context("ann").allShards());

        final Console.Settings settings = new Console.Settings();
        settings.venue = new VenueFile(TestCluster.freeMembers(1).toString(), null, null, Map.of(), null)
            .withShards(Map.of(1, new VenueFile.Shard(TestCluster.freeMembers(1).toString(), null)));
        settings.directory = directory.resolve("console");
        settings.logonTimeout = Duration.ofSeconds(60);
        settings.requestsPerSecond = 0;
        settings.logons = () -> venue.context("olga");
        settings.events = reader -> new SandboxEvents(venue.shards.get(0));
        settings.shardEvents = (members, reader) -> new SandboxEvents(venue.shards.get(1));
        console = new Console(settings);
        olga = new Visitor(console).logOn("olga");
    }

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(console, ann, venue);
    }

    private void trade(final String symbol, final int shares)
    {
        await(ann.placeOrder(NewOrder.limit(symbol, Side.SELL, shares, "10").account(selling)));
        await(ann.placeOrder(NewOrder.limit(symbol, Side.BUY, shares, "10").account(buying)));
    }

    private int shares(final String symbol)
    {
        return await(ann.account(buying)).balance(symbol).balance().intValueExact();
    }

    @Test
    void shouldShowBothShardsAndBustATradeOnTheOneThatHasIt()
    {
        trade("AAA", 10);
        trade("BBB", 20);

        assertEquals(List.of("AAA", "BBB"), olga.rows("markets", "Instruments", 0));
        assertEquals(
            List.of("USD|700.00", "AAA|10", "BBB|20"),
            olga.rows("participants?participant=ann", "Account " + buying, 0, 1));
        assertEquals(Collections.nCopies(4, "Filled"), olga.rows("orders", "Newest orders", 5));
        assertEquals(2,
            olga.rows("orders?trade=1&shard=1", "Newest orders", 4).stream().filter(terms -> terms.contains("BBB"))
            .count());
        assertEquals(400, olga.act("bust", Map.of("trade", "1"), "a slip", "bust 1").statusCode());
        await(ann.shards().moveFunds(selling, "USD", new BigDecimal(200), 1, 0));
        olga.carryOut("bust", Map.of("trade", "1", "shard", "1"), "a slip");
        assertEquals(List.of(10, 0), List.of(shares("AAA"), shares("BBB")));
        assertEquals(List.of("olga|Bust a trade|Done", "olga|Bust a trade|Refused"),
            olga.audited("slip").stream().sorted().toList());
    }

    @Test
    void shouldSetAWorthLimitAndShowItsSharesAndItsWarning()
    {
        olga.carryOut("worth-limit",
            Map.of("participant", "ann", "type", "MAX_OPEN_WORTH", "asset", "USD", "value", "2000"), "new");
        await(ann.placeOrder(NewOrder.limit("BBB", Side.SELL, 85, "10").account(selling)));

        assertEquals(
            List.of("2,000 USD in open orders|850 (42%)", "shard 0: 1,000|0 (0%)", "shard 1: 1,000|850 (85%)"),
            olga.rows("participants?participant=ann", "Worth limits", 1, 2));
        assertEquals(List.of("events on shard 1|value=2000.00, share=1000.00, used=850.00, participant=ann, " +
            "asset=USD, scope=PARTICIPANT, worthType=MAX_OPEN_WORTH"),
            olga.rows("audit?text=limit+warning", "Actions", 2, 4));
        assertEquals(400, olga.act("worth-limit", Map.of("participant", "olga", "account", Long.toString(selling),
            "type", "MAX_OPEN_WORTH", "asset", "USD"), "a slip", "").statusCode());

        olga.carryOut("worth-limit", Map.of("participant", "ann", "type", "MAX_OPEN_WORTH", "asset", "USD"), "over");
        assertEquals(List.of(), await(ann.worthLimits(-1)));
    }

    @Test
    void shouldWarnOfAWorthLimitThatBlocksItsOwner()
    {
        trade("BBB", 30);

        final String answer = limitDay("1000");
        assertTrue(answer.contains("600 USD are used on one shard") && answer.contains("1,200 USD"), answer);
        assertEquals(-1, limitDay("1200").indexOf("on one shard"));
    }

    private String limitDay(final String value)
    {
        return olga.carryOut("worth-limit",
            Map.of("participant", "ann", "type", "MAX_DAY_WORTH", "asset", "USD", "value", value), "new").toString();
    }

    @Test
    void shouldNotBustAnotherTradeOfTheSameNumberAfterAMove()
    {
        trade("AAA", 10);
        venue.move("AAA", 1);
        trade("AAA", 5);

        assertTrue(olga.act("bust", Map.of("trade", "1", "shard", "0"), "a slip", "bust 1").body()
            .contains("has moved"));
        assertEquals(15, shares("AAA"));
    }

    @Test
    void shouldAuditOtherToolsOnEachShardAndNameTheirCommands()
    {
        assertEquals(List.of("operator|Add shard|shard=1"), olga.rows("audit?text=add+shard", "Actions", 1, 3, 4));
        assertEquals(List.of("Move asset|asset=BBB, shard=1"), olga.rows("audit?text=move+asset", "Actions", 3, 4));
        assertEquals(
            List.of("connection 0 on shard 1|Adjust balance"), olga.rows("audit?text=on+shard", "Actions", 2, 3));
        assertFalse(olga.rows("audit?text=add+instrument", "Actions", 4).toString().contains("hard"));
    }

    @Test
    void shouldKillOnEachShardWithoutACourierAndShowFundsInTransit()
    {
        await(ann.placeOrder(NewOrder.limit("BBB", Side.SELL, 1, "10").account(selling)));
        venue.stopCourier();
        ann.shards().moveFunds(buying, "USD", new BigDecimal(25), 0, 1);
        Awaitility.await().until(() -> olga.rows("cluster", "Funds between shards", 0, 1).equals(List.of("USD|25.00")));
        olga.carryOut("kill", Map.of("scope", "ACCOUNT", "account", Long.toString(selling)), "a runaway");

        assertEquals(List.of(), await(ann.openOrders(selling)));
        assertEquals(List.of("Shard 0|No leader", "Shard 1|No leader"), olga.rows("cluster?shard=1", "Shards", 0, 1));
        assertEquals(400, olga.get("/api/views/cluster?shard=2").statusCode());
    }
}
