package io.gavel.ops.shard;

import io.gavel.client.NewOrder;
import io.gavel.reporter.Reporter;
import io.gavel.reporter.Reports;
import io.gavel.reporter.serve.OwnReports;
import io.gavel.schema.Side;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.DialectClient;
import io.gavel.trading.OnTwoShards;
import io.gavel.trading.SandboxCore;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TradedVenue.Trader;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.DialectClient.rows;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A trader's reports at a client gateway, from the ledgers of two shards. AAPL begins on shard 1. */
@Tag("slow")
@Timeout(120)
@ExtendWith(OnTwoShards.class)
class OwnReportsOnShardsTest
{
    private final SandboxCore core = new SandboxCore();
    private final TradedVenue venue = new TradedVenue(core);
    private final Trader trader = venue.trader();
    private final Trader seller = venue.trader();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    private Path directory;

    @AfterEach
    void end()
    {
        CloseHelper.closeAll(() -> CloseHelper.closeAll(opened), venue);
    }

    @Test
    void shouldAgreeWithWhatTheGatewaySaysOfBothShardsAndAMove() throws IOException
    {
        final OwnReports own =
            new OwnReports(Reports.at(ledger(0).toString()).withShards(Map.of(1, ledger(1).toString())));
        final ClientGateway gateway = venue.launch(settings -> settings.reports = own);
        opened.addAll(List.of(gateway, own));
        final DialectClient client = new DialectClient(gateway.url(), trader);
        buy(client, "AAPL", 10);
        buy(client, "BTC/USD", 2);
        done(core.sandbox().operatorClient().shards().move("AAPL", 0));
        core.sandbox().operatorClient().shards().settled().join();
        buy(client, "AAPL", 5);

        report(0);
        assertEquals("NOT_READY", client.v1("GET", "/v1/reports/trades", "").text("code"));
        report(1);
        for (final String kind : own.kinds().keySet())
        {
            final JsonNode report = ok(client.v1("GET", "/v1/reports/" + kind, ""));
            assertFalse(report.toString().contains("\"t2\""), report::toString);
        }
        final List<String> executed =
            lines(client, "/v1/executions", "executions", "symbol", "matchId", "orderId", "fee");
        assertEquals(3, executed.size());
        assertEquals(
            executed, lines(client, "/v1/reports/trades", "rows", "symbol", "trade_id", "buy_order_id", "buy_fee"));
        final List<String> balances = List.of("AAPL 10015", "BTC 102.00000000", "USD 998296.6000");
        assertEquals(balances, lines(client, "/v1/accounts", "balances", "asset", "balance"));
        assertEquals(balances, lines(client, "/v1/reports/holders", "rows", "asset", "balance"));
        assertTrue(lines(client, "/v1/reports/statement", "rows", "asset", "balance").containsAll(balances));
        assertEquals(400, client.v1("GET", "/v1/reports/statement?account=" + seller.accountId(), "").status());
    }

    /** Some columns of an answer's rows, sorted. */
    private static List<String> lines(
        final DialectClient client, final String path, final String list, final String... columns)
    {
        return rows(ok(client.v1("GET", path, "")).findValue(list)).stream()
            .map(row -> Stream.of(columns).map(name -> row.get(name).asString()).collect(Collectors.joining(" ")))
            .sorted().toList();
    }

    private Path ledger(final int shardId)
    {
        return directory.resolve("ledger" + shardId);
    }

    private void report(final int shardId) throws IOException
    {
        final Reporter reporter = Reporter.launch(new Reporter.Context().directory(ledger(shardId))
            .source(core.events(shardId)).commitInterval(Duration.ofMillis(5)));
        opened.add(reporter);
        final long eventSeq = core.sandbox().operatorClient().shard(shardId).self().join().eventSeq();
        await().atMost(Duration.ofMinutes(1)).until(() -> reporter.eventSeq() >= eventSeq);
    }

    private void buy(final DialectClient client, final String symbol, final int quantity)
    {
        await().ignoreExceptions().until(() -> !seller.sdk()
            .placeOrder(NewOrder.limit(symbol, Side.SELL, quantity, "100").account(seller.accountId())).join()
            .isRejected());
        ok(client.v1("POST", "/v1/order", "{'clOrdId':'of-" + quantity + "','symbol':'" + symbol +
            "','side':'BUY','ordType':'LIMIT','orderQty':'" + quantity + "','price':'100'}"));
    }
}
