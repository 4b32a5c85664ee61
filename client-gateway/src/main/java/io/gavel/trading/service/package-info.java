/** Trades for the participants of a venue: orders and accounts, whatever protocol a client speaks. */
package io.gavel.trading.service;
