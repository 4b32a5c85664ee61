package io.gavel.trading;

/** @deprecated use {@link io.gavel.trading.service.OrderRequest}. */
@Deprecated
public final class OrderRequest extends io.gavel.trading.service.OrderRequest
{
    public OrderRequest following(final Convention... rules)
    {
        following(Convention.current(rules));
        return this;
    }
}
