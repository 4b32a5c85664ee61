package io.gavel.gateway.alerts;

import io.gavel.http.ApiException;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * What users can ask of the alerts, wherever those are stored. No method blocks, and an {@link ApiException} says why
 * one fails.
 */
public interface Alerts extends AutoCloseable
{
    /** A place in the venue's events. Places are ordered by time first, as a restore uses numbers again. */
    record Place(long timeNs, long eventSeq) implements Comparable<Place>
    {
        /** Before all events. */
        public static final Place NONE = new Place(0, 0);

        @Override
        public int compareTo(final Place other)
        {
            return timeNs == other.timeNs ? Long.compare(eventSeq, other.eventSeq) : Long.compare(timeNs, other.timeNs);
        }

        boolean isAfter(final Place other)
        {
            return compareTo(other) > 0;
        }

        Place max(final Place other)
        {
            return isAfter(other) ? this : other;
        }
    }

    /**
     * Makes an alert, which looks at the trades from here on.
     *
     * @param wanted  with any id.
     * @param shardId of the gateway.
     * @param after   the last event of its instrument that the gateway has seen.
     * @return stored, with its id.
     */
    CompletableFuture<Alert> add(Alert wanted, int shardId, Place after);

    /** Ends an alert of a user: completes with it, or with null where the user has none of this id. */
    CompletableFuture<Alert> remove(String user, long id);

    /** A user's alerts behind an id, oldest first. */
    CompletableFuture<List<Alert>> alerts(String user, long afterId, int max);

    /** A user's triggers behind an id, oldest first: all, or those that a webhook could not be told of. */
    CompletableFuture<List<Trigger>> triggers(String user, long afterId, int max, boolean isDead);

    /** The same for the notices that an alert has ended. They are apart, so that no program takes one for a trigger. */
    CompletableFuture<List<Trigger>> ends(String user, long afterId, int max);

    /**
     * Has a client told of a user's triggers from here on.
     *
     * @param afterId of the last one that it knows, to be told first of those behind it; -1 for none of them.
     * @param client  gets finished frames, on a thread that it must not block.
     */
    CompletableFuture<Void> subscribe(String user, long afterId, Consumer<byte[]> client);

    /** A client is told no more. */
    void unsubscribe(String user, Consumer<byte[]> client);

    @Override
    void close();
}
