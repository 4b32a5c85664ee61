package io.gavel.engine;

import io.gavel.engine.OrderPromise.Offer;
import io.gavel.engine.OrderPromise.Term;
import io.gavel.engine.OrderPromise.Type;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.book.OrderPool;
import io.gavel.engine.rule.Behaviour;
import io.gavel.schema.ExecType;
import io.gavel.schema.ExecutionReportDecoder;
import io.gavel.schema.OrdStatus;
import io.gavel.schema.OrdType;
import io.gavel.schema.PostOnly;
import io.gavel.schema.RejectReason;
import io.gavel.schema.SelfTradePrevention;
import io.gavel.schema.SelfTradeScope;
import io.gavel.schema.Side;
import io.gavel.schema.TimeInForce;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.OrderParties;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each type of order with each pair of terms, on thin and deep books, does what {@link OrderPromise} says. */
class OrderPairsTest
{
    private static final long RICH = 10_000_000;
    private static final int LAST_STEP = -10;
    private static final List<List<Offer>> BOOKS = List.of(
        List.of(),
        List.of(new Offer(0, 2, 0, false)),
        List.of(new Offer(0, 10, 0, false)),
        List.of(new Offer(0, 4, 0, false), new Offer(1, 20, 2, false)),
        List.of(new Offer(0, 6, 1, false), new Offer(9, 20, 0, false)),
        List.of(new Offer(0, 2, 0, false), new Offer(1, 3, 0, true), new Offer(2, 20, 0, false)));

    private final SmallVenue small = new SmallVenue(Integer.getInteger("pairs.behaviour", Behaviour.NEWEST));
    private final AdminEncoder admin = new AdminEncoder(small.encoder);
    // Each has the account of its own number, and the trader has a second one for its offers.
    private final int trader = small.addTrader();
    private final int maker = small.addTrader();
    private long offers;
    private long orderId;
    private long traded;
    private long exitLots;
    private String end;
    private OrderParties parties;

    @BeforeEach
    void setUp()
    {
        small.addAccount(trader);
        for (final int account : List.of(1, 2, 3))
        {
            small.operate((seq) -> small.encoder.adjustBalance(seq, account, 2, 1L << 40));
        }
        small.operate((seq) -> admin.setFeeAccount(seq, maker));
        small.operate((seq) -> admin.setFees(seq, -1, 0, 0, 10_000, 0));
    }

    @Test
    void shouldKeepTheManualsPromiseOrRefuse()
    {
        final List<String> broken = new ArrayList<>();
        for (final Term first : Term.values())
        {
            for (final Term second : EnumSet.range(Term.values()[0], first))
            {
                if (first == second || !first.field.equals(second.field))
                {
                    cases(EnumSet.of(first, second)).forEach((promise) -> check(promise, broken));
                }
            }
        }
        assertEquals("", String.join("\n", broken.stream().limit(10).toList()), broken.size() + " broken promises");
    }

    private static Stream<OrderPromise> cases(final Set<Term> terms)
    {
        return Stream.of(Type.values()).flatMap((type) -> BOOKS.stream().flatMap((book) -> Stream.of(
            new OrderPromise(Side.SELL, type, terms, book, RICH),
            new OrderPromise(Side.BUY, type, terms, book, RICH),
            new OrderPromise(Side.BUY, type, terms, book, 35_000))));
    }

    private void check(final OrderPromise promise, final List<String> broken)
    {
        prepare(promise);
        final String actual = run(promise);
        if (!promise.expected().equals(actual))
        {
            broken.add(promise + ": expected " + promise.expected() + ", actual " + actual);
        }
    }

    private void prepare(final OrderPromise promise)
    {
        small.reports = null;
        small.operate((seq) -> admin.cancelOrders(seq, -1, 0, 1, Side.NULL_VAL));
        small.operate((seq) -> admin.setCollar(seq, 1, promise.price(0), 100 * OrderPromise.BAND_STEP, 0, 0));
        final Ledger ledger = small.venue().accounts().balances();
        final long lacking = promise.cash() - ledger.balance(ledger.find(trader, 1));
        if (0 != lacking)
        {
            small.operate((seq) -> small.encoder.adjustBalance(seq, trader, 1, lacking));
        }
        tradeAt(promise.price(LAST_STEP));
        for (final Offer offer : promise.book())
        {
            final int owner = offer.isOwn() ? trader : maker;
            final OrderSpec order = OrderSpec.limit(
                Side.BUY == promise.side() ? Side.SELL : Side.BUY, offer.lots(), promise.price(offer.step()));
            order.display = offer.peakLots();
            order.account = offer.isOwn() ? 3 : maker;
            order.clOrdId = "offer" + ++offers;
            assertEquals(RejectReason.NONE, small.send(owner, small.encoder.newOrder(small.seq(owner), order)));
        }
        orderId = 0;
        traded = 0;
        exitLots = 0;
        end = null;
        small.reports = this::onReport;
    }

    private String run(final OrderPromise promise)
    {
        enterIf(promise.has(Term.AT_THE_OPEN), TradingPhase.OPENING_AUCTION);
        final boolean isIfTouched = promise.is(Type.MARKET_IF_TOUCHED, Type.LIMIT_IF_TOUCHED);
        final long stop = promise.price(LAST_STEP + (promise.has(Term.STOP_REACHED) ? 0 : isIfTouched ? -2 : 2));
        small.encoder.conditions = new Conditions(0, isIfTouched, 0, promise.has(Term.BEFORE_FEE),
            promise.has(Term.FUNDS_REQUIRED), promise.has(Term.MUST_WAIT), 0, 0, 0, 0, 0, 0, false);
        parties = promise.has(Term.SHORT_SALE) ? SomeParties.ALL.withShortSale(OrderParties.ShortSale.SHORT) :
            promise.has(Term.PARTIES) ? SomeParties.ALL : OrderParties.NONE;
        small.encoder.parties = parties.isEmpty() ? null : parties;
        final RejectReason reason = small.enter(trader, order(promise, stop));
        small.encoder.conditions = null;
        small.encoder.parties = null;
        if (promise.isForAuction() || promise.waitsForPrice() && !promise.has(Term.STOP_REACHED))
        {
            assertEquals(0, traded, promise::toString);
            enterIf(promise.has(Term.AT_THE_CLOSE), TradingPhase.CLOSING_AUCTION);
            enterIf(promise.isForAuction(), TradingPhase.CONTINUOUS);
            if (!promise.isForAuction())
            {
                tradeAt(stop);
            }
        }
        if (RejectReason.NONE != reason)
        {
            return OrderPromise.REFUSED;
        }
        final OrderPool pool = small.venue().pool();
        final int slot = pool.find(orderId);
        return OrderPromise.outcome(
            traded, null != end ? end : "shows " + pool.leavesLots(slot) + "@" + pool.priceTicks(slot), exitLots);
    }

    private static OrderSpec order(final OrderPromise promise, final long stop)
    {
        final long limit = promise.tradesWithLimit() ? promise.price(OrderPromise.LIMIT_STEP) : 0;
        final OrderSpec order = OrderSpec.limit(promise.side(), promise.is(Type.BY_AMOUNT) ? 0 : OrderPromise.LOTS,
            promise.isPair() ? promise.price(OrderPromise.PAIR_STEP) : limit);
        order.type = switch (promise.type())
        {
            case LIMIT -> OrdType.LIMIT;
            case MARKET, BY_AMOUNT -> OrdType.MARKET;
            case STOP, MARKET_IF_TOUCHED -> OrdType.STOP;
            case STOP_LIMIT, LIMIT_IF_TOUCHED -> OrdType.STOP_LIMIT;
            case PAIR, PAIR_WITH_STOP_LIMIT -> OrdType.ONE_CANCELS_OTHER;
        };
        order.amount = promise.is(Type.BY_AMOUNT) ? OrderPromise.AMOUNT : 0;
        order.stopLimit = promise.isPair() ? limit : 0;
        order.trail = promise.has(Term.TRAIL_TICKS) ? 200 : 0;
        order.trailBps = promise.has(Term.TRAIL_BPS) ? 100 : 0;
        final boolean findsItsStop = promise.has(Term.TRAIL_TICKS, Term.TRAIL_BPS) && !promise.has(Term.STOP_REACHED);
        order.stop = promise.waitsForPrice() && !findsItsStop ? stop : 0;
        order.display = promise.has(Term.ICEBERG) ? OrderPromise.PEAK_LOTS : 0;
        order.min = promise.has(Term.MINIMUM) ? OrderPromise.MIN_LOTS : 0;
        order.expire = promise.has(Term.GTD) ? 1L << 50 : 0;
        order.takeProfit = promise.has(Term.TAKE_PROFIT) ? promise.price(30) : 0;
        order.stopLoss = promise.has(Term.NEAR_STOP_LOSS) ? promise.behindBestOffer() :
            promise.has(Term.STOP_LOSS, Term.STOP_LOSS_WITH_LIMIT) ? promise.price(-30) : 0;
        order.stopLossLimit = promise.has(Term.STOP_LOSS_WITH_LIMIT) ? promise.price(-31) : 0;
        order.scope = SelfTradeScope.PARTICIPANT;
        for (final Term term : promise.terms())
        {
            order.tif = "time".equals(term.field) ? TimeInForce.valueOf(term.name()) : order.tif;
            order.prevention = "self".equals(term.field) ? SelfTradePrevention.valueOf(term.name()) : order.prevention;
            order.postOnly = "post".equals(term.field) ? PostOnly.valueOf(term.name()) : order.postOnly;
        }
        return order;
    }

    private void onReport(final ExecutionReportDecoder report)
    {
        if (trader == report.accountId() && ExecType.NEW == report.execType())
        {
            exitLots += 0 == orderId ? 0 : report.orderQtyLots();
            orderId = 0 == orderId ? report.orderId() : orderId;
        }
        else if (orderId == report.orderId())
        {
            traded = report.cumQtyLots();
            end = report.leavesQtyLots() > 0 ? null :
                OrdStatus.FILLED == report.ordStatus() ? "FILLED" : report.cancelReason().name();
        }
        if (0 != report.orderId())
        {
            assertEquals(trader != report.accountId() ? OrderParties.NONE :
                orderId == report.orderId() ? parties : parties.withShortSale(null), OrderParties.of(report));
        }
    }

    private void enterIf(final boolean isWanted, final TradingPhase phase)
    {
        if (isWanted)
        {
            small.operate((seq) -> admin.setPhase(seq, 0, phase));
        }
    }

    private void tradeAt(final long price)
    {
        assertEquals(RejectReason.NONE, small.enter(maker, OrderSpec.limit(Side.BUY, 1, price)));
        assertEquals(RejectReason.NONE, small.enter(maker, OrderSpec.limit(Side.SELL, 1, price)));
    }
}
