package io.gavel.trading;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** @deprecated use {@link io.gavel.trading.service.Turns}. */
@Deprecated
public final class Turns
{
    private final io.gavel.trading.service.Turns turns;

    public Turns()
    {
        this(new io.gavel.trading.service.Turns(null));
    }

    Turns(final io.gavel.trading.service.Turns turns)
    {
        this.turns = turns;
    }

    public CompletableFuture<?> take(
        final int participantId, final boolean isCommand, final Supplier<CompletableFuture<?>> request)
    {
        return turns.take(participantId, isCommand, request);
    }
}
