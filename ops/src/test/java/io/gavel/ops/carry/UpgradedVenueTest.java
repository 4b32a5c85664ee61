package io.gavel.ops.carry;

import io.gavel.client.Account;
import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.LedgerDesk;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.cluster.GavelNode;
import io.gavel.cluster.NodeBuild;
import io.gavel.cluster.config.NodeContext;
import io.gavel.cluster.config.NodeSetting;
import io.gavel.gateway.Gateway;
import io.gavel.gateway.GatewayContext;
import io.gavel.ops.Run;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.NodeStatus;
import io.gavel.ops.venue.FreePorts;
import io.gavel.schema.KeyRights;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.TradingPhase;
import io.gavel.trading.ClientGateway;
import io.gavel.trading.SigningClient;
import io.gavel.trading.keys.MasterKey;
import io.gavel.trading.keys.NewKey;
import io.gavel.venue.Listing;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.gavel.schema.Side.BUY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Starts an upgraded venue, and compares it with what release b0dbf227 answered before and after the same trading. */
@Tag("slow")
class UpgradedVenueTest
{
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final String members = "127.0.0.1:" + FreePorts.blocks(1);
    private final List<ExecutionReport> reportsOfBob = new CopyOnWriteArrayList<>();
    @TempDir
    private Path dir;

    @Test
    void shouldAnswerAndTradeAsTheOldReleaseDid() throws Exception
    {
        FrozenVenues.unpack("answers", dir);
        final Path venue = dir.resolve("new");
        final Run run = FrozenVenues.upgrade(FrozenVenues.unpack("final", dir), venue);
        assertEquals(0, run.status(), run.err());

        final GavelNode node = GavelNode.launch(
            NodeContext.load(venue.resolve("node0.properties")).set(NodeSetting.MEMBERS, members).conclude());
        try (node;
            Gateway gateway = Gateway.launch(GatewayContext.load(venue.resolve("gateway.properties"))
                .set(GatewayContext.MEMBERS, members).conclude());
            GavelClient operator = GavelClient.connect(logon("operator"));
            GavelClient bob = GavelClient.connect(
                logon("bob").connectionId(3).lastReportSeq(0).executionListener(reportsOfBob::add)))
        {
            for (int next = operator.behaviourVersion() + 1; next <= NodeBuild.newestBehaviour(); next++)
            {
                VenueOptions.done(operator.operator().activateBehaviour(next, next));
            }
            assertRequestsAreNotDoneAgain(operator.operator().ledger());
            assertAccounts("final", operator);
            assertMarketData("final", operator, gateway);
            assertRulesHold(bob);
            assertEquals("103", reportsOfBob.get(0).clOrdId());
            assertTrue(reportsOfBob.stream().anyMatch(report ->
                "119".equals(report.clOrdId()) && RejectReason.INSUFFICIENT_BALANCE == report.rejectReason()));
            assertClientGatewayHasThePast(operator);

            tradeOn(operator.operator(), bob);
            assertAccounts("traded-on", operator);
            assertMarketData("traded-on", operator, gateway);
        }
        final Run verify = Run.of("verify", venue.resolve("node0").toString());
        assertEquals(0, verify.status(), verify.out() + verify.err());
    }

    private GavelClient.Context logon(final String name)
    {
        return new GavelClient.Context().members(members).participant(name).password((name + "-secret").toCharArray())
            .connectTimeout(TIMEOUT);
    }

    private static void assertRequestsAreNotDoneAgain(final LedgerDesk ledger) throws InterruptedException
    {
        assertEquals(500_000, VenueOptions.done(ledger.deposit(4, "USD", new BigDecimal(50), 11)));
        assertEquals(70, VenueOptions.done(ledger.deposit(4, "SAP", new BigDecimal(70), 12)));
        assertEquals(300_000, VenueOptions.done(ledger.transfer(4, 5, "USD", new BigDecimal(20), 13)));
        assertEquals(40, VenueOptions.done(ledger.transfer(4, 5, "SAP", new BigDecimal(30), 14)));
    }

    private static void assertRulesHold(final GavelClient bob) throws InterruptedException
    {
        assertEquals(RejectReason.POSITION_LIMIT, buy(bob, "SAP", 940, "1"));
        assertEquals(RejectReason.INSTRUMENT_HALTED, buy(bob, "HALT", 1, "5"));
        assertEquals(RejectReason.MARKET_CLOSED, buy(bob, "SHUT", 1, "5"));
        assertEquals(RejectReason.PRICE_OUTSIDE_COLLAR, buy(bob, "OPEN", 1, "56"));
        assertEquals(
            Set.of(LocalDate.of(2030, 1, 1)), VenueOptions.await(bob.tradingHours(2)).orElseThrow().holidays());
    }

    private static void tradeOn(final GavelOperator operator, final GavelClient bob) throws InterruptedException
    {
        assertEquals(RejectReason.NONE, buy(bob, "AAPL", 120, "101"));
        assertEquals(RejectReason.NONE, buy(bob, "SAP", 60, "121"));
        VenueOptions.done(operator.ledger().bustTrade(4));
        VenueOptions.done(operator.day().setPhase(1, TradingPhase.CONTINUOUS));
        VenueOptions.done(operator.day().setPhase(0, TradingPhase.CLOSING_AUCTION));
        VenueOptions.done(operator.day().setPhase(0, TradingPhase.POST_CLOSE));
    }

    private static RejectReason buy(final GavelClient bob, final String symbol, final long shares, final String price)
        throws InterruptedException
    {
        return VenueOptions.await(bob.placeOrder(NewOrder.limit(symbol, BUY, shares, price).account(2))).rejectReason();
    }

    private void assertAccounts(final String stage, final GavelClient operator) throws Exception
    {
        final List<List<?>> lines = new ArrayList<>();
        for (int id = 1; id <= 5; id++)
        {
            final Account account = VenueOptions.await(operator.account(id));
            lines.add(List.of(id, "account", account.status(), account.isKilled()));
            for (final Account.Balance each : account.balances())
            {
                lines.add(
                    List.of(id, "balance", each.asset().symbol().replace("/SHARES", ""), each.balance(), each.held()));
            }
            for (final OpenOrder order : VenueOptions.await(operator.openOrders(id)))
            {
                lines.add(List.of(id, "order", order.symbol(), order.orderId(), order.clOrdId(), order.side(),
                    order.ordType(), order.timeInForce(), order.price().stripTrailingZeros().toPlainString(),
                    order.orderQty(), order.cumQty(), order.stopPriceTicks(), order.displayQty(),
                    order.expireTimeNs(), order.entryTimeNs(), order.isWaiting()));
            }
        }
        assertEquals(Files.readAllLines(dir.resolve("answers/" + stage + "-accounts.txt")),
            lines.stream().map(Object::toString).sorted().toList());
    }

    private void assertMarketData(final String stage, final GavelClient client, final Gateway gateway)
        throws IOException
    {
        for (final Listing instrument : client.instruments())
        {
            for (final String route : List.of("orderBook/L3", "trades"))
            {
                final JsonNode old = Output.JSON.readTree(dir.resolve(
                    "answers/" + stage + "-" + instrument.symbol() + "-" + route.replace('/', '-') + ".json").toFile());
                final URI uri =
                    URI.create(gateway.url()).resolve("/v1/marketdata/" + route + "?symbol=" + instrument.symbol());
                Awaitility.await().pollDelay(Duration.ZERO).atMost(TIMEOUT).untilAsserted(() -> assertEquals(
                    Optional.of(rows(old, stage)), NodeStatus.json(uri).map(now -> rows(now, stage)), uri.toString()));
            }
        }
    }

    private static List<String> rows(final JsonNode answer, final String stage)
    {
        final List<String> rows = new ArrayList<>();
        for (final String side : List.of("bids", "asks"))
        {
            answer.path(side).forEach(order -> rows.add(side + " " + values(order, "0", "1", "2")));
        }
        answer.path("trades").forEach(trade -> rows.add(
            values(trade, "matchId", "price", "quantity", "aggressorSide", "auction", "busted", "corrected") +
            ("final".equals(stage) ? trade.path("timeNs") : "")));
        return rows;
    }

    /** The releases pad decimals differently, so trailing zeros are left out. */
    private static String values(final JsonNode row, final String... fields)
    {
        return Stream.of(fields).map(field -> row.at("/" + field).asString().replaceAll("\\.0+$|(\\.\\d+?)0+$", "$1"))
            .collect(Collectors.joining(" "));
    }

    private void assertClientGatewayHasThePast(final GavelClient operator) throws Exception
    {
        final ClientGateway.Settings settings = new ClientGateway.Settings();
        settings.logon = logon("gateway");
        settings.directory = dir.resolve("client-gateway");
        settings.masterKey = new MasterKey(UUID.randomUUID().toString());
        final NewKey key = NewKey.hmac(settings.masterKey.sealingKey(), 1, KeyRights.TRADE, null, List.of());
        VenueOptions.done(operator.operator().addParticipant("gateway", "gateway-secret".toCharArray(), Role.GATEWAY));
        VenueOptions.done(operator.addApiKey(key.key()));
        try (ClientGateway gateway = ClientGateway.launch(settings))
        {
            final SigningClient alice = new SigningClient(gateway.url(), key.key().keyId(), key.secret());
            Awaitility.await().atMost(TIMEOUT).untilAsserted(
                () -> assertEquals(11, alice.send("GET", "/v1/orders", "").body().path("orders").size()));
            final JsonNode iceberg = alice.send("GET", "/v1/order?clOrdId=116", "").body();
            assertEquals("8589934603 200 70 50",
                values(iceberg, "orderId", "orderQty", "cumQty", "displayQty"), iceberg.toString());
            final JsonNode fills = alice.send("GET", "/v1/executions?symbol=SAP", "").body();
            assertEquals("4930 1008392.0731",
                values(fills.at("/executions/0"), "baseBalance", "quoteBalance"), fills.toString());
        }
    }
}
