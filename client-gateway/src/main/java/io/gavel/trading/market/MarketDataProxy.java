package io.gavel.trading.market;

import org.eclipse.jetty.server.Request;

import java.net.URI;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** @deprecated use {@link io.gavel.trading.http.MarketDataProxy}. */
@Deprecated
public final class MarketDataProxy extends io.gavel.trading.http.MarketDataProxy
{
    public MarketDataProxy(final URI marketData, final Predicate<String> isOwn, final Consumer<Request> admission)
    {
        super(marketData, isOwn, admission);
    }
}
