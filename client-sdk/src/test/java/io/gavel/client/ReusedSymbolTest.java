package io.gavel.client;

import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static io.gavel.client.LedgerDesk.NO_KEY;
import static java.math.BigDecimal.ONE;
import static java.math.BigDecimal.TEN;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** FB becomes META and another FB is listed, before a second client has heard of either. */
class ReusedSymbolTest
{
    private final SimulatedVenue venue = new SimulatedVenue();
    private SimulatedClient admin;
    private SimulatedClient staff;
    private SimulatedClient trader;
    private GavelOperator operator;
    private int custodian;
    private int alice;
    private long account;

    @BeforeEach
    void begin()
    {
        admin = new SimulatedClient(venue, 0).connected();
        admin.list("FB", "0.01", 1);
        operator = admin.client().operator();
        custodian = (int)done(admin, operator.addParticipant("vault", new char[]{'a'}, Role.CUSTODIAN));
        alice = (int)done(admin, operator.addParticipant("alice", new char[]{'a'}, Role.TRADER));
        account = done(admin, operator.addAccount(alice));
        done(admin, operator.deposit(account, "USD", new BigDecimal(1_000)));
        done(admin, operator.ledger().setFeeAccount(done(admin, operator.addAccount(alice))));
        staff = new SimulatedClient(venue, 0, new GavelClient.Context().connectionId(1)).connected();
        trader = new SimulatedClient(venue, alice).connected();
    }

    @Test
    void shouldRejectTermsForTheFormerBearerAndTakeThemAgainForTheNewOne()
    {
        reuse();
        final FundingDesk desk = staff.client().funding();
        final FundingTerms terms = new FundingTerms("FB", custodian, ONE, ONE, null, null, Duration.ZERO, null);

        assertRejected(staff, List.of(desk.setTermsAlone(terms)));
        done(staff, desk.setTermsAlone(terms));
        assertEquals(List.of("FB"), staff.now(desk.assets()).stream().map(each -> each.asset().symbol()).toList());
    }

    @Test
    void shouldRejectWhatStaffAndTradersSendForTheFormerBearer()
    {
        reuse();
        final GavelOperator late = staff.client().operator();
        final FundingDesk desk = staff.client().funding();
        final FundingDesk own = trader.client().funding();

        assertRejected(staff, List.of(
            late.deposit(account, "FB", TEN),
            late.ledger().transfer(account, account + 1, "FB", ONE, NO_KEY),
            late.ledger().writeOffDebt(account, "FB"),
            late.addInstrument("USD/FB", "USD", "FB", ONE, ONE),
            late.corporateActions().changeSymbol("FB", "OTHER", NO_KEY),
            late.day().halt("FB"),
            late.day().resumeTrading("FB", Duration.ZERO),
            late.instruments().setTickAndLot("FB", ONE, null),
            late.instruments().delist("FB"),
            desk.reportDeposit("in-1", account, "FB", TEN, PaymentStatus.CREDITED),
            desk.removeDestination(alice, "FB", "there", ""),
            desk.endReconciliation("FB", 1),
            desk.place(1, "FB", 0)));
        assertRejected(trader, List.of(
            own.addDestination("FB", "there", "", "key"),
            own.withdraw(new Withdrawal("out-1", account, "FB", ONE, "there", ""), "key")));
    }

    @Test
    void shouldTakeAnOldSymbolThatNothingElseHas()
    {
        done(admin, operator.corporateActions().changeSymbol("FB", "META", NO_KEY));

        done(staff, staff.client().operator().deposit(account, "FB", TEN));
    }

    @Test
    void shouldRejectAnOrderThatWasPlacedWhileTheClientWasAway()
    {
        trader.transport().disconnect();
        trader.run();
        reuse();
        final NewOrder order = NewOrder.limit("FB", Side.BUY, 1, "10").account(account);
        final CompletableFuture<ExecutionReport> answer = trader.client().placeOrder(order);

        assertRejected(trader.connected(), List.of(answer));
        final ExecutionReport placed = trader.now(trader.client().placeOrder(order));
        assertEquals("NEW FB", placed.execType() + " " + placed.symbol());
    }

    @Test
    void shouldSayThatARepeatedOrderWasPlacedAlthoughItsSymbolHasGone()
    {
        final NewOrder order = NewOrder.limit("FB", Side.BUY, 1, "10").account(account).clOrdId("once");
        assertEquals(RejectReason.NONE, trader.now(trader.client().placeOrder(order)).rejectReason());
        trader.transport().disconnect();
        trader.run();
        reuse();
        final CompletableFuture<ExecutionReport> repeat = trader.client().placeOrder(order);
        final CompletableFuture<ExecutionReport> other = trader.client().placeOrder(order.clOrdId("other"));

        assertRejected(trader.connected(), List.of(other));
        assertEquals(RejectReason.DUPLICATE_CL_ORD_ID, trader.now(repeat).rejectReason());
        assertEquals("other", other.join().clOrdId());
    }

    private void reuse()
    {
        done(admin, operator.corporateActions().changeSymbol("FB", "META", NO_KEY));
        admin.list("FB", "0.01", 1);
    }

    private static long done(final SimulatedClient client, final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, client.now(answer).rejectReason());
        return answer.join().resultId();
    }

    private static void assertRejected(
        final SimulatedClient client, final List<CompletableFuture<? extends Report>> answers)
    {
        assertEquals(Collections.nCopies(answers.size(), RejectReason.INSTRUMENT_CHANGED),
            answers.stream().map(answer -> client.now(answer).rejectReason()).toList());
    }
}
