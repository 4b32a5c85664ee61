package io.gavel.trading;

import io.gavel.client.Report;
import io.gavel.events.EventSource;
import io.gavel.trading.http.Dialect;
import io.gavel.trading.http.Requests;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A venue in the gateway's own process, such as the sandbox. Its gateway has no media driver and no journal. */
public interface EmbeddedVenue
{
    /** All events, from the first. */
    EventSource events();

    /** Those of one shard, where it has some. */
    default EventSource events(final int shardId)
    {
        return events();
    }

    /** The log's time. It may stand still, or jump ahead. */
    Clock clock();

    /** Stands between a client and the venue's answer to its order, which it may delay or lose. It must not block. */
    <T extends Report> CompletableFuture<T> onAnswer(T answer);

    /** Routes that are served beside the gateway's own. */
    List<Dialect> dialects(Requests requests);
}
