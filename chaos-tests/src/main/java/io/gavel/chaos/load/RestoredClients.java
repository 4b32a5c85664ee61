package io.gavel.chaos.load;

import io.gavel.chaos.load.Blotter.Holdings;
import io.gavel.client.GavelClient;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.VenueRestore;
import io.gavel.ops.cli.Output;
import io.gavel.ops.cli.VenueOptions;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.LocalClientGateway;
import io.gavel.ops.venue.LocalVenue;
import io.gavel.ops.venue.Shares;
import io.gavel.ops.venue.SignedHttp;
import io.gavel.schema.ExecType;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.fix.UserTags;
import io.gavel.venue.Epochs;
import org.agrona.CloseHelper;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.field.ClOrdID;
import quickfix.field.ExecID;
import quickfix.field.LastQty;
import quickfix.field.LeavesQty;
import quickfix.field.MsgType;
import quickfix.field.OrderID;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import static io.gavel.ops.cli.VenueOptions.done;

/**
 * A seller on the SDK, a buyer on REST with a private stream, and a buyer on FIX. Each does after a restore what the
 * manual says, and nothing else. The buyers' orders queue up, so later fills are of earlier orders.
 */
public final class RestoredClients implements AutoCloseable
{
    private static final long SHARES = 1_000_000;
    private static final String PASSWORD = "restored-secret";
    private static final Pattern VOID = Pattern.compile("ExecID from (\\d+) to (\\d+) are void");

    private final TradingLoad load;
    private final String symbol;
    private final Trader seller;
    private final Trader restBuyer;
    private final Trader fixBuyer;
    private final GavelClient client;
    private final SignedHttp http;
    private final ResumingStream stream;
    private final FixInitiator initiator;
    private int orders;
    private int sdkEpoch;

    private record Trader(String name, int id, long accountId, Blotter blotter)
    {
    }

    /** Lists an instrument that the venue does not have, and logs the three on. */
    public RestoredClients(final LocalVenue venue, final TradingLoad load, final String symbol) throws Exception
    {
        this(venue, load, symbol, 0);
    }

    /** The same on any shard of a load that uses all. */
    public RestoredClients(final LocalVenue venue, final TradingLoad load, final String symbol, final int shardId)
        throws Exception
    {
        this.load = load;
        this.symbol = symbol;
        if (shardId > 0)
        {
            Shares.addAsset(load.operator().operator().because("drill"), symbol, 0);
            done(load.operator().shards().move(symbol, shardId));
            VenueOptions.await(load.operator().shards().settled());
        }
        Shares.list(load.operator().operator().because("drill"), symbol, new BigDecimal("0.01"));
        seller = add("sdk");
        restBuyer = add("stream");
        fixBuyer = add("fix");
        final GavelClient.Context context = new GavelClient.Context().members(venue.clientMembers())
            .participant(seller.name).password(PASSWORD.toCharArray()).connectTimeout(GatewayTrader.PATIENCE)
            .executionListener(report -> seller.blotter.add(new Blotter.Report(report.execId(), report.orderId(),
                report.clOrdId(), report.matchId(), report.execType() == ExecType.TRADE ? -report.lastQtyLots() : 0,
                report.leavesQtyLots())))
            .restoreListener(restoreListener(shardId == 0));
        client = GavelClient.connect(!load.usesAllShards() ? context :
            context.allShards((each, id) -> each.restoreListener(restoreListener(id == shardId))));
        final LocalClientGateway gateway = venue.clientGateway();
        http = new SignedHttp(gateway.url(), gateway.addKey(load.operator(), restBuyer.id));
        gateway.addFixSession(fixBuyer.name, fixBuyer.id, PASSWORD);
        gateway.awaitReady(GatewayTrader.PATIENCE);
        stream = new ResumingStream(http, client.self().get(1, TimeUnit.MINUTES).eventSeq(), this::onStreamMessage);
        initiator = new FixInitiator(
            new FixInitiator.Logon(gateway.fixPort(), "FIX.4.4", fixBuyer.name, PASSWORD), true, this::onFixMessage);
        initiator.awaitLogon();
    }

    // The seller has no reports of other shards.
    private Consumer<VenueRestore> restoreListener(final boolean isOwnShard)
    {
        return restore ->
        {
            if (isOwnShard)
            {
                seller.blotter.onRestore(execId -> execId > Epochs.id(sdkEpoch, restore.keptEventSeq()));
                sdkEpoch = restore.epoch();
            }
        };
    }

    /** Moves the three's cash that no order holds from one shard to another. */
    public void moveCash(final int fromShardId, final int toShardId) throws InterruptedException
    {
        for (final Trader each : List.of(seller, restBuyer, fixBuyer))
        {
            VenueOptions.await(load.operator().shards().moveFunds(
                each.accountId, Shares.CURRENCY, BigDecimal.valueOf(2 * SHARES), fromShardId, toShardId));
        }
    }

    private Trader add(final String kind) throws Exception
    {
        final GavelOperator admin = load.operator().operator().because("drill");
        final String name = symbol + "-" + kind;
        final int id = (int)done(admin.addParticipant(name, PASSWORD.toCharArray(), Role.TRADER));
        load.selfChecking().add(id);
        final long accountId = done(admin.addAccount(id));
        done(admin.deposit(accountId, Shares.CURRENCY, BigDecimal.valueOf(SHARES)));
        done(admin.deposit(accountId, symbol, BigDecimal.valueOf(SHARES)));
        return new Trader(name, id, accountId, new Blotter(load.usesAllShards()));
    }

    private void onStreamMessage(final JsonNode message)
    {
        final JsonNode execution = message.path("execution");
        if (execution.isObject())
        {
            restBuyer.blotter.add(new Blotter.Report(message.path("seq").asLong(),
                execution.path("orderId").asLong(), execution.path("clOrdId").asString(),
                execution.path("matchId").asLong(), execution.path("lastQty").asLong(),
                message.path("order").path("leavesQty").asLong()));
        }
        else if ("VENUE_RESTORED".equals(message.path("code").asString()))
        {
            restBuyer.blotter.onRestore(execId -> execId > message.path("seq").asLong());
        }
    }

    private void onFixMessage(final Message message) throws FieldNotFound
    {
        final Matcher lost = VOID.matcher(message.toString());
        if (lost.find())
        {
            fixBuyer.blotter.onRestore(
                execId -> execId >= Long.parseLong(lost.group(1)) && execId <= Long.parseLong(lost.group(2)));
            return;
        }
        fixBuyer.blotter.add(new Blotter.Report(Long.parseLong(message.getString(ExecID.FIELD)),
            Long.parseLong(message.getString(OrderID.FIELD)), message.getString(ClOrdID.FIELD),
            Long.parseLong(message.getOptionalString(UserTags.MATCH_ID).orElse("0")),
            message.isSetField(UserTags.MATCH_ID) ? message.getInt(LastQty.FIELD) : 0,
            message.getInt(LeavesQty.FIELD)));
    }

    /** Has each buyer bid for 10 shares and the seller sell 15, so many times. Returns when all have their answers. */
    public void trade(final int times) throws Exception
    {
        for (int i = 0; i < times; i++)
        {
            final String id = "o" + ++orders;
            final String body = Output.object().put("clOrdId", id).put("symbol", symbol).put("side", "BUY")
                .put("ordType", "LIMIT").put("orderQty", "10").put("price", "1.00").toString();
            await("REST to take " + id, () -> isTaken(http.send("POST", "/v1/order", "", body)));
            initiator.send(FixInitiator.request(MsgType.NEW_ORDER_SINGLE, id, symbol, true, 10,
                new BigDecimal("1.00")));
            await("the reports of " + id, () -> restBuyer.blotter.knows(id) && fixBuyer.blotter.knows(id));
            client.placeOrder(NewOrder.limit(symbol, Side.SELL, 15, "1.00").account(seller.accountId).clOrdId(id))
                .get(GatewayTrader.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static boolean isTaken(final SignedHttp.Reply reply)
    {
        if (!reply.isOk() && !reply.isInDoubt())
        {
            throw new IllegalStateException("REST refuses an order: " + reply);
        }
        return reply.isOk();
    }

    /** Waits until each has been told of so many restores. */
    public void awaitRestores(final int count) throws Exception
    {
        for (final Trader each : List.of(seller, restBuyer, fixBuyer))
        {
            await(each.name + " to be told of the restore", () -> each.blotter.restores() >= count);
        }
    }

    /** What the clients know that is not as the venue has it, once their reports have had time to come. */
    public List<String> faults() throws Exception
    {
        initiator.check();
        final List<String> faults = new ArrayList<>();
        for (final Trader each : List.of(seller, restBuyer, fixBuyer))
        {
            final Holdings truth = truth(each);
            await(each.name + " to have " + truth, () -> truth.equals(each.blotter.holdings(SHARES)));
            each.blotter.faults().forEach(fault -> faults.add(each.name + ": " + fault));
        }
        restFault(faults);
        return faults;
    }

    /** Where REST lists other open orders than the venue has. It may be asked after {@link #close()}. */
    public List<String> openOrderFaults() throws Exception
    {
        final Map<Long, Long> listed = listedOpenOrders();
        final Map<Long, Long> open = truth(restBuyer).openOrders();
        return listed.equals(open) && !open.isEmpty() ? List.of() :
            List.of("REST lists the open orders " + listed + ", the venue has " + open);
    }

    private Map<Long, Long> listedOpenOrders() throws Exception
    {
        final Map<Long, Long> open = new TreeMap<>();
        http.send("GET", "/v1/orders", "limit=500", "").body().path("orders")
            .forEach(order -> open.put(order.path("orderId").asLong(), order.path("leavesQty").asLong()));
        return open;
    }

    private void restFault(final List<String> faults) throws Exception
    {
        final Map<Long, Long> open = listedOpenOrders();
        // The newest one's balance is the records' own sum.
        final Holdings listed = new Holdings(open, http.send("GET", "/v1/executions", "limit=1", "").body()
            .path("executions").path(0).path("baseBalance").asLong());
        if (!listed.equals(truth(restBuyer)))
        {
            faults.add("REST lists " + listed + ", the venue has " + truth(restBuyer));
        }
    }

    private Holdings truth(final Trader trader) throws Exception
    {
        final Map<Long, Long> open = new TreeMap<>();
        load.operator().openOrders(trader.accountId).get(1, TimeUnit.MINUTES)
            .forEach(order -> open.put(order.orderId(), order.leavesQty().longValueExact()));
        return new Holdings(open, load.operator().account(trader.accountId).get(1, TimeUnit.MINUTES)
            .balance(symbol).balance().longValueExact());
    }

    private void await(final String what, final Patience.Condition condition) throws InterruptedException
    {
        new Patience(Duration.ofMinutes(1), GatewayTrader.RETRY_MS)
            .await(condition, () -> new IllegalStateException("waited in vain for " + what));
    }

    /** Of how many restores each has been told. */
    public List<Integer> restores()
    {
        return List.of(seller.blotter.restores(), restBuyer.blotter.restores(), fixBuyer.blotter.restores());
    }

    /** How many reports each has taken back. */
    public List<Integer> voided()
    {
        return List.of(seller.blotter.voided(), restBuyer.blotter.voided(), fixBuyer.blotter.voided());
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(initiator, stream, client);
    }
}
