package io.gavel.trading.binance;

import io.gavel.trading.market.Upstream;
import io.gavel.venue.Listing;

import java.util.concurrent.CompletableFuture;

/** Takes one snapshot from the stream of a whole book, for more levels than the market data gateway gives by REST. */
record DeepBook(Upstream.Channel book, int levels, CompletableFuture<Object> answer) implements Upstream.Listener
{
    static CompletableFuture<Object> read(final Upstream upstream, final Listing instrument, final int levels)
    {
        return CompletableFuture.completedFuture("book.l2").thenComposeAsync(
            name -> new DeepBook(upstream.channel(name, instrument), levels, new CompletableFuture<>()).listen(),
            upstream.thread());
    }

    private CompletableFuture<Object> listen()
    {
        book.listeners.add(this);
        if (null != book.message)
        {
            onMessage();
        }
        return answer;
    }

    @Override
    public void onMessage()
    {
        book.listeners.remove(this);
        answer.complete(MarketAnswers.depth(book, levels));
    }

    @Override
    public void onFailure(final String why)
    {
        answer.completeExceptionally(Upstream.unavailable(why + "."));
    }
}
