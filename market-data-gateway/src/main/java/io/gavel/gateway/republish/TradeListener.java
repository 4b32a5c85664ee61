package io.gavel.gateway.republish;

import io.gavel.gateway.book.Market;
import io.gavel.gateway.book.Trade;
import io.gavel.venue.Listing;

import java.util.List;

/** Gets all trades, also those of before the gateway was live. Called on the feed's thread. */
public interface TradeListener
{
    /** A trade. */
    void onTrade(Listing instrument, Trade trade, long eventSeq);

    /** A trade with its market, which may be read only during the call. */
    default void onTrade(final Market market, final Trade trade, final long eventSeq)
    {
        onTrade(market.instrument(), trade, eventSeq);
    }

    /**
     * Other shards have these markets, so their predecessors get no more trades here. They may be read only during the
     * call, and may come again.
     *
     * @param areAll whether no other market is another shard's.
     */
    default void onElsewhere(final List<Market> markets, final boolean areAll, final long eventSeq)
    {
    }
}
