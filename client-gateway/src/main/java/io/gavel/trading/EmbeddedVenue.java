package io.gavel.trading;

import io.gavel.events.EventSource;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** A venue in the gateway's own process, such as the sandbox. Its gateway has no media driver and no journal. */
public interface EmbeddedVenue
{
    /** All events, from the first. */
    EventSource events();

    /** The log's time. It may stand still, or jump ahead. */
    Clock clock();

    /**
     * Stands between a client and each new order. It must not block.
     *
     * @param placing sends the order, and gives its answer.
     * @return what the client is told.
     */
    <T> CompletableFuture<T> onOrder(int participantId, Supplier<CompletableFuture<T>> placing);

    /** Routes that are served beside the gateway's own. */
    List<Dialect> dialects(Requests requests);
}
