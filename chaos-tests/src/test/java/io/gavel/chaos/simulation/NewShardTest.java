package io.gavel.chaos.simulation;

import io.gavel.client.AdminReport;
import io.gavel.client.Collar;
import io.gavel.client.CorporateActionDesk;
import io.gavel.client.NewOrder;
import io.gavel.client.RiskLimit;
import io.gavel.client.TradingHours;
import io.gavel.client.query.ShardQueries;
import io.gavel.schema.LimitType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.schema.TradingPhase;
import io.gavel.venue.CopiedCommands;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.CompletableFuture;

import static io.gavel.schema.RejectReason.CORPORATE_ACTION_MISSED;
import static io.gavel.schema.RejectReason.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** What was set or done before a shard was added holds there too. */
class NewShardTest extends TwoShards
{
    private static final int OF_SDK = 1;
    private static final int OF_GATEWAY = 5;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private SimulatedShard third;

    @AfterEach
    void compareReplicas()
    {
        scene.shards.forEach(SimulatedShard::compare);
    }

    @ParameterizedTest
    @ValueSource(ints = {OF_SDK, OF_GATEWAY})
    void shouldEndARunningTimerAtTheDeadlineOfItsRenewalDuringTheFilling(final int accountId)
    {
        setTimer(accountId, TIMEOUT.dividedBy(2));
        beginToAdd();
        final long deadlineNs = setTimer(accountId, TIMEOUT);
        fill();
        move("AAA");
        assertEquals(NONE, place(accountId, order("AAA", Side.SELL)));
        third.restart();

        scene.pass(deadlineNs - third.venue().timeNs() - VirtualTime.SECOND);
        assertEquals(1, third.venue().orders().openCount());
        scene.pass(2 * VirtualTime.SECOND);
        assertEquals(0, third.venue().orders().openCount());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void shouldUndoNoChangeOfATimerByALateCopy(final int seconds)
    {
        setTimer(OF_GATEWAY, TIMEOUT.multipliedBy(2));
        addShard();
        faults.killCourier(0);
        load.done(shards().move("AAA", 2));
        setTimer(OF_GATEWAY, Duration.ofSeconds(seconds));
        third.restart();
        fill();
        assertEquals(NONE, place(OF_GATEWAY, order("AAA", Side.SELL)));

        scene.pass(2 * TIMEOUT.toNanos());
        assertEquals(1, third.venue().orders().openCount());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepeatTheNewestTimerOfAClientThatWasCutOff(final boolean isCleared)
    {
        load.clients.get(1).cutFromFirst(5 * VirtualTime.SECOND);
        final CompletableFuture<?> set = trader().deadMansTimer(TIMEOUT);
        final CompletableFuture<?> newest = isCleared ? trader().deadMansTimer(Duration.ZERO) : set;
        addShard();
        move("AAA");
        await(newest);
        assertEquals(NONE, place(OF_SDK, order("AAA", Side.SELL)));

        scene.pass(TIMEOUT.toNanos() + VirtualTime.SECOND);
        assertEquals(isCleared ? 1 : 0, third.venue().orders().openCount());
    }

    @Test
    void shouldCancelOnDisconnectAsAnEarlierProcessHasSet()
    {
        await(trader().cancelOnDisconnect(TIMEOUT));
        load.clients.get(1).die();
        addShard();
        move("AAA");
        third.restart();
        load.clients.set(1, load.connect(1, false));
        assertEquals(NONE, place(OF_SDK, order("AAA", Side.SELL)));

        load.clients.get(1).die();
        scene.pass(2 * TIMEOUT.toNanos());
        assertEquals(0, third.venue().orders().openCount());
    }

    @Test
    void shouldKnowAnEarlierRename()
    {
        final long known = rename("AAA", "NEW");
        addShard();
        move("NEW");

        assertNeeds(known, "NEW");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKnowThatANewAssetsSymbolWasAnothers(final boolean isQuote)
    {
        final long known = rename("AAA", "NEW");
        addShard();
        load.done(load.admin().addAsset("AAA", 2));
        await(load.operator.api().assets());
        move(isQuote ? "CCC" : "AAA");
        list("HEIR", isQuote ? "CCC" : "AAA", isQuote ? "AAA" : "USD");

        assertNeeds(known, "HEIR");
    }

    @Test
    void shouldKnowTheSplitOfAnAssetThatMovedWithoutInstruments()
    {
        addShard();
        final long known = split("AAA");
        load.done(load.admin().instruments().delist("AAA"));
        move("AAA");
        list("AGAIN", "AAA", "USD");

        assertNeeds(known, "AGAIN");
    }

    @Test
    void shouldNumberASplitAboveTheRenameBeforeIt()
    {
        addShard();
        move("BBB");
        split("AAA");
        final long known = rename("BBB", "NEW");
        split("NEW");

        assertEquals(CORPORATE_ACTION_MISSED, place(OF_SDK, order("NEW", Side.SELL).knownActionId(known)));
    }

    @Test
    void shouldBeginNoSecondDayWhenAClosedMarketReopens()
    {
        openDay();
        load.done(load.admin().risk().setLimit(RiskLimit.of(Scope.ACCOUNT, OF_SDK, LimitType.MAX_DAY_LOTS, 1)));
        assertEquals(NONE, place(OF_SDK, order("AAA", Side.SELL).clOrdId("once")));
        assertEquals(NONE, place(OF_GATEWAY, order("AAA", Side.BUY)));
        leapTo("22:00");
        addShard();
        move("AAA");
        load.done(load.admin().day().setPhase(0, TradingPhase.CONTINUOUS));

        assertEquals(RejectReason.DAY_LOTS_LIMIT, place(OF_SDK, order("AAA", Side.SELL)));
        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, place(OF_SDK, order("AAA", Side.SELL).clOrdId("once")));
    }

    @Test
    void shouldStayClosedIfTheFillingWasReadBeforeTheClose()
    {
        openDay();
        beginToAdd();
        final var page = ask(0, ShardQueries.copies(2, 0, CopiedCommands.FIRST_CURSOR, false));
        leapTo("22:00");
        ask(2, ShardQueries.apply(0, page, ask(2, ShardQueries.status()), 0, CopiedCommands.FIRST_CURSOR));
        fill();

        assertEquals(first.venue().markets().group(0).phase(), third.venue().markets().group(0).phase());
    }

    private void openDay()
    {
        leapTo("12:00");
        load.done(load.admin().day().setCalendar(0, TradingHours.standard(ZoneId.of("UTC"))));
    }

    private void leapTo(final String time)
    {
        final Instant start = Instant.EPOCH.plusNanos(VirtualTime.EPOCH_NS);
        scene.time.leapTo(Duration.between(start, Instant.parse("2024-10-04T" + time + ":00Z")).toNanos());
        scene.pass(5 * VirtualTime.SECOND);
    }

    private void assertNeeds(final long actionId, final String symbol)
    {
        third.restart();
        assertEquals(CORPORATE_ACTION_MISSED, place(OF_SDK, order(symbol, Side.SELL).knownActionId(actionId - 1)));
        assertEquals(NONE, place(OF_SDK, order(symbol, Side.SELL).knownActionId(actionId)));
    }

    private void list(final String symbol, final String base, final String quote)
    {
        load.done(load.admin().addInstrument(symbol, base, quote, BigDecimal.ONE, BigDecimal.ONE, Collar.NONE));
        load.done(load.admin().deposit(OF_SDK, base, BigDecimal.TEN));
    }

    private long rename(final String symbol, final String newSymbol)
    {
        return actionId(load.admin().corporateActions().changeSymbol(symbol, newSymbol, 0));
    }

    private long split(final String symbol)
    {
        return actionId(load.admin().corporateActions().split(symbol, 2, 1, CorporateActionDesk.Payment.NONE, 0));
    }

    private long actionId(final CompletableFuture<AdminReport> answer)
    {
        load.done(answer);
        scene.pass(100 * VirtualTime.MILLISECOND);

        return answer.join().resultId();
    }

    private long setTimer(final int accountId, final Duration timeout)
    {
        return await(load.trader(accountId).deadMansTimer(timeout)).resultId();
    }

    private void addShard()
    {
        beginToAdd();
        fill();
    }

    private void beginToAdd()
    {
        faults.killCourier(0);
        third = newCluster();
        load.done(add(third));
    }

    private void fill()
    {
        faults.startCourier(0);
        settle();
    }

    private void move(final String symbol)
    {
        load.done(shards().move(symbol, 2));
        settle();
    }

    private static NewOrder order(final String symbol, final Side side)
    {
        return NewOrder.limit(symbol, side, 1, "1");
    }

    private RejectReason place(final int accountId, final NewOrder order)
    {
        await(load.trader(accountId).listings());

        return await(load.trader(accountId).placeOrder(order.account(accountId))).rejectReason();
    }
}
