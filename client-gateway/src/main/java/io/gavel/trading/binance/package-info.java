/** Binance's spot API in front of the trading service and the market data gateway: see docs/trading/BINANCE.md. */
package io.gavel.trading.binance;
