package io.gavel.client;

import io.gavel.client.CorporateActionDesk.Payment;
import io.gavel.client.query.InstrumentCache;
import io.gavel.client.query.Queries;
import io.gavel.client.query.QueryDesk;
import io.gavel.mutation.MutationCheck;
import io.gavel.schema.CorporateActionType;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

import static io.gavel.schema.RejectReason.CORPORATE_ACTION_MISSED;
import static io.gavel.schema.RejectReason.NONE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** The log of corporate actions, outside ids and suffixes, as clients of the real state machine see it. */
class ActionLogTest
{
    private static final String ISIN = "US0378331005";

    private final SimulatedVenue venue = new SimulatedVenue();
    private SimulatedClient admin;
    private GavelOperator operator;
    private CorporateActionDesk desk;
    private int alice;
    private long account;
    private long payer;

    @BeforeEach
    void begin()
    {
        admin = new SimulatedClient(venue, 0).connected();
        admin.list("AAPL", "0.01", 1);
        operator = admin.client().operator();
        desk = operator.corporateActions();
        alice = (int)done(operator.addParticipant("alice", new char[]{'a'}, Role.TRADER));
        account = done(operator.addAccount(alice));
        payer = done(operator.addAccount(0));
        done(operator.deposit(account, "USD", new BigDecimal("1000000")));
        done(operator.deposit(account, "AAPL", new BigDecimal("1000")));
        done(operator.deposit(payer, "USD", new BigDecimal("1000000")));
    }

    private long done(final CompletableFuture<AdminReport> answer)
    {
        assertEquals(NONE, admin.now(answer).rejectReason());
        return answer.join().resultId();
    }

    private SimulatedClient trader()
    {
        final SimulatedClient trader = new SimulatedClient(venue, alice).connected();
        trader.now(trader.client().listings());
        return trader;
    }

    private void restore()
    {
        venue.backUp().run();
        admin = new SimulatedClient(venue, 0).connected();
        admin.now(admin.client().assets());
        operator = admin.client().operator();
        desk = operator.corporateActions();
    }

    private NewOrder order(final String symbol)
    {
        return NewOrder.limit(symbol, Side.BUY, 1, "10").account(account);
    }

    private RejectReason place(final NewOrder order)
    {
        final SimulatedClient trader = trader();
        return trader.now(trader.client().placeOrder(order)).rejectReason();
    }

    private List<CorporateActionNotice> actions(final long afterId)
    {
        final SimulatedClient trader = trader();
        return trader.now(trader.client().corporateActions(afterId));
    }

    private long dividend()
    {
        return done(desk.payDividend("AAPL", new Payment(payer, new BigDecimal("0.25"), null), 0));
    }

    @Test
    void shouldTellATraderEachActionWithItsTermsAndItsPlaceInTheEvents()
    {
        final int usd = admin.now(admin.client().assets()).stream().filter((each) -> each.symbol().equals("USD"))
            .findFirst().orElseThrow().assetId();
        final AdminReport split = admin.now(desk.split("AAPL", 3, 2, new Payment(payer, BigDecimal.TEN, null), 0));
        final AdminReport dividend = admin.now(desk.payDividend("AAPL", new Payment(payer, BigDecimal.ONE, null), 0));
        assertEquals(RejectReason.DUPLICATE_SYMBOL, admin.now(desk.changeSymbol("AAPL", "USD", 0)).rejectReason());
        done(desk.changeSymbol("AAPL", "APPLE", 0));

        final List<CorporateActionNotice> actions = actions(0);
        // Behind an action's last event, its one instrument trades again.
        assertEquals(new CorporateActionNotice(1, split.eventSeq() + 1, dividend.eventSeq() - 2, split.timeNs(),
            CorporateActionType.SPLIT, 3 - usd, "AAPL", null, 3, 2, BigDecimal.TEN, usd), actions.get(0));
        assertEquals(List.of("SPLIT AAPL null 10", "CASH_DIVIDEND AAPL null 1", "SYMBOL_CHANGE AAPL APPLE 0"),
            actions.stream().map((each) -> each.type() + " " + each.symbol() + " " + each.newSymbol() + " " +
            each.cash()).toList());
        restore();
        assertEquals(actions, actions(0));
    }

    @Test
    void shouldGiveAllActionsBehindAnyId()
    {
        assertEquals(List.of(), actions(0));
        LongStream.rangeClosed(1, 600).forEach((id) -> assertEquals(id, dividend()));
        restore();

        for (final long after : new long[]{0, 1, 64, 255, 256, 536, 599, 600, Long.MAX_VALUE})
        {
            assertEquals(LongStream.rangeClosed(1, 600).filter((id) -> id > after).boxed().toList(),
                actions(after).stream().map(CorporateActionNotice::actionId).toList());
        }
        assertThrows(IllegalArgumentException.class, () -> admin.client().corporateActions(-1));
    }

    @Test
    void shouldSurviveSpoiledPagesOfTheLog()
    {
        dividend();
        done(desk.changeSymbol("AAPL", "APPLE", 0));
        final SimulatedClient trader = trader();
        final List<byte[]> pages = new ArrayList<>();
        trader.transport().loseOut((message) -> !pages.add(message));
        trader.now(trader.client().corporateActions(0));

        new MutationCheck(1_000).bytes(pages, (spoiled) ->
        {
            final QueryDesk queries = new QueryDesk(new InstrumentCache());
            queries.ask(Queries.corporateActions(0));
            if (spoiled.length >= 2 * Long.BYTES)
            {
                final UnsafeBuffer page = new UnsafeBuffer(spoiled.clone());
                page.putLong(Long.BYTES, 1, ByteOrder.LITTLE_ENDIAN);
                queries.onReply(page, 0, spoiled.length);
            }
        });
    }

    @Test
    void shouldRejectAnOrderThatHasMissedAnActionOfItsAsset()
    {
        admin.list("MSFT", "0.01", 1);
        assertEquals(NONE, place(order("AAPL").knownActionId(0)));
        done(desk.split("AAPL", 2, 1, Payment.NONE, 0));
        dividend();

        for (int round = 0; round < 2; round++, restore())
        {
            assertEquals(CORPORATE_ACTION_MISSED, place(order("AAPL").knownActionId(0)));
            assertEquals(CORPORATE_ACTION_MISSED,
                place(order("AAPL").knownActionId(1).bracket(new BigDecimal("11"), null, null)));
            assertEquals(NONE, place(order("AAPL").knownActionId(2).bracket(new BigDecimal("11"), null, null)));
            assertEquals(NONE, place(order("AAPL").knownActionId(Long.MAX_VALUE)));
            assertEquals(NONE, place(order("AAPL")));
            assertEquals(NONE, place(order("MSFT").knownActionId(0)));
        }
        assertThrows(InvalidOrderException.class, () -> order("AAPL").knownActionId(-1));
    }

    @Test
    void shouldRejectAnOrderWhoseSymbolAnotherCompanyHasTaken()
    {
        done(desk.changeSymbol("AAPL", "APPLE", 0));
        admin.list("AAPL", "0.01", 1);

        for (int round = 0; round < 2; round++, restore())
        {
            assertEquals(CORPORATE_ACTION_MISSED, place(order("AAPL").knownActionId(0)));
            assertEquals(CORPORATE_ACTION_MISSED, place(order("APPLE").knownActionId(0)));
            assertEquals(NONE, place(order("AAPL").knownActionId(1)));
        }
    }

    @Test
    void shouldKeepAnOutsideIdUniqueAndOverARename()
    {
        final int assetId = operator.asset("AAPL").assetId();
        done(operator.setOutsideId("AAPL", ISIN));
        done(desk.changeSymbol("AAPL", "APPLE", 0));
        restore();

        assertEquals(Map.of(assetId, ISIN), admin.now(admin.client().outsideIds()));
        assertEquals(RejectReason.ALREADY_SO, admin.now(operator.setOutsideId("APPLE", ISIN)).rejectReason());
        assertEquals(RejectReason.DUPLICATE_OUTSIDE_ID, admin.now(operator.setOutsideId("USD", ISIN)).rejectReason());
        assertThrows(IllegalArgumentException.class, () -> operator.setOutsideId("USD", "a b"));
        assertThrows(IllegalArgumentException.class, () -> operator.setOutsideId("USD", "x".repeat(65)));
        done(operator.setOutsideId("APPLE", null));
        done(operator.setOutsideId("USD", ISIN));
        done(operator.setOutsideId("USD", "x".repeat(64)));
        assertEquals(Map.of(3 - assetId, "x".repeat(64)), admin.now(admin.client().outsideIds()));
    }

    @Test
    void shouldListAndTradeTheSuffixesOfUsMarkets()
    {
        for (final String symbol : List.of("ACME$B", "BRK.B", "ACME+", "ACME=", "ACME^#", "ACME-A*", "ACME!", "ACME@",
            "ACME%", "ZXYZ~", "ACMEpB", "ACMErw", "ACME/WS/A", "ACME PRB"))
        {
            admin.list(symbol, "0.01", 1);
            assertEquals(NONE, place(order(symbol)), symbol);
        }
        for (final String wrong : List.of("", "acme", "=1+1", "pA", "ACME~1", "ACME ", " A", "A B C", "A,B", "A:B"))
        {
            assertThrows(IllegalArgumentException.class, () -> operator.addAsset(wrong, 0), wrong);
        }
    }
}
