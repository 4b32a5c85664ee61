package io.gavel.chaos.retail;

import io.gavel.chaos.check.Violations;
import io.gavel.chaos.load.TradingLoad;
import io.gavel.ops.remote.Patience;
import io.gavel.ops.venue.Shares;
import tools.jackson.databind.JsonNode;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

import static io.gavel.chaos.check.Violations.Kind.DIVERGED;
import static io.gavel.chaos.check.Violations.Kind.DUPLICATED;
import static io.gavel.chaos.check.Violations.Kind.LOST;
import static io.gavel.chaos.check.Violations.Kind.UNRESOLVED;

/** A customer who trades beyond his means, and remembers what the broker has answered. For one thread at a time. */
final class RetailCustomer
{
    static final String SYMBOL = TradingLoad.SYMBOLS.get(0);
    /** Five shares cost about 500. */
    static final Map<String, BigDecimal> DEPOSITS = Map.of(
        Shares.CURRENCY, BigDecimal.valueOf(600), SYMBOL, BigDecimal.valueOf(6), RetailIssuer.KEPT, BigDecimal.TEN);

    final Violations violations = new Violations();
    /** As the last {@link #check} read them. */
    final Map<String, BigDecimal> balances = new TreeMap<>();
    int fills;
    int refusals;
    int dividends;

    private final List<Long> orderIds = new ArrayList<>();
    private final RetailApi api;
    private final String name;
    private final SplittableRandom random;
    private String token;
    private int keys;
    // The newest order, unless it is known to have ended or to be cancelled.
    private long openOrderId;

    RetailCustomer(final RetailApi api, final String name, final SplittableRandom random)
    {
        this.api = api;
        this.name = name;
        this.random = random;
    }

    int orders()
    {
        return orderIds.size();
    }

    void open(final String staffSecret) throws InterruptedException
    {
        final String path = "/v1/staff/customers";
        api.send(staffSecret, "POST", path, name, "{\"name\":\"" + name + "\",\"password\":\"only for a drill\"}");
        for (final String asset : DEPOSITS.keySet())
        {
            api.send(staffSecret, "POST", path + "/" + name + "/deposits", asset,
                "{\"asset\":\"" + asset + "\",\"amount\":\"" + DEPOSITS.get(asset) + "\"}");
        }
        token = api.send(staffSecret, "POST", path + "/" + name + "/tokens", name, "").required("token").asString();
    }

    /** Cancels his last order, and places another without waiting for that. At times he sends it twice. */
    void trade() throws InterruptedException
    {
        cancel();
        final String key = "key-" + keys++;
        final String order = "{\"symbol\":\"%s\",\"side\":\"%s\",\"type\":\"%s\",\"quantity\":\"%d\",\"price\":\"%s\"}"
            .formatted(SYMBOL, random.nextBoolean() ? "BUY" : "SELL", random.nextInt(4) == 0 ? "MARKET" : "LIMIT",
                random.nextInt(1, 8), BigDecimal.valueOf(random.nextInt(9_980, 10_021), 2));
        openOrderId = api.send(token, "POST", "/v1/orders", key, order).path("orderId").asLong();
        if (openOrderId == 0)
        {
            refusals++;
            return;
        }
        orderIds.add(openOrderId);
        if (random.nextInt(10) == 0)
        {
            final JsonNode again = api.send(token, "POST", "/v1/orders", key, order);
            violations.check(again.path("orderId").asLong() == openOrderId, DUPLICATED,
                name + " repeated order " + openOrderId + ", and got " + again);
        }
    }

    void cancel() throws InterruptedException
    {
        if (openOrderId != 0)
        {
            api.send(token, "DELETE", "/v1/orders/" + openOrderId, "key-" + keys++, "");
            openOrderId = 0;
        }
    }

    /** Holds his orders against the answers that he got, and his balances and notifications against his orders. */
    void check(final Patience patience) throws InterruptedException
    {
        // The broker has booked every corporate action once it shows the shares that the last ones leave.
        final BigDecimal kept = DEPOSITS.get(RetailIssuer.KEPT).multiply(RetailIssuer.SHARES_FOR_ONE);
        patience.poll(() -> api.list(token, "/v1/balances"), listed -> listed.stream().anyMatch(each ->
            RetailIssuer.KEPT.equals(each.path("asset").asString()) && decimal(each, "balance").compareTo(kept) >= 0));
        final List<JsonNode> orders = patience.poll(() -> api.list(token, "/v1/orders"),
            listed -> listed.stream().noneMatch(RetailCustomer::isOpen));
        final List<JsonNode> notifications = api.list(token, "/v1/notifications");
        final List<Long> missing = new ArrayList<>(orderIds);
        final Map<String, BigDecimal> expected = new HashMap<>(DEPOSITS);
        expected.put(RetailIssuer.KEPT, kept);
        expected.merge(Shares.CURRENCY, checkDividends(), BigDecimal::add);
        for (final JsonNode order : orders)
        {
            violations.check(missing.remove(order.path("orderId").asLong()), DUPLICATED,
                name + " was never told of " + order);
            violations.check(!isOpen(order), UNRESOLVED, name + " has cancelled " + order);
            checkOrder(order, notifications);
            final BigDecimal sign = BigDecimal.valueOf("BUY".equals(order.path("side").asString()) ? 1 : -1);
            expected.merge(SYMBOL, decimal(order, "filled").multiply(sign), BigDecimal::add);
            expected.merge(Shares.CURRENCY,
                decimal(order, "worth").multiply(sign).add(decimal(order, "fees")), BigDecimal::subtract);
        }
        violations.check(missing.isEmpty(), LOST, name + " lacks the orders " + missing);
        for (final JsonNode balance : api.list(token, "/v1/balances"))
        {
            balances.put(balance.path("asset").asString(), decimal(balance, "balance"));
            violations.check(decimal(balance, "balance").signum() >= 0 && decimal(balance, "held").signum() == 0,
                DIVERGED, name + " has no open order, and " + balance);
        }
        expected.forEach((asset, amount) ->
            violations.check(amount.compareTo(balances.getOrDefault(asset, BigDecimal.ZERO)) == 0, DIVERGED,
                name + " has " + balances + ", but deposits, orders and corporate actions make " + expected));
    }

    /** Each must be for the shares that he had then. Returns their sum. A lost one shows in the sums of all. */
    private BigDecimal checkDividends() throws InterruptedException
    {
        final List<JsonNode> entries = api.list(token, "/v1/ledger");
        Collections.reverse(entries);
        BigDecimal shares = BigDecimal.ZERO;
        BigDecimal sum = BigDecimal.ZERO;
        for (final JsonNode entry : entries)
        {
            if (SYMBOL.equals(entry.path("asset").asString()))
            {
                shares = decimal(entry, "balance");
            }
            else if ("DIVIDEND".equals(entry.path("kind").asString()))
            {
                violations.check(decimal(entry, "amount").compareTo(shares.multiply(RetailIssuer.DIVIDEND)) == 0,
                    DIVERGED, name + " had " + shares + " " + SYMBOL + ", and got " + entry);
                sum = sum.add(decimal(entry, "amount"));
                dividends++;
            }
        }
        return sum;
    }

    private void checkOrder(final JsonNode order, final List<JsonNode> notifications)
    {
        final List<String> told = notifications.stream()
            .filter(each -> each.path("orderId").equals(order.path("orderId")))
            .map(each -> each.path("kind").asString())
            .toList();
        final int filled = decimal(order, "filled").intValueExact();
        final long toldFills = told.stream().filter("FILL"::equals).count();
        final long ends = "FILLED".equals(order.path("status").asString()) || isOpen(order) ? 0 : 1;
        final String sentence = name + " was told " + told + " of " + order;
        fills += (int)toldFills;
        violations.check(filled <= decimal(order, "quantity").intValueExact() && toldFills <= filled &&
            told.size() - toldFills <= ends, DUPLICATED, sentence);
        violations.check((filled == 0 || toldFills > 0) && told.size() - toldFills >= ends, LOST, sentence);
    }

    private static boolean isOpen(final JsonNode order)
    {
        return List.of("OPEN", "CANCELING").contains(order.path("status").asString());
    }

    private static BigDecimal decimal(final JsonNode document, final String field)
    {
        return new BigDecimal(document.required(field).asString());
    }
}
