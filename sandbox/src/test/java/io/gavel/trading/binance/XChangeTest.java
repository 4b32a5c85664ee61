package io.gavel.trading.binance;

import io.gavel.schema.Side;
import io.gavel.trading.TwoTradersOnASandbox;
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
import org.knowm.xchange.service.trade.TradeService;

import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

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
        final ExchangeSpecification specification = new BinanceExchange().getDefaultExchangeSpecification();
        specification.setSslUri(venue.url());
        specification.setApiKey(trader.keyId());
        specification.setSecretKey(trader.secret());
        final Exchange exchange = ExchangeFactory.INSTANCE.createExchange(specification);
        final TradeService trading = exchange.getTradeService();

        assertEquals(2, exchange.getExchangeMetaData().getInstruments().get(AAPL).getPriceScale());
        await().ignoreExceptions().until(() -> exchange.getMarketDataService().getOrderBook(AAPL).getAsks().stream()
            .map(ask -> ask.getLimitPrice().intValue()).toList(), List.of(101)::equals);
        assertEquals(100, exchange.getMarketDataService().getTicker(AAPL).getLast().intValue());

        final String orderId = trading.placeLimitOrder(new LimitOrder.Builder(OrderType.BID, AAPL)
            .originalAmount(BigDecimal.ONE).limitPrice(new BigDecimal("99")).build());
        assertEquals(List.of(orderId),
            trading.getOpenOrders().getOpenOrders().stream().map(LimitOrder::getId).toList());
        assertTrue(trading.cancelOrder(new BinanceCancelOrderParams(AAPL, orderId)));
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
}
