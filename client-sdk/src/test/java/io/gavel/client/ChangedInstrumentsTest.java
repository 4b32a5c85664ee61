package io.gavel.client;

import io.gavel.schema.CancelReason;
import io.gavel.schema.InstrumentAddedDecoder;
import io.gavel.schema.MessageHeaderDecoder;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** What an operator can change, as clients of the real state machine see it. */
class ChangedInstrumentsTest
{
    private static final String SYMBOL = "AAPL";
    private static final BigDecimal NICKEL = new BigDecimal("0.05");

    private final SimulatedVenue venue = new SimulatedVenue();
    private SimulatedClient admin;
    private GavelOperator operator;
    private int alice;
    private long account;

    @BeforeEach
    void begin()
    {
        admin = new SimulatedClient(venue, 0).connected();
        admin.list(SYMBOL, "0.01", 1);
        operator = admin.client().operator();
        alice = (int)done(operator.addParticipant("alice", new char[]{'a'}, Role.TRADER));
        account = done(operator.addAccount(alice));
        done(operator.deposit(account, "USD", new BigDecimal("1000000")));
        done(operator.deposit(account, SYMBOL, new BigDecimal("1000")));
        admin.now(admin.client().listings());
    }

    private long done(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(RejectReason.NONE, admin.now(answer).rejectReason());
        return answer.join().resultId();
    }

    private SimulatedClient trader(final int connectionId)
    {
        return new SimulatedClient(venue, alice, new GavelClient.Context().connectionId(connectionId)).connected();
    }

    private ExecutionReport place(final SimulatedClient trader, final Side side, final String price)
    {
        return trader.now(trader.client().placeOrder(NewOrder.limit(SYMBOL, side, 20, price).account(account)));
    }

    private static ExecutionReport replace(final SimulatedClient trader, final long orderId)
    {
        return trader.now(trader.client().replaceOrder(
            ReplaceOrder.of(orderId).symbol(SYMBOL).price("11").quantity(20)));
    }

    private static SimulatedClient deaf(final SimulatedClient trader)
    {
        trader.transport().loseOut((message) ->
        {
            final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0);
            return header.schemaId() == InstrumentAddedDecoder.SCHEMA_ID &&
                header.templateId() == InstrumentAddedDecoder.TEMPLATE_ID;
        });
        return trader;
    }

    @Test
    void shouldFollowASymbolToItsNewTickAndLot()
    {
        final SimulatedClient trader = trader(0);
        final SimulatedClient away = trader(1);
        place(trader, Side.BUY, "10.01");
        away.transport().disconnect();
        away.run();

        assertEquals(2, done(operator.instruments().setTickAndLot(SYMBOL, NICKEL, BigDecimal.TEN)));
        trader.run();
        final ExecutionReport cancelled = trader.reports().get(1);
        assertEquals(CancelReason.TICK_OR_LOT_CHANGED, cancelled.cancelReason());
        assertEquals(SYMBOL + " 10.01", cancelled.symbol() + " " + cancelled.price());

        final ExecutionReport placed = place(trader, Side.BUY, "10.05");
        assertEquals(List.of(201L, 2L), List.of(placed.priceTicks(), placed.orderQtyLots()));
        assertEquals(220, replace(away.connected(), placed.orderId()).priceTicks());
        assertEquals(List.of(2), admin.now(admin.client().tradingStates()).instruments().stream()
            .map((state) -> state.instrument().instrumentId()).toList());
    }

    @Test
    void shouldRejectWhatAStaleClientSendsAndThenCatchUp()
    {
        final SimulatedClient placer = deaf(trader(0));
        final SimulatedClient replacer = deaf(trader(1));
        done(operator.instruments().setTickAndLot(SYMBOL, NICKEL, null));

        assertEquals(RejectReason.INSTRUMENT_CHANGED, place(placer, Side.BUY, "10").rejectReason());
        final ExecutionReport placed = place(placer, Side.BUY, "10");
        assertEquals(200, placed.priceTicks());
        assertEquals(RejectReason.INSTRUMENT_CHANGED, replace(replacer, placed.orderId()).rejectReason());
        assertEquals(220, replace(replacer, placed.orderId()).priceTicks());
    }

    @Test
    void shouldCorrectATradeInTheTicksThatItHad()
    {
        final SimulatedClient trader = trader(0);
        place(trader, Side.BUY, "10.01");
        place(trader, Side.SELL, "10.01");
        done(operator.instruments().setTickAndLot(SYMBOL, NICKEL, BigDecimal.TEN));

        done(operator.ledger().correctTrade(1, SYMBOL, new BigDecimal("10.02"), new BigDecimal("7")));
        trader.run();
        final ExecutionReport corrected = trader.reports().get(trader.reports().size() - 1);
        assertEquals(List.of(1002L, 7L), List.of(corrected.lastPxTicks(), corrected.lastQtyLots()));
    }

    @Test
    void shouldFollowAChangeOfSymbolAlsoFromAfar()
    {
        done(operator.instruments().setTickAndLot(SYMBOL, NICKEL, null));
        final SimulatedClient trader = trader(0);
        final SimulatedClient away = trader(1);
        place(trader, Side.BUY, "10");
        away.transport().disconnect();
        away.run();

        assertEquals(1, done(operator.corporateActions().changeSymbol(SYMBOL, "APPLE", LedgerDesk.NO_KEY)));

        trader.run();
        away.connected().run();
        assertEquals(CancelReason.CORPORATE_ACTION, trader.reports().get(1).cancelReason());
        for (final SimulatedClient each : List.of(admin, trader, away))
        {
            final Listing renamed = each.client().knownInstrument("APPLE");
            assertEquals("2 APPLE", renamed.instrumentId() + " " + renamed.base().symbol());
            assertNull(each.client().knownInstrument(SYMBOL));
        }
    }

    @Test
    void shouldListADelistedSymbolAgain()
    {
        final Listing first = admin.client().instrument(SYMBOL);
        final SimulatedClient trader = trader(0);
        done(operator.instruments().delist(SYMBOL));
        assertEquals(RejectReason.INSTRUMENT_DELISTED, place(trader, Side.BUY, "10").rejectReason());
        assertEquals(List.of(), trader.now(trader.client().tradingStates()).instruments());

        done(operator.addInstrument(SYMBOL, SYMBOL, "USD", NICKEL, BigDecimal.ONE, Collar.NONE));
        trader.run();
        assertEquals(200, place(trader, Side.BUY, "10").priceTicks());
        assertEquals(
            List.of(new ListingStatus(first, true, 2), new ListingStatus(admin.client().instrument(SYMBOL), false, 0)),
            trader.now(trader.client().listings()));
    }

    @Test
    void shouldSetAndStopTheRoll()
    {
        final DayRoll newYork = new DayRoll(LocalTime.of(17, 0), ZoneId.of("America/New_York"));
        assertEquals(Optional.of(DayRoll.DEFAULT), admin.now(admin.client().dayRoll()));
        done(operator.day().setRoll(newYork));
        assertEquals(Optional.of(newYork), admin.now(admin.client().dayRoll()));
        done(operator.day().stopRoll());
        assertEquals(Optional.empty(), admin.now(admin.client().dayRoll()));
    }

    @Test
    void shouldListFeesOverPages()
    {
        done(operator.ledger().setFeeAccount(account));
        final List<FeeRates> rates = new ArrayList<>();
        for (int i = 0; i < 70; i++)
        {
            rates.add(new FeeRates(i < 64 ? GavelOperator.NO_PARTICIPANT : alice, i % 64, i, i + 1, i + 2));
            done(operator.ledger().setFees(rates.get(i)));
        }
        assertEquals(new FeeTable(account, rates), admin.now(operator.ledger().fees()));
    }

    @Test
    void shouldGiveAReasonBackIntact()
    {
        final GavelOperator german = operator.because("Überweisung Müller");
        assertEquals("Überweisung Müller", admin.now(german.closeDay()).why());
    }
}
