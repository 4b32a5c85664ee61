package io.gavel.trading;

/** @deprecated use {@link io.gavel.trading.http.TradingJson}. */
@Deprecated
public final class TradingJson extends io.gavel.trading.http.TradingJson
{
    private TradingJson()
    {
    }
}
