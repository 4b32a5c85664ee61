package io.gavel.gateway.alerts;

import io.gavel.gateway.book.Trade;

/**
 * A trade with all that conditions look at, so that it can be looked at later, and more than once.
 *
 * @param place   of a trade of another venue: its time alone, as gateways number those differently.
 * @param outside its market, where that is another venue's; else null.
 */
record SeenTrade(int instrumentId, Trade trade, long eventSeq, Alerts.Place place, TradeWindows.Figures figures,
    Instruments.Instrument outside)
{
}
