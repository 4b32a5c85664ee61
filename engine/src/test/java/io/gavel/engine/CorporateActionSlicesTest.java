package io.gavel.engine;

import static io.gavel.engine.SmallVenue.OPERATOR;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gavel.engine.account.ActionLog;
import io.gavel.engine.account.Ledger;
import io.gavel.engine.capacity.NodeNotice;
import io.gavel.engine.capacity.Table;
import io.gavel.engine.id.Restores;
import io.gavel.engine.rule.Behaviour;
import io.gavel.engine.rule.Limits;
import io.gavel.engine.snapshot.FrozenSnapshot;
import io.gavel.engine.timer.Timers;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Side;
import io.gavel.schema.SnapshotLoggedActionDecoder;
import io.gavel.schema.SnapshotLoggedActionEncoder;
import io.gavel.schema.TimeInForce;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Actions on more holders and orders than one slice takes. Account N holds N shares, and only the payer has cash. */
class CorporateActionSlicesTest
{
    private static final int HOLDERS = 2_500;
    private static final int USD = 1;
    private static final int SHARE = 2;
    private static final int PAYER = HOLDERS + 1;
    private static final long CASH_MINOR = 1L << 50;

    private final SmallVenue small = new SmallVenue(Behaviour.SIXTH);
    private final AdminEncoder admin = new AdminEncoder(small.encoder);
    private int trader;

    @BeforeEach
    void setUp()
    {
        for (int account = 1; account <= HOLDERS; account++)
        {
            small.send(OPERATOR, small.encoder.addAccount(seq(), OPERATOR));
            small.send(OPERATOR, small.encoder.adjustBalance(seq(), account, SHARE, account));
        }
        trader = small.addTrader();
        for (int i = 0; i < 1_100; i++)
        {
            assertEquals(RejectReason.NONE, small.buy(trader, 1, TimeInForce.GTC));
        }
    }

    @Test
    void shouldPayEachHolderOnceThroughRestartsAndNewLeaders()
    {
        assertEquals(RejectReason.NONE,
            small.send(OPERATOR, admin.dividend(seq(), SHARE, new BigDecimal("0.00015"), 0, PAYER)));

        assertEquals(3, finish());
        for (int account = 1; account <= HOLDERS; account++)
        {
            assertEquals(account * 3L / 2, balance(account, USD));
        }
        assertEquals(CASH_MINOR - small.venue().corporateAction().paidMinor, balance(PAYER, USD));
        assertEquals(0, ledger().held(ledger().find(PAYER, USD)));
    }

    @Test
    void shouldSplitEachHoldingOnceThroughRestartsAndNewLeaders()
    {
        assertEquals(RejectReason.NONE,
            small.send(OPERATOR, admin.split(seq(), SHARE, 2, 7, new BigDecimal("70"), 0, PAYER)));

        assertEquals(3, finish());
        long shares = 0;
        for (int account = 1; account <= HOLDERS; account++)
        {
            assertEquals(account * 2 / 7, balance(account, SHARE));
            assertEquals(account * 2 % 7 * 100_000L, balance(account, USD));
            shares += balance(account, SHARE);
        }
        assertEquals(shares, ledger().total(SHARE));
        assertEquals(CASH_MINOR, ledger().total(USD));
    }

    @Test
    void shouldRefuseWhereTheHoldersCashBalancesDoNotFit()
    {
        small.venue().capacity().measure(small.venue());
        final long bytes = small.venue().capacity().usedBytes() + (HOLDERS - 1L) * Table.BALANCE_BYTES;
        small.notice(new NodeNotice(bytes, bytes, false, NodeNotice.NO_RESTORE));

        assertEquals(RejectReason.TOO_MANY,
            small.send(OPERATOR, admin.dividend(seq(), SHARE, BigDecimal.ONE, 0, PAYER)));
        assertEquals(1_100, small.venue().orders().openCount());
    }

    @Test
    void shouldHoldThePayersCashBeforeAnExitOfItsOwnCanTakeIt()
    {
        for (int i = 0; i < 300; i++)
        {
            small.addInstrument();
        }
        small.send(OPERATOR, small.encoder.adjustBalance(seq(), PAYER, SHARE + 1, 2));
        small.order.instrument = 2;
        small.order.side = Side.SELL;
        small.order.tif = TimeInForce.DAY;
        small.order.lots = 2;
        small.order.price = 100_000;
        small.order.takeProfit = 50_000;
        small.order.clOrdId = "entry";
        assertEquals(RejectReason.NONE, small.send(trader, small.encoder.newOrder(small.seq(trader), small.order)));
        small.order.lots = 1;
        small.order.takeProfit = 0;
        assertEquals(RejectReason.NONE, small.buy(small.addTrader(), 100_000, TimeInForce.IOC));
        assertEquals(RejectReason.NONE, small.send(OPERATOR, small.encoder.adjustBalance(
            seq(), PAYER, USD, ledger().total(SHARE) - ledger().available(ledger().find(PAYER, USD)))));

        // It comes with the roll of the day, whose cancels wait until all instruments have had their turn.
        small.exchange.onMessage(OPERATOR, small.encoder.buffer, 0,
            admin.dividend(seq(), SHARE, new BigDecimal("0.0001"), 0, PAYER), small.venue().markets().nextRollNs());

        assertEquals(ledger().total(SHARE), small.venue().corporateAction().heldMinor);
    }

    @Test
    void shouldRefuseAReopeningAuctionThatTheActionWouldDrop()
    {
        small.send(OPERATOR, admin.halt(seq(), 1));
        small.send(OPERATOR, admin.halt(seq(), 0));
        small.send(OPERATOR, admin.split(seq(), SHARE, 2, 1, BigDecimal.ZERO, 0, 0));

        assertEquals(RejectReason.ACTION_UNDER_WAY, small.send(OPERATOR, admin.resumeTrading(seq(), 1, 1_000)));
        assertEquals(RejectReason.ACTION_UNDER_WAY, small.send(OPERATOR, admin.resumeTrading(seq(), 0, 1_000)));
        assertEquals(RejectReason.NONE, small.send(OPERATOR, admin.resumeTrading(seq(), 1, 0)));
    }

    @Test
    void shouldLogAnActionWholeOrNotAtAll()
    {
        small.send(OPERATOR, admin.dividend(seq(), SHARE, BigDecimal.ONE, 0, PAYER));
        assertEquals(RejectReason.ACTION_UNDER_WAY, activateLog());
        finish();
        assertEquals(RejectReason.NONE, activateLog());

        small.send(OPERATOR, admin.split(seq(), SHARE, 2, 7, new BigDecimal("70"), 0, PAYER));
        final Exchange first = small.exchange;
        final List<byte[]> underWay = RecordedOutput.snapshot(first);
        final FrozenSnapshot frozen = new FrozenSnapshot(first.venue());
        first.freezeSnapshot(frozen);
        small.restart();
        assertEquals(List.of(1, 2L, 0L), List.of(log().count(), log().row(0).actionId(), log().row(0).endSeq()));
        small.encoder.nextActionId = 2;
        assertEquals(RejectReason.CORPORATE_ACTION_MISSED, small.buy(trader, 1, TimeInForce.GTC));
        small.encoder.nextActionId = 0;
        for (final Exchange each : List.of(small.exchange, first))
        {
            while (each.venue().corporateAction().isUnderWay)
            {
                each.onTimer(each.venue().timers().id(Timers.CORPORATE_ACTION), 1);
            }
        }
        assertEquals(small.venue().eventSeq() - 1, log().row(0).endSeq());
        assertArrayEquals(underWay.toArray(), RecordedOutput.records(frozen::write).toArray());
    }

    @Test
    void shouldRefuseAnActionThatTheCapacityHasNoRoomToLog()
    {
        activateLog();
        small.venue().capacity().measure(small.venue());
        final long bytes = small.venue().capacity().usedBytes() + Table.ACTION_BYTES;
        small.notice(new NodeNotice(bytes, bytes, false, NodeNotice.NO_RESTORE));

        assertEquals(RejectReason.TOO_MANY, small.send(OPERATOR, admin.rename(seq(), SHARE, "NEW")));
        assertEquals(1_100, small.venue().orders().openCount());
    }

    @Test
    void shouldRefuseAnActionOnceTheLogIsFull()
    {
        activateLog();
        final SnapshotLoggedActionEncoder row = new SnapshotLoggedActionEncoder()
            .wrap(small.encoder.buffer, 0).actionType(CorporateActionType.CASH_DIVIDEND).assetId(SHARE);
        final SnapshotLoggedActionDecoder read = new SnapshotLoggedActionDecoder()
            .wrap(small.encoder.buffer, 0, row.sbeBlockLength(), row.sbeSchemaVersion());
        for (int id = 1; id <= Limits.CORPORATE_ACTIONS_MAX; id++)
        {
            row.actionId(id);
            log().restore(read);
        }

        assertEquals(RejectReason.TOO_MANY, small.send(OPERATOR, admin.rename(seq(), SHARE, "NEW")));
        assertEquals(RejectReason.NONE, small.buy(trader, 1, TimeInForce.GTC));
    }

    private RejectReason activateLog()
    {
        small.exchange.onNewLeadershipTerm(1, Behaviour.EIGHTH, Restores.NONE);
        small.send(OPERATOR, admin.activateBehaviour(seq(), Behaviour.SEVENTH, Behaviour.EIGHTH));
        return small.send(OPERATOR, admin.activateBehaviour(seq(), Behaviour.EIGHTH, Behaviour.EIGHTH));
    }

    private ActionLog log()
    {
        return small.venue().assets().actionLog();
    }

    // Gives the number of slices after the first.
    private int finish()
    {
        int slices = 0;
        for (; small.venue().corporateAction().isUnderWay; slices++)
        {
            small.restart();
            small.exchange.onNewLeadershipTerm(1, Behaviour.SIXTH, Restores.NONE);
            assertFrozen();
            small.exchange.onTimer(small.venue().timers().id(Timers.MASS_CANCELS), 1);
            small.exchange.onTimer(small.venue().timers().id(Timers.CORPORATE_ACTION), 1);
        }
        assertEquals(0, small.venue().orders().openCount());
        assertTrue(small.venue().instruments().get(1).trading().isContinuous());
        assertTrue(ledger().hasRoomFor(Ledger.ROWS_MAX - ledger().rowCount()));
        return slices;
    }

    private void assertFrozen()
    {
        assertEquals(RejectReason.ACTION_UNDER_WAY, small.send(OPERATOR, admin.transfer(seq(), HOLDERS, 1, SHARE, 1)));
        assertEquals(RejectReason.INSTRUMENT_HALTED, small.buy(trader, 1, TimeInForce.GTC));
        assertEquals(RejectReason.INSUFFICIENT_BALANCE, small.send(OPERATOR, small.encoder.adjustBalance(
            seq(), PAYER, USD, small.venue().corporateAction().heldMinor - balance(PAYER, USD) - 1)));
        assertFalse(ledger().hasRoomFor(Ledger.ROWS_MAX - ledger().rowCount()));
    }

    private long seq()
    {
        return small.seq(OPERATOR);
    }

    private Ledger ledger()
    {
        return small.venue().accounts().balances();
    }

    private long balance(final int account, final int asset)
    {
        return ledger().balance(ledger().find(account, asset));
    }
}
