/** Alpaca's trading API, translated to and from the trading service. See docs/trading/ALPACA.md. */
package io.gavel.trading.alpaca;
