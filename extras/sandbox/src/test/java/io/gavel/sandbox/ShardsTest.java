package io.gavel.sandbox;

import io.gavel.client.CorporateActionDesk;
import io.gavel.client.ExecutionReport;
import io.gavel.client.FundingDesk;
import io.gavel.client.FundingTerms;
import io.gavel.client.GavelClient;
import io.gavel.client.LedgerDesk;
import io.gavel.client.MassCancel;
import io.gavel.client.NewOrder;
import io.gavel.client.OpenOrder;
import io.gavel.client.ReplaceOrder;
import io.gavel.client.RiskLimit;
import io.gavel.schema.AccountStatus;
import io.gavel.schema.ExecType;
import io.gavel.schema.LimitType;
import io.gavel.schema.PaymentStatus;
import io.gavel.schema.RejectReason;
import io.gavel.schema.Role;
import io.gavel.schema.Scope;
import io.gavel.schema.Side;
import io.gavel.venue.Listing;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.IntStream;

import static io.gavel.sandbox.ShardedVenue.await;
import static io.gavel.sandbox.ShardedVenue.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The SDK on three shards. */
class ShardsTest extends TwoTradersOnShards
{
    @Test
    void shouldPayAnOrderOnAnyShardWithAllTheCashAndNoMore()
    {
        for (final String symbol : List.of("BBB", "CCC", "AAA", "CCC"))
        {
            assertEquals(RejectReason.INSUFFICIENT_BALANCE, buy(symbol, 101).rejectReason());
            final ExecutionReport order = buy(symbol, 100);
            assertEquals(ExecType.NEW, order.execType());
            assertEquals(symbol.charAt(0) - 'A', buyer.shards().placement().map().shardOfOrder(order.orderId()));
            assertEquals(1_000, balance(buyerAccount, "USD"));
            assertEquals(
                List.of(order.orderId()), await(buyer.openOrders(0)).stream().map(OpenOrder::orderId).toList());
            assertEquals(ExecType.CANCELED, await(buyer.cancelOrderByClOrdId(order.clOrdId())).execType());
        }

        assertEquals(12, reports.size(), "NEEDS_FUNDS is no report");
    }

    @Test
    void shouldShowNoPartAsTheWholeToAClientOfOneShard()
    {
        buy("BBB", 100);
        try (GavelClient plain = GavelClient.connect(venue.context("buyer").connectionId(5)))
        {
            assertTrue(assertThrows(CompletionException.class, () -> plain.account(buyerAccount).join()).getMessage()
                .contains("connect with allShards()"));
            assertThrows(CompletionException.class, () -> plain.openOrders(0).join());
            assertEquals(List.of(), await(plain.shard(0).openOrders(0)));
        }
    }

    @Test
    void shouldFundMarketBuysAndReplaces()
    {
        sell("BBB", 50);
        await(buyer.placeOrder(NewOrder.market("BBB", Side.BUY, 50).account(buyerAccount)));
        assertEquals(50, balance(buyerAccount, "BBB"));

        final long orderId = buy("CCC", 1).orderId();
        assertEquals(ExecType.REPLACED,
            await(buyer.replaceOrder(ReplaceOrder.of(orderId).price(BigDecimal.TEN).quantity(50))).execType());
    }

    @Test
    void shouldLetNoCancelOvertakeAnOrderThatIsBeingFunded()
    {
        for (int i = 0; i < 40; i++)
        {
            buyer.placeOrder(
                NewOrder.limit(i % 2 == 0 ? "BBB" : "CCC", Side.BUY, 100, "10").account(buyerAccount).clOrdId("o" + i));
            assertEquals(RejectReason.NONE,
                (i % 4 < 2 ? await(buyer.cancelOrderByClOrdId("o" + i)) : await(buyer.massCancel(MassCancel.all())))
                .rejectReason());
            assertEquals(List.of(), await(buyer.openOrders(0)));
        }

        assertTrue(reports.stream().noneMatch(ExecutionReport::isRejected));
    }

    @Test
    void shouldPayAnOrderWithATransferThatWasSentBeforeIt()
    {
        final long second = done(operator.addAccount(buyer.participantId()));
        final BigDecimal cash = new BigDecimal(1_000);
        for (int i = 0; i < 100; i++)
        {
            await(buyer.shards().moveFunds(buyerAccount, "USD", cash, 0, 2));
            buyer.transfer(buyerAccount, second, "USD", cash, 2 * i + 1);
            final ExecutionReport order =
                await(buyer.placeOrder(NewOrder.limit("BBB", Side.BUY, 100, "10").account(second)));
            assertEquals(RejectReason.NONE, order.rejectReason());
            await(buyer.cancelOrder(order.orderId()));
            done(buyer.transfer(second, buyerAccount, "USD", cash, 2 * i + 2));
        }
    }

    @Test
    void shouldPayAnOrderWithWhatAnEarlierCancelOnABusyShardFrees()
    {
        for (int i = 0; i < 5; i++)
        {
            final long orderId = buy("AAA", 100).orderId();
            IntStream.range(0, 1_000).forEach((each) -> buyer.cancelOrder(1));
            buyer.cancelOrder(orderId);
            final ExecutionReport order = buy("BBB", 100);
            assertEquals(RejectReason.NONE, order.rejectReason());
            await(buyer.cancelOrder(order.orderId()));
        }
    }

    @Test
    void shouldRenewTheDeadMansTimerWhileAnOrderWaitsForFunds()
    {
        venue.stopCourier();
        final CompletableFuture<ExecutionReport> order =
            buyer.placeOrder(NewOrder.limit("BBB", Side.BUY, 100, "10").account(buyerAccount));
        Awaitility.await().until(() -> await(buyer.shard(0).account(buyerAccount)).balances().isEmpty());

        assertEquals(RejectReason.NONE, await(buyer.deadMansTimer(Duration.ofSeconds(2))).rejectReason());

        venue.startCourier();
        assertEquals(RejectReason.NONE, await(order).rejectReason());
    }

    @Test
    void shouldGatherCashForWithdrawalsDividendsAndBusts()
    {
        sell("BBB", 40);
        buy("BBB", 40);
        Awaitility.await().until(() -> reports.size() == 2);
        final long matchId = reports.get(1).matchId();
        await(seller.shards().moveFunds(sellerAccount, "USD", new BigDecimal(400), 1, 2));

        assertThrows(CompletionException.class, () -> await(operator.ledger().bustTrade(matchId)));
        done(operator.ledger().bustTrade(matchId, "BBB"));
        done(operator.corporateActions().payDividend(
            "CCC", new CorporateActionDesk.Payment(buyerAccount, BigDecimal.ONE, "USD"), LedgerDesk.NO_KEY));
        done(operator.withdraw(buyerAccount, "USD", new BigDecimal(500)));

        assertEquals(List.of(0, 500), List.of(balance(buyerAccount, "USD"), balance(sellerAccount, "USD")));
        assertEquals(RejectReason.ACCOUNT_NOT_EMPTY,
            await(operator.risk().setAccountStatus(sellerAccount, AccountStatus.CLOSED)).rejectReason());
        done(operator.risk().setAccountStatus(buyerAccount, AccountStatus.CLOSED));
    }

    @Test
    void shouldKeepCashOnShardZeroForATraderWithAClientThatSeesOnlyThat()
    {
        try (GavelClient released = GavelClient.connect(venue.context("buyer").connectionId(1)))
        {
            assertEquals(List.of("AAA"), released.instruments().stream().map(Listing::symbol).toList());
            assertEquals(List.of("AAA", "BBB", "CCC"), buyer.instruments().stream().map(Listing::symbol).toList());
            assertEquals(RejectReason.INSUFFICIENT_BALANCE, buy("BBB", 1).rejectReason());

            await(buyer.shards().moveFunds(buyerAccount, "USD", BigDecimal.TEN, 0, 1));
            assertEquals(ExecType.NEW, buy("BBB", 1).execType());
        }
    }

    @Test
    void shouldKillOnEachShardWithoutACourier()
    {
        buy("BBB", 1);
        venue.stopCourier();

        done(operator.risk().kill(Scope.ACCOUNT, buyerAccount));
        assertEquals(List.of(), await(buyer.openOrders(0)));
        assertEquals(RejectReason.ACCOUNT_KILLED, buy("CCC", 1).rejectReason());

        venue.startCourier();
        done(operator.risk().release(Scope.ACCOUNT, buyerAccount));
        assertEquals(ExecType.NEW, buy("CCC", 1).execType());
    }

    @Test
    void shouldMoveAnAssetWithItsHoldersPricesLimitsAndRequestKeys()
    {
        done(operator.ledger().deposit(sellerAccount, "AAA", BigDecimal.TEN, 7));
        sell("AAA", 30);
        buy("AAA", 10);
        final RiskLimit limit = new RiskLimit(Scope.ACCOUNT, buyerAccount, LimitType.MAX_ORDER_LOTS, "AAA", 20, 0);
        done(operator.risk().setLimit(limit));

        venue.move("AAA", 2);

        done(operator.ledger().deposit(sellerAccount, "AAA", BigDecimal.TEN, 7));
        assertEquals(List.of(10, 500), List.of(balance(buyerAccount, "AAA"), balance(sellerAccount, "AAA")));
        assertEquals(500, await(seller.shard(2).account(sellerAccount)).balance("AAA").available().intValueExact());
        assertEquals(List.of(limit), await(buyer.limits(Scope.ACCOUNT, buyerAccount)));
        assertEquals(1_000, await(buyer.tradingStates()).instruments().get(2).lastPriceTicks());
        assertEquals(RejectReason.ORDER_LOTS_LIMIT, buy("AAA", 21).rejectReason());
        assertEquals(2, buyer.shards().placement().map().shardOfOrder(buy("AAA", 20).orderId()));
    }

    @Test
    void shouldCopyChangesOfInstrumentsOnAnyShard()
    {
        done(operator.instruments().setTickAndLot("BBB", new BigDecimal("0.05"), BigDecimal.ONE));
        done(operator.instruments().delist("CCC"));
        done(operator.corporateActions().changeSymbol("BBB", "DDD", LedgerDesk.NO_KEY));

        assertEquals(List.of("AAA", "DDD"), buyer.instruments().stream().map(Listing::symbol).toList());
        assertEquals(ExecType.NEW, buy("DDD", 1).execType());
        assertEquals(RejectReason.INSTRUMENT_DELISTED, buy("CCC", 1).rejectReason());
    }

    @Test
    void shouldNotBustATradeOfAnAssetThatHasBeenOnAnotherShardSince()
    {
        sell("AAA", 10);
        buy("AAA", 10);
        venue.move("AAA", 1);
        done(operator.corporateActions().split("AAA", 2, 1, CorporateActionDesk.Payment.NONE, 0));
        venue.move("AAA", 0);

        assertEquals(RejectReason.UNKNOWN_TRADE, await(operator.ledger().bustTrade(1, "AAA")).rejectReason());
        assertEquals(20, balance(buyerAccount, "AAA"));

        sell("AAA", 1);
        buy("AAA", 1);
        // The answer to a question comes behind the reports.
        await(buyer.account(buyerAccount));
        done(operator.ledger().bustTrade(reports.get(reports.size() - 1).matchId(), "AAA"));
    }

    @Test
    void shouldNameTheNewestCorporateActionOfAnyShard()
    {
        for (final String symbol : List.of("AAA", "CCC", "BBB", "AAA"))
        {
            venue.shards.forEach((shard) -> shard.clock().advance(Duration.ofSeconds(1)));
            done(operator.corporateActions().split(symbol, 2, 1, CorporateActionDesk.Payment.NONE, 0));

            assertEquals(symbol, await(venue.operator.assets())
                .get(await(operator.corporateActions().newest()).orElseThrow().assetId() - 1).symbol());
        }
    }

    @Test
    void shouldMakeNoDebtOfMoneyThatIsOutOfReach()
    {
        final FundingDesk bank = venue.operator.funding();
        final BigDecimal amount = new BigDecimal(500);
        done(bank.setTermsAlone(new FundingTerms("USD",
            (int)done(operator.addParticipant("bank", Sandbox.PASSWORD.toCharArray(), Role.CUSTODIAN)),
            BigDecimal.ZERO, BigDecimal.ZERO, null, null, Duration.ZERO, null)));
        done(bank.reportDeposit("wire-1", sellerAccount, "USD", amount, PaymentStatus.CREDITED));
        await(venue.operator.shards().moveFunds(sellerAccount, "USD", amount, 0, 1));
        venue.stopCourier();

        assertEquals(RejectReason.SHARD_NOT_READY,
            await(bank.reportDeposit("wire-1", sellerAccount, "USD", amount, PaymentStatus.REVERSED)).rejectReason());

        venue.startCourier();
        done(bank.reportDeposit("wire-1", sellerAccount, "USD", amount, PaymentStatus.REVERSED));
        assertEquals(AccountStatus.VERIFIED, await(venue.operator.account(sellerAccount)).status());
        assertEquals(0, balance(sellerAccount, "USD"));
    }
}
