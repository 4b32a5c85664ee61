/** The intervals of candles, and where a day's candle ends. */
package io.gavel.candle;
