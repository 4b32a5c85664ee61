package io.gavel.gateway.book;

/**
 * Port of {@link Markets}: what changed. Called on the thread that applies the events.
 */
public interface MarketListener
{
    /** An instrument was added, or its book, its last trade, its state or the figures of its day changed. */
    default void onMarketChange(final Market market)
    {
    }

    /** A trade, before {@link #onMarketChange(Market)} is called for it. */
    default void onTrade(final Market market, final Trade trade)
    {
    }

    /** A trade of before is void or corrected, before {@link #onMarketChange(Market)} is called for it. */
    default void onTradeChange(final Market market, final TradeChange change)
    {
    }

    /** An auction is over, before {@link #onMarketChange(Market)} is called for it. Its trades came before. */
    default void onAuction(final Market market, final Uncrossing auction)
    {
    }

    /** A new market has taken the symbol of a delisted one, before {@link #onMarketChange(Market)} is called for it. */
    default void onSuccessor(final Market delisted, final Market successor)
    {
    }

    /** A symbol of our own venue has got a consolidated market, as another venue lists it too. */
    default void onConsolidated(final Market own, final Market consolidated)
    {
    }

    /** A market has another symbol. */
    default void onRenamed(final Market market)
    {
    }
}
