package io.gavel.trading;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** @deprecated use {@link io.gavel.trading.link.Coalesced}. */
@Deprecated
public final class Coalesced<T> extends io.gavel.trading.link.Coalesced<T>
{
    public Coalesced(final Supplier<CompletableFuture<T>> question)
    {
        super(question);
    }
}
