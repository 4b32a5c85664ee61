package io.gavel.trading.binance;

import io.gavel.client.CorporateActionDesk;
import io.gavel.client.FundingTerms;
import io.gavel.schema.KeyRights;
import io.gavel.schema.Role;
import io.gavel.schema.Side;
import io.gavel.trading.DialectClient;
import io.gavel.trading.TradedVenue;
import io.gavel.trading.TwoTradersOnASandbox;
import io.gavel.trading.keys.NewKey;
import org.junit.jupiter.api.Test;
import org.knowm.xchange.Exchange;
import org.knowm.xchange.ExchangeFactory;
import org.knowm.xchange.ExchangeSpecification;
import org.knowm.xchange.binance.BinanceExchange;
import org.knowm.xchange.binance.dto.trade.BinanceCancelOrderParams;
import org.knowm.xchange.binance.dto.trade.BinanceTradeHistoryParams;
import org.knowm.xchange.currency.Currency;
import org.knowm.xchange.currency.CurrencyPair;
import org.knowm.xchange.dto.Order.OrderType;
import org.knowm.xchange.dto.trade.LimitOrder;
import org.knowm.xchange.dto.trade.MarketOrder;
import org.knowm.xchange.dto.trade.StopOrder;
import org.knowm.xchange.dto.trade.UserTrade;
import org.knowm.xchange.instrument.Instrument;
import org.knowm.xchange.service.account.AccountService;
import org.knowm.xchange.service.trade.TradeService;

import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;

import static io.gavel.trading.DialectClient.ok;
import static io.gavel.trading.TradedVenue.done;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** XChange, as Maven Central has it, with nothing changed but its address. */
class XChangeTest extends TwoTradersOnASandbox
{
    private static final Instrument AAPL = new CurrencyPair("AAPL/USD");

    @Test
    void shouldStartAndTrade() throws IOException
    {
        lastPrice("100");
        otherSide(Side.SELL, 10, "101");
        final Exchange exchange = connect(trader.keyId(), trader.secret());
        final TradeService trading = exchange.getTradeService();

        assertEquals(2, exchange.getExchangeMetaData().getInstruments().get(AAPL).getPriceScale());
        await().ignoreExceptions().until(() -> exchange.getMarketDataService().getOrderBook(AAPL).getAsks().stream()
            .map(ask -> ask.getLimitPrice().intValue()).toList(), List.of(101)::equals);
        assertEquals(100, exchange.getMarketDataService().getTicker(AAPL).getLast().intValue());

        final String orderId = trading.placeLimitOrder(new LimitOrder.Builder(OrderType.BID, AAPL)
            .originalAmount(BigDecimal.ONE).limitPrice(new BigDecimal("99")).build());
        assertEquals(List.of(orderId),
            trading.getOpenOrders().getOpenOrders().stream().map(LimitOrder::getId).toList());
        assertTrue(trading.cancelOrder(new BinanceCancelOrderParams(AAPL, orderId, null)));
        trading.placeMarketOrder(new MarketOrder(OrderType.BID, new BigDecimal(3), AAPL));
        trading.placeStopOrder(new StopOrder.Builder(OrderType.ASK, AAPL).originalAmount(BigDecimal.ONE)
            .stopPrice(new BigDecimal("110")).intention(StopOrder.Intention.TAKE_PROFIT).build());

        final BinanceTradeHistoryParams history = new BinanceTradeHistoryParams();
        history.setInstrument(AAPL);
        assertEquals(List.of(new BigDecimal("0.6060")),
            trading.getTradeHistory(history).getUserTrades().stream().map(UserTrade::getFeeAmount).toList());
        assertEquals(10_002, exchange.getAccountService().getAccountInfo().getWallet()
            .getBalance(Currency.getInstance("AAPL")).getAvailable().intValue());
        assertEquals(0.002,
            exchange.getAccountService().getDynamicTradingFeesByInstrument().get(AAPL).getTakerFee().doubleValue());
    }

    @Test
    void shouldWithdrawAndReadTheFundingHistory() throws IOException
    {
        final NewKey key = venue.add(NewKey.hmac(TradedVenue.MASTER_KEY.sealingKey(), trader.participantId(),
            KeyRights.TRADE, null, List.of()).withdrawing());
        final int bank = (int)done(venue.operator().addParticipant("bank", "secret".toCharArray(), Role.CUSTODIAN));
        done(venue.funding().setTermsAlone(
            new FundingTerms("BTC", bank, BigDecimal.ONE, BigDecimal.ONE, null, null, Duration.ZERO, null)));
        done(trader.sdk().funding().addDestination("BTC", "home", "", key.key().keyId()));
        done(venue.operator().corporateActions().payDividend("AAPL",
            new CorporateActionDesk.Payment(other.accountId(), new BigDecimal("0.5"), "USD"), 0));
        final AccountService account = connect(key.key().keyId(), key.secret()).getAccountService();

        account.withdrawFunds(Currency.BTC, BigDecimal.TEN, "home");
        final DialectClient payee = new DialectClient(venue.url(), new TradedVenue.Trader(
            trader.participantId(), trader.accountId(), key.key().keyId(), key.secret(), trader.sdk()));
        final String id = ok(payee.binance("POST", "/sapi/v1/capital/withdraw/apply",
            "coin=BTC&address=home&amount=10&name=home&transactionFeeFlag=true&walletType=0")).get("id").asString();

        await().untilAsserted(() -> assertEquals(
            List.of("WITHDRAWAL 9 BTC", "WITHDRAWAL 9 BTC", "OTHER_INFLOW 5000 USD"),
            account.getFundingHistory(account.createFundingHistoryParams()).stream()
            .map(each -> each.getType() + " " + each.getAmount().intValue() + " " + each.getCurrency()).toList()));
        assertEquals(1, ok(client.binance("GET", "/sapi/v1/capital/withdraw/history", "idList=0," + id)).size());
        assertEquals(0, ok(client.binance("GET", "/sapi/v1/capital/withdraw/history", "idList=0")).size());
        assertEquals("0", client.binance("GET", "/sapi/v1/asset/assetDividend", "asset=BTC").text("total"));
    }

    private static Exchange connect(final String keyId, final String secret)
    {
        final ExchangeSpecification specification = new BinanceExchange().getDefaultExchangeSpecification();
        specification.setSslUri(venue.url());
        specification.setApiKey(keyId);
        specification.setSecretKey(secret);
        return ExchangeFactory.INSTANCE.createExchange(specification);
    }
}
