package io.gavel.engine;

import io.gavel.engine.id.Restores;
import io.gavel.engine.order.MassCancels;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.*;
import io.gavel.venue.SchemaVersion;
import org.agrona.MutableDirectBuffer;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** What stops a trader's new orders also stops what the venue does for him: exits, triggered stops and auctions. */
class ControlsTest
{
    private static final long EXPIRY_NS = 1_000;

    private final int behaviour = Integer.getInteger("controls.behaviour", Behaviour.NEWEST);
    private final SmallVenue small = new SmallVenue(behaviour);
    private final AdminEncoder admin = new AdminEncoder(small.encoder);
    private final int trader = small.addTrader();
    private final int maker = small.addTrader();
    // Of the trader's orders, since the control came.
    private final List<ExecType> told = new ArrayList<>();

    enum Control
    {
        RESTORE, HALT, MARKET_HALT, MARKET_KILL, PARTICIPANT_KILL, ACCOUNT_KILL, SUSPENSION, DISABLING, ROLE
    }

    @BeforeEach
    void setUp()
    {
        small.operate((seq) -> small.encoder.adjustBalance(seq, maker, 2, 100));
        // The first slice of a mass cancel ends before the order under test.
        for (int i = 0; i < MassCancels.CANCELS_PER_SLICE; i++)
        {
            accept(trader, order(Side.BUY, 1, 1));
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepOrRejectAnExitButNotTradeIt(final Control control)
    {
        enterBracketWhoseExitWouldTrade();
        apply(control);

        expire();

        final boolean keepsOrders = List.of(Control.RESTORE, Control.HALT, Control.MARKET_HALT).contains(control);
        assertEquals(List.of(ExecType.EXPIRED, keepsOrders ? ExecType.NEW : ExecType.REJECTED), told);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotTriggerAStop(final Control control)
    {
        accept(maker, order(Side.SELL, 2, 100));
        accept(maker, order(Side.BUY, 1, 100));
        phase(TradingPhase.PRE_OPEN);
        final OrderSpec stop = order(Side.BUY, 1, 0);
        stop.type = OrdType.STOP;
        stop.stop = 100;
        accept(trader, stop);
        apply(control);

        phase(TradingPhase.CONTINUOUS);

        assertAtMostCancelled();
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotTradeInAnOpeningAuction(final Control control)
    {
        crossIn(TradingPhase.OPENING_AUCTION);
        apply(control);
        phase(TradingPhase.CONTINUOUS);
        assertAtMostCancelled();
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotTradeInAClosingAuction(final Control control)
    {
        crossIn(TradingPhase.CLOSING_AUCTION);
        apply(control);
        phase(TradingPhase.POST_CLOSE);
        assertAtMostCancelled();
    }

    @ParameterizedTest
    @EnumSource(names = {"PARTICIPANT_KILL", "ACCOUNT_KILL", "SUSPENSION", "DISABLING", "ROLE"})
    void shouldCancelARestingIcebergAndTradeWithTheNextOrder(final Control control)
    {
        final OrderSpec iceberg = order(Side.BUY, 10, 100);
        iceberg.display = 2;
        accept(trader, iceberg);
        accept(small.addTrader(), order(Side.BUY, 3, 99));
        apply(control);

        assertEquals(3, sell(order(Side.SELL, 5, 99)));

        assertEquals(List.of(ExecType.CANCELED), told);
        small.restart();
    }

    @ParameterizedTest
    @CsvSource({"FOK, 4, 0, 0", "FOK, 3, 0, 3", "IOC, 5, 4, 0", "IOC, 5, 3, 3"})
    void shouldNotCountAKilledOrderTowardsAMinimum(final TimeInForce tif, final int lots, final int min, final int sold)
    {
        accept(trader, order(Side.BUY, 10, 100));
        accept(small.addTrader(), order(Side.BUY, 3, 99));
        apply(Control.ACCOUNT_KILL);
        final OrderSpec order = order(Side.SELL, lots, 99);
        order.tif = tif;
        order.min = min;

        assertEquals(sold, sell(order));
        assertAtMostCancelled();
    }

    @Test
    void shouldNotPriceAnAmountByAKilledOrder()
    {
        accept(trader, order(Side.BUY, 10, 100));
        accept(small.addTrader(), order(Side.BUY, 10, 50));
        apply(Control.ACCOUNT_KILL);
        final OrderSpec order = order(Side.SELL, 0, 0);
        order.type = OrdType.MARKET;
        order.tif = TimeInForce.IOC;
        order.amount = 200 * small.venue().instruments().get(1).tickLotMinor();

        assertEquals(4, sell(order));
    }

    @ParameterizedTest
    @CsvSource({"GTC, 1000, 2, 1000", "GTC, 1001, 1, 1000", "FOK, 1000, 2, 1000", "FOK, 1001, 0, 0"})
    void shouldCancelAtMostASliceForOneOrder(final TimeInForce tif, final int killed, final int sold, final int ended)
    {
        for (int i = 0; i < killed; i++)
        {
            accept(trader, order(Side.BUY, 1, 100));
        }
        accept(small.addTrader(), order(Side.BUY, 1, 101));
        accept(small.addTrader(), order(Side.BUY, 1, 99));
        apply(Control.ACCOUNT_KILL);
        final OrderSpec order = order(Side.SELL, 2, 99);
        order.tif = tif;

        assertEquals(sold, sell(order));

        assertEquals(ended, told.size());
        assertEquals(0, small.venue().accounts().openOrders(maker));
        assertAtMostCancelled();
    }

    @Test
    void shouldTradeAnExitOnceItsShardIsReconciled()
    {
        enterBracketWhoseExitWouldTrade();
        apply(Control.RESTORE);
        expire();
        small.restart();
        told.clear();

        step(ShardStepType.END_RESTORE, small.venue().lineage().epoch());

        assertEquals(List.of(ExecType.TRADE), told);
        accept(trader, order(Side.BUY, 1, 1));
    }

    @Test
    void shouldRunAClosingAuctionOnceItsShardIsReconciled()
    {
        missTheClose();
        small.restart();

        step(ShardStepType.END_RESTORE, small.venue().lineage().epoch());

        assertEquals(List.of(ExecType.TRADE, ExecType.EXPIRED), told);
    }

    @Test
    void shouldEndTheDayWithoutItsAuctionIfTheShardIsReconciledOnTheNext()
    {
        missTheClose();
        final Timers timers = small.venue().timers();
        small.exchange.onTimer(timers.id(Timers.CALENDAR),
            timers.deadlineNs(Timers.CALENDAR) + Duration.ofDays(7).minusSeconds(150).toNanos());

        step(ShardStepType.END_RESTORE, small.venue().lineage().epoch());

        assertEquals(List.of(ExecType.EXPIRED), told);
    }

    @Test
    void shouldKeepAClosingAuctionThatWasDueWhileTheRestoredShardWasBehind()
    {
        crossInTheClosingAuction();
        small.operate((seq) -> length(new AddShardEncoder().wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder())
            .clientSeq(seq).venueId(7).slotRanges(1).why("test").members("127.0.0.1:20100")));
        step(ShardStepType.CONFIRM_COPIES, 1);
        small.exchange.onNewLeadershipTerm(
            small.venue().timeNs() + Duration.ofSeconds(4).toNanos(), behaviour, Restores.NONE);
        phase(TradingPhase.POST_CLOSE);
        small.exchange.onNewLeadershipTerm(small.venue().timeNs(), behaviour, Restores.leftOpen(1));
        small.exchange.onTimer(Timers.PULSE, small.venue().timeNs());
        assertEquals(0, small.venue().matchId());

        step(ShardStepType.END_RESTORE, small.venue().lineage().epoch());

        assertEquals(1, small.venue().trades().newest());
    }

    private void missTheClose()
    {
        crossInTheClosingAuction();
        apply(Control.RESTORE);
        phase(TradingPhase.POST_CLOSE);
    }

    private void crossInTheClosingAuction()
    {
        // The first day has the date 0, which stands for none.
        phase(TradingPhase.CLOSED);
        phase(TradingPhase.CLOSING_AUCTION);
        final OrderSpec forTheDay = order(Side.BUY, 2, 100);
        forTheDay.tif = TimeInForce.DAY;
        accept(trader, forTheDay);
        accept(maker, order(Side.SELL, 1, 100));
    }

    @Test
    void shouldKeepAnOperatorsHaltWhenTheShardIsReconciled()
    {
        crossIn(TradingPhase.OPENING_AUCTION);
        apply(Control.HALT);
        apply(Control.RESTORE);
        phase(TradingPhase.CONTINUOUS);

        step(ShardStepType.END_RESTORE, small.venue().lineage().epoch());
        assertEquals(List.of(), told);

        small.operate((seq) -> admin.resumeTrading(seq, 1, 0));
        assertEquals(List.of(ExecType.TRADE), told);
    }

    private void apply(final Control control)
    {
        small.operate((seq) -> switch (control)
        {
            case RESTORE -> length(new AddShardEncoder()
                .wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder())
                .clientSeq(seq).venueId(7).slotRanges(1).why("test").members("127.0.0.1:20100"));
            case HALT -> admin.halt(seq, 1);
            case MARKET_HALT -> admin.halt(seq, 0);
            case MARKET_KILL -> admin.kill(seq, Scope.MARKET, 0);
            case PARTICIPANT_KILL -> admin.kill(seq, Scope.PARTICIPANT, trader);
            case ACCOUNT_KILL -> admin.kill(seq, Scope.ACCOUNT, trader);
            case SUSPENSION -> admin.setAccountStatus(seq, trader, AccountStatus.SUSPENDED);
            case DISABLING -> admin.disable(seq, trader);
            case ROLE -> admin.setRole(seq, trader, Role.RISK_OFFICER, 0);
        });
        if (Control.RESTORE == control)
        {
            step(ShardStepType.CONFIRM_COPIES, 1);
            small.exchange.onNewLeadershipTerm(2, behaviour, Restores.leftOpen(1));
        }
        small.reports = (report) ->
        {
            if (trader == report.accountId())
            {
                told.add(report.execType());
            }
        };
    }

    private void step(final ShardStepType type, final long value)
    {
        small.send(SmallVenue.OPERATOR, length(new ShardStepEncoder()
            .wrapAndApplyHeader(blank(), 0, new MessageHeaderEncoder()).step(type).shardId(1).value(value)));
    }

    private int length(final MessageEncoderFlyweight message)
    {
        return SchemaVersion.under(behaviour)
            .rewrite(small.encoder.buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength());
    }

    private MutableDirectBuffer blank()
    {
        small.encoder.buffer.setMemory(0, small.encoder.buffer.capacity(), (byte)0);
        return small.encoder.buffer;
    }

    private void enterBracketWhoseExitWouldTrade()
    {
        final OrderSpec entry = order(Side.BUY, 2, 100);
        entry.tif = TimeInForce.GTD;
        entry.expire = EXPIRY_NS;
        entry.takeProfit = 110;
        accept(trader, entry);
        accept(maker, order(Side.SELL, 1, 100));
        accept(maker, order(Side.BUY, 1, 110));
    }

    // Gives the lots that the maker has sold.
    private long sell(final OrderSpec order)
    {
        final long[] sold = {0};
        small.reports = small.reports.andThen((report) ->
            sold[0] += maker == report.accountId() && ExecType.TRADE == report.execType() ? report.lastQtyLots() : 0);
        accept(maker, order);
        return sold[0];
    }

    private void expire()
    {
        small.exchange.onTimer(small.venue().timers().id(Timers.EXPIRY), EXPIRY_NS);
    }

    private void crossIn(final TradingPhase auction)
    {
        phase(auction);
        accept(trader, order(Side.BUY, 1, 100));
        accept(maker, order(Side.SELL, 1, 100));
    }

    // By a calendar, as a restored shard 0 takes no such command.
    private void phase(final TradingPhase phase)
    {
        if (null == small.venue().markets().group(0).calendar())
        {
            small.operate((seq) -> admin.setCalendar(seq, 0, new int[]{0, 60, 120, 180, 240, 300}));
        }
        while (phase != small.venue().markets().group(0).phase())
        {
            final Timers timers = small.venue().timers();
            small.exchange.onTimer(timers.id(Timers.CALENDAR), timers.deadlineNs(Timers.CALENDAR));
        }
    }

    private void assertAtMostCancelled()
    {
        assertEquals(List.of(), told.stream().filter((type) -> ExecType.CANCELED != type).toList());
        // Loading a snapshot checks the holds and the books.
        small.restart();
    }

    private static OrderSpec order(final Side side, final int lots, final long price)
    {
        final OrderSpec order = OrderSpec.limit(side, lots, price);
        order.tif = TimeInForce.GTC;
        return order;
    }

    private void accept(final int participant, final OrderSpec order)
    {
        assertEquals(RejectReason.NONE, small.enter(participant, order));
    }
}
