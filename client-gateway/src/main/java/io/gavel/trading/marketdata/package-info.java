/** Finds the market data gateway of a symbol's shard, and joins the answers of several. */
package io.gavel.trading.marketdata;
