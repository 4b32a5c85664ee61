package io.gavel.sandbox;

import io.gavel.client.ExecutionReport;
import io.gavel.client.GavelOperator;
import io.gavel.client.NewOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.WorthLimit;
import io.gavel.schema.LimitType;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.WorthType;
import io.gavel.venue.Feature;
import io.gavel.venue.LimitKind;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static io.gavel.sandbox.ShardedVenue.done;

/**
 * Some days of a trader with limits, who trades AAPL in New York and BHP in Sydney. Sydney's next day begins while New
 * York is open. Another trader gives him a market, and staff change calendars and add limits meanwhile.
 */
final class PromiseFlow
{
    static final Map<String, ZoneId> ZONES =
        Map.of("AAPL", ZoneId.of("America/New_York"), "BHP", ZoneId.of("Australia/Sydney"));
    /** Nothing trades above it. */
    static final int HIGHEST_PRICE = 120;
    /** 10:00 of a Monday in New York. */
    static final Instant START = Sandbox.START.plus(Duration.ofHours(1));

    private static final int STEPS = 150;
    private static final long MINOR_PER_DOLLAR = 100_000_000;

    /** The limits that he has from the start, in lots and dollars. */
    record Limits(long orderWorth, long dayLots, long dayNotional, long dayWorth)
    {
    }

    private record Sent(NewOrder order, String symbol, LocalDate session)
    {
    }

    final Limits limits;

    private final Sandbox sandbox;
    private final GavelOperator operator;
    private final Random random;
    private final Trader trader;
    private final Trader other;
    private final List<Sent> sent = new ArrayList<>();
    private final List<ExecutionReport> accepted = new ArrayList<>();
    private boolean hasNewYorkCalendar;

    PromiseFlow(final Sandbox sandbox, final long seed)
    {
        this.sandbox = sandbox;
        operator = sandbox.operator();
        random = new Random(seed * 1_000_003);
        sandbox.list(Market.of("AAPL"));
        sandbox.list(Market.of("BHP").shard(sandbox.shardCount() - 1));
        trader = sandbox.trader("trader");
        other = sandbox.trader("other");
        limits = new Limits(between(800, 2_500), between(40, 200), between(3_000, 12_000), between(6_000, 30_000));
    }

    static LocalDate session(final String symbol, final Instant time)
    {
        return LocalDate.ofInstant(time, ZONES.get(symbol));
    }

    /** Gives the trader's own reports. */
    List<ExecutionReport> run()
    {
        done(operator.instruments().setInstrument("BHP", 1, 0));
        done(operator.day().setCalendar(1, hours("BHP")));
        limit(LimitType.MAX_ORDER_NOTIONAL, limits.orderWorth * MINOR_PER_DOLLAR);
        limit(LimitType.MAX_DAY_LOTS, limits.dayLots);
        limit(LimitType.MAX_DAY_NOTIONAL, limits.dayNotional * MINOR_PER_DOLLAR);
        done(operator.risk().setWorthLimit(new WorthLimit(Scope.PARTICIPANT, trader.participantId(),
            WorthType.MAX_DAY_WORTH, "USD", BigDecimal.valueOf(limits.dayWorth))));

        for (int i = 0; i < STEPS; i++)
        {
            step();
        }
        sandbox.clock().catchUp();

        return trader.reports();
    }

    private void step()
    {
        switch (random.nextInt(20))
        {
            case 0 -> passTime();
            case 1 -> setCalendar();
            case 2 -> changeLaterLimit();
            case 3, 4 -> retry();
            case 5, 6 -> replace();
            case 7, 8, 9, 10, 11, 12 -> place();
            default -> makeMarket();
        }
    }

    // In steps that often end in the hours that both markets share, in their auctions, or in Sydney's session.
    private void passTime()
    {
        if (!hasNewYorkCalendar)
        {
            setCalendar();
        }
        final int[] minutes = {20, 150, 310, 540};
        sandbox.clock().advance(Duration.ofMinutes(minutes[random.nextInt(minutes.length)]));
    }

    private void setCalendar()
    {
        final int emptyGroup = 2 + random.nextInt(3);
        final boolean isOfNewYork = !hasNewYorkCalendar || random.nextBoolean();
        done(operator.day().setCalendar(isOfNewYork ? 0 : emptyGroup, hours(isOfNewYork ? "AAPL" : symbol())));
        hasNewYorkCalendar = true;
    }

    static TradingHours hours(final String symbol)
    {
        final TradingHours usual = TradingHours.standard(ZONES.get(symbol));
        final TradingHours.Times times = usual.times();

        return new TradingHours(usual.zone(), new TradingHours.Times(LocalTime.of(7, 0), times.openingAuction(),
            times.continuous(), times.closingAuction(), times.postClose(), times.closed()), usual.weekdays(),
            usual.holidays(), usual.halfDays());
    }

    // Such a limit comes too late for the orders that are open.
    private void changeLaterLimit()
    {
        final BigDecimal amount = 0 == random.nextInt(4) ? BigDecimal.valueOf(random.nextInt(2_000)) : null;
        final WorthType type = random.nextBoolean() ? WorthType.MAX_DAY_WORTH : WorthType.MAX_OPEN_WORTH;
        done(operator.risk().setWorthLimit(new WorthLimit(Scope.ACCOUNT, trader.accountId(), type, "USD", amount)));
    }

    private void place()
    {
        final String symbol = symbol();
        final Side side = side();
        final long lots = between(1, 20);
        final NewOrder order = switch (random.nextInt(8))
        {
            case 0 -> NewOrder.market(symbol, side, lots);
            case 1 -> NewOrder.limit(symbol, Side.SELL, 2 * lots, "10");
            case 2, 3 -> NewOrder.stop(symbol, side, lots, price()).timeInForce(TimeInForce.GTC);
            case 4 -> NewOrder.stopLimit(symbol, side, lots, price(), price());
            case 5 -> NewOrder.limit(symbol, Side.BUY, lots, "110").bracket(null, BigDecimal.valueOf(90), null);
            default -> NewOrder.limit(symbol, side, lots, price());
        };
        sent.add(new Sent(order.clOrdId("order-" + sent.size()), symbol, session(symbol, sandbox.clock().now())));
        send(order);
    }

    private void send(final NewOrder order)
    {
        final ExecutionReport answer = trader.place(order).join();
        if (!answer.isRejected())
        {
            accepted.add(answer);
        }
    }

    private void retry()
    {
        final List<Sent> ofThisSession =
            sent.stream().filter((each) -> each.session.equals(session(each.symbol, sandbox.clock().now()))).toList();
        if (!ofThisSession.isEmpty())
        {
            send(ofThisSession.get(random.nextInt(ofThisSession.size())).order);
        }
    }

    private void replace()
    {
        if (!accepted.isEmpty())
        {
            final ExecutionReport order = accepted.get(Math.max(0, accepted.size() - 1 - random.nextInt(4)));
            final BigDecimal price = random.nextBoolean() ? price() : BigDecimal.TEN;
            trader.client().replaceOrder(ReplaceOrder.of(order.orderId()).symbol(order.symbol())
                .price(0 == order.priceTicks() ? null : price).quantity(between(1, 60))).join();
        }
    }

    private void makeMarket()
    {
        other.place(NewOrder.limit(symbol(), side(), between(1, 40), price())).join();
    }

    private void limit(final LimitType type, final long value)
    {
        final RiskLimit limit = RiskLimit.of(Scope.PARTICIPANT, trader.participantId(), type, value);
        if (!LimitKind.of(type).isInMoney())
        {
            done(operator.risk().setLimit(limit));
        }
        else if (trader.client().behaviourVersion() >= Feature.LIMIT_CURRENCIES.behaviour())
        {
            done(operator.risk().setLimit(limit.in("USD")));
        }
        else
        {
            ZONES.keySet().forEach(symbol -> done(operator.risk().setLimit(limit.on(symbol))));
        }
    }

    private String symbol()
    {
        return random.nextBoolean() ? "AAPL" : "BHP";
    }

    private Side side()
    {
        return random.nextBoolean() ? Side.BUY : Side.SELL;
    }

    private BigDecimal price()
    {
        return BigDecimal.valueOf(between(78, HIGHEST_PRICE));
    }

    private long between(final int lowest, final int highest)
    {
        return random.nextInt(lowest, highest + 1);
    }
}
